package records

import (
	"slices"
	"testing"
)

type number uint64

func (n *number) Clone() *number { return new(*n) }

func TestSortedReadsEachRecordOnce(t *testing.T) {
	const count = 1000
	var m Map[int, number, *number]
	for i := range count {
		m.Put(i, new(number(i*7%count)))
	}
	reads := 0
	sorted := m.Freeze().Sorted(func(n *number) uint64 {
		reads++
		return uint64(*n)
	})
	ascending := slices.IsSortedFunc(sorted, func(a, b *number) int { return int(*a) - int(*b) })
	if len(sorted) != count || !ascending || reads != count {
		t.Errorf("%d reads gave %d records, ascending: %v", reads, len(sorted), ascending)
	}
}

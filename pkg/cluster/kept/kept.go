// Package kept holds the kept signals of one seat. The table's leader has them (node/relay), and so has the sender's gateway
// (gateway/relay), which passes them to the next leader. The package is pure.
package kept

import (
	"cmp"
	"slices"
	"time"

	"teahouse/pkg/game"
)

// Mark is the position of a kept signal among those of its seat. The zero value precedes all.
type Mark struct {
	Series uint64 // the epoch of the sender's session
	Number uint64
}

// Compare orders marks like cmp.Compare.
func (m Mark) Compare(other Mark) int {
	return cmp.Or(cmp.Compare(m.Series, other.Series), cmp.Compare(m.Number, other.Number))
}

// After reports whether m is later than other.
func (m Mark) After(other Mark) bool { return m.Compare(other) > 0 }

// Signal is a kept signal or a clear.
type Signal struct {
	Mark
	Value    []byte        // empty = a clear
	Audience game.Audience // who could hear the seat when the signal was sent
	At       time.Duration // when the leader got it, by the leader's clock
}

// minCost stands for the memory that a signal takes besides its value.
const minCost = 32

// Cost returns the bytes with which a value counts toward the limits.
func Cost(value []byte) int { return max(len(value), minCost) }

// Log is a seat's signals since its last clear, which is the first of them. The zero value is empty.
type Log struct {
	signals []Signal
	bytes   int
}

// Bytes returns the sum of the signals' costs.
func (l *Log) Bytes() int { return l.bytes }

// After returns the signals that are later than a mark, oldest first. They are valid until the log changes.
func (l *Log) After(m Mark) []Signal {
	i, found := l.find(m)
	if found {
		i++
	}
	return l.signals[i:]
}

// Has reports whether the log has a signal.
func (l *Log) Has(m Mark) bool {
	_, found := l.find(m)
	return found
}

// Latest returns the mark of the latest signal.
func (l *Log) Latest() Mark {
	if len(l.signals) == 0 {
		return Mark{}
	}
	return l.signals[len(l.signals)-1].Mark
}

// Last returns the mark of the latest signal whose audience includes one of the given seats.
func (l *Log) Last(seats game.Audience) Mark {
	for i := len(l.signals) - 1; i >= 0; i-- {
		if l.signals[i].Audience&seats != 0 {
			return l.signals[i].Mark
		}
	}
	return Mark{}
}

// Add inserts a signal, unless the log has it or a later clear. A clear replaces the earlier signals and inherits their audiences, so that
// everybody who has one of them can learn that it is void. Add returns the signal as the log has it, and whether it is new.
func (l *Log) Add(s Signal) (Signal, bool) {
	i, found := l.find(s.Mark)
	void := i == 0 && len(l.signals) > 0 && len(l.signals[0].Value) == 0
	if found || void {
		return s, false
	}
	if len(s.Value) == 0 {
		for _, old := range l.signals[:i] {
			s.Audience |= old.Audience
			l.bytes -= Cost(old.Value)
		}
		l.signals, i = append([]Signal(nil), l.signals[i:]...), 0
	}
	l.signals = slices.Insert(l.signals, i, s)
	l.bytes += Cost(s.Value)
	return s, true
}

// Remove deletes a signal, if the log has it.
func (l *Log) Remove(m Mark) {
	if i, found := l.find(m); found {
		l.bytes -= Cost(l.signals[i].Value)
		l.signals = slices.Delete(l.signals, i, i+1)
	}
}

func (l *Log) find(m Mark) (int, bool) {
	return slices.BinarySearchFunc(l.signals, m, func(s Signal, m Mark) int { return s.Compare(m) })
}

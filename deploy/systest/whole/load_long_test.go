//go:build long

package whole

import (
	"testing"
	"time"
)

func TestThroughputGrowsWithNodes(t *testing.T) {
	for _, nodes := range []int{3, 6, 12} {
		simulateLoad(t, nodes, 20, nil, func(l *loaded) {
			l.pace = 100 * time.Millisecond
			defer l.arrive(16*nodes, 0)()
			time.Sleep(10 * time.Second)
			l.demand(time.Second, 17*float64(nodes))
		})
	}
}

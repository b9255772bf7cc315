package duty

import "container/heap"

// Timers are the timers of a leader's loop, by a clock and in a unit that the loop chooses. They end with the leadership term, and
// the next leader sets its own. The zero value has none.
type Timers struct{ order timerHeap }

type timer struct {
	due uint64
	f   func()
}

// Add sets a timer.
func (t *Timers) Add(due uint64, f func()) { heap.Push(&t.order, timer{due, f}) }

// Next returns when the first timer is due.
func (t *Timers) Next() (due uint64, ok bool) {
	if len(t.order) == 0 {
		return 0, false
	}
	return t.order[0].due, true
}

// Fire runs the timers that are due. A timer that one of them sets waits for the next call.
func (t *Timers) Fire(now uint64) {
	var due []func()
	for len(t.order) > 0 && t.order[0].due <= now {
		due = append(due, heap.Pop(&t.order).(timer).f)
	}
	for _, f := range due {
		f()
	}
}

type timerHeap []timer

func (h timerHeap) Len() int           { return len(h) }
func (h timerHeap) Less(i, j int) bool { return h[i].due < h[j].due }
func (h timerHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *timerHeap) Push(x any)        { *h = append(*h, x.(timer)) }
func (h *timerHeap) Pop() any {
	old := *h
	n := len(old) - 1
	x := old[n]
	old[n] = timer{}
	*h = old[:n]
	return x
}

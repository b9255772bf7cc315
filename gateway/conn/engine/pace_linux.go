package engine

import "sync/atomic"

// newPerBatch is how many new connections a loop that is behind allows for each batch. A login and its attach cause about four
// events, so the loop catches up.
const newPerBatch = batch / 16

// pace limits new connections while the loops have more events than they can take at once.
type pace struct {
	behind  atomic.Int32  // loops whose last poll filled a batch
	credits chan struct{} // each allows one connection
}

// Pace waits until the loops can take another connection. Without it, a gateway that is short of CPU accepts faster than it reads, and
// every client waits behind the newcomers. The wait ends with the next poll of a loop that is behind. Only one goroutine may call it.
func (l *Loops) Pace() {
	if l.pace.behind.Load() > 0 {
		<-l.pace.credits
	}
}

// polled records how many events a poll has returned.
func (l *loop) polled(events int) {
	wasBehind := l.behind
	l.behind = events == batch
	switch {
	case l.behind && !wasBehind:
		l.pace.behind.Add(1)
	case wasBehind && !l.behind:
		l.pace.behind.Add(-1)
	}
	if !wasBehind {
		return
	}
	for range newPerBatch {
		select {
		case l.pace.credits <- struct{}{}:
		default:
		}
	}
}

package link

import "time"

const (
	// busyWrites is how many writes in quick succession open the flush window.
	busyWrites = 512
	// A write is quick if it follows the previous one within quickGap window lengths. After idleGap lengths, the link counts as idle.
	quickGap, idleGap = 2, 16
	// batchFrames is the number of pending frames at which a write no longer waits for more.
	batchFrames = 16
	// A wait that brings no frame costs missCost credits, and one that does earns one, up to maxCredit. At zero the window closes.
	missCost, maxCredit = 2, 16
)

// window decides whether a write waits for more frames. Waiting pays on a link that is busy with many small writes, each of
// which wakes two processes. It stops on an idle link, and on one where waiting brings no further frames. It does no I/O.
type window struct {
	length time.Duration // Config.FlushWindow
	last   time.Duration // time of the last write
	quick  int           // writes that came within quickGap of the previous one, minus those that did not
	credit int
}

// waits reports whether the pending frames should wait for the window's length. If so, call waited afterwards.
func (w *window) waits(now time.Duration, pending int) bool {
	gap := now - w.last
	w.last = now
	switch {
	case gap > idleGap*w.length:
		w.quick = max(0, w.quick-idleGap)
		w.waited(0)
		return false
	case w.credit > 0:
	case gap > quickGap*w.length:
		w.quick = max(0, w.quick-1)
	case w.quick < busyWrites:
		w.quick++
	default:
		w.credit = maxCredit
	}
	return w.credit > 0 && pending < batchFrames
}

// waited records how many more frames arrived during the wait.
func (w *window) waited(more int) {
	switch {
	case more > 0:
		w.credit = min(w.credit+1, maxCredit)
	case w.credit > missCost:
		w.credit -= missCost
	case w.credit > 0:
		w.credit, w.quick = 0, 0
	}
}

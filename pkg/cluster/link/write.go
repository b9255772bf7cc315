package link

import (
	"fmt"
	"runtime"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/base/rawio"
)

// output is the sending side of a link's socket. The writer goroutine uses it, and so does Flush while the writer is idle.
type output struct {
	spool *rawio.Spool // immutable; nil = a write may block, so only the writer goroutine writes

	mu      sync.Mutex // held from taking frames out of the queue until they are written, which keeps their order
	buf     []byte
	process load
}

// Hold keeps the frames that are sent from now on for Flush, which the caller must call without blocking in between. That saves waking
// the writer goroutine, which is a large part of the cost of a lone message.
func (c *Conn) Hold() {
	if c.output.spool != nil {
		c.out.hold()
	}
}

// Flush ends a Hold, also that of another goroutine. It writes a few frames itself, and leaves them to the writer goroutine if the
// socket is full or the process is busy enough for batches to pay. It never blocks.
func (c *Conn) Flush() {
	if c.output.spool != nil && c.out.release() && !c.writeNow() {
		c.out.signal()
	}
}

// writeNow reports whether it has sent the queue completely.
func (c *Conn) writeNow() bool {
	o := &c.output
	if !o.mu.TryLock() {
		return false
	}
	defer o.mu.Unlock()
	if !o.spool.Empty() || o.process.busy(time.Since(c.born)) {
		return false
	}
	var few bool
	if o.buf, few = c.out.takeFew(o.buf); !few {
		return false
	}
	if _, err := c.nc.Write(o.buf); err != nil {
		c.end(fmt.Errorf("%w: %w", ErrBroken, err))
	}
	return o.spool.Empty()
}

// write is the writer goroutine.
func (c *Conn) write() {
	var w window
	for {
		select {
		case <-c.out.wake:
		case <-c.closing:
			return
		}
		// Let other senders run first. Under load this merges about thirty system calls into one.
		runtime.Gosched()
		if err := c.writeBatch(&w); err != nil {
			c.end(fmt.Errorf("%w: %w", ErrBroken, err))
			return
		}
	}
}

// writeBatch sends the queue, up to writePiece bytes with one system call. It blocks while the socket is full.
func (c *Conn) writeBatch(w *window) error {
	o := &c.output
	o.mu.Lock()
	defer o.mu.Unlock()
	if err := o.drain(); err != nil {
		return err
	}
	w.length = time.Duration(c.window.Load())
	now := time.Since(c.born)
	if before, _ := c.out.pending(); before > 0 && w.waits(now, before) && o.process.busy(now) {
		time.Sleep(w.length)
		after, _ := c.out.pending()
		w.waited(after - before)
	}
	o.buf = c.out.take(o.buf)
	for piece := range slices.Chunk(o.buf, writePiece) {
		if _, err := c.nc.Write(piece); err != nil {
			return err
		}
		if err := o.drain(); err != nil {
			return err
		}
		if _, stalled := c.out.pending(); stalled {
			c.hear() // while this end does not read, a successful write is the only sign of life
		}
	}
	return nil
}

func (o *output) drain() error {
	if o.spool == nil {
		return nil
	}
	return o.spool.Drain()
}

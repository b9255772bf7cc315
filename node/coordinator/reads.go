package coordinator

import (
	"context"
	"maps"

	"teahouse/node/runtime/service"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// A leader that has been replaced does not always know it, and its memory then lacks what its successor has committed. So before the
// leader answers from memory, a majority confirms that it still leads. Reads that arrive together share one confirmation.

// pendingRead is a request that waits for a confirmation.
type pendingRead struct {
	answer func()
	refuse func(*linkpb.Response)
}

// whenCurrent calls answer once this replica's state is known to include everything that was committed before the call. Otherwise it
// calls refuse, with a code that the caller may retry. It does not block, and answer must not block either.
func (c *Coordinator) whenCurrent(answer func(), refuse func(*linkpb.Response)) {
	switch {
	case !c.serves():
		refuse(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
	case c.cfg.Confirm == nil:
		answer()
	default:
		if code := c.queueRead(pendingRead{answer, refuse}); code != wirepb.Code_OK {
			refuse(&linkpb.Response{Code: code})
		}
	}
}

// Current returns the handlers of another service, changed so that those named run only when this replica's state is current. They may
// then tell a client that a table or a match does not exist.
func (c *Coordinator) Current(handlers service.Methods, names ...string) service.Methods {
	handlers = maps.Clone(handlers)
	for _, name := range names {
		handle := handlers[name]
		handlers[name] = func(from string, req *linkpb.Request, reply service.Reply) {
			c.whenCurrent(func() { handle(from, req, reply) }, reply)
		}
	}
	return handlers
}

func (c *Coordinator) queueRead(r pendingRead) wirepb.Code {
	c.reading.RLock()
	defer c.reading.RUnlock()
	select {
	case c.reads <- r:
		return wirepb.Code_OK
	default:
		return wirepb.Code_BUSY
	}
}

// answerReads answers the reads in the order of their arrival, until endReads is called.
func (c *Coordinator) answerReads(ctx context.Context, reads <-chan pendingRead) {
	for first := range reads {
		batch := []pendingRead{first}
		for range len(reads) {
			batch = append(batch, <-reads)
		}
		current := c.confirm(ctx)
		for _, r := range batch {
			if current {
				r.answer()
			} else {
				r.refuse(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
			}
		}
	}
}

// confirm reports whether a majority has confirmed this leader. It tries until the leadership ends, because NOT_LEADER makes a caller wait
// for the next leader's announcement.
func (c *Coordinator) confirm(ctx context.Context) bool {
	term := c.served.Load()
	for c.cfg.Confirm(ctx, term) != nil {
		if c.runtime.Term() != term || !retry.Sleep(ctx, c.cfg.RetryEvery) {
			return false
		}
	}
	return c.runtime.Term() == term
}

// endReads makes answerReads return once it has dealt with the reads that wait. Later ones are refused.
func (c *Coordinator) endReads() {
	c.reading.Lock()
	defer c.reading.Unlock()
	close(c.reads)
	c.reads = nil
}

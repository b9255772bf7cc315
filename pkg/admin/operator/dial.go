package operator

import (
	"context"
	"errors"
	"iter"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

// hedgeAfter is how long a node may take to accept a link before the next node is dialed too.
const hedgeAfter = 200 * time.Millisecond

// dialed is the outcome of dialing one node.
type dialed struct {
	name    string
	conn    *link.Conn
	release func()
	err     error
}

func (l *Links) connect(ctx context.Context, addr string) (d dialed) {
	d.conn, d.release, d.err = l.shared.get(ctx, addr, l.dial)
	return d
}

// call makes one call. sent reports whether the node may have received the request.
func (d dialed) call(ctx context.Context, req *linkpb.Request) (r *linkpb.Response, sent bool, err error) {
	if d.err != nil {
		return nil, false, d.err
	}
	r, err = d.conn.Call(ctx, req)
	unsent := errors.Is(err, link.ErrClosed) || errors.Is(err, link.ErrFull) || errors.Is(err, link.ErrBusy)
	return r, !unsent, err
}

// dialEach dials the nodes in order and yields each outcome as it arrives, so that dead members do not use up the caller's
// time. It releases the links.
func (l *Links) dialEach(ctx context.Context, names []string, addresses map[string]string) iter.Seq[dialed] {
	return func(yield func(dialed) bool) {
		ctx, cancel := context.WithCancel(ctx)
		outcomes := make(chan dialed)
		left, pending := names, 0
		defer func() {
			cancel()
			for range pending {
				(<-outcomes).close()
			}
		}()
		for len(left)+pending > 0 {
			var hedge <-chan time.Time
			if len(left) > 0 {
				name := left[0]
				left, pending, hedge = left[1:], pending+1, time.After(hedgeAfter)
				go func() {
					d := l.connect(ctx, addresses[name])
					d.name = name
					outcomes <- d
				}()
			}
			select {
			case <-hedge:
			case d := <-outcomes:
				pending--
				more := yield(d)
				d.close()
				if !more {
					return
				}
			}
		}
	}
}

func (d dialed) close() {
	if d.err == nil {
		d.release()
	}
}

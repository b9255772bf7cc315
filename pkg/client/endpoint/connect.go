package endpoint

import (
	"context"
	"fmt"
	"net"
	"os"
	"sync"
	"time"
)

// A silent gateway may be dead, or only far away. So a step that takes longer than usual starts the next attempt, but goes on itself
// until Config.StepTimeout.
const (
	usualDial      = 4 * time.Second // resolving the name and opening the TCP connection
	usualHandshake = 5 * time.Second // TLS and the WebSocket upgrade; a quarter of Config.StepTimeout if that is longer
	usualGreeting  = 5 * time.Second // Welcome costs a gateway nothing, but the kernel of a frozen one still accepts connections

	// maxOverdue limits the overdue attempts that go on, which are one more than there are addresses. The oldest are kept, because
	// they have come furthest.
	maxOverdue = 4
	// firstPause follows an attempt that fails while an overdue one goes on. It doubles up to usualDial.
	firstPause = 50 * time.Millisecond
)

// ErrSilent is the failure of a step that is overdue or has timed out.
var ErrSilent = fmt.Errorf("the gateway does not answer: %w", os.ErrDeadlineExceeded)

// Connect dials the next address and calls greet, which waits for the gateway's first message. If the gateway is silent, it tries
// further addresses as well, and returns the first connection that is greeted. It fails once no attempt is left.
//
// Before a further attempt it calls again with the reason; false means that no more are started. Calls of greet may overlap.
func Connect[T any](ctx context.Context, d *Dialer, greet func(net.Conn) (T, error), again func(error) bool) (conn net.Conn, greeting T, err error) {
	type outcome struct {
		of       *attempt
		conn     net.Conn
		greeting T
		err      error
	}
	var running sync.WaitGroup
	defer running.Wait()
	round, end := context.WithCancel(ctx)
	defer end()
	over := make(chan struct{})
	defer close(over)
	outcomes, overdue := make(chan outcome), make(chan *attempt)
	var newest *attempt // nil once it is overdue or has failed
	pending, pause := 0, firstPause
	next := time.NewTimer(0)
	defer next.Stop()
	for {
		select {
		case <-next.C:
			a := d.begin(round, overdue)
			newest = a
			pending++
			running.Go(func() {
				o := outcome{of: a}
				o.conn, o.err = a.run(func(conn net.Conn) (err error) {
					o.greeting, err = greet(conn)
					return err
				})
				select {
				case outcomes <- o:
				case <-over:
					if o.err == nil {
						o.conn.Close()
					}
				}
			})
		case a := <-overdue:
			if a != newest {
				continue
			}
			newest = nil
			if pending > min(len(d.addresses)+1, maxOverdue) {
				a.cancel(ErrSilent)
			}
			if ctx.Err() == nil && again(fmt.Errorf("%s: %w", a.to, ErrSilent)) {
				next.Reset(0)
			}
		case o := <-outcomes:
			pending--
			if o.err == nil || pending == 0 {
				return o.conn, o.greeting, o.err
			}
			if o.of != newest {
				continue
			}
			newest = nil
			if ctx.Err() == nil && again(o.err) {
				next.Reset(pause)
				pause = min(2*pause, usualDial)
			}
		}
	}
}

// Dial makes one attempt, at the next address. ctx limits only the dial, not the connection's lifetime.
func (d *Dialer) Dial(ctx context.Context) (net.Conn, error) {
	return d.begin(ctx, nil).run(func(net.Conn) error { return nil })
}

// attempt is the way from an address to a greeted connection.
type attempt struct {
	d       *Dialer
	to      address
	ctx     context.Context
	cancel  context.CancelCauseFunc
	overdue chan<- *attempt // nil = nobody is told
}

func (d *Dialer) begin(ctx context.Context, overdue chan<- *attempt) *attempt {
	a := &attempt{d: d, to: d.addresses[(d.next.Add(1)-1)%uint32(len(d.addresses))], overdue: overdue}
	a.ctx, a.cancel = context.WithCancelCause(ctx)
	return a
}

func (a *attempt) run(greet func(net.Conn) error) (net.Conn, error) {
	defer a.cancel(nil)
	var tcp, conn net.Conn
	err := a.step(usualDial, func() (err error) {
		tcp, err = a.d.reach(a.ctx, a.to)
		return err
	})
	if err != nil {
		return nil, err
	}
	keep := context.AfterFunc(a.ctx, func() { tcp.Close() })
	err = a.step(max(usualHandshake, a.d.stepTimeout/4), func() (err error) {
		conn, err = a.to.open(a.ctx, tcp)
		return err
	})
	if err == nil {
		err = a.step(usualGreeting, func() error { return greet(conn) })
	}
	if !keep() {
		err = context.Cause(a.ctx)
	}
	if err != nil {
		tcp.Close()
		return nil, fmt.Errorf("%s: %w", a.to, err)
	}
	return conn, nil
}

// step runs do, which must return when the attempt is canceled.
func (a *attempt) step(usual time.Duration, do func() error) error {
	limit := time.AfterFunc(a.d.stepTimeout, func() { a.cancel(ErrSilent) })
	defer limit.Stop()
	late := time.AfterFunc(usual, func() {
		select {
		case a.overdue <- a:
		case <-a.ctx.Done():
		}
	})
	defer late.Stop()
	err := do()
	if err != nil && a.ctx.Err() != nil {
		return context.Cause(a.ctx)
	}
	return err
}

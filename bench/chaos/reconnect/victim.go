package reconnect

import (
	"context"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/bench/harness/origin"
	"teahouse/bench/harness/outage"
	"teahouse/pkg/client"
	"teahouse/pkg/wire/wirepb"
)

// seats is how many players a table needs.
const seats = 4

// victim is the player whose connection is cut, and its table.
type victim struct {
	clients  []*client.Client // the first one is cut
	from     func(ctx context.Context, addr string) (net.Conn, error)
	conn     atomic.Pointer[watched]
	resumed  chan struct{} // signalled after each resume
	cut      int           // cuts so far
	switches atomic.Int64

	mu      sync.Mutex
	gateway string
	kept    outage.Keeper
}

func (v *victim) watch(f func(*outage.Keeper, time.Time)) {
	now := time.Now()
	v.mu.Lock()
	defer v.mu.Unlock()
	f(&v.kept, now)
}

// sit brings four players to one table.
func sit(ctx context.Context, addr string, from *origin.Addresses) (_ *victim, err error) {
	v := &victim{resumed: make(chan struct{}, 1)}
	defer func() {
		if err != nil {
			v.close()
		}
	}()
	for i := range seats {
		cfg := client.Config{Addr: addr, Program: "teahouse-bench", Dial: from.Dialer()}
		if i == 0 {
			v.from = cfg.Dial
			cfg.Dial, cfg.BackoffMin, cfg.BackoffMax = v.dial, time.Millisecond, 20*time.Millisecond
			cfg.Hooks.Received = v.received
			cfg.Hooks.Resumed = v.back
			cfg.Hooks.Sent = func(e *wirepb.Envelope) { v.watch(func(k *outage.Keeper, now time.Time) { k.Sent(e, now) }) }
			cfg.Hooks.Disconnected = func(error) { v.watch(func(k *outage.Keeper, now time.Time) { k.Lost(now) }) }
		}
		c, err := client.Dial(ctx, cfg)
		if err != nil {
			return nil, err
		}
		v.clients = append(v.clients, c)
	}
	joined := make(chan error, seats)
	for _, c := range v.clients {
		go func() { joined <- join(ctx, c) }()
	}
	for range v.clients {
		if e := <-joined; e != nil {
			err = e
		}
	}
	return v, err
}

// join queues and attaches to the matched table. The table's events are left unread.
func join(ctx context.Context, c *client.Client) error {
	if _, err := c.Join(ctx, &wirepb.JoinRequest{Queue: "bench", Hands: 1}); err != nil {
		return err
	}
	id, err := c.WaitMatched(ctx)
	if err != nil {
		return err
	}
	_, err = c.Attach(ctx, id)
	return err
}

func (v *victim) dial(ctx context.Context, addr string) (net.Conn, error) {
	c, err := v.from(ctx, addr)
	if err != nil {
		return nil, err
	}
	w := &watched{TCPConn: c.(*net.TCPConn)}
	v.conn.Store(w)
	return w, nil
}

// watched is a connection that records the first byte written, to identify the protocol.
type watched struct {
	*net.TCPConn
	first atomic.Pointer[byte]
}

func (w *watched) Write(b []byte) (int, error) {
	if len(b) > 0 && w.first.Load() == nil {
		first := b[0]
		w.first.Store(&first)
	}
	return w.TCPConn.Write(b)
}

// half returns the start of a 256-byte frame in the connection's protocol.
func (w *watched) half() []byte {
	switch first := w.first.Load(); {
	case first != nil && *first == 0x16: // TLS
		return []byte{23, 3, 3, 1, 0, 0x2a}
	case first != nil && *first == 'G': // a GET that has become a WebSocket
		return []byte{0x82, 0xfe, 1, 0, 1, 2, 3, 4, 0x2a}
	}
	return []byte{0, 0, 1, 0, 0x2a}
}

// received tracks outages and counts gateway switches.
func (v *victim) received(e *wirepb.Envelope) {
	v.watch(func(k *outage.Keeper, now time.Time) { k.Received(e, now) })
	w := e.GetWelcome()
	if w == nil {
		return
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.gateway != "" && v.gateway != w.Gateway {
		v.switches.Add(1)
	}
	v.gateway = w.Gateway
}

// back signals a resume. It must not block the client: a connection may also break
// for other reasons, when no caller is waiting.
func (v *victim) back() {
	select {
	case v.resumed <- struct{}{}:
	default:
	}
}

// forget discards a pending resume signal (see victim.back).
func (v *victim) forget() {
	select {
	case <-v.resumed:
	default:
	}
}

// cuts cuts the connection the given number of times, and waits for the resume after each.
func (v *victim) cuts(ctx context.Context, times int) error {
	for range times {
		v.forget()
		v.cut++
		v.breakConn(v.cut)
		select {
		case <-v.resumed:
		case <-ctx.Done():
			return ctx.Err()
		case <-v.clients[0].Done():
			return fmt.Errorf("cut %d has ended the client: %w", v.cut, v.clients[0].Err())
		}
		// Make a call, so that the session is in use.
		if err := v.clients[0].Repeat(ctx, "queue.binding", 0, &wirepb.BindingRequest{}, nil); err != nil {
			return fmt.Errorf("after cut %d: %w", v.cut, err)
		}
	}
	return nil
}

// breakConn closes the current connection in one of three ways.
func (v *victim) breakConn(way int) {
	c := v.conn.Load()
	switch way % 3 {
	case 1:
		c.SetLinger(0) // a reset
	case 2:
		c.Write(c.half())
		c.SetLinger(0)
	}
	c.Close()
}

func (v *victim) counts() (resumes, switches, wrong int) {
	s := v.clients[0].Stats()
	return int(s.Resumes), int(v.switches.Load()), int(s.Duplicates + s.Gaps)
}

func (v *victim) close() {
	for _, c := range v.clients {
		c.Close()
	}
}

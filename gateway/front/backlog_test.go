package front

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/pkg/process/logging"
)

// slowKernel is a listener and its accept queue, in simulated time. The gateway has one core, on which an accept takes acceptCost.
type slowKernel struct {
	net.Listener
	ctx        context.Context
	acceptCost time.Duration
	core       chan struct{}
	queue      chan *queuedConn
	capacity   atomic.Int64
	accepts    atomic.Int64
}

// queuedConn is the gateway's end of a connection whose client has sent Hello.
type queuedConn struct {
	net.Conn
	established time.Time
	closed      atomic.Bool // by the client
	welcome     chan struct{}
}

func (*queuedConn) Read(p []byte) (int, error)  { return copy(p, "\x00"), nil }
func (*queuedConn) RemoteAddr() net.Addr        { return &net.TCPAddr{IP: net.IPv4(192, 0, 2, 1)} }
func (*queuedConn) SetDeadline(time.Time) error { return nil }
func (*queuedConn) Close() error                { return nil }

func (k *slowKernel) work(cost time.Duration) {
	k.core <- struct{}{}
	time.Sleep(cost)
	<-k.core
}

func (k *slowKernel) Accept() (net.Conn, error) {
	select {
	case conn := <-k.queue:
		k.accepts.Add(1)
		k.work(k.acceptCost)
		return conn, nil
	case <-k.ctx.Done():
		return nil, net.ErrClosed
	}
}

func (k *slowKernel) size() (length, capacity int) { return len(k.queue), int(k.capacity.Load()) }

func (k *slowKernel) resize(capacity int) { k.capacity.Store(int64(capacity)) }

func (*slowKernel) inspect(conn net.Conn) (time.Duration, bool) {
	c := conn.(*queuedConn)
	return time.Since(c.established), c.closed.Load()
}

// attempt follows the Go client: TCP repeats its request after 1 and 3 s, the dial ends after 4 s, and Welcome may take 5 s.
func (k *slowKernel) attempt() (welcomed bool) {
	for _, pause := range []time.Duration{time.Second, 2 * time.Second, time.Second} {
		if length, capacity := k.size(); length >= capacity {
			time.Sleep(pause)
			continue
		}
		conn := &queuedConn{established: time.Now(), welcome: make(chan struct{})}
		k.queue <- conn
		select {
		case <-conn.welcome:
			return true
		case <-time.After(5 * time.Second):
			conn.closed.Store(true)
			return false
		}
	}
	return false
}

// The gateway needs 20 s to serve the crowd once, and a third of that is the cost of accepting.
func TestASlowGatewayDrainsItsCrowd(t *testing.T) {
	const crowd, needs = 2000, 20 * time.Second
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 2*needs)
		k := &slowKernel{ctx: ctx, acceptCost: needs / crowd / 3, core: make(chan struct{}, 1), queue: make(chan *queuedConn, 2*fullBacklog)}
		k.resize(fullBacklog)
		var paced, served, back atomic.Int64
		d, err := New(Config{Listener: k, MaxConns: crowd, Trust: []netip.Prefix{netip.MustParsePrefix("0.0.0.0/0")}, Serve: func(conn net.Conn, v *Visit) {
			defer v.Leave()
			served.Add(1)
			k.work(2 * k.acceptCost)
			close(conn.(*ahead).Conn.(*queuedConn).welcome)
		}})
		if err != nil {
			t.Fatal(err)
		}
		d.backlog.queue, d.cfg.Pace = k, func() { paced.Add(1) }
		var door, clients sync.WaitGroup
		defer door.Wait()
		defer cancel()
		door.Go(func() { d.Run(ctx) })
		began := time.Now()
		for i := range uint64(crowd) {
			clients.Go(func() {
				random := rand.New(rand.NewPCG(i, i))
				for span := 50 * time.Millisecond; ctx.Err() == nil; span = min(2*span, 5*time.Second) {
					time.Sleep(time.Duration(random.Int64N(int64(span))))
					if k.attempt() {
						back.Add(1)
						return
					}
				}
			})
		}
		clients.Wait()
		t.Logf("%d clients are back after %v, with %d accepted connections", back.Load(), time.Since(began), k.accepts.Load())
		if back.Load() != crowd || k.accepts.Load() > 2*crowd {
			t.Errorf("want all %d, with at most two connections each", crowd)
		}
		if wasted := served.Load() - crowd; wasted > crowd/20 || int64(d.Stats().Abandoned) != k.accepts.Load()-served.Load() {
			t.Errorf("%d connections were served in vain, and %d counted as abandoned", wasted, d.Stats().Abandoned)
		}
		if paced.Load() != served.Load() {
			t.Errorf("%d of %d connections were paced", paced.Load(), served.Load())
		}
		time.Sleep(8 * time.Second)
		if s := d.Stats(); s.MaxBacklog != fullBacklog {
			t.Errorf("after the crowd, the queue holds %d connections", s.MaxBacklog)
		}
	})
}

func TestTheQueueHoldsASecondOfWork(t *testing.T) {
	for _, c := range []struct {
		longest          time.Duration
		live, from, want int
	}{
		{2 * time.Second, 100, 4096, 100},
		{2 * time.Second, 0, 4096, minBacklog},
		{2 * time.Second, 100, 50, 50},
		{500 * time.Millisecond, 100, 150, 150},
		{499 * time.Millisecond, 100, 40, 80},
		{0, 0, 40, 40},
	} {
		b := backlog{live: c.live, longest: c.longest}
		if got := b.nextCapacity(1, c.from); got != c.want {
			t.Errorf("%+v: %d", c, got)
		}
	}
}

func TestAnAbandonedHandshakeIsNotSigned(t *testing.T) {
	d, err := New(Config{Listener: &brokenListener{}, MaxConns: 1, Serve: func(net.Conn, *Visit) {}, TLS: &tls.Config{}})
	if err != nil {
		t.Fatal(err)
	}
	d.backlog.queue = &slowKernel{}
	conn := &queuedConn{established: time.Now().Add(-staleAfter)}
	conn.closed.Store(true)
	visit, _ := d.enter(&net.TCPAddr{})
	ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
	defer cancel()
	free := d.cpuSlots.free
	_, err = d.shake(ctx, conn, visit)
	if why, _ := errors.AsType[*refusal](err); why == nil || why.cause() != abandoned || d.cpuSlots.free != free {
		t.Errorf("%#v, with %d of %d CPU slots free", err, d.cpuSlots.free, free)
	}
}

func TestAnAbandonedConnectionIsLogged(t *testing.T) {
	var log strings.Builder
	records, err := access.NewRecorder("g", logging.Config{Out: &log}, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	d := &Door{cfg: Config{Access: records}}
	d.discard(&queuedConn{})
	records.Close()
	if line := log.String(); !strings.Contains(line, "client=192.0.2.1") || !strings.Contains(line, abandoned.Detail) {
		t.Errorf("the access log says %q", line)
	}
}

func TestOnlyLiveConnectionsCountAsWork(t *testing.T) {
	b := backlog{queue: &slowKernel{}}
	for i := range 200 {
		conn := &queuedConn{established: time.Now().Add(-longWait)}
		conn.closed.Store(i%2 == 0)
		b.accepted(conn)
	}
	if got := b.nextCapacity(0, fullBacklog); got != 100 {
		t.Errorf("the queue holds %d connections, want 100", got)
	}
}

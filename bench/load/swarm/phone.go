package swarm

import (
	"context"
	"errors"
	"math/rand/v2"
	"net"
	"slices"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/retry"
)

// minDropEvery keeps the drops from taking all of the swarm's time.
const minDropEvery = 100 * time.Millisecond

var errNoSignal = errors.New("the swarm dropped this connection")

// radio is a connection that can be dropped. The client then sees it fail, while the gateway sees only silence.
type radio struct {
	net.Conn
	dropped atomic.Bool
}

func (r *radio) Read(b []byte) (int, error) {
	if r.dropped.Load() {
		return 0, errNoSignal
	}
	n, err := r.Conn.Read(b)
	if r.dropped.Load() {
		return 0, errNoSignal // what was in flight is lost
	}
	return n, err
}

func (r *radio) Write(b []byte) (int, error) {
	if r.dropped.Load() {
		return 0, errNoSignal
	}
	return r.Conn.Write(b)
}

// Close leaves a dropped socket open, so that the gateway gets no FIN; see phone.release.
func (r *radio) Close() error {
	if r.dropped.Load() {
		return nil
	}
	return r.Conn.Close()
}

// phone drops a player's connections. Its methods accept nil, which is a player on a steady line.
type phone struct {
	live atomic.Pointer[radio] // the connection on which the player is logged in; nil = none
	last atomic.Pointer[radio] // the newest connection
	dead atomic.Pointer[radio] // the dropped connection, until the player is back
}

type dialFunc = func(context.Context, string) (net.Conn, error)

func (p *phone) wrap(dial dialFunc) dialFunc {
	if p == nil {
		return dial
	}
	return func(ctx context.Context, addr string) (net.Conn, error) {
		conn, err := dial(ctx, addr)
		if err != nil {
			return nil, err
		}
		r := &radio{Conn: conn}
		p.last.Store(r)
		return r, nil
	}
}

// online notes that the player is logged in on the newest connection, and reports whether that ends a drop.
func (p *phone) online() (resumed bool) {
	if p == nil {
		return false
	}
	resumed = p.dead.Load() != nil
	p.release()
	p.live.Store(p.last.Load())
	return resumed
}

// drop breaks the player's connection, if there is one.
func (p *phone) drop() {
	if r := p.live.Swap(nil); r != nil {
		p.dead.Store(r)
		r.dropped.Store(true)
		r.SetDeadline(time.Now()) // wakes the reader; it fails only on a connection that has ended anyway
	}
}

// offline notes that the player's connection has ended, and reports whether drop was the cause.
func (p *phone) offline() (dropped bool) {
	if p == nil {
		return false
	}
	p.live.Store(nil)
	return p.dead.Load() != nil
}

// release closes the socket of the dropped connection.
func (p *phone) release() {
	if p == nil {
		return
	}
	p.live.Store(nil)
	if r := p.dead.Swap(nil); r != nil {
		r.Conn.Close()
	}
}

// dropConnections drops each phone's connection at random times, Config.DropEvery apart on average, until ctx ends.
func (s *Swarm) dropConnections(ctx context.Context) {
	phones := slices.DeleteFunc(slices.Clone(s.players), func(p *player) bool { return p.phone == nil })
	if len(phones) == 0 {
		return
	}
	random := rand.New(rand.NewPCG(s.cfg.Seed, uint64(len(s.players))))
	for due := time.Now(); ; {
		due = due.Add(time.Duration(random.ExpFloat64() * float64(s.cfg.DropEvery) / float64(len(phones))))
		retry.Sleep(ctx, time.Until(due))
		if ctx.Err() != nil {
			return
		}
		if p := phones[random.IntN(len(phones))]; !p.comeback.underWay() {
			p.phone.drop()
		}
	}
}

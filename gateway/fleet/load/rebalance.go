package load

import (
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

// orderLifetime is how long a gateway fails /acceptz after the last order, so that it recovers without the coordinator's leader.
const orderLifetime = 4 * time.Second

// Sessions counts a gateway's clients and moves some of them. *session.Hub implements it.
type Sessions interface {
	Len() int
	ShedCounting(more, room int, grace time.Duration) (asked, moving int)
	StopShedding()
}

// Rebalance moves a gateway's surplus of clients for as long as the coordinator's leader repeats its order. Unlike a drain it refuses
// no client, so it locks no player out if the other gateways cannot be reached. Set the exported fields before the first call.
// It is then safe for concurrent use.
type Rebalance struct {
	Sessions Sessions
	Delay    time.Duration // as in Drain
	Grace    time.Duration // as in Drain
	Logger   *slog.Logger

	enoughUntil atomic.Pointer[time.Time] // nil = the gateway wants new clients

	mu            sync.Mutex
	round         uint64
	asked, moving int       // in that round
	since         time.Time // when its first order arrived
	moved         time.Time // when Sessions.ShedCounting was last called; zero = the gateway is not shedding
}

// HasEnough reports whether load balancers should send new clients elsewhere.
func (r *Rebalance) HasEnough() bool {
	until := r.enoughUntil.Load()
	return until != nil && time.Now().Before(*until)
}

// Progress returns the part of the load report from which the leader plans a round and sees its end.
func (r *Rebalance) Progress() *linkpb.RebalanceProgress {
	r.mu.Lock()
	defer r.mu.Unlock()
	return &linkpb.RebalanceProgress{Sessions: uint32(r.Sessions.Len()), Round: r.round, Asked: uint32(r.asked), Moving: uint32(r.moving)}
}

// Advise takes the round one step further with the leader's answer to a load report.
func (r *Rebalance) Advise(advice *linkpb.LoadReply) {
	r.mu.Lock()
	defer r.mu.Unlock()
	order, now := advice.Rebalance, time.Now()
	if order == nil {
		r.stopLocked()
		return
	}
	if order.Round != r.round {
		r.stopLocked()
		r.round, r.asked, r.since = order.Round, 0, now
		r.Logger.Info("rebalancing", "clients", r.Sessions.Len(), "share", order.Share)
	}
	surplus := r.Sessions.Len() - int(order.Share)
	if order.Quota > 0 || surplus >= 0 {
		r.enoughUntil.Store(new(now.Add(orderLifetime)))
	}
	if order.Quota == 0 || now.Sub(r.since) < r.Delay {
		return
	}
	more := min(due(now.Sub(r.moved), advice), int(order.Quota)-r.asked, surplus-r.moving)
	asked, moving := r.Sessions.ShedCounting(more, int(advice.Room), r.Grace)
	r.asked += asked
	r.moving, r.moved = moving, now
}

func (r *Rebalance) stopLocked() {
	r.enoughUntil.Store(nil)
	if !r.moved.IsZero() {
		r.Sessions.StopShedding()
	}
	r.moving, r.moved = 0, time.Time{}
}

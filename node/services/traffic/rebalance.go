package traffic

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	// trialClients is how many clients a gateway moves before any has arrived. A client that finds no other gateway is disconnected.
	trialClients = 16
	// settleFor lets the disconnected clients return, and the reports count them, before a round ends.
	settleFor = 3 * time.Second
	// roundLimit ends a round whose moves are held up.
	roundLimit = 5 * time.Minute
)

// rebalance starts a round if one is needed, and describes the gateways and the last round.
func (s *Service) rebalance(c service.Call[linkpb.RebalanceGateways]) {
	if !s.cfg.Leads() {
		c.Reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	all := s.listed(s.cfg.Members())
	for _, g := range all {
		if exclusion(g) == "" && g.Load.Rebalance == nil {
			c.Reply(service.Refuse(wirepb.Code_UNAVAILABLE, "%s runs release 0.8.0 or earlier, which cannot rebalance; upgrade it first", g.Gateway))
			return
		}
	}
	c.Reply(service.OK(s.rebalancer.request(all, c.Body.DryRun)))
}

// rebalancer holds the last round. It is not replicated: a round ends with its leader, and the operator repeats the command.
type rebalancer struct {
	mu   sync.Mutex
	last round
}

func (b *rebalancer) request(all fleet, dryRun bool) *linkpb.RebalanceGatewaysReply {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.last.observe(all, true)
	shares, surplus := all.shares()
	if !dryRun && !b.last.running && surplus > 0 {
		b.last = newRound(all, shares)
	}
	return &linkpb.RebalanceGatewaysReply{Gateways: shares, Surplus: surplus, Round: b.last.id, Running: b.last.running, Failure: b.last.failure}
}

// order returns a gateway's part in the running round, or nil.
func (b *rebalancer) order(gateway string, all fleet, leads bool) *linkpb.RebalanceOrder {
	b.mu.Lock()
	defer b.mu.Unlock()
	r := &b.last
	r.observe(all, leads)
	// The first part gets no order, so that one gateway always passes /acceptz.
	i := slices.IndexFunc(r.parts, func(p part) bool { return p.gateway == gateway })
	if !r.running || i <= 0 {
		return nil
	}
	return &linkpb.RebalanceOrder{Round: r.id, Share: r.parts[i].share, Quota: r.quota(r.parts[i])}
}

// round asks each gateway to move the surplus that it had at the start, once. So it ends even if the clients come back.
type round struct {
	id    uint64
	parts []part // by rising excess
	began time.Time

	running bool
	arrived bool      // a gateway below its share has admitted a client
	busy    time.Time // when a gateway last had clients to move
	failure string    // why it has ended early
}

// part describes a gateway at the start of a round.
type part struct {
	gateway string
	share   uint32
	excess  int // its clients less its share
	logins  uint64
}

func newRound(all fleet, shares []*linkpb.GatewayShare) round {
	now := time.Now()
	r := round{id: uint64(now.UnixNano()), began: now, running: true, busy: now}
	for _, s := range shares {
		if s.Excluded == "" {
			r.parts = append(r.parts, part{s.Gateway, s.Share, int(s.Clients) - int(s.Share), all.find(s.Gateway).Load.Logins})
		}
	}
	slices.SortStableFunc(r.parts, func(a, b part) int { return cmp.Compare(a.excess, b.excess) })
	return r
}

func (r *round) quota(p part) uint32 {
	if r.arrived {
		return clamp(int64(p.excess))
	}
	return clamp(int64(min(p.excess, trialClients)))
}

// observe follows the round in the gateways' reports, and ends it if it is complete or no longer safe.
func (r *round) observe(all fleet, leads bool) {
	if !r.running {
		return
	}
	if obstacle := r.obstacle(all, leads); obstacle != "" {
		r.running, r.failure = false, obstacle
		return
	}
	if slices.ContainsFunc(r.parts, func(p part) bool { return p.excess < 0 && all.find(p.gateway).Load.Logins > p.logins }) {
		r.arrived = true
	}
	if slices.ContainsFunc(r.parts, func(p part) bool { return !r.finished(p, all.find(p.gateway).Load.Rebalance) }) {
		r.busy = time.Now()
	}
	r.running = time.Since(r.busy) < settleFor
}

// obstacle says why the round must end early, or returns "".
func (r *round) obstacle(all fleet, leads bool) string {
	switch {
	case !leads:
		return "the coordinator's leader has changed"
	case time.Since(r.began) >= roundLimit:
		return fmt.Sprintf("the clients have not all moved within %v", roundLimit)
	}
	for _, p := range r.parts {
		g := all.find(p.gateway)
		why := exclusion(g)
		if why == "" && p.excess < 0 {
			why = g.Load.Refusal
		}
		if why != "" {
			return fmt.Sprintf("%s has dropped out (%s)", p.gateway, why)
		}
	}
	return ""
}

// finished reports whether a gateway has no client left to move.
func (r *round) finished(p part, progress *linkpb.RebalanceProgress) bool {
	if p.excess <= 0 {
		return true
	}
	askedAll := progress.GetAsked() >= r.quota(p) || progress.GetSessions() <= p.share
	return progress.GetRound() == r.id && askedAll && progress.GetMoving() == 0
}

package edge

import (
	"slices"
	"sync"
	"time"

	"teahouse/gateway/conn/availability"
	"teahouse/gateway/upstream/route"
	"teahouse/pkg/game"
)

// startPatience is how long a starting gateway that reaches the coordinator and one shard waits for the other shards, unless
// they are declared leaderless. By then package reach has found out whether another gateway reaches them.
const startPatience = 6 * time.Second

// readiness decides whether load balancers should send clients to this gateway. A fault that all gateways share must not make
// them unready while some part of the cluster works. The zero value is that of a starting gateway.
type readiness struct {
	mu            sync.Mutex
	started       bool
	playableSince time.Time // since when the coordinator and at least one shard are reachable; zero = they are not
}

// coverage splits the groups that need a leader into those whose leader the gateway reaches and those whose leader it does not.
// The second list omits the groups that the coordinator has declared leaderless.
func coverage(routes *route.Snapshot) (reached, lacking []uint32) {
	if routes.Members() == 0 {
		return nil, nil
	}
	for group := range routes.Shards() + 1 {
		switch {
		case !routes.Needs(group):
		case routes.Leader(group).Node != "":
			reached = append(reached, uint32(group))
		case !routes.Stalled(group):
			lacking = append(lacking, uint32(group))
		}
	}
	return reached, lacking
}

// check returns the condition that makes the gateway unready, or 0.
func (r *readiness) check(routes *route.Snapshot, now time.Time) availability.State {
	reached, lacking := coverage(routes)
	playable := len(reached) > 1 && reached[0] == uint32(game.Coordinator)
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case !playable:
		r.playableSince = time.Time{}
	case r.playableSince.IsZero():
		r.playableSince = now
	}
	settled := len(lacking) == 0 || now.Sub(r.playableSince) >= startPatience
	if playable && settled {
		r.started = true
	}
	switch {
	case !r.started:
		return availability.Starting
	case len(reached) == 0:
		return availability.Isolated
	}
	return 0
}

// succeeds reports whether this process can take over in a hot restart, and if so leaves the Starting state. It must reach the
// groups that the previous process reached (before), unless they need no leader or are declared leaderless. If before is empty,
// it must pass the usual readiness check.
func (r *readiness) succeeds(before []uint32, routes *route.Snapshot, now time.Time) bool {
	if len(before) == 0 {
		return r.check(routes, now) == 0
	}
	reached, lacking := coverage(routes)
	if len(reached) == 0 || slices.ContainsFunc(lacking, func(group uint32) bool { return slices.Contains(before, group) }) {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.started = true
	return true
}

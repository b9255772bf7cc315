package capacity

import (
	"math"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/topology"
	"teahouse/node/coordinator/state/internal/transfers"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// Transfers move matches off retiring shards, and rebalance ("level") the other shards. New matches are placed with some slack, so
// leveling begins only when a shard opens or the load is clearly uneven.
const (
	// Leveling begins when the fullest and the emptiest shard differ by a fifth of the average match count, and by at least 4 matches.
	beginAtShare, beginAtLeast = 5, 4
	// Leveling ends when they differ by at most a hundredth of the average match count, or by one match.
	endAtShare = 100
)

// shares describes how the matches are spread over the shards that take new ones, or will soon.
type shares struct {
	low, high int // average matches per shard, rounded down and up
	spread    int // difference in matches between the fullest and the emptiest shard
}

func getsMatches(sh *topology.Shard) bool {
	return sh.State() == coordpb.Shard_OPEN || sh.State() == coordpb.Shard_OPENING
}

func (p *Planner) shares() shares {
	total, open, least, most := 0, 0, math.MaxInt, 0
	for _, sh := range p.Topology.Shards() {
		total += p.Matches.OnShard(sh.ID())
		if getsMatches(sh) {
			open++
			least, most = min(least, p.Matches.OnShard(sh.ID())), max(most, p.Matches.OnShard(sh.ID()))
		}
	}
	if open == 0 {
		return shares{}
	}
	return shares{low: total / open, high: (total + open - 1) / open, spread: most - least}
}

func (a shares) even() bool   { return a.spread <= max(1, a.low/endAtShare) }
func (a shares) uneven() bool { return a.spread >= max(beginAtLeast, a.low/beginAtShare) }

// Even reports whether the matches are spread evenly enough over the shards for rebalancing to end.
func (p *Planner) Even() bool { return p.shares().even() }

// mayTransfer reports whether transfers are allowed at all.
func (p *Planner) mayTransfer() bool {
	return p.Matches.Len() > 0 && !p.Topology.Held() && p.Env.Allows(versions.Growth)
}

// spare returns how many matches a shard may give away.
func (p *Planner) spare(sh *topology.Shard, a shares) int {
	unfinished := p.Transfers.Leveling() && !a.even()
	switch {
	case !getsMatches(sh):
		return p.Matches.OnShard(sh.ID())
	case a.uneven() || unfinished:
		return max(0, p.Matches.OnShard(sh.ID())-a.low)
	}
	return 0
}

// vacancies returns how many more matches a shard can take before it reaches share or its own limit.
func (p *Planner) vacancies(sh *topology.Shard, share int) int {
	if !getsMatches(sh) {
		return 0
	}
	return max(0, min(share, limit(p.Env.Settings().GetMaxShardMatches()))-p.Matches.OnShard(sh.ID()))
}

// NextTransfer returns the most useful transfer that can begin at a log time, or nil. It skips the shards for which rests is true.
func (p *Planner) NextTransfer(now uint64, rests func(game.GroupID) bool) *coordpb.TransferStep_Begin {
	if !p.mayTransfer() {
		return nil
	}
	a := p.shares()
	var source, target *topology.Shard
	for _, sh := range p.Topology.Shards() {
		if sh.Moving() || p.Topology.Stalled(sh.ID()) || p.Transfers.Involves(sh.ID()) || rests(sh.ID()) {
			continue
		}
		spare := p.spare(sh, a)
		fullest := source == nil || spare > p.spare(source, a)
		if spare > 0 && fullest {
			source = sh
		}
		takes := p.vacancies(sh, a.high) > 0 && p.acceptsMatches(sh.ID(), now)
		emptiest := target == nil || p.Matches.OnShard(sh.ID()) < p.Matches.OnShard(target.ID())
		if takes && emptiest {
			target = sh
		}
	}
	if source == nil || target == nil {
		return nil
	}
	count := min(p.spare(source, a), p.vacancies(target, a.high), transfers.MaxMatches)
	if getsMatches(source) {
		count = min(count, (p.Matches.OnShard(source.ID())-p.Matches.OnShard(target.ID()))/2)
	}
	if count < 1 {
		return nil
	}
	return &coordpb.TransferStep_Begin{Source: uint32(source.ID()), Target: uint32(target.ID()), Count: uint32(count)}
}

// TransfersLeft estimates how many matches are still to move. It ignores the shards for which exhausted is true.
func (p *Planner) TransfersLeft(exhausted func(game.GroupID) bool) int {
	if !p.mayTransfer() {
		return 0
	}
	a := p.shares()
	var spare, excess, lack, room int
	for _, sh := range p.Topology.Shards() {
		lack += p.vacancies(sh, a.low)
		room += p.vacancies(sh, a.high)
		if exhausted(sh.ID()) {
			continue
		}
		spare += p.spare(sh, a)
		if getsMatches(sh) {
			excess += max(0, p.Matches.OnShard(sh.ID())-a.high)
		} else {
			excess += p.Matches.OnShard(sh.ID())
		}
	}
	return min(max(excess, lack), spare, room)
}

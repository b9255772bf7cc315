package placement

import (
	"fmt"
	"slices"
	"time"
)

// newcomerFor is how long after joining a member may be given a running shard. It must get its replicas first.
const newcomerFor = 5 * time.Minute

// live returns the shard's tables that are not correspondence matches.
func (s Shard) live() int { return s.Tables - s.Matches }

// playedOn counts the shards with live tables that a member leads by preference.
func (p *planner) playedOn(name string) (n int) {
	for _, s := range p.Shards {
		n += truth(s.Replicas[0] == name && s.live() > 0)
	}
	return n
}

// leadOnNewcomer gives a newcomer a running shard, from a member that leads several. Its own shards are empty, and with long rounds they
// would stay so until the others were busy enough to hand some over.
func (p *planner) leadOnNewcomer() Step {
	if !slices.ContainsFunc(p.Members, func(m Member) bool { return m.Newcomer }) {
		return Step{}
	}
	fullestFirst := slices.Clone(p.Shards)
	slices.SortStableFunc(fullestFirst, func(a, b Shard) int { return b.live() - a.live() })
	for _, s := range fullestFirst {
		if s.live() == 0 || p.playedOn(s.Replicas[0]) < 2 {
			continue
		}
		for _, name := range s.Replicas[1:] {
			if !p.members[name].Newcomer || slices.Contains(s.Overloads, name) {
				continue
			}
			step := Lead(p.Cluster, s.ID, name)
			if !step.Empty() {
				step.Why = fmt.Sprintf("%s is new, and is to lead shard %d", name, s.ID)
				return step
			}
		}
	}
	return Step{}
}

// isNewcomer returns Member.Newcomer. A member that has led tables is none, so it gets a running shard at most once.
func (h *Health) isNewcomer(m *history, p *planner) bool {
	recent := m.first.After(h.began) && h.looked.Sub(m.first) < newcomerFor
	m.hasLed = m.hasLed || recent && p.playedOn(m.Name) > 0
	return recent && !m.hasLed
}

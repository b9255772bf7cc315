package admit

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"teahouse/node/coordinator/placement"
	"teahouse/node/load/price"
)

const (
	// A node hands over a shard once its load has been at least hot for hotFor. hot is a part of the full utilization.
	hot, hotFor = 0.75, 5 * time.Second
	// The shard must lower that load by more than noise, and leave its new leader at least margin below it.
	margin = 0.15
	// negligible is a change of load that does not count.
	negligible = 0.01
	// movable is the part of a shard's load on the shared resources that surely moves with its leadership. Followers apply its log too.
	movable = 0.5
)

const (
	// arrivesWithin is for how long a shard counts for its preferred leader, although another still leads it.
	arrivesWithin = 20 * time.Second
	// shardRests is the time between two moves of a shard, in which the averages catch up.
	shardRests = time.Minute
)

// Move gives a shard another preferred leader. The leadership policy carries it out.
type Move struct {
	Step placement.Step

	shard  uint32
	copies bool    // the new leader needs a replica first
	peak   float64 // the higher of the two nodes' loads afterwards
}

type moved struct {
	shard uint32
	at    time.Time
}

// Moved records that a move is in the log.
func (p *Planner) Moved(now time.Time, m *Move) {
	p.moves = append(p.moves, moved{m.shard, now})
	shards := slices.Clone(p.facts.Cluster.Shards)
	for i, s := range shards {
		if s.ID == m.shard {
			shards[i].Replicas = m.Step.Replicas[0].Nodes
		}
	}
	p.facts.Cluster.Shards = shards
	delete(p.astray, m.shard)
	p.assign(now)
}

// noteAstray records the shards that are on their way to their preferred leaders. That takes as long as a replica is being copied.
func (p *Planner) noteAstray(now time.Time) {
	astray := make(map[uint32]time.Time)
	for _, s := range p.facts.Cluster.Shards {
		if p.couldLead(s.Replicas[0]) && s.Replicas[0] != p.facts.Leaders[s.ID] && !s.Moving {
			astray[s.ID] = cmp.Or(p.astray[s.ID], now)
		}
	}
	p.astray = astray
}

func (p *Planner) couldLead(name string) bool {
	return p.facts.Usage[name] != nil && p.facts.Failed[name] == ""
}

// owner returns the node that a shard counts for: its preferred leader, unless that cannot or does not take it over.
func (p *Planner) owner(now time.Time, s placement.Shard) string {
	preferred := s.Replicas[0]
	if p.couldLead(preferred) && now.Sub(cmp.Or(p.astray[s.ID], now)) < arrivesWithin {
		return preferred
	}
	return cmp.Or(p.facts.Leaders[s.ID], preferred)
}

// noteHot records since when each node's load has been high. A node that awaits a shard is catching up, as after a restart, so its
// load counts only once the average has forgotten that work.
func (p *Planner) noteHot(now time.Time) {
	since := make(map[nodeGame]time.Time)
	for _, pl := range p.pools {
		for _, n := range pl.nodes {
			key := nodeGame{n.Name, pl.Game}
			awaits := func(shard uint32) bool { return !p.astray[shard].IsZero() && p.facts.Leaders[shard] != n.Name }
			switch {
			case n.load < hot*p.facts.Full:
			case slices.ContainsFunc(n.shards, awaits):
				since[key] = now.Add(price.Memory)
			default:
				since[key] = cmp.Or(p.hotSince[key], now)
			}
		}
	}
	p.hotSince = since
}

// Move returns the move that relieves the busiest node that can be relieved, or nil. A replica is copied only if mayCopy is set and no
// existing one will do, because that costs the busy leader work.
//
// Every load that a move raises stays below the one that it lowers. So the loads, sorted from the highest, fall with each move, and a
// steady demand leads to none.
func (p *Planner) Move(now time.Time, c placement.Cluster, mayCopy bool) *Move {
	if !p.ready {
		return nil
	}
	type source struct {
		*pool
		*node
	}
	var sources []source
	for _, pl := range p.pools {
		for _, n := range pl.nodes {
			since, isHot := p.hotSince[nodeGame{n.Name, pl.Game}]
			staysHot := isHot && now.Sub(since) >= hotFor && n.load >= hot*p.facts.Full
			if staysHot && n.Report != nil && n.Cost*n.played() > reserved*p.facts.Full {
				sources = append(sources, source{pl, n})
			}
		}
	}
	slices.SortStableFunc(sources, func(a, b source) int { return cmp.Compare(b.load, a.load) })
	for _, from := range sources {
		moves := p.movesFrom(c, from.pool, from.node)
		moves = slices.DeleteFunc(moves, func(m *Move) bool { return m.copies && !mayCopy })
		if len(moves) > 0 {
			return slices.MinFunc(moves, byBenefit)
		}
	}
	return nil
}

func byBenefit(a, b *Move) int {
	switch {
	case a.copies == b.copies:
		return cmp.Compare(a.peak, b.peak)
	case a.copies:
		return 1
	}
	return -1
}

// movesFrom returns all moves that clearly relieve a node.
func (p *Planner) movesFrom(c placement.Cluster, pl *pool, from *node) (moves []*Move) {
	expected := p.expectedLoads(c)
	for _, s := range c.Shards {
		if !from.owns(s.ID) {
			continue
		}
		relief := from.Cost * pl.work(s.ID)
		if pl.Game == "" {
			relief *= movable
		}
		rests := slices.ContainsFunc(p.moves, func(m moved) bool { return m.shard == s.ID })
		if s.Moving || s.Leaderless || rests || relief < noise {
			continue
		}
		for _, to := range c.Members {
			n := pl.node(to.Name)
			if n == nil || n == from || expected[n] >= p.facts.Full || !p.mayLead(to, s) {
				continue
			}
			raised := p.raisedLoad(expected, pl, s.ID, to.Name)
			if raised > from.load-margin {
				continue
			}
			why := fmt.Sprintf("%s gets shard %d from %s, which is %.0f%% busy", to.Name, s.ID, from.Name, 100*min(1, from.load))
			moves = append(moves, &Move{
				Step:  placement.Step{Replicas: []placement.Replicas{{Group: s.ID, Nodes: ledBy(c, s, from.Name, to)}}, Why: why},
				shard: s.ID, copies: !slices.Contains(s.Replicas, to.Name), peak: max(raised, from.load-relief),
			})
		}
	}
	return moves
}

// mayLead reports whether a member may be given a shard. If it is the preferred leader already, the leadership policy has a reason
// against it.
func (p *Planner) mayLead(m placement.Member, s placement.Shard) bool {
	healthy := m.Fit && !m.Draining && m.Probation == "" && p.couldLead(m.Name)
	barred := slices.Contains(s.Broken, m.Name) || slices.Contains(s.Barred, m.Name)
	return healthy && !barred && s.Replicas[0] != m.Name
}

// ledBy returns a shard's replicas with a member as the preferred leader. A new replica replaces one in its own zone, or else the
// follower that hosts the most.
func ledBy(c placement.Cluster, s placement.Shard, leader string, to placement.Member) []string {
	hosted := make(map[string]int)
	for _, other := range c.Shards {
		for _, name := range other.Replicas {
			hosted[name]++
		}
	}
	hosted[leader] = 0
	leaves := slices.MaxFunc(s.Replicas, func(a, b string) int { return cmp.Compare(hosted[a], hosted[b]) })
	for _, m := range c.Members {
		sameZone := to.Zone != "" && m.Zone == to.Zone
		if sameZone && slices.Contains(s.Replicas, m.Name) {
			leaves = m.Name
		}
	}
	if slices.Contains(s.Replicas, to.Name) {
		leaves = to.Name
	}
	return append([]string{to.Name}, slices.DeleteFunc(slices.Clone(s.Replicas), func(name string) bool { return name == leaves })...)
}

// expectedLoads returns the nodes' loads with at least the prices of all their tables, and with the shards that they are about to request as preferred
// leaders.
func (p *Planner) expectedLoads(c placement.Cluster) map[*node]float64 {
	loads := make(map[*node]float64)
	for _, pl := range p.pools {
		for _, n := range pl.nodes {
			var booked uint64
			for _, id := range n.shards {
				for kind, tables := range p.facts.Tables(id) {
					booked += uint64(tables) * pl.Prices.Price(kind)
				}
			}
			loads[n] = n.load + n.Cost*max(0, price.Load(booked)-n.Work)
		}
		for _, s := range c.Shards {
			if preferred := pl.node(s.Replicas[0]); preferred != nil && !preferred.owns(s.ID) {
				loads[preferred] += preferred.Cost * pl.work(s.ID)
			}
		}
	}
	return loads
}

func (n *node) owns(shard uint32) bool { return slices.Contains(n.shards, shard) }

// work returns all the work that goes with a shard, which may be newer than the latest observation.
func (pl *pool) work(id uint32) float64 {
	s := cmp.Or(pl.Shards[id], new(price.Shard))
	return s.Work + s.Matches
}

// after returns a node's expected load in a pool with one more shard, or 0 if that changes nothing.
func (pl *pool) after(expected map[*node]float64, shard uint32, name string) float64 {
	n := pl.node(name)
	if n == nil || n.owns(shard) || n.Cost*pl.work(shard) < negligible {
		return 0
	}
	return expected[n] + n.Cost*pl.work(shard)
}

// raisedLoad returns the highest of a node's loads that a shard would raise. A wait for the CPU that other processes cause does not
// keep the node from relieving another pool.
func (p *Planner) raisedLoad(expected map[*node]float64, relieved *pool, shard uint32, name string) (load float64) {
	for _, pl := range p.pools {
		if pl == relieved || !pl.node(name).Report.GetContended() {
			load = max(load, pl.after(expected, shard, name))
		}
	}
	return load
}

// overloads reports whether a shard would give a node a load that a move might have to relieve.
func (pl *pool) overloads(expected map[*node]float64, shard uint32, name string, full float64) bool {
	n, owner := pl.node(name), pl.owners[shard]
	if n == nil || owner == nil || n.Cost*(n.played()+pl.work(shard)) <= reserved*full {
		return false
	}
	return pl.after(expected, shard, name) > max(comfortable*full, min(full, owner.load-margin))
}

// MarkOverloads sets Overloads in the shards of c, so that evening out the counts neither undoes a move nor causes one.
func (p *Planner) MarkOverloads(c placement.Cluster) {
	expected := p.expectedLoads(c)
	for i, s := range c.Shards {
		for _, m := range c.Members {
			overloads := func(pl *pool) bool { return pl.overloads(expected, s.ID, m.Name, p.facts.Full) }
			if m.Name != s.Replicas[0] && slices.ContainsFunc(p.pools, overloads) {
				c.Shards[i].Overloads = append(c.Shards[i].Overloads, m.Name)
			}
		}
	}
}

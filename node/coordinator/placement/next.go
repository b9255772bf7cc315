package placement

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// maxMoving is how many shards may move at the same time. Each node also receives only one replica at a time, because copying
// competes with play for disks and network.
const maxMoving = 4

// Next returns the most urgent step.
func Next(c Cluster) Step {
	p := newPlanner(c)
	if len(p.stay) == 0 || c.Led < 1 || c.Replicas < 1 {
		return Step{}
	}
	var waits []string
	for _, rule := range []func() Step{p.vote, p.refill, p.repair, p.leave, p.complete, p.evacuate, p.dismiss, p.close} {
		s := rule()
		if !s.Empty() {
			return s
		}
		if s.Why != "" && !slices.Contains(waits, s.Why) {
			waits = append(waits, s.Why)
		}
	}
	if len(waits) > 0 && p.enough() { // with too few fit members, p.pause gives the better reason: it names the missing node
		return Step{Why: strings.Join(waits, "; ")}
	}
	if why := p.pause(); why != "" {
		return Step{Why: why}
	}
	for _, rule := range []func() Step{p.spreadVoters, p.count, p.shorten, p.spread, p.leadOnNewcomer, p.balance, p.lead} {
		if s := rule(); !s.Empty() || s.Why != "" {
			return s
		}
	}
	return Step{Why: p.changing()}
}

// changing says which group has not reached its assigned nodes yet, or returns "".
func (p *planner) changing() string {
	if i := slices.IndexFunc(p.Shards, func(s Shard) bool { return s.Moving }); i >= 0 {
		return fmt.Sprintf("updating the replicas of shard %d", p.Shards[i].ID)
	}
	if p.Electing {
		return changingVoters
	}
	return ""
}

// refill redirects a move whose target is draining or has become unhealthy.
func (p *planner) refill() (wait Step) {
	for _, s := range p.Shards {
		for _, name := range s.Filling {
			if s.Leaderless || !p.broken(s, name) && (p.fit(name) || p.stays(name) && p.members[name].Starting) {
				continue
			}
			others := without(s.Replicas, name)
			switch next := p.successor(s, name); {
			case next != "" && p.filling[next]:
				wait.Why = fmt.Sprintf("%s is next to get shard %d instead of %s", next, s.ID, name)
				continue
			case next != "":
				return p.replace(s, name, next, "instead of "+name+", which cannot take it")
			}
			if !p.stays(name) && len(others) >= max(1, p.wanted) {
				return p.set(s, others, fmt.Sprintf("%s does not get shard %d", name, s.ID))
			}
		}
	}
	return wait
}

// leave moves the replicas of draining members.
func (p *planner) leave() (wait Step) {
	for _, s := range p.Shards {
		for _, name := range s.Replicas {
			if p.stays(name) {
				continue
			}
			if s.Leaderless {
				wait.Why = fmt.Sprintf("%s still hosts shard %d, which has no leader", name, s.ID)
				continue
			}
			if s.Moving {
				wait.Why = fmt.Sprintf("%s still hosts shard %d, which is moving", name, s.ID)
				continue
			}
			others := without(s.Replicas, name)
			next := p.successor(s, name)
			switch {
			case next == "" && len(others) >= max(1, p.wanted):
				return p.set(s, others, fmt.Sprintf("%s leaves shard %d", name, s.ID))
			case next == "":
				wait.Why = p.lack(fmt.Sprintf("shard %d instead of %s", s.ID, name))
			case p.busy(next):
				wait.Why = fmt.Sprintf("%s still hosts shard %d: %s is next to get it", name, s.ID, next)
			default:
				return p.replace(s, name, next, "instead of "+name)
			}
		}
	}
	return wait
}

// complete adds the replicas that a shard lacks, all in one step: a group of two needs both, and so stalls more often than a group
// of one.
func (p *planner) complete() (wait Step) {
	for _, s := range p.Shards {
		if len(s.Replicas) >= p.wanted || s.Moving || s.Leaderless {
			continue
		}
		nodes, held := slices.Clone(s.Replicas), ""
		for next := p.best(s, nodes); next != "" && len(nodes) < p.wanted; next = p.best(s, nodes) {
			if nodes = append(nodes, next); p.busy(next) {
				held = next
			}
		}
		more := nodes[len(s.Replicas):]
		switch {
		case len(more) == 0:
			wait.Why = p.lack(fmt.Sprintf("shard %d, which has %d of %d replicas", s.ID, len(s.Replicas), p.wanted))
		case held != "":
			wait.Why = fmt.Sprintf("shard %d lacks a replica: %s is next to get it", s.ID, held)
		default:
			return p.set(s, nodes, fmt.Sprintf("shard %d gets a replica on %s", s.ID, strings.Join(more, " and ")))
		}
	}
	return wait
}

// dismiss removes a draining member that hosts nothing. While any group is changing, the member may still be in that group.
func (p *planner) dismiss() Step {
	for _, m := range p.Members {
		if !m.Draining {
			continue
		}
		if why := p.changing(); why != "" {
			return Step{Why: why}
		}
		if !p.hosts(m.Name) {
			return Step{Dismiss: m.Name, Why: "completing the removal of " + m.Name}
		}
	}
	return Step{}
}

// close closes a retiring shard that has no tables left, unless it is the only shard or a new disk may still have to join it.
func (p *planner) close() Step {
	for _, s := range p.Shards {
		if s.Retiring && s.Tables == 0 && !s.Moving && len(p.Shards) > 1 && p.Replacing == "" {
			return Step{Close: s.ID, Why: fmt.Sprintf("shard %d has no tables any more", s.ID)}
		}
	}
	return Step{}
}

// count opens shards until there are Cluster.Led per fit member, and retires those beyond Cluster.Led per member that is not draining.
func (p *planner) count() Step {
	var open []Shard
	var retiring uint32
	for _, s := range p.Shards {
		switch {
		case !s.Retiring:
			open = append(open, s)
		case !s.Ending:
			retiring = s.ID
		}
	}
	switch least, most := p.Led*len(p.active), p.Led*len(p.stay); {
	case len(open) < least && retiring != 0:
		return Step{Restore: retiring, Why: fmt.Sprintf("shard %d is needed after all", retiring)}
	case len(open) < least:
		leader := p.leader(p.active)
		nodes := []string{leader}
		for len(nodes) < p.wanted {
			nodes = append(nodes, p.bestOrReserve(Shard{ID: p.Last + 1}, nodes))
		}
		return Step{Replicas: []Replicas{{p.Last + 1, nodes}}, Why: fmt.Sprintf("opening shard %d on %s", p.Last+1, leader)}
	case len(open) > most:
		last := slices.MaxFunc(open, func(a, b Shard) int {
			return cmp.Or(p.leads[a.Replicas[0]].more(p.leads[b.Replicas[0]]), b.Tables-a.Tables, cmp.Compare(a.ID, b.ID))
		})
		return Step{Retire: last.ID, Why: fmt.Sprintf("there are more shards than %d nodes need", len(p.stay))}
	}
	return Step{}
}

// shorten drops surplus replicas.
func (p *planner) shorten() Step {
	for _, s := range p.Shards {
		if len(s.Replicas) <= p.wanted || s.Moving {
			continue
		}
		last := slices.MaxFunc(s.Replicas[1:], func(a, b string) int {
			return cmp.Or(p.clashes(without(s.Replicas, b))-p.clashes(without(s.Replicas, a)), p.keeps[a].more(p.keeps[b]))
		})
		return p.set(s, without(s.Replicas, last), fmt.Sprintf("shard %d has more replicas than wanted", s.ID))
	}
	return Step{}
}

// busy reports whether a node cannot receive another replica now.
func (p *planner) busy(name string) bool { return p.filling[name] || p.copying >= maxMoving }

// set makes nodes the replicas of a shard.
func (p *planner) set(s Shard, nodes []string, why string) Step {
	if !slices.Contains(nodes, s.Replicas[0]) || !p.stays(s.Replicas[0]) {
		old := slices.DeleteFunc(slices.Clone(nodes), func(n string) bool { return !slices.Contains(s.Replicas, n) || !p.stays(n) })
		able := slices.DeleteFunc(slices.Clone(old), func(n string) bool { return !p.fit(n) || slices.Contains(s.Overloads, n) })
		if first := cmp.Or(p.leader(able), p.leader(old), p.leader(nodes)); first != "" { // prefer a node that already has the tables
			nodes = led(nodes, first)
		}
	}
	return Step{Replicas: []Replicas{{s.ID, nodes}}, Why: why}
}

// replace moves the replica on name to next.
func (p *planner) replace(s Shard, name, next, why string) Step {
	nodes := slices.Clone(s.Replicas)
	nodes[slices.Index(nodes, name)] = next
	return p.set(s, nodes, fmt.Sprintf("%s gets shard %d %s", next, s.ID, why))
}

func truth(b bool) int {
	if b {
		return 1
	}
	return 0
}

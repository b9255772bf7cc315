package placement

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"teahouse/pkg/planted"
)

// maxMoving is how many shards get other nodes at the same time, and each node is filled with one at a time: copies take
// from the same disks and lines as play does.
const maxMoving = 4

// Next returns the most urgent step.
func Next(c Cluster) Step {
	p := newPlanner(c)
	if len(p.stay) == 0 || c.Led < 1 || c.Replicas < 1 {
		return Step{}
	}
	var waits []string
	for _, rule := range []func() Step{p.vote, p.refill, p.leave, p.complete, p.dismiss, p.close} {
		s := rule()
		if !s.Empty() {
			return s
		}
		if s.Why != "" {
			waits = append(waits, s.Why)
		}
	}
	if len(waits) > 0 {
		return Step{Why: strings.Join(waits, "; ")}
	}
	if name := p.unfit(); name != "" {
		return Step{Why: name + " is unreachable or behind: rebalancing is paused"}
	}
	for _, rule := range []func() Step{p.count, p.shorten, p.spread, p.balance, p.lead} {
		if s := rule(); !s.Empty() || s.Why != "" {
			return s
		}
	}
	if p.moving > 0 || p.Electing {
		return Step{Why: "a move is in progress"}
	}
	return Step{}
}

// vote keeps the coordinator's voters complete, one change at a time.
func (p *planner) vote() Step {
	n := p.votes()
	gone := slices.IndexFunc(p.Voters, func(name string) bool { return !p.stays(name) })
	if gone < 0 && len(p.Voters) == n {
		return Step{}
	}
	dead := slices.IndexFunc(p.Voters, func(name string) bool { return !p.stays(name) && !p.members[name].Fit })
	switch {
	case dead >= 0: // perhaps it has died before it could vote, and what is under way would wait for it for ever
		gone = dead
	case p.Electing:
		return Step{Why: "the coordinator's voters are changing"}
	}
	stay := slices.Clone(p.Voters)
	if gone >= 0 {
		stay = slices.Delete(stay, gone, gone+1)
	}
	if len(stay) < n { // whoever leaves votes until somebody else can
		next := p.voter(stay)
		if next == "" && gone >= 0 && planted.Is(planted.VotesTooFew) {
			return Step{Why: "fewer voters", Replicas: []Replicas{{Nodes: stay}}}
		}
		if next == "" {
			return Step{Why: "no other node is healthy enough to vote in the coordinator's group"}
		}
		return Step{Why: next + " votes in the coordinator's group", Replicas: []Replicas{{Nodes: append(slices.Clone(stay), next)}}}
	}
	if gone < 0 { // one too many: of those that clash or do not answer, else the last
		slices.SortStableFunc(stay, func(a, b string) int {
			return cmp.Or(truth(p.fit(b))-truth(p.fit(a)), p.clashes(without(stay, b))-p.clashes(without(stay, a)))
		})
		stay = stay[:len(stay)-1]
	}
	return Step{Why: "fewer voters in the coordinator's group", Replicas: []Replicas{{Nodes: stay}}}
}

// voter returns who should vote beside others, or "".
func (p *planner) voter(others []string) (best string) {
	for _, name := range p.stay {
		if !p.fit(name) || slices.Contains(others, name) {
			continue
		}
		if best == "" || p.clashes(append(slices.Clone(others), name)) < p.clashes(append(slices.Clone(others), best)) {
			best = name
		}
	}
	return best
}

// refill looks for another node where one that was to be filled does not answer any more.
func (p *planner) refill() (wait Step) {
	for _, s := range p.Shards {
		for _, name := range s.Filling {
			if p.fit(name) {
				continue
			}
			others := without(s.Replicas, name)
			switch next := p.best(s.ID, others); {
			case next != "" && p.filling[next]:
				wait.Why = fmt.Sprintf("%s is next to get shard %d instead of %s", next, s.ID, name)
				continue
			case next != "":
				return p.replace(s, name, next, "instead of "+name+", which is unreachable")
			}
			if !p.stays(name) && len(others) >= max(1, p.wanted) {
				return p.set(s, others, fmt.Sprintf("%s does not get shard %d", name, s.ID))
			}
		}
	}
	return wait
}

// leave moves what members keep that are to keep nothing.
func (p *planner) leave() (wait Step) {
	for _, s := range p.Shards {
		for _, name := range s.Replicas {
			if p.stays(name) {
				continue
			}
			if s.Moving {
				wait.Why = fmt.Sprintf("%s still hosts shard %d, which is moving", name, s.ID)
				continue
			}
			others := without(s.Replicas, name)
			next := p.best(s.ID, others)
			switch {
			case next == "" && len(others) >= max(1, p.wanted):
				return p.set(s, others, fmt.Sprintf("%s leaves shard %d", name, s.ID))
			case next == "":
				wait.Why = fmt.Sprintf("no other node can host shard %d instead of %s", s.ID, name)
			case p.busy(next):
				wait.Why = fmt.Sprintf("%s still hosts shard %d: %s is next to get it", name, s.ID, next)
			default:
				return p.replace(s, name, next, "instead of "+name)
			}
		}
	}
	return wait
}

// complete adds replicas where there are fewer than there could be, all of a shard at once: two replicas, of which both are needed, stand still more
// often than one.
func (p *planner) complete() (wait Step) {
	for _, s := range p.Shards {
		if len(s.Replicas) >= p.wanted || s.Moving {
			continue
		}
		nodes, held := slices.Clone(s.Replicas), ""
		for next := p.best(s.ID, nodes); next != "" && len(nodes) < p.wanted; next = p.best(s.ID, nodes) {
			if nodes = append(nodes, next); p.busy(next) {
				held = next
			}
		}
		more := nodes[len(s.Replicas):]
		switch {
		case len(more) == 0:
			wait.Why = fmt.Sprintf("shard %d has %d of %d replicas, and no other node is healthy", s.ID, len(s.Replicas), p.wanted)
		case held != "":
			wait.Why = fmt.Sprintf("shard %d lacks a replica: %s is next to get it", s.ID, held)
		default:
			return p.set(s, nodes, fmt.Sprintf("shard %d gets a replica on %s", s.ID, strings.Join(more, " and ")))
		}
	}
	return wait
}

// dismiss lets a member go that keeps nothing any more. While any group changes it may still be in that one.
func (p *planner) dismiss() Step {
	for _, m := range p.Members {
		if !m.Draining {
			continue
		}
		if p.moving > 0 || p.Electing {
			return Step{Why: m.Name + " is draining"}
		}
		if p.keeps[m.Name].count == 0 && !slices.Contains(p.Voters, m.Name) {
			return Step{Dismiss: m.Name, Why: m.Name + " hosts no more replicas"}
		}
	}
	return Step{}
}

// close ends retiring shards once their last table has ended, but not the only one before there is another.
func (p *planner) close() Step {
	for _, s := range p.Shards {
		if s.Retiring && s.Tables == 0 && !s.Moving && len(p.Shards) > 1 {
			return Step{Close: s.ID, Why: fmt.Sprintf("shard %d has no tables any more", s.ID)}
		}
	}
	return Step{}
}

// count opens and retires shards, until there are Led for each member that stays.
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
	switch most := p.Led * len(p.stay); {
	case len(open) < most && retiring != 0:
		return Step{Restore: retiring, Why: fmt.Sprintf("shard %d is needed after all", retiring)}
	case len(open) < most:
		leader := p.leader(p.stay)
		nodes := []string{leader}
		for len(nodes) < p.wanted {
			nodes = append(nodes, p.best(p.Last+1, nodes))
		}
		return Step{Replicas: []Replicas{{p.Last + 1, nodes}}, Why: "a new shard, led by " + leader}
	case len(open) > most:
		last := slices.MaxFunc(open, func(a, b Shard) int {
			return cmp.Or(p.leads[a.Replicas[0]].more(p.leads[b.Replicas[0]]), b.Tables-a.Tables, cmp.Compare(a.ID, b.ID))
		})
		return Step{Retire: last.ID, Why: fmt.Sprintf("there are more shards than %d nodes need", len(p.stay))}
	}
	return Step{}
}

// shorten drops replicas that are more than wanted.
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

// busy reports whether a node cannot be filled with another replica now.
func (p *planner) busy(name string) bool { return p.filling[name] || p.moving >= maxMoving }

// set makes nodes the replicas of a shard.
func (p *planner) set(s Shard, nodes []string, why string) Step {
	if !slices.Contains(nodes, s.Replicas[0]) || !p.stays(s.Replicas[0]) {
		old := slices.DeleteFunc(slices.Clone(nodes), func(n string) bool { return !slices.Contains(s.Replicas, n) || !p.stays(n) })
		if first := cmp.Or(p.leader(old), p.leader(nodes)); first != "" { // one that has the tables already, if possible
			nodes = led(nodes, first)
		}
	}
	return Step{Replicas: []Replicas{{s.ID, nodes}}, Why: why}
}

// replace puts next into the place of a replica.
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

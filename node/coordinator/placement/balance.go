package placement

import (
	"cmp"
	"fmt"
	"slices"
)

// spread moves a replica out of a zone that has two of the same shard, if another zone has none.
func (p *planner) spread() Step {
	for _, s := range p.Shards {
		before := p.clashes(s.Replicas)
		if before == 0 || s.Moving || s.Retiring {
			continue
		}
		for _, name := range slices.Backward(s.Replicas) {
			others := without(s.Replicas, name)
			next := p.best(s, others)
			if next == "" || slices.Contains(s.Barred, next) || p.clashes(append(others, next)) >= before {
				continue
			}
			if p.busy(next) {
				return Step{Why: fmt.Sprintf("%s is next to get shard %d", next, s.ID)}
			}
			return p.replace(s, name, next, "instead of "+name+", whose zone has another replica")
		}
	}
	return Step{}
}

// balance moves a replica from a member that hosts many to one that hosts few.
func (p *planner) balance() Step {
	byLoad := slices.Clone(p.active) // least loaded first
	slices.SortStableFunc(byLoad, func(a, b string) int { return p.keeps[a].more(p.keeps[b]) })
	for _, from := range slices.Backward(byLoad) {
		for _, to := range byLoad {
			if !p.keeps[from].relieves(p.keeps[to]) {
				break
			}
			s, ok := p.movable(from, to)
			if !ok {
				continue
			}
			if p.busy(to) {
				return Step{Why: fmt.Sprintf("%s is next to get shard %d", to, s.ID)}
			}
			return p.replace(s, from, to, "instead of "+from+", which hosts more")
		}
	}
	return Step{}
}

// movable returns the shard whose replica is the cheapest to move between two members: preferably one that from does not lead,
// and with few tables.
func (p *planner) movable(from, to string) (best Shard, ok bool) {
	for _, s := range p.Shards {
		if s.Moving || s.Retiring || !slices.Contains(s.Replicas, from) || slices.Contains(s.Replicas, to) || slices.Contains(s.Barred, to) {
			continue
		}
		if s.Replicas[0] == from && len(s.Overloads) > 0 {
			continue
		}
		if p.clashes(append(without(s.Replicas, from), to)) > p.clashes(s.Replicas) {
			continue
		}
		if !ok || cmp.Or(truth(s.Replicas[0] == from)-truth(best.Replicas[0] == from), s.Tables-best.Tables) < 0 {
			best, ok = s, true
		}
	}
	return best, ok
}

// lead balances the preferred leaderships. No table moves, because the replicas are in place. Often no shard has both the member that
// leads too many and the one that leads too few, so leaderships may be passed along a chain, all in one step.
func (p *planner) lead() Step {
	for _, from := range p.stay {
		chain := p.chain(from)
		if len(chain) == 0 {
			continue
		}
		return Step{Replicas: chain, Why: from + " leads more than others"}
	}
	return Step{}
}

// chain returns the leader changes by which from leads one shard fewer, and a less loaded member one more; nil if there are none.
func (p *planner) chain(from string) []Replicas {
	type hop struct {
		before string
		shard  Shard
	}
	came := map[string]hop{from: {}}
	var to string
	for queue := []string{from}; len(queue) > 0; queue = queue[1:] {
		for _, s := range p.Shards {
			if s.Moving || s.Retiring || s.Replicas[0] != queue[0] {
				continue
			}
			for _, name := range s.Replicas[1:] {
				if _, seen := came[name]; seen || !p.fit(name) || slices.Contains(s.Overloads, name) {
					continue
				}
				came[name] = hop{queue[0], s}
				queue = append(queue, name)
				if p.leads[from].relieves(p.leads[name]) && (to == "" || p.leads[name].more(p.leads[to]) < 0) {
					to = name
				}
			}
		}
	}
	var chain []Replicas
	for at := to; at != "" && at != from; at = came[at].before {
		chain = append(chain, Replicas{came[at].shard.ID, led(came[at].shard.Replicas, at)})
	}
	return chain
}

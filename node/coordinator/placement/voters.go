package placement

import (
	"cmp"
	"slices"
)

const changingVoters = "updating the coordinator's replicas"

// votes is how many members are to vote in the coordinator's group. Members that have failed or were replaced lower it from five,
// but never below three. So do zones that are too uneven for five.
func (p *planner) votes() int {
	able := slices.DeleteFunc(slices.Clone(p.stay), func(name string) bool { return !p.fit(name) && (!p.hosts(name) || p.failed(name)) })
	n := max(len(able), min(len(p.stay), 3))
	if 0 < p.Votes && p.Votes <= n {
		return p.Votes
	}
	votes := Voters(n, len(p.Voters))
	if votes > 3 && !p.survivesZone(able, votes) && p.survivesZone(able, 3) {
		return 3
	}
	return votes
}

// survivesZone reports whether this many voters can be chosen from nodes so that no zone has a majority of them.
func (p *planner) survivesZone(nodes []string, votes int) bool {
	chosen, inZone := 0, make(map[string]int)
	for _, name := range nodes {
		zone := p.members[name].Zone
		inZone[zone]++
		chosen += truth(zone == "" || inZone[zone] <= votes/2)
	}
	return chosen >= votes
}

// vote keeps the coordinator's voters complete, one change at a time.
func (p *planner) vote() Step {
	n := p.votes()
	gone := slices.IndexFunc(p.Voters, func(name string) bool { return !p.stays(name) })
	if gone < 0 && p.voter(p.Voters) != "" {
		gone = slices.IndexFunc(p.Voters, p.unreliable)
	}
	dead := slices.IndexFunc(p.Voters, func(name string) bool { return p.failed(name) || !p.stays(name) && !p.members[name].Fit })
	switch {
	case dead >= 0: // a change in progress may be waiting for this voter
		gone = dead
	case gone < 0 && len(p.Voters) == n:
		return Step{}
	case p.Electing:
		return Step{Why: changingVoters}
	}
	stay := slices.Clone(p.Voters)
	if gone >= 0 {
		stay = slices.Delete(stay, gone, gone+1)
	}
	if len(stay) < n { // a voter stays until it has a successor
		next := p.voter(stay)
		if next == "" && dead >= 0 && p.failed(p.Voters[dead]) {
			next = p.voterOf(p.reserve, stay)
		}
		if next == "" {
			return Step{Why: p.lack("a replica of the coordinator")}
		}
		stay = append(stay, next)
	} else if gone < 0 { // one too many: drop an unfit one, then one that shares a zone, else the last
		slices.SortStableFunc(stay, func(a, b string) int {
			return cmp.Or(truth(p.fit(b))-truth(p.fit(a)), p.clashes(without(stay, b))-p.clashes(without(stay, a)))
		})
		stay = stay[:len(stay)-1]
	}
	return Step{Why: changingVoters, Replicas: []Replicas{{Nodes: stay}}}
}

// voter returns the member that should vote beside others, or "".
func (p *planner) voter(others []string) string { return p.voterOf(p.active, others) }

func (p *planner) voterOf(candidates, others []string) (best string) {
	for _, name := range candidates {
		if slices.Contains(others, name) {
			continue
		}
		if best == "" || p.clashes(append(slices.Clone(others), name)) < p.clashes(append(slices.Clone(others), best)) {
			best = name
		}
	}
	return best
}

// spreadVoters moves a vote to a zone that has fewer, so that the coordinator survives the loss of a zone.
func (p *planner) spreadVoters() Step {
	if p.Electing {
		return Step{}
	}
	for _, name := range slices.Backward(p.Voters) {
		others := without(p.Voters, name)
		if next := p.voter(others); next != "" && p.clashes(append(others, next)) < p.clashes(p.Voters) {
			return Step{Why: changingVoters, Replicas: []Replicas{{Nodes: append(others, next)}}}
		}
	}
	return Step{}
}

package placement

import (
	"fmt"
	"slices"
	"strings"
)

// Lead returns the step that makes a member the preferred leader of a shard that it hosts. The step may also move the member's other
// leaderships, so that Next does not undo it. In an empty step, Why gives the reason; "" means that the member already is the leader.
func Lead(c Cluster, shard uint32, name string) Step {
	i := slices.IndexFunc(c.Shards, func(s Shard) bool { return s.ID == shard })
	if i < 0 {
		return Step{Why: fmt.Sprintf("there is no shard %d", shard)}
	}
	switch s := c.Shards[i]; {
	case !slices.Contains(s.Replicas, name):
		return Step{Why: fmt.Sprintf("%s does not host shard %d; %s do", name, shard, strings.Join(s.Replicas, ", "))}
	case s.Replicas[0] == name:
		return Step{}
	case s.Moving || s.Retiring:
		return Step{Why: fmt.Sprintf("shard %d is moving or retiring", shard)}
	case !newPlanner(c).fit(name):
		return Step{Why: name + " is draining, unreachable, behind or on probation"}
	}
	step, stays := evened(c, Replicas{shard, led(c.Shards[i].Replicas, name)}, (*planner).lead)
	if !stays {
		return Step{Why: fmt.Sprintf("%s would lead more than its share, so rebalancing would move shard %d back; change its weight first", name, shard)}
	}
	step.Why = fmt.Sprintf("%s is to lead shard %d", name, shard)
	return step
}

// Move returns the step that moves a shard's replica from one member to another; shard 0 means a vote in the coordinator's group. The
// step may also move another shard the opposite way, so that Next does not undo it. In an empty step, Why gives the reason.
func Move(c Cluster, shard uint32, from, to string) Step {
	p := newPlanner(c)
	nodes, what := c.Voters, "the coordinator's vote"
	if shard != 0 {
		i := slices.IndexFunc(c.Shards, func(s Shard) bool { return s.ID == shard })
		if i < 0 {
			return Step{Why: fmt.Sprintf("there is no shard %d", shard)}
		}
		if c.Shards[i].Retiring {
			return Step{Why: fmt.Sprintf("shard %d is retiring", shard)}
		}
		nodes, what = c.Shards[i].Replicas, fmt.Sprint("shard ", shard)
	}
	switch {
	case !slices.Contains(nodes, from):
		return Step{Why: fmt.Sprintf("%s does not have %s; %s do", from, what, strings.Join(nodes, ", "))}
	case slices.Contains(nodes, to):
		return Step{Why: fmt.Sprintf("%s has %s already", to, what)}
	case !p.fit(to):
		return Step{Why: to + " is draining, unreachable, behind or on probation"}
	case p.moving > 0 || p.Electing:
		return Step{Why: "another move is in progress: wait until it finishes"}
	}
	why := fmt.Sprintf("%s gets %s instead of %s", to, what, from)
	if shard == 0 {
		nodes = slices.Clone(nodes)
		nodes[slices.Index(nodes, from)] = to
		if c.Voters = nodes; !newPlanner(c).spreadVoters().Empty() {
			return Step{Why: to + " would duplicate a zone, so rebalancing would move the coordinator's vote back; change a zone first"}
		}
		return Step{Replicas: []Replicas{{0, nodes}}, Why: why}
	}
	i := slices.IndexFunc(c.Shards, func(s Shard) bool { return s.ID == shard })
	step, stays := evened(c, p.replace(c.Shards[i], from, to, "").Replicas[0], (*planner).spread, (*planner).balance, (*planner).lead)
	if !stays || !fillable(c, step) {
		return Step{Why: fmt.Sprintf("%s would host more than its share or duplicate a zone, so rebalancing would move shard %d back; change a weight or zone first", to, shard)}
	}
	step.Why = why
	return step
}

// evened returns a step with the assignment `first`, plus the changes to other shards that the balancing rules then ask for. stays is
// false if the rules would undo that assignment.
func evened(c Cluster, first Replicas, rules ...func(*planner) Step) (step Step, stays bool) {
	next := func() []Replicas {
		for _, rule := range rules {
			if s := rule(newPlanner(c)); len(s.Replicas) > 0 {
				return s.Replicas
			}
		}
		return nil
	}
	c.Shards = slices.Clone(c.Shards)
	i := slices.IndexFunc(c.Shards, func(s Shard) bool { return s.ID == first.Group })
	for more := []Replicas{first}; len(more) > 0; more = next() {
		for _, r := range more {
			at := slices.IndexFunc(c.Shards, func(s Shard) bool { return s.ID == r.Group })
			c.Shards[at].Replicas = r.Nodes
			step.Replicas = append(slices.DeleteFunc(step.Replicas, func(old Replicas) bool { return old.Group == r.Group }), r)
		}
		c.Shards[i].Moving = true // pins it while the other shards are balanced
	}
	c.Shards[i].Moving = false
	return step, len(next()) == 0
}

// fillable reports whether a step gives each node at most one new replica, and moves at most maxMoving shards.
func fillable(c Cluster, step Step) bool {
	filled, moved := make(map[string]bool), 0
	for _, r := range step.Replicas {
		i := slices.IndexFunc(c.Shards, func(s Shard) bool { return s.ID == r.Group })
		more := slices.DeleteFunc(slices.Clone(r.Nodes), func(name string) bool { return slices.Contains(c.Shards[i].Replicas, name) })
		for _, name := range more {
			if filled[name] {
				return false
			}
			filled[name] = true
		}
		moved += truth(len(more) > 0)
	}
	return moved <= maxMoving
}

package placement

import (
	"fmt"
	"slices"
)

// maxForecast limits the steps that Progress looks ahead.
const maxForecast = 500

// Progress numbers the moves of one repair, drain or rebalancing for the operator. The zero value is ready.
type Progress struct {
	moves []move // started so far, oldest first
	left  int    // forecast of the moves that have not started
}

type move struct {
	shard uint32
	to    string
}

// Describe says what the cluster is doing, such as "moving shard 1 to node-4 (1 of 3)", given the step that Next returned for it.
// While no move can proceed, that is the step's own reason.
func (g *Progress) Describe(c Cluster, step Step) string {
	if step.Why == "" || step.Dismiss != "" {
		*g = Progress{}
		return step.Why
	}
	c = c.after(step)
	p, known, oldest := newPlanner(c), len(g.moves), -1
	for _, s := range p.Shards {
		for _, name := range s.Filling {
			i := slices.Index(g.moves, move{s.ID, name})
			if i < 0 {
				i, g.moves = len(g.moves), append(g.moves, move{s.ID, name})
			}
			if m := p.members[name]; (m.Fit || m.Starting) && !p.stuck(s) && (oldest < 0 || i < oldest) {
				oldest = i
			}
		}
	}
	if len(g.moves) > known {
		g.left = forecast(c)
	}
	if oldest < 0 {
		return step.Why
	}
	return fmt.Sprintf("moving shard %d to %s (%d of %d)", g.moves[oldest].shard, g.moves[oldest].to, oldest+1, len(g.moves)+g.left)
}

// forecast counts the moves that Next will start until the cluster is balanced or a drain ends, if every move succeeds.
func forecast(c Cluster) (moves int) {
	c = c.after(Step{})
	for i, m := range c.Members {
		c.Members[i].Fit, c.Members[i].Starting = m.Fit || m.Starting, false
	}
	for range maxForecast {
		c.Electing = false
		for i := range c.Shards {
			c.Shards[i].Moving, c.Shards[i].Filling, c.Shards[i].Problem = false, nil, ""
		}
		step := Next(c)
		if step.Empty() || step.Dismiss != "" {
			break
		}
		c = c.after(step)
		for _, s := range c.Shards {
			moves += len(s.Filling)
		}
	}
	return moves
}

// after returns a copy of c with the step's changes to groups applied.
func (c Cluster) after(step Step) Cluster {
	c.Members = slices.Clone(c.Members)
	c.Shards = slices.DeleteFunc(slices.Clone(c.Shards), func(s Shard) bool { return s.ID == step.Close })
	for i, s := range c.Shards {
		c.Shards[i].Retiring = s.ID == step.Retire || s.Retiring && s.ID != step.Restore
	}
	for _, r := range step.Replicas {
		switch i := slices.IndexFunc(c.Shards, func(s Shard) bool { return s.ID == r.Group }); {
		case r.Group == 0:
			c.Voters = r.Nodes
		case i < 0:
			c.Last, c.Shards = r.Group, append(c.Shards, Shard{ID: r.Group, Replicas: r.Nodes})
		default:
			s := &c.Shards[i]
			s.Filling = slices.DeleteFunc(slices.Clone(r.Nodes), func(name string) bool {
				return slices.Contains(s.Replicas, name) && !slices.Contains(s.Filling, name)
			})
			s.Replicas = r.Nodes
		}
	}
	return c
}

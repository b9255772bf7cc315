package plan

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"time"

	"teahouse/bench/load/find"
	"teahouse/bench/report"
)

// replicas is the number of nodes that apply each move, in a cluster that has so many.
const replicas = 3

const (
	clientsRow     = "network to clients"
	unmeasuredMark = "*"
)

// found is the capacity that bench swarm --find has measured.
type found struct {
	find.Result
	nodes int
}

// Found returns the built-in costs, overridden by those of a capacity search. nodes is the size of its cluster; 0 = as the result says.
func Found(r find.Result, nodes int) (Costs, error) {
	if err := r.Check(); err != nil {
		return Costs{}, err
	}
	u := cmp.Or(r.Held.Usage, new(find.Usage))
	f := &found{r, cmp.Or(nodes, u.Nodes)}
	switch {
	case !(r.MovesPerS > 0):
		return Costs{}, errors.New("the result has no move rate, and a plan counts all costs per move")
	case f.nodes < 1:
		return Costs{}, errors.New("the search had no --status, so the size of its cluster is unknown: give it with --measured-nodes")
	}
	c := Known()
	c.found = f
	records := r.Swarm.Records
	if records.Hands > 0 {
		c.ArchiveBytes = float64(records.Bytes) / float64(records.Hands)
		c.TableKB += replicas * garbage * float64(records.StateBytes) / float64(records.Hands) / 1000
	}
	if hands := f.handsPerS(); hands > 0 {
		c.MovesPerHand = r.MovesPerS / hands
	}
	if !f.hasTotals() {
		return c, nil
	}
	c.TableKB += u.KeptBytes / float64(max(1, u.Tables)) / 1000
	// Further moves cost the same: a node of the plan is at most as busy as the measured ones, so its batches are no larger.
	perMove := func(total float64) float64 { return total / r.MovesPerS }
	c.MovesPerS, c.Batched = r.MovesPerS, Batched{}
	c.GatewayMoveUS = 1e6 * perMove(max(0, u.GatewayCores-float64(u.Gateways)*c.GatewayIdle))
	c.NodesMoveUS = 1e6 * f.replication() * perMove(max(0, u.NodeCores-float64(f.nodes)*c.NodeIdle))
	c.GatewayBytes = 2 * perMove(u.ClientBytes) // the same again to and from the nodes
	c.LogBytes, c.Syncs = f.replication()*perMove(u.LogBytes), f.replication()*perMove(u.Syncs)
	if f.nodes >= replicas {
		c.RaftBytes = perMove(u.RaftBytes)
	}
	c.QueriesPerHand = perMove(u.Queries) * c.MovesPerHand
	return c, nil
}

// handsPerS prefers the moves per hand of all records, because tables that began together end together, and so may miss a short step.
// It returns 0 if no hand has ended.
func (f *found) handsPerS() float64 {
	if records := f.Swarm.Records; records.Moves > 0 {
		return f.MovesPerS * float64(records.Hands) / float64(records.Moves)
	}
	return f.Held.HandsPerS
}

// measured reports whether the search has measured all that a row of a plan rests on.
func (f *found) measured(row string) bool {
	switch row {
	case "nodes", "shards":
		return true
	case "gateways", "disk per node", clientsRow:
		return f.hasTotals()
	case "network between nodes":
		return f.hasTotals() && f.nodes >= replicas
	case "hand archives":
		return f.Swarm.Records.Hands > 0 && f.handsPerS() > 0
	}
	return false
}

// FoundPace returns the time between two moves of one player in the search that the costs are from, or 0 if they are not from one.
func (c Costs) FoundPace() time.Duration {
	if c.found == nil {
		return 0
	}
	return time.Duration(math.Ceil(float64(c.found.Players) / c.found.MovesPerS * float64(time.Second)))
}

// PaceFor returns FoundPace for players with another think time. Between two of its moves, a player waits for those at its table to
// think, as far as the measured time shows that they take turns. The rest, such as latencies and bots, stays as measured.
func (c Costs) PaceFor(think time.Duration) (time.Duration, error) {
	f := c.found
	switch {
	case think < 0:
		return 0, errors.New("plan: --pace must not be negative")
	case f.Held.Signals.Any():
		return 0, errors.New("plan: signals do not follow --pace; leave it out, or search again with that pace")
	case f.PaceS == nil:
		return 0, errors.New("plan: the search's result lacks its --pace; leave that out, or search again")
	}
	turns := min(c.playersPerTable(), c.FoundPace().Seconds()/(*f.PaceS+f.Held.MoveLatencyMS.P50/1000))
	return c.FoundPace() + time.Duration(turns*(think.Seconds()-*f.PaceS)*float64(time.Second)), nil
}

// hasTotals reports whether the search saw every node, and gateways.
func (f *found) hasTotals() bool { return f.Held.Usage != nil && len(f.Held.Usage.Unseen) == 0 }

// replication is how much more work a move is in the plan than in the measured cluster, if that had too few nodes for all replicas.
// It takes a follower's work to be that of a leader, which is an upper bound.
func (f *found) replication() float64 { return replicas / float64(min(f.nodes, replicas)) }

// movesPerNode is the cluster's move rate for each of its nodes. Every move costs one leader, which also runs the bots, and two
// followers, however large the cluster is. So each of six nodes applies half of the moves, where each of three applies all.
func (f *found) movesPerNode() float64 {
	rate := f.MovesPerS / float64(f.nodes)
	if f.Limit.Resource == find.Workers { // only a leader calls them
		return rate
	}
	return rate / f.replication()
}

// gateways returns how many a move rate needs with one spare, or 0 if they were not the limit.
func (f *found) gateways(movesPerS float64) float64 {
	if f == nil || f.Limit.Resource != find.Gateway || f.Held.Usage == nil {
		return 0
	}
	return math.Ceil(movesPerS/f.MovesPerS*float64(f.Held.Usage.Gateways)) + 1
}

// playersPerTable is less than a table's seats if bots fill some.
func (c Costs) playersPerTable() float64 {
	if c.found == nil || c.found.Held.Usage == nil || c.found.Held.Usage.Tables == 0 {
		return 4
	}
	return max(1, math.Round(float64(c.found.Players)/float64(c.found.Held.Usage.Tables)))
}

// movesPerNode returns the move rate that each node adds to a cluster.
func (c Costs) movesPerNode(l Load) float64 {
	if c.found != nil {
		return c.found.movesPerNode() * cmp.Or(l.Fill, 1)
	}
	return c.nodeCPU().rateFor(float64(l.Cores)*l.Use - c.NodeIdle)
}

func (p Plan) nodesRow() [3]string {
	if p.costs.found == nil {
		return [3]string{"nodes", fmt.Sprintf("%d with %d cores", p.Nodes, p.Load.Cores),
			fmt.Sprintf("for %s; tables use %s cores on each, and under %.0f %% of the CPU with one node down", p.nodesFor, report.Number(p.NodeCores), 100*p.Load.Use)}
	}
	return [3]string{"nodes", fmt.Sprintf("%d like the measured ones", p.Nodes),
		fmt.Sprintf("for %s; one is spare: %d nodes hold %d players, and all %d hold %d", p.nodesFor, p.Nodes-1, p.HoldsWithSpare, p.Nodes, p.Holds)}
}

// basis is the part of Plan.Basis about the search.
func (f *found) basis(p Plan) string {
	text := fmt.Sprintf("Based on a search that found %s, with the bots' work included. Its limit: %v.", f.Capacity(), f.Limit)
	if f.Warning != "" {
		text += "\nWARNING: " + f.Warning + "."
	}
	percent := 100 * p.MovesPerS / f.movesPerNode()
	text += fmt.Sprintf("\nWith one down, the nodes run at %.0f %% of their measured capacity, and with all up at %.0f %%.", percent/float64(p.Nodes-1), percent/float64(p.Nodes))
	if p.Load.Fill == 0 {
		text += " For headroom, give --use, such as 0.7."
	}
	if p.Beyond > 1 {
		text += fmt.Sprintf("\nThis is EXTRAPOLATED to %s times the measured move rate; the gateways and the database must keep up.", report.Number(p.Beyond))
	}
	switch limit := f.Limit.Resource; {
	case limit == find.Database:
		text += "\nMore nodes do NOT relieve the database: this plan needs one that keeps up, and then may need fewer nodes."
	case limit == find.Configured:
		text += "\nRAISE that limit. The nodes were not full, so fewer may do: search again."
	case limit == find.Unknown && !f.LowerBound:
		text += "\nThe plan ASSUMES that the nodes were the limit. If it was a gateway or the database, more nodes do not help."
	case !limit.OfNodes():
		text += "\nThe nodes were not full, so fewer may do."
	}
	if f.nodes < replicas && f.Limit.Resource != find.Workers {
		text += "\nThe measured cluster lacked replicas, and the plan prices each of them like a leader. Search on three nodes for a closer figure."
	}
	text += "\n" + unmeasuredMark + " Not measured, or only in part: the rest is from mahjong on the benchmark machine."
	if f.hasTotals() {
		text += " A gateway's traffic with nodes is taken to equal that with clients."
	} else {
		text += " The search lacked the status of some processes."
	}
	if f.Swarm.Records.Hands == 0 {
		return text + " It read no record from the database; give it --db, or a longer --grace."
	}
	return text + fmt.Sprintf(" The sizes of records and states are the means of %d hands.", f.Swarm.Records.Hands)
}

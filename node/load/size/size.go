// Package size decides how many nodes a cluster wants: enough for its players and for what it stores, and one spare. A Gauge measures
// that demand, and a Planner turns it into a steady count:
//
//	p := size.Planner{ShrinkAfter: size.DefaultShrinkAfter} // one for each term of the coordinator's leader
//	next, reason := p.Decide(now, replicated, facts)        // about once a second
//	if next != replicated {
//		propose(next)
//	}
//
// The package is pure, and starts or stops no node.
package size

import (
	"cmp"
	"math"
	"slices"
	"time"

	"teahouse/node/coordinator/placement"
)

const (
	// DefaultShrinkAfter outlasts the lull between two waves of players, and is several times what a new machine takes to start.
	DefaultShrinkAfter = 10 * time.Minute
	// Minimum is the fewest nodes that hold three replicas of everything.
	Minimum = placement.FewestNodes

	spare = 1
	// maxDemand keeps an absurd estimate within the range of the count.
	maxDemand = 10_000
	// The count falls only if the demand leaves a margin below what one node fewer carries: this part of the demand, and at least this
	// part of a node. A demand that wavers around a whole number of nodes therefore changes the count once.
	marginOfDemand, marginOfNode = 0.05, 0.15
	// stepPause is how long a count stands at least before it falls, so that a scraper sees every step.
	stepPause = 30 * time.Second
	// replacedWithin is how long a node may take to restart or to be replaced.
	replacedWithin = 3 * time.Minute
)

// Facts is the cluster at one moment.
type Facts struct {
	// Demand is how many full nodes the cluster needs. It counts only if Known.
	Demand float64
	Known  bool
	Nodes
}

// Nodes describes the members.
type Nodes struct {
	Members    int
	Running    int  // nodes whose process runs, including those that are starting or stopping
	CatchingUp bool // a node is receiving its replicas
	Replicated bool // every group and every object has all its copies
}

// State is what the coordinator replicates. The zero value is that of a cluster that has not decided yet.
type State struct {
	Count int // the nodes wanted
	Floor int // where Count is falling to: the most that the players have needed within ShrinkAfter; at most Count
	Lost  int // the nodes that have left the cluster although it wanted them, and whose places nobody has filled
}

// Reason says why the count is what it is. Its values appear in the admin API.
type Reason string

// The reasons. With the last four, the players need fewer nodes than the count.
const (
	Measuring   Reason = "measuring"   // the demand is not known, so the count stands
	AtMinimum   Reason = "minimum"     // fewer than Minimum would carry the players
	Needed      Reason = "demand"      // the players need the count
	Recent      Reason = "recent"      // the demand has not stayed clearly lower for ShrinkAfter
	Surplus     Reason = "surplus"     // more nodes run than are wanted, so the next step waits until they stop
	Replicating Reason = "replicating" // the next step waits for a node that does not run, or for full replication
	Falling     Reason = "falling"     // the next step is due soon
)

// Planner holds what one leader of the coordinator has seen. Its successor continues from the State, and counts ShrinkAfter anew for
// a count below the Floor.
type Planner struct {
	ShrinkAfter time.Duration

	peaks []peak // of the last ShrinkAfter: oldest and highest first
	count int    // the replicated count at the latest call
	since time.Time

	members int     // at the latest call
	missing lasting // the wanted nodes that have stopped running
}

// peak is the last time at which the players needed a number of nodes.
type peak struct {
	nodes int
	at    time.Time
}

// Decide returns the state that should follow s, which is the replicated one.
func (p *Planner) Decide(now time.Time, s State, f Facts) (State, Reason) {
	if s.Count == 0 { // an autoscaler must not stop the nodes of a cluster that has yet to measure its load
		s.Count = max(Minimum, f.Running)
		s.Floor = s.Count
	}
	if s.Count != p.count {
		p.count, p.since = s.Count, now
	}
	s.Lost = p.lost(s, f.Members)
	known := f.Known && f.Demand >= 0 // false for NaN
	if len(p.peaks) == 0 || !known {
		p.note(now, s.Floor)
	}
	if !known {
		return s, Measuring
	}

	// An autoscaler may count a dead node among those that it runs, as a StatefulSet does, and stop a healthy one instead. The count
	// therefore does not fall into the places of missing nodes. It rises for those that are not replaced in time.
	missing := max(0, min(f.Members-f.Running+s.Lost, s.Count-f.Running))
	needed := nodesFor(f.Demand + p.missing.least(now, float64(missing), replacedWithin))
	// Catching up is work that looks like demand, and more nodes would add to it. Meanwhile the spare absorbs an excess.
	absorbed := f.CatchingUp && f.Demand <= float64(s.Count)
	if !absorbed {
		s.Count = max(s.Count, needed)
	}
	margin := max(marginOfNode, marginOfDemand*f.Demand)
	p.note(now, min(s.Count, nodesFor(f.Demand+margin)+missing))
	s.Floor = min(s.Count, p.peaks[0].nodes)

	reason := hindrance(s, f, missing)
	if reason == Falling && now.Sub(p.since) >= min(stepPause, p.ShrinkAfter) {
		s.Count--
		reason = hindrance(s, f, missing)
	}
	return s, reason
}

// lost returns State.Lost for the present number of members.
func (p *Planner) lost(s State, members int) int {
	before := cmp.Or(p.members, members)
	p.members = members
	if members == before {
		return s.Lost
	}
	return max(0, min(s.Lost+max(0, before-members), s.Count-members))
}

// hindrance returns why the count cannot fall, or Falling if it can.
func hindrance(s State, f Facts, missing int) Reason {
	switch {
	case s.Count == Minimum && f.Demand+spare <= Minimum-1:
		return AtMinimum
	case s.Count <= nodesFor(f.Demand):
		return Needed
	case s.Count <= nodesFor(f.Demand)+missing:
		return Replicating
	case s.Count <= s.Floor:
		return Recent
	case f.Running > s.Count:
		return Surplus
	case !f.Replicated:
		return Replicating
	}
	return Falling
}

func nodesFor(demand float64) int {
	return max(Minimum, int(math.Ceil(min(demand, maxDemand)))+spare)
}

// note records a need, and drops the peaks that it supersedes or that are too old.
func (p *Planner) note(now time.Time, nodes int) {
	p.peaks = slices.DeleteFunc(p.peaks, func(old peak) bool { return old.nodes <= nodes || now.Sub(old.at) >= p.ShrinkAfter })
	p.peaks = append(p.peaks, peak{nodes, now})
}

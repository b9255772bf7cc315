// Package leadership decides which replica should lead a Raft group. Every planned transfer goes through Decide, also one that a
// follower requests (Asks):
//
//	if d := leadership.Decide(group); d.Target != "" {
//		transfer(d.Target, d.Reason)
//	}
//
// A node has failed if it does not work now. It is suspect if it works, but has failed recently or is much slower than its peers.
// Otherwise it is healthy. All nodes apply the same order, so no leadership moves in a circle. testdata has the decisions by example.
//
// The package is pure. Only node/membership and its part handover import it.
package leadership

import (
	"cmp"
	"slices"

	"teahouse/pkg/cluster/link/linkpb"
)

// Reason says why a leadership moves. Logs, metrics and the dashboard show it.
type Reason string

// The reasons for a transfer.
const (
	Shutdown     Reason = "shutdown"      // the leader is stopping
	Removal      Reason = "removal"       // its replica moves to another node
	Gateway      Reason = "gateway"       // a gateway cannot rely on its link to the leader
	TokenKey     Reason = "token_key"     // a gateway lacks the leader's token key
	GameVersion  Reason = "game_version"  // the leader cannot play a table
	Database     Reason = "database"      // its probes or settlements fail
	CutOff       Reason = "cut_off"       // it has no contact with the coordinator's leader
	Workers      Reason = "workers"       // its workers do not start, or hang
	FullDisk     Reason = "full_disk"     // its disk is nearly full, so its shards open no table
	Probation    Reason = "probation"     // it is on probation
	SlowDatabase Reason = "slow_database" // its path to the database is much slower than its peers'
	Preferred    Reason = "preferred"     // the preferred leader can serve again
)

// Reasons lists all reasons.
func Reasons() []Reason {
	return []Reason{Shutdown, Removal, Gateway, TokenKey, GameVersion, Database, CutOff, Workers, FullDisk, Probation, SlowDatabase, Preferred}
}

// Group is the facts about a group.
type Group struct {
	Leader Replica
	Others []Replica  // the voters that may succeed it
	Exit   Reason     // Shutdown or Removal if the leader must go; otherwise ""
	Signs  bool       // the group's leader signs session tokens
	Voters [][]string // of every group in the cluster
}

// Replica is the facts about one replica.
type Replica struct {
	Name          string
	*linkpb.Yield // what its node says about itself; neither it nor its Standing is nil

	Ready     bool   // it is up to date, and could serve at once
	Asks      bool   // it has requested the leadership, which it does only over links that have held
	Preferred bool   // it is the group's preferred leader
	Given     int    // the leaderships that it has just received from this leader
	Matched   uint64 // the index up to which its log matches the leader's
}

// Decision is a transfer. The zero value means that the leader stays.
type Decision struct {
	Target string
	Reason Reason
}

// NeedsReview reports whether Decide could move a leadership although no replica asks for it. Otherwise the leader need not collect
// the others' facts.
func NeedsReview(g Group) bool {
	r := g.Leader
	wrongKey := g.Signs && keyRejected(r.Yield)
	failed := r.lacksDatabase() || r.Standing.CutOff || len(r.GamesDown) > 0 || FailingWork(r.Yield) != "" || r.Standing.FullDisk
	inDoubt := slices.ContainsFunc(r.Standing.Work, func(w *linkpb.Work) bool { return w.Sample != nil }) // the others will try it
	return wrongKey || failed || inDoubt || r.lacksGames() || r.Standing.Probation || r.Database.GetSlowMs() > slowMarginMS
}

// Decide returns the transfer that the leader should make now.
func Decide(g Group) (d Decision) {
	o := newOrder(g)
	var best Replica
	for _, r := range g.Others {
		reason := o.reasonFor(r)
		if reason == "" {
			continue
		}
		if d.Target == "" || o.rank(r, best) > 0 {
			best, d = r, Decision{r.Name, reason}
		}
	}
	return d
}

// reasonFor returns why a replica should succeed the leader, or "".
func (o order) reasonFor(r Replica) Reason {
	switch {
	case o.Exit == Shutdown: // any successor is better than an election
		return Shutdown
	case !o.eligible(r):
		return ""
	case o.Exit == Removal:
		if o.losesGateway(r) || byDatabase(r, o.Leader) < 0 {
			return ""
		}
		return Removal
	}
	differences := o.differences(r, o.Leader)
	if !slices.ContainsFunc(o.Others, o.asksForGateway) { // only a replica knows whether its links have held
		differences = slices.DeleteFunc(differences, func(c comparison) bool { return c.sign > 0 && c.reason == Gateway })
	}
	switch first := firstOf(differences); {
	case first.sign > 0:
		return first.reason
	case first.sign == 0 && r.Preferred && r.Asks && !r.lacksDatabase() && !o.gateways.wouldStrand(r, o.Leader):
		return Preferred
	}
	return ""
}

// eligible reports whether a replica could take over at once, without voiding or pausing more tables than the leader.
func (o order) eligible(r Replica) bool {
	return r.Ready && !r.Standing.Incompatible && r.Standing.LacksTables <= o.Leader.Standing.LacksTables
}

// asksForGateway reports whether a replica has requested the leadership, and is better than the leader because of a gateway's link.
func (o order) asksForGateway(r Replica) bool {
	first := firstOf(o.differences(r, o.Leader))
	return r.Asks && o.eligible(r) && first.sign > 0 && first.reason == Gateway
}

// LosesGateway reports whether a replica would serve worse than the leader, and fewer gateways.
func LosesGateway(g Group, r Replica) bool { return newOrder(g).losesGateway(r) }

func (o order) losesGateway(r Replica) bool {
	return o.gateways.byFirst(r, o.Leader) < 0 && o.verdict(r, o.Leader) < 0
}

// rank is positive if a is a better successor than b. Among equals, the preferred leader would soon ask for the leadership, and the
// fewest leaderships received spread the load.
func (o order) rank(a, b Replica) int {
	return cmp.Or(
		prefer(o.eligible(a), o.eligible(b)),
		prefer(a.Ready, b.Ready),
		o.verdict(a, b)-o.verdict(b, a),
		cmp.Compare(o.symptoms[b.Name], o.symptoms[a.Name]),
		prefer(a.Asks, b.Asks),
		prefer(a.Preferred, b.Preferred),
		cmp.Compare(b.Given, a.Given),
		cmp.Compare(a.Matched, b.Matched),
		cmp.Compare(b.Name, a.Name),
	)
}

// prefer is 1 if only a holds, and -1 if only b does.
func prefer(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}

func count[T any](list []T, is func(T) bool) (n int) {
	for _, v := range list {
		if is(v) {
			n++
		}
	}
	return n
}

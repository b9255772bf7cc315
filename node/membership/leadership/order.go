package leadership

import (
	"cmp"
	"slices"
	"strings"

	"teahouse/pkg/cluster/link/linkpb"
)

// order compares how well the replicas of one group would serve its players.
type order struct {
	Group
	gateways gateways
	symptoms map[string]suspicion
	suspects map[string]suspicion
}

func newOrder(g Group) order {
	all := append(slices.Clone(g.Others), g.Leader)
	shown := symptoms(all)
	return order{g, newGateways(g, all), shown, suspects(shown)}
}

// comparison is positive if a replica is better than the leader in one respect, and negative if it is worse.
type comparison struct {
	sign   int
	reason Reason
}

// differences returns those between two replicas in their order of importance: whether players reach the node at all, what has failed,
// and what is suspect.
func (o order) differences(r, leader Replica) []comparison {
	reach := Gateway
	if keyRejected(leader.Yield) && o.gateways.gainsByKey(r, leader) {
		reach = TokenKey
	}
	all := []comparison{
		{o.gateways.byAny(o.gateways.reaches, r, leader), reach},
		{prefer(len(r.Gateways) > 0, len(leader.Gateways) > 0), Gateway},
		{cmp.Compare(leader.Standing.LacksTables, r.Standing.LacksTables), GameVersion},
		{byDatabase(r, leader), Database},
		{prefer(leader.Standing.CutOff, r.Standing.CutOff), CutOff},
		{cmp.Compare(len(leader.GamesDown), len(r.GamesDown)), Workers},
		{byWork(r, leader), Workers},
		{cmp.Compare(leader.Standing.LacksPaused, r.Standing.LacksPaused), GameVersion},
		{prefer(leader.Standing.FullDisk, r.Standing.FullDisk), FullDisk},
		{o.gateways.byAny(o.gateways.reliesOn, r, leader), reach},
		bySuspicion(o.suspects[r.Name], o.suspects[leader.Name]),
		{o.gateways.byFirst(r, leader), reach},
	}
	return slices.DeleteFunc(all, func(c comparison) bool { return c.sign == 0 })
}

// firstOf returns the difference that decides, or the zero value.
func firstOf(differences []comparison) comparison {
	if len(differences) == 0 {
		return comparison{}
	}
	return differences[0]
}

// verdict is the sign of the first difference.
func (o order) verdict(r, leader Replica) int { return firstOf(o.differences(r, leader)).sign }

func (r Replica) lacksDatabase() bool { return r.Database.GetFailingMs() != 0 }

func (r Replica) lacksGames() bool { return r.Standing.LacksTables+r.Standing.LacksPaused > 0 }

// succeededSince compares the ages of one node's last success and of another's failure; 0 = there is none. Without such a success,
// the fault may be one that all nodes share.
func succeededSince(successMS, failureMS uint64) bool { return successMS != 0 && successMS < failureMS }

func byDatabase(r, leader Replica) int {
	better := succeededSince(r.Database.GetWroteMs(), leader.Database.GetFailingMs())
	worse := r.lacksDatabase() && !leader.lacksDatabase()
	return prefer(better, worse)
}

// byWork compares each kind of script call that a replica has made. A kind that the leader has not made does not fail there.
func byWork(r, leader Replica) (sign int) {
	for _, own := range r.Standing.Work {
		leaderFailingMS := leader.failingMS(own.Kind)
		switch {
		case own.FailingMs != 0 && leaderFailingMS == 0:
			return -1
		case own.FailingMs == 0 && succeededSince(own.SucceededMs, leaderFailingMS):
			sign = 1
		}
	}
	return sign
}

// failingMS returns for how long a kind of script call has been failing on a replica's node, or 0.
func (r Replica) failingMS(kind string) uint64 {
	for _, w := range r.Standing.Work {
		if w.Kind == kind {
			return w.FailingMs
		}
	}
	return 0
}

// FailingWork returns a kind of script call that fails on a node, or "".
func FailingWork(node *linkpb.Yield) string {
	for _, w := range node.Standing.GetWork() {
		if w.FailingMs != 0 {
			return w.Kind
		}
	}
	return ""
}

// NoDiskSpace is the Failure of a node that has no other fault than a nearly full disk.
const NoDiskSpace = "its disk is nearly full"

// Failure tells an operator what has failed on a node, or returns "".
func Failure(node *linkpb.Yield) string {
	switch {
	case node.Database.GetFailingMs() != 0:
		return strings.TrimSuffix("its path to the database fails: "+node.Database.Error, ": ")
	case keyRejected(node):
		return "a gateway lacks its token key"
	case len(node.GamesDown) > 0:
		return "it cannot start a worker of " + node.GamesDown[0]
	case FailingWork(node) != "":
		return "its workers hang or crash on " + FailingWork(node)
	case node.Standing.GetFullDisk():
		return NoDiskSpace
	}
	return ""
}

//go:build planted

package raftgroup

import (
	"testing"

	"teahouse/pkg/base/planted"
	"teahouse/pkg/cluster/simnet"
)

// The cluster simulation cannot find these planted bugs: it models neither stored votes nor timed elections, and its leaders
// without a majority step down before they change anything.

// TestPlantedVote shows that TestOneVoteATerm can fail.
func TestPlantedVote(t *testing.T) {
	defer planted.Choose(planted.None)
	planted.Choose(planted.VoteForgotten)
	if !votesTwice(t) {
		t.Error("a server that forgets its vote does not vote twice")
	}
}

// Three of five voters answer, and one of the three is to be removed. Without the planted bug, the removal waits.
func TestPlantedChange(t *testing.T) {
	defer planted.Choose(planted.None)
	for bug, lost := range map[planted.Bug]bool{planted.None: false, planted.ChangesBlind: true} {
		planted.Choose(bug)
		g := newToyGroup([]Member{{leader, true}, {"a", true}, {"b", true}, {"c", true}, {"d", true}})
		g.away["c"], g.away["d"] = true, true
		g.apply(NextChange(g.leader, g.status(), []Member{{leader, true}, {"b", true}, {"c", true}, {"d", true}}))
		if g.quorate() == lost {
			t.Errorf("bug %d: the members are %+v", bug, g.members)
		}
	}
}

func TestPlantedLines(t *testing.T) {
	defer planted.Choose(planted.None)
	planted.Choose(planted.RejectDeposes)
	if !deposes(t, simnet.Reset) {
		t.Error("voters that do not ask their leader keep it")
	}
	planted.Choose(planted.NoDamping)
	if _, asked := grey(t); asked <= 3*greyRuns {
		t.Errorf("a grey leader that is never unsteady asks its place back only %d times", asked)
	}
}

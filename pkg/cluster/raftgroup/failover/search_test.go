package failover

import (
	"testing"

	"teahouse/pkg/cluster/raftgroup/transport"
)

func TestOrderOfCandidates(t *testing.T) {
	bestFirst := []transport.Position{
		{LastTerm: 3, LastIndex: 1, Term: 3},
		{LastTerm: 2, LastIndex: 9, Term: 3},
		{LastTerm: 2, LastIndex: 8, Term: 5},
		{LastTerm: 2, LastIndex: 8, Term: 4},
	}
	for _, ids := range [][2]transport.ServerID{{"a", "b"}, {"b", "a"}} {
		for i, better := range bestFirst {
			for _, worse := range bestFirst[i+1:] {
				a, b := candidate{ids[0], better}, candidate{ids[1], worse}
				if !a.before(b, 1) || b.before(a, 1) {
					t.Errorf("%+v must campaign before %+v", a, b)
				}
			}
		}
	}
}

// Of two equal candidates exactly one goes first, and each does in some groups.
func TestEqualCandidatesShareTheGroups(t *testing.T) {
	a, b, first := candidate{id: "a"}, candidate{id: "b"}, 0
	for group := range uint32(100) {
		if a.before(b, group) == b.before(a, group) {
			t.Fatalf("group %d has no order", group)
		}
		if a.before(b, group) {
			first++
		}
	}
	if first < 30 || first > 70 {
		t.Errorf("one candidate goes first in %d of 100 groups", first)
	}
}

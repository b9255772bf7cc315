package membership

import (
	"strings"
	"testing"

	"teahouse/node/membership/leadership"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
)

func TestOnlyAWrongReleaseMayBeReplaced(t *testing.T) {
	voters := []target{{server: "a"}, {Replica: leadership.Replica{Name: "b"}, server: "b", answer: offerIncompatible}, {server: "c", answer: offerIncompatible}}
	if why := wrongRelease(voters, "a"); !strings.Contains(why, "on b") {
		t.Errorf("the next node of the rollout: %q", why)
	}
	if why := wrongRelease(voters, "c") + wrongRelease(voters[:1], "a"); why != "" {
		t.Errorf("a rollback, or a correct release: %q", why)
	}
	st := raftgroup.Status{Members: []raftgroup.Member{{ID: "a", Voter: true}, {ID: "b", Voter: true}, {ID: "c", Voter: true}}}
	st.Leader, voters[1].Ready, voters[2].Ready = "a", true, true
	if why := lacking(st, voters[1:], "a"); why != "" {
		t.Errorf("the first rollback after all nodes have the release: %q", why)
	}
}

func TestRefusedJoinNamesTheCause(t *testing.T) {
	with := func(most uint32, names ...string) *linkpb.Versions {
		v := &linkpb.Versions{MinLevel: 1, MaxLevel: most}
		for _, name := range names {
			v.Games = append(v.Games, &linkpb.GameVersion{Name: name, Newest: 1})
		}
		return v
	}
	members := &linkpb.Members{Level: 12, Members: []*linkpb.Member{{Versions: with(12, "chess", "quiz", "new")}, {Versions: with(12, "chess", "quiz")}}}
	for want, own := range map[string]*linkpb.Versions{
		"have: quiz;":           with(12, "chess"),
		"the cluster has level": with(11, "chess", "quiz"),
		"server id":             with(12, "chess", "quiz"),
	} {
		if got := unsupported(&linkpb.Join{Name: "n", Versions: own}, members); !strings.Contains(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

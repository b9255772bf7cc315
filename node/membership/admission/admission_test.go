package admission

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/membership/internal/notes"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
)

// TestLost: a running server is not replaced, even if it is briefly unresponsive.
func TestLost(t *testing.T) {
	member := func(id raftgroup.ServerID) raftgroup.Member { return raftgroup.Member{ID: id, Voter: true} }
	st := raftgroup.Status{
		State:   raftgroup.State{Leading: true, Leader: "a-1"},
		Members: []raftgroup.Member{member("a-1"), member("b-1"), member("c-1"), member("d-1")},
		Matched: map[raftgroup.ServerID]uint64{"b-1": 7, "d-1": 7},
		Silent:  map[raftgroup.ServerID]time.Duration{"b-1": time.Millisecond, "c-1": LostAfter, "d-1": LostAfter / 2},
	}
	young, alone := st, st
	young.Silent = nil // no follower has answered in this term
	alone.Matched = nil
	for _, test := range []struct {
		name          string
		st            raftgroup.Status
		present, asks raftgroup.ServerID
		want          bool
	}{
		{"it is the present one", st, "b-1", "b-1", true},
		{"that answers, so two nodes go by one name", st, "b-1", "b-2", false},
		{"the leader itself", st, "a-1", "a-2", false},
		{"silent for long", st, "c-1", "c-2", true},
		{"silent for a moment", st, "d-1", "d-2", false},
		{"in a leader's first moment", young, "c-1", "c-2", false},
		{"while the others do not answer either", alone, "c-1", "c-2", false},
		{"no such member, as the log will say", st, "", "e-1", true},
		{"not in the group yet, so it has nothing to lose", st, "e-1", "e-2", true},
	} {
		if got := lost(test.st, test.present, test.asks); got != test.want {
			t.Errorf("%s: %v", test.name, got)
		}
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

func TestOnlyAnEvictedNodeRejoins(t *testing.T) {
	retired, eviction := []string{"a-1"}, []*linkpb.Eviction{{Name: "a", Server: "a-1"}}
	for name, c := range map[string]struct {
		list      *linkpb.Members
		confirmed bool
		want      error
	}{
		"a member":              {&linkpb.Members{Members: []*linkpb.Member{{Name: "a", Server: "a-1", Evicted: true}}}, true, nil},
		"evicted":               {&linkpb.Members{Retired: retired, Evicted: eviction}, false, errEvicted},
		"evicted while cut off": {&linkpb.Members{Retired: retired, Evicted: eviction}, true, errEvicted},
		"drained":               {&linkpb.Members{Retired: retired}, true, ErrLetGo},
		"started after a drain": {&linkpb.Members{Retired: retired}, false, ErrRemoved},
		"its name is taken":     {&linkpb.Members{Retired: retired, Members: []*linkpb.Member{{Name: "a", Server: "a-2"}}}, false, errReplaced},
		"its successor evicted": {&linkpb.Members{Retired: retired, Evicted: []*linkpb.Eviction{{Name: "a", Server: "a-2"}}}, false, ErrRemoved},
	} {
		j := NewJoiner(JoinConfig{Name: "a", Server: "a-1"})
		j.confirmed.Store(c.confirmed)
		err := j.Retired(c.list)
		if !errors.Is(err, c.want) {
			t.Errorf("%s: %v", name, err)
		}
		if err != nil && !RestartsEmpty(err) && !strings.Contains(err.Error(), "empty") {
			t.Errorf("%s does not say how to return: %v", name, err)
		}
	}
}

func TestRejoinIsReportedForAWhile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		j := NewJoiner(JoinConfig{Data: notes.Dir(t.TempDir())})
		if err := j.rejoin(); err != nil || !j.JustRejoined() {
			t.Errorf("the rejoin is not reported: %v", err)
		}
		if time.Sleep(rejoinedFor); j.JustRejoined() {
			t.Error("the rejoin is reported forever")
		}
	})
}

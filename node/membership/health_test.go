package membership

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

func TestRecordsTravelWhole(t *testing.T) {
	all := make([]placement.Record, 2*maxRecords)
	worst := placement.Record{
		Name: "a", Probation: "flapping", Trouble: time.Second, Excused: 2 * time.Second, Outage: 3 * time.Second, Healthy: 4 * time.Second, Term: 5 * time.Second,
	}
	var sender, receiver records
	sender.set(append(all, worst))
	receiver.receive(sender.message())
	if got := receiver.all(); len(got) != maxRecords || got[0] != worst || receiver.probation("a") != "flapping" {
		t.Errorf("%d records, the first is %+v", len(got), got[0])
	}
}

func TestDegradedGroups(t *testing.T) {
	synced := &placement.Report{Replicas: map[uint32]placement.Condition{0: placement.InSync, 1: placement.InSync, 2: placement.InSync, 3: placement.InSync}}
	c := placement.Cluster{
		Replicas: 3, Voters: []string{"a", "b", "c"}, Members: []placement.Member{{Name: "a"}, {Name: "b"}, {Name: "c"}, {Name: "down"}},
		Shards: []placement.Shard{{ID: 1, Replicas: []string{"a", "b", "c"}}, {ID: 2, Replicas: []string{"a", "b", "down"}}, {ID: 3, Replicas: []string{"a", "b"}}},
	}
	var h health
	if got := h.groups(c); got != nil {
		t.Errorf("before a survey: %v", got)
	}
	h.reported(map[string]*placement.Report{"a": synced, "b": synced, "c": synced})
	if got := h.groups(c); !slices.Equal(got, []GroupHealth{{0, false}, {1, false}, {2, true}, {3, true}}) {
		t.Errorf("%v", got)
	}
}

// Nothing waits for the probation of a node that has died.
func TestDeadNodeIsNotShownOnProbation(t *testing.T) {
	var h health
	h.records.set([]placement.Record{{Name: "a", Probation: "flapping", Outage: 20 * time.Second}, {Name: "b", Probation: "flapping", Outage: deadAfter}})
	if _, probation := h.troubled(); len(probation) != 1 || probation["a"] != "flapping" {
		t.Errorf("%v", probation)
	}
}

func TestClockProblem(t *testing.T) {
	now := time.Unix(1e9, 0)
	for want, others := range map[string][]time.Duration{
		"":                  {0, time.Hour}, // one peer of two differs, so this node's clock is not blamed
		"is 6m0s ahead":     {-6 * time.Minute, -7 * time.Minute, 0},
		"is 2h0m0s behind":  {2 * time.Hour},
		"differs from thos": {time.Hour, -time.Hour},
	} {
		var c clocks
		for i, d := range others {
			c.note(string(rune('a'+i)), now.Add(d).UnixMilli(), now)
		}
		c.note("an old release", 0, now)
		if got := c.problem(now); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%v: %q, want %q", others, got, want)
		}
		if got := c.problem(now.Add(offsetFor + time.Second)); got != "" {
			t.Errorf("%v, later: %q", others, got)
		}
	}
}

type skewedRegistry struct{}

func (skewedRegistry) ClockSkewed() bool { return true }

func TestClockExplainsButDoesNotCauseUnreadiness(t *testing.T) {
	n := &Node{clocks: clocks{registry: skewedRegistry{}}}
	if got := n.WithClock("no leader"); len(got) != 2 || !strings.Contains(got[0], "clock") {
		t.Errorf("%q", got)
	}
	if len(n.WithClock()) > 0 || !slices.Equal(n.WithClock(""), []string{""}) {
		t.Error("a node that works is not ready")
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
		n := &Node{name: "a", server: "a-1"}
		n.confirmed.Store(c.confirmed)
		err := n.retired(c.list)
		if !errors.Is(err, c.want) {
			t.Errorf("%s: %v", name, err)
		}
		if err != nil && !RestartsEmpty(err) && !strings.Contains(err.Error(), "empty") {
			t.Errorf("%s does not say how to return: %v", name, err)
		}
	}
}

func TestNothingWaitsLongForATransferThatDoesNotCome(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var h health
		c := placement.Cluster{Shards: []placement.Shard{{ID: 1, Replicas: []string{"a", "b"}}}}
		expect := func(why, want string) {
			t.Helper()
			if got := h.orTransfer(why, c, func(game.GroupID) string { return "b" }); got != want {
				t.Errorf("%q, want %q", got, want)
			}
		}
		expect("", "a is to lead shard 1")
		time.Sleep(transfersWithin)
		expect("", "")
		expect("a move", "a move")
		expect("", "a is to lead shard 1")
		h.impairments = map[string]string{"a": "no database"}
		expect("", "")
	})
}

// A pass of the planner that began before an operator's change may end after it.
func TestAnEarlierPlanIsNotBalance(t *testing.T) {
	var h health
	h.say("the requested change is being planned")
	h.planned(placement.Cluster{}, placement.Step{}, 7)
	if h.says(7) != "" || h.says(8) == "" {
		t.Errorf("%q for the planned member list, %q for the next", h.says(7), h.says(8))
	}
}

package membership

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/coordinator/placement"
	"teahouse/pkg/game"
	"teahouse/registry"
)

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
	h.records.Set([]placement.Record{{Name: "a", Probation: "flapping", Outage: 20 * time.Second}, {Name: "b", Probation: "flapping", Outage: deadAfter}})
	if _, probation := h.troubled(); len(probation) != 1 || probation["a"] != "flapping" {
		t.Errorf("%v", probation)
	}
}

type skewedRegistry struct{ registry.Registry }

func (skewedRegistry) ClockSkewed() bool { return true }

func TestClockExplainsButDoesNotCauseUnreadiness(t *testing.T) {
	n := new(Node)
	n.clocks.Follow(skewedRegistry{})
	if got := n.WithClock("no leader"); len(got) != 2 || !strings.Contains(got[0], "clock") {
		t.Errorf("%q", got)
	}
	if len(n.WithClock()) > 0 || !slices.Equal(n.WithClock(""), []string{""}) {
		t.Error("a node that works is not ready")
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

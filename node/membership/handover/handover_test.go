package handover

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/membership/hosting"
	"teahouse/node/membership/leadership"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
)

func TestLeaderThatKeepsLosingStaysAwayUntilItIsSteady(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var all tenures
		observe := func(leading, steady bool, checks int) bool {
			for range checks {
				time.Sleep(time.Second)
				all.observe(1, leading, steady)
			}
			return all.keepsLosing()
		}
		for loss := 1; loss <= 3; loss++ {
			observe(true, true, 1)
			if suspect := observe(false, false, 5); suspect != (loss == 3) {
				t.Errorf("after %d losses: suspect = %v", loss, suspect)
			}
		}
		if !observe(false, false, 60) || !observe(false, true, 19) || observe(false, true, 1) {
			t.Error("it should be suspect until it has been steady for 20 s")
		}
	})
}

func TestOneTransferAtATimeWithACooldown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var h handovers
		if !h.begin(1, leadership.Gateway) || h.begin(1, leadership.Shutdown) || !h.begin(2, leadership.Gateway) {
			t.Fatal("each group should allow one transfer")
		}
		var pauses []float64
		for _, moved := range []bool{false, false, true} {
			h.end(1, leadership.Gateway, moved)
			ended := time.Now()
			for !h.begin(1, leadership.Gateway) {
				time.Sleep(time.Second)
			}
			pauses = append(pauses, time.Since(ended).Seconds())
		}
		h.end(1, leadership.Gateway, false)
		if !slices.Equal(pauses, []float64{2, 4, 1}) || !h.begin(1, leadership.Shutdown) || h.counts[leadership.Gateway] != 1 {
			t.Errorf("pauses of %v s; counts %v", pauses, h.counts)
		}
	})
}

func TestLeaderSubtractsItsPauseFromLostLinks(t *testing.T) {
	contacts := []link.Contact{
		{Name: "node-2", Role: peer.RoleNode, Linked: true},
		{Name: "linked", Role: peer.RoleGateway, Linked: true},
		{Name: "returning", Role: peer.RoleGateway, SinceMS: 900},
		{Name: "gone", Role: peer.RoleGateway, SinceMS: 3000},
	}
	for paused, want := range map[time.Duration][]string{
		0:                      {"linked"},
		400 * time.Millisecond: {"linked", "returning"},
		2 * time.Second:        {"linked", "returning", "gone"},
	} {
		if got := withReturning([]string{"linked"}, contacts, paused); !slices.Equal(got, want) {
			t.Errorf("after a pause of %v, the leader counts %v, want %v", paused, got, want)
		}
	}
}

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

// TestLacking: a node may stop only if an up-to-date majority remains, including a replica that can lead.
func TestLacking(t *testing.T) {
	other := func(id raftgroup.ServerID, matched uint64, ready bool) target {
		t := target{Replica: leadership.Replica{Matched: matched, Ready: true}, server: id}
		if !ready {
			t.answer = offerLacksLink
		}
		return t
	}
	level, behind := uint64(1000), uint64(1000-hosting.MaxLag-1)
	for name, c := range map[string]struct {
		voters  string
		others  []target
		without raftgroup.ServerID
		lacks   string
	}{
		"all are there":           {"abc", []target{other("b", level, true), other("c", level, true)}, "b", ""},
		"the leader":              {"abc", []target{other("b", level, true), other("c", level, false)}, "a", ""},
		"one has failed":          {"abc", []target{other("b", level, true)}, "b", "1 of 3"},
		"it is the one":           {"abc", []target{other("b", level, true)}, "c", ""},
		"one is behind":           {"abc", []target{other("b", level, true), other("c", behind, true)}, "b", "1 of 3"},
		"one is nearly there":     {"abc", []target{other("b", level, true), other("c", behind+1, true)}, "b", ""},
		"nobody else is ready":    {"abc", []target{other("b", level, false), other("c", level, false)}, "a", "no other node could take over"},
		"one is halted":           {"abc", []target{other("b", level, true), {server: "c", Replica: leadership.Replica{Matched: level}}}, "b", "1 of 3"},
		"end of a rollback":       {"abc", []target{other("b", level, false), {server: "c", Replica: leadership.Replica{Matched: level, Ready: true}, answer: offerLacksGame}}, "a", ""},
		"two":                     {"ab", []target{other("b", level, true)}, "b", "1 of 2"},
		"alone":                   {"a", nil, "a", "0 of 1"},
		"four of which one fails": {"abcd", []target{other("b", level, true), other("c", level, true)}, "b", "2 of 4"},
		"without a vote":          {"a", nil, "d", ""},
	} {
		st := raftgroup.Status{State: raftgroup.State{Leader: "a"}, LastIndex: level}
		for _, id := range c.voters {
			st.Members = append(st.Members, raftgroup.Member{ID: raftgroup.ServerID(id), Voter: true})
		}
		if got := lacking(st, c.others, c.without); (got == "") != (c.lacks == "") || !strings.Contains(got, c.lacks) {
			t.Errorf("%s: %q, want %q", name, got, c.lacks)
		}
	}
}

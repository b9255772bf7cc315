package upstream

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// The journal records a leader's failure, with the time from the loss of its link until the gateway knows the next leader.
func TestTurns(t *testing.T) {
	r := newRig(t, nil)
	a, b := startNode(t, "a", "127.0.0.1:0"), startNode(t, "b", "127.0.0.1:0")
	r.reg.show(a, b)
	toA, toB := a.link(), b.link()
	members := &linkpb.Members{Number: 1, Shards: 2, Members: []*linkpb.Member{{Name: "a", Weight: 1}, {Name: "b", Weight: 1}}}
	if err := toA.SendMembers(members); err != nil {
		t.Fatal(err)
	}
	receive(t, r.sink.members)
	announce(t, toA, 1, 4)
	receive(t, r.sink.led)
	announce(t, toB, 2, 4)
	receive(t, r.sink.led)
	last := r.up.Turns(0)
	a.kill()
	announce(t, toB, 1, 5)
	receive(t, r.sink.led)
	var lost, led *Turn
	for deadline := time.Now().Add(time.Minute); (lost == nil || led == nil) && time.Now().Before(deadline); time.Sleep(time.Millisecond) {
		for _, turn := range r.up.Turns(last[len(last)-1].Number) {
			switch turn.Kind {
			case LinkLost:
				lost = &turn
			case NewLead:
				led = &turn
			}
		}
	}
	// The lost link and the new leader's announcement may arrive in either order.
	if lost == nil || led == nil || led.Group != 1 || led.Node != "b" || led.Term != 5 {
		t.Fatalf("lost %+v, led %+v", lost, led)
	}
	if lost.Number < led.Number && (!slices.Equal(lost.Without, []game.GroupID{1}) || led.Gap != led.At.Sub(lost.At)) {
		t.Errorf("lost %+v, led %+v", lost, led)
	}
	// The leaderless time is also recorded after a leader steps down.
	if err := toB.SendAnnounce(&linkpb.Announce{Group: 1, Term: 5, Withdrawn: true}); err != nil {
		t.Fatal(err)
	}
	announce(t, toB, 1, 6)
	receive(t, r.sink.led)
	all := r.up.Turns(0)
	if led := all[len(all)-1]; led.Term != 6 || led.Gap <= 0 {
		t.Errorf("after stepping down: %+v", led)
	}
	leads := r.up.Leads()
	if i := slices.IndexFunc(leads, func(l Lead) bool { return l.Group == 1 }); i < 0 || leads[i].Node != "b" {
		t.Errorf("%+v", leads)
	}
}

func TestTurnsAreBounded(t *testing.T) {
	u := new(Upstream)
	for range 3 * mostTurns {
		u.journal.noteLocked(Turn{At: time.Now()}, Stats{})
	}
	if all := u.Turns(0); len(all) != mostTurns || all[0].Number != 2*mostTurns+1 {
		t.Errorf("%d turns from %d on", len(all), all[0].Number)
	}
	if all := u.Turns(3*mostTurns - 1); len(all) != 1 {
		t.Errorf("%d turns after the last but one", len(all))
	}
}

func TestTurnsNameMemberChangesShutdownsAndRestarts(t *testing.T) {
	r := newRig(t, nil)
	a, b := startNode(t, "a", "127.0.0.1:0"), startNode(t, "b", "127.0.0.1:0")
	r.reg.show(a, b)
	toA, toB := a.link(), b.link()
	for i, others := range [][]*linkpb.Member{
		{{Name: "c"}},
		{{Name: "c"}, {Name: "d"}},
		{{Name: "c", Draining: true}, {Name: "d"}},
		{{Name: "c", Draining: true}, {Name: "d", Draining: true, Evicted: true}},
		{{Name: "d"}},
	} {
		members := append(others, &linkpb.Member{Name: "a"}, &linkpb.Member{Name: "b"})
		for _, m := range members {
			m.Weight = 1
		}
		if err := toA.SendMembers(&linkpb.Members{Number: uint64(i + 1), Shards: 1, Members: members}); err != nil {
			t.Fatal(err)
		}
		receive(t, r.sink.members)
	}
	if err := toB.SendStopping(); err != nil {
		t.Fatal(err)
	}
	announce(t, toB, 1, 1) // follows on the same link, so its arrival shows that the stop notice has been read
	receive(t, r.sink.led)
	toA.Close()
	b.kill()
	startNode(t, "b", b.addr)

	want := map[string][]string{
		"a": {LinkBack, LinkLost, LinkBack},
		"b": {LinkBack, NewLead, "planned", "restarted"},
		"c": {Draining, Left},
		"d": {Joined, Evicted, Undrained},
	}
	var got map[string][]string
	for deadline := time.Now().Add(patience); !reflect.DeepEqual(got, want); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("the turns are %v, want %v", got, want)
		}
		got = make(map[string][]string)
		for _, turn := range r.up.Turns(0) {
			if turn.Planned {
				turn.Kind = "planned"
			} else if turn.Restarted {
				turn.Kind = "restarted"
			}
			got[turn.Node] = append(got[turn.Node], turn.Kind)
		}
	}
}

func TestNewLeaderHasTheReasonOfItsTransfer(t *testing.T) {
	for _, c := range []struct {
		after time.Duration
		term  uint64
		want  string
	}{{0, 5, "database"}, {0, 6, ""}, {transferWithin, 5, ""}} {
		var j journal
		now := time.Now()
		j.moving(now, &linkpb.Announce{Group: 1, Term: 4, Reason: "database"})
		j.led(now.Add(c.after), 1, link.Route{Node: "b", Term: c.term}, Stats{})
		if got := j.turns[0].Reason; got != c.want {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

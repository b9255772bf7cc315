package upstream

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestLinkThatKeepsBreakingIsUnsteady(t *testing.T) {
	s, now, known := steadiness{nodes: map[string]*linkHistory{}}, time.Now(), map[string]string{"a": "address"}
	unsteadyAfter := func(seconds int) (unsteady bool) {
		for range seconds {
			now = now.Add(time.Second)
			unsteady = len(s.sweep(now, known).unsteady) > 0
		}
		return unsteady
	}
	flap := func(run uint64) bool {
		s.linkUp("a", run)
		s.linkDown(now, "a")
		return unsteadyAfter(5)
	}
	if flap(1) || flap(2) || flap(3) || flap(3) {
		t.Error("restarts, or two breaks, have made the link unsteady")
	}
	if !flap(3) || !unsteadyAfter(600) {
		t.Error("the link should be unsteady from its third break, and while it is down")
	}
	s.linkUp("a", 3)
	if !unsteadyAfter(19) || unsteadyAfter(1) {
		t.Error("the link should be steady once it has held for 20 s")
	}
	if s.sweep(now, nil); len(s.nodes) != 0 {
		t.Error("a node that has left is remembered")
	}
}

func TestLinksAreJudgedAgainstEachOther(t *testing.T) {
	// Each character takes two seconds. A letter breaks that link briefly, and a capital for a second. p and P pause the gateway, and
	// x ends the link to c for good.
	for events, want := range map[string]string{
		"aaa":                       "[a] [a] 1 0",
		"aaa.......":                "[] [a] 0 0",
		"aaa......x":                "[] [] 0 1",
		"baaa":                      "[a] [] 1 1",
		"paaa":                      "[a] [] 1 1",
		"bcAAA":                     "[a] [a] 2 1",
		"b.......aaa":               "[a] [a] 1 0",
		"abcabcabc":                 "[a b c] [] 1 1",
		"abcabcab.....c.....":       "[c] [] 1 0",
		"bcbcbcAAA":                 "[a b c] [] 2 1",
		"ppp":                       "[] [] 0 1",
		"qqq":                       "[] [] 0 2",
		"q..........":               "[] [] 0 0",
		"qaaa":                      "[a] [] 1 2",
		"PPP":                       "[a b c] [] 2 2",
		"aaa..........a........bbb": "[b] [b] 1 0",
	} {
		s, now := steadiness{nodes: map[string]*linkHistory{}}, time.Now()
		known := map[string]string{"a": "address", "b": "address", "c": "address"}
		for node := range known {
			s.linkUp(node, 1)
		}
		var v verdict
		pass := func(d time.Duration) {
			for end := now.Add(d); now.Before(end); now = now.Add(100 * time.Millisecond) {
				v = s.sweep(now, known)
			}
		}
		for event := range strings.SplitSeq(events, "") {
			node, length := strings.ToLower(event), time.Second
			if node == event {
				length = 300 * time.Millisecond
			}
			switch node {
			case "p":
				s.notePause(now, length)
			case "q":
				s.notePause(now, 500*time.Millisecond)
			case "x":
				s.linkDown(now, "c")
			}
			s.linkDown(now, node)
			pass(length)
			s.linkUp(node, 1) // the next sweep drops an unknown node
			pass(2*time.Second - length)
		}
		if got := fmt.Sprint(v.recurring, v.suspect, v.worst, v.common); got != want {
			t.Errorf("%s: %s, want %s", events, got, want)
		}
	}
}

func TestLossesCountAsBreaks(t *testing.T) {
	s, now := steadiness{nodes: map[string]*linkHistory{}}, time.Now()
	s.linkUp("a", 1)
	for _, losses := range []uint64{0, 1, 1, 1, 2, 3} {
		s.noteLosses(now, "a", losses)
		if unsteady := s.sweep(now, map[string]string{"a": "address"}).unsteady; (len(unsteady) > 0) != (losses == 3) {
			t.Errorf("after %d losses: %v", losses, unsteady)
		}
	}
}

func TestSteadyLinksMakeNoSuspects(t *testing.T) {
	r := newRig(t, nil)
	a := startNode(t, "a", "127.0.0.1:0")
	r.reg.show(a)
	if err := a.link().SendMembers(&linkpb.Members{Number: 1, Members: []*linkpb.Member{{Name: "a", Weight: 1}}}); err != nil {
		t.Fatal(err)
	}
	receive(t, r.sink.members)
	if suspects := r.up.Suspects(); len(suspects) > 0 {
		t.Errorf("the suspects are %v", suspects)
	}
}

func TestGatewayTurnsAwayFromAnUnsteadyNode(t *testing.T) {
	r := newRig(t, nil)
	a, b := startNode(t, "a", "127.0.0.1:0"), startNode(t, "b", "127.0.0.1:0")
	r.reg.show(a, b)
	toB := b.link()
	for range 3 {
		a.link().Close()
	}
	conn := a.link()
	announce(t, conn, game.Coordinator, 1)
	if err := conn.SendMembers(&linkpb.Members{Number: 1, Members: []*linkpb.Member{{Name: "a", Weight: 1}, {Name: "b", Weight: 1}}}); err != nil {
		t.Fatal(err)
	}
	receive(t, r.sink.members)
	report := new(linkpb.Unled)
	if q := b.next(); q.Method != link.MethodUnled || proto.Unmarshal(q.Payload, report) != nil || len(report.Groups) != 1 {
		t.Errorf("the steady node got %v, want a report of the coordinator", q.Request)
	}
	if _, unsteady := r.up.Lacks(); fmt.Sprint(r.up.Unreached(), unsteady) != "[0] [a]" {
		t.Errorf("unreached groups %v, unsteady links %v", r.up.Unreached(), unsteady)
	}
	var lastNumber uint64
	homes := func(want *fakeNode, players int) {
		t.Helper()
		home, _, number := r.up.Homes()
		for player := range game.PlayerID(16) {
			if got := map[string]*fakeNode{"a": a, "b": b}[home(player+1)]; got != want || number == lastNumber {
				t.Fatalf("player %d gets notices from %s, by list %d after %d", player+1, home(player+1), number, lastNumber)
			}
		}
		lastNumber = number
		for player := range uint64(16) {
			r.up.Call(&linkpb.Request{Player: player + 1}, wirepb.Scope_SESSION, func(*linkpb.Response) {})
		}
		for got := 0; got < players; {
			if want.next().Player != 0 {
				got++
			}
		}
	}
	homes(b, 16)
	r.up.Avoid([]string{"b"})
	homes(a, 16) // a suspect link is better than a failed node

	if suspects := r.up.Suspects(); fmt.Sprint(suspects) != "[a]" {
		t.Errorf("suspects %v", suspects)
	}
	for deadline := time.Now().Add(time.Minute); len(r.up.Suspects()) != 2; toB = b.link() {
		if time.Now().After(deadline) {
			t.Fatal("the gateway prefers a node although all its links keep breaking")
		}
		toB.Close()
	}
}

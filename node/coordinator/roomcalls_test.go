package coordinator

import (
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// The room is pushed repeatedly to a player that a backend has placed, until the gateway reports the player as connected.
func TestPlacedWhilePushesAreLost(t *testing.T) {
	bubble(t, 1, nil, func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		cl.log.lead(r)
		synctest.Wait()
		p := r.guest(t)
		place := requestOf(link.MethodPlace, p, &linkpb.Place{Players: []uint64{p.Player}, Queue: "bench"})
		if answer := <-r.ask(place); answer.Code != wirepb.Code_OK {
			t.Fatal(answer)
		}
		during := func(seconds int, there bool) []*linkpb.Push {
			before := r.notices()
			for range seconds {
				if there {
					attend(r.c)
				}
				time.Sleep(time.Second)
			}
			return r.pushed()[before:]
		}
		during(7, false)
		told, n := during(2, false), new(wirepb.Notice)
		if len(told) == 0 || proto.Unmarshal(told[0].Payload, n) != nil || n.GetRoom().GetTicket() == 0 {
			t.Fatalf("he is told %v", told)
		}
		during(2, true)
		if told := during(10, true); len(told) > 0 || r.binding(t, p).Ticket != n.GetRoom().GetTicket() {
			t.Errorf("once he is there he is told %v, and has %v", told, r.binding(t, p))
		}
	})
}

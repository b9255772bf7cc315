package coordinator

import (
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// A feature that needs a higher cluster level is refused with a code that clients do not retry.
func TestRoomsBelowTheirLevel(t *testing.T) {
	for _, level := range []uint32{state.LevelRooms - 1, state.LevelWatchers - 1} {
		old := func(c *Config) {
			c.Birth = func() Birth {
				return Birth{Cluster: "c1", Members: members("node-1", "node-2", "node-3"), Level: level}
			}
		}
		bubble(t, 2, old, func(t *testing.T, cl *cluster) {
			leader, follower := cl.nodes[0], cl.nodes[1]
			cl.log.lead(leader)
			synctest.Wait()
			req := requestOf("room.create", leader.guest(t), &wirepb.RoomCreateRequest{Number: 1, Play: &wirepb.RoomPlay{Game: "mahjong", Unwatched: true}})
			if code := leader.do(t, req, new(wirepb.RoomReply)); code != wirepb.Code_LEVEL_LOW || !wire.Definite(code) {
				t.Errorf("level %d: the leader says %v", level, code)
			}
			if code := follower.do(t, req, new(wirepb.RoomReply)); code != wirepb.Code_NOT_LEADER {
				t.Errorf("level %d: a follower says %v", level, code)
			}
		})
	}
}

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

package coordinator

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestLoginReportsARoundThatEndedBeforeTheDisconnectWasKnown(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		r := cl.nodes[0]
		host, _ := r.listedRoom(t, "")
		family := host.Epoch
		resume := func(family uint64) *wirepb.RoundResult {
			t.Helper()
			req := requestOf("auth.resume", &wirepb.LoginReply{Player: host.Player}, &wirepb.ResumeRequest{})
			req.Family = &linkpb.Family{Number: family}
			host.Reset()
			if code := r.do(t, req, host); code != wirepb.Code_OK {
				t.Fatalf("resume: %v", code)
			}
			return host.MissedResult
		}
		r.do(t, requestOf("room.start", host, &wirepb.RoomStartRequest{Number: 3}), nil)
		pass(time.Second)
		table := r.binding(t, host).Table
		result := &wirepb.RoundResult{Table: table, Places: []uint32{2, 1}, Seats: []*wirepb.SeatInfo{{Strength: 2}, {Player: host.Player}}}
		result.SeatResults = []*wirepb.SeatResult{
			{Resigned: true, Forfeited: true}, {Moves: 3, AutoMoves: 1, Rating: &wirepb.RatingChange{Before: 1000, After: 1138}},
		}
		ended := &linkpb.TableEnded{Table: table, Players: []uint64{host.Player}, Result: result}
		if command, _ := (call{Coordinator: r.c}).readEnded(ended); command.GetEnded().Result != nil {
			t.Errorf("the log gets a result although no player is absent: %v", command)
		}
		r.do(t, requestOf(link.MethodEnded, nil, ended), nil)

		result.Seat = 1
		if got := resume(family); !proto.Equal(got, result) {
			t.Errorf("the device that played is told %v", got)
		}
		if got := resume(family + 1000); got != nil {
			t.Errorf("another device is told %v", got)
		}
		r.do(t, requestOf("room.start", host, &wirepb.RoomStartRequest{Number: 1}), nil)
		pass(time.Second)
		if got := resume(family); got != nil || host.Table == 0 {
			t.Errorf("at table %d the player is told %v", host.Table, got)
		}
	})
}

func TestRecentResultsKeepOnlyTheNewest(t *testing.T) {
	var results recentResults
	const last = 2*resultsPerGeneration + 1
	for n := uint64(1); n <= last; n++ {
		results.put(game.PlayerID(n), recentResult{family: n})
	}
	for n, want := range map[game.PlayerID]uint64{resultsPerGeneration: 0, resultsPerGeneration + 1: resultsPerGeneration + 1, last: last} {
		if got := results.get(n).family; got != want {
			t.Errorf("player %d has the family %d, want %d", n, got, want)
		}
	}
}

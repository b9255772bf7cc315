package archive_test

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/services/archive"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// SeatArchive also returns the record while the round runs.
func (s *shelf) SeatArchive(_ context.Context, _ store.HandKey, p game.PlayerID) ([]byte, int, error) {
	if p != 7 && p != 8 {
		return nil, 0, store.ErrNotFound
	}
	return s.record, int(p - 7), nil
}

// secretly returns a game in which seat 1 takes three steps that only it sees, and the record of a hand.
func secretly(t *testing.T) (game.Game, []byte) {
	type view struct{ Seen int }
	g := typed.New(typed.Game[int, int, view]{
		Name: "secretly", MinSeats: 2, OpenReplays: true,
		Setup:   func(typed.Table) int { return 0 },
		Active:  func(_ *int, seat int) bool { return seat == 1 },
		Move:    func(typed.Table, *int, int, int) error { return nil },
		Timeout: func(_ typed.Table, steps *int, _ int) { *steps++ },
		Result:  func(steps *int) ([]int64, bool) { return []int64{0, 0}, *steps == 4 },
		View: func(steps *int, seat int) view {
			if seat == 1 {
				return view{*steps}
			}
			return view{*steps / 4 * 100}
		},
	})
	tb, err := table.New(g, &tablepb.Create{
		Spec:   &linkpb.CreateTable{Table: 5, Game: g.Name(), Hands: 2, Secret: make([]byte, 32), Seats: []*linkpb.Seat{{Player: 7}, {Player: 8}}},
		Timing: &tablepb.Timing{IntermissionMs: 1000, Clock: &tablepb.Clock{Declared: true, NoAuto: true}},
	}, 0)
	if err != nil {
		t.Fatal(err)
	}
	for tb.Unsettled() == 0 {
		due, _ := tb.NextDeadline()
		tb.Apply(table.Entry{NowMS: due, Room: 9, Command: &tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: tb.Due(due)[0]}}})
	}
	result, _ := tb.Result(1)
	return g, result.Archive
}

func TestOwnSeatWhileTheRoundRuns(t *testing.T) {
	g, record := secretly(t)
	store := &shelf{record: record, err: store.ErrNotOver}
	s, err := archive.New(archive.Config{Cluster: "c", Results: store, Links: &links{}, Games: map[string]game.Game{g.Name(): g}, Pool: pool{}})
	if err != nil {
		t.Fatal(err)
	}
	want := func(player uint64, own bool, code wirepb.Code, events ...string) {
		t.Helper()
		payload, _ := proto.Marshal(&wirepb.EventsRequest{Table: 5, Hand: 1, OwnSeat: own})
		var got *linkpb.Response
		s.Events("gateway", &linkpb.Request{Player: player, Payload: payload}, func(r *linkpb.Response) { got = r })
		reply := new(wirepb.EventsReply)
		if err := proto.Unmarshal(got.Payload, reply); err != nil || got.Code != code {
			t.Fatalf("player %d gets %v, %v; want %v", player, got.Code, err, code)
		}
		var told []string
		for _, e := range reply.Events {
			for _, to := range e.Told {
				told = append(told, fmt.Sprintf("%d %v %s", e.Step, to.Seats, to.Game))
			}
		}
		if code == wirepb.Code_OK && (!slices.Equal(told, events) || reply.Hand.Partial != own || int(reply.Total) != len(reply.Events)) {
			t.Errorf("player %d gets %q of %d, with %v", player, told, reply.Total, reply.Hand)
		}
	}
	outsider := []string{`0 [0] {"Seen":0}`, `1 [0] {"Seen":100}`}
	want(7, true, wirepb.Code_OK, outsider...)
	want(8, true, wirepb.Code_OK, `0 [1] {"Seen":0}`, `1 [1] {"Seen":1}`, `2 [1] {"Seen":2}`, `3 [1] {"Seen":3}`, `4 [1] {"Seen":4}`)
	want(9, true, wirepb.Code_NOT_FOUND)
	want(7, false, wirepb.Code_NOT_OVER) // although the hand is cached
	store.err = nil
	want(7, false, wirepb.Code_OK, `0 [] {"Seen":0}`, `1 [1] {"Seen":1}`, `2 [1] {"Seen":2}`, `3 [1] {"Seen":3}`, `4 [0] {"Seen":100}`, `4 [1] {"Seen":4}`)
	want(7, true, wirepb.Code_OK, outsider...)
}

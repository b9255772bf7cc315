package archive_test

import (
	"context"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/services/archive"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/gomoku/gomokupb"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

var games = map[string]game.Game{gomoku.Name: gomoku.New()}

// played returns the record of a gomoku hand between players 7 and 8 at table 5, which ends by resignation after that many stones.
func played(t testing.TB, stones int) []byte {
	t.Helper()
	tb, err := table.New(games[gomoku.Name], &tablepb.Create{Spec: &linkpb.CreateTable{
		Table: 5, Game: gomoku.Name, Hands: 1, Secret: make([]byte, 32), Seats: []*linkpb.Seat{{Player: 7, Name: "Ann"}, {Player: 8, Name: "Li"}},
	}}, 0)
	if err != nil {
		t.Fatal(err)
	}
	now := uint64(0)
	apply := func(c *tablepb.Command) table.Output {
		now += 1000
		out := tb.Apply(table.Entry{NowMS: now, Term: 1, Room: 9, Command: c})
		if out.Reply != nil && out.Reply.Code != wirepb.Code_OK {
			t.Fatalf("%v: %+v", c, out.Reply)
		}
		return out
	}
	prompts := map[uint64]uint64{}
	take := func(out table.Output) {
		for _, p := range out.Pushes {
			var e wirepb.TableEvent
			if err := proto.Unmarshal(p.Payload, &e); err != nil {
				t.Fatal(err)
			}
			if e.GetPrompt() != nil {
				prompts[uint64(7+p.Seat)] = p.Number
			}
		}
	}
	for _, player := range []uint64{7, 8} {
		take(apply(&tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{Player: player, Epoch: 1, Gateway: "g", Session: player}}}))
	}
	for n := 0; tb.Phase() == tablepb.Phase_PLAYING; n++ {
		// Fill every second row with alternating colors, which never makes five in a line.
		move := &gomokupb.Move{Answer: &gomokupb.Move_Place{Place: &gomokupb.Point{X: uint32(n % 15), Y: uint32(n / 15 * 2)}}}
		if n == stones {
			move = &gomokupb.Move{Answer: &gomokupb.Move_Resign{Resign: &gomokupb.Resign{}}}
		}
		payload, err := proto.Marshal(move)
		if err != nil {
			t.Fatal(err)
		}
		for player, prompt := range prompts {
			delete(prompts, player)
			take(apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: &tablepb.Move{Player: player, Epoch: 1, Number: uint64(n/2 + 1), Prompt: prompt, Move: payload}}}))
			break
		}
	}
	result, ok := tb.Result(1)
	if !ok {
		t.Fatalf("the hand has no result in phase %v", tb.Phase())
	}
	return result.Archive
}

// shelf is a fake store with the hands of table 5, for players 7 and 8.
type shelf struct {
	record []byte
	err    error
	reads  int

	uploaded store.HandResult
}

func (s *shelf) Archive(_ context.Context, key store.HandKey, p game.PlayerID) ([]byte, error) {
	s.reads++
	if key.Table != 5 || p != 7 && p != 8 {
		return nil, store.ErrNotFound
	}
	return s.record, s.err
}

func (s *shelf) Upload(_ context.Context, r store.HandResult, _, _ int) error {
	s.uploaded = r
	return s.err
}

func TestEvents(t *testing.T) {
	const stones = 90
	db := &shelf{record: played(t, stones)}
	s, err := archive.New(archive.Config{Cluster: "c", Results: db, Links: &links{}, Games: games, Pool: pool{}})
	if err != nil {
		t.Fatal(err)
	}
	ask := func(player uint64, want *wirepb.EventsRequest) (*wirepb.EventsReply, wirepb.Code) {
		t.Helper()
		payload, err := proto.Marshal(want)
		if err != nil {
			t.Fatal(err)
		}
		var got *linkpb.Response
		s.Events("gateway", &linkpb.Request{Player: player, Payload: payload}, func(r *linkpb.Response) { got = r })
		wiretest.Answered(t, "archive.events", got.Code)
		reply := new(wirepb.EventsReply)
		if err := proto.Unmarshal(got.Payload, reply); err != nil {
			t.Fatal(err)
		}
		return reply, got.Code
	}
	first, code := ask(8, &wirepb.EventsRequest{Table: 5, Hand: 1})
	const total = 1 + stones + 1 // the start event, one per stone, and the end event
	if code != wirepb.Code_OK || first.Total != total || len(first.Events) != total || first.Hand.GetSeat() != 2 || first.Hand.GetOpened().GetGame() != gomoku.Name {
		t.Fatalf("%v: %d of %d events, %v", code, len(first.Events), first.Total, first.Hand)
	}
	if last := first.Events[total-1]; last.AtMs != 1000*(stones+1) || len(last.Told) != 1 || len(last.Told[0].Seats) != 0 {
		t.Errorf("the last event is %v", last)
	}
	rest, _ := ask(8, &wirepb.EventsRequest{Table: 5, Hand: 1, From: 80})
	if len(rest.Events) != total-80 || rest.Hand != nil || !proto.Equal(rest.Events[0], first.Events[80]) {
		t.Errorf("from 80 on: %d events, %v", len(rest.Events), rest.Hand)
	}
	if beyond, code := ask(8, &wirepb.EventsRequest{Table: 5, Hand: 1, From: 1 << 31}); code != wirepb.Code_OK || len(beyond.Events) != 0 {
		t.Errorf("beyond the end: %v, %d events", code, len(beyond.Events))
	}
	if db.reads != 1 || s.Stats().Retold != 1 {
		t.Errorf("one reader costs %d reads", db.reads)
	}
	for name, c := range map[string]struct {
		player, table uint64
		err           error
		want          wirepb.Code
	}{
		"a stranger, although the hand is known": {9, 5, nil, wirepb.Code_NOT_FOUND},
		"no table":                               {7, 0, nil, wirepb.Code_BAD_REQUEST},
		"the round runs":                         {7, 5, store.ErrNotOver, wirepb.Code_NOT_OVER},
		"the store is away":                      {7, 5, context.DeadlineExceeded, wirepb.Code_UNAVAILABLE},
		"nobody":                                 {0, 5, nil, wirepb.Code_NOT_LOGGED_IN},
	} {
		db.err = c.err
		if _, code := ask(c.player, &wirepb.EventsRequest{Table: c.table, Hand: 1}); code != c.want {
			t.Errorf("%s: %v, want %v", name, code, c.want)
		}
	}
	if db.err, db.record = nil, db.record[:len(db.record)-3]; true {
		if _, code := ask(7, &wirepb.EventsRequest{Table: 5, Hand: 1}); code != wirepb.Code_INTERNAL {
			t.Errorf("a damaged record: %v", code)
		}
	}
}

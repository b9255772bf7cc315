package archive_test

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/services/archive"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku/gomokupb"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

// TestAgain continues an archived gomoku game from its fourth stone to the end. After each move, a Service with an empty cache must give
// the same reply.
func TestAgain(t *testing.T) {
	record := played(t, 9)
	fresh := func() *archive.Service {
		s, err := archive.New(archive.Config{Cluster: "c", Results: &shelf{record: record}, Links: &links{}, Games: games, Pool: pool{}})
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	ask := func(s *archive.Service, player uint64, want *wirepb.AgainRequest) (*wirepb.AgainReply, wirepb.Code) {
		t.Helper()
		payload, err := proto.Marshal(want)
		if err != nil {
			t.Fatal(err)
		}
		var got *linkpb.Response
		s.Again("gateway", &linkpb.Request{Player: player, Payload: payload}, func(r *linkpb.Response) { got = r })
		wiretest.Answered(t, "archive.again", got.Code)
		reply := new(wirepb.AgainReply)
		if err := proto.Unmarshal(got.Payload, reply); err != nil {
			t.Fatal(err)
		}
		return reply, got.Code
	}
	place := func(x, y int) []byte {
		move, err := proto.Marshal(&gomokupb.Move{Answer: &gomokupb.Move_Place{Place: &gomokupb.Point{X: uint32(x), Y: uint32(y)}}})
		if err != nil {
			t.Fatal(err)
		}
		return move
	}

	s := fresh()
	want := &wirepb.AgainRequest{Table: 5, Hand: 1, Step: 5} // the deal and four stones
	first, code := ask(s, 7, want)
	var table wirepb.TableView
	var board gomokupb.View
	if err := proto.Unmarshal(first.View, &table); err != nil || code != wirepb.Code_OK {
		t.Fatal(code, err)
	}
	if err := proto.Unmarshal(table.Game, &board); err != nil || len(board.Stones) != 4 || len(first.Events) != 0 || first.Ended != nil {
		t.Fatalf("%v, %v: %v", err, &board, first)
	}
	if seats := table.Opened.Seats; seats[0].Player != 7 || seats[1].Player != 0 || seats[1].Strength != uint32(game.Strong) {
		t.Errorf("seats %v", seats)
	}
	if _, code := ask(s, 7, &wirepb.AgainRequest{Table: 5, Hand: 1, Step: 5, Moves: [][]byte{place(0, 0)}}); code != wirepb.Code_NOT_OFFERED {
		t.Errorf("a point that is taken: %v", code)
	}
	var last *wirepb.AgainReply
	for n := 0; last.GetEnded() == nil; n++ {
		if n == 60 {
			t.Fatal("the strong bot does not win against somebody who does not care")
		}
		want.Moves = append(want.Moves, place(14-n%8*2, 14-n/8*2))
		reply, code := ask(s, 7, want)
		if code == wirepb.Code_NOT_OFFERED { // the point is already occupied
			want.Moves = want.Moves[:len(want.Moves)-1]
			continue
		}
		other, _ := ask(fresh(), 7, want)
		if code != wirepb.Code_OK || len(reply.Events) == 0 || reply.View != nil || !proto.Equal(reply, other) {
			t.Fatalf("%v: %v, from another node %v", code, reply, other)
		}
		last = reply
	}
	if scores := last.Ended.Scores; scores[0] >= 0 || scores[0]+scores[1] != 0 || last.Prompt != nil {
		t.Errorf("the end: %v", last)
	}
	if _, code := ask(s, 7, &wirepb.AgainRequest{Table: 5, Hand: 1, Step: 5, Moves: append(want.Moves, place(1, 13))}); code != wirepb.Code_PROMPT_GONE {
		t.Errorf("an answer after the end: %v", code)
	}
	for name, c := range map[string]struct {
		player uint64
		want   *wirepb.AgainRequest
		code   wirepb.Code
	}{
		"a stranger":      {9, &wirepb.AgainRequest{Table: 5, Hand: 1, Step: 5}, wirepb.Code_NOT_FOUND},
		"before the deal": {7, &wirepb.AgainRequest{Table: 5, Hand: 1}, wirepb.Code_BAD_REQUEST},
		"after the end":   {7, &wirepb.AgainRequest{Table: 5, Hand: 1, Step: 11}, wirepb.Code_BAD_REQUEST},
		"no such seat":    {7, &wirepb.AgainRequest{Table: 5, Hand: 1, Step: 5, Seat: 3}, wirepb.Code_BAD_REQUEST},
		"too many moves":  {7, &wirepb.AgainRequest{Table: 5, Hand: 1, Step: 5, Moves: make([][]byte, 201)}, wirepb.Code_BAD_REQUEST},
		"garbage":         {7, &wirepb.AgainRequest{Table: 5, Hand: 1, Step: 5, Moves: [][]byte{{0xff}}}, wirepb.Code_MOVE_MALFORMED},
	} {
		if _, code := ask(s, c.player, c.want); code != c.code {
			t.Errorf("%s: %v, want %v", name, code, c.code)
		}
	}
}

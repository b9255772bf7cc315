package archive_test

import (
	"bytes"
	"errors"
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

// diary is a game in which seat 1 writes three words that only it sees, and then seat 0 writes one.
type diary struct{ game.Game }

func newDiary(open bool) diary {
	type state struct{ Words [2][]string }
	return diary{typed.New(typed.Game[state, string, map[string][]string]{
		Name: "diary", MinSeats: 2, OpenReplays: open,
		Setup:  func(typed.Table) state { return state{} },
		Active: func(s *state, seat int) bool { return (seat == 1) == (len(s.Words[1]) < 3) },
		Move: func(_ typed.Table, s *state, seat int, word string) error {
			s.Words[seat] = append(s.Words[seat], word)
			return nil
		},
		Result: func(s *state) ([]int64, bool) { return []int64{0, 0}, len(s.Words[0]) > 0 },
		View: func(s *state, seat int) map[string][]string {
			if seat == game.Public {
				return map[string][]string{}
			}
			return map[string][]string{"words": s.Words[seat]}
		},
	})}
}

func (d diary) Traits() game.Traits { return game.TraitsOf(d.Game) }

func (diary) Review(_, view, _, move []byte) (game.Review, error) {
	return game.Review{Payload: slices.Concat(view, move)}, nil
}

// writtenDiary returns the record of a hand in which player 7 wrote "seven" and player 8 "eight".
func writtenDiary(t *testing.T, rounds *tablepb.Rounds) []byte {
	tb, err := table.New(newDiary(false), &tablepb.Create{
		Spec:   &linkpb.CreateTable{Table: 5, Game: "diary", Hands: 1, Secret: make([]byte, 32), Seats: []*linkpb.Seat{{Player: 7}, {Player: 8}}},
		Timing: &tablepb.Timing{Clock: &tablepb.Clock{Declared: true, NoAuto: true}, Rounds: rounds},
	}, 0)
	if err != nil {
		t.Fatal(err)
	}
	now, _ := tb.NextDeadline()
	tb.Apply(table.Entry{NowMS: now, Room: 9, Command: &tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: tb.Due(now)[0]}}})
	for _, m := range []*tablepb.Move{
		{Player: 8, Number: 1, Move: []byte(`"eight"`)}, {Player: 8, Number: 2, Move: []byte(`"eight"`)}, {Player: 8, Number: 3, Move: []byte(`"eight"`)},
		{Player: 7, Number: 1, Move: []byte(`"seven"`)},
	} {
		m.Prompt = tb.Message().Seats[m.Player-7].GetPrompt().GetNumber()
		if out := tb.Apply(table.Entry{NowMS: now, Room: 9, Command: &tablepb.Command{Body: &tablepb.Command_Move{Move: m}}}); out.Reply.Code != wirepb.Code_OK {
			t.Fatalf("%v: %v", m, out.Reply)
		}
	}
	result, _ := tb.Result(1)
	return result.Archive
}

type handler = func(string, *linkpb.Request, func(*linkpb.Response))

func answerOf(h handler, player uint64, want proto.Message) (got *linkpb.Response) {
	payload, _ := proto.Marshal(want)
	h("gateway", &linkpb.Request{Player: player, Payload: payload}, func(r *linkpb.Response) { got = r })
	return got
}

// diaries serves a record, and a link to it that player 7 has made.
func diaries(t *testing.T, record []byte, g game.Game) *archive.Service {
	shared := &links{link: store.Link{Token: "old", Key: store.HandKey{Cluster: "c", Table: 5, Hand: 1}, Player: 7}}
	s, err := archive.New(archive.Config{Cluster: "c", Results: &shelf{record: record}, Links: shared, Games: map[string]game.Game{"diary": g}, Pool: pool{}})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestReplaysArePrivateUnlessOpened(t *testing.T) {
	for name, c := range map[string]struct {
		stored         *tablepb.Rounds
		declared, open bool
	}{
		"private":                       {stored: &tablepb.Rounds{PrivateReplays: true}},
		"played before the game opened": {stored: &tablepb.Rounds{PrivateReplays: true}, declared: true},
		"of an earlier release":         {},
		"of an earlier release, opened": {declared: true, open: true},
		"open":                          {stored: &tablepb.Rounds{}, declared: true, open: true},
		"played before the game closed": {stored: &tablepb.Rounds{}},
	} {
		t.Run(name, func(t *testing.T) {
			s := diaries(t, writtenDiary(t, c.stored), newDiary(c.declared))
			events := &wirepb.EventsRequest{Table: 5, Hand: 1}
			if got := answerOf(s.Evidence, 7, events); !bytes.Contains(got.Payload, []byte("eight")) { // first, so that its replay is cached
				t.Errorf("an operator gets %v", got)
			}
			for route, got := range map[string]*linkpb.Response{
				"replay": answerOf(s.Events, 7, events),
				"link":   answerOf(s.Shared, 0, &wirepb.SharedRequest{Link: "old"}),
				"record": answerOf(s.Hand, 7, &wirepb.HandRequest{Table: 5, Hand: 1}),
			} {
				if !bytes.Contains(got.Payload, []byte("seven")) || bytes.Contains(got.Payload, []byte("eight")) != c.open {
					t.Errorf("the %s is %v", route, got)
				}
			}
			for route, got := range map[string]*linkpb.Response{
				"analysis of the other seat": answerOf(s.Analyse, 7, &wirepb.AnalyseRequest{Table: 5, Hand: 1, Seat: 2}),
				"playing on":                 answerOf(s.Again, 7, &wirepb.AgainRequest{Table: 5, Hand: 1, Step: 4}),
				"playing on the other seat":  answerOf(s.Again, 7, &wirepb.AgainRequest{Table: 5, Hand: 1, Step: 3, Seat: 2}),
			} {
				if want := map[bool]wirepb.Code{true: wirepb.Code_OK, false: wirepb.Code_NOT_FOUND}[c.open]; got.Code != want {
					t.Errorf("%s: %v, want %v", route, got, want)
				}
			}
		})
	}
}

func TestPrivateReplayCountsOnlyOwnSteps(t *testing.T) {
	s := diaries(t, writtenDiary(t, nil), newDiary(false))
	replay, analysis := new(wirepb.EventsReply), new(wirepb.AnalyseReply)
	err := errors.Join(
		proto.Unmarshal(answerOf(s.Shared, 0, &wirepb.SharedRequest{Link: "old"}).Payload, replay),
		proto.Unmarshal(answerOf(s.Analyse, 7, &wirepb.AnalyseRequest{Table: 5, Hand: 1}).Payload, analysis),
	)
	if err != nil || !replay.GetHand().GetPartial() || replay.Hand.Seat != 1 || len(replay.Events) != 2 || replay.Events[1].Step != 1 {
		t.Errorf("the link shows %v, %v", replay, err)
	}
	if len(analysis.Judgements) != 1 || analysis.Judgements[0].Step != 1 {
		t.Errorf("the analysis is %v", analysis)
	}
}

func TestPrivateRecordHasOnlyOwnMoves(t *testing.T) {
	g := newDiary(false)
	s := diaries(t, writtenDiary(t, nil), g)
	for player, want := range map[uint64][]string{7: {"MOVE 0 1"}, 8: {"MOVE 1 1", "MOVE 1 2", "MOVE 1 3"}} {
		reply, record := new(wirepb.HandReply), new(wirepb.HandArchive)
		err := errors.Join(proto.Unmarshal(answerOf(s.Hand, player, &wirepb.HandRequest{Table: 5, Hand: 1}).Payload, reply), proto.Unmarshal(reply.Archive, record))
		var entries []string
		for _, e := range record.Entries {
			entries = append(entries, fmt.Sprint(e.Kind, e.Seat, e.Number))
		}
		if err != nil || len(record.Seed) > 0 || !slices.Equal(entries, want) {
			t.Errorf("player %d downloads %v, %v", player, record, err)
		}
		if _, err := table.Replay(reply.Archive, g, nil); !errors.Is(err, table.ErrWithheld) {
			t.Errorf("replaying it: %v", err)
		}
	}
}

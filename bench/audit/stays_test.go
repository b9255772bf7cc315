package audit

import (
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// secrets is a game in which each seat has a secret and moves once, and seat 0 wins a point from seat 1.
func secrets() game.Game {
	type state struct{ Turn, Seats int }
	return typed.New(typed.Game[state, int, map[string]int]{
		Name: "secrets", MinSeats: 2, MaxSeats: 3, Scoring: game.ZeroSum, OpenSeats: true,
		Setup:  func(t typed.Table) state { return state{Seats: t.Seats} },
		Active: func(s *state, seat int) bool { return seat == s.Turn },
		Moves:  func(*state, int) []int { return []int{1} },
		Move:   func(_ typed.Table, s *state, _, _ int) error { s.Turn++; return nil },
		View: func(s *state, seat int) map[string]int {
			return map[string]int{"turn": s.Turn, "secret": 7 * (seat + 1)}
		},
		Result: func(s *state) ([]int64, bool) { return []int64{1, -1, 0}[:s.Seats], s.Turn == s.Seats },
	})
}

// simulateStays plays three hands at an open table. Player 3 arrives during the first. tamper may change what a player receives.
func simulateStays(t *testing.T, tamper func(player uint64, e *wirepb.TableEvent)) Table {
	g, id := secrets(), game.MakeTableID(1, 7)
	out := Table{ID: id, Hands: map[uint32]Hand{}, Games: func(string) game.Game { return g }}
	live, err := table.New(g, &tablepb.Create{
		Spec: &linkpb.CreateTable{Table: uint64(id), Game: g.Name(), Hands: game.MaxRoundHands, Secret: make([]byte, 32)},
		Timing: &tablepb.Timing{
			AttachMs: 1000, IntermissionMs: 10, Clock: &tablepb.Clock{Declared: true},
			Rounds: &tablepb.Rounds{OpenEnded: true, Open: &linkpb.OpenSeats{Chairs: 3, MinSeats: 2, CloseAfterMs: 1000}},
		},
	}, 0)
	if err != nil {
		t.Fatal(err)
	}
	var now uint64
	var moves []*tablepb.Move
	next := map[uint64]uint64{}
	apply := func(c *tablepb.Command) {
		c.Table = uint64(id)
		for _, p := range live.Apply(table.Entry{NowMS: now, Term: 1, Room: 100, Command: c}).Pushes {
			stream, e, v := &out.Seats[p.Session-1].Stream, new(wirepb.TableEvent), new(wirepb.TableView)
			if p.Kind == wirepb.Push_SNAPSHOT && proto.Unmarshal(p.Payload, v) == nil {
				stream.Snapshot(p.Number, p.Payload)
				next[p.Session] = v.NextNumber
				continue
			}
			if err := proto.Unmarshal(p.Payload, e); err != nil {
				t.Fatal(err)
			}
			if e.GetPrompt() != nil {
				moves = append(moves, &tablepb.Move{Player: p.Session, Epoch: 1, Prompt: p.Number, Move: []byte("1")})
			}
			if before := proto.CloneOf(e); tamper != nil {
				if tamper(p.Session, e); !proto.Equal(before, e) {
					p.Payload = marshal(t, e)
				}
			}
			stream.Event(p.Number, p.Payload, time.UnixMilli(int64(now)))
		}
	}
	arrive := func(player uint64) {
		out.Seats = append(out.Seats, &Seat{Player: game.PlayerID(player)})
		arrival := &linkpb.Arrival{Seats: []*linkpb.Seat{{Player: player, Ticket: player}}}
		apply(&tablepb.Command{Body: &tablepb.Command_Arrive{Arrive: &tablepb.Arrive{Arrival: arrival}}})
		apply(&tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{Player: player, Epoch: 1, Gateway: "g", Session: player}}})
	}
	arrive(1)
	arrive(2)
	for len(live.PendingHands()) < 3 {
		if len(moves) == 0 {
			var due bool
			if now, due = live.NextDeadline(); !due {
				t.Fatal("the table waits for nothing")
			}
			apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: live.Due(now)[0]}})
			continue
		}
		if len(out.Seats) == 2 {
			arrive(3)
		}
		m := moves[0]
		moves, m.Number = moves[1:], next[m.Player]
		next[m.Player]++
		seat := out.Seats[m.Player-1]
		seat.Moves = append(seat.Moves, Move{Prompt: m.Prompt, Number: m.Number, Hash: HashMove(m.Move)})
		apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: m}})
	}
	for _, hand := range live.PendingHands() {
		r, _ := live.Result(hand)
		out.Hands[hand] = Hand{Scores: [][]int64{r.Scores}, Archive: r.Archive, Players: slices.Clone(r.Players)}
	}
	return out
}

func checkStays(t *testing.T, at Table) Result {
	t.Helper()
	r, err := CheckStays(at, func([]uint32) (map[uint32]Hand, error) { return at.Hands, nil })
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestStaysCountEachHandOnce(t *testing.T) {
	at, finished := simulateStays(t, nil), 0
	for _, batch := range [][]*Seat{at.Seats[:1], at.Seats[1:]} {
		at.Seats = batch
		r := checkStays(t, at)
		if finished += r.HandsFinished; !r.Clean() {
			t.Errorf("%+v", r)
		}
	}
	if finished != 3 {
		t.Errorf("%d hands are counted, want 3", finished)
	}
}

func TestFaultsAtAnOpenTableAreFound(t *testing.T) {
	leak := simulateStays(t, func(player uint64, e *wirepb.TableEvent) {
		if player == 3 && string(e.GetGame()) == `{"secret":0,"turn":1}` {
			e.Body = &wirepb.TableEvent_Game{Game: []byte(`{"secret":7,"turn":1}`)}
		}
	})
	if r := checkStays(t, leak); r.HiddenTilesSeen != 1 {
		t.Errorf("a seat's view reaches a bystander: %+v", r)
	}

	gift := simulateStays(t, func(_ uint64, e *wirepb.TableEvent) {
		if e.GetHandEnded().GetHand() == 3 {
			e.GetHandEnded().Totals[2]++
		}
	})
	if r := checkStays(t, gift); r.ScoreSumNonzero != 1 {
		t.Errorf("a total jumps: %+v", r)
	}

	swapped := simulateStays(t, nil)
	swapped.Hands[1].Players[0] = 3
	if r := checkStays(t, swapped); r.ScoreSumNonzero != 1 {
		t.Errorf("a hand is settled for the newcomer: %+v", r)
	}

	for _, left := range []time.Time{{}, time.Unix(1, 0)} {
		unrecorded := simulateStays(t, nil)
		for _, s := range unrecorded.Seats {
			s.Cut = left
		}
		hand := unrecorded.Hands[2]
		hand.Archive = nil
		unrecorded.Hands[2] = hand
		if r := checkStays(t, unrecorded); r.HandsUnsettled != 1 {
			t.Errorf("a settled hand has no record, and its players left at %v: %+v", left, r)
		}
	}

	lost := simulateStays(t, nil)
	lost.Seats[2].Moves = append(lost.Seats[2].Moves, Move{Prompt: 999, Number: 999})
	if r := checkStays(t, lost); r.LostMoves != 1 {
		t.Errorf("a move is in no archive: %+v", r)
	}
}

func TestDownloadedRecordsOfAnOpenTable(t *testing.T) {
	download := func(at Table, marked bool) Table {
		for number, hand := range at.Hands {
			record, err := table.Withhold(hand.Archive)
			if err != nil {
				t.Fatal(err)
			}
			hand.Archive, hand.Downloaded = record, marked
			at.Hands[number] = hand
		}
		return at
	}
	var sum Result
	if sum.Add(checkStays(t, download(simulateStays(t, nil), true))); !sum.Clean() || sum.Anonymous == 0 || sum.HandsFinished != 3 {
		t.Errorf("%+v", sum)
	}
	if r := checkStays(t, download(simulateStays(t, nil), false)); r.EventsWrong == 0 {
		t.Errorf("the database's record has lost its bystanders: %+v", r)
	}
	moved := simulateStays(t, func(_ uint64, e *wirepb.TableEvent) {
		for _, b := range e.GetSeating().GetBystanders() {
			b.Info.Chair++
		}
	})
	if r := checkStays(t, download(moved, true)); r.EventsWrong == 0 {
		t.Errorf("a bystander has the wrong chair: %+v", r)
	}
}

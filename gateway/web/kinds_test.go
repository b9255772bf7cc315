package web_test

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"google.golang.org/protobuf/encoding/protodelim"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/wire/wirepb"
)

// countToFour is a JSON game for two or three players. They move in turn, and the fourth move wins a point from the next seat.
func countToFour() game.Game {
	type state struct{ Seats, Moves int }
	return typed.New(typed.Game[state, string, state]{
		Name: "count", MinSeats: 2, MaxSeats: 3, DrawOffers: true,
		Setup:  func(t typed.Table) state { return state{Seats: t.Seats} },
		Active: func(s *state, seat int) bool { return s.Moves%s.Seats == seat },
		Move: func(_ typed.Table, s *state, _ int, _ string) error {
			s.Moves++
			return nil
		},
		Bot:  func(state, []string, *rand.Rand) string { return "count" },
		View: func(s *state, _ int) state { return *s },
		Result: func(s *state) ([]int64, bool) {
			scores := make([]int64, s.Seats)
			scores[3%s.Seats], scores[4%s.Seats] = 1, -1
			return scores, s.Moves == 4
		},
	})
}

// current gives a table the behavior of the newest cluster level.
func current(c *tablepb.Create) {
	c.Timing.Clock.Declared = true
	c.Timing.Rounds = &tablepb.Rounds{Endings: true, TracksPresence: true, FairResults: true, DrawOffers: c.Spec.Game != "mahjong"}
}

func correspondence(c *tablepb.Create) {
	current(c)
	c.Timing.AttachMs, c.Timing.NonceMs = 0, 0
	c.Timing.Clock.Correspondence, c.Timing.Clock.NoAuto, c.Timing.Clock.TurnMs = true, true, 86_400_000
}

func openSeats(c *tablepb.Create) {
	current(c)
	c.Spec.Open = &linkpb.OpenSeats{Chairs: 3, MinSeats: 2, CloseAfterMs: 600_000}
	c.Timing.Rounds.OpenEnded, c.Timing.Rounds.Open = true, c.Spec.Open
}

// playUntil steps until a hand has reached a phase.
func (r *round) playUntil(hand uint32, phase tablepb.Phase) {
	r.t.Helper()
	for {
		if _, now := r.table.Opened(); now == hand && r.table.Phase() == phase {
			return
		}
		r.settle()
		r.step()
	}
}

func (r *round) settle() {
	for _, hand := range r.table.PendingHands() {
		r.do(&tablepb.Command{Body: &tablepb.Command_Settled{Settled: &tablepb.Settled{Hand: hand}}})
	}
}

func (r *round) agreeToDraw() {
	r.move(0, &tablepb.Move{Action: wirepb.TableAction_OFFER_DRAW})
	r.move(1, &tablepb.Move{Action: wirepb.TableAction_ACCEPT_DRAW})
}

func (r *round) void() {
	r.do(&tablepb.Command{Body: &tablepb.Command_End{End: &tablepb.End{Reason: "maintenance"}}})
}

// TestRecordedKinds records a round of each kind of table and ending, with a snapshot after each step, for missed.test.ts.
func TestRecordedKinds(t *testing.T) {
	const playing, between, settling = tablepb.Phase_PLAYING, tablepb.Phase_BETWEEN, tablepb.Phase_SETTLING
	two, four := []uint64{11, 12}, []uint64{11, 12, 13, 14}
	recorded := new(bytes.Buffer)
	for _, kind := range []struct {
		game    game.Game
		rules   string
		hands   uint32
		players []uint64
		policy  func(*tablepb.Create)
		play    func(*round)
	}{
		{nil, `{}`, 2, four, current, func(r *round) { r.playUntil(2, settling) }},
		{nil, `{"mode":"xueliu"}`, 2, four, current, func(r *round) {
			r.playUntil(2, playing)
			r.void()
		}},
		{gomoku.New(), `{"size":9}`, 4, two, current, func(r *round) {
			r.playUntil(2, playing)
			r.step()
			r.agreeToDraw()
			r.playUntil(3, playing)
			r.step()
			r.move(1, &tablepb.Move{Resign: true})
		}},
		{gomoku.New(), `{"size":9}`, 2, two, correspondence, func(r *round) { r.playUntil(2, settling) }},
		{countToFour(), ``, 2, two, current, func(r *round) {
			r.playUntil(1, playing)
			r.move(0, &tablepb.Move{Action: wirepb.TableAction_OFFER_DRAW})
			r.move(1, &tablepb.Move{Action: wirepb.TableAction_DECLINE_DRAW})
			r.playUntil(2, settling)
		}},
		{countToFour(), ``, 3, two, current, func(r *round) {
			r.playUntil(2, between)
			r.settle()
			r.void()
		}},
		{countToFour(), ``, 100, two, openSeats, func(r *round) {
			r.playUntil(1, playing)
			arrival := &linkpb.Arrival{Table: uint64(r.table.ID()), Seats: []*linkpb.Seat{{Player: 13, Name: "Old Zhou"}}}
			r.do(&tablepb.Command{Body: &tablepb.Command_Arrive{Arrive: &tablepb.Arrive{Arrival: arrival}}})
			r.people, r.next[2] = append(r.people, 13), 1
			r.do(attach(13, 0))
			r.playUntil(2, between)
			r.do(&tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: &linkpb.Forfeit{Closes: true}}})
		}},
	} {
		r := newRound(t, kind.game, kind.rules, kind.hands, 6, kind.policy, kind.players...)
		for _, p := range r.people {
			r.do(attach(p, 0))
		}
		kind.play(r)
		r.settle()
		if r.table.Phase() != tablepb.Phase_ENDED {
			t.Fatalf("the round of %s is in phase %v", r.table.Game().Name(), r.table.Phase())
		}
		for _, p := range r.told {
			if _, err := protodelim.MarshalTo(recorded, p); err != nil {
				t.Fatal(err)
			}
		}
	}
	fresh(t, "kinds.gz", recorded.Bytes())
}

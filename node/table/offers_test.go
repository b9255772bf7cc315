package table_test

import (
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

const (
	offerDraw, acceptDraw = wirepb.TableAction_OFFER_DRAW, wirepb.TableAction_ACCEPT_DRAW
	declineDraw, abort    = wirepb.TableAction_DECLINE_DRAW, wirepb.TableAction_ABORT

	accepted, notOffered = wirepb.Code_OK, wirepb.Code_NOT_OFFERED
)

func (p *party) act(seat int, action wirepb.TableAction, want game.Code) {
	p.Helper()
	if code := p.send(seat, &tablepb.Move{Action: action}); code != want {
		p.Fatalf("%v of seat %d: %v, want %v", action, seat, code, want)
	}
}

type takebacks struct {
	Ply, Seats int
	Asked      bool
}

// takebackGame is a game of moves in turn. Any seat may ask for a takeback, which changes the moves of all.
func takebackGame() game.Game {
	return typed.New(typed.Game[takebacks, string, takebacks]{
		Name: "takebacks", MinSeats: 2, MaxSeats: 3, Scoring: game.Ranks, Limit: 10 * time.Second,
		Setup:  func(t typed.Table) takebacks { return takebacks{Seats: t.Seats} },
		Active: func(*takebacks, int) bool { return true },
		Prompt: func(s *takebacks, seat int) typed.Prompt { return typed.Prompt{Optional: seat != s.Ply%s.Seats} },
		Moves: func(s *takebacks, seat int) []string {
			switch {
			case seat != s.Ply%s.Seats:
				return []string{"ask"}
			case s.Asked:
				return []string{"move", "ask", "grant"}
			}
			return []string{"move", "ask", "castle"}
		},
		Move: func(t typed.Table, s *takebacks, _ int, move string) error {
			if s.Asked = move == "ask"; s.Asked {
				t.NoIncrement()
			} else {
				s.Ply++
			}
			return nil
		},
		Timeout: func(_ typed.Table, s *takebacks, _ int) { s.Ply++ },
		View:    func(s *takebacks, _ int) takebacks { return *s },
		Result:  func(s *takebacks) ([]int64, bool) { return []int64{1, 2, 2}[:s.Seats], s.Ply >= 30 },
	})
}

func (p *party) offer(seat int) []uint32 {
	return newest(p, seat, (*wirepb.TableEvent).GetDrawOffer).GetSeats()
}

func TestDrawByAgreement(t *testing.T) {
	for _, match := range []bool{false, true} {
		clock := &tablepb.Clock{ReserveMs: 60_000, IncrementMs: 30_000, Correspondence: match, TurnMs: 5000}
		p := modern(t, takebackGame(), 3, 0, 2, &tablepb.Rounds{DrawOffers: true}, clock)
		before := p.table.Message()
		p.now += 1000
		p.act(0, acceptDraw, notOffered)
		p.act(1, offerDraw, accepted)
		p.act(1, acceptDraw, notOffered)
		p.act(2, offerDraw, accepted)
		for seat, s := range p.table.Message().Seats {
			if !proto.Equal(s.Prompt, before.Seats[seat].Prompt) || s.ReserveMs != 60_000 {
				t.Fatalf("an offer has changed seat %d to %v", seat, s)
			}
		}
		if v := p.snapshot(0); !slices.Equal(p.offer(0), []uint32{1, 2}) || !slices.Equal(v.DrawOffer.GetSeats(), p.offer(0)) || !v.Opened.DrawOffers {
			t.Fatalf("the offer is %v, and the snapshot %v", p.offer(0), v)
		}
		p.act(0, acceptDraw, accepted)
		if ended := newest(p, 0, (*wirepb.TableEvent).GetHandEnded); !ended.Drawn || !slices.Equal(ended.Ranks, []uint32{1, 1, 1}) || !p.snapshot(0).Drawn {
			t.Fatalf("the hand has ended with %v", ended)
		}
		p.deal()
		for seat := range 3 {
			p.act(seat, offerDraw, accepted)
		}
		if end := p.replays(); !end.Drawn || end.Ending != wirepb.Ending_ENDING_PLAYED || !p.results[0].Drawn || !slices.Equal(p.results[1].Places, []int{1, 1, 1}) {
			t.Errorf("the round has ended with %v", end)
		}
	}
}

func TestDrawOffersLapseAndAreLimited(t *testing.T) {
	p := modern(t, takebackGame(), 2, 0, 1, &tablepb.Rounds{DrawOffers: true}, &tablepb.Clock{})
	p.act(0, offerDraw, accepted)
	p.act(1, declineDraw, accepted)
	if by := newest(p, 0, (*wirepb.TableEvent).GetDrawOffer).DeclinedBy; by == nil || *by != 1 {
		t.Fatalf("declined by %v", by)
	}
	p.act(0, offerDraw, notOffered)
	p.say(0, "move")
	p.say(1, "move")
	for range 9 {
		p.act(0, offerDraw, accepted)
		if p.say(0, "move"); p.offer(1) == nil {
			t.Fatal("the seat's own move has ended its offer")
		}
		if p.say(1, "move"); p.offer(0) != nil {
			t.Fatal("the opponent's move has not ended the offer")
		}
	}
	p.act(0, offerDraw, notOffered)
	p.act(1, offerDraw, accepted)
	p.replays()
}

func TestNoDraw(t *testing.T) {
	modern(t, takebackGame(), 2, 0, 1, &tablepb.Rounds{}, &tablepb.Clock{}).act(0, offerDraw, notOffered)
	modern(t, takebackGame(), 2, 1, 1, &tablepb.Rounds{DrawOffers: true}, &tablepb.Clock{}).act(0, offerDraw, notOffered)
	p := modern(t, knockout(), 4, 0, 1, &tablepb.Rounds{DrawOffers: true}, &tablepb.Clock{})
	p.act(3, offerDraw, accepted)
	p.say(0, "lose")
	p.act(2, offerDraw, notOffered) // a draw would give first place to seat 0, which has lost
}

func TestDrawKeepsTheCarriedValue(t *testing.T) {
	p := modern(t, raceTo(5), 2, 0, 9, &tablepb.Rounds{DrawOffers: true}, &tablepb.Clock{})
	p.say(0, "win")
	p.deal()
	p.act(0, offerDraw, accepted)
	p.act(1, acceptDraw, accepted)
	if p.deal(); p.given() != "3 [1 0] 9" {
		t.Errorf("the setup got %s", p.given())
	}
}

func TestAbortOnlyBeforeMoving(t *testing.T) {
	modern(t, takebackGame(), 2, 0, 1, &tablepb.Rounds{}, &tablepb.Clock{}).act(0, abort, notOffered)

	p := modern(t, takebackGame(), 2, 0, 1, &tablepb.Rounds{Aborts: true}, &tablepb.Clock{})
	p.say(0, "move")
	if status := newest(p, 1, (*wirepb.TableEvent).GetSeatStatus); status.GetSeat() != 0 || !status.GetMoved() {
		t.Fatalf("the status is %v", status)
	}
	p.act(0, abort, notOffered)
	p.act(1, abort, accepted)
	end, freed := p.last(0).GetRoundEnded(), p.table.Ended()
	if !end.GetAborted() || !end.Voided || p.table.Unsettled() != 0 || freed.AbortedBy != 2 || freed.Abandoned != nil || !p.snapshot(0).Aborted {
		t.Errorf("the end is %v, and the coordinator gets %v", end, freed)
	}

	p = modern(t, takebackGame(), 2, 0, 1, &tablepb.Rounds{Aborts: true}, &tablepb.Clock{})
	p.step()
	p.act(0, abort, notOffered) // a timeout has moved for seat 0

	p = modern(t, raceTo(5), 2, 0, 2, &tablepb.Rounds{Aborts: true}, &tablepb.Clock{})
	p.say(0, "win")
	p.act(1, abort, notOffered) // seat 1 has lost a hand, though it never moved
}

func TestNoAbortAfterAPhaseHasMovedForTheSeat(t *testing.T) {
	phased := func(g *relayGame) {
		g.Phase = func(*[]int) typed.Phase { return typed.Phase{Key: "turn", Limit: time.Second} }
		g.Expire = func(_ typed.Table, s *[]int) { *s = append(*s, -1) }
	}
	p := modern(t, relay(phased, 2), 2, 0, 1, &tablepb.Rounds{Aborts: true}, &tablepb.Clock{TurnMs: 60_000})
	p.step()
	if view := string(p.snapshotOf(0).Game); view != `{"Moved":[-1]}` {
		t.Fatalf("after the phase, the view is %s", view)
	}
	p.act(0, abort, notOffered)
	p.act(1, abort, accepted) // seat 1 has not had a turn
}

func TestMoveWithoutIncrement(t *testing.T) {
	p := modern(t, takebackGame(), 2, 0, 1, &tablepb.Rounds{}, &tablepb.Clock{ReserveMs: 60_000, IncrementMs: 30_000})
	for _, seat := range []int{1, 0, 0, 0, 0} {
		p.now += 3000
		p.say(seat, "ask")
	}
	// 10 s of the limit and 5 s of the bank are gone. A limit that has run out shows as 1 ms.
	if got := p.prompt(0); got.LimitMs != 1 || got.ReserveMs != 55_001 {
		t.Fatalf("after five requests, the prompt is %v", got)
	}
	p.say(0, "move")
	p.say(1, "move")
	if got := p.prompt(0); got.LimitMs != 10_000 || got.ReserveMs != 85_001 {
		t.Errorf("after a move, the prompt is %v", got)
	}
	p.replays()
}

func TestMoveThatCrossedARenewedPrompt(t *testing.T) {
	p := modern(t, takebackGame(), 2, 0, 1, &tablepb.Rounds{}, &tablepb.Clock{})
	old := p.prompt(0).Number
	if p.say(1, "ask"); p.prompt(0).Number == old {
		t.Fatal("the prompt was not renewed")
	}
	for _, c := range []struct {
		move string
		want game.Code
	}{
		{`"castle"`, wirepb.Code_PROMPT_GONE}, {`"grant"`, wirepb.Code_PROMPT_GONE}, {`"move"`, accepted}, {`"ask"`, wirepb.Code_PROMPT_GONE},
	} {
		if code := p.send(0, &tablepb.Move{Prompt: old, Move: []byte(c.move)}); code != c.want {
			t.Fatalf("%s: %v, want %v", c.move, code, c.want)
		}
	}
	p.replays()
}

package table_test

import (
	"slices"
	"testing"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// knockout is a game whose four seats drop out in turn. Its state is the number of seats that are out.
func knockout() game.Game {
	return typed.New(typed.Game[int, string, struct{ Out int }]{
		Name: "knockout", MinSeats: 4, Scoring: game.Ranks,
		Setup:    func(typed.Table) int { return 0 },
		Active:   func(out *int, seat int) bool { return seat == *out },
		Moves:    func(*int, int) []string { return []string{"lose"} },
		Move:     func(_ typed.Table, out *int, _ int, _ string) error { *out++; return nil },
		View:     func(out *int, _ int) struct{ Out int } { return struct{ Out int }{*out} },
		Result:   func(out *int) ([]int64, bool) { return []int64{4, 3, 2, 1}, *out == 3 },
		Finished: func(out *int, seat int) bool { return seat < *out },
	})
}

func leaveCommand(player, epoch uint64) *tablepb.Command {
	return &tablepb.Command{Body: &tablepb.Command_Leave{Leave: &tablepb.Leave{Player: player, Epoch: epoch}}}
}

func TestFinishedSeatLeavesWithItsPlace(t *testing.T) {
	for name, leave := range map[string]func(*party){
		"leave": func(p *party) {
			if reply := p.apply(leaveCommand(2, 1)).Reply; reply.Code != wirepb.Code_OK || !reply.Held {
				p.Fatalf("the reply is %+v", reply)
			}
		},
		"resign": func(p *party) { p.resign(1) },
		"ban":    func(p *party) { p.apply(forfeitOf(2, 0)) },
	} {
		for _, match := range []bool{false, true} {
			p := modern(t, knockout(), 4, 0, 1, &tablepb.Rounds{}, &tablepb.Clock{Correspondence: match, TurnMs: dayMS})
			p.say(0, "lose")
			if code := p.apply(leaveCommand(2, 1)).Reply.Code; code != wirepb.Code_NOT_OVER {
				t.Fatalf("a seat that still plays leaves with %v", code)
			}
			p.say(1, "lose")
			p.apply(detachCommand(0, 0))
			leave(p)
			status, free := newest(p, 3, (*wirepb.TableEvent).GetSeatStatus), p.table.Resigners()
			if status.Seat != 1 || !status.Finished || !status.Left || len(free) != 1 || free[0].Players[0] != 2 || free[0].Abandoned != nil {
				t.Fatalf("%s: the status is %v, and the coordinator gets %v", name, status, free)
			}
			if p.step(); p.last(1).GetReleased() == nil || p.table.Leaving(2) || len(p.snapshot(3).Statuses) != 2 {
				t.Fatalf("%s: the last event of the player is %v", name, p.last(1))
			}
			p.say(2, "lose")
			p.replays()
			results := p.table.RoundResults()
			if !slices.Equal(p.results[0].Places, []int{4, 3, 2, 1}) || p.table.Ended().Abandoned != nil || len(results) != 1 || results[2].Places[results[2].Seat] != 3 {
				t.Errorf("%s: places %v, %v, notices %v", name, p.results[0].Places, p.table.Ended(), results)
			}
			if e := p.table.Ended(); match && e.Result != nil || !match && (!slices.Equal(e.Absent, []uint64{1}) || e.Result.Places[0] != 4) {
				t.Errorf("%s: the coordinator gets %v about the disconnected player", name, e)
			}
		}
	}
}

func TestEndedHasTheResultAlthoughAllSeatsAreAttached(t *testing.T) {
	p := modern(t, knockout(), 4, 0, 1, &tablepb.Rounds{}, &tablepb.Clock{})
	for seat := range 3 {
		p.say(seat, "lose")
	}
	p.replays()
	if e := p.table.Ended(); e.GetAbsent() != nil || !slices.Equal(e.GetResult().GetPlaces(), []uint32{4, 3, 2, 1}) {
		t.Errorf("the coordinator gets %v", e)
	}
}

func TestResigningAgainstTheLastContenderEndsTheRound(t *testing.T) {
	p := modern(t, knockout(), 4, 0, 5, &tablepb.Rounds{}, &tablepb.Clock{})
	for seat := range 3 {
		p.say(seat, "lose")
	}
	p.apply(leaveCommand(1, 1))
	p.resign(3)
	for p.step() {
	}
	if len(p.results) != 2 || !slices.Equal(p.results[1].Places, []int{3, 2, 1, 4}) {
		t.Errorf("%d hands with the places %v", len(p.results), p.results[len(p.results)-1].Places)
	}
}

package table_test

import (
	"testing"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/wire/wirepb"
)

// The game waits for seat 1 after the first move, and lists no move for it.
func TestASeatWithoutALegalMove(t *testing.T) {
	stuck := relay(func(g *relayGame) { g.Moves = func(_ *[]int, seat int) []int { return []int{1}[:1-seat] } }, 2)
	for name, clock := range map[string]*tablepb.Clock{
		"turn limit":  {TurnMs: 5000},
		"chess clock": {NoTurnLimit: true, ReserveMs: 5000, Late: tablepb.Clock_LATE_FORFEIT},
		"match":       {TurnMs: dayMS, Correspondence: true, NoAuto: true},
	} {
		t.Run(name, func(t *testing.T) {
			p := modern(t, stuck, 2, 0, 1, &tablepb.Rounds{Endings: true, Shares: true}, clock)
			p.relayMoves(0)
			if code := p.send(1, &tablepb.Move{Prompt: p.prompt(1).Number, Move: []byte("1")}); code != wirepb.Code_NOT_OFFERED {
				t.Errorf("the move gets %v", code)
			}
			if end := p.finish(); end.Ending != wirepb.Ending_ENDING_VOIDED || len(p.table.Ended().Abandoned) > 0 {
				t.Errorf("the round ends with %v", end)
			}
		})
	}
	t.Run("an older table allows any move", func(t *testing.T) {
		p := modern(t, stuck, 2, 0, 1, &tablepb.Rounds{Endings: true}, &tablepb.Clock{TurnMs: 5000})
		p.relayMoves(0)
		p.relayMoves(1)
	})
}

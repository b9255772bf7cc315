package table_test

import (
	"strings"
	"testing"

	"teahouse/node/table"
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
			due, _ := p.table.NextDeadline()
			late := &tablepb.Command{Table: uint64(tableID), Body: &tablepb.Command_Deadline{Deadline: p.table.Due(due)[0]}}
			out := p.table.Apply(table.Entry{NowMS: due, Room: 100, Command: late})
			if !p.table.Voided() || !strings.Contains(out.Void, "no legal move") {
				t.Errorf("the deadline does not void the table: %q", out.Void)
			}
			if reason := p.table.PublicView().GetReason(); reason != "The game has failed." {
				t.Errorf("the players get the reason %q", reason)
			}
		})
	}
	t.Run("an older table allows any move", func(t *testing.T) {
		p := modern(t, stuck, 2, 0, 1, &tablepb.Rounds{Endings: true}, &tablepb.Clock{TurnMs: 5000})
		p.relayMoves(0)
		p.relayMoves(1)
	})
}

package table_test

import (
	"bytes"
	"os"
	"testing"

	"pgregory.net/rapid"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/wire/wirepb"
)

// greedy draws a command that a player could flood the table with.
func greedy(t *rapid.T, r *rig, player uint64) *tablepb.Command {
	seat := int(player - 11)
	prompt, next := r.open(seat)
	epoch := r.table.Message().GetSeats()[seat].GetEpoch()
	move := &tablepb.Move{Player: player, Epoch: epoch, Number: next}
	switch rapid.IntRange(0, 8).Draw(t, "kind") {
	case 0:
		return attachCommand(player, epoch+rapid.Uint64Range(0, 1).Draw(t, "newer"), rapid.Uint64Range(0, 300).Draw(t, "last"))
	case 1:
		return detachCommand(uint32(seat), 0)
	case 2:
		return &tablepb.Command{Body: &tablepb.Command_Leave{Leave: &tablepb.Leave{Player: player, Epoch: epoch}}}
	case 3, 4, 5:
		move.AutoPlay = rapid.SampledFrom([]wirepb.AutoPlay{wirepb.AutoPlay_AUTO_ON, wirepb.AutoPlay_AUTO_OFF}).Draw(t, "auto")
	case 6:
		move.Hand, move.Nonce = r.table.Message().GetHand()+1, bytes.Repeat([]byte{1}, rapid.IntRange(1, 64).Draw(t, "nonce"))
	case 7:
		move.Ready = r.table.Message().GetHand() + 1
	default:
		move.Prompt, move.Move = prompt+rapid.Uint64Range(0, 1).Draw(t, "wrong"), []byte{200}
	}
	return &tablepb.Command{Body: &tablepb.Command_Move{Move: move}}
}

// A player who floods the table uses up only that seat's share of its memory. The others receive few extra
// events, and get the same replies as without the flood. The package documentation lists the limits.
func TestOnePlayerFillsOnlyHisOwn(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	rapid.Check(t, func(rt *rapid.T) {
		var rigs [2]*rig
		for i := range rigs {
			r := newRig(t, `{"turns":9,"limit_ms":100000000}`, 2).withClock(&tablepb.Clock{ReserveMs: 300})
			r.attachAll()
			rigs[i] = r
		}
		busy, quiet := rigs[0], rigs[1]
		told := func(r *rig, seat int) int { s := r.table.Message().GetSeats()[seat]; return len(s.GetEvents()) }
		before := told(busy, 1)
		accepted := len(busy.table.Message().GetEntries())
		away := 0
		for range rapid.IntRange(100, 1500).Draw(rt, "commands") {
			c := greedy(rt, busy, 11)
			if c.GetDetach() != nil { // the leader waits for ten seconds before it proposes this
				away++
			}
			busy.apply(c)
		}
		if n := told(busy, 1) - before; n > 40+20+3*away {
			rt.Errorf("the others were told %d events", n)
		}
		if n := len(busy.table.Message().GetEntries()) - accepted; n > 40+10+2*away {
			rt.Errorf("the record of the hand has grown by %d entries, the player was away %d times", n, away)
		}
		for player := uint64(12); player <= 14; player++ {
			for _, r := range rigs {
				r.want(r.apply(autoCommand(player, 1, wirepb.AutoPlay_AUTO_ON)), wirepb.Code_OK)
				r.want(r.apply(autoCommand(player, 2, wirepb.AutoPlay_AUTO_OFF)), wirepb.Code_OK)
				r.want(r.attach(player, 2, 0), wirepb.Code_OK)
			}
			a, b := busy.table.Message().GetSeats()[player-11], quiet.table.Message().GetSeats()[player-11]
			if a.GetSwitches() != b.GetSwitches() || a.GetPrompt().GetDueMs() != b.GetPrompt().GetDueMs() || a.GetTotal() != b.GetTotal() {
				rt.Errorf("player %d has %v, and %v where the other one is quiet", player, a, b)
			}
		}
	})
}

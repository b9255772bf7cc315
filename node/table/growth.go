package table

import (
	"bytes"
	"encoding/json"
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// The leader refuses a move that would take more than the seat's share of the state or of a view; see budget.WithinShare. Replicas
// only keep the sums, for the next leader.

// Growth is the budget.Load before and after a move. To is 0 if the move ends the hand, which needs no more room.
type Growth struct{ From, To int }

// Share is what the moves of a seat, and of the seat that has added least, have added to the open hand's budget.Load.
type Share struct {
	own, least int
	prompt     []byte
}

// Share returns the share of a seat with an open prompt.
func (t *Table) Share(i int) Share {
	least := slices.MinFunc(t.seats, func(a, b *seat) int { return int(a.grown) - int(b.grown) })
	share := Share{own: int(t.seats[i].grown), least: int(least.grown), prompt: t.seats[i].turn.payload}
	if len(t.seats) == 1 {
		share.least = budget.State
	}
	return share
}

// Charge adds a player's move to the share. It stores the new sum in the move's Outcome, or replaces that by a rejection.
func (s Share) Charge(o *tablepb.Outcome, move []byte, g Growth) *tablepb.Outcome {
	own := min(max(s.own+g.To-g.From, 0), g.To) // other steps may have removed what the seat has added
	lead := own - s.least
	if g.To <= g.From || budget.WithinShare(lead, g.To, false) || budget.WithinShare(lead, g.To, s.lists(move)) {
		o.Grown = uint32(own)
		return o
	}
	return &tablepb.Outcome{Base: o.GetBase(), Rejection: uint32(wirepb.Code_NOT_OFFERED), Detail: "the seat has used its share of the game's state"}
}

func (s Share) lists(move []byte) bool {
	var prompt struct{ Moves []json.RawMessage }
	move, err := game.CompactMove(move)
	if err != nil || json.Unmarshal(s.prompt, &prompt) != nil {
		return false
	}
	return slices.ContainsFunc(prompt.Moves, func(listed json.RawMessage) bool {
		listed, _ = game.CompactMove(listed)
		return bytes.Equal(listed, move)
	})
}

// load returns the budget.Load of a third-party Go game's hand, or else 0. It calls the game, and enforces the limits.
func (t *Table) load() int {
	h, is := t.ownHand().(interface{ Load(seats int) (int, error) })
	if !is {
		return 0
	}
	load, err := h.Load(len(t.seats))
	t.voidIfExceeded(err)
	return load
}

// nearlyFull reports whether the hand is closer to a size limit than one seat can bring it.
func (t *Table) nearlyFull() bool {
	load := t.load()
	if t.scriptedHand() != nil {
		load = t.trialTask(0).Load()
	}
	return load > budget.State-budget.State/32
}

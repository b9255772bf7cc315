package table

import (
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
)

// maxIdleHands is how many hands in a row an open-ended round plays without any player.
const maxIdleHands = 32

// carryover is what a round passes from hand to hand besides the totals. Its size does not depend on the number of hands.
type carryover struct {
	carried []byte // the last hand's game.Result.Carry, hidden from players; replaced, never modified

	// Only in an open-ended round:
	idleHands  uint32 // consecutive hands in which no player took part
	resignedIn uint32 // the hand of the newest resignation
}

// setup returns the game's input for the hand that is being dealt.
func (t *Table) setup(seed [32]byte) game.Setup {
	setup := game.Setup{Rules: t.rules, Seed: seed, Dealer: t.dealer, Version: t.version, Seats: len(t.seats), OldLimits: !t.Budgeted()}
	for _, s := range t.seats {
		setup.Totals = append(setup.Totals, s.total/int64(t.stake))
	}
	if t.policy.FullContract {
		setup.Data, setup.Untimed, setup.Late = t.data, t.policy.Untimed, t.policy.GameRule()
		for _, s := range t.seats {
			setup.Players = append(setup.Players, game.Player{
				ID: s.player, Name: s.name, Team: int(s.team), Data: s.data, Chair: int(s.stay.GetChair()), Inventory: t.inventories.of(s),
			})
		}
		setup.Origin = game.Origin(t.inventories.declared().GetOrigin())
	}
	if t.policy.Remembers {
		setup.Endings, setup.StrictMoves = t.policy.Endings, t.policy.StrictMoves
		setup.Hand, setup.Carried, setup.OpenSeats = int(t.hand), slices.Clone(t.carryover.carried), t.policy.Open != nil
	}
	return setup
}

// remember stores the value that an ended hand carries to the next one, and reports whether that hand was the last.
func (t *Table) remember(r game.Result) (last bool) {
	if !t.policy.Remembers {
		return false
	}
	t.meter.limit("the carried value", len(r.Carry), budget.Carry)
	t.carryover.carried = append([]byte(nil), r.Carry...)
	attends := func(s *seat) bool { return s.Attached && !s.Auto }
	mayIdle := t.policy.OpenEnded && t.policy.Open == nil && t.clock.People() > 0 // an open table deals to no absent player
	if mayIdle && !slices.ContainsFunc(t.seats, attends) {
		t.carryover.idleHands++
	} else {
		t.carryover.idleHands = 0
	}
	return r.EndsRound || t.carryover.idleHands >= maxIdleHands
}

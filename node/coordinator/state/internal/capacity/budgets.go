package capacity

import (
	"cmp"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/records"
)

// Budgets holds the leader's latest Headroom, and the backends' turns at its budgets. Snapshots share the messages and the list, so
// those are replaced and never modified. The zero value has no budget.
type Budgets struct {
	headroom *coordpb.Headroom
	turns    []*coordpb.BackendTurn // by game; only of budgets in headroom
}

// Headroom returns the headroom in force, or nil.
func (b *Budgets) Headroom() *coordpb.Headroom { return b.headroom }

// Set replaces the headroom.
func (b *Budgets) Set(h *coordpb.Headroom) {
	b.headroom = h
	b.turns = slices.DeleteFunc(slices.Clone(b.turns), func(t *coordpb.BackendTurn) bool { return b.of(t.Game) == nil })
}

// of returns the budget of a game, or with "" that of all games together. It may be nil.
func (b *Budgets) of(name string) *coordpb.Budget {
	return records.Find(b.headroom.GetBudgets(), func(one *coordpb.Budget) bool { return one.Game == name })
}

func (b *Budgets) turn(name string) *coordpb.BackendTurn {
	return records.Find(b.turns, func(t *coordpb.BackendTurn) bool { return t.Game == name })
}

func (b *Budgets) endTurn(name string) {
	b.turns = slices.DeleteFunc(slices.Clone(b.turns), func(t *coordpb.BackendTurn) bool { return t.Game == name })
}

func (b *Budgets) setTurn(name string, due bool) {
	b.endTurn(name)
	b.turns = append(b.turns, &coordpb.BackendTurn{Game: name, Due: due})
	slices.SortFunc(b.turns, func(x, y *coordpb.BackendTurn) int { return cmp.Compare(x.Game, y.Game) })
}

// TakeTurn reports whether a backend may exceed a full budget now. Waiting tickets get each table that becomes free before a backend
// can retry, so a refused backend may add one after each of theirs.
func (b *Budgets) TakeTurn(name string) bool {
	if b.turn(name).GetDue() {
		b.endTurn(name)
		return true
	}
	b.setTurn(name, false)
	return false
}

// Served records that waiting tickets have got a table of a game.
func (b *Budgets) Served(game string) {
	for _, name := range []string{"", game} {
		if t := b.turn(name); t != nil && !t.Due {
			b.setTurn(name, true)
		}
	}
}

// Save writes the budgets into a snapshot.
func (b *Budgets) Save(out *coordpb.Snapshot) { out.Headroom, out.BackendTurns = b.headroom, b.turns }

// Load is the inverse of Save.
func (b *Budgets) Load(in *coordpb.Snapshot) { b.headroom, b.turns = in.Headroom, in.BackendTurns }

package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// No player may use up a hand's record or its events, because that would void the round. Each of the two limits is therefore divided:
//
//   - An eighth is kept for the timeouts, bots and pauses that end a hand in which players can no longer move.
//   - Half of the rest is split evenly among the players, and no other seat can take a player's part.
//   - The other half goes to the seat that needs it first, so that one seat can make most of a hand's moves.

// allowance is a limit of a hand, with what the hand and each of its seats have used of it.
type allowance struct {
	limit, used int
	seats       []uint32
}

// shares is what each seat has used in the open hand. Its slices are nil until something is charged, and are changed in place.
type shares struct {
	bytes, events []uint32
	payer         uint32 // 1 + the seat whose move the game is reacting to; 0 = none
}

func loadShares(m *tablepb.Table) shares {
	return shares{slices.Clone(m.GetShareBytes()), slices.Clone(m.GetShareEvents()), m.GetSharePayer()}
}

// save is the inverse of loadShares.
func (s *shares) save(m *tablepb.Table) {
	m.ShareBytes, m.ShareEvents, m.SharePayer = slices.Clone(s.bytes), slices.Clone(s.events), s.payer
}

var errShareUsed = game.Errorf(wirepb.Code_NOT_OFFERED, "the seat has used its share of this hand's record")

// shared reports whether the open hand limits what each seat may use.
func (t *Table) shared() bool { return t.policy.Shares && t.enforced() && t.record.deal != nil }

// usage is an amount of a hand's record, in bytes, and of its events.
type usage struct{ bytes, events int }

// usage returns what the open hand has used.
func (t *Table) usage() usage { return usage{t.record.size(), int(t.supervision.used.events)} }

// allowances returns the open hand's use of its record, in bytes, and of its events.
func (t *Table) allowances() (bytes, events allowance) {
	used, seats := t.usage(), &t.supervision.used.shares
	return allowance{budget.Record, used.bytes, seats.bytes}, allowance{budget.Events, used.events, seats.events}
}

func (a allowance) usedBy(seat int) int {
	if seat >= len(a.seats) {
		return 0
	}
	return int(a.seats[seat])
}

// left returns how much of an allowance a player's seat may still use.
func (t *Table) left(a allowance, seat int) int {
	playable := a.limit - a.limit/8
	own := playable / 2 / t.clock.People()
	common := playable - a.used
	for i, s := range t.seats {
		if !s.Bot {
			common -= max(own-a.usedBy(i), 0)
		}
	}
	return max(own-a.usedBy(seat), 0) + max(common, 0)
}

// affords reports whether a player's seat may add one event, and an entry with a payload of the given size, to the hand.
func (t *Table) affords(seat, size int) bool {
	if !t.shared() {
		return true
	}
	bytes, events := t.allowances()
	return t.left(bytes, seat) >= entryBytes+size && t.left(events, seat) > 0
}

// admitReturn refuses to attach a seat that has used its share and keeps coming and going, because each return is recorded.
func (t *Table) admitReturn(i int, s *seat) error {
	if i == noSeat || s.Attached || s.released != 0 || s.comings < maxComings || t.affords(i, 0) {
		return nil
	}
	return game.Errorf(wirepb.Code_TOO_OFTEN, "the seat has used its share of this hand's record; attach again after the hand")
}

// notePayer makes a seat that has moved pay for the game's reaction.
func (t *Table) notePayer(seat int) {
	if t.shared() {
		t.supervision.used.shares.payer = uint32(seat) + 1
	}
}

// charge adds what a recorded command has used to the share of the seat that has caused it. A move also pays for the first steps
// after it, such as the bots' replies, up to a timeout.
func (t *Table) charge(c *tablepb.Command, before usage) {
	if !t.shared() {
		return
	}
	used := &t.supervision.used
	if int(used.idleSteps) > 1+len(t.seats) { // the move itself counts as one
		used.shares.payer = 0
	}
	seat := int(used.shares.payer) - 1
	switch c.GetBody().(type) {
	case *tablepb.Command_Move, *tablepb.Command_Attach, *tablepb.Command_Detach:
		seat = int(t.record.entries[len(t.record.entries)-1].GetSeat())
	}
	if seat < 0 || seat >= len(t.seats) {
		return
	}
	if len(used.shares.bytes) != len(t.seats) || len(used.shares.events) != len(t.seats) {
		used.shares.bytes, used.shares.events = make([]uint32, len(t.seats)), make([]uint32, len(t.seats))
	}
	after := t.usage()
	used.shares.bytes[seat] += uint32(after.bytes - before.bytes)
	used.shares.events[seat] += uint32(after.events - before.events)
}

// expelSpendthrift resigns the player that spendthrift names, and records that for replays, which enforce no limit.
func (t *Table) expelSpendthrift(cause Entry) {
	f := t.spendthrift()
	if f == nil {
		return
	}
	c := &tablepb.Command{Table: uint64(t.id), Body: &tablepb.Command_Forfeit{Forfeit: f}}
	t.cmd.outcome = nil
	t.perform(Entry{NowMS: cause.NowMS, Term: cause.Term, Command: c}, func() { t.expel(f) })
}

// spendthrift returns the player who is to resign because the hand is about to reach a limit, or nil. That is the player who has
// used the most, provided that the seat has nothing left. If there is none, the game is at fault.
func (t *Table) spendthrift() *linkpb.Forfeit {
	if !t.shared() || t.supervision.used.shares.bytes == nil {
		return nil
	}
	bytes, events := t.allowances()
	near := func(used, limit int) bool { return used > limit-limit/16 }
	if !near(bytes.used, bytes.limit) && !near(events.used, events.limit) && !near(int(t.supervision.used.idleSteps), budget.IdleSteps) {
		return nil
	}
	for _, a := range []allowance{bytes, events} {
		i := slices.Index(a.seats, slices.Max(a.seats))
		if s := t.seats[i]; !s.Bot && !s.Gone() && t.left(a, i) == 0 && !t.handOver() {
			return &linkpb.Forfeit{Player: uint64(s.player)}
		}
	}
	return nil
}

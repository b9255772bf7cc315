package table

import (
	"bytes"
	"encoding/json"
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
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

var errShareUsed = game.Errorf(wirepb.Code_NOT_OFFERED, "the seat has used its share of this hand's record")

// shared reports whether the open hand limits what each seat may use.
func (m *meter) shared() bool { return m.policy.Shares && m.enforced() && m.record.deal != nil }

// usage is an amount of a hand's record, in bytes, and of its events.
type usage struct{ bytes, events int }

// usage returns what the open hand has used.
func (m *meter) usage() usage { return usage{m.record.size(), int(m.events)} }

// allowances returns the open hand's use of its record, in bytes, and of its events.
func (m *meter) allowances() (bytes, events allowance) {
	used, seats := m.usage(), &m.shares
	return allowance{budget.Record, used.bytes, seats.bytes}, allowance{budget.Events, used.events, seats.events}
}

func (a allowance) usedBy(seat int) int {
	if seat >= len(a.seats) {
		return 0
	}
	return int(a.seats[seat])
}

// left returns how much of an allowance a player's seat may still use.
func (m *meter) left(a allowance, seat int) int {
	playable := a.limit - a.limit/8
	own := playable / 2 / m.clock.People()
	common := playable - a.used
	for i, s := range m.seats {
		if !s.Bot {
			common -= max(own-a.usedBy(i), 0)
		}
	}
	return max(own-a.usedBy(seat), 0) + max(common, 0)
}

// affords reports whether a player's seat may add one event, and an entry with a payload of the given size, to the hand.
func (m *meter) affords(seat, size int) bool {
	if !m.shared() {
		return true
	}
	bytes, events := m.allowances()
	return m.left(bytes, seat) >= entryBytes+size && m.left(events, seat) > 0
}

// admitReturn refuses to attach a seat that has used its share and keeps coming and going, because each return is recorded.
func (m *meter) admitReturn(i int, s *seat) error {
	if i == noSeat || s.Attached || s.released != 0 || s.comings < maxComings || m.affords(i, 0) {
		return nil
	}
	return game.Errorf(wirepb.Code_TOO_OFTEN, "the seat has used its share of this hand's record; attach again after the hand")
}

// notePayer makes a seat that has moved pay for the game's reaction.
func (m *meter) notePayer(seat int) {
	if m.shared() {
		m.shares.payer = uint32(seat) + 1
	}
}

// charge adds what a recorded command has used to the share of the seat that has caused it. A move also pays for the first steps
// after it, such as the bots' replies, up to a timeout.
func (m *meter) charge(c *tablepb.Command, before usage) {
	if !m.shared() {
		return
	}
	if int(m.idleSteps) > 1+len(m.seats) { // the move itself counts as one
		m.shares.payer = 0
	}
	seat := int(m.shares.payer) - 1
	switch c.GetBody().(type) {
	case *tablepb.Command_Move, *tablepb.Command_Attach, *tablepb.Command_Detach:
		seat = int(m.record.entries[len(m.record.entries)-1].GetSeat())
	}
	if seat < 0 || seat >= len(m.seats) {
		return
	}
	if len(m.shares.bytes) != len(m.seats) || len(m.shares.events) != len(m.seats) {
		m.shares.bytes, m.shares.events = make([]uint32, len(m.seats)), make([]uint32, len(m.seats))
	}
	after := m.usage()
	m.shares.bytes[seat] += uint32(after.bytes - before.bytes)
	m.shares.events[seat] += uint32(after.events - before.events)
}

// expelSpendthrift resigns the player that spendthrift names, and records that for replays, which enforce no limit.
func (t *Table) expelSpendthrift(cause Entry) {
	f := t.meter.spendthrift()
	if f == nil || t.handOver() {
		return
	}
	c := &tablepb.Command{Table: uint64(t.id), Body: &tablepb.Command_Forfeit{Forfeit: f}}
	t.cmd.outcome = nil
	t.perform(Entry{NowMS: cause.NowMS, Term: cause.Term, Command: c}, func() { t.expel(f) })
}

// spendthrift returns the player who is to resign because the hand is about to reach a limit, or nil. That is the player who has
// used the most, provided that the seat has nothing left. If there is none, the game is at fault.
func (m *meter) spendthrift() *linkpb.Forfeit {
	if !m.shared() || m.shares.bytes == nil {
		return nil
	}
	bytes, events := m.allowances()
	near := func(used, limit int) bool { return used > limit-limit/16 }
	if !near(bytes.used, bytes.limit) && !near(events.used, events.limit) && !near(int(m.idleSteps), budget.IdleSteps) {
		return nil
	}
	for _, a := range []allowance{bytes, events} {
		i := slices.Index(a.seats, slices.Max(a.seats))
		if s := m.seats[i]; !s.Bot && !s.Gone() && m.left(a, i) == 0 {
			return &linkpb.Forfeit{Player: uint64(s.player)}
		}
	}
	return nil
}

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
func (m *meter) load(own game.Hand) int {
	h, is := own.(interface{ Load(seats int) (int, error) })
	if !is {
		return 0
	}
	load, err := h.Load(len(m.seats))
	m.voidIfExceeded(err)
	return load
}

// nearlyFull reports whether the hand is closer to a size limit than one seat can bring it.
func (t *Table) nearlyFull() bool {
	load := t.meter.load(t.ownHand())
	if h := t.scriptedHand(); h != nil {
		load = h.Task(t.MatchID().String(), script.Action{Op: script.Bot}, nil).Load()
	}
	return load > budget.State-budget.State/32
}

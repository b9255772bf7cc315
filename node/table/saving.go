package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// A correspondence match counts its changes and keeps its new turns until a Saved command says that the database has them.
// Both are replicated, so the next leader continues where the last one stopped.

const (
	// maxUnsavedTurns bounds the turns that a match keeps during a database outage. The oldest go first, but never a seat's latest
	// prompt or draw offer.
	maxUnsavedTurns = 256
	// restoredChanges is added to the change count at a restore. It exceeds what the lost table can have counted after its checkpoint.
	restoredChanges = 1 << 32
	// skippedChanges is added to the change count at a Void. It exceeds the changes that a replica can have missed during quarantine.
	skippedChanges = 1 << 30
)

// saving is the extra state of a correspondence match: its identity, which of its changes the database has, and whether it is
// paused or restored. Saved never exceeds Changes, and Turns are those after Saved.
type saving struct {
	state *tablepb.Correspondence // nil = a live table; changed in place, so messages get a copy
}

// Unsaved reports whether the table is a correspondence match that has changed since its last stored checkpoint.
func (t *Table) Unsaved() bool { return t.saving.state.GetChanges() != t.saving.state.GetSaved() }

// Changes returns the numbers of a correspondence match's latest change and of its latest saved one.
func (t *Table) Changes() (latest, saved uint64) {
	return t.saving.state.GetChanges(), t.saving.state.GetSaved()
}

// milestone is the part of a table whose change needs a checkpoint, whichever command has caused it.
type milestone struct {
	phase  tablepb.Phase
	hand   uint32
	moves  uint64
	paused bool
	offer  bool                  // a draw offer is open, and the policy announces offers
	added  uint64                // time added by operators, in ms
	turns  [game.MaxSeats]uint64 // by seat: the id of the player's current turn, from Table.awaited; 0 = none
}

func (t *Table) milestone() milestone {
	m := milestone{phase: t.phase, hand: t.hand, paused: t.showsPause(), added: t.saving.state.GetClocks().GetAddedMs()}
	m.offer = t.policy.TracksPresence && len(t.offers.draw) > 0
	for i, s := range t.seats {
		m.moves += s.number
		m.turns[i], _ = t.awaited(i)
	}
	return m
}

// awaited returns an id for a player's turn, and its end in the match's own time. Both are 0 if the table does not wait for the player.
// An optional prompt counts as a turn only during a timed phase, and all optional prompts of one phase share an id.
func (t *Table) awaited(seat int) (turn, ends uint64) {
	switch s, phase := t.seats[seat], &t.clock.Phase; {
	case s.Bot || s.Gone() || s.Prompt.Number == 0:
	case s.Prompt.Required():
		return s.Prompt.Number, t.clock.Deadline(seat)
	case phase.Due != 0:
		return 1<<63 | uint64(phase.Serial), phase.Opened + uint64(phase.Limit)
	}
	return 0, 0
}

// applyToMatch applies a command to a correspondence match, and counts it if it needs a checkpoint.
func (t *Table) applyToMatch(e Entry) Output {
	if saved := e.Command.GetSaved(); saved != nil { // Saved applies even in quarantine, and needs no new checksum
		t.saving.saved(saved.GetChanges())
		return Output{}
	}
	if thaw := e.Command.GetThaw(); thaw != nil { // like Saved, it applies in quarantine and needs no new checksum
		t.thaw(thaw.GetFrozenMs())
		return Output{}
	}
	e.NowMS = t.matchTime(e.NowMS)
	before := t.milestone()
	if c := e.Command.GetClocks(); !c.GetFresh() && c.GetOrders().GetRevision() > t.Revision()+1 {
		before.paused = true // the skipped revisions may include a whole pause, which has moved the deadlines
	}
	out := t.apply(e)
	switch e.Command.GetBody().(type) {
	case *tablepb.Command_Void: // all replicas now have the leader's copy
		t.saving.state.Changes += skippedChanges
		return out
	case *tablepb.Command_Check:
		return out
	case *tablepb.Command_Settled:
		if t.phase == tablepb.Phase_ENDED { // needs no checkpoint: after a restore, settling the last hand again has no effect
			return out
		}
	}
	changed := out.changed || t.milestone() != before
	if changed && before.phase < tablepb.Phase_ENDED && !t.Quarantined() {
		t.countChange(before)
	}
	return out
}

// countChange marks the match as unsaved, and records the turns and the draw offer that are new compared to before. After added time
// or the end of a pause, it records the turns of required prompts again, with the same numbers.
func (t *Table) countChange(before milestone) {
	t.saving.state.Changes++
	resumed := before.paused && !t.showsPause()
	moved := resumed || before.added != t.saving.state.GetClocks().GetAddedMs()
	offered := !before.offer && t.milestone().offer
	for i, s := range t.seats {
		if offered && t.drawAwaits(i) {
			by := t.seats[t.offers.draw[0]].player
			t.saving.addTurn(&tablepb.TurnStart{Seat: uint32(i), Prompt: s.stream.last(), Hand: t.hand, OfferedBy: uint64(by)})
		}
		turn, ends := t.awaited(i)
		repeated := s.Prompt.Required() && moved
		known := turn == before.turns[i] && !repeated
		if turn == 0 || known {
			continue
		}
		if s.Prompt.Optional { // identify the turn by the latest event instead, because the prompt may be older than the phase
			turn = s.stream.last()
		}
		t.saving.addTurn(&tablepb.TurnStart{Seat: uint32(i), Prompt: turn, Hand: t.hand, DueMs: ends})
	}
}

// addTurn notes a turn that has begun with the latest change.
func (s saving) addTurn(turn *tablepb.TurnStart) {
	m := s.state
	turn.Changes = m.Changes
	m.Turns = append(m.Turns, turn)
	for i := 0; len(m.Turns) > maxUnsavedTurns; {
		old := m.Turns[i]
		replaces := func(later *tablepb.TurnStart) bool {
			return later.Seat == old.Seat && (later.OfferedBy == 0) == (old.OfferedBy == 0)
		}
		if slices.ContainsFunc(m.Turns[i+1:], replaces) {
			m.Turns = slices.Concat(m.Turns[:i], m.Turns[i+1:])
		} else {
			i++
		}
	}
}

// saved applies a Saved command.
func (s saving) saved(changes uint64) {
	m := s.state
	m.Saved = max(m.Saved, min(changes, m.Changes))
	var left []*tablepb.TurnStart
	for _, turn := range m.Turns {
		if turn.GetChanges() > m.Saved {
			left = append(left, turn)
		}
	}
	m.Turns = left
}

// UnsavedTurns returns the turns that began after the change with the given number and are not saved, oldest first.
func (t *Table) UnsavedTurns(after uint64, now Moment) (turns []store.Turn) {
	for _, turn := range t.saving.state.GetTurns() {
		if turn.GetChanges() > after {
			turns = append(turns, store.Turn{
				Match: t.MatchID(), Table: t.id, Game: t.game.Name(), Queue: t.queue, BackendKey: t.key, Hand: turn.GetHand(),
				Seat: int(turn.GetSeat()), Player: t.seats[turn.GetSeat()].player, Prompt: turn.GetPrompt(), Deadline: t.matchMoment(now).at(turn.GetDueMs()),
				OfferedBy: game.PlayerID(turn.GetOfferedBy()),
			})
		}
	}
	return turns
}

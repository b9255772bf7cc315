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

// match is the extra state of a correspondence match: its identity, its own time, which of its changes the database has, and whether it is
// paused or restored. Saved never exceeds Changes, and Turns are those after Saved.
type match struct {
	facts
	state *tablepb.Correspondence // nil = a live table; changed in place, so messages get a copy
}

// Unsaved reports whether the table is a correspondence match that has changed since its last stored checkpoint.
func (t *Table) Unsaved() bool { return t.match.state.GetChanges() != t.match.state.GetSaved() }

// Changes returns the numbers of a correspondence match's latest change and of its latest saved one.
func (t *Table) Changes() (latest, saved uint64) {
	return t.match.state.GetChanges(), t.match.state.GetSaved()
}

// milestone is the part of a table whose change needs a checkpoint, whichever command has caused it.
type milestone struct {
	phase  tablepb.Phase
	hand   uint32
	moves  uint64
	paused bool
	offer  bool                  // a draw offer is open, and the policy announces offers
	added  uint64                // time added by operators, in ms
	turns  [game.MaxSeats]uint64 // by seat: the id of the player's current turn, from clocks.awaited; 0 = none
}

func (t *Table) milestone() milestone {
	m := milestone{phase: t.phase, hand: t.hand, paused: t.match.showsPause(), added: t.match.state.GetClocks().GetAddedMs()}
	m.offer = t.policy.TracksPresence && len(t.offers.draw) > 0
	for i, s := range t.seats {
		m.moves += s.number
		m.turns[i], _ = t.clock.awaited(i)
	}
	return m
}

// applyToMatch applies a command to a correspondence match, and counts it if it needs a checkpoint.
func (t *Table) applyToMatch(e Entry) Output {
	if saved := e.Command.GetSaved(); saved != nil { // Saved applies even in quarantine, and needs no new checksum
		t.match.saved(saved.GetChanges())
		return Output{}
	}
	if thaw := e.Command.GetThaw(); thaw != nil { // like Saved, it applies in quarantine and needs no new checksum
		t.match.state.ClockOffsetMs -= int64(thaw.GetFrozenMs()) // the match's time omits a transfer's freeze
		return Output{}
	}
	e.NowMS = t.match.matchTime(e.NowMS)
	before := t.milestone()
	if c := e.Command.GetClocks(); !c.GetFresh() && c.GetOrders().GetRevision() > t.Revision()+1 {
		before.paused = true // the skipped revisions may include a whole pause, which has moved the deadlines
	}
	out := t.apply(e)
	switch e.Command.GetBody().(type) {
	case *tablepb.Command_Void: // all replicas now have the leader's copy
		t.match.state.Changes += skippedChanges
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
	t.match.state.Changes++
	resumed := before.paused && !t.match.showsPause()
	moved := resumed || before.added != t.match.state.GetClocks().GetAddedMs()
	offered := !before.offer && t.milestone().offer
	for i, s := range t.seats {
		if offered && t.offers.drawAwaits(i) {
			by := t.seats[t.offers.draw[0]].player
			t.match.addTurn(&tablepb.TurnStart{Seat: uint32(i), Prompt: s.stream.last(), Hand: t.hand, OfferedBy: uint64(by)})
		}
		turn, ends := t.clock.awaited(i)
		repeated := s.Prompt.Required() && moved
		known := turn == before.turns[i] && !repeated
		if turn == 0 || known {
			continue
		}
		if s.Prompt.Optional { // identify the turn by the latest event instead, because the prompt may be older than the phase
			turn = s.stream.last()
		}
		t.match.addTurn(&tablepb.TurnStart{Seat: uint32(i), Prompt: turn, Hand: t.hand, DueMs: ends})
	}
}

// addTurn notes a turn that has begun with the latest change.
func (mt *match) addTurn(turn *tablepb.TurnStart) {
	turn.Changes = mt.state.Changes
	mt.state.Turns = append(mt.state.Turns, turn)
	for i := 0; len(mt.state.Turns) > maxUnsavedTurns; {
		old := mt.state.Turns[i]
		replaces := func(later *tablepb.TurnStart) bool {
			return later.Seat == old.Seat && (later.OfferedBy == 0) == (old.OfferedBy == 0)
		}
		if slices.ContainsFunc(mt.state.Turns[i+1:], replaces) {
			mt.state.Turns = slices.Concat(mt.state.Turns[:i], mt.state.Turns[i+1:])
		} else {
			i++
		}
	}
}

// saved applies a Saved command.
func (mt *match) saved(changes uint64) {
	mt.state.Saved = max(mt.state.Saved, min(changes, mt.state.Changes))
	var left []*tablepb.TurnStart
	for _, turn := range mt.state.Turns {
		if turn.GetChanges() > mt.state.Saved {
			left = append(left, turn)
		}
	}
	mt.state.Turns = left
}

// UnsavedTurns returns the turns that began after the change with the given number and are not saved, oldest first.
func (t *Table) UnsavedTurns(after uint64, now Moment) (turns []store.Turn) {
	for _, turn := range t.match.state.GetTurns() {
		if turn.GetChanges() > after {
			turns = append(turns, store.Turn{
				Match: t.MatchID(), Table: t.id, Game: t.game.Name(), Queue: t.queue, BackendKey: t.key, Hand: turn.GetHand(),
				Seat: int(turn.GetSeat()), Player: t.seats[turn.GetSeat()].player, Prompt: turn.GetPrompt(), Deadline: t.match.moment(now).at(turn.GetDueMs()),
				OfferedBy: game.PlayerID(turn.GetOfferedBy()),
			})
		}
	}
	return turns
}

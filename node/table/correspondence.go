package table

import (
	"slices"
	"time"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// A correspondence match sleeps for days between its moves. Visits and leader changes leave no trace in its events or its record, and
// only a missed deadline acts for a player.

// maxAbsence bounds the turn time that a seat may let pass without a move. Beyond it the seat resigns, because a game's own timeouts
// could keep a forgotten match open for years.
const maxAbsence = 90 * 24 * time.Hour

// Correspondence reports whether the table is a correspondence match.
func (t *Table) Correspondence() bool { return t.match != nil }

// MatchID returns the id of a correspondence match's first table. At a live table it is the table's id.
func (t *Table) MatchID() game.TableID {
	if t.match == nil {
		return t.id
	}
	return game.TableID(t.match.GetMatch())
}

// beginMatch makes a new table a correspondence match, if its clock says so.
func (t *Table) beginMatch(spec *linkpb.CreateTable) error {
	c := t.settings()
	if !c.GetCorrespondence() {
		return nil
	}
	longest := time.Duration(max(c.GetTurnMs(), c.GetReserveMs(), c.GetIncrementMs())) * time.Millisecond
	if c.GetUntimed() || c.GetTurnMs() == 0 || longest > game.MaxCorrespondenceTurn {
		return game.Errorf(wirepb.Code_BAD_REQUEST, "a correspondence match must be timed, with a turn, reserve and increment of at most 14 days each")
	}
	t.match = &tablepb.Correspondence{Match: uint64(t.id), Owner: spec.GetOwner()}
	return nil
}

// Deadline returns the log time at which a seat's required prompt ends, or for game.Public the public turn. A phase may end either
// earlier. It is 0 if there is none, and while the match is paused.
func (t *Table) Deadline(seat int) uint64 {
	if t.Paused() {
		return 0
	}
	return t.clock.Deadline(seat)
}

// Asleep reports whether the table is a correspondence match that needs nothing from a leader before its next deadline or command.
func (t *Table) Asleep() bool {
	if t.match == nil || t.Over() || len(t.pending) > 0 || t.quarantine != nil {
		return false
	}
	if slices.ContainsFunc(t.seats, func(s *seat) bool { return s.Attached || s.Resigned != 0 && s.released == 0 }) {
		return false
	}
	return t.Paused() || !t.Waiting() && !slices.ContainsFunc(t.seats, (*seat).Thinks)
}

// resignLate resigns the players among the late seats of a correspondence match, unless the game's own timeout is to act for them. It
// reports whether a seat has resigned.
func (t *Table) resignLate(late []int) bool {
	if t.match == nil {
		return false
	}
	return t.resignAll(slices.DeleteFunc(slices.Clone(late), func(i int) bool {
		s := t.seats[i]
		return s.Bot || s.Resigned != 0 || !t.clock.Traits.NoTimeout && !t.absent(i)
	}))
}

// missPhase counts the prompts that a phase of a correspondence match is about to end as missed turns. If players have been
// absent for too long, it resigns them instead and reports true. Optional prompts resign players only if all prompted ones are absent.
func (t *Table) missPhase() bool {
	if t.match == nil {
		return false
	}
	var prompted []int
	for i, s := range t.seats {
		if !s.Bot && s.Resigned == 0 && s.Prompt.Number != 0 {
			prompted = append(prompted, i)
		}
	}
	attended := slices.ContainsFunc(prompted, func(i int) bool { return !t.absent(i) })
	if t.resignAll(slices.DeleteFunc(slices.Clone(prompted), func(i int) bool { return !t.absent(i) || attended && t.seats[i].Prompt.Optional })) {
		return true
	}
	for _, i := range prompted {
		t.clock.Missed(i, false) // a match has no auto-play to start
	}
	return false
}

// absent reports whether a seat's missed turns in a row add up to maxAbsence.
func (t *Table) absent(seat int) bool {
	return int64(t.seats[seat].Unattended) >= maxAbsence.Milliseconds()/int64(t.settings().GetTurnMs())
}

// resignAll resigns late seats together, and reports whether there are any.
func (t *Table) resignAll(late []int) bool {
	if len(late) > 0 {
		t.giveUp(wirepb.AutoPlayChanged_TIMEOUTS, late...)
		t.clock.Visit(t.now)
	}
	return len(late) > 0
}

// compact frees the memory that a correspondence match does not need. A player who attaches gets a snapshot instead of events.
func (t *Table) compact() {
	if t.match == nil || t.secret == nil { // a replay keeps its events
		return
	}
	for _, s := range t.seats {
		if !s.Attached {
			s.stream.forget()
		}
	}
	t.record.pack()
}

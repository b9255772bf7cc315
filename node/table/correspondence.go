package table

import (
	"slices"

	"teahouse/pkg/game"
)

// A correspondence match sleeps for days between its moves. Attaching, detaching and leader changes add nothing to its events or
// its record, and the table acts for a player only after a missed deadline.

// Correspondence reports whether the table is a correspondence match.
func (t *terms) Correspondence() bool { return t.isMatch }

// MatchID returns the id of a correspondence match's first table. At a live table it is the table's id.
func (t *terms) MatchID() game.TableID { return t.matchID }

// Deadline returns the log time at which a seat's required prompt ends (for game.Public, the public turn), or the end of the timed
// phase if that is earlier. It is 0 if there is no deadline, and while the match is paused.
func (t *Table) Deadline(seat int) uint64 {
	if t.Paused() {
		return 0
	}
	return t.match.logTime(t.clock.Deadline(seat))
}

// Asleep reports whether the table is a correspondence match that needs nothing from a leader before its next deadline or command.
func (t *Table) Asleep() bool {
	if !t.policy.Sleeps || t.Over() || len(t.pending.list) > 0 || t.Quarantined() || t.LacksInventories() {
		return false
	}
	if slices.ContainsFunc(t.seats, func(s *seat) bool {
		unreleased := s.Gone() && s.released == 0
		return s.Attached || unreleased
	}) {
		return false
	}
	return t.Paused() || !t.Waiting() && !slices.ContainsFunc(t.seats, (*seat).Thinks)
}

// missPhase is called when a phase of a correspondence match expires, and counts its open prompts as missed turns. If players have
// been absent for too long, it resigns them or aborts the match instead, and returns true. An optional prompt resigns a player only
// if all prompted players are absent.
func (t *Table) missPhase() bool {
	if t.policy.MaxMissed == 0 {
		return false
	}
	var prompted, late []int
	for i, s := range t.seats {
		if !s.Bot && !s.Gone() && s.Finished == 0 && s.Prompt.Number != 0 {
			prompted = append(prompted, i)
		}
		if s.Prompt.Required() {
			late = append(late, i)
		}
	}
	if t.abortUnplayed(late...) {
		return true
	}
	attended := slices.ContainsFunc(prompted, func(i int) bool { return !t.clock.Absent(i) })
	if t.resignLate(prompted, func(i int) bool {
		excused := attended && t.seats[i].Prompt.Optional
		return t.clock.Absent(i) && !excused
	}) {
		return true
	}
	for _, i := range prompted {
		t.clock.Missed(i, false) // a match has no auto-play to start
	}
	return false
}

// compact frees the memory that a correspondence match does not need. A player who attaches gets a snapshot instead of events.
func (t *Table) compact() {
	if !t.policy.Sleeps || t.secret == nil { // a replay keeps its events
		return
	}
	for _, s := range t.seats {
		if !s.Attached {
			s.stream.forget()
		}
	}
	if !t.spectators.watching { // they read the entries
		t.record.pack()
	}
}

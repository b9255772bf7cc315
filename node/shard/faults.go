package shard

import (
	"maps"
	"slices"
	"time"

	"teahouse/node/shard/state"
	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// checkEvery is the longest that a change waits for its checksum, at a table whose replicas compare checksums. A finished hand gets one
// at once.
const checkEvery = 200 * time.Millisecond

// inspectLocked runs f, which calls the game of t outside a command. The caller holds mu.
func (s *Shard) inspectLocked(t *table.Table, f func() error) (err error) {
	if t.Quarantined() || !s.state.Inspect(t, func() { err = f() }) {
		s.reportFaultsLocked()
		return game.Errorf(wirepb.Code_INTERNAL, "the game failed at this table")
	}
	return err
}

// reportFaultsLocked logs the state's new faults and passes their tables to the leader's loop. The caller holds mu.
func (s *Shard) reportFaultsLocked() {
	for _, f := range s.state.Faults() {
		if f.Diverged && !f.Incompatible { // an incompatible release has its own alerts
			s.diverged.Add(1)
		}
		if facts, _, _ := s.state.Describe(f.Table); f.Incompatible && facts.Match {
			s.faultLog.held = append(s.faultLog.held, f)
			s.known.checks.signal()
		} else {
			s.logFault(f)
		}
		if s.pushing != 0 {
			s.touched = append(s.touched, f.Table)
			_ = s.put(item{after: func(*leadership) {}}) // wakes the loop; the next leader finds the table by itself
		}
	}
}

// faultsPerMinute limits the faults that a replica logs, because a broken release fails on every match.
const faultsPerMinute = 10

// faultLog counts the faults of the current minute.
type faultLog struct {
	since time.Time
	count int
	held  []state.Fault // matches that this build cannot continue; see holdFaultsFor
}

// holdFaultsFor delays the log message about a match that this build cannot continue: the replica may be replaying its Raft log, and a
// later entry may end the match.
const holdFaultsFor = 2 * time.Second

func (s *Shard) holdsFaults() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.faultLog.held) > 0
}

// logHeldFaults logs the held faults of the matches that are still open.
func (s *Shard) logHeldFaults() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.faultLog.held {
		if facts, _, there := s.state.Describe(f.Table); there && !facts.Over {
			s.logFault(f)
		}
	}
	s.faultLog.held = nil
}

// logFault logs a fault, subject to faultsPerMinute. The caller holds mu.
func (s *Shard) logFault(f state.Fault) {
	if now := s.cfg.Now(); now.Sub(s.faultLog.since) >= time.Minute {
		s.faultLog.since, s.faultLog.count = now, 0
	}
	s.faultLog.count++
	about := []any{"game", f.Game, "table", f.Table.String(), "why", f.Why}
	switch {
	case s.faultLog.count > faultsPerMinute:
	case f.Incompatible:
		s.cfg.Logger.Error("this build cannot continue a table of its game; roll back, or deploy a corrected release", about...)
	case f.Diverged:
		s.cfg.Logger.Error("ALARM: a table differs from the leader's", about...)
	default:
		s.cfg.Logger.Error("game failed; table quarantined", about...)
	}
}

// supervision is the leader's record of the tables that need a Check or a Void.
type supervision struct {
	changed map[game.TableID]bool // checked tables that have changed since their last Check
	voiding map[game.TableID]bool // a Void is queued, or is waiting for the cluster level or another leader
	armed   bool                  // a timer will set due
	due     bool                  // the next batch checks all of changed

	unplayableSince time.Time // when known.unpaused became non-empty; zero = it is empty
	warned          []string  // the games that warnStranded has logged
}

// supervise notes what a touched table needs, and reports whether the table is running. The caller holds Shard.mu.
func (l *leadership) supervise(t *table.Table) (running bool) {
	id, v := t.ID(), &l.supervision
	switch {
	case t.Quarantined() && v.voiding[id]:
	case t.Stalled(): // a stalled match is not voided; see pauseUnplayable
	case t.Correspondence() && t.Scripted() && !t.Quarantined(): // a match whose script is missing is paused, not withdrawn
	case !v.voiding[id] && lacks(l.s.cfg.Games, state.FactsOf(t)):
		l.voidUnplayable(t)
	case t.Quarantined():
		v.voiding[id] = true
		l.command(t.Voiding(), func(*leadership) { delete(v.voiding, id) })
	case t.Changed():
		v.changed[id] = true
		if !v.armed {
			v.armed = true
			l.after(checkEvery, func() { v.armed, v.due = false, true })
		}
	}
	return !t.Quarantined()
}

// queueChecks puts the checks that are due in front of the leader's other commands: a checksum holds only until the
// table's next command. The caller holds Shard.mu.
func (l *leadership) queueChecks() {
	v := &l.supervision
	due := v.due
	if v.due = false; len(v.changed) == 0 {
		return
	}
	others := l.commands
	l.commands = nil
	for _, id := range slices.Sorted(maps.Keys(v.changed)) {
		t := l.s.state.Decoded(id)
		if t != nil && !due && !t.Unconfirmed() {
			continue
		}
		delete(v.changed, id)
		if t != nil && t.Changed() {
			var applied func(*leadership)
			if t.Unconfirmed() {
				applied = func(l *leadership) { l.announceCommit(id) }
			}
			_ = l.s.inspectLocked(t, func() error { l.command(t.Checking(), applied); return nil }) // a failure quarantines the table
		}
	}
	l.commands = append(l.commands, others...)
}

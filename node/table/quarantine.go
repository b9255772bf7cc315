package table

import (
	"cmp"
	"slices"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A replica quarantines a table when it finds a fault that other replicas may not have seen: a call that timed out, a
// panic outside a command, or a state that differs from the leader's. The table then runs no game code and accepts no
// commands on this replica. Nothing is decided until a leader with such a table proposes Void, or Pause for a match.

// Fault is a problem that this replica has found at a table, for the operator's log.
type Fault struct {
	Why      string
	Diverged bool // the leader's table has a different state
	// Incompatible means that this build cannot continue what an earlier one has played.
	Incompatible bool
}

// Quarantined reports whether this replica has stopped running the table.
func (t *Table) Quarantined() bool { return t.supervision.quarantine != nil }

// TakeFault returns and clears the newest fault; nil = there is none.
func (t *Table) TakeFault() *Fault {
	f := t.supervision.fault
	t.supervision.fault = nil
	return f
}

// Inspect runs f, which may call the game but must not change the table. If the game panics or hangs, the table is
// quarantined and Inspect returns false.
func (t *Table) Inspect(f func()) (ok bool) {
	defer func() {
		if p := recover(); p != nil {
			t.quarantineAfterFault(describe(p))
		}
	}()
	f()
	return true
}

// readRules calls g.Rules for a new table. A timeout must not refuse the table on one replica only, so then the rules
// are taken as they are and the caller quarantines the table.
func readRules(g game.Game, overrides []byte) (rules []byte, hang *panics.Hang, err error) {
	defer func() {
		if p := recover(); p != nil {
			if hang, _ = p.(*panics.Hang); hang == nil {
				panic(p)
			}
			rules = overrides
		}
	}()
	rules, err = g.Rules(overrides)
	return rules, nil, err
}

// rejectedSnapshot replaces the game's error, whose text may reveal hidden state.
const rejectedSnapshot = "Restore rejected the game's own snapshot"

// rejectedState is like rejectedSnapshot, for a snapshot that another build has written.
const rejectedState = "this build cannot read the stored state, as after a change to a field's type"

// restorePlay restores the hand. If the game fails at that, a checked table is quarantined, so that the shard's other
// tables still run.
func (t *Table) restorePlay(snapshot []byte, rejected string) error {
	err := panics.Try(func() (err error) {
		t.play, err = t.game.Restore(snapshot)
		if err == nil {
			t.recallPrompts()
		}
		return err
	})
	if err == nil || !t.Checked() {
		return err
	}
	if _, panicked := err.(*panics.Panic); panicked {
		t.quarantineAfterFault("Restore " + err.Error())
	} else {
		t.quarantineAfterFault(rejected)
	}
	return nil
}

// describe turns a recovered panic value into text for the operator. Call it in the deferred function.
func describe(p any) string {
	switch v := p.(type) {
	case brokenGame:
		return string(v)
	case overLimit:
		return "the game exceeded a limit: " + string(v)
	case *panics.Hang:
		return v.What
	}
	return "panicked with " + panics.Describe(p)
}

// quarantineAfterFault quarantines the table because its game failed. A round that has ended only loses its last view.
func (t *Table) quarantineAfterFault(why string) {
	t.supervision.fault = &Fault{Why: why}
	t.play = nil
	if t.phase < tablepb.Phase_ENDED && !t.Quarantined() {
		t.enterQuarantine(why)
	}
}

// diverge quarantines the table because it differs from the leader's.
func (t *Table) diverge(why string) {
	if t.supervision.quarantine.GetDiverged() {
		return
	}
	t.supervision.fault = &Fault{Why: why, Diverged: true}
	t.enterQuarantine(why)
	t.supervision.quarantine.Diverged = true
}

func (t *Table) enterQuarantine(why string) {
	if !t.Quarantined() {
		t.supervision.found, t.supervision.suspended = true, t.Paused()
	}
	t.supervision.quarantine = &tablepb.Quarantine{Why: []byte(why), Incompatible: t.supervision.quarantine.GetIncompatible()}
	t.play, t.record, t.spectators, t.clock.Turn = nil, record{}, spectators{}, clock.Turn{}
	t.clock.Stop()
	t.events.forget() // keeps Void small
}

// supervise handles the commands that concern the replicas rather than the game, and all commands of a quarantined
// table. It reports whether it has handled c.
func (t *Table) supervise(c *tablepb.Command) (done bool) {
	if t.Stalled() && t.followStalled(c) {
		return true
	}
	switch b := c.GetBody().(type) {
	case *tablepb.Command_Void:
		t.applyVoid(b.Void.GetTable())
		t.cmd.reply(nil, nil)
		return true
	case *tablepb.Command_Check:
		t.verify(b.Check)
		return true
	case *tablepb.Command_Freed:
		if b.Freed.GetPlayer() != 0 {
			break
		}
		if t.Checked() && t.phase < tablepb.Phase_ENDED && !t.supervision.following() {
			t.diverge("the leader has ended a round that is still open on this replica")
		}
		if t.Quarantined() {
			t.phase, t.pending.list = tablepb.Phase_GONE, nil
			return true
		}
	}
	if t.supervision.following() {
		t.follow(c)
	}
	if t.Quarantined() {
		t.cmd.refuseQuarantined(c)
		return true
	}
	if t.Checked() {
		t.supervision.commands++
	}
	return false
}

// refuseQuarantined answers with a code that clients retry: by then the table is voided or paused.
func (cmd *command) refuseQuarantined(c *tablepb.Command) {
	if answers(c) {
		cmd.reply(nil, game.Errorf(wirepb.Code_TABLE_UNAVAILABLE, "this node cannot run the table's game"))
	}
}

// Voiding returns the command with which a leader voids its quarantined table.
func (t *Table) Voiding() *tablepb.Command {
	m := t.Message()
	if t.Pinned() || t.Budgeted() {
		m.Pending = packArchives(m.Pending, 0)
	}
	if t.Unplayable() || t.Stalled() { // this copy is behind the clients, which must attach again and get a snapshot
		m.Reason = cmp.Or(m.Reason, Withdrawn)
		for _, s := range streamsOf(m) {
			s.Dropped += skippedEvents
			s.Attached, s.Gateway, s.Session = false, "", 0
		}
	}
	return &tablepb.Command{Table: uint64(t.id), Body: &tablepb.Command_Void{Void: &tablepb.Void{Table: m}}}
}

// applyVoid replaces the table with the leader's quarantined copy and voids it. All replicas are equal afterwards, whatever
// each of them had computed.
func (t *Table) applyVoid(m *tablepb.Table) {
	q := m.GetQuarantine()
	if q == nil || !t.replace(m) {
		return // ignore a command that Voiding cannot have made
	}
	t.supervision.quarantine = nil
	switch {
	case q.GetFollowing():
	case q.GetDiverged():
		t.discardAfter(t.supervision.confirmed)
	case t.voided: // the game has failed again at an already voided table, so its remaining results cannot be settled
		t.discardAfter(0)
	}
	t.void(string(q.GetWhy()))
	rolledBack := q.GetFollowing() && q.GetIncompatible() == 0
	if byOperator := t.Recoverable() && m.GetReason() != ""; rolledBack || byOperator { // neither case is a fault of the game
		t.cmd.out.Void, t.cmd.out.Ended = "", t.cmd.out.Void
	}
	t.endRound()
}

// discardAfter drops the unsettled results of the hands after the given one.
func (t *Table) discardAfter(hand uint32) {
	t.pending.list = slices.DeleteFunc(slices.Clone(t.pending.list), func(p *tablepb.Pending) bool {
		if p.GetHand() <= hand {
			return false
		}
		t.results.fixedPlaces = nil
		for i, score := range p.GetScores() {
			if t.roster != nil {
				t.roster.undo(p.GetSeats()[i].GetStay().GetNumber(), score)
			} else {
				t.seats[i].total -= score
			}
		}
		return true
	})
}

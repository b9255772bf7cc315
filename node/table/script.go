package table

import (
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// A table of a scripted game runs no rules. The leader asks a worker and attaches the Outcome to a Move, Bot or Step.

const (
	// maxFailures is how often in a row a pending action may fail before that voids the table.
	maxFailures = 3
	// maxRecorded bounds the bytes that a hand's positions add to its archive, unless the table is budgeted.
	maxRecorded = 2 << 20
	// entryBytes is about what an entry takes in an archive besides its move and position.
	entryBytes = 64
	// maxStreamed bounds the bytes of views and prompts that the seats' streams keep, unless the table is budgeted.
	// A client that is further behind gets a snapshot.
	maxStreamed = 8 << 20
)

// scriptUse is what a scripted hand has used of maxFailures, maxRecorded and maxStreamed.
type scriptUse struct{ failures, recorded, streamed uint32 }

// errStale answers a command whose outcome was computed from another position. Clients retry.
var errStale = game.Errorf(wirepb.Code_TABLE_UNAVAILABLE, "the table has changed meanwhile")

// errNeedsRules refuses a use of a scripted game's archive that would have to run the script.
var errNeedsRules = game.Errorf(wirepb.Code_NOT_FOUND, "a hand of a scripted game can only be watched")

// Scripted reports whether the table's rules run in a worker.
func (t *terms) Scripted() bool {
	_, is := t.game.(*script.Game)
	return is
}

// QueueBuild returns the script's build at an open table that a queue fills, and "" at any other table.
func (t *Table) QueueBuild() string {
	g, scripted := t.game.(*script.Game)
	if !scripted || !t.ChangesSeats() || t.queue == privateQueue {
		return ""
	}
	return g.Build()
}

// GameVersion returns the version of the rules that is played, from 1.
func (t *Table) GameVersion() uint32 { return max(t.version, 1) }

// scriptedHand returns the open hand of a scripted game, otherwise nil.
func (t *Table) scriptedHand() *script.Hand {
	if h, is := t.ownHand().(*script.Hand); is && t.phase == tablepb.Phase_PLAYING {
		return h
	}
	return nil
}

// Waiting reports whether the open hand of a scripted game has a pending action, which a Step command must carry out.
func (t *Table) Waiting() (waiting bool) {
	if h := t.scriptedHand(); h != nil {
		_, waiting = h.Pending()
	}
	return waiting
}

// revision identifies the position of a scripted hand within the round.
func (t *Table) revision(h *script.Hand) uint64 { return uint64(t.hand)<<32 | uint64(h.Revision()) }

// Task returns what a worker must compute for a Move, Bot or Step, and the Base of its Outcome. It returns nil if the table
// would decide the command without an outcome.
func (t *Table) Task(c *tablepb.Command) (task *script.Task, base uint64) {
	h := t.scriptedHand()
	if h == nil {
		return nil, 0
	}
	a, ok := h.Pending()
	if c.GetStep() == nil {
		a.Op = script.Move
		if c.GetBot() != nil {
			a.Op = script.Bot
		}
		a.Seat, ok = t.Mover(c)
	}
	if !ok {
		return nil, 0
	}
	task = h.Task(t.MatchID().String(), a, c.GetMove().GetMove())
	task.OldLimits, task.KeepCutShort, task.AtTable = !t.Budgeted(), t.policy.JudgesQuitters, true
	task.Level17, task.MayForfeit = !t.policy.TrueResults, t.mayForfeit(a)
	return task, t.revision(h)
}

// mayForfeit reports whether a seat forfeits if the script fails on an action.
func (t *Table) mayForfeit(a script.Action) bool {
	return a.Op != script.Setup && a.Op != script.Move && a.Op != script.Bot && t.blames()
}

// playMove passes a seat's move to the hand.
func (t *Table) playMove(i int, move []byte) (game.Step, error) {
	if h := t.scriptedHand(); h != nil {
		return t.install(h, script.Action{Op: script.Move, Seat: i}, len(move))
	}
	if err := t.cmd.checkTrial(t.Position()); err != nil {
		return game.Step{}, err
	}
	if h, ok := t.play.(game.Timed); ok && t.policy.FullContract {
		now := t.cmd.now
		if !t.policy.Endings { // release 0.5.0 converts the time of a transferred match twice, and its replicas must agree
			now = t.match.ownTime(t.match.matchTime(now))
		}
		h.Elapsed(t.clock.Elapsed(i, now))
	}
	step, err := t.play.Move(i, move)
	t.meter.voidIfExceeded(err)
	return step, err
}

// step carries out the oldest pending action of a scripted hand.
func (t *Table) step() error {
	if !t.Waiting() {
		return errStale
	}
	h := t.scriptedHand()
	a, _ := h.Pending()
	if o := t.cmd.outcome; o.GetForfeits() {
		if o.GetBase() != t.revision(h) || !t.mayForfeit(a) {
			return errStale
		}
		t.cmd.out.changed, t.cmd.unconcluded = true, a.Op == script.Conclude
		if !t.cmd.unconcluded {
			t.forfeit()
		}
		return nil
	}
	late := h.Late(a)
	step, err := t.install(h, a, 0)
	if err != nil {
		return err
	}
	t.cmd.out.changed = true
	if a.Op == script.Conclude { // endHand applies the script's conclusion
		return nil
	}
	t.emitStep(step)
	t.updatePrompts()
	switch a.Op {
	case script.Setup:
		t.noteCause(game.ByDeal)
	case script.Resign:
		t.noteExitCause(a.Seat)
	case script.Timeout:
		t.results.noteLate(t.play, late...)
	}
	return nil
}

// install applies the worker's Outcome, which the current command carries, to the hand.
func (t *Table) install(h *script.Hand, a script.Action, moveBytes int) (game.Step, error) {
	o := t.cmd.outcome
	switch {
	case o == nil || o.GetBase() != t.revision(h):
		return game.Step{}, errStale
	case o.GetAbandoned():
		broken("the leader has no worker for version %d of the game", t.GameVersion())
	case o.GetExceeded() != "":
		panic(overLimit(o.GetExceeded()))
	case o.GetFailed():
		t.meter.script.failures++
		if t.meter.script.failures >= maxFailures {
			broken("the script failed %d times in a row", maxFailures)
		}
		return game.Step{}, game.Errorf(wirepb.Code_INTERNAL, "the game's script failed on this move; the table is unchanged")
	case o.GetRejection() != 0:
		return game.Step{}, game.Errorf(game.Code(o.GetRejection()), "%s", o.GetDetail())
	}
	state := o.GetState()
	if changes := o.GetStateDelta(); len(changes) > 0 {
		var err error
		if state, err = h.NextState(changes); err != nil {
			broken("the state: %v", err)
		}
	}
	step, err := h.Install(a, o.GetDelta(), state)
	if err != nil {
		broken("%v", err)
	}
	t.meter.script.failures = 0
	if t.Budgeted() || t.secret == nil { // a replay enforces no limit
		return step, nil
	}
	t.meter.script.recorded += uint32(entryBytes + moveBytes + len(o.GetDelta()))
	if t.meter.script.recorded > maxRecorded {
		broken("the hand's record exceeds %d bytes", maxRecorded)
	}
	if t.meter.script.streamed > maxStreamed {
		t.meter.script.streamed = 0
		for _, s := range t.seats {
			s.stream.forget()
		}
	}
	for i := range t.seats { // count every seat's view and prompt, as an upper bound
		t.meter.script.streamed += uint32(len(h.View(i)) + len(h.Prompt(i).Payload))
	}
	return step, nil
}

// withoutState returns a command without a script's private state or a Go game's Outcome, for archives and spectators' recordings.
func withoutState(c *tablepb.Command, scripted bool) *tablepb.Command {
	out := &tablepb.Command{Table: c.GetTable(), Body: c.GetBody()}
	if o := c.GetOutcome(); o != nil && scripted {
		out.Outcome = &tablepb.Outcome{Base: o.GetBase(), Delta: o.GetDelta(), Forfeits: o.GetForfeits()}
	}
	return out
}

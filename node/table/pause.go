package table

import (
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game/script"
)

// A broken or missing game pauses a correspondence match, where it would void a live table. The table's time stops at
// the start of the pause, and resuming postpones all deadlines by the length of the pause.

// Paused reports whether the match waits for its game to work again.
func (t *Table) Paused() bool { return t.saving.state.GetPausedMs() != 0 }

// Pausable reports whether a Pause command would pause the table.
func (t *Table) Pausable() bool {
	return t.Correspondence() && !t.Paused() && t.phase == tablepb.Phase_PLAYING
}

// ownTime returns nowMS, capped at the start of the pause while the match is paused.
func (t *Table) ownTime(nowMS uint64) uint64 {
	if t.Paused() {
		return min(nowMS, t.saving.state.GetPausedMs())
	}
	return nowMS
}

// pause applies a Pause command.
func (t *Table) pause(p *tablepb.Pause) {
	switch {
	case p.GetOver() && t.Paused():
		t.resume()
	case !p.GetOver() && t.Pausable():
		t.saving.state.PausedMs, t.saving.state.Pause = t.cmd.now, p
		t.broadcast(pausedEvent(false))
	default:
		return
	}
	t.cmd.out.changed = true
}

// resume resumes a paused match, and sends the seats their remaining times.
func (t *Table) resume() {
	if !t.Paused() {
		return
	}
	t.clock.Postpone(t.cmd.behind)
	t.unpause()
	t.clock.Extend(t.cmd.now) // a deadline may have been due when the pause began
	t.tellTimes(pausedEvent(!t.showsPause()))
}

// unpause lets the table's time advance with log time again.
func (t *Table) unpause() {
	t.saving.state.PausedMs, t.saving.state.Pause = 0, nil
	t.cmd.now, t.cmd.behind = t.cmd.now+t.cmd.behind, 0
}

// resumeAfterMove resumes a paused match once the script accepts a seat's move, unless another seat's move caused the pause.
func (t *Table) resumeAfterMove(seat int) {
	p := t.saving.state.GetPause()
	failedElsewhere := p.GetFailed() != nil && p.GetFailed().GetPlayer() != uint64(t.seats[seat].player)
	if p.GetFailedBot() == nil && !failedElsewhere {
		t.resume()
	}
}

// Retries reports whether a paused match waits for more than a running worker: it is Stuck, or has a Probe.
func (t *Table) Retries() bool { return t.Stuck() || t.Probe() != nil }

// Stuck reports whether a match was paused because no player could move, and still waits for the same prompt.
func (t *Table) Stuck() bool {
	failed := t.saving.state.GetPause().GetFailed()
	_, s, err := t.seatOf(failed.GetPlayer())
	return err == nil && t.Position() != 0 && !t.Waiting() && !s.Gone() && s.Prompt.Number != 0 && s.Prompt.Number == failed.GetPrompt()
}

// Probe returns the task of the pending action or bot on which a paused match's script has failed, or nil.
func (t *Table) Probe() *script.Task {
	c := &tablepb.Command{Body: &tablepb.Command_Bot{Bot: t.saving.state.GetPause().GetFailedBot()}}
	if t.Waiting() {
		c.Body = &tablepb.Command_Step{Step: &tablepb.Step{}}
	}
	task, _ := t.Task(c)
	return task
}

// ScriptCheck returns the check of whether a script can continue the open hand. For a table without a script, the check passes.
func (t *Table) ScriptCheck() script.Trial { return t.scriptedHand().Check(t.MatchID().String()) }

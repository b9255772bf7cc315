package table

import (
	"cmp"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// A broken or missing game pauses a correspondence match, where it would void a live table. The table's time stops at
// the start of the pause, and resuming postpones all deadlines by the length of the pause.

// Paused reports whether the match waits for its game to work again.
func (t *Table) Paused() bool { return t.match.state.GetPausedMs() != 0 }

// Pausable reports whether a Pause command would pause the table.
func (t *Table) Pausable() bool {
	return t.Correspondence() && !t.Paused() && t.phase == tablepb.Phase_PLAYING
}

// pause applies a Pause command.
func (t *Table) pause(p *tablepb.Pause) {
	switch {
	case p.GetOver() && t.Paused():
		t.resume()
	case !p.GetOver() && t.Pausable():
		t.match.state.PausedMs, t.match.state.Pause = t.cmd.now, p
		t.events.broadcast(pausedEvent(false))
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
	t.match.unpause(&t.cmd)
	t.clock.Extend(t.cmd.now) // a deadline may have been due when the pause began
	t.clock.tellTimes(pausedEvent(!t.match.showsPause()))
}

// unpause lets the table's time advance with log time again.
func (mt *match) unpause(cmd *command) {
	mt.state.PausedMs, mt.state.Pause = 0, nil
	cmd.now, cmd.behind = cmd.now+cmd.behind, 0
}

// resumeAfterMove resumes a paused match once the script accepts a seat's move, unless another seat's move caused the pause.
func (t *Table) resumeAfterMove(seat int) {
	p := t.match.state.GetPause()
	failedElsewhere := p.GetFailed() != nil && p.GetFailed().GetPlayer() != uint64(t.seats[seat].player)
	if p.GetFailedBot() == nil && !failedElsewhere {
		t.resume()
	}
}

// Retries reports whether a paused match waits for more than a running worker: it has a StuckMove or a Probe.
func (t *Table) Retries() bool { return t.StuckMove() != nil || t.Probe() != nil }

// StuckMove returns the move for which a match was paused, as long as the match waits for the same prompt, and otherwise nil.
func (t *Table) StuckMove() *tablepb.Move {
	if m := t.match.state.GetPause().GetFailed(); t.awaits(m.GetPlayer(), m.GetPrompt()) {
		return m
	}
	return nil
}

// awaits reports whether the table waits for a player to answer a prompt.
func (t *Table) awaits(player, prompt uint64) bool {
	_, s, err := t.seatOf(player)
	return err == nil && t.Position() != 0 && !t.Waiting() && !s.Gone() && s.Prompt.Number != 0 && s.Prompt.Number == prompt
}

// Probe returns the task of the pending action or bot on which a paused match's script has failed, or nil.
func (t *Table) Probe() *script.Task {
	c := &tablepb.Command{Body: &tablepb.Command_Bot{Bot: t.match.state.GetPause().GetFailedBot()}}
	if t.Waiting() {
		c.Body = &tablepb.Command_Step{Step: &tablepb.Step{}}
	}
	task, _ := t.Task(c)
	return task
}

// ScriptCheck returns the check of whether a script can continue the open hand. For a table without a script, the check passes.
func (t *Table) ScriptCheck() script.Trial { return t.scriptedHand().Check(t.MatchID().String()) }

// The shard stops the time of all its correspondence matches at once, for an outage or an operator's pause. Operators' orders
// (linkpb.MatchClocks) pause, resume or add time. A match itself only shows the pause to its players, and applies added time.

// showsPause reports whether the players see the match as paused, by its game or by an operator.
func (mt *match) showsPause() bool {
	ordered := mt.state.GetClocks().GetPaused() && !mt.Over()
	return ordered || mt.state.GetPausedMs() != 0
}

// Revision returns the revision of the newest operator orders (linkpb.MatchClocks) that the match has applied.
func (t *Table) Revision() uint64 { return t.match.state.GetClocks().GetRevision() }

// followOrders applies a Clocks command, which carries the operators' orders to pause, resume or add time. It applies each revision
// of the orders once, and resends the remaining times after an outage.
func (t *Table) followOrders(c *tablepb.Clocks) {
	if !t.Correspondence() || t.Over() {
		return
	}
	wasPaused, old := t.match.showsPause(), t.match.state.GetClocks()
	newer := c.GetOrders().GetRevision() > old.GetRevision()
	if !newer && !c.GetResumed() {
		return
	}
	t.cmd.out.changed = true
	if newer {
		t.match.state.Clocks = c.GetOrders()
	}
	if newer && !c.GetFresh() {
		t.clock.Add(c.GetOrders().GetAddedMs() - old.GetAddedMs())
	}
	switch paused := t.match.showsPause(); {
	case paused && !wasPaused:
		t.events.broadcast(pausedEvent(false))
	case wasPaused && !paused:
		t.clock.tellTimes(pausedEvent(true))
	case !c.GetFresh():
		t.clock.tellTimes(new(wirepb.TableEvent))
	}
}

func pausedEvent(over bool) *wirepb.TableEvent {
	return &wirepb.TableEvent{Body: &wirepb.TableEvent_Paused{Paused: &wirepb.Paused{Over: over}}}
}

// A correspondence match keeps its own time, which differs from its shard's log time once a transfer has frozen or moved it. Its
// timers and archives hold only its own time. The exported methods take and return log time.

// offset returns the match's time minus the log time, modulo 2⁶⁴. It is 0 at a live table.
func (mt *match) offset() uint64 { return uint64(mt.state.GetClockOffsetMs()) }

// matchTime converts log time to the match's time.
func (mt *match) matchTime(logMS uint64) uint64 { return logMS + mt.offset() }

// logTime converts a deadline from the match's time to log time; 0 means none. A deadline before log time 1 is clamped to 1.
func (mt *match) logTime(due uint64) uint64 {
	if due == 0 {
		return 0
	}
	return uint64(max(int64(due-mt.offset()), 1))
}

// moment converts a Moment from log time to the match's time.
func (mt *match) moment(now Moment) Moment { return Moment{mt.matchTime(now.LogMS), now.Wall} }

// ownTime returns nowMS, capped at the start of the pause while the match is paused.
func (mt *match) ownTime(nowMS uint64) uint64 {
	return min(nowMS, cmp.Or(mt.state.GetPausedMs(), nowMS))
}

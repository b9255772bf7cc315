package table

import (
	"encoding/json"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// A failing script or a missing game pauses a correspondence match, where it would void a live table. The table's time stops at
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

// Probe returns the script task that must stop failing before a paused match continues. nil means that there is no task to retry, so
// the match only needs a running worker.
func (t *Table) Probe() *script.Task {
	h := t.scriptedHand()
	if h == nil {
		return nil
	}
	if a, ok := h.Pending(); ok {
		return h.Task(t.MatchID().String(), a, nil)
	}
	move, bot := t.saving.state.GetPause().GetFailed(), t.saving.state.GetPause().GetFailedBot()
	for i, s := range t.seats {
		switch number := s.Prompt.Number; {
		case number == 0 || s.Gone():
		case number == move.GetPrompt() && uint64(s.player) == move.GetPlayer():
			return h.Task(t.MatchID().String(), script.Action{Op: script.Move, Seat: i}, move.GetMove())
		case number == bot.GetPrompt() && i == int(bot.GetSeat()):
			return h.Task(t.MatchID().String(), script.Action{Op: script.Bot, Seat: i}, nil)
		}
	}
	return nil
}

// ScriptCheck returns the check of whether a script can continue the open hand. For a table without a script, the check passes.
func (t *Table) ScriptCheck() script.Trial { return t.scriptedHand().Check(t.MatchID().String()) }

// Control returns a task that distinguishes a broken script from a malformed move, after a seat's unlisted move has caused an
// exception. The task makes a move that the script has listed for the seat. Without a list it repeats the hand's last accepted move,
// which a working script accepts or rejects. Before the first move it repeats the setup.
func (t *Table) Control(seat int) *script.Task {
	h := t.scriptedHand()
	if h == nil {
		return nil
	}
	var offered struct{ Moves []json.RawMessage }
	if json.Unmarshal(h.Prompt(seat).Payload, &offered) == nil && len(offered.Moves) > 0 {
		return h.Task(t.MatchID().String(), script.Action{Op: script.Move, Seat: seat}, offered.Moves[0])
	}
	var last *wirepb.ArchiveEntry
	for _, e := range slices.Backward(t.record.all()) {
		if e.GetKind() != wirepb.ArchiveEntry_MOVE || e.GetPrompt() == 0 {
			continue
		}
		if own := int(e.GetSeat()) == seat; last == nil || own { // prefer the seat's own last move: another seat's may have another form
			if last = e; own {
				break
			}
		}
	}
	var c tablepb.Command
	if last == nil || proto.Unmarshal(last.GetCommand(), &c) != nil {
		return h.Task(t.MatchID().String(), script.Action{Op: script.Setup}, nil)
	}
	return h.Task(t.MatchID().String(), script.Action{Op: script.Move, Seat: seat}, c.GetMove().GetMove())
}

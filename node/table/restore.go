package table

import (
	"fmt"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// lostEvents is more than the events that a seat can have received after a checkpoint. A restored stream skips that many numbers,
// so that no event or prompt number issued after the checkpoint is valid at the new table.
const lostEvents = 1 << 24

// Reopen restores a correspondence match as a new table from c.Checkpoint, which must be complete. For a pinned table, g may be nil.
func Reopen(g game.Game, c *tablepb.Create, nowMS uint64) (*Table, error) {
	m, err := ReadCheckpoint(c.GetCheckpoint(), game.TableID(c.GetSpec().GetRestores()))
	if err != nil {
		return nil, err
	}
	m.Id = c.GetSpec().GetTable()
	t, err := Stored{Head: m, From: OtherBuild}.Table(func(string) (game.Game, bool) { return g, g != nil })
	if err != nil { // omit the error's text, which may reveal hidden state
		return nil, fmt.Errorf("version %d of %s cannot read the checkpoint", buildOf(g), m.GetGame())
	}
	t.cmd.now = nowMS
	t.match.restore(c.GetCheckpointUnixMs(), len(t.seats))
	if t.Inspect(t.restart) {
		t.record.add(t, Entry{NowMS: nowMS, Command: &tablepb.Command{Table: m.Id, Body: &tablepb.Command_Restored{Restored: &tablepb.Restored{}}}})
	}
	t.countChange(milestone{})
	t.compact()
	return t, nil
}

// restart moves a match to the current log time, which is unrelated to the one before. Everything that was running starts over,
// because a player may have to repeat a lost move. A replay does the same for a Restored command.
func (t *Table) restart() {
	if !t.Correspondence() {
		return
	}
	resumed := new(wirepb.TableEvent)
	if t.match.showsPause() { // the new shard pauses it again if the cause remains
		resumed = pausedEvent(true)
	}
	t.match.state.Clocks, t.inventories.waitingSince = nil, 0
	t.match.unpause(&t.cmd)
	t.clock.Restart(t.cmd.now)
	for i, s := range t.seats {
		s.Attached, s.here, s.epoch = false, false, 0
		s.stream, s.turn.earlier = stream{dropped: s.stream.last() + lostEvents}, nil
		if s.Prompt.Number != 0 {
			s.Prompt.Number = t.events.emit(i, encodePrompt(&s.Prompt, t.play.Prompt(i).Payload))
		}
	}
	switch {
	case t.clock.timerDue == 0:
	case t.phase != tablepb.Phase_PLAYING:
		t.clock.arm(max(t.timing.GetIntermissionMs(), 1))
	case t.play != nil:
		t.clock.arm(max(t.clock.Pad(t.play, clock.Milliseconds(t.play.Hold()), t.secret, t.clock.timer), 1))
	}
	resumed.Turn = t.clock.Message(t.cmd.now)
	if resumed.Turn != nil || resumed.Body != nil {
		t.events.broadcast(resumed)
	}
}

// restore raises a restored match's change count, so that its checkpoints supersede any from the table that was lost. It also drops
// that table's unsaved turn notifications, and marks all seats as unaware of the restore.
func (mt *match) restore(checkpointUnixMS int64, seats int) {
	mt.state.Changes += restoredChanges
	mt.state.Turns, mt.state.RestoredUnixMs, mt.state.Unaware = nil, checkpointUnixMS, 1<<seats-1
}

// restoredAt returns the Unix time in ms of the checkpoint from which the match was restored; 0 if none, or if the seat has moved since.
func (mt *match) restoredAt(seat int) int64 {
	if seat == noSeat || mt.state.GetUnaware()&(1<<seat) == 0 {
		return 0
	}
	return mt.state.GetRestoredUnixMs()
}

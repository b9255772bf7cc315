package table

import (
	"cmp"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A fault of a third-party Go game stalls a correspondence match instead of voiding it (stallsOn has the exceptions). The replica
// quarantines the match and keeps its commands for the next build (see node/shard/state). If the leader has done so too, it logs a
// Pause, and shows the players the match without its hand.

// The reasons that the players of a paused match get.
const (
	pausedByGame     = "The match is paused until its game is repaired."
	pausedByOperator = "An operator has paused the match."
)

// Recoverable reports whether the table is a match of a third-party Go game, which another build may continue after a fault.
func (t *terms) Recoverable() bool { return t.Correspondence() && t.Checked() }

// Stalled reports whether the table is a Recoverable match that this replica has quarantined.
func (t *Table) Stalled() bool { return t.Quarantined() && t.Recoverable() }

// Suspended reports whether a stalled match is paused in the log.
func (t *Table) Suspended() bool { return t.Stalled() && t.supervision.suspended }

// stallsOn reports whether a recovered panic quarantines the table instead of voiding it. A hand that has become too long is always
// voided, because no later release could fix it.
func (s *supervision) stallsOn(p any, leader Lineage) bool {
	_, final := p.(tooLong)
	return s.Recoverable() && leader != UnknownBuild && !final
}

// followStalled updates the visible status of a stalled match from a command, and reports whether the command is fully handled.
func (t *Table) followStalled(c *tablepb.Command) (done bool) {
	switch b := c.GetBody().(type) {
	case *tablepb.Command_Pause:
		t.supervision.suspended = !b.Pause.GetOver()
	case *tablepb.Command_Move, *tablepb.Command_Bot, *tablepb.Command_Deadline, *tablepb.Command_Check: // the leader can still run the match
		t.supervision.suspended = false
	case *tablepb.Command_Resign:
		if _, s, err := t.seatOf(b.Resign.GetPlayer()); err == nil && !s.Gone() {
			s.Resigned = uint32(t.seats.resignations()) + 1
		}
		if t.supervision.following() {
			t.follow(c)
		}
		t.cmd.reply(nil, nil)
		return true
	}
	return false
}

// resignStalled applies a Resign command on a build that can play the match.
func (t *Table) resignStalled(r *tablepb.Resign) {
	if i, s, err := t.seatOf(r.GetPlayer()); err == nil && !s.Gone() {
		t.cmd.out.changed = t.resign(i, s, &tablepb.Move{Resign: true}) == nil
	}
	t.cmd.reply(nil, nil)
}

// StalledView returns a stalled match as a player sees it. It calls no code of the game.
func (t *Table) StalledView(player game.PlayerID, epoch uint64) (*wirepb.TableView, error) {
	i, s, err := t.seatOf(uint64(player))
	switch {
	case err != nil:
		return nil, err
	case epoch < s.epoch:
		return nil, game.Errorf(wirepb.Code_SUPERSEDED, "epoch %d, the seat is at %d", epoch, s.epoch)
	}
	v := t.Summary()
	v.Seat, v.NextNumber, v.RoundEnded, v.Released = uint32(i), s.number+1, false, false
	v.Paused, v.Reason = true, pausedByGame
	return v, nil
}

// pauseReason says why the players see the match as paused, or returns "".
func (t *Table) pauseReason() string {
	switch {
	case t.Paused() || t.Stalled():
		return pausedByGame
	case t.match.showsPause():
		return pausedByOperator
	}
	return ""
}

// Failure tells an operator how the game has failed at a stalled or paused match. It returns "" if the table records no failure.
func (t *Table) Failure() string {
	switch {
	case t.Stalled():
		return cmp.Or(string(t.supervision.quarantine.GetWhy()), "the game has failed")
	case t.Paused() && t.StuckMove() != nil && !t.Scripted():
		return `no player can move; see "game failed" in the leader's log`
	case t.Paused() && t.Retries():
		return `a call of the script has failed; see "game script failed" in the leader's log`
	}
	return ""
}

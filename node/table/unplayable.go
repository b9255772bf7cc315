package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
)

// A replica whose build cannot play a pinned table, as after a rollback, quarantines it and follows the checkpoints that the
// leader logs after each hand. As leader it can then settle the finished hands and void the rest of the round.

// Withdrawn is the reason that players get when no replica can play their table.
const Withdrawn = "This version of the game is no longer available."

const (
	// maxCarried bounds the bytes of hand archives in one Check or Void, which must fit into a log entry.
	maxCarried = 4 << 20
	// skippedEvents is more than the events that a seat can have received since a replica stopped playing its table.
	skippedEvents = 1 << 30
)

// Unplayable reports whether this replica has quarantined the table because of its game's version. Another replica may be able
// to play it.
func (t *Table) Unplayable() bool {
	return t.supervision.following() || t.supervision.quarantine.GetIncompatible() != 0
}

// Incompatible reports whether this build has failed to continue a table of an earlier build of the game.
func (t *Table) Incompatible() bool { return t.supervision.incompatible() }

func (s *supervision) incompatible() bool {
	version := s.quarantine.GetIncompatible()
	return version != 0 && version == buildOf(s.game)
}

// Abstains reports whether this replica takes the table's results from the leader, and so cannot confirm them.
func (t *Table) Abstains() bool {
	_, is := t.game.(standIn)
	return is && !t.supervision.quarantine.GetDiverged()
}

// startFollowing quarantines a table whose game is a stand-in, and starts following the leader's results. A round that is over needs no game.
func (t *Table) startFollowing(why error) {
	if t.Over() || t.Quarantined() {
		return
	}
	t.enterQuarantine(why.Error())
	t.supervision.quarantine.Following = true
	t.supervision.blameBuild(t.version, UnknownBuild)
}

// follow applies the parts of a command that need no game.
func (t *Table) follow(c *tablepb.Command) {
	t.supervision.commands++
	switch b := c.GetBody().(type) {
	case *tablepb.Command_Settled:
		if b.Settled.Overdrawn == nil {
			t.pending.remove(b.Settled.GetHand())
		}
	case *tablepb.Command_Move: // the leader may have acknowledged the move, and a seat's move number must never decrease
		if _, s, err := t.member(b.Move.GetPlayer()); err == nil && b.Move.GetNumber() == s.number+1 {
			s.number, s.hash = b.Move.GetNumber(), 0
		}
	}
}

// checkpoint returns the table without its open hand, its events and the archives that an earlier checkpoint has carried.
func (t *Table) checkpoint() *tablepb.Table {
	m := t.Message()
	m.Play, m.Deal, m.Seed, m.Entries = nil, nil, nil, nil
	dropEvents(m)
	m.Pending = packArchives(m.Pending, t.supervision.confirmed)
	return m
}

// followCheck continues from the checkpoint of a Check. After the last hand, that ends the quarantine.
func (t *Table) followCheck(c *tablepb.Check) {
	m := c.GetCheckpoint()
	if m == nil || c.GetCommands() != t.supervision.commands {
		return
	}
	q := t.supervision.quarantine
	m.Quarantine = q
	if !t.replace(m) {
		return
	}
	t.supervision.accept(t.pending.last())
	t.supervision.quarantine = nil
	if !t.Over() || len(t.pending.list) < len(m.GetPending()) {
		t.enterQuarantine("")
		t.supervision.quarantine = q
	}
}

// packArchives returns pending hands for a command. Only the hands after the given one keep their archives, up to maxCarried.
func packArchives(pending []*tablepb.Pending, after uint32) []*tablepb.Pending {
	packed, room := slices.Clone(pending), maxCarried
	for i, p := range packed {
		if p.GetHand() > after && len(p.GetArchive()) <= room {
			room -= len(p.GetArchive())
		} else {
			packed[i] = withArchive(p, nil)
		}
	}
	return packed
}

// withArchive returns a copy of a pending hand with another archive.
func withArchive(p *tablepb.Pending, archive []byte) *tablepb.Pending {
	return &tablepb.Pending{Hand: p.GetHand(), Scores: p.GetScores(), Archive: archive, Drawn: p.GetDrawn(), Seats: p.GetSeats(), InventoryChanges: p.GetInventoryChanges()}
}

// unpackArchives completes packed hands from this replica's own. It omits a hand for which it has no archive.
func (pd *pending) unpackArchives(packed []*tablepb.Pending) (pending []*tablepb.Pending) {
	for _, p := range packed {
		if len(p.GetArchive()) > 0 {
			pending = append(pending, p)
		} else if own := pd.find(p.GetHand()); own != nil {
			pending = append(pending, withArchive(p, own.GetArchive()))
		}
	}
	return pending
}

// replace continues from the leader's copy of the table, and reports whether that is valid.
func (t *Table) replace(m *tablepb.Table) bool {
	next, err := FromMessage(m, func(string) (game.Game, bool) { return t.game, true })
	if err != nil || next.id != t.id {
		return false
	}
	now := t.cmd.now + t.cmd.behind // the unpaused time, because one copy may be paused and the other not
	next.cmd = command{now: next.match.ownTime(now), term: t.cmd.term, room: t.cmd.room, others: t.cmd.others, noOutput: t.cmd.noOutput}
	next.cmd.behind = now - next.cmd.now
	next.pending.list = t.pending.unpackArchives(next.pending.list)
	*t = *next
	t.wire()
	return true
}

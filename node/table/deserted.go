package table

import (
	"cmp"
	"slices"
	"time"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/wire/wirepb"
)

// A table is deserted once it has had no player for Timing.deserted_ms. Auto-play and bots then finish its round by the
// usual rules but without delays, so that leaving gains nothing. The usual pace resumes when a player returns.

const (
	// desertedSteps is the most steps of a hand that one log entry plays.
	desertedSteps = 16

	// DesertedPause is the average log time between two entries that advance any of a shard's deserted tables, which bounds
	// their share of its capacity.
	DesertedPause = 5 * time.Millisecond

	// desertedBytes bounds the views and states that one entry computes, though it plays at least one step.
	desertedBytes = 1 << 20

	// A hand that has taken restAfter steps without a player may never end. It continues with restPause between its
	// entries, until it ends or reaches budget.IdleSteps.
	restAfter = 500
	restPause = 500 * time.Millisecond
)

// Rest returns the minimum time between two log entries that advance this deserted table; 0 = no minimum.
func (t *Table) Rest() time.Duration {
	if t.clock.Deserted && t.meter.idleSteps > restAfter {
		return restPause
	}
	return 0
}

// stepsAtOnce returns how many steps the next Deadline of a deserted table may play; 0 = desertedSteps.
func (m *meter) stepsAtOnce() uint32 {
	if cost := m.stepBytes + m.stateBytes*len(m.seats); cost*desertedSteps > desertedBytes {
		return uint32(max(desertedBytes/cost, 1))
	}
	return 0
}

// Deserted reports whether the table plays on without delays.
func (t *Table) Deserted() bool { return t.clock.Deserted && t.phase < tablepb.Phase_SETTLING }

// Unattended reports whether the table is deserted, or auto-play stands in for at least half of its remaining players, who are not
// connected. Its pace then says nothing about that of people.
func (t *Table) Unattended() bool {
	players, away := 0, 0
	for _, s := range t.seats {
		if s.Bot || s.Gone() || s.Finished != 0 {
			continue
		}
		players++
		if s.Auto && !s.Attached {
			away++
		}
	}
	return t.Deserted() || away > 0 && 2*away >= players
}

func (c *clocks) desertionDue(now uint64) bool {
	return c.DesertedDue != 0 && c.DesertedDue <= now && !c.Over()
}

// desert handles a Deadline of a table without players. The first one plays no step, because one outage can leave many
// tables deserted in the same entry.
func (t *Table) desert(steps uint32) {
	if !t.clock.desertionDue(t.cmd.now) {
		return
	}
	t.cmd.out.changed = true
	t.clock.DesertedDue = 0
	if !t.clock.Deserted {
		t.clock.Deserted = true
		return
	}
	t.cmd.out.hurried = true
	for range min(cmp.Or(steps, desertedSteps), desertedSteps) {
		if !t.playOn() {
			return
		}
	}
}

// playOn plays the next step of the open hand that needs no bot. It returns false if there is none.
func (t *Table) playOn() bool {
	if t.phase != tablepb.Phase_PLAYING {
		return false
	}
	if _, over := t.play.Result(); over {
		return false
	}
	switch seats := t.clock.Awaited(); {
	case len(seats) > 0:
		if t.policy.Grace == policy.SharedGrace {
			clock.Shuffle(seats, t.record.seed, t.cmd.now+uint64(t.seats[seats[0]].Prompt.Serial))
		}
		t.clock.switchTo(seats[0], true, wirepb.AutoPlayChanged_AWAY) // the seat may not be on auto-play yet: a player can move without being attached
		t.noteOverdue(seats[0])
		t.answerByClock(seats[0])
	case t.play.Hold() > 0:
		t.clock.timerDue = 0
		t.fireTimer()
	case t.clock.idlePhase(t.Waiting()):
		t.expire()
	default:
		return false
	}
	return true
}

// idlePhase reports whether a phase is running in which neither a bot nor a worker has anything left to do. waiting is Table.Waiting.
func (c *clocks) idlePhase(waiting bool) bool {
	return c.Phase.Due != 0 && !waiting && !slices.ContainsFunc(c.Seats, (*clock.Seat).Thinks)
}

// nextDeserted schedules a deserted table's next steps, unless it waits for a bot or for the database.
func (t *Table) nextDeserted() {
	if !t.clock.Deserted {
		return
	}
	waits := t.phase < tablepb.Phase_SETTLING && t.pending.mayDeal(t.cmd.room) && t.inventories.waitingSince == 0
	if t.phase == tablepb.Phase_PLAYING {
		waits = t.play.Hold() > 0 || len(t.clock.Awaited()) > 0 || t.clock.idlePhase(t.Waiting())
	}
	switch {
	case !waits:
		t.clock.DesertedDue = 0
	case t.clock.DesertedDue == 0:
		t.clock.DesertedDue = t.cmd.now + uint64(max(time.Duration(t.cmd.others+1)*DesertedPause, t.Rest()).Milliseconds())
	}
}

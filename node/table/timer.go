package table

import (
	"errors"
	"slices"
	"time"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// MaxGrace bounds how long a deadline is delayed for network latency, in milliseconds.
	MaxGrace = clock.MaxGrace
	// TakeoverWindow is in milliseconds. A new leader's TookOver does not change a table with a policy (see Declared) whose next
	// deadline is further away.
	TakeoverWindow = clock.TakeoverGrace + MaxGrace
)

// Declared reports whether the table was created with a policy, from cluster level 11 on.
func (t *Table) Declared() bool { return t.policy.FullContract }

// Elapsed returns how long a seat's prompt has been open at a log time.
func (t *Table) Elapsed(seat int, nowMS uint64) time.Duration {
	return t.clock.Elapsed(seat, t.match.ownTime(t.match.matchTime(nowMS)))
}

// NextDeadline returns the log time (milliseconds) at which the table needs its next Deadline command.
func (t *Table) NextDeadline() (ms uint64, ok bool) {
	if t.Quarantined() || t.Paused() {
		return 0, false
	}
	if ms = clock.Sooner(t.clock.timerDue, t.clock.Next()); !t.Over() {
		ms = clock.Sooner(ms, clock.Sooner(t.clock.DesertedDue, t.waitDue()))
	}
	return t.match.logTime(ms), ms != 0
}

// Due returns the Deadline commands that are due at nowMS.
func (t *Table) Due(nowMS uint64) []*tablepb.Deadline {
	nowMS = t.match.matchTime(nowMS)
	due := t.clock.Due(nowMS)
	if t.clock.timerDue != 0 && t.clock.timerDue <= nowMS {
		due = append(due, &tablepb.Deadline{Timer: t.clock.timer})
	}
	if t.clock.desertionDue(nowMS) {
		due = append(due, &tablepb.Deadline{Deserted: true, Steps: t.meter.stepsAtOnce()})
	}
	if at := t.waitDue(); at != 0 && at <= nowMS && len(due) == 0 { // these timers run on any command, so an empty Deadline is enough
		due = append(due, &tablepb.Deadline{})
	}
	return due
}

// waitDue returns the next time at which a wait for players or for their inventories changes; 0 = never.
func (t *Table) waitDue() uint64 { return clock.Sooner(t.roster.due(), t.inventories.due()) }

// deadline applies a Deadline command. It has an effect only if it names a prompt, phase or timer that is open and due.
// Anything that was due earlier times out first.
func (t *Table) deadline(d *tablepb.Deadline) {
	switch {
	case t.Paused():
	case t.hasStuckPlayer() && len(t.Due(t.cmd.now)) > 0:
		broken("no player can move: the game has failed on a player's moves until the deadline")
	case d.GetDeserted():
		t.desert(d.GetSteps())
	case d.GetTimer() == 0:
		for range len(t.seats) + 1 {
			if !t.clock.IsDue(d, t.cmd.now) {
				return
			}
			t.cmd.out.changed = true
			if seats, early := t.clock.Late(d); seats == nil {
				if t.missPhase() {
					return // the hand may be over
				}
				if t.expire(); t.stopped() {
					return
				}
			} else if !early && t.abortUnplayed(seats...) {
				return
			} else if !early && t.resignLate(seats, t.resignsLate) {
				return // the hand may be over
			} else if t.timeOut(seats, early); early || t.stopped() {
				return
			}
		}
	case d.GetTimer() == t.clock.timer && t.clock.timerDue != 0 && t.clock.timerDue <= t.cmd.now:
		t.clock.timerDue = 0
		t.cmd.out.changed = true
		t.fireTimer()
	}
}

// fireTimer does what the table's timer was set for. If that is to deal, nextHand does it.
func (t *Table) fireTimer() {
	switch t.phase {
	case tablepb.Phase_PLAYING:
		t.proceed("release", t.play.Release)
	case tablepb.Phase_RELEASED:
		t.phase = tablepb.Phase_GONE
	}
}

// must panics if the game has refused a call that it has to accept. guard then voids or quarantines the table.
func (m *meter) must(err error, format string, args ...any) {
	if err != nil {
		m.voidIfExceeded(err)
		broken(format+": %v", append(args, err)...)
	}
}

// expire ends the game's phase. That counts as a move for each seat that still had to answer.
func (t *Table) expire() {
	t.notePhaseEnd()
	for i, s := range t.seats {
		if s.Prompt.Required() {
			t.noteMoved(i)
			t.results.countExpiry(s, t.clock.Phase.Serial)
		}
	}
	t.offers.outdate()
	ended := t.clock.Phase.Serial
	t.clock.Phase.Due = 0
	t.proceed("end of a phase", t.play.(game.Phased).Expire)
	if t.clock.Phase.Serial == ended && !t.Waiting() && !t.stopped() {
		broken("the phase continues after its end")
	}
}

// timeOut answers for seats whose time has ended at the same moment. A game that cannot take them together gets them in random order.
func (t *Table) timeOut(seats []int, early bool) {
	if seats = slices.DeleteFunc(seats, t.leaveUnanswered); len(seats) == 0 {
		return
	}
	t.noteOverdue(seats...)
	clock.Shuffle(seats, t.record.seed, t.cmd.now)
	if !early {
		for _, i := range seats {
			t.clock.Credit(i)
		}
	}
	if h, ok := t.play.(game.Forfeiter); ok && !early {
		step, err := t.attempt(func() (game.Step, error) { return h.Timeouts(seats) })
		if t.forfeitsAfter(err) {
			return
		}
		forgiven := err != nil && t.forgives()
		if !forgiven && !errors.Is(err, errors.ErrUnsupported) {
			t.meter.must(err, "time-out of seats %v", seats)
			t.emitStep(step)
			for _, i := range seats {
				t.missed(i, t.seats[i].Prompt.Secret)
			}
			t.updatePrompts()
			return
		}
	}
	var numbers [game.MaxSeats]uint64
	for _, i := range seats {
		numbers[i] = t.seats[i].Prompt.Number
	}
	for _, i := range seats {
		if t.seats[i].Prompt.Number == numbers[i] && !t.stopped() { // another seat's timeout may have closed this prompt
			t.answerByClock(i)
		}
	}
}

// answerByClock answers one prompt that has timed out.
func (t *Table) answerByClock(i int) {
	if t.leaveUnanswered(i) {
		return
	}
	secret, answer := t.play.Prompt(i).Secret, t.play.Timeout
	if t.seats[i].Auto && !t.policy.NoStandIn {
		answer = t.play.Auto
	}
	step, err := t.attempt(func() (game.Step, error) { return answer(i) })
	if t.forfeitsAfter(err) {
		return
	}
	if err != nil && t.forgives() {
		if t.dismiss(i) {
			return
		}
		step, err = t.standIn(i, err)
	}
	t.meter.must(err, "time-out of seat %d", i)
	t.emitStep(step)
	t.missed(i, secret)
	t.updatePrompts()
}

// missed counts a timeout, which may start auto-play.
func (t *Table) missed(i int, secret bool) {
	if t.witness.late != nil {
		t.witness.late = append(t.witness.late, Timeout{i, t.seats[i].Prompt.Number})
	}
	t.meter.shares.payer = 0
	t.results.countAutoMove(t.seats[i], t.play)
	t.results.countTimeout(t.seats[i], t.play)
	t.seats[i].part.silent = t.policy.TrueResults && !t.seats[i].Bot
	t.results.noteLate(t.play, i)
	t.noteMoved(i)
	if !secret {
		t.seats[i].countMiss()
		t.offers.outdate()
	}
	auto, shown := t.clock.Missed(i, secret)
	if auto {
		t.clock.setAuto(i, true, wirepb.AutoPlayChanged_TIMEOUTS)
	}
	if shown {
		t.clock.broadcastAuto(i, true, wirepb.AutoPlayChanged_TIMEOUTS)
	}
}

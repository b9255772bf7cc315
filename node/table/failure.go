package table

import (
	"errors"
	"slices"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
)

// A player can let a deadline pass or resign at will, so a failure of the game in what follows must not void the round. The seats that
// have caused the step without moving are overdue. If the game fails before the next move, they forfeit, and the round ends. If no seat
// is to blame, the game is broken. A script's failure reaches the table as Outcome.forfeits.

// survives reports whether the table can undo a failed call: at a third-party Go game's table from cluster level 17 on, which has also
// introduced shares.
func (t *Table) survives() bool { return t.policy.Shares && t.Checked() }

// try returns the panic of a call of the game as an error. It passes on a hang, which other replicas may not have.
func try(call func() error) (err error) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case *panics.Hang:
			panic(p)
		default:
			err = errors.New(describe(p))
		}
	}()
	return call()
}

// attempt makes a step of the hand. If it fails at a table that survives, the hand is as before.
func (t *Table) attempt(call func() (game.Step, error)) (step game.Step, err error) {
	if !t.survives() {
		return call()
	}
	before := t.play.Snapshot()
	err = try(func() (err error) {
		if step, err = call(); err == nil && t.policy.TrueResults {
			t.play.Result() // these calls follow every step, and a game may compute their answers only then
			for i := range t.seats {
				t.play.Prompt(i)
			}
		}
		return err
	})
	if err == nil || errors.Is(err, errors.ErrUnsupported) {
		return step, err
	}
	restored, failure := t.game.Restore(before)
	if failure != nil {
		broken("%v, and %s", err, rejectedSnapshot)
	}
	t.play = restored
	if t.cmd.out.Forgiven == "" {
		t.cmd.out.Forgiven = err.Error()
	}
	return game.Step{}, err
}

// proceed makes a step that no seat has asked for, unless the game fails on it and the culprits forfeit.
func (t *Table) proceed(what string, call func() (game.Step, error)) {
	step, err := t.attempt(call)
	if !t.forfeitsAfter(err) {
		t.meter.must(err, "%s", what)
		t.emitStep(step)
		t.updatePrompts()
	}
}

// noteOverdue is called before the game reacts to the deadline or the resignation of some seats.
func (t *Table) noteOverdue(seats ...int) {
	if !t.policy.TrueResults {
		return
	}
	for i, s := range t.seats {
		pending := s.part.overdue && t.Waiting() // a script has yet to react to an earlier deadline
		s.part.overdue = pending || slices.Contains(seats, i) && (s.Gone() || !t.blocked(i))
	}
}

// notePhaseEnd is called before a phase ends. The players that have let it pass are overdue: those that had to move, or else those
// that could. A prompt that an opponent has caused at the last moment does not count.
func (t *Table) notePhaseEnd() {
	phase := t.clock.Phase
	notice := uint64(min(phase.Limit/4, clock.TakeoverGrace))
	var required, optional []int
	for i, s := range t.seats {
		if !t.policy.TrueResults || s.Bot || s.Prompt.Number == 0 || s.part.movedIn == phase.Serial {
			continue
		}
		s.part.silent = true
		switch {
		case s.Prompt.Opened+notice > phase.Opened+uint64(phase.Limit):
		case s.Prompt.Optional:
			optional = append(optional, i)
		default:
			required = append(required, i)
		}
	}
	if required != nil {
		t.noteOverdue(required...)
	} else if optional != nil {
		t.noteOverdue(optional...)
	}
}

// culprits returns the seats that are to blame if the game fails now; nil = none is. The overdue seats are not to blame if a
// server's failure has kept one from moving, if the hand has outgrown a limit, or if several still play and all of them are overdue.
func (t *Table) culprits() (seats []int) {
	if t.cause.Reason != "" {
		return t.cause.Seats
	}
	late, timely := 0, 0
	for i, s := range t.seats {
		if s.part.overdue {
			seats = append(seats, i)
		}
		switch {
		case s.Gone():
		case !s.part.overdue:
			timely++
		case t.results.cutOff(s) || t.nearlyFull():
			return nil
		default:
			late++
		}
	}
	if late > 1 && timely == 0 {
		return nil
	}
	return seats
}

// blames reports whether a failure of the game would make a seat forfeit.
func (t *Table) blames() bool { return t.policy.TrueResults && t.culprits() != nil }

// forfeitsAfter cuts the hand short against the culprits if a call of a Go game has failed with err, and reports whether it did.
func (t *Table) forfeitsAfter(err error) bool {
	if err == nil || errors.Is(err, errors.ErrUnsupported) || !t.survives() || !t.blames() {
		return false
	}
	t.forfeit()
	return true
}

// forfeit cuts the hand short against the culprits.
func (t *Table) forfeit() {
	seats := t.culprits()
	if slices.ContainsFunc(seats, func(i int) bool { return t.seats[i].Resigned == 0 }) {
		t.cutHandShort(game.ByForfeit, seats...)
	} else {
		t.cutHandShort(game.ByResignation, seats...)
	}
}

// noteStuck applies a Stuck command.
func (t *Table) noteStuck(m *tablepb.Stuck) {
	if !t.awaits(m.GetPlayer(), m.GetPrompt()) {
		return
	}
	t.cmd.out.changed = true
	t.seats[t.seats.index(game.PlayerID(m.GetPlayer()))].part.stuck = m.GetPrompt()
}

// hasStuckPlayer reports whether the table still waits for the prompt of a Stuck command. Its next deadline then voids it.
func (t *Table) hasStuckPlayer() bool {
	return slices.ContainsFunc(t.seats, func(s *seat) bool { return t.awaits(uint64(s.player), s.part.stuck) })
}

// stopped reports whether the open hand has just been ended or voided from outside its rules.
func (t *Table) stopped() bool { return t.survives() && (t.play == nil || t.cause.Reason != "") }

// conclusion returns round.End for the open hand, and the hand's own result with the seats that forfeit for a failure of the game.
// If the rules fail to conclude the hand and a seat is to blame, they are left out.
func (t *Table) conclusion(round ending.Round) (o ending.Outcome, result game.Result, err error) {
	hand, failed := t.ownHand(), t.cmd.unconcluded
	end := func() (err error) {
		o, err = round.End(hand, t.cause)
		return err
	}
	if t.survives() && (t.blames() || t.forgivesEnding()) {
		if err := try(end); err != nil {
			failed, t.cmd.out.Forgiven = true, err.Error()
		}
	} else if !failed {
		err = end()
	}
	if failed {
		hand = struct{ game.Hand }{hand} // the wrapper is no game.Concluder
		err = end()
	}
	if err != nil {
		return o, result, err
	}
	result, _ = hand.Result()
	if forfeits := failed && t.cause.Reason == "" || t.cause.Reason == game.ByForfeit; forfeits {
		late := t.culprits()
		result.Out, result.Unscored = slices.Concat(result.Out, late), slices.Concat(result.Unscored, late)
		o.Result.TimedOut, o.Conceded = true, t.roster == nil
	}
	return o, result, nil
}

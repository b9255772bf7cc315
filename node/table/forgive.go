package table

import (
	"errors"

	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
)

// A player can cause a timeout or a resignation at will, so a Go game's failure in those calls must not void the round. The table
// puts the hand back and goes on without them. A script's task does the same; see script.Task.Forgiving.

// maxStandIns is how many listed moves a table tries in place of a failed timeout.
const maxStandIns = 64

// forgives reports whether that applies: at a third-party game's table from cluster level 17 on, which has also introduced shares.
func (t *Table) forgives() bool { return t.policy.Shares && t.Checked() }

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

// attempt makes a step of the hand. If it fails at a table that forgives, the hand is as before.
func (t *Table) attempt(call func() (game.Step, error)) (step game.Step, err error) {
	if !t.forgives() {
		return call()
	}
	before := t.play.Snapshot()
	err = try(func() (err error) {
		step, err = call()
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

// standIn makes a listed move for a seat whose timeout has failed with cause. It returns cause if none works.
func (t *Table) standIn(i int, cause error) (game.Step, error) {
	listed, _ := listedMoves(t.opened, t.play.Prompt(i).Payload)
	for n := range min(len(listed), maxStandIns) {
		move := listed[(t.cmd.now+uint64(n))%uint64(len(listed))]
		step, err := t.attempt(func() (game.Step, error) { return t.play.Move(i, move) })
		if err == nil {
			return step, nil
		}
	}
	return game.Step{}, cause
}

// dismiss takes a player out of the round after a failed timeout, if no list offers a move in its place. It reports whether it did.
func (t *Table) dismiss(i int) bool {
	_, lists := listedMoves(t.opened, t.play.Prompt(i).Payload)
	s := t.seats[i]
	switch {
	case lists || s.Bot || t.nearlyFull():
		return false
	case !s.Gone():
		t.resignLate([]int{i}, func(int) bool { return true })
	case s.Resigned != 0: // the hand cannot continue without the seat
		t.cutHandShort(game.ByResignation, i)
	default:
		t.cutHandShort(game.ByDeparture, i)
	}
	return true
}

// stopped reports whether the open hand has just been ended or voided from outside its rules.
func (t *Table) stopped() bool { return t.forgives() && (t.play == nil || t.cause.Reason != "") }

// conclusion returns round.End for the open hand. If the rules fail to conclude a hand that a player has given up, they are left out.
func (t *Table) conclusion(round ending.Round) (o ending.Outcome, err error) {
	givenUp := t.cause.Reason == game.ByResignation || t.cause.Reason == game.ByDeparture
	if !givenUp || !t.forgives() {
		return round.End(t.ownHand(), t.cause)
	}
	err = try(func() (err error) {
		o, err = round.End(t.ownHand(), t.cause)
		return err
	})
	if err == nil {
		return o, nil
	}
	t.cmd.out.Forgiven = err.Error()
	return round.End(struct{ game.Hand }{t.ownHand()}, t.cause) // the wrapper is no game.Concluder
}

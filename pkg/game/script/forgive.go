package script

import (
	"context"
	"encoding/json"
	"errors"

	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/internal/turns"
)

// At a table, a task replaces a failed bot by a listed move and skips a failed reaction to a resignation, because neither needs to cost
// a seat the hand. It reports any other failure for which a seat is to blame as Result.Forfeits. All that holds only as long as the
// script can still compute the position.

const (
	// maxStandIns is how many listed moves a task tries in place of a failed bot.
	maxStandIns = 64
	// maxLostWorkers is how many of those may cost a worker.
	maxLostWorkers = 3
)

// Costly reports whether a call has failed by hanging or ending its worker.
func Costly(err error) bool {
	_, large := errors.AsType[*budget.Exceeded](err)
	return errors.Is(err, ErrFailed) && !errors.Is(err, ErrException) && !large
}

// AsTrial makes the task's calls test runs; see Request.Trial.
func (t *Task) AsTrial() { t.request.Trial = true }

// Load returns the budget.Load of the position that the task starts from.
func (t *Task) Load() int { return t.frame.Load(len(t.request.State)) }

// Suggest returns the move that the script's bot would make for the task's seat, or nil if the script has no bot.
func (t *Task) Suggest(ctx context.Context, w Worker) ([]byte, error) {
	r, err := t.start(ctx, w)
	if err != nil || !r.d.Bot {
		return nil, err
	}
	return r.choose()
}

// Recompute has the script compute the task's position again, which involves no player's input. replaced reports whether another
// release has computed the stored one.
func (t *Task) Recompute(ctx context.Context, w Worker) (replaced bool, err error) {
	r, err := t.start(ctx, w)
	if err != nil {
		return false, err
	}
	return r.recompute()
}

func (r *run) recompute() (replaced bool, err error) {
	request := r.request
	request.Op, request.Move, request.Late, request.Ending = check, nil, nil, nil
	if !r.w.Describe().Checks { // the setup is the only other call that needs no move
		request.Op, request.State = Setup, nil
	}
	reply, err := r.call(request)
	if err != nil {
		return false, err
	}
	return r.frame.Release != 0 && reply.Release != r.frame.Release, nil
}

// forgives reports whether the task may go on without a call that has returned err.
func (r *run) forgives(err error) bool {
	if !r.Forgiving || !errors.Is(err, ErrFailed) {
		return false
	}
	_, err = r.recompute()
	return err == nil
}

// standIn makes a listed move in place of a call that has failed with cause. It returns cause if no listed move works,
// and turns.ErrForfeit if there is no list.
func (r *run) standIn(cause error) (turns.Frame, []byte, error) {
	_, large := errors.AsType[*budget.Exceeded](cause)
	if len(r.moves()) == 0 && !large {
		return turns.Frame{}, nil, turns.ErrForfeit
	}
	var listed []json.RawMessage
	_ = json.Unmarshal(r.moves(), &listed) // an array or empty
	r.random().Shuffle(len(listed), func(i, j int) { listed[i], listed[j] = listed[j], listed[i] })
	lost := 0
	for _, move := range listed[:min(len(listed), maxStandIns)] {
		f, err := r.position(Move, move)
		if err == nil || errors.Is(err, ErrUnavailable) {
			return f, move, err
		}
		if Costly(err) {
			lost++
		}
		if lost == maxLostWorkers {
			break
		}
	}
	return turns.Frame{}, nil, cause
}

// resign returns the frame after the script's reaction to a resignation, which is at if the reaction fails and is forgiven.
func (r *run) resign(at *turns.Frame) (turns.Frame, error) {
	f, err := r.position(Resign, nil)
	if r.forgives(err) {
		return *at, nil
	}
	return f, err
}

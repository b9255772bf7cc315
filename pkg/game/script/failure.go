package script

import (
	"context"
	"errors"

	"teahouse/pkg/game/budget"
)

// At a table, a seat forfeits if the script fails for it at a deadline, after its resignation, or in its bot. That holds only as long as
// the script can still compute the position, because it is broken otherwise.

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

// survives reports whether a call has failed with err, and the table can go on with a forfeit.
func (r *run) survives(err error) bool {
	if !r.AtTable || !errors.Is(err, ErrFailed) {
		return false
	}
	_, err = r.Recompute(r.ctx, r.w)
	return err == nil
}

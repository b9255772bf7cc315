package script

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"teahouse/pkg/game/internal/turns"
)

// Checks reports whether the game's worker answers the request that Hand.Check needs.
func (g *Game) Checks() bool { return g.worker != nil && g.worker.Describe().Checks }

// Trial asks a worker whether its script continues a hand from a position that another release may have computed. The script must
// prompt the same seats and reproduce the views; with tryMove, it must also not fail on a listed move. The error wraps ErrUnavailable or
// ErrFailed, and quotes no value.
type Trial func(ctx context.Context, w Worker, tryMove bool) error

// Check returns the trial of the current position, which stays valid while the hand changes. h may be nil.
func (h *Hand) Check(table string) Trial {
	if h == nil || h.raw == nil || h.turn.Frame.Scores != nil {
		return func(context.Context, Worker, bool) error { return nil }
	}
	t := h.Task(table, Action{Op: check}, nil)
	t.request.Trial = true
	return func(ctx context.Context, w Worker, tryMove bool) error {
		r, err := t.start(ctx, w)
		if err != nil {
			return err
		}
		if err := r.checkFrame(); err != nil || !tryMove {
			return err
		}
		return r.tryMove()
	}
}

// checkFrame compares the stored frame with what the script makes of the stored state.
func (r *run) checkFrame() error {
	f, err := r.show()
	if err != nil {
		return err
	}
	if !slices.EqualFunc(r.frame.Seats, f.Seats, func(was, now turns.Seat) bool { return was.Active == now.Active }) {
		return fmt.Errorf("%w: it prompts other seats", ErrFailed)
	}
	field := changedField(&r.frame, &f)
	if field == "" {
		return nil
	}
	again, err := r.show()
	if err != nil || changedField(&f, &again) != "" { // a view that shows the time proves nothing
		return err
	}
	return fmt.Errorf("%w: the view field %.64q has another value or name", ErrFailed, field)
}

// show returns the frame of the stored state.
func (r *run) show() (turns.Frame, error) {
	reply, err := r.call(r.request)
	if err != nil {
		return turns.Frame{}, err
	}
	return r.referee.Settle(reply.frame(r.request.Seats), r.frame.Forfeits), nil
}

// changedField names a field of a view that has another value, or that another one has replaced. A field that is only missing may
// be one that a rollback removes.
func changedField(was, now *turns.Frame) string {
	pairs := [][2][]byte{{was.Public, now.Public}}
	for seat := range was.Seats {
		pairs = append(pairs, [2][]byte{was.Seats[seat].View, now.Seats[seat].View})
	}
	for _, views := range pairs {
		switch d := turns.Compare(views[0], views[1]); {
		case d.Changed != "":
			return d.Changed
		case d.Lost != "" && d.GainedValue:
			return d.Lost
		}
	}
	return ""
}

// tryMove makes the first listed move, if there is one, and discards the result.
func (r *run) tryMove() error {
	for seat, s := range r.frame.Seats {
		var listed []json.RawMessage
		if !s.Active || json.Unmarshal(s.Moves, &listed) != nil || len(listed) == 0 {
			continue
		}
		r.request.Seat = seat
		if _, err := r.position(Move, listed[0]); errors.Is(err, ErrFailed) {
			return fmt.Errorf("%w on a listed move", err)
		} else if !rejected(err) {
			return err
		}
		break
	}
	return nil
}

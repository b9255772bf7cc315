package script

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"teahouse/pkg/game/internal/turns"
)

// The findings of a Trial that do not stop a match.
var (
	// ErrViewFieldMissing is the result of a wrong release, and also of rolling back a release that added the field.
	ErrViewFieldMissing = errors.New("a view has lost a field")
	// ErrViewVaries means that the views could not be compared, because two calls with one state returned different ones.
	ErrViewVaries = errors.New("a view does not follow from the state alone")
)

// Playable reports whether a match may continue after its Trial has returned err.
func Playable(err error) bool {
	return err == nil || errors.Is(err, ErrViewFieldMissing) || errors.Is(err, ErrViewVaries)
}

// Checks reports whether the game's worker answers the request that Hand.Check needs.
func (g *Game) Checks() bool { return g.worker != nil && g.worker.Describe().Checks }

// Trial asks a worker whether its script continues a hand from a position that another release may have computed. The script must
// prompt the same seats and reproduce the views; with tryMove, it must also not fail on a listed move. Unless it is Playable, the
// error wraps ErrUnavailable or ErrFailed. It quotes no value.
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
		finding := r.checkFrame()
		if !tryMove || !Playable(finding) {
			return finding
		}
		return cmp.Or(r.tryMove(), finding)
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
	changed, missing := compareViews(&r.frame, &f)
	if changed == "" && missing == "" {
		return nil
	}
	time.Sleep(time.Millisecond) // so that a view with the time shows another one
	again, err := r.show()
	if err != nil {
		return err
	}
	if varying := cmp.Or(compareViews(&f, &again)); varying != "" {
		return fmt.Errorf("%w: its field %.64q varies", ErrViewVaries, varying)
	}
	if changed != "" {
		return fmt.Errorf("%w: the view field %.64q has another value or name", ErrFailed, changed)
	}
	return fmt.Errorf("%w: %.64q", ErrViewFieldMissing, missing)
}

// show returns the frame of the stored state.
func (r *run) show() (turns.Frame, error) {
	reply, err := r.call(r.request)
	if err != nil {
		return turns.Frame{}, err
	}
	return r.referee.Settle(reply.frame(r.request.Seats), r.frame.Forfeits), nil
}

// compareViews names a field of a view that has another value or that another one has replaced, or else one that is only missing.
func compareViews(was, now *turns.Frame) (changed, missing string) {
	pairs := [][2][]byte{{was.Public, now.Public}}
	for seat := range was.Seats {
		pairs = append(pairs, [2][]byte{was.Seats[seat].View, now.Seats[seat].View})
	}
	for _, views := range pairs {
		switch d := turns.Compare(views[0], views[1]); {
		case d.Changed != "":
			return d.Changed, ""
		case d.Lost != "" && d.GainedValue:
			return d.Lost, ""
		}
		if reverse := turns.Compare(views[1], views[0]); reverse.GainedValue { // unlike Lost, this includes a zero
			missing = cmp.Or(missing, reverse.Gained)
		}
	}
	return "", missing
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

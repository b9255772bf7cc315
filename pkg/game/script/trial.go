package script

import (
	"bytes"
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
	// ErrViewFieldMissing results from an incompatible release, but also from rolling back a release that added the field.
	ErrViewFieldMissing = errors.New("a view has lost a field")
	// ErrViewVaries means that the views could not be compared: they differ between two calls or processes, or only in order.
	ErrViewVaries = errors.New("a view does not follow from the state alone")
	// ErrInconclusive means that a listed move fails, but that this does not show the release to be incompatible.
	ErrInconclusive = errors.New("a listed move fails, and may have failed before this release")
)

// trialWait is how long each call of a Trial waits for a free worker.
const trialWait = 5 * time.Second

// Playable reports whether a match may continue after its Trial has returned err.
func Playable(err error) bool {
	return err == nil || errors.Is(err, ErrViewFieldMissing) || Unchecked(err)
}

// Unchecked reports whether a Trial that has returned err has neither passed nor failed.
func Unchecked(err error) bool {
	return errors.Is(err, ErrViewVaries) || errors.Is(err, ErrInconclusive)
}

// twinned is a Worker that can run a request in two new processes. It returns both replies or none.
type twinned interface{ CallTwins(*Request) []*Reply }

// Checks reports whether the game's worker answers the request that Hand.Check needs.
func (g *Game) Checks() bool { return g.worker != nil && g.worker.Describe().Checks }

// Trial asks a worker whether its script can continue a hand from a position that another release may have computed. The script must
// prompt the same seats and reproduce the views. It must also accept a stored move of each prompted seat; this is tested if tryMove
// is set, or if the release or the listed moves have changed. An error for which Playable is false wraps ErrUnavailable or
// ErrFailed. Errors contain no values from the game's state.
type Trial func(ctx context.Context, w Worker, tryMove bool) error

// Check returns a Trial of the current position. Later changes to the hand do not affect it. h may be nil.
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
		now, err := r.show()
		if err != nil {
			return err
		}
		finding := r.checkFrame(&now)
		for seat := range now.Seats {
			if !Playable(finding) {
				break
			}
			if err := r.checkMoves(&now, seat, tryMove); finding == nil || !Playable(err) {
				finding = err
			}
		}
		return finding
	}
}

// show returns the frame of the stored state.
func (r *run) show() (turns.Frame, error) {
	reply, err := r.call(r.request)
	if err != nil {
		return turns.Frame{}, err
	}
	return r.referee.Settle(r.frameOf(reply), r.frame.Forfeits), nil
}

// sameRelease reports whether the frame now and the stored frame are known to come from the same release of the script.
func (r *run) sameRelease(now *turns.Frame) bool {
	return now.Release != 0 && now.Release == r.frame.Release
}

// maybeSameRelease reports whether the stored frame has no checksum, as below cluster level 14, but has the script's version.
func (r *run) maybeSameRelease() bool {
	return r.frame.Release == 0 && r.request.Version == max(r.w.Describe().Version, 1)
}

// checkFrame compares the stored frame with what the script makes of the stored state.
func (r *run) checkFrame(now *turns.Frame) error {
	if !slices.EqualFunc(r.frame.Seats, now.Seats, func(a, b turns.Seat) bool { return a.Active == b.Active }) {
		if r.sameRelease(now) {
			return fmt.Errorf("%w: the prompted seats vary", ErrViewVaries)
		}
		return fmt.Errorf("%w: it prompts other seats", ErrFailed)
	}
	changed, missing := viewsOf(&r.frame).compare(viewsOf(now))
	if changed == "" && missing == "" {
		return nil
	}
	if r.sameRelease(now) {
		return varies(cmp.Or(changed, missing))
	}
	time.Sleep(time.Millisecond) // so that a view that contains the current time differs
	again, err := r.show()
	if err != nil {
		return err
	}
	if field := cmp.Or(viewsOf(now).compare(viewsOf(&again))); field != "" {
		return varies(field)
	}
	if changed == "" {
		return fmt.Errorf("%w: %.64q", ErrViewFieldMissing, missing)
	}
	return r.judgeChange(viewsOf(now), changed)
}

func varies(field string) error {
	return fmt.Errorf("%w: its field %.64q varies", ErrViewVaries, field)
}

// judgeChange returns the trial's error when a field of the recomputed views differs from the stored one. That fails the trial, unless
// every changed field differs only in order, or also differs between two processes of the same script.
func (r *run) judgeChange(now views, field string) error {
	stored := viewsOf(&r.frame)
	now = now.orderedLike(stored)
	excuse := fmt.Errorf("%w, or the release has reordered it: its field %.64q differs only in order", ErrViewVaries, field)
	changed, missing := stored.compare(now)
	if changed != "" {
		excuse = fmt.Errorf("%w between processes", varies(changed))
		ignored := r.processFields()
		changed, missing = stored.without(ignored).compare(now.without(ignored))
	}
	switch {
	case changed != "":
		return fmt.Errorf("%w: the view field %.64q has another value or name", ErrFailed, changed)
	case missing != "":
		return fmt.Errorf("%w: %.64q", ErrViewFieldMissing, missing)
	}
	return excuse
}

// processFields returns the view fields in which two processes of the script differ.
func (r *run) processFields() []string {
	w, can := r.w.(twinned)
	if !can {
		return nil
	}
	replies := w.CallTwins(r.seeded(r.request))
	if replies == nil {
		return nil
	}
	first, second := replies[0].frame(r.request.Seats), replies[1].frame(r.request.Seats)
	return viewsOf(&first).differing(viewsOf(&second))
}

// checkMoves checks that the script still accepts one of a seat's stored moves, since the table offers only those. If the same release
// wrote the position, a failure is only ErrInconclusive: the script's list may vary, and rolling back could not help.
func (r *run) checkMoves(now *turns.Frame, seat int, always bool) error {
	stored := r.frame.Seats[seat].Moves
	sameList := sameMoves(stored, now.Seats[seat].Moves)
	otherRelease := r.frame.Release != 0 && !r.sameRelease(now)
	if !always && sameList && !otherRelease {
		return nil
	}
	err := r.tryMoves(seat, stored)
	// With PartialMoves, the player is not limited to the list. And an unchanged script may reject its list for a while.
	mayReject := r.d.PartialMoves || r.maybeSameRelease()
	rejectsOwnList := sameList && mayReject && rejected(err)
	excused := r.sameRelease(now) || rejectsOwnList
	switch {
	case err == nil, errors.Is(err, ErrUnavailable):
		return err
	case excused:
		return ErrInconclusive
	case rejected(err):
		return fmt.Errorf("%w: it rejects every stored move of a prompted seat", ErrFailed)
	}
	return fmt.Errorf("%w on a listed move", err)
}

// sameMoves reports whether two lists have the same moves in any order.
func sameMoves(a, b []byte) bool {
	sorted := func(list []byte) (moves []string) {
		items, _ := decoded(list).([]any)
		for _, item := range items {
			text, _ := json.Marshal(item) // cannot fail: it was decoded from JSON
			moves = append(moves, string(text))
		}
		slices.Sort(moves)
		return moves
	}
	return bytes.Equal(a, b) || slices.Equal(sorted(a), sorted(b))
}

// tryMoves makes the moves of a list until one is not rejected, discards the result, and returns the last error.
func (r *run) tryMoves(seat int, list []byte) error {
	var moves []json.RawMessage
	if json.Unmarshal(list, &moves) != nil || len(moves) == 0 {
		return nil
	}
	try := func(move []byte, elapsed time.Duration) error {
		attempt := *r
		attempt.request.Seat, attempt.request.ElapsedMS = seat, elapsed.Milliseconds()
		_, err := attempt.position(Move, move)
		return err
	}
	for _, move := range moves {
		if err := try(move, 0); !rejected(err) {
			return err
		}
	}
	return try(moves[0], turns.MaxLimit) // try again with a long thinking time, in case the moves were rejected for coming too early
}

package playground

import (
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
	"teahouse/pkg/gamecase"
)

// recorder wraps a hand and records the table's calls as the steps of a test case. The round field decides when the hand ends,
// because the table knows nothing of the earlier hands.
type recorder struct {
	gamecase.Hand
	round   *gamecase.Round
	outcome *ending.Outcome // nil until the hand has ended

	elapsed time.Duration
	steps   []gamecase.Step
	err     error // error of the last step
}

// deal starts the current hand of a round.
func deal(g game.Game, round *gamecase.Round) (h *recorder, err error) {
	h = &recorder{round: round}
	h.Hand, err = h.round.Deal(g)
	if err != nil {
		return nil, err
	}
	return h, h.endIfOver()
}

func (h *recorder) endIfOver() error {
	if !h.round.Ended(h.Hand) {
		return nil
	}
	o, err := h.round.End(h.Hand)
	if err != nil {
		return err
	}
	o.Result.Summary = h.View(game.Public)
	h.outcome = &o
	return nil
}

func (h *recorder) record(s gamecase.Step) (step game.Step, err error) {
	h.steps = append(h.steps, s)
	step, h.err = h.round.Apply(h.Hand, s)
	if h.err == nil {
		h.err = h.endIfOver()
	}
	return step, h.err
}

func (h *recorder) Result() (game.Result, bool) {
	if h.outcome == nil {
		return game.Result{}, false
	}
	return h.outcome.Result, true
}

func (h *recorder) Prompt(seat int) game.Prompt {
	if h.outcome != nil {
		return game.Prompt{}
	}
	return h.Hand.Prompt(seat)
}

// Conclude returns the seats' final ranks in the round, which the table cannot compute from its single hand.
func (h *recorder) Conclude(game.Ending) (c game.Conclusion, _ error) {
	if h.outcome != nil {
		for _, place := range h.outcome.Places {
			c.Places = append(c.Places, int64(place))
		}
	}
	return c, nil
}

// Finished implements game.Finisher.
func (h *recorder) Finished(seat int) bool {
	f, is := h.Hand.(game.Finisher)
	return is && f.Finished(seat)
}

// Audiences implements game.Addressed.
func (h *recorder) Audiences(seats int) game.Audiences { return game.AudiencesOf(h.Hand, seats) }

// Lists implements game.Lister.
func (h *recorder) Lists(prompt, move []byte) bool {
	l, is := h.Hand.(game.Lister)
	return is && l.Lists(prompt, move)
}

func (h *recorder) Elapsed(d time.Duration) { h.elapsed = d }

func (h *recorder) Move(seat int, move []byte) (game.Step, error) {
	return h.record(gamecase.Step{Op: gamecase.Move, Seat: &seat, Move: move, ElapsedMS: h.elapsed.Milliseconds()})
}

func (h *recorder) Timeout(seat int) (game.Step, error) { return h.Timeouts([]int{seat}) }

func (h *recorder) Timeouts(seats []int) (game.Step, error) {
	return h.record(gamecase.Step{Op: gamecase.Timeout, Seats: slices.Sorted(slices.Values(seats))})
}

func (h *recorder) Auto(seat int) (game.Step, error) {
	return h.record(gamecase.Step{Op: gamecase.Auto, Seat: &seat})
}

func (h *recorder) Resign(seat int) (game.Step, error) {
	if h.round.Gone(seat) { // the seat resigned in an earlier hand, and the deal has already told the rules
		return game.Step{}, nil
	}
	return h.record(gamecase.Step{Op: gamecase.Resign, Seat: &seat})
}

func (h *recorder) Expire() (game.Step, error) { return h.record(gamecase.Step{Op: gamecase.Expire}) }

package gamecase

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
)

// roomHands is the default length of a round in a private room.
const roomHands = 4

// Round passes totals and the carried value from hand to hand as a table does, and checks the rules' part in that.
type Round struct {
	Setup game.Setup // of the current hand

	scoring  game.Scoring
	policy   game.Policy
	finished [game.MaxSeats]bool
}

// NewRound starts with the hand of a setup, which must have Seats and Players.
func NewRound(g game.Game, s game.Setup) *Round {
	traits := game.TraitsOf(g)
	return &Round{Setup: s, scoring: traits.Scoring, policy: *cmp.Or(traits.Policy, &game.Policy{})}
}

// Join puts a setup with Players at the first hand of a round, with the seating that the game declares.
func Join(g game.Game, s *game.Setup) {
	policy := game.TraitsOf(g).Policy
	s.Hand, s.OpenSeats = 1, policy != nil && policy.OpenSeats
	s.Endings = true
	if s.OpenSeats {
		for seat := range s.Players {
			s.Players[seat].Chair = seat + 1
		}
	}
}

// Hands returns the length of the round if the rules do not end it, and neither a queue nor a host chooses another.
func (r *Round) Hands() int {
	if r.policy.EndsRound || r.Setup.OpenSeats {
		return cmp.Or(r.policy.Hands, game.MaxRoundHands)
	}
	return cmp.Or(r.policy.Hands, roomHands)
}

// Observe checks the current hand after its deal or a step.
func (r *Round) Observe(h game.Hand) error {
	finisher, finishes := h.(game.Finisher)
	for seat := range r.Setup.Seats {
		finished := finishes && finisher.Finished(seat)
		if r.finished[seat] && !finished {
			return fmt.Errorf("seat %d was finished, so its player may have left, and now it is not; keep it finished until the round ends", seat)
		}
		r.finished[seat] = finished
		if r.policy.PerfectInformation && h.Prompt(seat).Secret {
			return fmt.Errorf("seat %d has a secret prompt in a game that declares perfect information", seat)
		}
	}
	return nil
}

// Next changes Setup to that of the following hand, apart from the seed, and reports whether the rules let the round continue. At an
// open table, a newcomer with the same data takes the place of each finished seat.
func (r *Round) Next(h game.Hand) (continues bool, err error) {
	if err := r.Observe(h); err != nil {
		return false, err
	}
	result, over := h.Result()
	switch {
	case !over:
		return false, errors.New("the hand is not over")
	case result.Carry != nil && !r.policy.Carries:
		return false, errors.New("the result has a Carry, and the game does not declare Policy.Carries")
	case result.EndsRound && !r.policy.EndsRound:
		return false, errors.New("the result ends the round, and the game does not declare Policy.EndsRound")
	}
	totals, err := r.scoring.Earned(result.Scores)
	if err = cmp.Or(err, budget.Check("the carried value", len(result.Carry), budget.Carry)); err != nil {
		return false, err
	}
	s := &r.Setup
	for seat, before := range s.Totals {
		totals[seat] += before
	}
	s.Hand, s.Totals, s.Carried, s.Dealer = s.Hand+1, totals, result.Carry, result.NextDealer
	if s.OpenSeats {
		r.replaceFinished()
	}
	return !result.EndsRound, nil
}

func (r *Round) replaceFinished() {
	s := &r.Setup
	s.Players = slices.Clone(s.Players)
	for seat := range s.Players {
		if r.finished[seat] {
			s.Players[seat].ID += game.MaxSeats
			s.Totals[seat], r.finished[seat] = 0, false
		}
	}
}

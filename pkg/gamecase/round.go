package gamecase

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/ending"
)

// roomHands is the default length of a round in a private room.
const roomHands = 4

// Round keeps what a table remembers from hand to hand. It ends each hand through package ending, and checks the game's results.
type Round struct {
	Setup  game.Setup // the setup of the current hand
	Guests Guests     // the players of an open table; changes take effect in Reseat

	scoring      game.Scoring
	policy       game.Policy
	least, most  int // the game's minimum and maximum number of seats
	seats        [game.MaxSeats]ending.Seat
	resignations int
	ranking      []int // the places that the rules gave after the previous hand; nil = none
	hand         handState
}

// handState is what a round knows of its current hand.
type handState struct {
	departed [game.MaxSeats]bool
	resumes  bool // a resignation may end this hand without ending the round
	cause    ending.Cause
	outcome  *ending.Outcome
}

// NewRound starts with the hand of a setup, which must have Seats and Players.
func NewRound(g game.Game, s game.Setup) *Round {
	traits := game.TraitsOf(g)
	r := &Round{Setup: s, scoring: traits.Scoring, policy: *cmp.Or(traits.Policy, &game.Policy{}), least: traits.MinSeats, most: g.Seats()}
	for seat, p := range s.Players {
		r.seats[seat].Team = p.Team
		if s.OpenSeats {
			r.Guests = append(r.Guests, Guest{Player: p, Total: r.total(seat)})
		}
	}
	return r
}

// Round returns a round that starts with the case's hand. It fails if Case.Setup does.
func (c *Case) Round(g game.Game) (*Round, error) {
	s, err := c.Setup(g)
	if err != nil {
		return nil, err
	}
	r := NewRound(g, s)
	for _, exit := range c.Out {
		if seat := &r.seats[exit.Seat]; exit.Resigned {
			r.resignations++
			seat.Resigned, seat.Fined = r.resignations, exit.Fined
		} else {
			seat.Finished, seat.Retired = r.resignations+1, true
		}
	}
	return r, nil
}

// Out lists the seats that have finished or resigned, in the order in which they did so. After Close, it is the next hand's Case.Out.
func (r *Round) Out() (all []Exit) {
	for order := 1; order <= r.resignations+1; order++ {
		for seat, s := range r.seats {
			if s.Finished == order {
				all = append(all, Exit{Seat: seat})
			}
		}
		if seat := slices.IndexFunc(r.seats[:], func(s ending.Seat) bool { return s.Resigned == order }); seat >= 0 {
			all = append(all, Exit{Seat: seat, Resigned: true, Fined: r.seats[seat].Fined})
		}
	}
	return all
}

// Join makes s, which must have Players, the setup of a round's first hand. If the game declares open seats, it also assigns chairs.
func Join(g game.Game, s *game.Setup) {
	policy := game.TraitsOf(g).Policy
	s.Hand, s.Endings, s.OpenSeats = 1, true, policy != nil && policy.OpenSeats
	s.StrictMoves = true
	if s.OpenSeats {
		for seat := range s.Players {
			s.Players[seat].Chair = seat + 1
		}
	}
}

// Hands returns the length of the round if the rules do not end it, and neither a queue nor a host chooses another.
func (r *Round) Hands() int {
	switch {
	case r.Setup.OpenSeats:
		return game.MaxRoundHands
	case r.policy.EndsRound:
		return cmp.Or(r.policy.Hands, game.MaxRoundHands)
	}
	return cmp.Or(r.policy.Hands, roomHands)
}

func (r *Round) total(seat int) int64 {
	if r.Setup.Totals == nil {
		return 0
	}
	return r.Setup.Totals[seat]
}

func (r *Round) standing() ending.Round {
	seats := slices.Clone(r.seats[:r.Setup.Seats])
	for seat := range seats {
		seats[seat].Total = r.total(seat)
	}
	return ending.Round{Scoring: r.scoring, Seats: seats, Dealer: r.Setup.Dealer, Carried: r.Setup.Carried, Resumes: r.hand.resumes, Ranking: r.ranking}
}

// Deal starts the current hand, and tells it of the resignations in earlier hands.
func (r *Round) Deal(g game.Game) (Hand, error) {
	FillInventories(g, &r.Setup)
	h, err := Deal(g, r.Setup)
	if err != nil {
		return nil, err
	}
	r.noteCause(h, game.ByDeal)
	for _, seat := range r.standing().Withdrawals() {
		if !r.Ended(h) {
			if _, err := h.Resign(seat); err != nil {
				return nil, err
			}
			r.noteCause(h, game.ByResignation, seat)
		}
	}
	r.noteFinished(h)
	return h, nil
}

// Apply passes a step to the current hand. At an open table or a finished seat, a resignation is a departure.
func (r *Round) Apply(h Hand, s Step) (game.Step, error) {
	step, err := s.Apply(h)
	if err != nil {
		return step, err
	}
	if s.Op == Resign {
		r.withdraw(h, *s.Seat)
	}
	r.noteFinished(h)
	return step, nil
}

// withdraw records a departure or resignation after the game has handled it, and notes whether it ends the hand.
func (r *Round) withdraw(h Hand, seat int) {
	if r.Setup.OpenSeats || r.seats[seat].Finished != 0 {
		r.hand.departed[seat] = true
		r.noteCause(h, game.ByDeparture, seat)
		return
	}
	r.resignations++
	r.seats[seat].Resigned = r.resignations
	r.hand.resumes = r.policy.EndsRound
	r.noteCause(h, game.ByResignation, seat)
	if r.Ended(h) || !r.standing().Decided() {
		return
	}
	r.hand.cause = ending.Cause{Reason: game.ByResignation}
	for seat := range r.Setup.Seats {
		if r.Gone(seat) {
			r.hand.cause.Seats = append(r.hand.cause.Seats, seat)
		}
	}
}

// noteCause records reason and seats as the cause of the hand's end, if the hand now has a result.
func (r *Round) noteCause(h game.Hand, reason game.EndReason, seats ...int) {
	if _, over := h.Result(); over {
		r.hand.cause = ending.Cause{Reason: reason, Seats: seats}
	}
}

func (r *Round) noteFinished(h game.Hand) {
	for seat := range r.Setup.Seats {
		if s := &r.seats[seat]; s.Finished == 0 && s.Resigned == 0 && finished(h, seat) {
			s.Finished = r.resignations + 1
		}
	}
}

func finished(h game.Hand, seat int) bool {
	finisher, finishes := h.(game.Finisher)
	return finishes && finisher.Finished(seat)
}

// Gone reports whether a seat's player has resigned, or has left during the current hand.
func (r *Round) Gone(seat int) bool { return r.seats[seat].Resigned != 0 || r.hand.departed[seat] }

// Ended reports whether the hand has a result, or a table would cut it short.
func (r *Round) Ended(h game.Hand) bool {
	_, over := h.Result()
	return over || r.hand.cause.Reason != ""
}

// Observe checks the current hand after its deal or a step.
func (r *Round) Observe(h game.Hand) error {
	r.noteFinished(h)
	for seat := range r.Setup.Seats {
		if r.seats[seat].Finished != 0 && !finished(h, seat) {
			return fmt.Errorf("seat %d was finished, so its player may have left, and now it is not; keep it finished until the round ends", seat)
		}
		if r.policy.PerfectInformation && h.Prompt(seat).Secret {
			return fmt.Errorf("seat %d has a secret prompt in a game that declares perfect information", seat)
		}
	}
	return nil
}

// End returns what follows from the end of the current hand. It asks the rules only once.
func (r *Round) End(h game.Hand) (ending.Outcome, error) {
	if r.hand.outcome != nil {
		return *r.hand.outcome, nil
	}
	r.noteFinished(h)
	o, err := r.standing().End(h, r.hand.cause)
	switch {
	case err != nil:
	case o.Carried != nil && !r.policy.Carries:
		err = errors.New("the result has a Carry, and the game does not declare Policy.Carries")
	case o.Result.EndsRound && !r.policy.EndsRound:
		err = errors.New("the result ends the round, and the game does not declare Policy.EndsRound")
	default:
		err = cmp.Or(budget.Check("the carried value", len(o.Carried), budget.Carry), r.checkChanges(o.Result.InventoryChanges))
	}
	if err == nil {
		r.hand.outcome = &o
	}
	return o, err
}

// Close ends the current hand, changes Setup to that of the following one apart from the seed, and reports whether the round
// continues. At an open table, Reseat must follow.
func (r *Round) Close(h game.Hand) (continues bool, err error) {
	if err := r.Observe(h); err != nil {
		return false, err
	}
	o, err := r.End(h)
	if err != nil {
		return false, err
	}
	r.applyChanges(o.Result.InventoryChanges)
	s := &r.Setup
	s.Hand, s.Totals, s.Carried, s.Dealer = s.Hand+1, slices.Clone(o.Totals), o.Carried, o.Result.NextDealer
	for seat := range s.Seats {
		r.seats[seat].Retired = r.seats[seat].Finished != 0
		r.seats[seat].Fined = r.seats[seat].Fined || o.Fines(seat)
		if s.OpenSeats {
			r.closeStay(seat)
		}
	}
	r.hand, r.ranking = handState{}, nil
	if o.Ranked {
		r.ranking = o.Places
	}
	return !o.Over, nil
}

// Next is Close and Reseat. At an open table, a newcomer with the same data takes the place of each finished seat.
func (r *Round) Next(h game.Hand) (continues bool, err error) {
	continues, err = r.Close(h)
	if err != nil || !r.Setup.OpenSeats {
		return continues, err
	}
	for seat, p := range r.Setup.Players {
		if r.seats[seat].Retired {
			r.Guests.Add(p.Data)
		}
	}
	return continues, r.Reseat()
}

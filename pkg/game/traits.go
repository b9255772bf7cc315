package game

import (
	"fmt"
	"time"
)

// MaxSeats is the size of the largest table.
const MaxSeats = 16

// Described is a Game that departs from the defaults of Traits. A wrapper around a Game must forward it.
type Described interface {
	// Traits always returns the same value.
	Traits() Traits
}

// Traits are a game's optional properties. The zero value describes a zero-sum game with a fixed number of seats, a
// bot and a payload format of its own.
type Traits struct {
	// MinSeats is the size of the smallest table, and Game.Seats that of the largest; 0 = Game.Seats.
	// Setup.Seats gives the size of each table.
	MinSeats int
	// Scoring says what Result.Scores means; "" = ZeroSum.
	Scoring Scoring
	// JSON means that every event and summary is the whole view as a JSON object, that a prompt is a JSON object
	// which may list the legal "moves", and that a move is a JSON value.
	JSON bool
	// NoBots means that Think does not work, so bots must not be seated.
	NoBots bool
	// Forfeits means that a seat loses by a timeout, so auto-play must not answer for it before its deadline.
	Forfeits bool
	// NoTimeout means that Hand.Timeout is not a rule of the game: it only makes a bot's move or forfeits. A seat that misses its
	// deadline in a correspondence match then resigns. On a chess clock it also resigns, or in a JSON game gets LateForfeit.
	NoTimeout bool
	// LegalTimeout means that Hand.Timeout only makes a move that the player could have made, so a table of cluster level 17 rates it as a bot's move.
	// Later tables ignore it.
	LegalTimeout bool
	// Reserve is each seat's time bank per hand, unless the queue sets one; nil = the node's default.
	Reserve *time.Duration
	// Policy is the game's declaration about its tables; nil = the zero Policy. The caller must not modify it.
	Policy *Policy
}

// TraitsOf returns the traits of g, with MinSeats and Scoring filled in.
func TraitsOf(g Game) Traits {
	var t Traits
	if d, ok := g.(Described); ok {
		t = d.Traits()
	}
	if t.MinSeats == 0 {
		t.MinSeats = g.Seats()
	}
	if t.Scoring == "" {
		t.Scoring = ZeroSum
	}
	return t
}

// CheckTraits returns an error if g's traits are invalid, so that no table could run it.
func CheckTraits(g Game) error {
	switch t := TraitsOf(g); {
	case t.MinSeats < 1 || t.MinSeats > g.Seats() || g.Seats() > MaxSeats:
		return fmt.Errorf("game %q has %d to %d seats, want a range within 1 to %d", g.Name(), t.MinSeats, g.Seats(), MaxSeats)
	case t.Scoring != ZeroSum && t.Scoring != Points && t.Scoring != Ranks:
		return fmt.Errorf("game %q has the scoring %q, want %s, %s or %s", g.Name(), t.Scoring, ZeroSum, Points, Ranks)
	case t.Reserve != nil && (*t.Reserve < 0 || *t.Reserve > 24*time.Hour):
		return fmt.Errorf("game %q has a reserve of %v, want 0 to 24h", g.Name(), *t.Reserve)
	}
	if err := TraitsOf(g).Policy.check(g.Seats()); err != nil {
		return fmt.Errorf("game %q: %w", g.Name(), err)
	}
	return nil
}

// Resigner is a Hand that reacts when a player gives up the round. Without it, auto-play answers for the seat.
type Resigner interface {
	// Resign tells the hand that a seat has resigned. It is called once in the current hand and again right after each later deal,
	// but never once the hand is over. It must not fail. The hand may stop prompting the seat, or may end.
	//
	// A hand that ends here also ends the round, except with Policy.EndsRound, where the other players may play on. If the same
	// resignation then ends a second hand, that hand scores nothing and the round ends.
	Resign(seat int) (Step, error)
}

package gametest

import (
	"fmt"
	"slices"

	"teahouse/pkg/game"
)

// sized fixes a game that has a range of seats at one table size.
type sized struct {
	game.Game
	seats int
}

func (g sized) Seats() int { return g.seats }

func (g sized) Traits() game.Traits {
	t := game.TraitsOf(g.Game)
	t.MinSeats = g.seats
	if t.Policy != nil { // remove from the teams the seats that this table size lacks
		policy := *t.Policy
		policy.Teams = nil
		for _, team := range t.Policy.Teams {
			if team = slices.DeleteFunc(slices.Clone(team), func(seat int) bool { return seat >= g.seats }); len(team) > 0 {
				policy.Teams = append(policy.Teams, team)
			}
		}
		t.Policy = &policy
	}
	return t
}

func (g sized) Deal(s game.Setup) (game.Hand, error) {
	s.Seats = g.seats
	return g.Game.Deal(s)
}

func (g sized) Follow(seat int, rules, view []byte) (game.Follower, error) {
	if seat >= g.seats && seat < g.Game.Seats() { // the game cannot know the size of the table
		return nil, fmt.Errorf("no seat %d", seat)
	}
	return g.Game.Follow(seat, rules, view)
}

func (s *suite) noBots() bool { return game.TraitsOf(s.g).NoBots }

// each runs check for some hands. A game with a seat range is played at up to three sizes, and a hand costs about the cube of
// its seats to check, so larger tables get fewer hands.
func (s *suite) each(hands int, check func(n int) error) error {
	if g, ok := s.g.(sized); ok {
		hands = min(hands, max(1, 4*hands/(g.seats*g.seats*g.seats)))
	}
	return each(hands, check)
}

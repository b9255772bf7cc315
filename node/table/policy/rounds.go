package policy

import (
	"cmp"
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// NeedsRounds reports whether a game requires the cluster level versions.Rounds. declared may be nil.
func NeedsRounds(declared *game.Policy) bool {
	return declared != nil && (declared.Carries || declared.EndsRound || declared.OpenSeats)
}

// MostHands returns the most hands that a round of a game may have. open means an open table. declared may be nil.
func MostHands(declared *game.Policy, open bool) uint32 {
	if open {
		return game.MaxRoundHands
	}
	return uint32(declared.MostHands())
}

// DefaultHands returns the length of a round if the request names none; 0 = the game leaves it to the queue, room or backend.
func DefaultHands(declared *game.Policy, open bool) uint32 {
	switch {
	case open:
		return game.MaxRoundHands
	case declared == nil:
		return 0
	case declared.EndsRound && declared.Hands == 0:
		return game.MaxRoundHands
	}
	return uint32(declared.Hands)
}

// RoundHands returns the number of hands that a request gets: the one that it asks for, else the default, else fallback. The error
// has the code HANDS_UNKNOWN.
func RoundHands(declared *game.Policy, open bool, asked, fallback uint32) (uint32, error) {
	if most := MostHands(declared, open); asked > most {
		return 0, game.Errorf(wirepb.Code_HANDS_UNKNOWN, "%d hands, at most %d", asked, most)
	}
	return cmp.Or(asked, DefaultHands(declared, open), fallback), nil
}

// NextRound returns the seats and the first dealer of a rematch, in which the first move passes on. It rotates the players by the
// smallest shift that keeps partners together, which works both if seat 0 begins and if the dealer does. If the players have chosen
// their seats, or no shift keeps the teams, the dealer advances instead. teams has the team of each seat, or is nil.
func NextRound[T any](seats []T, teams []uint32, dealer uint32, chosen bool) ([]T, uint32) {
	for shift := 1; shift < len(seats) && !chosen; shift++ {
		if keepsTeams(teams, shift) {
			return slices.Concat(seats[shift:], seats[:shift]), dealer
		}
	}
	return slices.Clone(seats), (dealer + 1) % uint32(max(len(seats), 1))
}

func keepsTeams(teams []uint32, shift int) bool {
	shifted := func(seat int) uint32 { return teams[(seat+shift)%len(teams)] }
	for a := range teams {
		for b := range a {
			if (teams[a] == teams[b]) != (shifted(a) == shifted(b)) {
				return false
			}
		}
	}
	return true
}

package turns

import (
	"fmt"

	"teahouse/pkg/game"
)

// ReadAudiences converts the lists that the named function of the rules has returned, one for each seat. It returns nil for nil.
func ReadAudiences(function string, lists [][]int, seats int) ([]game.Audience, error) {
	if lists == nil {
		return nil, nil
	}
	if len(lists) != seats {
		return nil, fmt.Errorf("%s has %d lists for %d seats", function, len(lists), seats)
	}
	bySeat := make([]game.Audience, seats)
	for sender, list := range lists {
		for _, seat := range list {
			if seat < game.Public || seat >= seats {
				return nil, fmt.Errorf("%s of seat %d lists seat %d at a table of %d", function, sender, seat, seats)
			}
			bySeat[sender] = bySeat[sender].With(seat)
		}
	}
	return bySeat, nil
}

// Audiences implements game.Addressed.
func (h *Hand) Audiences(int) game.Audiences { return h.Frame.Audiences }

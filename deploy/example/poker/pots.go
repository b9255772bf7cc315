package poker

import "slices"

func (s *state) pot() (chips int64) {
	for _, p := range s.Players {
		chips += p.Paid
	}
	return chips
}

// showdown reports whether the players in the hand have to show their cards.
func (s *state) showdown() bool { return s.Over && s.count(player.inHand) > 1 }

func (s *state) strengthOf(p player) strength { return best(slices.Concat(p.Cards[:], s.Board[:])) }

// awardPots divides the chips. Each amount that a player in the hand has paid closes a pot, which only players who have paid as much
// can win. What none of them has matched goes back.
func (s *state) awardPots() {
	var caps []int64
	for _, p := range s.Players {
		if p.inHand() {
			caps = append(caps, p.Paid)
		}
	}
	slices.Sort(caps)
	var floor int64
	for _, limit := range slices.Compact(caps) {
		var chips int64
		for _, p := range s.Players {
			chips += max(min(p.Paid, limit)-floor, 0)
		}
		s.share(chips, s.winners(limit))
		floor = limit
	}
	for seat, p := range s.Players {
		s.Players[seat].Won += max(p.Paid-floor, 0)
	}
}

// winners returns the seats with the best cards among those that have paid so much, starting to the left of the dealer.
func (s *state) winners(paid int64) (seats []int) {
	var top strength
	for step := 1; step <= len(s.Players); step++ {
		seat := (s.Dealer + step) % len(s.Players)
		p := s.Players[seat]
		if !p.inHand() || p.Paid < paid {
			continue
		}
		own := s.strengthOf(p)
		switch slices.Compare(own, top) {
		case 1:
			top, seats = own, []int{seat}
		case 0:
			seats = append(seats, seat)
		}
	}
	return seats
}

// share splits a pot. Odd chips go to the first seats.
func (s *state) share(chips int64, seats []int) {
	n := int64(len(seats))
	for i, seat := range seats {
		s.Players[seat].Won += chips / n
		if int64(i) < chips%n {
			s.Players[seat].Won++
		}
	}
}

package poker

import (
	"fmt"
	"slices"

	"teahouse/pkg/game/typed"
)

const fold, check = "fold", "check"

func (p player) inHand() bool { return !p.Bust && !p.Folded }
func (p player) canBet() bool { return p.inHand() && p.Stack > 0 }

// pay moves chips to the pot: all of them, if the player has fewer.
func (p *player) pay(chips int64) {
	chips = min(chips, p.Stack)
	p.Stack -= chips
	p.Bet += chips
	p.Paid += chips
}

func (s *state) count(counts func(player) bool) (n int) {
	for _, p := range s.Players {
		if counts(p) {
			n++
		}
	}
	return n
}

// after searches clockwise from the seat's left neighbour round to the seat itself. It returns the first match, or nobody.
func (s *state) after(seat int, matches func(player) bool) int {
	for step := 1; step <= len(s.Players); step++ {
		if next := (seat + step) % len(s.Players); matches(s.Players[next]) {
			return next
		}
	}
	return nobody
}

// postBlinds starts the betting. Between two players, the dealer posts the small blind.
func (s *state) postBlinds() {
	if s.Players[s.Dealer].Bust {
		s.Dealer = s.after(s.Dealer, player.inHand)
	}
	small := s.after(s.Dealer, player.inHand)
	if s.count(player.inHand) == 2 {
		small = s.Dealer
	}
	big := s.after(small, player.inHand)
	s.Players[small].pay(s.BigBlind / 2)
	s.Players[big].pay(s.BigBlind)
	s.Level, s.MinRaise = s.BigBlind, s.BigBlind
	s.Turn = s.after(big, s.mustAct)
}

func (s *state) mustAct(p player) bool {
	if !p.canBet() {
		return false
	}
	if s.count(player.canBet) == 1 { // the others are all-in, so it only remains to call them
		return slices.ContainsFunc(s.Players, func(other player) bool { return other.inHand() && other.Bet > p.Bet })
	}
	return !p.Acted || p.Bet < s.Level
}

// advance passes the turn on from a seat. While no player has to act, it turns up the next community cards, and may end the hand.
func (s *state) advance(from int) {
	for s.count(player.inHand) > 1 {
		s.Turn = s.after(from, s.mustAct)
		if s.Turn != nobody {
			return
		}
		if s.Open == len(s.Board) {
			break
		}
		s.nextStreet()
		from = s.Dealer
	}
	s.Turn, s.Over = nobody, true
	s.awardPots()
}

func (s *state) nextStreet() {
	s.Open = max(s.Open+1, 3)
	s.Level, s.MinRaise = 0, s.BigBlind
	for seat := range s.Players {
		s.Players[seat].Bet, s.Players[seat].Acted = 0, false
	}
}

// choice is a legal move, with the player's bet after it.
type choice struct {
	move string
	bet  int64
}

// choices offers the least raise, all-in, and between them half the pot, the pot and twice the pot.
func (s *state) choices(p player) []choice {
	allIn := p.Bet + p.Stack
	owed := min(s.Level, allIn) - p.Bet
	all := []choice{{check, p.Bet}}
	if owed > 0 {
		all = []choice{{fold, p.Bet}, {fmt.Sprint("call ", owed), p.Bet + owed}}
	}
	reopened := !p.Acted || s.Level-p.Bet >= s.MinRaise // an all-in of less than a full raise does not reopen the betting
	if allIn <= s.Level || !reopened || s.count(player.canBet) == 1 {
		return all
	}
	pot := s.pot() + owed
	for _, by := range []int64{s.MinRaise, pot / 2, pot, 2 * pot} {
		if to := s.Level + max(by, s.MinRaise); to > all[len(all)-1].bet && to < allIn {
			all = append(all, choice{fmt.Sprint("raise to ", to), to})
		}
	}
	return append(all, choice{fmt.Sprint("all-in ", allIn), allIn})
}

func legalMoves(s *state, seat int) (moves []string) {
	for _, c := range s.choices(s.Players[seat]) {
		moves = append(moves, c.move)
	}
	return moves
}

func play(_ typed.Table, s *state, seat int, move string) error {
	all := s.choices(s.Players[seat])
	i := slices.IndexFunc(all, func(c choice) bool { return c.move == move })
	if i < 0 {
		return fmt.Errorf("%q is not possible now", move)
	}
	s.act(seat, all[i])
	return nil
}

func (s *state) act(seat int, c choice) {
	p := &s.Players[seat]
	p.pay(c.bet - p.Bet)
	p.Acted, p.Folded = true, c.move == fold
	s.MinRaise = max(s.MinRaise, p.Bet-s.Level)
	s.Level = max(s.Level, p.Bet)
	s.advance(seat)
}

// checkOrFold makes the first of the choices, which costs nothing.
func checkOrFold(_ typed.Table, s *state, seat int) { s.act(seat, s.choices(s.Players[seat])[0]) }

// leave folds, also out of turn. A player who is all-in has no decision left, and stays in the hand.
func leave(_ typed.Table, s *state, seat int) {
	if !s.Players[seat].canBet() {
		return
	}
	s.Players[seat].Folded = true
	s.advance(s.Turn - 1 + len(s.Players)) // start one seat back, so that the seat on turn keeps the turn if it must still act
}

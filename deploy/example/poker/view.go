package poker

import (
	"fmt"

	"teahouse/pkg/game"
)

// view is what a seat or a spectator knows.
type view struct {
	Hand   int        `json:"hand"`
	Dealer int        `json:"dealer"`
	Pot    int64      `json:"pot"`
	Board  []card     `json:"board"`
	Cards  []card     `json:"cards,omitempty"` // the viewer's own
	Seats  []seatView `json:"seats"`
}

type seatView struct {
	Name   string `json:"name"`
	Stack  int64  `json:"stack"` // after the hand, including what it has won
	Bet    int64  `json:"bet,omitempty"`
	Status string `json:"status,omitempty"`
	Shows  string `json:"shows,omitempty"` // at a showdown, such as "A♠ K♦, pair"
}

func show(s *state, seat int) view {
	v := view{Hand: s.Hand, Dealer: s.Dealer, Pot: s.pot(), Board: s.Board[:s.Open]}
	if seat != game.Public && !s.Players[seat].Bust {
		v.Cards = s.Players[seat].Cards[:]
	}
	for _, p := range s.Players {
		seen := seatView{Name: p.Name, Stack: p.Stack + p.Won, Status: s.status(p)}
		if !s.Over {
			seen.Bet = p.Bet
		}
		if s.showdown() && p.inHand() {
			seen.Shows = fmt.Sprintf("%v %v, %s", p.Cards[0], p.Cards[1], categoryNames[s.strengthOf(p)[0]])
		}
		v.Seats = append(v.Seats, seen)
	}
	return v
}

func (s *state) status(p player) string {
	switch {
	case p.Folded:
		return "folded"
	case p.Won > p.Paid:
		return fmt.Sprint("wins ", p.Won-p.Paid)
	case p.Stack+p.Won > 0:
		return ""
	case p.Bust || s.Over:
		return "bust"
	}
	return "all-in"
}

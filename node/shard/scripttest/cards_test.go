package scripttest

import (
	"encoding/json"
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

// In the game cards, each seat gets the next card of an endless deck and moves once. One seat then takes a point from each other, and
// two from one that has folded. A first card that is a multiple of 7 decides the hand at the deal. The round has up to five hands.
//
// In a race, the chosen seat has finished. In a knockout it has too, but pays instead. In golf the lowest total wins.
// testdata/cards.js and testdata/cards.py are the same game.

const cardsHands = 5

type cardsData struct {
	Mode  string `json:"mode"`
	First int    `json:"first"`
}

type deck struct {
	Next int
	Out  []int
	Last game.EndReason
}

type cards struct {
	Deck                   deck
	Mode                   string
	Hand                   int
	Cards, Waiting, Folded []int
}

type cardsView struct {
	Hand, Card int
	Last       game.EndReason // why the previous hand ended
	Scores     []int64        // nil = the rules have no result
}

func (s *cards) playing() (seats []int) {
	for seat, card := range s.Cards {
		if card != 0 && !slices.Contains(s.Folded, seat) {
			seats = append(seats, seat)
		}
	}
	return seats
}

func (s *cards) chosen() int { return s.playing()[s.Deck.Next%len(s.playing())] }

func (s *cards) out() []int {
	finishes := s.Mode == "knockout" || s.Mode == "race"
	if finishes && len(s.Waiting) == 0 && len(s.playing()) > 1 {
		return append(slices.Clone(s.Deck.Out), s.chosen())
	}
	return s.Deck.Out
}

func (s *cards) result() ([]int64, bool) {
	if len(s.Waiting) > 0 {
		return nil, false
	}
	scores := make([]int64, len(s.Cards))
	for seat, card := range s.Cards {
		paid := int64(1)
		switch {
		case card == 0 || len(s.playing()) == 0:
			continue
		case slices.Contains(s.Folded, seat):
			paid = 2
		case s.Mode == "knockout":
			paid = -1
		}
		scores[seat] -= paid
		scores[s.chosen()] += paid
	}
	return scores, true
}

func dealCards(t typed.Table) cards {
	var data cardsData
	_ = json.Unmarshal(t.Data, &data) // the test has encoded it
	s := cards{Deck: deck{Next: data.First}, Mode: data.Mode, Hand: t.Hand, Cards: make([]int, t.Seats)}
	_ = json.Unmarshal(t.Carried, &s.Deck) // the first hand has none
	decided := s.Deck.Next%7 == 0
	for seat := range s.Cards {
		if !slices.Contains(s.Deck.Out, seat) {
			s.Cards[seat] = s.Deck.Next
			s.Deck.Next++
		}
	}
	if !decided {
		s.Waiting = s.playing()
	}
	return s
}

// cardsGame returns the Go version of cards. In the style "carry" it has Carry and RoundOver; otherwise AfterHand, which calls see.
func cardsGame(style string, see func(game.Ending)) game.Game {
	def := typed.Game[cards, string, cardsView]{
		Name: "cards", MinSeats: 2, MaxSeats: 4, Scoring: game.ZeroSum, DrawOffers: true,
		Setup:  dealCards,
		Active: func(s *cards, seat int) bool { return s.Waiting[0] == seat },
		Move: func(_ typed.Table, s *cards, _ int, _ string) error {
			s.Waiting = s.Waiting[1:]
			return nil
		},
		Resign: func(_ typed.Table, s *cards, seat int) {
			s.Folded = append(s.Folded, seat)
			s.Waiting = slices.DeleteFunc(s.Waiting, func(other int) bool { return other == seat })
		},
		View: func(s *cards, seat int) cardsView {
			v := cardsView{Hand: s.Hand, Last: s.Deck.Last}
			v.Scores, _ = s.result()
			if seat != game.Public {
				v.Card = s.Cards[seat]
			}
			return v
		},
		Result:   (*cards).result,
		Finished: func(s *cards, seat int) bool { return slices.Contains(s.out(), seat) },
	}
	roundOver := func(t typed.Table, s *cards) bool { return t.Hand >= cardsHands || len(s.out()) >= t.Seats-1 }
	if style == "carry" {
		def.Carry = func(_ typed.Table, s *cards) any { return deck{Next: s.Deck.Next, Out: s.out()} }
		def.RoundOver = roundOver
		return typed.New(def)
	}
	def.AfterHand = func(t typed.Table, s *cards, e game.Ending) typed.Outcome {
		see(e)
		o := typed.Outcome{Carry: deck{s.Deck.Next, s.out(), e.Reason}, RoundOver: roundOver(t, s)}
		if s.Mode == "golf" {
			o.Places = t.Totals
		}
		return o
	}
	return typed.New(def)
}

// Package poker is no-limit Texas hold'em at a cash table, where players come and go between hands.
//
// A stack is its player's buy-in plus the total of the earlier hands, so the game stores nothing between them. A backend can set
// a buy-in with the seat data {"buy_in": 500}.
package poker

import (
	"encoding/json"
	"fmt"
	"math"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

const (
	maxBuyIn = 1_000_000
	nobody   = -1
)

// state is everything about a hand.
type state struct {
	Hand     int
	Players  []player // by seat
	Dealer   int
	BigBlind int64

	Board [5]card
	Open  int // how many cards of Board are face up

	Turn     int   // a seat, or nobody
	Level    int64 // the bet that a player must match on this street
	MinRaise int64
	Over     bool
}

type player struct {
	Name  string
	Cards [2]card
	Stack int64 // the chips that are not in the pot
	Bet   int64 // on this street
	Paid  int64 // chips put in during this hand, including Bet
	Won   int64

	Bust   bool // had no chips at the deal
	Folded bool
	Acted  bool // on this street
}

// New returns the game. A move is one of the listed texts, such as "check" or "raise to 12".
func New() game.Game {
	return typed.New(typed.Game[state, string, view]{
		Name:  "poker",
		Title: "Hold'em",
		Help: "No-limit Texas hold'em. Make the best five cards from your two and the five on the board, or bet until the others fold.\n" +
			"You can leave at any time, which folds your hand unless you are all-in.",
		MinSeats: 2, MaxSeats: 9,
		Scoring:   game.ZeroSum,
		OpenSeats: true,
		Options:   []game.Option{typed.Number("buy_in", 200, 1, maxBuyIn), typed.Number("big_blind", 2, 2, 1000)},

		Validate: validate,
		Setup:    deal,
		Active:   func(s *state, seat int) bool { return seat == s.Turn },
		Moves:    legalMoves,
		Move:     play,
		Timeout:  checkOrFold,
		Resign:   leave,
		Bot:      choose,
		View:     show,

		// If the blinds leave no decision, a pause shows the cards before the result.
		Phase: func(s *state) typed.Phase {
			if s.Turn == nobody {
				return typed.Phase{Key: "all-in", Limit: time.Second}
			}
			return typed.Phase{}
		},
		Expire: func(_ typed.Table, s *state) { s.advance(s.Dealer) },

		Result:    result,
		Finished:  finished,
		RoundOver: roundOver,
	})
}

// buyIn returns the chips with which a seat's player has arrived.
func buyIn(t typed.Table, seat int) (int64, error) {
	data := struct {
		BuyIn float64 `json:"buy_in"` // a backend may write 500.0
	}{float64(t.Int("buy_in"))}
	given := t.Players[seat].Data
	malformed := given != nil && json.Unmarshal(given, &data) != nil
	if malformed || data.BuyIn != math.Trunc(data.BuyIn) || data.BuyIn < 1 || data.BuyIn > maxBuyIn {
		return 0, fmt.Errorf("the data of seat %d must be an object whose buy_in is a whole number from 1 to %d", seat, maxBuyIn)
	}
	return int64(data.BuyIn), nil
}

func validate(t typed.Table) error {
	for seat := range t.Players {
		if _, err := buyIn(t, seat); err != nil {
			return err
		}
	}
	return nil
}

// stack returns a seat's chips outside a hand. A player with an invalid buy-in has none.
func stack(t typed.Table, seat int) int64 {
	chips, err := buyIn(t, seat)
	if err != nil {
		return 0
	}
	return max(chips+t.Totals[seat], 0)
}

func deal(t typed.Table) state {
	s := state{Hand: t.Hand, Dealer: t.Dealer, BigBlind: int64(t.Int("big_blind")), Turn: nobody}
	deck := t.Rand.Perm(deckSize)
	draw := func(cards []card) {
		for i := range cards {
			cards[i], deck = card(deck[0]), deck[1:]
		}
	}
	draw(s.Board[:])
	for seat, who := range t.Players {
		p := player{Name: who.Name, Stack: stack(t, seat)}
		p.Bust = p.Stack == 0
		draw(p.Cards[:])
		s.Players = append(s.Players, p)
	}
	if s.count(player.inHand) >= 2 {
		s.postBlinds()
	}
	return s
}

func result(s *state) (scores []int64, over bool) {
	for _, p := range s.Players {
		scores = append(scores, p.Won-p.Paid)
	}
	return scores, s.Over
}

func finished(s *state, seat int) bool {
	p := s.Players[seat]
	lostAll := s.Over && p.Stack+p.Won == 0
	return p.Bust || lostAll
}

// roundOver ends a table with fixed seats when one player has all the chips. An open table waits for new players instead.
func roundOver(t typed.Table, _ *state) bool {
	solvent := 0
	for seat := range t.Seats {
		if stack(t, seat) > 0 {
			solvent++
		}
	}
	return !t.OpenSeats && solvent < 2
}

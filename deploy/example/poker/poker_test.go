package poker

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/game/typed/typedtest"
	"teahouse/pkg/gamecase"
)

func TestPoker(t *testing.T) {
	typedtest.Run(t, New(), typedtest.Data{Seats: []any{json.RawMessage(`{"buy_in":30.0}`), nil, map[string]int{"buy_in": 1}}})
}

// dealt returns a hand with the blinds 1 and 2, which seat 0 deals. A lower seat has the better cards.
func dealt(stacks ...int64) *state {
	s := &state{BigBlind: 2, Board: [5]card(cards("2♣ 7♦ 9♥ 3♠ 4♣"))}
	for seat, chips := range stacks {
		own := cards([]string{"A♣ A♦", "K♣ K♦", "Q♣ Q♦", "J♣ J♦"}[seat])
		s.Players = append(s.Players, player{Stack: chips, Cards: [2]card(own)})
	}
	s.postBlinds()
	return s
}

func TestBetting(t *testing.T) {
	for name, c := range map[string]struct {
		stacks []int64
		steps  string // "SEAT MOVE", where a move may also be "leave" or "late"
		want   string // the scores, or the seat on turn with its moves
	}{
		"the first raises":         {[]int64{100, 100, 100}, "", `0 ["fold" "call 2" "raise to 4" "raise to 7" "raise to 12" "all-in 100"]`},
		"the big blind's option":   {[]int64{5, 5}, "0 call 1", `1 ["check" "raise to 4" "all-in 5"]`},
		"no raise below the least": {[]int64{100, 100, 20}, "0 raise to 12, 1 fold", `2 ["fold" "call 10" "all-in 20"]`},
		"nor half a small pot":     {[]int64{100, 3}, "0 call 1, 1 check", `1 ["check" "all-in 1"]`},
		"all fold":                 {[]int64{100, 100, 100}, "0 fold, 1 fold", "[0 -1 1]"},
		"late seats":               {[]int64{9, 9}, "0 call 1, 1 late, 1 late, 0 raise to 4, 1 late", "[2 -2]"},
		"a showdown":               {[]int64{9, 9}, "0 call 1, 1 check, 1 check, 0 check, 1 check, 0 check, 1 raise to 2, 0 call 2", "[4 -4]"},
		"side pots":                {[]int64{10, 30, 60, 100}, "3 all-in 100, 0 call 10, 1 call 29, 2 call 58", "[30 30 0 -60]"},
		"a short all-in":           {[]int64{100, 100, 13}, "0 raise to 12, 1 call 11, 2 all-in 13", `0 ["fold" "call 1"]`},
		"leaving out of turn":      {[]int64{5, 5, 5}, "1 leave", `0 ["fold" "call 2" "raise to 4" "all-in 5"]`},
		"leaving after a bet":      {[]int64{100, 100}, "0 raise to 10, 0 leave", "[-2 2]"},
		"leaving all-in":           {[]int64{10, 100}, "0 all-in 10, 0 leave, 1 call 8", "[10 -10]"},
	} {
		s := dealt(c.stacks...)
		for step := range strings.FieldsFuncSeq(c.steps, func(r rune) bool { return r == ',' }) {
			step = strings.TrimSpace(step)
			switch seat, move := int(step[0]-'0'), step[2:]; {
			case move == "leave":
				leave(typed.Table{}, s, seat)
			case seat != s.Turn:
				t.Fatalf("%s: %s: seat %d is on turn", name, step, s.Turn)
			case move == "late":
				checkOrFold(typed.Table{}, s, seat)
			default:
				if err := play(typed.Table{}, s, seat, move); err != nil {
					t.Fatalf("%s: %v; the moves are %q", name, err, legalMoves(s, seat))
				}
			}
		}
		scores, over := result(s)
		got := fmt.Sprint(scores)
		if !over {
			got = fmt.Sprintf("%d %q", s.Turn, legalMoves(s, s.Turn))
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestOddChipGoesToTheLeftOfTheDealer(t *testing.T) {
	s := dealt(2, 9, 2)
	s.Board = [5]card(cards("10♠ J♠ Q♠ K♠ A♠"))
	for _, move := range []string{"call 2", fold} {
		if err := play(typed.Table{}, s, s.Turn, move); err != nil {
			t.Fatal(err)
		}
	}
	if scores, over := result(s); !over || !slices.Equal(scores, []int64{0, -1, 1}) {
		t.Errorf("the scores are %v, over: %t", scores, over)
	}
}

func TestInvalidBuyIn(t *testing.T) {
	for _, data := range []string{`{"buy_in":0}`, `{"buy_in":1.5}`, `{"buy_in":1000001}`, `100`} {
		c := gamecase.Case{Game: "poker", Seats: 2, SeatData: []json.RawMessage{[]byte("null"), []byte(data)}}
		if _, err := c.Setup(New()); err == nil || !strings.Contains(err.Error(), "seat 1") {
			t.Errorf("%s: %v", data, err)
		}
	}
}

// Random play at fixed seats ends with one player who has all the chips, and shows no card too early.
func TestChipsAndCardsOverARound(t *testing.T) {
	g, rng := New(), rand.New(rand.NewPCG(1, 2))
	for seats := 2; seats <= 6; seats++ {
		setup, err := (&gamecase.Case{Game: "poker", Seats: seats, Options: []byte(`{"buy_in":40}`)}).Setup(g)
		if err != nil {
			t.Fatal(err)
		}
		setup.OpenSeats = false
		round := gamecase.NewRound(g, setup)
		for continues := true; continues; {
			round.Setup.Seed[rng.IntN(32)]++
			h, err := gamecase.Deal(g, round.Setup)
			for err == nil && !checkSecrets(t, h) {
				err = randomStep(h, seats, rng)
			}
			if err == nil {
				continues, err = round.Next(h)
			}
			if err != nil {
				t.Fatal(err)
			}
			for seat, total := range round.Setup.Totals {
				if finished := h.(game.Finisher).Finished(seat); total < -40 || finished != (total == -40) {
					t.Fatalf("seat %d has the total %d, finished: %t", seat, total, finished)
				}
			}
		}
		if got := slices.Max(round.Setup.Totals); got != 40*int64(seats-1) {
			t.Errorf("the round ends with the totals %v", round.Setup.Totals)
		}
	}
}

func stateOf(h gamecase.Hand) (s state) {
	_ = json.Unmarshal(gamecase.State(h), &s)
	return s
}

func randomStep(h gamecase.Hand, seats int, rng *rand.Rand) (err error) {
	switch s := stateOf(h); {
	case s.Turn == nobody:
		_, err = h.Expire()
	case rng.IntN(20) == 0:
		_, err = h.Resign(rng.IntN(seats))
	default:
		moves := legalMoves(&s, s.Turn)
		_, err = h.Move(s.Turn, fmt.Appendf(nil, "%q", moves[rng.IntN(len(moves))]))
	}
	return err
}

// checkSecrets searches all views for the cards that their viewers must not know, and reports whether the hand is over.
func checkSecrets(t *testing.T, h gamecase.Hand) (over bool) {
	s := stateOf(h)
	for viewer := game.Public; viewer < len(s.Players); viewer++ {
		hidden := slices.Clone(s.Board[s.Open:])
		for seat, p := range s.Players {
			shown := s.Over && s.Open == 5 && p.inHand() && s.count(player.inHand) > 1
			if seat != viewer && !shown {
				hidden = append(hidden, p.Cards[:]...)
			}
		}
		for _, c := range hidden {
			if bytes.Contains(h.View(viewer), []byte(c.String())) {
				t.Fatalf("seat %d sees %v in %s", viewer, c, h.View(viewer))
			}
		}
	}
	return s.Over
}

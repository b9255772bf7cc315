package dice

import (
	"encoding/json"
	"math/rand/v2"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/gametest"
)

// Checks the game.Game contract, on which tables, clients and bots rely, with random hands.
func TestContract(t *testing.T) {
	gametest.Run(t, New(), gametest.Config{Legal: legal, Twins: twins, Bounds: gametest.Bounds{Prompt: 1, Event: 200, View: 4 << 10, Snapshot: 4 << 10, Move: 40, Events: 1, Acts: 120}})
}

// legal lists some bids, and the call.
func legal(overrides, view, _ []byte, rng *rand.Rand) ([][]byte, error) {
	h, err := liar{}.begin(state{Rules: overrides})
	if err != nil {
		return nil, err
	}
	var v View
	if err := json.Unmarshal(view, &v); err != nil {
		return nil, err
	}
	var moves [][]byte
	last := Bid{}
	if len(v.Bids) > 0 {
		last = v.Bids[len(v.Bids)-1]
		moves = append(moves, encode(Move{Call: true}))
	}
	for count := 1; count <= seats*h.rules.Dice; count++ {
		if b := (Bid{count, 1 + rng.IntN(6)}); b.above(last) {
			moves = append(moves, encode(Move{Bid: &b}))
		}
	}
	return moves, nil
}

// twins returns two hands that differ only in other players' dice. The viewer must not be able to tell them apart before a call.
func twins(g game.Game, overrides []byte, rng *rand.Rand) (*gametest.Twins, error) {
	viewer := rng.IntN(seats+1) - 1
	first := state{Rules: overrides, Dealer: rng.IntN(seats)}
	h, err := liar{}.begin(first)
	if err != nil {
		return nil, err
	}
	second := first
	for seat := range seats {
		for range h.rules.Dice {
			a, b := 1+rng.IntN(6), 1+rng.IntN(6)
			if seat == viewer {
				b = a
			}
			first.Dice[seat], second.Dice[seat] = append(first.Dice[seat], a), append(second.Dice[seat], b)
		}
	}
	t := &gametest.Twins{Viewers: []int{viewer}}
	for i, s := range []state{first, second} {
		if t.Hands[i], err = g.Restore(encode(s)); err != nil {
			return nil, err
		}
	}
	turn := first.Dealer
	for count := 1; count <= seats*h.rules.Dice; count += 1 + rng.IntN(4) {
		move, seat := encode(Move{Bid: &Bid{count, 1 + rng.IntN(6)}}), turn
		act := []gametest.Act{func(h game.Hand) (game.Step, error) { return h.Move(seat, move) }}
		t.Steps = append(t.Steps, [2][]gametest.Act{act, act})
		turn = (turn + 1) % seats
	}
	return t, nil
}

func TestWhoLoses(t *testing.T) {
	for _, c := range []struct {
		wild  string
		bid   Bid
		loser int
	}{
		{"true", Bid{4, 6}, 1},  // three sixes and a wild one: the caller loses
		{"true", Bid{5, 6}, 0},  // one too many: the bidder loses
		{"false", Bid{4, 6}, 0}, // ones are not wild
	} {
		snapshot := encode(state{Rules: json.RawMessage(`{"dice":2,"wild":` + c.wild + `}`), Dice: [seats][]int{{6, 6}, {6, 1}, {2, 3}}, Bids: []Bid{c.bid}, Called: true})
		h, err := New().Restore(snapshot)
		if err != nil {
			t.Fatal(err)
		}
		r, over := h.Result()
		if !over || r.NextDealer != c.loser || r.Scores[c.loser] != -2 {
			t.Errorf("%v, wild %s: %+v, want seat %d to pay", c.bid, c.wild, r, c.loser)
		}
	}
}

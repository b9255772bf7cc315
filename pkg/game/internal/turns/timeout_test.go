package turns

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"

	"teahouse/pkg/game"
)

func TestForfeitedSeatsComeLastAndTheOthersKeepTheirOrder(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	for n := range 3000 {
		seats := 3 + rng.IntN(game.MaxSeats-2)
		r := Referee{Scoring: []game.Scoring{game.Points, game.Ranks, game.ZeroSum}[n%3]}
		r.Lineup.Players = r.Lineup.Seated(seats, nil)
		scores := make([]int64, seats)
		for seat := range scores {
			points := 1 + rng.Int64N(int64(seats))
			if scores[seat] += points; r.Scoring == game.ZeroSum {
				scores[rng.IntN(seats)] -= points
			}
		}
		out := Seats(1 + rng.IntN(1<<seats-2))
		exempt := Seats(rng.IntN(1<<seats)*(n%2)) &^ out
		placed := r.Settle(Frame{Scores: scores}, Forfeits{Out: out, Exempt: exempt}).Scores
		before, _ := r.Scoring.Earned(scores)
		after, err := r.Scoring.Earned(placed)
		if err != nil {
			t.Fatal(err)
		}
		_, bestGone := scoreRange(scores, out)
		worstOther, _ := scoreRange(scores, r.all()&^out&^exempt)
		if r.Scoring == game.ZeroSum && bestGone < worstOther && !slices.Equal(placed, scores) {
			t.Fatalf("%v becomes %v, although the seats %v are last", scores, placed, out.List())
		}
		for _, seat := range exempt.List() {
			if r.Scoring != game.Ranks && placed[seat] != scores[seat] {
				t.Fatalf("%s: %v becomes %v for the finished seat %d", r.Scoring, scores, placed, seat)
			}
		}
		for _, a := range (r.all() &^ out &^ exempt).List() {
			for _, b := range (r.all() &^ exempt).List() {
				want := cmp.Compare(before[a], before[b])
				if out.Has(b) {
					want = 1
				}
				if cmp.Compare(after[a], after[b]) != want {
					t.Fatalf("%s: %v without the seats %v becomes %v", r.Scoring, scores, out.List(), placed)
				}
			}
		}
	}
}

package scripttest

import (
	"slices"
	"testing"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// The first seat forfeits the first hand and plays all others. The rules score that hand through their resign function, so its
// teammate is rated by the standings.
func TestEarlyForfeitIsRatedAsQuitting(t *testing.T) {
	for language, start := range cardsGames {
		t.Run(language, func(t *testing.T) {
			g := start(t, "afterHand", func(game.Ending) {})
			r := &round{T: t, g: g, shape: shape{mode: "pot", teams: true}, level: versions.TrueResults.Level()}
			r.create()
			missed := false
			for !r.table.Over() {
				seats := r.table.Message().GetSeats()
				asked := slices.IndexFunc(seats, func(s *tablepb.Seat) bool { return s.GetPrompt().GetNumber() != 0 })
				switch {
				case r.table.Waiting():
					step := &tablepb.Command{Body: &tablepb.Command_Step{Step: &tablepb.Step{}}}
					r.compute(step)
					r.apply(step)
				case asked >= 0 && missed:
					r.send(seats[asked].Player, &tablepb.Move{Prompt: seats[asked].Prompt.Number, Move: []byte(`"play"`)})
				default:
					missed = missed || asked >= 0
					r.now, _ = r.table.NextDeadline()
					r.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: r.table.Due(r.now)[0]}})
				}
			}
			last, _ := r.table.Result(cardsHands)
			if !slices.Equal(last.Forfeited, []int{0}) || len(last.Defeated) > 0 {
				t.Errorf("the seats %v have quit, and %v are rated as last", last.Forfeited, last.Defeated)
			}
		})
	}
}

package whole

import (
	"fmt"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// twoQuestions asks both seats twice, in phases of 2 s. A seat scores the number that it answers.
func twoQuestions() game.Game {
	type quiz struct {
		Question int
		Answered [2]bool
		Points   [2]int64
	}
	return typed.New(typed.Game[quiz, int64, struct{}]{
		Name: "questions", MinSeats: 2, Hands: 1,
		Setup:  func(typed.Table) quiz { return quiz{} },
		Active: func(s *quiz, seat int) bool { return !s.Answered[seat] },
		Phase:  func(s *quiz) typed.Phase { return typed.Phase{Key: fmt.Sprint(s.Question), Limit: 2 * time.Second} },
		Move: func(_ typed.Table, s *quiz, seat int, points int64) error {
			s.Answered[seat] = true
			s.Points[seat] += points
			return nil
		},
		Expire: func(_ typed.Table, s *quiz) { s.Question, s.Answered = s.Question+1, [2]bool{} },
		View:   func(*quiz, int) struct{} { return struct{}{} },
		Result: func(s *quiz) ([]int64, bool) { return s.Points[:], s.Question == 2 },
	})
}

// The leader's gateway freezes after the first answers, so the leader misses the last question.
func TestFrozenGatewayCostsTheLeaderNoRating(t *testing.T) {
	p := plan{nodes: 1, gateways: 2}
	simulate(t, 1, p.nodes, p.gateways, func(c *host.Config) { c.Games = []game.Game{twoQuestions()} }, func(w *world) {
		ctx := w.t.Context()
		players, leave := w.readers(2)
		defer leave()
		for _, player := range players {
			_, err := player.Join(ctx, &wirepb.JoinRequest{Queue: "questions"})
			w.must(err)
		}
		leader, other := w.sit(players[0].Client), w.sit(players[1].Client)
		answer := func(at *client.Table, points string) {
			prompt := w.until(at, func(e client.Event) bool { return e.Event.GetPrompt() != nil })
			_, err := at.Move(ctx, prompt.Number, []byte(points))
			w.must(err)
		}
		answer(leader, "10")
		answer(other, "1")
		gateway := w.gateways[:1]
		repair := w.inflict([]fault{frozen(gateway, append(p.peersOf(gateway...), "guests"), silent)})
		time.AfterFunc(6*time.Second, repair)
		defer time.Sleep(6 * time.Second)
		answer(other, "1")
		ended := w.until(other, func(e client.Event) bool { return e.Event.GetRoundEnded() != nil }).Event.GetRoundEnded()
		for seat, result := range ended.SeatResults {
			leads := ended.Totals[seat] == 10
			if gains := result.Rating.GetAfter() > result.Rating.GetBefore(); gains != leads || result.Forfeited {
				w.t.Errorf("the round ends with %v", ended)
			}
		}
		if len(ended.SeatResults) != 2 || ended.Totals[0]+ended.Totals[1] != 12 {
			w.t.Errorf("the round ends with %v", ended)
		}
	})
}

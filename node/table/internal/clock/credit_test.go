package clock

import (
	"testing"
	"time"

	"teahouse/node/table/policy"
	"teahouse/pkg/game"
)

// The game reopens a prompt for which auto-play has no answer. The displaced player keeps the time that was left.
func TestReopenedPromptKeepsItsCredit(t *testing.T) {
	behaviour := &policy.Behaviour{Banks: policy.ChessBanks, Grace: policy.SharedGrace, WholeViews: true, AutoDelay: 500}
	s := &Seat{Auto: true}
	c := &Clock{Policy: behaviour, Seats: []*Seat{s}}
	c.Open(0, game.Prompt{Serial: 1, Limit: 10 * time.Second}, 1000)
	s.Prompt.Number = 1
	c.Displace(0, 1200, 31_200, 1200)
	c.Close(0, 1700)
	c.Open(0, game.Prompt{Serial: 2, Limit: 10 * time.Second, Forfeits: true}, 1700)
	s.Prompt.Number = 2
	c.Return(0, 20_000)
	if left, _ := s.Prompt.Left(20_000); left != 9800 {
		t.Errorf("%d ms are left, want 9800", left)
	}
}

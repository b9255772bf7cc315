package ladder

import (
	"context"
	"crypto/rand"
	"math"

	"teahouse/node/runtime/home"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const (
	// leastDeals is how many deals a bot needs to be listed. Only the newest lastDeals count, because its author may improve it.
	leastDeals, lastDeals = 50, 1000
	// z95 is the 97.5% quantile of the normal distribution, which a mean over many deals follows.
	z95 = 1.959964
)

// advance applies the ladder bot's move, if it has an open hand, and plays until its next prompt. It scores finished deals and starts
// new ones on the way.
func (s *Service) advance(ctx context.Context, r *store.Rung, line *home.Line, move []byte) error {
	leave, err := s.cfg.Thinkers.Enter(ctx, r.Player)
	if err != nil {
		return err
	}
	defer leave()
	if line.Hand != nil {
		if err := line.Answer(move); err != nil {
			return err
		}
	}
	for {
		if line.Hand == nil {
			_, _ = rand.Read(r.Seed[:]) // never fails
			if line.Hand, err = s.deal(*r); err != nil {
				return err
			}
		}
		if err := line.GoOn(ctx); err != nil {
			return err
		}
		result, over := line.Hand.Result()
		if !over {
			r.Turn, r.Hand = r.Turn+1, line.Hand.Snapshot()
			return nil
		}
		par, err := s.par(ctx, *r)
		if err != nil {
			return err
		}
		count(r, result.Scores[line.Seat]-par)
		line.Hand = nil
	}
}

// deal deals the hand for the seed in a bot's ladder record. The dealer rotates with each deal.
func (s *Service) deal(r store.Rung) (game.Hand, error) {
	g := s.cfg.Game
	return g.Deal(game.Setup{Rules: s.rules, Seed: r.Seed, Dealer: int(r.Deals % uint64(g.Seats())), Version: g.Version()})
}

// par returns the score that the strong bot gets on the record's current deal, in the same seat.
func (s *Service) par(ctx context.Context, r store.Rung) (int64, error) {
	hand, err := s.deal(r)
	if err != nil {
		return 0, err
	}
	for line := (&home.Line{Game: s.cfg.Game, Rules: s.rules, Hand: hand}); ; {
		if err := line.GoOn(ctx); err != nil {
			return 0, err
		}
		if result, over := hand.Result(); over {
			return result.Scores[line.Seat], nil
		}
		move, err := s.cfg.Game.Think(s.rules, hand.View(line.Seat), hand.Prompt(line.Seat).Payload, game.Strong)
		if err != nil {
			return 0, err
		}
		if err := line.Answer(move); err != nil {
			return 0, err
		}
	}
}

// count adds lead, a deal's score minus the strong bot's on the same deal, to the statistics. Bots are ranked by Sure, the lower end of
// the 95% confidence interval, so that a few lucky deals take no bot to the top.
func count(r *store.Rung, lead int64) {
	r.Deals++
	r.Leads = append(r.Leads[max(0, len(r.Leads)+1-lastDeals):], lead)
	var sum, squares float64
	for _, l := range r.Leads {
		sum, squares = sum+float64(l), squares+float64(l*l)
	}
	n := float64(len(r.Leads))
	mean := sum / n
	margin := z95 * math.Sqrt(max(0, squares-sum*mean)/max(1, n-1)/n)
	r.Mean, r.Sure, r.Ranked = int64(math.Round(100*mean)), int64(math.Round(100*(mean-margin))), r.Deals >= leastDeals
}

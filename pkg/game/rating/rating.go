// Package rating computes skill ratings from the places of rounds, using the Plackett-Luce model of Weng and Lin (2011) with
// OpenSkill's parameters.
//
//	after := rating.Round([]rating.Rating{a, b, rating.Bot(game.Strong)}, totals)
//	fmt.Println(after[0].Shown())
//
// It is pure: it uses no clock or storage. Packages that settle rounds or show ratings import it.
package rating

import (
	"math"
	"slices"

	"teahouse/pkg/game"
)

// The model's parameters: a newcomer's skill (mu) and its uncertainty (sigma), the luck in one round (beta), and the drift of
// skill between rounds (tau).
const (
	mu    = 25.0
	sigma = mu / 3
	beta  = sigma / 2
	tau   = sigma / 100
)

// leastShrink limits how much one round can reduce the uncertainty: sigma² keeps at least this fraction of its value.
const leastShrink = 0.0001

// Rating is the estimate of a player's skill, as a normal distribution.
type Rating struct {
	Mu    float64
	Sigma float64 // 0 = the skill is known exactly and never changes
}

// Newcomer is the rating before the first round.
func Newcomer() Rating { return Rating{mu, sigma} }

// Bot is the fixed rating of a bot; an unknown strength counts as strong.
func Bot(s game.Strength) Rating {
	switch s {
	case game.Weak:
		return Rating{Mu: mu - 5}
	case game.Middle:
		return Rating{Mu: mu}
	}
	return Rating{Mu: mu + 5}
}

// Shown returns the rating that players see: a conservative estimate (mu - 3 sigma), scaled to 1000 for a newcomer, never below 0.
func (r Rating) Shown() int64 {
	return max(0, int64(math.Round(1000+40*(r.Mu-3*r.Sigma))))
}

// Round returns the ratings after a round in which before[i] has won totals[i]. Equal totals share a place.
func Round(before []Rating, totals []int64) []Rating { return TeamRound(before, totals, nil) }

// side is a group of players that is rated as one competitor: a single player, or teammates with the same total.
type side struct {
	team, players int
	total         int64
	mu, variance  float64 // sums over the players
	weight        float64 // proportional to the side's chance of winning
}

// TeamRound is Round for players in teams; nil = each plays alone. A team is as strong as its members are on average, so teams may
// differ in size. A member whose total is not the team's, such as one who has resigned, is rated apart from it.
func TeamRound(before []Rating, totals []int64, teams []int) []Rating {
	f := newField(before, totals, teams)
	after := make([]Rating, len(before))
	for i := range after {
		gain, certainty := contests(f.sides, f.sideOf[i])
		after[i] = f.update(i, gain, certainty)
	}
	return after
}

// field is the players of a round, grouped into sides.
type field struct {
	drifted []Rating // by player, with the uncertainty that has grown since the last round
	sideOf  []int    // by player
	sides   []side
	spread  float64 // the uncertainty of the round's outcome
}

func newField(before []Rating, totals []int64, teams []int) field {
	f := field{drifted: slices.Clone(before), sideOf: make([]int, len(before))}
	for i, r := range before {
		if r.Sigma > 0 {
			f.drifted[i].Sigma = math.Hypot(r.Sigma, tau)
		}
		team := i
		if teams != nil {
			team = teams[i]
		}
		f.sideOf[i] = slices.IndexFunc(f.sides, func(s side) bool { return s.team == team && s.total == totals[i] })
		if f.sideOf[i] < 0 {
			f.sideOf[i] = len(f.sides)
			f.sides = append(f.sides, side{team: team, total: totals[i]})
		}
		s := &f.sides[f.sideOf[i]]
		s.players, s.mu, s.variance = s.players+1, s.mu+r.Mu, s.variance+f.drifted[i].Sigma*f.drifted[i].Sigma
	}
	for _, s := range f.sides {
		f.spread += s.variance/float64(s.players) + beta*beta
	}
	f.spread = math.Sqrt(f.spread)
	for i, s := range f.sides {
		f.sides[i].weight = math.Exp(s.mu / float64(s.players) / f.spread)
	}
	return f
}

// update returns the new rating of player i. gain and certainty are as contests returns them for the player's side.
func (f field) update(i int, gain, certainty float64) Rating {
	r := f.drifted[i]
	part := r.Sigma / f.spread
	return Rating{
		Mu:    r.Mu + r.Sigma*part*gain,
		Sigma: r.Sigma * math.Sqrt(max(1-part*part*part*certainty, leastShrink)),
	}
}

// contests returns how much better than expected side i has done, and how informative that is. Each place down to its own
// counts as a contest among the sides not yet placed.
func contests(sides []side, i int) (gain, certainty float64) {
	for q, winner := range sides {
		if winner.total < sides[i].total {
			continue
		}
		left, sharing := 0.0, 0.0
		for _, other := range sides {
			if other.total <= winner.total {
				left += other.weight
			}
			if other.total == winner.total {
				sharing++
			}
		}
		chance := sides[i].weight / left
		if gain -= chance / sharing; q == i {
			gain += 1 / sharing
		}
		certainty += chance * (1 - chance) / sharing
	}
	return gain, certainty
}

package bot

import "teahouse/pkg/mahjong"

const (
	farthest = 8  // the shanten beyond which hands are not distinguished
	longest  = 28 // the most rounds looked ahead
)

// pace holds a hand's average chances in one round, which runs from one of its draws to the next.
type pace struct {
	draw, feed float64               // chance that a waiting hand draws its tile, and that one of three opponents discards it
	progress   [farthest + 1]float64 // by shanten: chance that the hand gets one tile nearer to waiting
}

// paces holds the pace toward each form with two suits. The plain form's was measured in hands
// between these bots; the others are derived from the number of helpful tiles.
var paces = [...]pace{
	plain:      {0.07, 0.12, [...]float64{0, 0.25, 0.39, 0.49, 0.54, 0.6, 0.65, 0.7, 0.75}},
	triplets:   {0.05, 0.1, [...]float64{0, 0.22, 0.28, 0.32, 0.32, 0.32, 0.32, 0.32, 0.32}},
	sevenPairs: {0.035, 0.06, [...]float64{0, 0.12, 0.19, 0.26, 0.33, 0.4, 0.45, 0.5, 0.55}},
}

// Factors by which a one-suit hand is slower, while waiting and before that.
const oneSuitWait, oneSuitProgress = 0.95, 0.75

// ladder holds a hand's expected earnings by shanten and by rounds left, for wins of a given value.
type ladder [farthest + 1][longest + 1]float64

// prospects holds the gains and costs of future rounds that do not depend on the bot's own hand.
type prospects struct {
	again   bool    // a winner keeps playing and can win again
	keep    float64 // discount factor for the next round's value
	cost    float64 // expected loss to opponents' wins in each round before winning
	penalty float64 // loss for a hand that is not waiting when the wall is empty
}

// climb returns a hand's expected value one round earlier. That round improves the hand to the value better with
// chance q, and otherwise leaves it at the value same.
func (p *prospects) climb(q, better, same float64) float64 {
	return p.keep*(q*better+(1-q)*same) - p.cost
}

// wait holds the chances of winning in one round, and the value of those wins.
type wait struct {
	draw, feed float64
	drawn, fed float64 // points for a win by self-draw, and by a discard
}

// earn returns the expected value of waits from this round on, given later, their value from the next
// round on. A win by a discard is declined if waiting is worth more.
func (p *prospects) earn(waits []wait, later float64) float64 {
	v, drawn, fed := 0.0, 0.0, 0.0
	if p.again {
		for _, w := range waits {
			v += w.draw*w.drawn + w.feed*w.fed
		}
		return v + later
	}
	later *= p.keep
	for _, w := range waits {
		drawn += w.draw
		v += w.draw * w.drawn
	}
	claims := 0.0
	for _, w := range waits {
		claims += w.feed * max(w.fed, later)
		fed += w.feed
	}
	return v + (1-min(drawn, 1))*(claims+(1-min(fed, 1))*later) - p.cost
}

// ladder builds the ladder for hands that advance at the given progress and win by w.
func (p *prospects) ladder(w wait, progress *[farthest + 1]float64, slower float64, rounds int) *ladder {
	var l ladder
	waits := []wait{w}
	for s := 1; s <= farthest; s++ {
		l[s][0] = -p.penalty
	}
	for r := 1; r <= min(rounds, longest); r++ {
		l[0][r] = p.earn(waits, l[0][r-1])
		for s := 1; s <= farthest; s++ {
			l[s][r] = p.climb(slower*progress[s], l[s-1][r-1], l[s][r-1])
		}
	}
	return &l
}

// from returns the expected value of a hand at shanten (above 0) that improves with chance q per round.
func (l *ladder) from(p *prospects, shanten int, q float64, rounds int) float64 {
	shanten = min(shanten, farthest)
	v := l[shanten][0]
	for r := 1; r <= min(rounds, longest); r++ {
		v = p.climb(q, l[shanten-1][r-1], v)
	}
	return v
}

// suitsOf returns the suits of melds, one bit each.
func suitsOf(melds []mahjong.MeldShape) (mask int) {
	for _, m := range melds {
		mask |= 1 << m.Kind.Suit()
	}
	return mask
}

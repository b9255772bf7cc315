package poker

import (
	"fmt"
	"slices"
)

const (
	deckSize = 52
	five     = 3 // rank 0 is the two
	ten      = 8
	ace      = 12
)

var (
	rankNames = [...]string{"2", "3", "4", "5", "6", "7", "8", "9", "10", "J", "Q", "K", "A"}
	suitNames = [...]string{"♣", "♦", "♥", "♠"}
)

// card is a number below deckSize. In JSON it is a text such as "A♠".
type card int

func (c card) rank() int      { return int(c) / len(suitNames) }
func (c card) suit() int      { return int(c) % len(suitNames) }
func (c card) String() string { return rankNames[c.rank()] + suitNames[c.suit()] }

func (c card) MarshalText() ([]byte, error) { return []byte(c.String()), nil }

var cardsByName = func() map[string]card {
	all := make(map[string]card)
	for c := range card(deckSize) {
		all[c.String()] = c
	}
	return all
}()

func (c *card) UnmarshalText(text []byte) error {
	named, known := cardsByName[string(text)]
	if !known {
		return fmt.Errorf("%q is no card", text)
	}
	*c = named
	return nil
}

// The categories of hands, weakest first.
const (
	highCard = iota
	pair
	twoPair
	threeOfAKind
	straight
	flush
	fullHouse
	fourOfAKind
	straightFlush
)

var categoryNames = [...]string{"high card", "pair", "two pair", "three of a kind", "straight", "flush", "full house", "four of a kind", "straight flush"}

// strength is a category, followed by the ranks that break a tie. slices.Compare orders strengths.
type strength []int

// best returns the strength of the best five among up to seven cards.
func best(cards []card) strength {
	var counts [len(rankNames)]int
	var bySuit [len(suitNames)][]int
	var ranks []int // distinct, and like bySuit in descending order
	for _, c := range slices.Backward(slices.Sorted(slices.Values(cards))) {
		counts[c.rank()]++
		bySuit[c.suit()] = append(bySuit[c.suit()], c.rank())
		if counts[c.rank()] == 1 {
			ranks = append(ranks, c.rank())
		}
	}
	top := ofAKind(ranks, counts)
	consider := func(other strength) {
		if slices.Compare(other, top) > 0 {
			top = other
		}
	}
	if high, found := highestStraight(ranks); found {
		consider(strength{straight, high})
	}
	for _, suited := range bySuit {
		if high, found := highestStraight(suited); found {
			consider(strength{straightFlush, high})
		} else if len(suited) >= 5 {
			consider(append(strength{flush}, suited[:5]...))
		}
	}
	return top
}

// ofAKind returns the best strength without straights and flushes.
func ofAKind(ranks []int, counts [len(rankNames)]int) strength {
	groups := slices.Clone(ranks)
	slices.SortStableFunc(groups, func(a, b int) int { return counts[b] - counts[a] })
	first, second := counts[groups[0]], 0
	if len(groups) > 1 {
		second = counts[groups[1]]
	}
	// made builds a strength from the category, the ranks of the `used` largest groups, and the highest other cards as kickers.
	made := func(category, used, kickers int) strength {
		others := slices.DeleteFunc(slices.Clone(ranks), func(rank int) bool { return slices.Contains(groups[:used], rank) })
		return slices.Concat([]int{category}, groups[:used], others[:min(kickers, len(others))])
	}
	switch {
	case first == 4:
		return made(fourOfAKind, 1, 1)
	case first == 3 && second >= 2:
		return made(fullHouse, 2, 0)
	case first == 3:
		return made(threeOfAKind, 1, 2)
	case second == 2:
		return made(twoPair, 2, 1)
	case first == 2:
		return made(pair, 1, 3)
	}
	return made(highCard, 0, 5)
}

// highestStraight finds five consecutive ranks among distinct ones in descending order. The ace also counts below the two.
func highestStraight(ranks []int) (high int, found bool) {
	for i := 0; i+4 < len(ranks); i++ {
		if ranks[i]-ranks[i+4] == 4 {
			return ranks[i], true
		}
	}
	return five, len(ranks) >= 5 && ranks[0] == ace && ranks[len(ranks)-4] == five
}

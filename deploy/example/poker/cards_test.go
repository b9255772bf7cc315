package poker

import (
	"slices"
	"strings"
	"testing"
)

func cards(text string) (all []card) {
	for name := range strings.FieldsSeq(text) {
		c, known := cardsByName[name]
		if !known {
			panic(name)
		}
		all = append(all, c)
	}
	return all
}

func TestOrderOfHands(t *testing.T) {
	var before strength
	for _, c := range []struct{ cards, category string }{ // each beats the one before
		{"2♣ 3♦ 4♥ 5♠ 7♣ 8♦ 9♥", "high card"},
		{"Q♣ K♦ A♥ 2♠ 3♣ 8♦ 9♥", "high card"},
		{"2♣ 2♦ 4♥ 5♠ 7♣ 8♦ 9♥", "pair"},
		{"2♣ 2♦ 4♥ 5♠ 7♣ 8♦ A♥", "pair"},
		{"9♣ 9♦ 8♥ 8♠ 3♣ 3♦ 2♥", "two pair"},
		{"9♣ 9♦ 8♥ 8♠ 3♣ 3♦ 4♥", "two pair"},
		{"2♣ 2♦ 2♥ 5♠ 7♣ 8♦ 9♥", "three of a kind"},
		{"A♣ 2♦ 3♥ 4♠ 5♣ 5♦ 5♥", "straight"},
		{"A♣ 2♦ 3♥ 4♠ 5♣ 6♦ K♥", "straight"},
		{"10♣ J♦ Q♥ K♠ A♣ 2♦ 3♥", "straight"},
		{"2♥ 3♥ 4♥ 5♥ 6♣ 7♥ A♠", "flush"},
		{"2♥ 3♥ 4♥ 5♥ 8♥ 7♥ A♠", "flush"},
		{"3♣ 3♦ 3♥ 2♠ 2♣ 2♦ A♥", "full house"},
		{"3♣ 3♦ 3♥ 2♠ 2♣ 4♦ 4♥", "full house"},
		{"2♣ 2♦ 2♥ 2♠ 9♣ 9♦ 9♥", "four of a kind"},
		{"2♣ 2♦ 2♥ 2♠ 3♣ 3♦ 10♥", "four of a kind"},
		{"A♠ 2♠ 3♠ 4♠ 5♠ 6♦ K♠", "straight flush"},
		{"10♠ J♠ Q♠ K♠ A♠ 9♠ 2♦", "straight flush"},
	} {
		got := best(cards(c.cards))
		if categoryNames[got[0]] != c.category || slices.Compare(got, before) <= 0 {
			t.Errorf("%s is %v, want a %s above %v", c.cards, got, c.category, before)
		}
		before = got
	}
	if a, b := best(cards("A♣ A♦ K♥ Q♠ J♣ 2♦ 3♥")), best(cards("A♣ A♦ K♥ Q♠ J♣ 8♦ 9♥")); !slices.Equal(a, b) {
		t.Errorf("a sixth card decides: %v and %v", a, b)
	}
}

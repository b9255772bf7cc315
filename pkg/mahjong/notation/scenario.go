package notation

import (
	"errors"
	"fmt"
	"strings"

	"teahouse/pkg/mahjong"
)

// Scenario is a hand with a prearranged wall and scripted moves. pkg/mahjong/testdata/scenarios/README.md has the format.
type Scenario struct {
	Rules mahjong.Rules
	Deal  mahjong.Deal
	Voids string   // a suit's letter for each seat
	Steps []string // such as "0 discard 4m", as they are written
}

// ParseScenario parses the text above the line "----". An error names the bad line, or the tiles that cannot form a wall.
func ParseScenario(text string) (Scenario, error) {
	s := Scenario{Voids: "ssss"}
	var st stack
	var rules string
	var swap bool
	text, _, _ = strings.Cut(text, "----\n")
	for i, line := range strings.Split(text, "\n") {
		var err error
		switch word, rest, _ := strings.Cut(line, " "); word {
		case "", "#":
		case "rules":
			rules = rest
		case "dealer":
			if st.dealer = strings.Index("0123", rest); len(rest) != 1 || st.dealer < 0 {
				err = errors.New("want a seat from 0 to 3")
			}
		case "0", "1", "2", "3":
			st.hands[word[0]-'0'], err = Kinds(rest)
		case "void":
			if s.Voids = rest; len(rest) != mahjong.Seats || strings.Trim(rest, "mps") != "" {
				err = errors.New("want m, p or s for each seat")
			}
		case "wall":
			st.next, err = Kinds(rest)
		case "last":
			st.last, err = Kinds(rest)
		case ">":
			swap = swap || strings.Contains(rest, "swap")
			s.Steps = append(s.Steps, strings.Split(rest, ", ")...)
		default:
			err = fmt.Errorf("no line begins with %q", word)
		}
		if err != nil {
			return s, fmt.Errorf("line %d: %w", i+1, err)
		}
	}
	var err error
	if s.Rules, err = mahjong.ParseRules([]byte(rules)); err != nil {
		return s, err
	}
	s.Rules.Swap = swap
	s.Deal, err = st.deal()
	return s, err
}

// Kinds reads any number of tiles, such as "123m55p", in their order.
func Kinds(text string) (kinds []mahjong.Kind, err error) {
	ranks := 0 // how many entries at the end of kinds still lack their suit
	for _, c := range []byte(text) {
		switch suit := strings.IndexByte("mps", c); {
		case rank(c):
			kinds = append(kinds, mahjong.Kind(c-'1'))
			ranks++
		case suit < 0:
			return nil, fmt.Errorf("%q is neither a rank nor a suit", c)
		default:
			for ; ranks > 0; ranks-- {
				kinds[len(kinds)-ranks] += mahjong.Kind(suit * 9)
			}
		}
	}
	if ranks > 0 {
		return nil, fmt.Errorf("%q ends without a suit", text)
	}
	return kinds, nil
}

// stack is the part of the wall that a scenario specifies.
type stack struct {
	dealer     int
	hands      [mahjong.Seats][]mahjong.Kind
	next, last []mahjong.Kind // the first draws after the deal, and the last draws of the wall
}

// deal builds the wall. Unspecified tiles go between the next draws and the last ones, tiao and high ranks first.
func (s stack) deal() (mahjong.Deal, error) {
	d := mahjong.Deal{Dealer: s.dealer, SwapDir: 1}
	var named, used [mahjong.NumKinds]int
	for _, kinds := range append(s.hands[:], s.next, s.last) {
		for _, k := range kinds {
			if named[k]++; named[k] > 4 {
				return d, fmt.Errorf("five tiles %v", k)
			}
		}
	}
	put := func(at int, k mahjong.Kind) {
		d.Wall[at] = mahjong.Tile(int(k)*4 + used[k])
		used[k]++
	}
	for seat, kinds := range s.hands {
		nth := (seat - s.dealer + mahjong.Seats) % mahjong.Seats // position in the dealing order
		if want := 13 + max(0, 1-nth); len(kinds) != want {
			return d, fmt.Errorf("seat %d has %d tiles, want %d", seat, len(kinds), want)
		}
		for i, k := range kinds {
			if i < 12 { // four at a time, then one by one
				put(i/4*16+nth*4+i%4, k)
			} else {
				put(i*4+nth, k)
			}
		}
	}
	at, end := 53, mahjong.NumTiles-len(s.last)
	for i, k := range s.last {
		put(end+i, k)
	}
	for _, k := range s.next {
		put(at, k)
		at++
	}
	for k := mahjong.Kind(mahjong.NumKinds - 1); at < end; k-- {
		for ; used[k] < 4; at++ {
			put(at, k)
		}
	}
	return d, nil
}

package proof

import (
	"errors"
	"fmt"
	"math/bits"

	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// firstDraw is the position in the wall after the deal.
const firstDraw = 13*mahjong.Seats + 1

// kinds counts tiles by kind.
type kinds [mahjong.NumKinds]int

func (k *kinds) add(n int, tiles ...uint32) {
	for _, t := range tiles {
		k[t] += n
	}
}

func (k kinds) plus(other kinds) kinds {
	for i := range k {
		k[i] += other[i]
	}
	return k
}

// list is the tiles, ascending.
func (k kinds) list() (tiles []uint32) {
	for t, n := range k {
		for range n {
			tiles = append(tiles, uint32(t))
		}
	}
	return tiles
}

// ledger reconstructs which tiles each seat passed in the swap. That is secret, but all hands are revealed at the end, so a tile
// that entered a hand and is unaccounted for must have been passed. It takes only events that a game.Follower has accepted.
type ledger struct {
	rules     mahjong.Rules
	wall      []mahjong.Tile
	drawn     int // tiles that have left the wall
	direction int // the swap passes tiles this many seats onward
	dealt     [mahjong.Seats]kinds

	excess [mahjong.Seats]kinds // tiles gained minus tiles accounted for, ignoring the swap
	given  []uint32             // the tiles that the record's own seat gave in the swap
	rob    bool                 // a bu-gang (added kong) was declared, and no seat has robbed one since
	over   bool
}

func newLedger(rules mahjong.Rules, deal *mahjong.Deal) (*ledger, error) {
	hand, err := mahjong.New(rules, *deal)
	if err != nil {
		return nil, err
	}
	l := &ledger{rules: rules, wall: deal.Wall[:], drawn: firstDraw, direction: deal.SwapDir}
	if rules.SwapDir != 0 {
		l.direction = rules.SwapDir
	}
	for s, tiles := range hand.Opening().Shown.Hands {
		for _, t := range tiles {
			l.dealt[s][t.Kind()]++
		}
	}
	l.excess = l.dealt
	return l, nil
}

func (l *ledger) told(e *mahjongpb.Event) error {
	if l.over {
		return errors.New("event received after the hand ended")
	}
	switch b := e.GetBody().(type) {
	case *mahjongpb.Event_Swapped:
		if int(b.Swapped.Direction) != l.direction {
			return fmt.Errorf("swapped in direction %d, want %d", b.Swapped.Direction, l.direction)
		}
		l.given = b.Swapped.Given
	case *mahjongpb.Event_Draw:
		return l.draw(b.Draw)
	case *mahjongpb.Event_Discard:
		l.excess[b.Discard.Seat].add(-1, b.Discard.GetTile())
	case *mahjongpb.Event_BuGangDeclared:
		l.rob = true
	case *mahjongpb.Event_Win:
		switch w := b.Win; {
		case w.From >= mahjong.Seats:
			return fmt.Errorf("a win from seat %d", w.From)
		case w.How == mahjongpb.Win_ZIMO && l.rules.Mode == mahjong.ModeXueliu:
			l.excess[w.Seat].add(-1, w.GetTile())
		case w.How == mahjongpb.Win_QIANGGANG && l.rob: // with several winners, count the robbed tile only once
			l.rob = false
			l.excess[w.From].add(-1, w.GetTile())
		}
	case *mahjongpb.Event_HandOver:
		l.over = true
		for s := range l.excess {
			l.excess[s].add(-1, b.HandOver.Hands[s].GetTiles()...)
			for _, m := range b.HandOver.Melds[s].GetMelds() {
				own := map[mahjongpb.Meld_Type]int{ // tiles of the meld that came from the seat's own hand
					mahjongpb.Meld_PENG: 2, mahjongpb.Meld_ZHI_GANG: 3, mahjongpb.Meld_BU_GANG: 3, mahjongpb.Meld_AN_GANG: 4,
				}[m.GetType()]
				l.excess[s].add(-own, m.GetKind())
			}
		}
	}
	return nil
}

func (l *ledger) draw(d *mahjongpb.Draw) error {
	if l.drawn == len(l.wall) {
		return errors.New("a draw from an empty wall")
	}
	tile := uint32(l.wall[l.drawn].Kind())
	l.drawn++
	if d.Tile != nil && *d.Tile != tile {
		return fmt.Errorf("draw %d was tile %d, but the wall has %d there, or earlier draws are missing", l.drawn-firstDraw, *d.Tile, tile)
	}
	l.excess[d.Seat].add(1, tile)
	return nil
}

// swaps returns what each seat gave away, or an error if no swap explains the hands that were shown.
func (l *ledger) swaps(seat int) (given [mahjong.Seats]kinds, err error) {
	if l.given == nil {
		return given, nil
	}
	var own kinds
	own.add(1, l.given...)
	if err := l.pass(seat, own, &given); err != nil || l.direction != 2 {
		return given, err
	}
	// In a swap across the table, the other two seats exchanged only with each other. If they passed tiles of the same kind, there
	// are several solutions, which all lead to the same hands.
	other := (seat + 1) % mahjong.Seats
	tiles := l.dealt[other].list()
	for a := range tiles {
		for b := range a {
			for c := range b {
				var gave kinds
				gave.add(1, tiles[a], tiles[b], tiles[c])
				if err = l.pass(other, gave, &given); err == nil {
					return given, nil
				}
			}
		}
	}
	return given, err
}

// pass derives, from the tiles that one seat passed, those of the following seats in the swap direction.
func (l *ledger) pass(first int, gave kinds, given *[mahjong.Seats]kinds) error {
	for s := first; ; {
		if !l.swappable(gave, l.dealt[s]) {
			return fmt.Errorf("the hand of seat %d does not match the wall", s)
		}
		given[s] = gave
		s = (s + l.direction) % mahjong.Seats
		gave = gave.plus(l.excess[s])
		if s != first {
			continue
		}
		if gave != given[s] {
			return fmt.Errorf("the hand of seat %d does not match the wall", s)
		}
		return nil
	}
}

// swappable reports whether gave is a legal swap of three tiles out of had.
func (l *ledger) swappable(gave, had kinds) bool {
	n, suits := 0, 0 // suits has one bit for each suit
	for k, c := range gave {
		if c < 0 || c > had[k] {
			return false
		}
		if n += c; c > 0 {
			suits |= 1 << (k / 9)
		}
	}
	return n == 3 && (bits.OnesCount(uint(suits)) == 1 || l.rules.SwapSuits == "any")
}

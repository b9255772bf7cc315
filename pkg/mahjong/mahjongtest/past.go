package mahjongtest

import (
	"fmt"

	"teahouse/pkg/mahjong"
)

// past is the history of a hand up to a moment, as needed to find other tiles that would have
// allowed the same play.
type past struct {
	rules  mahjong.Rules
	deal   mahjong.Deal
	viewer int
	known  tiles // the tiles that the viewer knows

	inputs []mahjong.Command // all inputs, with the other seats' timeouts replaced by the resulting answers

	swap    *mahjong.Event                // nil before the swap
	voids   *mahjong.Event                // nil while the void suits are secret
	base    [mahjong.Seats][]mahjong.Tile // held after the swap, or as dealt
	now     [mahjong.Seats][]mahjong.Tile // each seat's concealed tiles at the end of the recorded history
	got     [mahjong.NumTiles]int         // number of the input at which the holder got the tile
	free    [mahjong.Seats]int            // last input that the seat could not have made while holding a tile of its void suit
	won     [mahjong.Seats]bool
	pengs   []peng
	anGangs []mahjong.Event // concealed gangs whose tiles the viewer cannot see
}

// follow plays all inputs, but records the hand's history only for inputs[:few].
func follow(rules mahjong.Rules, deal mahjong.Deal, inputs []mahjong.Command, viewer, few int) (*past, error) {
	h, err := mahjong.New(rules, deal)
	if err != nil {
		return nil, err
	}
	p := &past{rules: rules, deal: deal, viewer: viewer}
	for seat := range p.free {
		p.free[seat] = -1
	}
	opening := h.Opening()
	p.base = opening.Shown.Hands
	p.known.see(&opening, viewer)
	for i, c := range inputs {
		events, err := h.Apply(c)
		if err != nil {
			return nil, fmt.Errorf("input %d, %s of seat %d: %w", i, c.Action, c.Seat, err)
		}
		if c.Action == mahjong.ActTimeout && c.Seat != viewer {
			c = spelledOut(&events[0])
		}
		p.inputs = append(p.inputs, c)
		if i >= few {
			continue
		}
		for n := range events {
			p.note(i, &events[n])
		}
		for seat := range mahjong.Seats {
			p.now[seat] = h.View(seat).Hand
		}
	}
	if few == 0 {
		p.now = p.base
	}
	return p, nil
}

// spelledOut returns the answer that a timeout produced.
func spelledOut(e *mahjong.Event) mahjong.Command {
	if e.Kind == mahjong.EventDiscard {
		return mahjong.Command{Action: mahjong.ActDiscard, Seat: e.Seat, Tile: e.Tile}
	}
	return e.Answer
}

// peng is a meld for which its maker used the two lowest tiles that it held.
type peng struct {
	at, seat int // at is the number of the input that made the peng
	tiles    []mahjong.Tile
}

func (p *past) note(i int, e *mahjong.Event) {
	p.known.see(e, p.viewer)
	switch e.Kind {
	case mahjong.EventSwap:
		p.swap, p.base = e, e.Shown.Hands
	case mahjong.EventVoid:
		p.voids = e
	case mahjong.EventDraw:
		p.got[e.Tile] = i
	case mahjong.EventDiscard:
		if e.Tile.Kind().Suit() != p.voids.Suits[e.Seat] {
			p.free[e.Seat] = i
		}
	case mahjong.EventPeng:
		p.called(i, e.Seat)
		p.pengs = append(p.pengs, peng{i, e.Seat, without(e.Meld.Tiles, []mahjong.Tile{e.Tile})})
	case mahjong.EventBuGang:
		p.called(i, e.Seat)
	case mahjong.EventGang:
		p.called(i, e.Seat)
		if e.Meld.Hidden && e.Seat != p.viewer {
			p.anGangs = append(p.anGangs, *e)
		}
	case mahjong.EventHu:
		p.won[e.Seat] = true
	}
}

func (p *past) called(i, seat int) {
	if !p.rules.VoidCalls {
		p.free[seat] = i
	}
}

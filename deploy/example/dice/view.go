package dice

import (
	"encoding/json"
	"errors"
	"fmt"

	"teahouse/pkg/game"
)

// View is all that a seat or a spectator may know. A spectator has no dice.
type View struct {
	Own   []int   `json:"own,omitempty"`
	Turn  int     `json:"turn"` // after a call: the loser
	Bids  []Bid   `json:"bids,omitempty"`
	Shown [][]int `json:"shown,omitempty"` // all dice by seat, once the hand has ended
}

func (h *hand) View(seat int) []byte { return encode(h.view(seat)) }

func (h *hand) view(seat int) View {
	v := View{Turn: h.turn(), Bids: h.state.Bids}
	if seat != game.Public {
		v.Own = h.state.Dice[seat]
	}
	if h.state.Called {
		v.Turn, v.Shown = h.loser(), h.state.Dice[:]
	}
	return v
}

// follower updates a view from events, as clients do. Events are small, so the server need not resend the view.
type follower struct{ view View }

func (liar) Follow(seat int, _, view []byte) (game.Follower, error) {
	if seat < game.Public || seat >= seats {
		return nil, fmt.Errorf("dice: no seat %d", seat)
	}
	f := new(follower)
	if len(view) == 0 { // before the deal
		return f, nil
	}
	return f, json.Unmarshal(view, &f.view)
}

func (f *follower) Told(event []byte) error {
	var e Event
	if err := json.Unmarshal(event, &e); err != nil {
		return fmt.Errorf("dice: event: %w", err)
	}
	if e.Turn < 0 || e.Turn >= seats {
		return errors.New("dice: event: no seat is to move")
	}
	f.view.Turn = e.Turn
	switch {
	case e.Bid != nil:
		f.view.Bids = append(f.view.Bids, *e.Bid)
	case e.Shown != nil:
		f.view.Shown = e.Shown
	default:
		f.view = View{Own: e.Dealt, Turn: e.Turn}
	}
	return nil
}

func (f *follower) View() []byte { return encode(f.view) }

// Think is the bot. It gets the view of its seat and so cannot cheat.
func (g liar) Think(overrides, view, _ []byte, strength game.Strength) ([]byte, error) {
	h, err := g.begin(state{Rules: overrides})
	if err != nil {
		return nil, err
	}
	var v View
	if err := json.Unmarshal(view, &v); err != nil {
		return nil, fmt.Errorf("dice: view: %w", err)
	}
	return encode(think(h.rules, v, strength)), nil
}

// think makes the highest bid that the bot's own dice and the expected value of the others support. If that bid does not
// beat the last one, it calls. A weak bot counts only its own dice.
func think(r rules, v View, strength game.Strength) Move {
	last := Bid{}
	if len(v.Bids) > 0 {
		last = v.Bids[len(v.Bids)-1]
	}
	likely := func(pips int) int {
		others, show := (seats-1)*r.Dice, 1
		if r.Wild && pips != 1 {
			show = 2
		}
		if strength == game.Weak { // assumes that no other die matches
			others = 0
		}
		return count(v.Own, pips, r.Wild) + (others*show+3)/6
	}
	var best Bid
	for pips := 1; pips <= 6; pips++ {
		if b := (Bid{likely(pips), pips}); b.Count > 0 && b.above(last) && (best == Bid{} || b.above(best)) {
			best = b
		}
	}
	switch {
	case best != Bid{}:
		return Move{Bid: &best}
	case last == Bid{}:
		return Move{Bid: &Bid{1, 1}}
	}
	return Move{Call: true}
}

package dice

import (
	"bytes"
	"encoding/json"
	"io"
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Bid claims that at least Count of all the dice show Pips.
type Bid struct {
	Count int `json:"count"`
	Pips  int `json:"pips"`
}

// above reports whether b may follow another bid.
func (b Bid) above(last Bid) bool {
	return b.Count > last.Count || b.Count == last.Count && b.Pips > last.Pips
}

// Move is a player's answer: a higher bid, or a call, which claims that the last bid was a lie.
type Move struct {
	Bid  *Bid `json:"bid,omitempty"`
	Call bool `json:"call,omitempty"`
}

// Event reports the deal, a bid or a call. Dealt dice are sent only to their owner.
type Event struct {
	Turn  int     `json:"turn"`            // whose turn it is now
	Dealt []int   `json:"dealt,omitempty"` // at the deal: the receiver's own dice
	Bid   *Bid    `json:"bid,omitempty"`
	Shown [][]int `json:"shown,omitempty"` // after a call: all dice, by seat; Turn is then the loser
}

// hand implements game.Hand.
type hand struct {
	state state
	rules rules
}

func (h *hand) turn() int { return (h.state.Dealer + len(h.state.Bids)) % seats }

func (h *hand) last() Bid {
	if len(h.state.Bids) == 0 {
		return Bid{}
	}
	return h.state.Bids[len(h.state.Bids)-1]
}

// Prompt asks the seat whose turn it is to move. Its payload is empty, because the view has all that the player needs.
func (h *hand) Prompt(seat int) game.Prompt {
	if h.state.Called || seat != h.turn() {
		return game.Prompt{}
	}
	return game.Prompt{Serial: uint32(len(h.state.Bids)) + 1, Limit: limit, Payload: []byte{}}
}

// Hold and Release are for games in which other seats can make a secret claim. This game has none.
func (h *hand) Hold() time.Duration { return 0 }

func (h *hand) Release() (game.Step, error) {
	return game.Step{}, game.Errorf(wirepb.Code_NOT_OFFERED, "dice never wait")
}

func (h *hand) Move(seat int, move []byte) (game.Step, error) {
	if err := h.asked(seat); err != nil {
		return game.Step{}, err
	}
	var m Move
	read := json.NewDecoder(bytes.NewReader(move))
	read.DisallowUnknownFields()
	if err := read.Decode(&m); err != nil || m.Call == (m.Bid != nil) {
		return game.Step{}, game.Errorf(wirepb.Code_MOVE_MALFORMED, "want a bid or a call")
	}
	if _, err := read.Token(); err != io.EOF {
		return game.Step{}, game.Errorf(wirepb.Code_MOVE_MALFORMED, "want one move")
	}
	if m.Call {
		return h.call()
	}
	return h.say(*m.Bid)
}

// Timeout acts for a seat that has run out of time, and Auto for an absent player. Both make the bot's move.
func (h *hand) Timeout(seat int) (game.Step, error) { return h.Auto(seat) }

func (h *hand) Auto(seat int) (game.Step, error) {
	if err := h.asked(seat); err != nil {
		return game.Step{}, err
	}
	return h.Move(seat, encode(think(h.rules, h.view(seat), game.Middle)))
}

func (h *hand) asked(seat int) error {
	switch {
	case seat < 0 || seat >= seats:
		return game.Errorf(wirepb.Code_NOT_SEATED, "seat %d", seat)
	case h.state.Called || seat != h.turn():
		return game.Errorf(wirepb.Code_PROMPT_GONE, "it is not seat %d's turn", seat)
	}
	return nil
}

func (h *hand) say(b Bid) (game.Step, error) {
	if b.Pips < 1 || b.Pips > 6 || b.Count < 1 || b.Count > seats*h.rules.Dice || !b.above(h.last()) {
		return game.Step{}, game.Errorf(wirepb.Code_NOT_OFFERED, "%d times %d after %v", b.Count, b.Pips, h.last())
	}
	h.state.Bids = append(h.state.Bids, b)
	return toAll(Event{Turn: h.turn(), Bid: &b}), nil
}

func (h *hand) call() (game.Step, error) {
	if h.state.Called || len(h.state.Bids) == 0 {
		return game.Step{}, game.Errorf(wirepb.Code_NOT_OFFERED, "nobody has said anything")
	}
	h.state.Called = true
	return toAll(Event{Turn: h.loser(), Shown: h.state.Dice[:]}), nil
}

// loser returns the seat that called a true bid, or that made a false one.
func (h *hand) loser() int {
	last, shown := h.last(), 0
	for _, dice := range h.state.Dice {
		shown += count(dice, last.Pips, h.rules.Wild)
	}
	if shown >= last.Count {
		return h.turn()
	}
	return (h.turn() + seats - 1) % seats
}

func count(dice []int, pips int, wild bool) (n int) {
	for _, d := range dice {
		if d == pips || wild && d == 1 {
			n++
		}
	}
	return n
}

// toAll sends the same event to all seats and to spectators.
func toAll(e Event) game.Step {
	text := encode(e)
	return game.Step{Events: []game.Event{{Seats: [][]byte{text, text, text}, Public: text}}}
}

// Opening sends each seat its own dice. Spectators see none.
func (h *hand) Opening() []game.Event {
	e := game.Event{Public: encode(Event{Turn: h.turn()})}
	for _, dice := range h.state.Dice {
		e.Seats = append(e.Seats, encode(Event{Turn: h.turn(), Dealt: dice}))
	}
	return []game.Event{e}
}

func (h *hand) Result() (game.Result, bool) {
	if !h.state.Called {
		return game.Result{}, false
	}
	loser := h.loser()
	scores := slices.Repeat([]int64{h.rules.Base}, seats)
	scores[loser] = -(seats - 1) * h.rules.Base
	return game.Result{Scores: scores, NextDealer: loser, Summary: encode(Event{Turn: loser, Shown: h.state.Dice[:]})}, true
}

func (h *hand) Snapshot() []byte { return encode(h.state) }

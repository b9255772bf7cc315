package turns

import (
	"cmp"
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Hand numbers the prompts and phases of successive frames. It supplies the methods of game.Hand that need no rules.
// The JSON tags are those of a typed game's snapshot.
type Hand struct {
	Serial  uint32   `json:"serial"`           // serial number of the newest prompt
	Serials []uint32 `json:"serials"`          // by seat: serial number of its open prompt; 0 = none
	Phases  uint32   `json:"phases,omitempty"` // timed phases so far
	Turns   []uint32 `json:"turns,omitempty"`  // by seat: game.Prompt.Turn; nil at a table from below cluster level 12

	Frame      Frame         `json:"-"`
	Limit      time.Duration `json:"-"` // time limit of a prompt that has none of its own
	NextDealer int           `json:"-"`
}

// Advance adopts the next frame, after the seats in answered have closed their prompts or the phase has expired. It
// returns the seats that now have a new prompt or none.
func (h *Hand) Advance(next Frame, answered Seats, expired bool) (step game.Step, renewed Seats) {
	kept := next.unchanged(&h.Frame) &^ answered
	if expired {
		kept = 0
	}
	if next.Phase.Limit > 0 && (expired || !next.samePhase(&h.Frame)) {
		h.Phases++
	}
	continues := !expired && next.continues(&h.Frame)
	for seat, s := range next.Seats {
		if kept.Has(seat) {
			continue
		}
		renewed |= SeatsOf(seat)
		h.renewTurn(seat, continues && s.Active && !answered.Has(seat))
		if h.Serials[seat] = 0; s.Active {
			h.Serial++
			h.Serials[seat] = h.Serial
		}
	}
	step = game.Step{Events: next.Events(&h.Frame), NoIncrement: next.NoIncrement}
	h.Frame = next
	h.Frame.NoIncrement = false // clear it, because a later step may start from this frame
	return step, renewed
}

// renewTurn notes whether a seat's next prompt belongs to the turn of its open one.
func (h *Hand) renewTurn(seat int, continues bool) {
	switch {
	case h.Turns == nil:
	case continues && h.Serials[seat] != 0:
		h.Turns[seat] = cmp.Or(h.Turns[seat], h.Serials[seat])
	default:
		h.Turns[seat] = 0
	}
}

// Prompt returns a seat's open prompt without its payload.
func (h *Hand) Prompt(seat int) game.Prompt {
	if seat < 0 || seat >= len(h.Serials) || h.Serials[seat] == 0 {
		return game.Prompt{}
	}
	t := h.Frame.Seats[seat].Terms
	p := game.Prompt{
		Serial: h.Serials[seat], Limit: cmp.Or(t.Limit, h.Limit), OwnLimit: t.Limit != 0, Optional: t.Optional, Secret: t.Secret,
		Forfeits: h.Frame.Spared.Has(seat),
	}
	if h.Turns != nil {
		p.Turn = h.Turns[seat]
	}
	return p
}

// Prompted returns an error if seats is empty, or if one of them has no open prompt.
func (h *Hand) Prompted(seats ...int) error {
	if len(seats) == 0 {
		return game.Errorf(wirepb.Code_PROMPT_GONE, "no seat is named")
	}
	for _, seat := range seats {
		if h.Prompt(seat).Serial == 0 {
			return game.Errorf(wirepb.Code_PROMPT_GONE, "seat %d may not move now", seat)
		}
	}
	return nil
}

// ErrNoPhase is the error of Expire outside a timed phase.
var ErrNoPhase = game.Errorf(wirepb.Code_NOT_OFFERED, "the hand has no timed phase")

// Phase implements game.Phased.
func (h *Hand) Phase() game.Phase {
	if h.Frame.Phase.Limit == 0 {
		return game.Phase{}
	}
	return game.Phase{Serial: h.Phases, Limit: h.Frame.Phase.Limit}
}

// Hold always returns 0, because typed and scripted games express a pause as a phase.
func (h *Hand) Hold() time.Duration { return 0 }

// Release fails, because there is no hold.
func (h *Hand) Release() (game.Step, error) {
	return game.Step{}, game.Errorf(wirepb.Code_NOT_OFFERED, "the hand is not paused")
}

// View implements game.Hand. It is nil before the first frame.
func (h *Hand) View(seat int) []byte {
	if seat < 0 || seat >= len(h.Frame.Seats) {
		return h.Frame.Public
	}
	return h.Frame.Seats[seat].View
}

// Result implements game.Hand.
func (h *Hand) Result() (game.Result, bool) {
	f := &h.Frame
	if f.Scores == nil {
		return game.Result{Out: f.Out.List(), Unscored: f.Out.List()}, false
	}
	r := game.Result{
		Scores: slices.Clone(f.Scores), NextDealer: h.NextDealer, Summary: f.Public, TimedOut: f.Last != 0, Unrated: f.Unrated,
		Forfeited: f.Last.List(), Out: f.Out.List(), Carry: f.Carry, EndsRound: f.EndsRound,
	}
	if f.CutShort {
		r.Unscored = f.Out.List()
	}
	return r, true
}

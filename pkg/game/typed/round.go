package typed

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/game"
	"teahouse/pkg/game/internal/turns"
)

// Conclude implements game.Concluder.
func (h *hand) Conclude(e game.Ending) (game.Conclusion, error) {
	t := h.table(0)
	t.Totals = slices.Clone(e.Totals)
	switch {
	case h.g.policy.Concludes:
		return h.g.engine.afterHand(t, h.State, e)
	case h.AsksAfter(e):
		return h.afterDraw(t)
	}
	return game.Conclusion{}, errors.ErrUnsupported
}

// afterDraw calls RoundOver after a draw. A game written for release 0.5.0 may panic there because the hand has no result, and
// the round then continues.
func (h *hand) afterDraw(t Table) (game.Conclusion, error) {
	defer func() { _ = recover() }()
	c, err := h.g.engine.conclude(t, h.State, true)
	return game.Conclusion{EndsRound: c.EndsRound}, err
}

func (f functions[S, M, V]) afterHand(t Table, state json.RawMessage, e game.Ending) (game.Conclusion, error) {
	s, err := decode[S]("state", state)
	if err != nil {
		return game.Conclusion{}, err
	}
	e.Seats, e.Scores, e.Totals = slices.Clone(e.Seats), slices.Clone(e.Scores), slices.Clone(e.Totals) // the rules may modify these copies
	o := f.def.AfterHand(t, s, e)
	c := game.Conclusion{EndsRound: o.RoundOver, Places: o.Places}
	c.InventoryChanges, err = encodeChanges(o.Changes)
	if err != nil {
		return game.Conclusion{}, err
	}
	if o.Carry == nil {
		return c, nil
	}
	if err := survivesJSON(reflect.TypeOf(o.Carry), false, make(map[reflect.Type]bool)); err != nil {
		return game.Conclusion{}, fmt.Errorf("typed: the Carry of AfterHand: %w", err)
	}
	carry, err := encode("carried value", o.Carry)
	if err != nil {
		return game.Conclusion{}, err
	}
	c.Carry = utf8json.Unescape(carry) // null for a nil slice or map, which replaces the earlier value as an empty one would
	return c, turns.CheckCarry(c.Carry)
}

// conclude calls Carry and RoundOver once the hand is over.
func (h *hand) conclude() error {
	err := h.referee().Conclude(&h.Frame, func(totals []int64) (turns.Conclusion, error) {
		t := h.table(0)
		t.Totals = totals
		return h.g.engine.conclude(t, h.State, h.Frame.CutShort)
	})
	if err != nil {
		return fmt.Errorf("typed: %w", err)
	}
	return nil
}

// conclude gives each function a copy of the state.
func (f functions[S, M, V]) conclude(t Table, state json.RawMessage, cutShort bool) (c turns.Conclusion, err error) {
	if f.def.RoundOver != nil {
		s, err := decode[S]("state", state)
		if err != nil {
			return c, err
		}
		c.EndsRound = f.def.RoundOver(t, s)
	}
	if f.def.Carry == nil || cutShort {
		return c, nil
	}
	s, err := decode[S]("state", state)
	if err != nil {
		return c, err
	}
	c.Carry, err = encode("carried value", f.def.Carry(t, s))
	return c, err
}

package typed

import (
	"encoding/json"
	"fmt"

	"teahouse/pkg/game/internal/turns"
)

// conclude asks the rules what the hand means for its round, once it is over.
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

package typed

import (
	"bytes"
	"cmp"
	"encoding/json"
	"hash/crc32"
	"reflect"
	"strings"

	"teahouse/pkg/game/internal/turns"
)

// A node calls these methods of a hand to find out whether this build continues what another one has stored. They are no part of
// game.Hand, because only a typed game's state has fields.

// CompareState compares the state in a snapshot with the hand's state as this build encodes it. It names a field that only the
// snapshot has, one that only the hand has, and one whose value differs. nil stands for the snapshot from which the hand was restored.
func (h *hand) CompareState(snapshot []byte) (lost, gained, changed string) {
	stored := h.State
	if snapshot != nil {
		var s struct{ State json.RawMessage }
		_ = json.Unmarshal(snapshot[:max(len(snapshot)-crc32.Size, 0)], &s) // on failure State stays nil, so the whole state counts as different
		stored = s.State
	}
	d := h.g.engine.compare(stored, h.g.engine.reencode(h.State))
	return d.Lost, d.Gained, d.Changed
}

// Active reports whether this build's rules let a seat move. Prompt, in contrast, reflects the build that stored the hand.
func (h *hand) Active(seat int) bool { return h.Frame.Seats[seat].Active }

// Reencode drops the state's fields that this build does not have.
func (h *hand) Reencode() { h.State = h.g.engine.reencode(h.State) }

func (f functions[S, M, V]) reencode(state json.RawMessage) json.RawMessage {
	s, err := decode[S]("state", state)
	if err != nil {
		return nil
	}
	encoded, _ := encode("state", s)
	return encoded
}

func (f functions[S, M, V]) compare(stored, computed json.RawMessage) turns.Difference {
	if bytes.Equal(stored, computed) {
		return turns.Difference{}
	}
	d := turns.Compare(stored, computed)
	// Compare ignores a missing field whose stored value was zero, since omitempty may drop it. A strict decode shows whether S has lost it.
	strict := json.NewDecoder(bytes.NewReader(stored))
	strict.DisallowUnknownFields()
	if err := strict.Decode(new(S)); err != nil {
		name, named := strings.CutPrefix(err.Error(), "json: unknown field ")
		if !named {
			name = turns.Whole
		}
		d.Lost = cmp.Or(d.Lost, strings.Trim(name, `"`))
	}
	if reflect.TypeFor[S]().Kind() != reflect.Struct { // name no keys: those of a map may be secret
		for _, name := range []*string{&d.Lost, &d.Gained, &d.Changed} {
			if *name != "" {
				*name = turns.Whole
			}
		}
	}
	return d
}

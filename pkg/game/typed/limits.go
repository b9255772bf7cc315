package typed

import (
	"encoding/json"

	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/game/budget"
)

// Limits on the encoded size of a hand's parts below cluster level 11, in bytes. Package budget has the current ones.
const (
	MaxState  = 256 << 10
	MaxView   = 32 << 10
	MaxPrompt = 24 << 10
	MaxMove   = 1 << 10
)

// limits are the sizes in bytes that a hand accepts.
type limits struct{ state, view, prompt, move int }

func (h *hand) limits() limits {
	if h.Budgeted {
		return limits{budget.State, budget.View, budget.Prompt, budget.Move}
	}
	return limits{MaxState, MaxView, MaxPrompt, MaxMove}
}

// text returns JSON as the hand measures and sends it. Hands from below level 11 keep the escapes of encoding/json.
func (h *hand) text(value json.RawMessage) json.RawMessage {
	if h.Budgeted {
		return utf8json.Unescape(value)
	}
	return value
}

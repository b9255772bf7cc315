package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
)

// Another seat's move may replace a prompt while the answer to it is on its way. That answer counts if both prompts allow it.

// maxEarlier bounds the replaced prompts that a seat can still answer.
const maxEarlier = 4

// turnPrompts holds a seat's open prompt and those that it has replaced within one turn. It is valid only while a prompt is open.
type turnPrompts struct {
	payload []byte                   // the open prompt's payload; recallPrompts recomputes it after a restore
	earlier []*tablepb.EarlierPrompt // oldest first; replaced, never modified
}

// followTurn records the seat's next prompt. If that continues the turn and the policy remembers, the replaced prompt is kept
// so that it can still be answered.
func (s *seat) followTurn(next game.Prompt, remembers bool) {
	var earlier []*tablepb.EarlierPrompt
	if next.Turn != 0 && s.Prompt.Number != 0 && remembers {
		kept := s.turn.earlier[max(len(s.turn.earlier)-maxEarlier+1, 0):]
		earlier = append(slices.Clone(kept), &tablepb.EarlierPrompt{Number: s.Prompt.Number, Payload: s.turn.payload})
	}
	s.turn = turnPrompts{next.Payload, earlier}
}

// recallPrompts recomputes the payloads of the open prompts after a restore. It calls the game.
func (t *Table) recallPrompts() {
	if _, lists := t.play.(game.Lister); !lists || !t.policy.Remembers {
		return
	}
	for i, s := range t.seats {
		if s.Prompt.Number != 0 {
			s.turn.payload = t.play.Prompt(i).Payload
		}
	}
}

// reaches reports whether a move answers the seat's open prompt, or an earlier one of its turn that listed the move.
func (s *seat) reaches(play game.Hand, m *tablepb.Move) bool {
	if s.Prompt.Number == 0 || m.GetPrompt() == s.Prompt.Number {
		return s.Prompt.Number != 0
	}
	h, lists := play.(game.Lister)
	at := slices.IndexFunc(s.turn.earlier, func(p *tablepb.EarlierPrompt) bool { return p.GetNumber() == m.GetPrompt() })
	return lists && at >= 0 && h.Lists(s.turn.earlier[at].GetPayload(), m.GetMove())
}

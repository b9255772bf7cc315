package swarm

import (
	"slices"
	"time"

	"teahouse/pkg/client"
	"teahouse/pkg/wire/wirepb"
)

const (
	// optionalLimit is the time limit that a player assumes for an optional prompt. It is short because a required one may follow.
	optionalLimit = time.Second
	// phaseSlack is how far the end of one phase may seem to move, because the client only estimates the time of an event.
	phaseSlack = 500 * time.Millisecond
	// A player plans to spend at most 1/bankShare of its time bank on one move.
	bankShare = 20
)

// turns follows a seat's events and says which prompts to answer. A game may reopen an optional prompt after each move,
// so the seat answers only one until the hand, the phase or the set of awaited seats changes.
type turns struct {
	open     *wirepb.OpenPrompt // the prompt that is not answered yet
	spent    bool               // an optional prompt has been answered since the hand, the phase or the awaited seats last changed
	awaited  []uint32
	phaseMS  uint32    // the phase's remaining time in the last Turn
	phaseEnd time.Time // zero = no timed phase
}

// next takes an event and returns the prompt to answer now, or nil.
func (t *turns) next(e client.Event) *wirepb.OpenPrompt {
	turn := e.Event.GetTurn()
	if e.View != nil {
		t.open, turn = e.View.Prompt, e.View.Turn
	}
	switch b := e.Event.GetBody().(type) {
	case *wirepb.TableEvent_Prompt:
		t.open = &wirepb.OpenPrompt{Number: e.Number, Prompt: b.Prompt}
	case *wirepb.TableEvent_Closed:
		t.open = nil
	case *wirepb.TableEvent_HandEnded, *wirepb.TableEvent_RoundEnded:
		*t = turns{}
	}
	if turn != nil {
		t.follow(turn, e.At)
	}
	open := t.open
	optional := open.GetPrompt().GetOptional()
	if open == nil || optional && t.spent {
		return nil
	}
	t.open, t.spent = nil, optional
	return open
}

func (t *turns) follow(turn *wirepb.Turn, at time.Time) {
	var end time.Time
	if turn.PhaseMs > 0 {
		end = at.Add(time.Duration(turn.PhaseMs) * time.Millisecond)
	}
	restarted := turn.PhaseMs > 0 && turn.PhaseMs >= t.phaseMS // some games begin a new phase with each move
	if restarted || end.Sub(t.phaseEnd).Abs() > phaseSlack || !slices.Equal(turn.Seats, t.awaited) {
		t.spent = false
	}
	t.awaited, t.phaseMS, t.phaseEnd = turn.Seats, turn.PhaseMs, end
}

// limit returns the time that the player has for a prompt; 0 = unlimited.
func (t *turns) limit(p *wirepb.Prompt, now time.Time) time.Duration {
	limit := time.Duration(max(p.GetLimitMs(), (p.GetReserveMs()+bankShare-1)/bankShare)) * time.Millisecond
	if p.GetOptional() {
		limit = optionalLimit
	}
	if left := t.phaseEnd.Sub(now); left > 0 && (limit == 0 || left < limit) {
		return left
	}
	return limit
}

package table

import (
	"teahouse/node/table/tablepb"
	"teahouse/pkg/wire/wirepb"
)

// The shard stops the time of all its correspondence matches at once, for an outage or an operator's pause. Operators' orders
// (linkpb.MatchClocks) pause, resume or add time. A match itself only shows the pause to its players, and applies added time.

// showsPause reports whether the players see the match as paused, by its game or by an operator.
func (t *Table) showsPause() bool {
	ordered := t.saving.state.GetClocks().GetPaused() && !t.Over()
	return ordered || t.Paused()
}

// Revision returns the revision of the newest operator orders (linkpb.MatchClocks) that the match has applied.
func (t *Table) Revision() uint64 { return t.saving.state.GetClocks().GetRevision() }

// followOrders applies a Clocks command, which carries the operators' orders to pause, resume or add time. It applies each revision
// of the orders once, and resends the remaining times after an outage.
func (t *Table) followOrders(c *tablepb.Clocks) {
	if !t.Correspondence() || t.Over() {
		return
	}
	wasPaused, old := t.showsPause(), t.saving.state.GetClocks()
	newer := c.GetOrders().GetRevision() > old.GetRevision()
	if !newer && !c.GetResumed() {
		return
	}
	t.cmd.out.changed = true
	if newer {
		t.saving.state.Clocks = c.GetOrders()
	}
	if newer && !c.GetFresh() {
		t.clock.Add(c.GetOrders().GetAddedMs() - old.GetAddedMs())
	}
	switch paused := t.showsPause(); {
	case paused && !wasPaused:
		t.broadcast(pausedEvent(false))
	case wasPaused && !paused:
		t.tellTimes(pausedEvent(true))
	case !c.GetFresh():
		t.tellTimes(new(wirepb.TableEvent))
	}
}

func pausedEvent(over bool) *wirepb.TableEvent {
	return &wirepb.TableEvent{Body: &wirepb.TableEvent_Paused{Paused: &wirepb.Paused{Over: over}}}
}

// tellTimes broadcasts an event with the public turn, unless both are empty, and then sends each player the prompt's remaining time.
func (t *Table) tellTimes(e *wirepb.TableEvent) {
	e.Turn = t.clock.Message(t.cmd.now)
	if e.Turn != nil || e.Body != nil {
		t.broadcast(e)
	}
	for i, s := range t.seats {
		if p := &s.Prompt; p.Required() && !s.Bot {
			t.emit(i, encode(t.prolonged(p.Number, p.Timer)))
		}
	}
}

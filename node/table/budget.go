package table

import (
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
)

// A table that exceeds a limit of package budget is voided, and its players are told which. A replay enforces no limit,
// so that every archived hand stays readable. share.go keeps players from exceeding the limits on the length of a hand.

const (
	// wholeStreamBytes is how much of a seat's stream a JSON game keeps. Its events are whole views, so one snapshot
	// serves a client that is further behind.
	wholeStreamBytes = 4 << 10
	// streamBytes is how much of a seat's stream a non-JSON game keeps: enough for a hand of small incremental events, shown as a log.
	streamBytes = 16 << 10
	// backlogUnit is the record size in bytes that counts as one more unsettled hand.
	backlogUnit = 256 << 10
	// measureEvery is the number of recorded commands between two measurements of a Go game's state and views.
	measureEvery = 32
)

// meter enforces the limits of package budget, and counts what the open hand and each of its seats have used of them.
type meter struct {
	facts
	record *record      // only read
	clock  *clock.Clock // only read
	handUse
}

// handUse is what the open hand has used of its limits.
type handUse struct {
	events, idleSteps uint32
	shares            shares
	script            scriptUse

	// The sizes of the last step's events and of the last measured state. They are not replicated: only the leader's
	// proposals depend on them.
	stepBytes, stateBytes int
}

func loadUse(m *tablepb.Table) handUse {
	return handUse{
		events: m.GetEvents(), idleSteps: m.GetIdleSteps(), script: scriptUse{m.GetScriptFailures(), m.GetScriptRecorded(), m.GetScriptStreamed()},
		shares: shares{slices.Clone(m.GetShareBytes()), slices.Clone(m.GetShareEvents()), m.GetSharePayer()},
	}
}

// save is the inverse of loadUse.
func (u *handUse) save(m *tablepb.Table) {
	m.Events, m.IdleSteps = u.events, u.idleSteps
	m.ShareBytes, m.ShareEvents, m.SharePayer = slices.Clone(u.shares.bytes), slices.Clone(u.shares.events), u.shares.payer
	m.ScriptFailures, m.ScriptRecorded, m.ScriptStreamed = u.script.failures, u.script.recorded, u.script.streamed
}

// overLimit is the panic value for an exceeded limit; guard recovers it. Its text is shown to players.
type overLimit string

// tooLong is the panic value for a hand with too many events, idle steps or record bytes; see overLimit.
type tooLong string

// Budgeted reports whether the limits of package budget apply to the table.
func (t *terms) Budgeted() bool { return t.timing.GetBudgeted() }

func (t *terms) enforced() bool { return t.Budgeted() && t.secret != nil }

// adoptBudget applies a Budget command. An open hand of a typed game keeps the size limits of its deal.
func (t *Table) adoptBudget() {
	t.timing = proto.CloneOf(t.timing) // copy, because snapshots share the old Timing
	t.timing.Budgeted = true
}

// limit panics with overLimit if size is above most and limits are enforced. guard then voids or quarantines the table.
func (m *meter) limit(what string, size, most int) { m.voidIfExceeded(budget.Check(what, size, most)) }

// voidIfExceeded panics with overLimit if err reports an exceeded limit and limits are enforced. guard recovers the panic.
func (m *meter) voidIfExceeded(err error) {
	if e, is := errors.AsType[*budget.Exceeded](err); is && m.enforced() {
		panic(overLimit(e.Error()))
	}
}

// countStep counts a step of the game against the hand's limits.
func (m *meter) countStep(step game.Step, o *tablepb.Outcome) {
	pending := m.Scripted() && o == nil // the action counts when its outcome arrives
	if pending || !m.enforced() {
		return
	}
	m.stepBytes = 0
	var sizes [game.MaxSeats]int
	for _, e := range step.Events {
		m.limit("an event", len(e.Public), budget.View)
		for i, payload := range e.Seats {
			sizes[i] += len(payload)
			m.stepBytes += len(payload)
			m.limit("a step's output for one seat", sizes[i], budget.View)
		}
	}
	m.events += uint32(max(len(step.Events), 1))
	if m.events > budget.Events {
		panic(tooLong(fmt.Sprintf("the hand has more than %d events", budget.Events)))
	}
	m.idleSteps++
	if m.idleSteps > budget.IdleSteps {
		panic(tooLong(fmt.Sprintf("no player has moved for %d steps", budget.IdleSteps)))
	}
}

// measure checks the open hand after a recorded command. A third-party Go game's state and views may grow without large
// events, so they are sampled.
func (m *meter) measure(h game.Hand) {
	if !m.enforced() || m.record.deal == nil {
		return
	}
	if err := budget.Check("the hand's record", m.record.size(), budget.Record); err != nil {
		panic(tooLong(err.Error()))
	}
	if !m.Checked() || m.record.count()%measureEvery != 0 {
		return
	}
	m.stateBytes = len(h.Snapshot())
	m.limit("the hand's snapshot", m.stateBytes, budget.RawState)
	for seat := game.Public; seat < len(m.seats); seat++ {
		m.limit("a view", len(h.View(seat)), budget.View)
	}
}

// Backlog returns the table's share of the shard's limit on unsettled hands. A large record counts as several hands, so
// that the limit also bounds bytes. A correspondence match has no share: it holds at most one round.
func (t *Table) Backlog() int {
	if t.policy.Sleeps {
		return 0
	}
	n := len(t.pending.list)
	if t.Budgeted() {
		for _, p := range t.pending.list {
			n += len(p.GetArchive()) / backlogUnit
		}
	}
	return n
}

// shrink drops the oldest events of streams that exceed their byte limit. A client that lacks them gets a snapshot.
func (ev *events) shrink() {
	most := streamBytes
	if ev.opened.GetJson() {
		most = wholeStreamBytes
	}
	for _, s := range ev.members {
		s.stream.shrink(most)
	}
}

package table

import (
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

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

// handUse is what the open hand has used of its limits.
type handUse struct {
	events, idleSteps uint32
	shares            shares

	// The sizes of the last step's events and of the last measured state. They are not replicated: only the leader's
	// proposals depend on them.
	stepBytes, stateBytes int
}

// overLimit is the panic value for an exceeded limit; guard recovers it. Its text is shown to players.
type overLimit string

// tooLong is the panic value for a hand with too many events, idle steps or record bytes; see overLimit.
type tooLong string

// Budgeted reports whether the limits of package budget apply to the table.
func (t *Table) Budgeted() bool { return t.timing.GetBudgeted() }

func (t *Table) enforced() bool { return t.Budgeted() && t.secret != nil }

// adoptBudget applies a Budget command. An open hand of a typed game keeps the size limits of its deal.
func (t *Table) adoptBudget() {
	t.timing = proto.CloneOf(t.timing) // copy, because snapshots share the old Timing
	t.timing.Budgeted = true
}

// limit panics with overLimit if size is above most and limits are enforced. guard then voids or quarantines the table.
func (t *Table) limit(what string, size, most int) { t.voidIfExceeded(budget.Check(what, size, most)) }

// voidIfExceeded panics with overLimit if err reports an exceeded limit and limits are enforced. guard recovers the panic.
func (t *Table) voidIfExceeded(err error) {
	if e, is := errors.AsType[*budget.Exceeded](err); is && t.enforced() {
		panic(overLimit(e.Error()))
	}
}

// countStep counts a step of the game against the hand's limits.
func (t *Table) countStep(step game.Step) {
	pending := t.Scripted() && t.cmd.outcome == nil // the action counts when its outcome arrives
	if pending || !t.enforced() {
		return
	}
	used := &t.supervision.used
	used.stepBytes = 0
	var sizes [game.MaxSeats]int
	for _, e := range step.Events {
		t.limit("an event", len(e.Public), budget.View)
		for i, payload := range e.Seats {
			sizes[i] += len(payload)
			used.stepBytes += len(payload)
			t.limit("a step's output for one seat", sizes[i], budget.View)
		}
	}
	used.events += uint32(max(len(step.Events), 1))
	if used.events > budget.Events {
		panic(tooLong(fmt.Sprintf("the hand has more than %d events", budget.Events)))
	}
	used.idleSteps++
	if used.idleSteps > budget.IdleSteps {
		panic(tooLong(fmt.Sprintf("no player has moved for %d steps", budget.IdleSteps)))
	}
}

// measure checks the open hand after a recorded command. A third-party Go game's state and views may grow without large
// events, so they are sampled.
func (t *Table) measure() {
	if !t.enforced() || t.record.deal == nil {
		return
	}
	if err := budget.Check("the hand's record", t.record.size(), budget.Record); err != nil {
		panic(tooLong(err.Error()))
	}
	if !t.Checked() || t.record.count()%measureEvery != 0 {
		return
	}
	t.supervision.used.stateBytes = len(t.play.Snapshot())
	t.limit("the hand's snapshot", t.supervision.used.stateBytes, budget.RawState)
	for seat := game.Public; seat < len(t.seats); seat++ {
		t.limit("a view", len(t.play.View(seat)), budget.View)
	}
}

// Backlog returns the table's share of the shard's limit on unsettled hands. A large record counts as several hands, so
// that the limit also bounds bytes. A correspondence match has no share: it holds at most one round.
func (t *Table) Backlog() int {
	if t.policy.Sleeps {
		return 0
	}
	n := len(t.pending)
	if t.Budgeted() {
		for _, p := range t.pending {
			n += len(p.GetArchive()) / backlogUnit
		}
	}
	return n
}

// mayDeal reports whether the shard and the table have room for another unsettled hand.
func (t *Table) mayDeal() bool {
	size := 0
	for _, p := range t.pending {
		size += len(p.GetArchive())
	}
	exempt := t.policy.Sleeps && t.secret != nil
	shardHasRoom := t.cmd.room > 0 || exempt
	tableHasRoom := size < budget.Record || !t.enforced()
	return shardHasRoom && tableHasRoom
}

// shrinkStreams drops the oldest events of streams that exceed their byte limit. A client that lacks them gets a snapshot.
func (t *Table) shrinkStreams() {
	most := streamBytes
	if t.opened.GetJson() {
		most = wholeStreamBytes
	}
	for _, s := range t.members {
		s.stream.shrink(most)
	}
}

package coordinator

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/internal/policy"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// answer is the outcome of one call of Config.Create.
type answer struct {
	table     game.TableID
	item      *linkpb.CreateTable
	refused   bool
	permanent bool // the refusal
	why       string
	err       error
}

// stream sends one shard's outbox to the shard's leader, in order and several at a time. After an
// error it waits until none is open and then starts over with the lowest number without an answer,
// because the shard accepts a number only after the one below it.
type stream struct {
	next     uint64                    // lowest number that was not sent since the last start
	open     int                       // sent, no answer yet
	answered map[game.TableID]struct{} // answered, but the answer is not applied yet
	failed   bool
	again    time.Time // when to start over
}

// creations sends the outboxes of all shards during one reign. Only that uses it. Answers that
// come after it are ignored: the next leader sends the creations again, and the shards
// recognize the numbers.
type creations struct {
	c        *Coordinator
	answered func(answer) // from any goroutine
	streams  map[game.GroupID]*stream
	traces   traces
}

// watch makes sure that the shards' outboxes have a stream.
func (cr *creations) watch(shards []game.GroupID) {
	for _, id := range shards {
		if cr.streams[id] == nil {
			cr.streams[id] = &stream{answered: make(map[game.TableID]struct{})}
		}
	}
}

// send sends what can be sent now. It returns the time of the next retry, zero if there is none.
func (cr *creations) send(ctx context.Context, now time.Time) (wake time.Time) {
	for _, id := range slices.Sorted(maps.Keys(cr.streams)) { // the same order in every run
		st := cr.streams[id]
		if st.failed && st.open == 0 && !now.Before(st.again) {
			st.failed, st.next = false, 0
		}
		if st.failed {
			if st.open == 0 && (wake.IsZero() || st.again.Before(wake)) {
				wake = st.again
			}
			continue
		}
		if st.open >= cr.c.cfg.MaxCreations {
			continue
		}
		items, empty := cr.due(id, st)
		for _, item := range items {
			st.open++
			st.next = game.TableID(item.Table).Seq() + 1
			cr.create(ctx, item, now)
		}
		if empty && st.open == 0 {
			delete(cr.streams, id)
		}
	}
	return wake
}

// due lists what the stream may send now; empty reports whether the shard's outbox is empty.
func (cr *creations) due(id game.GroupID, st *stream) (items []*linkpb.CreateTable, empty bool) {
	cr.c.mu.Lock()
	outbox := cr.c.state.Outbox(id)
	cr.c.mu.Unlock()
	for _, item := range outbox {
		if st.open+len(items) >= cr.c.cfg.MaxCreations {
			break
		}
		table := game.TableID(item.Table)
		if _, answered := st.answered[table]; table.Seq() >= st.next && !answered {
			items = append(items, item)
		}
	}
	return items, len(outbox) == 0
}

func (cr *creations) create(ctx context.Context, item *linkpb.CreateTable, now time.Time) {
	ctx, traced := cr.traces.matched(ctx, cr.c.cfg.Tracer, item, now)
	ctx, cancel := context.WithTimeout(ctx, cr.c.cfg.CreateWithin)
	var once sync.Once // a second answer would make the count of open creations wrong
	cr.c.cfg.Create(ctx, item, func(reply *linkpb.CreateTableReply, err error) {
		once.Do(func() {
			cancel()
			traced(err)
			cr.answered(answer{table: game.TableID(item.Table), item: item, refused: reply.GetRefused(), permanent: reply.GetPermanent(), why: reply.GetWhy(), err: err})
		})
	})
}

// settle handles an answer and returns the command that puts it into the log, if there is one.
func (cr *creations) settle(a answer, now time.Time) []*coordpb.Command {
	st := cr.streams[a.table.Shard()] // it stays while any is open
	st.open--
	if a.err != nil {
		st.failed, st.again = true, now.Add(cr.c.cfg.RetryEvery)
		cr.c.cfg.Logger.Debug("table creation failed, will retry", "table", a.table, "error", a.err)
		return nil
	}
	st.answered[a.table] = struct{}{}
	created := &coordpb.Created{Table: uint64(a.table), Refused: a.refused}
	created.Full = a.refused && a.why == policy.ShardFull && cr.c.allows(versions.Growth)
	cr.c.mu.Lock()
	match := cr.c.state.Restores(a.table)
	cr.c.mu.Unlock()
	if a.item.GetArrival() != nil {
		created.Permanent = a.permanent
		cr.c.refuseArrival(a)
	} else if match != 0 {
		if created.Permanent = a.permanent; a.refused && !a.permanent && cr.c.cfg.Unrestored != nil {
			cr.c.cfg.Unrestored(match, a.why)
		}
	} else if a.permanent {
		cr.c.cfg.Logger.Error("table cannot be created with these settings", "table", a.table.String(), "why", a.why)
		cr.c.refuseOrders(a.table, a.why)
		created.Permanent = cr.c.allows(versions.OpenGames)
	}
	return []*coordpb.Command{{Body: &coordpb.Command_Created{Created: created}}}
}

// logged forgets an answer that has been applied. Its item has left the outbox, unless the code says that a tombstone has
// replaced it meanwhile. Then the stream starts over, to send that.
func (cr *creations) logged(table game.TableID, code game.Code) {
	if st := cr.streams[table.Shard()]; st != nil {
		delete(st.answered, table)
		st.failed = st.failed || code == wirepb.Code_TABLE_GONE
	}
}

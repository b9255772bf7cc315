package coordinator

import (
	"context"
	"maps"
	"slices"
	"sync"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/duty"
	"teahouse/node/table/creation"
	"teahouse/node/table/policy"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// answer is a shard's answer to an item of its outbox.
type answer struct {
	table     game.TableID
	item      *linkpb.CreateTable
	refused   bool
	permanent bool // the refusal is permanent
	why       string
}

// creations is the leader's task of sending each shard its outbox, and of logging the answers. Answers that come after the
// leadership term are ignored: the next leader sends the items again, and the shards recognize their numbers.
type creations struct {
	*leadership
	sender  duty.Sender[game.GroupID]
	streams map[game.GroupID]*stream // has every shard with an item in its outbox or an open call
	answers []*coordpb.Command       // commands for the shards' answers that are not proposed yet
}

// stream is how far one shard's outbox has been sent. Items go in order and several at a time. After an error the stream waits until no
// call is open, and starts over with the lowest number without an answer, because the shard accepts a number only after the one below it.
type stream struct {
	next      uint64                    // the lowest item number that was not sent since the stream last started over
	answered  map[game.TableID]struct{} // items that the shard has answered, but whose answer is not applied yet
	startOver bool
}

func newCreations(l *leadership) *creations {
	sender := newSender[game.GroupID](l, l.c.cfg.CreateWithin, l.c.cfg.RetryEvery)
	return &creations{leadership: l, sender: sender, streams: make(map[game.GroupID]*stream)}
}

func (cr *creations) send() {
	for _, shard := range slices.Sorted(maps.Keys(cr.streams)) { // sorted, so that runs are deterministic
		st, idle := cr.streams[shard], cr.sender.Ready(shard, 1)
		if st.startOver && idle {
			st.startOver, st.next = false, 0
		}
		if st.startOver || !cr.sender.Ready(shard, cr.c.cfg.MaxCreations) {
			continue
		}
		cr.c.mu.Lock()
		outbox := cr.c.state.Outbox(shard)
		cr.c.mu.Unlock()
		for _, item := range outbox {
			if !cr.sender.Ready(shard, cr.c.cfg.MaxCreations) {
				break
			}
			table := game.TableID(item.Table)
			if _, answered := st.answered[table]; table.Seq() >= st.next && !answered {
				st.next = table.Seq() + 1
				cr.create(st, item)
			}
		}
		if len(outbox) == 0 && idle {
			delete(cr.streams, shard)
		}
	}
}

func (cr *creations) create(st *stream, item *linkpb.CreateTable) {
	a := answer{table: game.TableID(item.Table), item: item}
	ctx, traced := cr.traces.matched(cr.ctx, cr.c.cfg.Tracer, item, cr.Now())
	call := func(ctx context.Context, done func(error)) {
		var once sync.Once // a second answer would make the count of open calls wrong
		cr.c.cfg.Create(ctx, item, func(reply *linkpb.CreateTableReply, err error) {
			once.Do(func() {
				traced(err)
				a.refused, a.permanent, a.why = reply.GetRefused(), reply.GetPermanent(), reply.GetWhy()
				done(err)
			})
		})
	}
	cr.sender.Send(ctx, a.table.Shard(), call, func(err error) bool {
		if err != nil {
			cr.c.cfg.Logger.Debug("table creation failed, will retry", "table", a.table, "error", err)
			st.startOver = true
			return true
		}
		st.answered[a.table] = struct{}{}
		cr.answers = append(cr.answers, cr.recordAnswer(a))
		return false
	})
}

// recordAnswer tells the calls that wait for an item how its shard has answered, and returns the command that logs the answer.
func (cr *creations) recordAnswer(a answer) *coordpb.Command {
	created := &coordpb.Created{Table: uint64(a.table), Refused: a.refused}
	created.Full = a.refused && a.why == policy.ShardFull
	cr.c.mu.Lock()
	match := cr.c.state.Restores(a.table)
	cr.c.mu.Unlock()
	if creation.KindOf(a.item).IsArrival() {
		created.Permanent = a.permanent
		cr.c.refuseArrival(a)
	} else if match != 0 {
		created.Permanent = a.permanent
		if a.refused && !a.permanent && cr.c.cfg.Unrestored != nil {
			cr.c.cfg.Unrestored(match, a.why)
		}
	} else if a.permanent {
		cr.c.cfg.Logger.Error("table cannot be created with these settings", "table", a.table.String(), "why", a.why)
		cr.c.refuseOrders(a.table, a.why)
		created.Permanent = true
	}
	return &coordpb.Command{Body: &coordpb.Command_Created{Created: created}}
}

// takeAnswers returns the answers for the next entry.
func (cr *creations) takeAnswers() []*coordpb.Command {
	taken := cr.answers[:min(len(cr.answers), cr.c.cfg.MaxBatch)]
	cr.answers = cr.answers[len(taken):]
	return taken
}

// applied forgets the answers in an entry, and gives a stream to each outbox that the entry has added to. An answered item has left its
// outbox, unless a tombstone has replaced it meanwhile. Then the stream starts over, to send that.
func (cr *creations) applied(commands []*coordpb.Command, done *state.Effects) {
	for i, c := range commands {
		table := game.TableID(c.GetCreated().GetTable())
		if st := cr.streams[table.Shard()]; st != nil {
			delete(st.answered, table)
			st.startOver = st.startOver || done.Results[i].Code == wirepb.Code_TABLE_GONE
		}
	}
	shards := done.Outbox
	if !cr.tookOver {
		cr.c.mu.Lock()
		shards = cr.c.state.Outboxes()
		cr.c.mu.Unlock()
	}
	for _, shard := range shards {
		if cr.streams[shard] == nil {
			cr.streams[shard] = &stream{answered: make(map[game.TableID]struct{})}
		}
	}
}

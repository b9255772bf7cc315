package shard

import (
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
)

const (
	// sweepAfter delays the sweep, so that the first entries of a term carry the moves that waited for a leader.
	sweepAfter = 20 * time.Millisecond
	// sweepEvery is the pause between two steps of the sweep, each of Config.TakeAtOnce tables.
	sweepEvery = 3 * time.Millisecond
)

// takeover tracks a deferred TookOver, which keeps the first entry of a term independent of the shard's size. Each table gets its
// own TookOver right before its first command, or from a sweep. None of this is replicated: the next leader starts again.
type takeover struct {
	at       uint64 // log time at which the term's first TookOver was applied
	deferred bool
	created  uint64                // tables with a higher sequence number were created in this term
	reached  map[game.TableID]bool // tables whose TookOver is proposed; nil = no sweep is running
	rest     []game.TableID        // tables that the sweep has yet to visit; nil = not listed yet
	due      bool                  // the next entry carries a step of the sweep
}

func (o *takeover) running() bool { return o.reached != nil }

func anyAttachment(table.Attachment) bool { return true }

// beginTakeover queues the first command of the leadership term.
func (l *leadership) beginTakeover() {
	cfg := &l.s.cfg
	l.takeover.deferred = int(l.s.tables.Load()) > cfg.TakeAtOnce
	l.command(&tablepb.Command{Body: &tablepb.Command_TookOver{
		TookOver: &tablepb.TookOver{Node: cfg.Node, UnsettledBound: uint32(cfg.Unsettled), Deferred: l.takeover.deferred},
	}}, nil)
}

// continueTakeover runs once the term's first TookOver is applied. Correspondence matches need no TookOver of their own, and the sleeping
// ones are not visited.
func (l *leadership) continueTakeover() {
	l.takeover.at = l.base
	awake := l.awakeMatches()
	l.awaitReturn(awake, 0, anyAttachment)
	l.s.mu.Lock()
	l.s.touched = append(l.s.touched, awake...)
	l.s.mu.Unlock()
	o := &l.takeover
	if !o.deferred {
		l.awaitReturn(l.tableIDs(), 0, anyAttachment)
		return
	}
	l.s.mu.Lock()
	o.created = l.s.state.Created()
	l.s.mu.Unlock()
	o.reached = make(map[game.TableID]bool)
	l.after(sweepAfter, func() { o.rest, o.due = l.tableIDs(), true })
}

// takeTablesOver returns the batch with a TookOver in front for each table that needs one: the tables of its commands and of the due
// deadlines, and those of the sweep's next step.
func (l *leadership) takeTablesOver(batch []item, deadlines [][]byte) []item {
	o := &l.takeover
	if !o.running() {
		return batch
	}
	var ids []game.TableID
	reach := func(id game.TableID) {
		if id != 0 && id.Seq() <= o.created && !o.reached[id] && !l.s.known.isMatch(id) {
			o.reached[id] = true
			ids = append(ids, id)
		}
	}
	for _, it := range batch {
		reach(tableOf(it.command))
	}
	for _, raw := range deadlines {
		reach(tableOf(raw))
	}
	if o.due {
		o.due = false
		for most := len(ids) + l.s.cfg.TakeAtOnce; len(o.rest) > 0 && len(ids) < most; o.rest = o.rest[1:] {
			reach(o.rest[0])
		}
		if len(o.rest) == 0 {
			*o = takeover{at: o.at}
		} else {
			l.after(sweepEvery, func() { o.due = true })
		}
	}
	l.awaitReturn(ids, 0, anyAttachment)
	items := make([]item, len(ids), len(ids)+len(batch))
	body := &tablepb.Command_TookOver{TookOver: &tablepb.TookOver{Node: l.s.cfg.Node}}
	for i, id := range ids {
		items[i].command, _ = proto.Marshal(&tablepb.Command{Table: uint64(id), Body: body}) // cannot fail: the term's first command has encoded the same node name
	}
	return append(items, batch...)
}

// tableOf returns the table of a command that this process has encoded.
func tableOf(command []byte) game.TableID {
	var c tablepb.Command
	_ = proto.Unmarshal(command, &c)
	return game.TableID(c.GetTable())
}

// Package outbox sends the items of the coordinator's outboxes to the shards.
package outbox

import (
	"context"
	"sync"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// CreationsAtOnce is how many table creations may be in flight to one shard, and so share a log entry.
const CreationsAtOnce = 64

// OrderedCall calls a group's leader, and calls sent once the request is on its way. membership.Node.CallInOrder implements it.
type OrderedCall func(ctx context.Context, group game.GroupID, method string, table uint64, req, resp proto.Message, sent func()) error

// Sender pipelines the coordinator's outboxes. A shard accepts creations only in order, so each is sent after the one before it.
// Only the coordinator's loop uses it.
type Sender struct {
	call OrderedCall
	last map[game.GroupID]chan struct{} // closed once the shard's newest creation has been sent, or has failed
}

// New returns a Sender.
func New(call OrderedCall) *Sender {
	return &Sender{call: call, last: make(map[game.GroupID]chan struct{})}
}

// Create implements coordinator.Config.Create.
func (c *Sender) Create(ctx context.Context, table *linkpb.CreateTable, done func(*linkpb.CreateTableReply, error)) {
	shard := game.TableID(table.Table).Shard()
	before, own := c.last[shard], make(chan struct{})
	c.last[shard] = own
	sent := sync.OnceFunc(func() { close(own) })
	go func() { // ends with ctx; the earlier creation that it waits for is bounded too
		if before != nil {
			<-before
		}
		reply := new(linkpb.CreateTableReply)
		err := c.call(ctx, shard, link.MethodCreate, table.Table, table, reply, sent)
		sent()
		done(reply, err)
	}()
}

// Forfeit implements coordinator.Config.SendForfeit.
func (c *Sender) Forfeit(ctx context.Context, table game.TableID, m *linkpb.Forfeit, done func(*linkpb.ForfeitReply, error)) {
	go func() { // ends with ctx
		reply := new(linkpb.ForfeitReply)
		err := c.call(ctx, table.Shard(), link.MethodForfeit, uint64(table), m, reply, func() {})
		if game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_TABLE_GONE {
			err = nil
		}
		done(reply, err)
	}()
}

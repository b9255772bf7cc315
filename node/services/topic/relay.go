package topic

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxRelays       = 2  // nodes that are asked to relay one call
	relayWorkers    = 8  // calls that a node relays at once
	maxQueuedRelays = 64 // calls that wait for a worker; each is within a link's frame limit

	maxRecentNotices = 8192 // in each generation of recentNotices

	// hedgeAfter is how long a call waits on its link alone. A link that loses packets takes much longer to break.
	hedgeAfter = 300 * time.Millisecond
	// relayWithin is short, because the target is most often down or silent for all, and a player waits for the lookup.
	relayWithin = 500 * time.Millisecond
)

// relayed is a call that this node passes on for a sender without a working link to the target.
type relayed struct {
	tell  *linkpb.Tell
	reply func(*linkpb.Response)
}

// reach sends m to a node, and also through other nodes if the link fails or is slow. It returns nil if the node is unreachable.
func (t *Topics) reach(ctx context.Context, node string, m *linkpb.Tell) *linkpb.TellReply {
	if node == t.cfg.Node {
		return &linkpb.TellReply{Here: t.deliver(m.Players, m.Notice)}
	}
	if len(m.Notice) > 0 {
		m.Id = rand.Uint64()
	}
	if !t.cfg.Linked(node) {
		return t.askRelays(ctx, node, m)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	indirect := make(chan *linkpb.TellReply, 1)
	hedge := time.AfterFunc(hedgeAfter, func() {
		reply := t.askRelays(ctx, node, m)
		if reply != nil {
			cancel()
		}
		indirect <- reply
	})
	reply := t.ask(ctx, node, m)
	hedged := !hedge.Stop()
	switch {
	case reply != nil && hedged:
		cancel()
		<-indirect
	case hedged:
		return <-indirect
	case reply == nil:
		return t.askRelays(ctx, node, m)
	}
	return reply
}

// askRelays sends m to a node through others, one at a time. It returns nil if none of them reaches that node.
func (t *Topics) askRelays(ctx context.Context, node string, m *linkpb.Tell) *linkpb.TellReply {
	forward := &linkpb.Tell{Players: m.Players, Notice: m.Notice, Id: m.Id, To: node}
	tried := []string{t.cfg.Node, node}
	for range maxRelays {
		relay := t.home(m.Players[0], func(other string) bool { return !slices.Contains(tried, other) && t.cfg.Linked(other) })
		if relay == "" || ctx.Err() != nil {
			break
		}
		callCtx, cancel := context.WithTimeout(ctx, relayWithin)
		reply := t.ask(callCtx, relay, forward)
		cancel()
		if reply != nil {
			return reply
		}
		tried = append(tried, relay)
	}
	return nil
}

// recentNotices holds the ids of the notices that other nodes have sent lately, in two generations.
type recentNotices struct{ newer, older map[uint64]bool }

// add records an id, and reports whether it is new.
func (r *recentNotices) add(id uint64) bool {
	if r.newer[id] || r.older[id] {
		return false
	}
	if r.newer == nil || len(r.newer) == maxRecentNotices {
		r.older, r.newer = r.newer, make(map[uint64]bool)
	}
	r.newer[id] = true
	return true
}

// isRepeat reports whether a notice has already arrived on another path.
func (t *Topics) isRepeat(m *linkpb.Tell) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return m.Id != 0 && !t.recent.add(m.Id)
}

// queueRelay does not block, because it runs on the goroutine that reads a link.
func (t *Topics) queueRelay(m *linkpb.Tell, reply func(*linkpb.Response)) {
	if !t.cfg.Linked(m.To) {
		reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "no link to that node"})
		return
	}
	select {
	case t.relays <- relayed{m, reply}:
	default:
		reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: "too many notices to relay"})
	}
}

// relay passes queued calls on until ctx ends.
func (t *Topics) relay(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case r := <-t.relays:
			callCtx, cancel := context.WithTimeout(ctx, relayWithin)
			reply := t.ask(callCtx, r.tell.To, &linkpb.Tell{Players: r.tell.Players, Notice: r.tell.Notice, Id: r.tell.Id})
			cancel()
			if reply == nil {
				r.reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "that node did not answer"})
				continue
			}
			reply.Relayed = true // release 0.9.0 requires it
			respond(r.reply, reply)
		}
	}
}

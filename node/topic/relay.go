package topic

import (
	"context"
	"slices"
	"time"

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxRelays       = 2  // nodes that are asked to relay one call
	relayWorkers    = 8  // calls that a node relays at once
	maxQueuedRelays = 64 // calls that wait for a worker; each is within a link's frame limit

	// relayWithin is short, because the target is most often down or silent for all, and a player waits for the lookup.
	relayWithin = 500 * time.Millisecond
)

// relayed is a call that this node passes on for a sender without a link to the target.
type relayed struct {
	tell  *linkpb.Tell
	reply func(*linkpb.Response)
}

// reach sends m to a node, through another one if there is no link. It returns nil if the node is unreachable.
func (t *Topics) reach(ctx context.Context, node string, m *linkpb.Tell) *linkpb.TellReply {
	if node == t.cfg.Node {
		return &linkpb.TellReply{Here: t.deliver(m.Players, m.Notice)}
	}
	if t.cfg.Linked(node) {
		return t.ask(ctx, node, m)
	}
	ctx, cancel := context.WithTimeout(ctx, relayWithin)
	defer cancel()
	m.To = node
	tried := []string{t.cfg.Node, node}
	for range maxRelays {
		relay := t.home(m.Players[0], func(other string) bool { return !slices.Contains(tried, other) && t.cfg.Linked(other) })
		if relay == "" {
			break
		}
		if reply := t.ask(ctx, relay, m); reply != nil {
			return reply
		}
		tried = append(tried, relay)
	}
	return nil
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
			reply := t.ask(callCtx, r.tell.To, &linkpb.Tell{Players: r.tell.Players, Notice: r.tell.Notice})
			cancel()
			if reply == nil {
				r.reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "that node did not answer"})
				continue
			}
			respond(r.reply, reply)
		}
	}
}

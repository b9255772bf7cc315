package ingress

import (
	"slices"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/wire/wirepb"
)

const (
	// listWithin is how long a call waits for the member list that the gateway has routed it by.
	listWithin = 200 * time.Millisecond
	// maxEarly limits the calls that wait for a newer member list; further ones get BUSY.
	maxEarly = 1024
)

// homes is the consistent hash ring of a member list, which assigns each player a home node.
type homes struct {
	members uint64 // the list's number
	ring    *ring.Ring
}

func (h *homes) of(player uint64) string {
	name, _ := h.ring.Owner(player)
	return name
}

// early is a call that a gateway has routed by a member list that this node has not received yet.
type early struct {
	members uint64
	timer   *time.Timer // refuses the call after listWithin
	again   func()
}

// atHome wraps a service so that it gets only the calls for which gateway and node agree on the player's home node. So a player does not
// have two home nodes while the members change. If both have the same member list, any node serves the call: a gateway sends it elsewhere
// only if it had to skip the home node.
func (in *Ingress) atHome(service Handler) Handler {
	var handle Handler
	handle = func(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
		switch own := in.homes.Load(); {
		case req.Members == own.members || req.Members == 0:
			service(from, req, reply)
		case req.Members > own.members:
			in.await(req.Members, func() { handle(from, req, reply) }, reply)
		case req.Player == 0 || own.of(req.Player) == in.self.Name:
			service(from, req, reply)
		default: // the gateway receives the newer list before this reply, on the same link
			in.counts.moved.Add(1)
			reply(&linkpb.Response{Code: wirepb.Code_MOVED})
		}
	}
	return handle
}

// await calls the function again once the member list with this number has arrived. It replies BUSY instead after listWithin, or if
// maxEarly calls are already waiting.
func (in *Ingress) await(members uint64, again func(), reply func(*linkpb.Response)) {
	refuse := func() {
		in.counts.tooEarly.Add(1)
		reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: "this node does not have the latest member list yet"})
	}
	in.mu.Lock()
	switch {
	case in.homes.Load().members >= members: // the member list has just arrived
		defer again()
	case len(in.early) >= maxEarly:
		defer refuse()
	default:
		call := &early{members: members, again: again}
		call.timer = time.AfterFunc(listWithin, func() {
			if len(in.takeEarly(func(e *early) bool { return e == call })) > 0 {
				refuse()
			}
		})
		in.early = append(in.early, call)
	}
	in.mu.Unlock()
}

// takeEarly removes the waiting calls that match, and returns them in order.
func (in *Ingress) takeEarly(match func(*early) bool) (taken []*early) {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.early = slices.DeleteFunc(in.early, func(e *early) bool {
		if !match(e) {
			return false
		}
		e.timer.Stop()
		taken = append(taken, e)
		return true
	})
	return taken
}

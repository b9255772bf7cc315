package ingress

import (
	"slices"
	"time"

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/ring"
	"teahouse/pkg/wire/wirepb"
)

const (
	// listWithin is how long a call waits for the member list by which it was sent here.
	listWithin = 200 * time.Millisecond
	// maxEarly bounds the calls that do; more are BUSY.
	maxEarly = 1024
)

// homes is the ring of a member list.
type homes struct {
	members uint64 // its number
	ring    *ring.Ring
}

func (h *homes) of(player uint64) string {
	name, _ := h.ring.Owner(player)
	return name
}

// early is a call that has come before its member list.
type early struct {
	members uint64
	timer   *time.Timer // refuses it
	again   func()
}

// atHome lets a service have only the calls for which gateway and node agree that this is the player's home, so that he does not have two of them while
// members come and go. By the same list any node serves him: the gateway has had to pass over his home.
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
		default: // the newer list is ahead of this answer, on the same link
			in.counts.moved.Add(1)
			reply(&linkpb.Response{Code: wirepb.Code_MOVED})
		}
	}
	return handle
}

// await calls again once the member list with this number is there, or else refuses the call.
func (in *Ingress) await(members uint64, again func(), reply func(*linkpb.Response)) {
	refuse := func() {
		in.counts.tooEarly.Add(1)
		reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: "this node does not have the latest member list yet"})
	}
	in.mu.Lock()
	switch {
	case in.homes.Load().members >= members: // this moment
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

// takeEarly ends the wait of the calls that match, and returns them in order.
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

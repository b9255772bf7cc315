package upstream

import (
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// listEvery is how long a gateway reuses a list of queues or rooms. The coordinator caches each list too.
const listEvery = time.Second

// lists lets all clients share the answer to one list method. One call is in flight at a time, and its answer is reused for
// listEvery. Most failures are not cached (see answered), so the next client's call then goes to the coordinator at once.
type lists struct {
	latest *linkpb.Response         // the cached answer; nil = none
	asked  time.Time                // start of the call that is in flight, or that produced latest
	open   *call                    // the call in flight; nil = none
	others []func(*linkpb.Response) // callers that wait for open's answer
}

// share answers a call from a cached answer, or makes it wait for a call in flight. It returns false if the call must be sent.
func (d *Dispatcher) share(now time.Time, c *call) bool {
	switch c.req.Method {
	case wirepb.MethodQueueList:
		if proto.Unmarshal(c.req.Payload, &wirepb.ListRequest{}) != nil {
			return d.answerShared(c, &linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "not a ListRequest"})
		}
		return d.shareList(&d.lists, now, c)
	case wirepb.MethodRoomList:
		return d.shareRooms(now, c)
	}
	return false
}

func (d *Dispatcher) answerShared(c *call, r *linkpb.Response) bool {
	d.stats.Shared++
	d.finished = append(d.finished, finished{done: c.done, resp: r})
	return true
}

func (d *Dispatcher) shareList(l *lists, now time.Time, c *call) bool {
	switch {
	case l.latest != nil && now.Sub(l.asked) < listEvery:
		return d.answerShared(c, l.latest)
	case l.open != nil && len(l.others) >= d.open.maxParked:
		return d.answerShared(c, &linkpb.Response{Code: wirepb.Code_NOT_SENT, Detail: "too many requests are waiting for the list"})
	case l.open != nil:
		d.stats.Shared++
		l.others = append(l.others, c.done)
		return true
	}
	c.req.Payload = nil
	l.latest, l.asked, l.open = nil, now, c
	return false
}

// answered handles the response r to c. If c is the shared call, it returns the waiting calls, which get r too.
func (l *lists) answered(c *call, r *linkpb.Response) (all []finished) {
	if l.open != c {
		return nil
	}
	for _, done := range l.others {
		all = append(all, finished{done: done, resp: r})
	}
	l.open, l.others = nil, nil
	switch r.Code {
	case wirepb.Code_OK, wirepb.Code_UNKNOWN_METHOD, wirepb.Code_LEVEL_LOW: // the two errors last until an operator acts
		l.latest = r
	}
	return all
}

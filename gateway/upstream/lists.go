package upstream

import (
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// listEvery is how long a gateway reuses a list of queues or rooms. The coordinator makes each once a second.
const listEvery = time.Second

// lists lets all clients share the answers to one method, so that the coordinator is asked once a second, however many clients ask.
type lists struct {
	latest *linkpb.Response         // nil = none
	asked  time.Time                // when the call for latest or open was made
	open   *call                    // the call in flight; nil = none
	others []func(*linkpb.Response) // callers that wait for open's answer
}

// share answers a call from the answer to another one, or lets it wait for that. It reports false if the call must go on.
func (d *Dispatcher) share(now time.Time, c *call) bool {
	switch c.req.Method {
	case wirepb.MethodQueueList:
		if proto.Unmarshal(c.req.Payload, &wirepb.ListRequest{}) != nil {
			return d.answerShared(c, &linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "not a ListRequest"})
		}
		return d.shareList(&d.lists, now, c)
	case wirepb.MethodRoomList:
		return d.shareRooms(now, c)
	case wirepb.MethodArchiveEvents, wirepb.MethodArchiveShared:
		return d.shareReplay(now, c)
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

// answered returns the other calls that the answer to a call ends.
func (l *lists) answered(c *call, r *linkpb.Response) (all []finished) {
	if l.open != c {
		return nil
	}
	for _, done := range l.others {
		all = append(all, finished{done: done, resp: r})
	}
	l.open, l.others = nil, nil
	switch r.Code {
	case wirepb.Code_OK, wirepb.Code_UNKNOWN_METHOD, wirepb.Code_LEVEL_LOW: // only an operator can change the last two
		l.latest = r
	}
	return all
}

package upstream

import (
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	// listEvery is how old a list of queues may be. The coordinator makes one a second.
	listEvery = time.Second
)

// lists lets all clients share the answers to queue.list, so that however many ask how often, the coordinator is asked
// once a second.
type lists struct {
	latest *linkpb.Response         // nil = none
	asked  time.Time                // when latest was asked for, or open
	open   *call                    // unanswered; nil = none
	others []func(*linkpb.Response) // wait for the same answer
}

// shareList answers a call from what others have asked for, or lets it wait for that. It reports false if the call must
// go on.
func (d *Dispatcher) shareList(now time.Time, c *call) bool {
	l := &d.lists
	answer := func(r *linkpb.Response) bool {
		d.stats.Shared++
		d.finished = append(d.finished, finished{done: c.done, resp: r})
		return true
	}
	switch {
	case proto.Unmarshal(c.req.Payload, &wirepb.ListRequest{}) != nil:
		return answer(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "not a ListRequest"})
	case l.latest != nil && now.Sub(l.asked) < listEvery:
		return answer(l.latest)
	case l.open != nil && len(l.others) >= d.open.maxParked:
		return answer(&linkpb.Response{Code: wirepb.Code_NOT_SENT, Detail: "too many requests are waiting for the queue list"})
	case l.open != nil:
		d.stats.Shared++
		l.others = append(l.others, c.done)
		return true
	}
	c.req.Payload = nil
	l.latest, l.asked, l.open = nil, now, c
	return false
}

// answered returns whom else to answer when a call has ended.
func (l *lists) answered(c *call, r *linkpb.Response) (all []finished) {
	if l.open != c {
		return nil
	}
	for _, done := range l.others {
		all = append(all, finished{done: done, resp: r})
	}
	if l.open, l.others = nil, nil; r.Code == wirepb.Code_OK {
		l.latest = r
	}
	return all
}

package ingress

import (
	"slices"
	"sync/atomic"
)

// Stats counts incoming and outgoing messages since the start.
type Stats struct {
	Links          int    // currently open
	Requests       uint64 // received
	Refused        uint64 // requests refused without reaching a handler
	Moved          uint64 // requests for players whose home is another node in a newer member list
	TooEarly       uint64 // requests refused because this node lacked the member list that routed them
	AnsweredTwice  uint64 // second responses to one request, which are dropped; each is a bug in a handler
	Pushes         uint64 // sent
	PushesUnlinked uint64 // dropped: that gateway has no link here
	Unsent         uint64 // pushes, responses, announcements and member lists dropped on a full or closed link
	SessionsClosed uint64
}

type counts struct {
	requests, refused, answeredTwice atomic.Uint64
	pushes, pushesUnlinked, unsent   atomic.Uint64
	sessionsClosed, moved, tooEarly  atomic.Uint64
}

// Stats returns the counters.
func (in *Ingress) Stats() Stats {
	n := &in.counts
	return Stats{
		Links:          len(slices.Collect(in.links())),
		Requests:       n.requests.Load(),
		Refused:        n.refused.Load(),
		Moved:          n.moved.Load(),
		TooEarly:       n.tooEarly.Load(),
		AnsweredTwice:  n.answeredTwice.Load(),
		Pushes:         n.pushes.Load(),
		PushesUnlinked: n.pushesUnlinked.Load(),
		Unsent:         n.unsent.Load(),
		SessionsClosed: n.sessionsClosed.Load(),
	}
}

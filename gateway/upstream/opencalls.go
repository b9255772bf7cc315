package upstream

import (
	"container/list"
	"iter"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// call is one open call: in flight, or parked.
type call struct {
	// immutable
	req      *linkpb.Request
	scope    wirepb.Scope
	group    game.GroupID // for the scopes TABLE and CLUSTER
	done     func(*linkpb.Response)
	deadline time.Time
	relayed  bool // any node accepts and forwards it; it never waits for a leader

	// owned by openCalls
	parked  bool
	unknown bool          // counted as parked for a group that no node has announced
	place   *list.Element // its element in openCalls.calls; nil = no longer open

	// owned by the Dispatcher
	sent     bool          // it has been sent at least once
	inFlight bool          // the newest attempt is unanswered
	inDoubt  bool          // an earlier attempt may have had its effect, or may still have it
	held     bool          // the call waits in a node's backlog, because that link is full
	attempt  uint32        // number of the newest attempt; answers to older ones are ignored
	node     string        // the node of the newest attempt, or of the backlog that holds the call
	left     time.Duration // time left until the deadline when the newest attempt was sent
	via      Conn          // the link of the newest attempt
	id       uint64        // the newest attempt's request id on that link
	route    link.Route    // the route it took
	members  uint64        // number of the member list it was routed by (scope SESSION)
}

// openCalls keeps the open calls in order of arrival; with one time limit for all, that is also the
// order of their deadlines. It is pure: no clock, no lock, no network.
type openCalls struct {
	maxParked   int
	maxUnknown  int // limit on the parked calls for groups that no node has announced
	maxBytes    int // limit on the total payload of the parked calls
	calls       list.List
	parked      int
	unknown     int
	bytes       int
	sessions    map[uint64]int // number of parked calls by session
	everParked  uint64
	refusedPark uint64
}

// parkedBytes is the average payload allowed per parked call, far more than a typical one. A single call may still be as
// long as a whole client frame.
const (
	parkedBytes    = 1 << 10
	minParkedBytes = 1 << 20
)

// lastParked is how many calls one client may have parked once half of the parking space is used: a move and an attach.
// From then on, a client's calls longer than parkedBytes are refused too. So a few hundred clients that make as many calls as
// they may still leave room for every other player's move.
const lastParked = 2

func newOpenCalls(maxParked int) *openCalls {
	// Made-up table ids must not use up the room that a failover needs.
	return &openCalls{maxParked: maxParked, maxUnknown: max(1, maxParked/10), maxBytes: max(minParkedBytes, maxParked*parkedBytes), sessions: map[uint64]int{}}
}

// add adds a new call at the end.
func (o *openCalls) add(c *call) { c.place = o.calls.PushBack(c) }

// has reports whether the call is still unanswered.
func (o *openCalls) has(c *call) bool { return c.place != nil }

// park records that the call waits for a node. unknown means that no node has ever announced its group. It returns false
// if there is no room.
func (o *openCalls) park(c *call, unknown bool) bool {
	if c.parked {
		return true
	}
	size := len(c.req.GetPayload())
	from := c.req.GetSession() // 0 = the gateway's own call
	if crowded := o.parked >= o.maxParked/2 || o.bytes+size > o.maxBytes/2; crowded && from != 0 && (o.sessions[from] >= lastParked || size > parkedBytes) {
		o.refusedPark++
		return false
	}
	if o.parked >= o.maxParked || o.bytes+size > o.maxBytes || unknown && o.unknown >= o.maxUnknown {
		o.refusedPark++
		return false
	}
	if from != 0 {
		o.sessions[from]++
	}
	o.bytes += size
	o.everParked++
	o.parked++
	c.parked = true
	if unknown {
		o.unknown++
		c.unknown = true
	}
	return true
}

// unpark records that the call is in flight.
func (o *openCalls) unpark(c *call) {
	if !c.parked {
		return
	}
	o.parked--
	o.bytes -= len(c.req.GetPayload())
	if from := c.req.GetSession(); from != 0 {
		if o.sessions[from]--; o.sessions[from] == 0 {
			delete(o.sessions, from)
		}
	}
	c.parked = false
	if c.unknown {
		o.unknown--
		c.unknown = false
	}
}

// remove removes the call; false if it is no longer open.
func (o *openCalls) remove(c *call) bool {
	if c.place == nil {
		return false
	}
	o.unpark(c)
	o.calls.Remove(c.place)
	c.place = nil
	return true
}

// all yields the open calls in order. The caller may remove the current one.
func (o *openCalls) all() iter.Seq[*call] {
	return func(yield func(*call) bool) {
		for e := o.calls.Front(); e != nil; {
			next := e.Next()
			if !yield(e.Value.(*call)) {
				return
			}
			e = next
		}
	}
}

// expired yields the calls whose deadline has passed, in order. The caller must remove each.
func (o *openCalls) expired(now time.Time) iter.Seq[*call] {
	return func(yield func(*call) bool) {
		for c := range o.all() {
			if now.Before(c.deadline) || !yield(c) {
				return
			}
		}
	}
}

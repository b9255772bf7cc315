package upstream

import (
	"cmp"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/upstream/route"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Dispatcher makes the decisions of an Upstream, from the routing snapshot and the open calls. It has no
// lock, no clock and no goroutine; its owner (an Upstream, or a simulation) calls one method at a
// time, and Answer after each.
type Dispatcher struct {
	links    Links
	timeout  time.Duration
	snapshot *route.Snapshot // replaced, never edited
	open     *openCalls
	finished []finished         // finished calls that wait for Answer
	backlogs map[string][]*call // calls that wait for room on a link, by node
	absences *leaderlessGroups
	grades   grades
	lists    lists
	rooms    roomPages
	ended    bool
	stats    Stats
	meters   map[string]*meter // by node
	now      time.Time         // current time, for the per-node statistics in meters; Upstream.lock sets it
}

// Links gives access to the nodes.
type Links interface {
	// Conn is the working link to a node, or nil.
	Conn(node string) Conn
}

// Conn is a link to a node. *link.Conn implements it.
type Conn interface {
	// Go sends a request. done must not be called before Go returns.
	Go(req *linkpb.Request, done func(*linkpb.Response, error)) (id uint64, err error)
	// Forget abandons a request, so that its answer is ignored.
	Forget(id uint64) bool
}

type finished struct {
	done  func(*linkpb.Response)
	resp  *linkpb.Response
	began time.Time // zero = the call shared another call's answer
}

// NewDispatcher makes a Dispatcher that knows no node. maxParked and timeout are as in Config.
func NewDispatcher(links Links, maxParked int, timeout time.Duration) *Dispatcher {
	return &Dispatcher{
		links: links, timeout: timeout, snapshot: &route.Snapshot{}, open: newOpenCalls(maxParked), absences: newLeaderlessGroups(),
		backlogs: make(map[string][]*call), meters: make(map[string]*meter),
	}
}

// Call sends req to the node that executes it; see Upstream.Call.
func (d *Dispatcher) Call(now time.Time, req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response)) {
	c := &call{req: req, scope: scope, done: done, deadline: now.Add(d.timeout), relayed: req.Method == link.MethodPresent}
	if d.share(now, c) {
		return
	}
	if scope == wirepb.Scope_TABLE {
		c.group = game.TableID(req.Table).Shard()
	}
	d.stats.Calls++
	d.open.add(c)
	if d.ended {
		d.giveUp(c, "the gateway is shutting down")
		return
	}
	if scope == wirepb.Scope_TABLE && d.snapshot.Unheard(game.TableID(req.Table)) {
		d.finish(c, &linkpb.Response{Code: wirepb.Code_TABLE_UNAVAILABLE, Detail: "no such shard"})
		return
	}
	if scope == wirepb.Scope_TABLE && d.snapshot.Over(game.TableID(req.Table)) {
		d.finish(c, &linkpb.Response{Code: wirepb.Code_TABLE_GONE, Detail: "the table's shard no longer exists"})
		return
	}
	d.send(c)
}

// Leader returns the node that leads a table's shard, or "" if it is unknown.
func (d *Dispatcher) Leader(table game.TableID) string { return d.snapshot.Leader(table.Shard()).Node }

// Missing describes the groups whose leader is unknown or has no link.
func (d *Dispatcher) Missing() []string {
	return d.snapshot.Missing(func(node string) bool { return d.links.Conn(node) != nil })
}

// MayBeMember reports whether a node is in the member list. It returns true while there is no list.
func (d *Dispatcher) MayBeMember(node string) bool { return d.snapshot.MayBeMember(node) }

// LinkUp retries the parked calls for players' home nodes. Call it for each new link.
func (d *Dispatcher) LinkUp() { d.resendParked() }

// LinkDown clears the routes to the node, and sends parked calls for players' home nodes to the next node on the hash ring.
// The link's calls in flight have already failed.
func (d *Dispatcher) LinkDown(node string) {
	d.snapshot, _ = d.snapshot.Down(node)
	d.resendParked()
}

// resendParked retries the parked calls for players' home nodes.
func (d *Dispatcher) resendParked() {
	d.resend(func(c *call) bool { return c.scope == wirepb.Scope_SESSION && c.parked })
}

// Announced applies a node's announcement. If the group has a new leader, it returns true and sends that leader the group's
// calls: the parked ones, and those in flight to other nodes, which may never answer.
func (d *Dispatcher) Announced(node string, a *linkpb.Announce) (led bool) {
	group := game.GroupID(a.Group)
	next, changed := d.snapshot.Announced(node, a)
	d.snapshot = next
	if now := next.Leader(group); !changed || now.Node == "" {
		return false
	}
	d.stats.Leaders++
	d.absences.led(group)
	d.resend(func(c *call) bool {
		return c.scope != wirepb.Scope_SESSION && c.group == group && (c.parked || c.route.Node != node)
	})
	return true
}

// Moving records that a shard's leader is about to transfer leadership. It returns true once per term.
func (d *Dispatcher) Moving(node string, a *linkpb.Announce) bool {
	group := game.GroupID(a.Group)
	return group != game.Coordinator && d.snapshot.Leader(group) == link.Route{Node: node, Term: a.Term} && d.absences.moving(group, a.Term)
}

// Waiting returns the shards that have had no known leader for waitAfter, each once per outage. It also reports leaderless
// groups to the nodes, because a leader may be cut off from this gateway only. Call it at regular intervals.
func (d *Dispatcher) Waiting(now time.Time) []game.GroupID {
	news, ask := d.absences.sweep(now, d.snapshot)
	if len(ask) > 0 {
		d.reportLeaderless(ask)
	}
	return news
}

// reportLeaderless reports groups without a known leader to all linked nodes.
func (d *Dispatcher) reportLeaderless(groups []game.GroupID) {
	m := new(linkpb.Unled)
	for _, group := range groups {
		m.Groups = append(m.Groups, uint32(group))
	}
	payload, err := proto.Marshal(m)
	if err != nil {
		return // cannot happen: it holds only numbers
	}
	for _, name := range d.snapshot.Names() {
		if conn := d.links.Conn(name); conn != nil {
			// Errors are ignored, because the report is repeated.
			_, _ = conn.Go(&linkpb.Request{Method: link.MethodUnled, Payload: payload}, func(*linkpb.Response, error) {})
		}
	}
}

// Members applies a member list. ended lists the shards that it closes or removes. It returns an error if the list is unusable.
func (d *Dispatcher) Members(list *linkpb.Members) (changed bool, ended []game.GroupID, err error) {
	before := d.snapshot
	d.snapshot, changed, err = before.WithMembers(list)
	if !changed {
		return false, nil, err
	}
	d.resendParked()
	for _, id := range list.Closed {
		if group := game.GroupID(id); !before.Over(game.MakeTableID(group, 1)) {
			ended = append(ended, group)
		}
	}
	for group := d.snapshot.Shards() + 1; group <= before.Shards(); group++ { // a cluster restored from backup may have fewer shards
		ended = append(ended, group)
	}
	return true, ended, nil
}

// Expire fails the calls whose deadline has passed, and retries the backlogs.
func (d *Dispatcher) Expire(now time.Time) {
	for c := range d.open.expired(now) {
		d.stats.Expired++
		d.giveUp(c, "no answer in time")
	}
	d.releaseAll()
}

// End fails all open and future calls.
func (d *Dispatcher) End() {
	d.ended = true
	for c := range d.open.all() {
		d.giveUp(c, "the gateway is shutting down")
	}
}

// Answer returns a function that runs the done callbacks of the finished calls. The callbacks may use the Dispatcher, so
// call the function without holding a lock that they take.
func (d *Dispatcher) Answer() func() {
	done := d.finished
	d.finished = nil
	return func() {
		for _, f := range done {
			f.done(f.resp)
		}
	}
}

// Observe adds the durations of the finished calls to took. Call it before Answer.
func (d *Dispatcher) Observe(took *latency.Histogram, clock func() time.Time) {
	if len(d.finished) == 0 {
		return
	}
	now := clock()
	for _, f := range d.finished {
		if !f.began.IsZero() {
			took.Observe(now.Sub(f.began))
		}
	}
}

func (d *Dispatcher) Stats() Stats {
	s := d.stats
	s.Open, s.Parked = d.open.calls.Len(), d.open.parked
	s.EverParked, s.ParkRefused = d.open.everParked, d.open.refusedPark
	return s
}

// send sends the call by the current snapshot, or parks it.
func (d *Dispatcher) send(c *call) {
	reachable := func(node string) bool { return d.links.Conn(node) != nil }
	home := cmp.Or(c.req.Player, c.req.Session) // before login, the session id spreads clients over the nodes
	var node string
	var known bool
	if c.scope == wirepb.Scope_SESSION {
		node, known = d.grades.home(d.snapshot, game.PlayerID(home), reachable)
	} else {
		node, known = d.snapshot.Lookup(c.scope, game.TableID(c.req.Table), 0, reachable)
	}
	if c.relayed && (!known || !reachable(node)) {
		node, known = d.snapshot.Lookup(wirepb.Scope_SESSION, 0, 0, reachable)
	}
	var conn Conn
	if known {
		conn = d.links.Conn(node)
	}
	if conn == nil {
		c.held = false
		d.park(c)
		return
	}
	c.attempt++
	if d.overtakes(node, c) {
		d.hold(node, c)
		return
	}
	attempt := c.attempt
	c.route, c.members = d.snapshot.Leader(c.group), d.snapshot.Members()
	c.req.Members = c.members
	id, err := conn.Go(c.req, func(r *linkpb.Response, err error) {
		d.handleResponse(c, attempt, r, err)
		d.release(node)
	})
	if errors.Is(err, link.ErrFull) || errors.Is(err, link.ErrBusy) {
		d.hold(node, c)
		return
	}
	c.held = false
	switch {
	case err == nil:
		d.stats.Sent++
		if c.sent {
			d.stats.Resent++
		}
		c.sent, c.via, c.id = true, conn, id
		d.beginAttempt(c, node)
		d.open.unpark(c)
	case errors.Is(err, link.ErrClosed):
		d.park(c) // LinkDown will follow
	case errors.Is(err, link.ErrTooLong):
		d.finish(c, &linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "request too long"})
	default:
		d.giveUp(c, "cannot send on the link to the node")
	}
}

// resend sends the open calls that match, in order of arrival.
func (d *Dispatcher) resend(match func(*call) bool) {
	for c := range d.open.all() {
		if !match(c) {
			continue
		}
		if c.inFlight {
			c.via.Forget(c.id)
			c.inDoubt = true
			d.endAttempt(c, false) // not counted as a failure, because the leadership transfer may be planned
		}
		d.send(c)
	}
}

// handleResponse handles the outcome of one attempt: an answer or a broken link.
func (d *Dispatcher) handleResponse(c *call, attempt uint32, r *linkpb.Response, err error) {
	if attempt != c.attempt || !d.open.has(c) {
		return // resent or abandoned in the meantime
	}
	d.endAttempt(c, nodeFailed(r, err))
	c.inDoubt = c.inDoubt || err != nil || wire.SendAgain(r.Code)
	switch {
	case err != nil && wire.IsApp(c.req.Method): // a custom RPC is not resent: its handler need not be idempotent
		d.stats.Broken++
		d.giveUp(c, "the connection to the node was lost")
	case err != nil:
		d.stats.Broken++
		d.park(c)
	case c.relayed:
		d.finish(c, r)
	case r.Code == wirepb.Code_NOT_LEADER && c.scope != wirepb.Scope_SESSION:
		d.stats.NotLeader++
		d.snapshot, _ = d.snapshot.Refused(c.group, c.route)
		d.send(c)
	case r.Code == wirepb.Code_MOVED && c.scope == wirepb.Scope_SESSION:
		d.stats.NotLeader++
		if d.snapshot.Members() > c.members {
			d.send(c)
		} else {
			d.park(c) // a newer member list is on its way
		}
	case r.Code == wirepb.Code_OUTCOME_UNKNOWN && c.scope != wirepb.Scope_SESSION && d.snapshot.Leader(c.group) != c.route:
		d.send(c) // the leader stepped down; the next one knows the outcome
	case r.Code == wirepb.Code_NOT_LEADER || r.Code == wirepb.Code_MOVED:
		d.giveUp(c, "the node's reply is invalid for this method")
	case c.inDoubt && aboutOneAttempt(c.req.Method, r.Code):
		d.giveUp(c, r.Detail) // an earlier attempt may still have had an effect
	default:
		d.finish(c, r)
	}
}

// aboutOneAttempt reports whether the answer to a resent call says nothing about its earlier attempts.
func aboutOneAttempt(method string, code wirepb.Code) bool {
	return wire.NoEffect(code) || wire.KeepsDoubt(method, code)
}

func (d *Dispatcher) park(c *call) {
	unknown := c.scope == wirepb.Scope_TABLE && d.snapshot.Leader(c.group).Term == 0
	if d.ended || c.relayed || !d.open.park(c, unknown) {
		d.giveUp(c, "too many calls wait for a node")
	}
}

// giveUp fails a call with NOT_SENT, or with OUTCOME_UNKNOWN if an attempt may have had an effect.
func (d *Dispatcher) giveUp(c *call, why string) {
	code := wirepb.Code_NOT_SENT
	if c.inFlight || c.inDoubt {
		code = wirepb.Code_OUTCOME_UNKNOWN
	}
	if c.inFlight {
		c.via.Forget(c.id)
		d.endAttempt(c, true)
	}
	d.finish(c, &linkpb.Response{Code: code, Detail: why})
}

// finish closes the call and queues its response for Answer.
func (d *Dispatcher) finish(c *call, r *linkpb.Response) {
	if d.open.remove(c) {
		d.finished = append(d.finished, finished{c.done, r, c.deadline.Add(-d.timeout)})
		d.finished = append(d.finished, d.lists.answered(c, r)...)
		d.finished = append(d.finished, d.rooms.whole.answered(c, r)...)
	}
}

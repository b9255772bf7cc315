package admission

import (
	"container/list"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// class is a kind of call with its own limit and its own waiting queue (lane).
type class int

const (
	engaged class = iota // the resume of a player who has a table, a ticket or a room
	login
	join
	classes
)

const (
	// maxBytes limits the memory of waiting calls, each of which counts as its payload plus callBytes.
	maxBytes, callBytes = 32 << 20, 512
	// A call waits for a random time of 1 to 1.5 times its limit, so that a crowd is not rejected in one instant. Clients abandon a
	// login after 20 s, and browsers abandon a login over HTTP after 15 s.
	loginWait, joinWait = 8 * time.Second, 20 * time.Second

	// tick is the time between two releases of waiting calls. The calls of a release share log entries and fsyncs.
	tick = 20 * time.Millisecond
	// sampleEvery is the least time between two moves whose latency is measured.
	sampleEvery = time.Millisecond
)

// Upstream sends calls to the nodes. It calls done exactly once, perhaps before Call returns.
type Upstream interface {
	Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response))
}

// Stats counts the logins and joins that could not pass at once.
type Stats struct {
	Waiting  int    `help:"Logins and joins that are waiting for admission."`
	Delayed  uint64 `help:"Logins and joins that had to wait for admission."`
	Rejected uint64 `help:"Logins and joins rejected because they waited too long for admission, or found no room to wait."`
}

// Gate is an Upstream that paces logins and joins, and forwards calls to another Upstream. Its methods may be called from any
// goroutine. Its timers stop when no call is waiting.
type Gate struct {
	// immutable
	up      Upstream
	methods *wire.Methods
	made    time.Time

	nextSample atomic.Int64 // when the next move is sampled, as a duration since made

	mu      sync.Mutex // never held during Upstream.Call or a done callback
	pace    pace
	lanes   [classes]list.List // of *place, oldest first
	places  map[uint64]*place  // by session, which has at most one
	bytes   int
	ticking bool
	lookup  lookup
	stats   Stats
}

// place is a position in a lane.
type place struct {
	session uint64 // 0 = the call has no session id, so its place is not kept for a retry
	class   class
	element *list.Element
	call    *call // nil = the place is kept for a retry, or has left its lane
}

type call struct {
	req    *linkpb.Request
	scope  wirepb.Scope
	done   func(*linkpb.Response)
	class  class
	resume bool        // the call is a resume, so it may be promoted to the engaged class
	expiry *time.Timer // rejects the call if it waits too long
}

func (c *call) bytes() int { return callBytes + len(c.req.Payload) }

// New returns a Gate in front of up.
func New(up Upstream) *Gate {
	return &Gate{up: up, methods: wire.NewMethods(), made: time.Now(), pace: newPace(), places: make(map[uint64]*place)}
}

func (g *Gate) now() time.Duration { return time.Since(g.made) }

// Call implements Upstream. The method's declaration says whether the call may have to wait.
func (g *Gate) Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response)) {
	switch m, _ := g.methods.Lookup(req.Method); m.Handling.GetAdmission() {
	case wirepb.Handling_AS_MOVE:
		g.up.Call(req, scope, g.timed(game.TableID(req.Table).Shard(), done))
	case wirepb.Handling_AS_RESUME:
		g.admit(&call{req: req, scope: scope, done: done, class: login, resume: true})
	case wirepb.Handling_AS_LOGIN:
		g.admit(&call{req: req, scope: scope, done: done, class: login})
	case wirepb.Handling_AS_JOIN:
		g.admit(&call{req: req, scope: scope, done: done, class: join})
	default:
		g.up.Call(req, scope, done)
	}
}

// timed wraps a move's done callback to report the move's latency to the pace, if a sample is due.
func (g *Gate) timed(shard game.GroupID, done func(*linkpb.Response)) func(*linkpb.Response) {
	began := g.now()
	if began < time.Duration(g.nextSample.Load()) {
		return done
	}
	g.nextSample.Store(int64(began + sampleEvery))
	return func(r *linkpb.Response) {
		if r.Code == wirepb.Code_OK {
			g.mu.Lock()
			now := g.now()
			g.pace.moved(now, shard, now-began)
			g.mu.Unlock()
		}
		done(r)
	}
}

// admit sends a call, makes it wait, or rejects it.
func (g *Gate) admit(c *call) {
	g.mu.Lock()
	passes := g.lanes[c.class].Len() == 0 && g.mayPassLocked(c.class)
	if passes {
		g.pace.admitted(c.class)
	}
	waits := !passes && g.enqueueLocked(c)
	g.mu.Unlock()
	switch {
	case passes:
		g.send(c)
	case !waits:
		g.reject(c)
	}
}

// mayPassLocked reports whether the first call of a class may be sent now. No other call passes while an engaged player waits.
func (g *Gate) mayPassLocked(of class) bool {
	outranked := of != engaged && g.lanes[engaged].Len() > 0
	return !outranked && g.pace.hasRoom(g.now(), of)
}

func (g *Gate) send(c *call) {
	began := g.now()
	g.up.Call(c.req, c.scope, func(r *linkpb.Response) {
		g.mu.Lock()
		now := g.now()
		g.pace.answered(now, c.class, now-began, r.Code == wirepb.Code_OK)
		if c.class == engaged && r.Code == wirepb.Code_BUSY { // with many gateways, the coordinator reports BUSY before the latency reaches engagedTarget
			g.pace.overflow(engaged)
		}
		g.mu.Unlock()
		c.done(r)
	})
}

func (g *Gate) reject(c *call) {
	g.mu.Lock()
	g.stats.Rejected++
	g.mu.Unlock()
	if c.class != join && c.req.Session != 0 {
		c.done(&linkpb.Response{Code: wirepb.Code_SERVER_FULL, Detail: "too many players are logging in: try again later"})
		return
	}
	c.done(busy())
}

func busy() *linkpb.Response {
	return &linkpb.Response{Code: wirepb.Code_BUSY, Detail: "too many players are joining; retry shortly"}
}

// enqueueLocked gives the call its session's place, or a new one. It reports false if that place is taken or there is no room.
func (g *Gate) enqueueLocked(c *call) bool {
	p := g.places[c.req.Session]
	taken := p != nil && p.call != nil
	if taken || g.bytes+c.bytes() > maxBytes {
		return false
	}
	if p == nil {
		p = &place{session: c.req.Session, class: c.class}
		p.element = g.lanes[c.class].PushBack(p)
	}
	if p.session != 0 {
		g.places[p.session] = p
	}
	p.call = c
	g.bytes += c.bytes()
	g.stats.Waiting++
	g.stats.Delayed++
	wait := loginWait
	if c.class == join {
		wait = joinWait
	}
	c.expiry = time.AfterFunc(wait+rand.N(wait/2), func() { g.expire(p, c) })
	if c.resume {
		g.lookup.unasked = append(g.lookup.unasked, p)
	}
	if !g.ticking {
		g.ticking = true
		time.AfterFunc(tick, g.release)
	}
	return true
}

// vacateLocked takes the call, if any, out of a place.
func (g *Gate) vacateLocked(p *place) *call {
	c := p.call
	if c != nil {
		c.expiry.Stop()
		p.call = nil
		g.bytes -= c.bytes()
		g.stats.Waiting--
	}
	return c
}

// removeLocked takes a place out of its lane, and returns its call, if any.
func (g *Gate) removeLocked(p *place) *call {
	g.lanes[p.class].Remove(p.element)
	delete(g.places, p.session)
	return g.vacateLocked(p)
}

// expire rejects a call that is still waiting. A session's join keeps its place.
func (g *Gate) expire(p *place, c *call) {
	g.mu.Lock()
	waiting := p.call == c
	switch {
	case !waiting:
	case p.class == join && p.session != 0:
		g.vacateLocked(p)
	default:
		g.removeLocked(p)
	}
	g.mu.Unlock()
	if waiting {
		g.reject(c)
	}
}

// Withdraw gives up a session's place, and answers the call that waits there with BUSY.
func (g *Gate) Withdraw(session uint64) {
	var c *call
	g.mu.Lock()
	if p := g.places[session]; p != nil {
		c = g.removeLocked(p)
	}
	g.mu.Unlock()
	if c != nil {
		c.done(busy())
	}
}

// release sends the waiting calls that the pace allows, and runs again after a tick while any are left.
func (g *Gate) release() {
	var admitted []*call
	g.mu.Lock()
	for of := range classes {
		for lane := &g.lanes[of]; lane.Len() > 0 && g.mayPassLocked(of); {
			if c := g.removeLocked(lane.Front().Value.(*place)); c != nil {
				g.pace.admitted(c.class)
				admitted = append(admitted, c)
			}
		}
	}
	resumes := g.lookup.next()
	g.ticking = g.stats.Waiting > 0
	if g.ticking {
		time.AfterFunc(tick, g.release)
	}
	g.mu.Unlock()
	g.ask(resumes)
	for _, c := range admitted {
		g.send(c)
	}
}

// Stats returns the gate's counters.
func (g *Gate) Stats() Stats {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.stats
}

package simulate

import (
	"container/heap"
	"fmt"
	"io"
	"math/rand/v2"
	"time"

	"teahouse/gateway/session"
	"teahouse/node/coordinator"
	"teahouse/node/shard"
	"teahouse/pkg/cluster/link/linkpb"
)

// world is one run: its clock, its random source and its scheduled events. The events run sequentially on one
// goroutine, in an order that the seed determines.
type world struct {
	seed          uint64
	rand          *rand.Rand
	now           time.Duration // simulated time since the run began
	queue         events
	steps         uint64
	trace         io.Writer // nil = no trace
	plan          plan
	cuts          map[[2]string]bool // processes that cannot reach each other
	calm          bool               // no more faults
	faultsEndedAt time.Duration      // when the faults ended
	hasLostNode   bool               // a node has died permanently

	giveUpAfter time.Duration // the nodes' --give-up-after
	tendDelay   time.Duration // added to the intervals of the nodes' membership work
	wakeAt      time.Duration // idle periodic work, such as heartbeats, is suspended until this time; see poll
	scenario    scenario      // nil = the default scenario, in which players queue for live rounds

	gate func(*gateway) session.Upstream // stands between a gateway's sessions and its links; optional

	nodes    []*node
	gateways []*gateway
	players  []*player
	groups   []*group
	db       *database
	book     *book

	creations map[uint64]*linkpb.Request // table creation requests sent, by table
	landmarks Landmarks
}

// scenario replaces the games, the players' behaviour and the checks of log entries.
type scenario interface {
	configureCoordinator(*node, *coordinator.Config)
	configureShard(*node, *shard.Config)
	// serve reports whether it has taken a request.
	serve(n *node, from string, req *linkpb.Request, reply func(*linkpb.Response)) bool
	// committed gets each entry once, from the first replica that applies it.
	committed(*replica, logged)
	think(*device)
}

// poll is the delay of periodic work that finds nothing to do in a healthy cluster without clients. It is suspended until wakeAt, so
// that days can pass. The shards' leaders and all messages go on.
func (w *world) poll(d time.Duration) time.Duration { return max(0, w.wakeAt-w.now) + d }

// beginning is the start time of every run.
var beginning = time.Unix(1_700_000_000, 0)

func (w *world) clock() time.Time { return beginning.Add(w.now) }

type event struct {
	at  time.Duration
	seq uint64 // of equal times, the one that was scheduled first goes first
	f   func()
}

type events struct {
	heap []event
	seq  uint64
}

func (q *events) Len() int { return len(q.heap) }
func (q *events) Less(i, j int) bool {
	a, b := &q.heap[i], &q.heap[j]
	return a.at < b.at || a.at == b.at && a.seq < b.seq
}
func (q *events) Swap(i, j int) { q.heap[i], q.heap[j] = q.heap[j], q.heap[i] }
func (q *events) Push(x any)    { q.heap = append(q.heap, x.(event)) }
func (q *events) Pop() any {
	n := len(q.heap) - 1
	e := q.heap[n]
	q.heap[n] = event{}
	q.heap = q.heap[:n]
	return e
}

// after schedules f in d.
func (w *world) after(d time.Duration, f func()) {
	w.queue.seq++
	heap.Push(&w.queue, event{w.now + max(d, 0), w.queue.seq, f})
}

// run executes the events that are due by until. It stops early on a violation or if done, which may be nil, returns true.
func (w *world) run(until time.Duration, done func() bool) {
	for len(w.queue.heap) > 0 && w.queue.heap[0].at <= until && !w.book.broken() {
		e := heap.Pop(&w.queue).(event)
		w.now = e.at
		w.steps++
		e.f()
		if done != nil && w.steps%64 == 0 && done() {
			return
		}
	}
}

func (w *world) tracef(format string, args ...any) {
	if w.trace != nil {
		fmt.Fprintf(w.trace, "%12.6f  %s\n", w.now.Seconds(), fmt.Sprintf(format, args...))
	}
}

// chance is true once in n times.
func (w *world) chance(n int) bool { return n > 0 && w.rand.IntN(n) == 0 }

// fault is chance, but never true once faults have ended.
func (w *world) fault(n int) bool { return !w.calm && w.chance(n) }

// between is a random duration.
func (w *world) between(lo, hi time.Duration) time.Duration {
	return lo + time.Duration(w.rand.Int64N(int64(hi-lo)+1))
}

// delay is how long a message takes.
func (w *world) delay() time.Duration {
	if w.fault(w.plan.slow) {
		return w.between(0, 400*time.Millisecond)
	}
	return w.between(50*time.Microsecond, 3*time.Millisecond)
}

// process is a simulated process, which can be killed, paused and restarted.
type process struct {
	w       *world
	name    string
	life    int // incremented at each start
	up      bool
	paused  bool
	backlog []func() // events that came due while it was paused
}

// after schedules f, which is dropped if the process dies first.
func (p *process) after(d time.Duration, f func()) {
	life := p.life
	p.w.after(d, func() { p.act(life, f) })
}

func (p *process) act(life int, f func()) {
	switch {
	case p.life != life || !p.up:
	case p.paused:
		p.backlog = append(p.backlog, func() { p.act(life, f) })
	default:
		f()
	}
}

func (p *process) start() {
	p.life++
	p.up, p.paused, p.backlog = true, false, nil
	p.w.tracef("%s starts", p.name)
}

func (p *process) kill() {
	p.up, p.paused, p.backlog = false, false, nil
	p.w.tracef("%s dies", p.name)
}

func (p *process) pause() {
	p.paused = true
	p.w.tracef("%s is paused", p.name)
}

func (p *process) wake() {
	if !p.paused {
		return
	}
	p.paused = false
	p.w.tracef("%s goes on", p.name)
	backlog := p.backlog
	p.backlog = nil
	for _, f := range backlog {
		p.w.after(0, f)
	}
}

// stepper calls step after the delay that step last returned, or earlier when poked.
type stepper struct {
	p    *process
	step func() time.Duration
	at   time.Duration
	gen  uint64 // incremented by each reschedule, to invalidate the earlier timer
	set  bool
	// polls suspends the stepper's timer until world.wakeAt; see world.poll.
	polls bool
}

func (s *stepper) poke(d time.Duration) {
	at := s.p.w.now + d
	if s.set && s.at <= at {
		return
	}
	s.gen++
	gen := s.gen
	s.at, s.set = at, true
	s.p.after(d, func() {
		if gen != s.gen {
			return
		}
		s.set = false
		if wait := s.step(); wait < time.Hour {
			if s.polls {
				wait = s.p.w.poll(wait)
			}
			s.poke(max(wait, time.Millisecond/4))
		}
	})
}

// soon schedules a step almost at once, as if something had just woken the stepper.
func (s *stepper) soon() { s.poke(s.p.w.between(0, 200*time.Microsecond)) }

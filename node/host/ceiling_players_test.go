//go:build long && linux

package host

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/origin"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const (
	seatsPerTable = 4
	// firstRevocation is token.Claims.Checked in a cluster that has revoked no login. Without it, each resume would query the database.
	firstRevocation = 1
)

// session is a player with its client.
type session struct {
	mu sync.Mutex // held for a whole login, and from a table's end until the next table is known

	number   int // index in population.sessions
	player   game.PlayerID
	name     string
	family   uint64
	gateway  int
	epoch    uint64
	attempts uint64 // resume attempts so far
	commands uint64 // queue commands sent in this epoch
	table    game.TableID
	paired   int // tickets that have led to a table
}

// population drives the sessions through the stand-ins.
type population struct {
	ctx  context.Context
	fail context.CancelCauseFunc // ends ctx with the first violation

	gateways []*gatewayStandIn
	shards   *shardStandIn
	sessions []session
	byPlayer sync.Map // game.PlayerID to *session

	logins, pairings durations
	ended, expired   atomic.Int64 // tables that have ended; tickets that expired because their presence report came too late

	mu      sync.Mutex
	arrived map[game.TableID]int // sessions that know of a table which is not in playing yet
	playing []game.TableID       // oldest first
}

// durations collects latencies.
type durations struct {
	mu  sync.Mutex
	all []time.Duration
}

func (d *durations) add(since time.Time) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.all = append(d.all, time.Since(since))
}

// take returns the latencies since the last call, sorted.
func (d *durations) take() []time.Duration {
	d.mu.Lock()
	all := d.all
	d.all = nil
	d.mu.Unlock()
	slices.Sort(all)
	return all
}

func (s *session) request(method string, m proto.Message) *linkpb.Request {
	address := netip.AddrFrom4([4]byte{10, byte(s.number >> 16), byte(s.number >> 8), byte(s.number)})
	return &linkpb.Request{
		Method: method, Player: uint64(s.player), Epoch: s.epoch, Session: uint64(s.number + 1), Origin: origin.Of(address), Payload: encode(m),
	}
}

// accepted decodes a successful response. Any other fails the run.
func (p *population) accepted(s *session, method string, r *linkpb.Response, reply proto.Message) bool {
	if r == nil {
		return false
	}
	if err := proto.Unmarshal(r.Payload, reply); err != nil || r.Code != wirepb.Code_OK {
		p.fail(fmt.Errorf("%s of player %d: %v %s (%v)", method, s.player, r.Code, r.Detail, err))
		return false
	}
	return true
}

func (p *population) report(s *session, doing linkpb.Doing) {
	g := p.gateways[s.gateway]
	g.locked(func() { g.book.Set(s.player, s.epoch, doing) })
}

// enter logs a new guest in and seats it.
func (p *population) enter(s *session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.gateway = s.number % len(p.gateways)
	var in wirepb.LoginReply
	r := p.gateways[s.gateway].repeat(p.ctx, s.request(wirepb.MethodAuthGuest, &wirepb.GuestRequest{}))
	if !p.accepted(s, wirepb.MethodAuthGuest, r, &in) {
		return
	}
	s.player, s.name, s.epoch, s.family = game.PlayerID(in.Player), in.Name, in.Epoch, in.Epoch
	p.byPlayer.Store(s.player, s)
	p.queueLocked(s)
}

// queueLocked joins the queue, and returns when the session has a table. The caller holds s.mu.
func (p *population) queueLocked(s *session) {
	began := time.Now()
	for s.table == 0 && p.ctx.Err() == nil {
		s.table = p.awaitTable(s)
	}
	if s.table == 0 {
		return
	}
	p.pairings.add(began)
	s.paired++
	p.report(s, linkpb.Doing_PLAYING)
	if at := p.shards.playersAt(s.table); !slices.Contains(at, s.player) {
		p.fail(fmt.Errorf("player %d was sent to table %v, at which its shard has %v", s.player, s.table, at))
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.arrived[s.table]++
	if p.arrived[s.table] == seatsPerTable {
		delete(p.arrived, s.table)
		p.playing = append(p.playing, s.table)
	}
}

// awaitTable takes one ticket, and returns its table, or 0 if the ticket has expired.
func (p *population) awaitTable(s *session) game.TableID {
	g, w := p.gateways[s.gateway], &waiter{news: make(chan *wirepb.Matched, 1)}
	g.locked(func() { g.waiting[s.epoch] = w })
	defer g.locked(func() { delete(g.waiting, s.epoch) })
	s.commands++
	var joined wirepb.JoinReply
	r := g.repeat(p.ctx, s.request(wirepb.MethodQueueJoin, &wirepb.JoinRequest{Number: s.commands, Queue: "bench"}))
	if !p.accepted(s, wirepb.MethodQueueJoin, r, &joined) {
		return 0
	}
	g.locked(func() { w.ticket = joined.Ticket })
	p.report(s, linkpb.Doing_WAITING)
	for {
		select {
		case <-p.ctx.Done():
			return 0
		case m := <-w.news:
			if m.GetTicket() == joined.Ticket {
				return game.TableID(m.Table)
			}
		}
		switch bound := p.binding(s); {
		case bound.Table != 0:
			return game.TableID(bound.Table)
		case bound.Unqueued.GetTicket() == joined.Ticket && bound.Unqueued.Code == wirepb.Code_WAS_AWAY:
			p.expired.Add(1)
			return 0
		case bound.Ticket != joined.Ticket:
			p.fail(fmt.Errorf("player %d has lost ticket %d, and is bound to %v", s.player, joined.Ticket, bound))
		}
	}
}

// binding reads a session's ticket or table through the log.
func (p *population) binding(s *session) *wirepb.BindingReply {
	bound := new(wirepb.BindingReply)
	r := p.gateways[s.gateway].repeat(p.ctx, s.request(wirepb.MethodQueueBinding, &wirepb.BindingRequest{}))
	p.accepted(s, wirepb.MethodQueueBinding, r, bound)
	return bound
}

// endOldest ends the oldest table, and returns when its players have new ones.
func (p *population) endOldest() {
	p.mu.Lock()
	if len(p.playing) == 0 {
		p.mu.Unlock()
		return
	}
	id := p.playing[0]
	p.playing = p.playing[1:]
	p.mu.Unlock()
	var seated []*session
	for _, player := range p.shards.playersAt(id) {
		found, _ := p.byPlayer.Load(player)
		s := found.(*session)
		s.mu.Lock()
		defer s.mu.Unlock()
		seated = append(seated, s)
	}
	if r := p.shards.end(p.ctx, id); r != nil && r.Code != wirepb.Code_OK {
		p.fail(fmt.Errorf("the end of table %v: %v %s", id, r.Code, r.Detail))
	}
	p.ended.Add(1)
	var queueing sync.WaitGroup
	for _, s := range seated {
		s.table = 0
		queueing.Go(func() { p.queueLocked(s) })
	}
	queueing.Wait()
}

// anySeated locks and returns a random session that is at its table, or nil once the run has ended.
func (p *population) anySeated() *session {
	for p.ctx.Err() == nil {
		if s := &p.sessions[rand.IntN(len(p.sessions))]; s.mu.TryLock() {
			return s
		}
	}
	return nil
}

// resume moves sessions from anySeated to their next gateways, all at once. It repeats the resumes without a definite answer in
// rounds. It starts no goroutine, because thousands of them would delay the links' heartbeats.
func (p *population) resume(all ...*session) {
	all = slices.DeleteFunc(all, func(s *session) bool { return s == nil })
	began := time.Now()
	for _, s := range all {
		from := p.gateways[s.gateway]
		from.locked(func() { from.book.Gone(s.player, s.epoch) })
		s.gateway = (s.gateway + 1) % len(p.gateways)
	}
	type answer struct {
		*session
		response *linkpb.Response // nil = none
	}
	answers := make(chan answer, len(all))
	for len(all) > 0 && p.ctx.Err() == nil {
		for _, s := range all {
			s.attempts++
			req := s.request(wirepb.MethodAuthResume, &wirepb.ResumeRequest{Device: uint64(s.number + 1), Attempt: s.attempts, Epoch: s.epoch})
			req.Epoch, req.Family = 0, &linkpb.Family{Number: s.family, Name: s.name, Checked: firstRevocation}
			p.gateways[s.gateway].send(req, func(r *linkpb.Response) { answers <- answer{s, r} })
		}
		var again []*session
		for range all {
			if a := <-answers; a.response == nil || !wire.Definite(a.response.Code) {
				again = append(again, a.session)
			} else {
				p.logins.add(began)
				p.resumed(a.session, a.response)
			}
		}
		all = again
		if len(all) > 0 {
			time.Sleep(firstRetry)
		}
	}
	for _, s := range all {
		s.mu.Unlock()
	}
}

// resumed checks that the answer to a resume names the session's table, and unlocks the session.
func (p *population) resumed(s *session, r *linkpb.Response) {
	defer s.mu.Unlock()
	var in wirepb.LoginReply
	if p.accepted(s, wirepb.MethodAuthResume, r, &in) {
		s.epoch, s.commands = in.Epoch, 0
		p.report(s, linkpb.Doing_PLAYING)
		p.checkBinding(s, in.Table)
	}
}

// probe reads the binding of a seated session.
func (p *population) probe() {
	if s := p.anySeated(); s != nil {
		defer s.mu.Unlock()
		p.checkBinding(s, p.binding(s).Table)
	}
}

func (p *population) checkBinding(s *session, table uint64) {
	if game.TableID(table) != s.table {
		p.fail(fmt.Errorf("a binding was lost: player %d sits at table %v, and the coordinator names %v", s.player, s.table, game.TableID(table)))
	}
}

// audit checks a session once the load has stopped.
func (p *population) audit(s *session) {
	p.checkBinding(s, p.binding(s).Table)
	p.shards.mu.Lock()
	defer p.shards.mu.Unlock()
	if tables := p.shards.seats[s.player]; tables != s.paired {
		p.fail(fmt.Errorf("a ticket was paired twice: player %d got %d tables for %d tickets", s.player, tables, s.paired))
	}
}

// forAll calls f for every session. At most 2,048 calls run at a time, which is within the coordinator's default limits.
func (p *population) forAll(f func(*session)) {
	var next atomic.Int64
	var running sync.WaitGroup
	for range 2048 {
		running.Go(func() {
			for i := next.Add(1) - 1; i < int64(len(p.sessions)) && p.ctx.Err() == nil; i = next.Add(1) - 1 {
				f(&p.sessions[i])
			}
		})
	}
	running.Wait()
}

// atRate starts f once for each session and period, however long its calls take. When ctx ends, it waits for them.
func (p *population) atRate(ctx context.Context, period time.Duration, f func()) {
	var running sync.WaitGroup
	began, started := time.Now(), 0
	every(ctx, 2*time.Millisecond, func() {
		for due := int(time.Since(began).Seconds() / period.Seconds() * float64(len(p.sessions))); started < due; started++ {
			running.Go(f)
		}
	})
	running.Wait()
}

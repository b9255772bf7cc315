//go:build long && linux

package host

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/session/topic"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func encode(m proto.Message) []byte {
	data, err := proto.Marshal(m)
	if err != nil {
		panic(err) // only invalid UTF-8 fails
	}
	return data
}

// every calls f periodically until ctx ends.
func every(ctx context.Context, period time.Duration, f func()) {
	for tick := time.Tick(period); ; {
		select {
		case <-ctx.Done():
			return
		case <-tick:
			f()
		}
	}
}

// uplink is a stand-in's links to the voters.
type uplink struct {
	pool *link.Pool

	mu      sync.Mutex
	leaders link.Leaders
	changed chan struct{} // closed and replaced when the coordinator's route changes
}

func newUplink(cfg link.Config, addrs map[string]string, onPush func(*link.Conn, *linkpb.Push)) (u *uplink, err error) {
	u = &uplink{changed: make(chan struct{})}
	u.pool, err = link.NewPool(link.PoolConfig{Link: cfg, Handler: link.Handler{
		Push: onPush,
		Announce: func(c *link.Conn, a *linkpb.Announce) {
			if game.GroupID(a.Group) == game.Coordinator {
				u.update(func(l link.Leaders) (link.Leaders, bool) { return l.Announced(c.Peer().Name, a) })
			}
		},
		Down: func(c *link.Conn, _ error) {
			u.update(func(l link.Leaders) (link.Leaders, bool) { return l.Down(c.Peer().Name) })
		},
	}})
	if err == nil {
		u.pool.SetTargets(addrs)
	}
	return u, err
}

func (u *uplink) update(change func(link.Leaders) (link.Leaders, bool)) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if next, changed := change(u.leaders); changed {
		u.leaders = next
		close(u.changed)
		u.changed = make(chan struct{})
	}
}

// leader returns the link to the coordinator's leader, or nil, and a channel that is closed when that may have changed.
func (u *uplink) leader() (*link.Conn, <-chan struct{}) {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.pool.Conn(u.leaders.Of(uint32(game.Coordinator)).Node), u.changed
}

// send sends a request to the leader once. done gets the response or nil, and must not block.
func (u *uplink) send(req *linkpb.Request, done func(*linkpb.Response)) {
	conn, _ := u.leader()
	if conn == nil {
		done(nil)
	} else if _, err := conn.Go(req, func(r *linkpb.Response, _ error) { done(r) }); err != nil {
		done(nil)
	}
}

// firstRetry is the pause after a first failure.
const firstRetry = 50 * time.Millisecond

// repeat sends an idempotent request to the leader until it has a definite answer. It returns nil if ctx ends.
func (u *uplink) repeat(ctx context.Context, req *linkpb.Request) *linkpb.Response {
	backoff := retry.Backoff{Min: firstRetry, Max: time.Second}
	for failures := 1; ctx.Err() == nil; failures++ {
		conn, changed := u.leader()
		if conn != nil {
			if r, err := conn.Call(ctx, req); err == nil && wire.Definite(r.Code) {
				return r
			}
		}
		select {
		case <-ctx.Done():
		case <-changed:
		case <-time.After(backoff.After(failures)):
		}
	}
	return nil
}

// gatewayStandIn makes the calls that a gateway makes for its sessions, at the same intervals. It has no clients.
type gatewayStandIn struct {
	*uplink

	mu      sync.Mutex
	waiting map[uint64]*waiter // by epoch
	book    *topic.Book
}

// waiter is a session that has asked for a ticket.
type waiter struct {
	ticket uint64               // 0 until the join is answered; guarded by gatewayStandIn.mu
	news   chan *wirepb.Matched // nil = ask for the binding; capacity 1
}

func (w *waiter) notify(m *wirepb.Matched) {
	select {
	case w.news <- m:
	default: // presence reports repeat until the session has its table
	}
}

func newGatewayStandIn(cfg link.Config, addrs map[string]string, home func(game.PlayerID) string) (g *gatewayStandIn, err error) {
	g = &gatewayStandIn{waiting: make(map[uint64]*waiter), book: topic.NewBook(rand.Uint64)}
	g.book.Homes(home)
	g.uplink, err = newUplink(cfg, addrs, g.pushed)
	return g, err
}

func (g *gatewayStandIn) locked(f func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	f()
}

func (g *gatewayStandIn) pushed(_ *link.Conn, p *linkpb.Push) {
	var n wirepb.Notice
	if proto.Unmarshal(p.Payload, &n) != nil || n.GetMatched() == nil {
		return
	}
	g.locked(func() {
		if w := g.waiting[p.Epoch]; w != nil {
			w.notify(n.GetMatched())
		}
	})
}

// run makes the periodic calls until ctx ends.
func (g *gatewayStandIn) run(ctx context.Context) {
	var running sync.WaitGroup
	running.Go(func() { every(ctx, 2*time.Second, func() { g.reportWaiting(ctx) }) })
	running.Go(func() { every(ctx, 250*time.Millisecond, g.follow) })
	every(ctx, 500*time.Millisecond, func() { g.repeat(ctx, &linkpb.Request{Method: link.MethodRevoked}) })
	running.Wait()
	g.pool.Close()
}

// reportWaiting keeps the tickets alive, and finds those whose push was lost.
func (g *gatewayStandIn) reportWaiting(ctx context.Context) {
	present, byTicket := new(linkpb.Present), make(map[uint64]*waiter)
	g.locked(func() {
		for epoch, w := range g.waiting {
			if w.ticket != 0 {
				present.Here = append(present.Here, &linkpb.Holder{Ticket: w.ticket, Epoch: epoch})
				byTicket[w.ticket] = w
			}
		}
	})
	if len(byTicket) == 0 {
		return
	}
	var reply linkpb.PresentReply
	r := g.repeat(ctx, &linkpb.Request{Method: link.MethodPresent, Payload: encode(present)})
	if proto.Unmarshal(r.GetPayload(), &reply) == nil {
		for _, ticket := range reply.Changed {
			byTicket[ticket].notify(nil)
		}
	}
}

// follow reports the players' activity to their home nodes.
func (g *gatewayStandIn) follow() {
	g.mu.Lock()
	defer g.mu.Unlock()
	for name, conn := range g.pool.Conns() {
		m, _ := g.book.Next(name)
		if m == nil {
			continue
		}
		_, err := conn.Go(&linkpb.Request{Method: link.MethodFollow, Payload: encode(m)}, func(r *linkpb.Response, err error) {
			var reply linkpb.FollowReply
			failed := err != nil || r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, &reply) != nil
			g.locked(func() { g.book.Answered(name, m.Run, failed || reply.Anew) })
		})
		if err != nil {
			g.book.Answered(name, m.Run, true)
		}
	}
}

// shardsName is the name in the certificate of the shardStandIn.
const shardsName = "shards"

// shardStandIn leads all shards. It accepts their outbox items in order, as a shard does, and records the tables. It plays no hand.
type shardStandIn struct {
	*uplink

	mu     sync.Mutex
	last   map[game.GroupID]uint64          // number of each shard's latest item
	tables map[game.TableID][]game.PlayerID // created, and neither withdrawn nor ended
	seats  map[game.PlayerID]int            // counts the tables that were created for a player and not withdrawn
}

func (s *shardStandIn) handler() link.Handler {
	return link.Handler{
		Up: func(c *link.Conn) {
			for shard := range uint32(voters) {
				c.SendAnnounce(&linkpb.Announce{Group: shard + 1, Term: 1}) // after an error the link is gone
			}
		},
		Request: func(c *link.Conn, req *linkpb.Request) { c.Respond(req.Id, &linkpb.Response{Code: s.create(req)}) },
	}
}

func (s *shardStandIn) create(req *linkpb.Request) game.Code {
	var item linkpb.CreateTable
	if req.Method != link.MethodCreate || proto.Unmarshal(req.Payload, &item) != nil {
		return wirepb.Code_BAD_REQUEST
	}
	id := game.TableID(item.Table)
	s.mu.Lock()
	defer s.mu.Unlock()
	last := s.last[id.Shard()]
	isNew := id.Seq() > last
	if isNew && item.GetAfter() != last {
		return wirepb.Code_BUSY
	}
	s.last[id.Shard()] = max(last, id.Seq())
	if item.Withdrawn {
		for _, player := range s.tables[id] {
			s.seats[player]--
		}
		delete(s.tables, id)
	} else if isNew {
		for _, seat := range item.Seats {
			s.tables[id] = append(s.tables[id], game.PlayerID(seat.Player))
			s.seats[game.PlayerID(seat.Player)]++
		}
	}
	return wirepb.Code_OK
}

// playersAt lists the players of a running table.
func (s *shardStandIn) playersAt(id game.TableID) []game.PlayerID {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.tables[id]
}

// end ends a table, and waits until the coordinator has freed its players.
func (s *shardStandIn) end(ctx context.Context, id game.TableID) *linkpb.Response {
	ended := &linkpb.TableEnded{Table: uint64(id)}
	s.mu.Lock()
	for _, player := range s.tables[id] {
		ended.Players = append(ended.Players, uint64(player))
	}
	delete(s.tables, id)
	s.mu.Unlock()
	return s.repeat(ctx, &linkpb.Request{Method: link.MethodEnded, Table: uint64(id), Payload: encode(ended)})
}

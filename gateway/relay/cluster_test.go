package relay_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/relay"
	leader "teahouse/node/relay"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// The simulation has one open table with one more player than seats, two gateways, and leaders that come and go.
const (
	simTable          = game.TableID(7)
	simSeats, simSize = 3, 4
)

type cluster struct {
	t      *testing.T
	rand   *rand.Rand
	node   *leader.Node
	leader *replica
	links  [2]*link
	calm   bool // nothing is congested
	epoch  uint64

	hand      uint32
	audiences []game.Audience
	players   [simSize]*player
	sent      []*sent // a signal's value is its index
	delivered int
}

// replica is a leader, which may have been deposed without knowing it.
type replica struct {
	*leader.Relay
	c         *cluster
	loaded    bool
	audiences []game.Audience // of the last step that it has committed
}

// link has the messages between a gateway and the node that it takes for the leader.
type link struct {
	to       *replica
	up, down []func()
}

type player struct {
	seat     int
	views    []view      // by event
	conn     *connection // the latest
	attached *connection // as the table has it
}

// view is what a player knows from an event.
type view struct {
	hand     uint32
	audience game.Audience
}

type sent struct {
	from        *connection
	seat        int
	view        view
	kept, clear bool
	held        bool // the leader certainly has it
	doubtful    bool // a failure may have lost it together with its sender's connection
}

// connection is a session with its client.
type connection struct {
	relay.Session
	c       *cluster
	player  *player
	gateway int
	epoch   uint64
	table   game.TableID
	event   uint64
	settled bool // it has had the time to get its seat's kept signals
	got     []int
	clears  map[uint64]int // the index of each clear that it has sent, by number
	numbers uint64
	series  [simSeats]uint64
}

func (c *cluster) congested() bool { return !c.calm && c.rand.IntN(8) == 0 }

func (k *connection) Position() relay.Position {
	return relay.Position{Session: k.epoch, Epoch: k.epoch, Table: k.table, Event: k.event}
}

func (k *connection) Dropped(relay.Reason) {}

func (k *connection) name() string { return strconv.Itoa(k.gateway) }

// up sends the gateway's leader a message.
func (k *connection) up(handle func(*replica)) {
	l := k.c.links[k.gateway]
	l.up = append(l.up, func() { handle(l.to) })
}

func (k *connection) ToLeader(m *linkpb.Signal) bool {
	if k.c.congested() {
		return false
	}
	m = proto.CloneOf(m)
	k.up(func(r *replica) { r.Relay.Signal(k.name(), m, 0, r) })
	return true
}

func (k *connection) ToClient(m wire.Signal) bool {
	c := k.c
	if c.congested() {
		return false
	}
	if m.Number != 0 {
		k.series[m.Seat] = cmp.Or(m.Series, k.series[m.Seat])
	}
	index, err := strconv.Atoi(string(m.Value))
	if err != nil {
		index = slices.IndexFunc(c.sent, func(s *sent) bool { return s.from.epoch == k.series[m.Seat] })
		index = c.sent[index].from.clears[m.Number]
	}
	s := c.sent[index]
	own := s.from.player == k.player
	switch {
	case s.from == k, own && !s.kept:
		c.t.Fatalf("signal %d has returned to its sender", index)
	case s.view.hand != k.player.views[k.event].hand:
		c.t.Fatalf("signal %d of hand %d has reached a client in hand %d", index, s.view.hand, k.player.views[k.event].hand)
	case s.seat != int(m.Seat) || s.kept && s.from.epoch != k.series[m.Seat]:
		c.t.Fatalf("signal %d has arrived as %+v", index, m)
	case s.view.hand == c.hand && !own && !s.clear && !s.view.audience.Has(k.player.seat):
		c.t.Fatalf("signal %d has reached a seat that could not hear it when it was sent", index)
	case slices.ContainsFunc(k.got, func(earlier int) bool { return earlier >= index && c.sameSeat(earlier, index) }):
		c.t.Fatalf("signal %d is repeated or out of order after %v", index, k.got)
	}
	if s.view.hand == c.hand && !s.clear && !own {
		for _, earlier := range c.picture(s.seat, k.player.seat, index) {
			if !c.sent[earlier].doubtful && !slices.Contains(k.got, earlier) {
				c.t.Fatalf("signal %d has arrived without the kept signal %d", index, earlier)
			}
		}
	}
	k.got = append(k.got, index)
	c.delivered++
	return true
}

func (c *cluster) sameSeat(i, j int) bool {
	return c.sent[i].seat == c.sent[j].seat && c.sent[i].view.hand == c.sent[j].view.hand
}

// picture returns a seat's kept signals of this hand before an index, as far as a listener could hear them.
func (c *cluster) picture(seat, listener, before int) (indexes []int) {
	for i, s := range c.sent[:before] {
		switch {
		case s.seat != seat || s.view.hand != c.hand || !s.kept:
		case s.clear:
			indexes = nil
		case s.view.audience.Has(listener):
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// down sends a gateway a message, which it ignores unless it takes this node for the leader.
func (r *replica) down(gateway string, handle func()) {
	if l := r.c.links[gateway[0]-'0']; l.to == r {
		l.down = append(l.down, handle)
	}
}

func (r *replica) session(id uint64, use func(*connection)) {
	for _, p := range r.c.players {
		if p.conn.epoch == id {
			use(p.conn)
		}
	}
}

func (r *replica) Signal(gateway string, m *linkpb.Signal) bool {
	if r.c.congested() {
		return false
	}
	m = proto.CloneOf(m)
	for l := range relay.Listeners(m) {
		r.session(l.Session, func(k *connection) {
			if r == r.c.leader && !r.audiences[m.Seat].Has(k.player.seat) {
				r.c.t.Fatalf("the leader sends %s to a seat outside the audience", m.Value)
			}
			r.down(gateway, func() { k.Receive(m, l, k) })
		})
	}
	return true
}

func (r *replica) Notice(gateway string, m *linkpb.SignalNotice) {
	r.session(m.Session, func(k *connection) { r.down(gateway, func() { k.Notice(m, k) }) })
}

// step gives the relay the table, and then pushes each player's events from the given ones on.
func (r *replica) step(from map[*player]uint64, attaches *connection) {
	c := r.c
	step := leader.Step{Table: simTable, Hand: c.hand, Audiences: c.audiences}
	for _, p := range c.players {
		if k, last := p.attached, uint64(len(p.views)-1); k != nil {
			step.Members = append(step.Members, leader.Member{
				Gateway: k.name(), Session: k.epoch, Seat: p.seat, Event: last, From: min(last, cmp.Or(from[p], last)), Attaches: k == attaches,
			})
		}
	}
	r.loaded, r.audiences = true, c.audiences
	r.Step(step, r)
	for _, p := range c.players {
		if k, last := p.attached, uint64(len(p.views)-1); k != nil && (k == attaches || from[p] != 0) {
			r.down(k.name(), func() {
				if k == attaches || from[p] <= k.event+1 {
					k.event = last
				}
			})
		}
	}
}

// commit changes the audiences, and with newHand the seats too.
func (c *cluster) commit(newHand bool) {
	if newHand {
		c.hand++
		for i, seat := range c.rand.Perm(simSize) {
			c.players[i].seat = seat - 1
		}
	}
	c.audiences = slices.Clone(c.audiences)
	c.audiences[c.rand.IntN(simSeats)] = game.Audience(c.rand.Uint32()|c.rand.Uint32()) & (1<<simSize - 1)
	from := make(map[*player]uint64)
	for _, p := range c.players {
		v := view{hand: c.hand}
		if p.seat != game.Public {
			v.audience = c.audiences[p.seat]
		}
		from[p] = uint64(len(p.views))
		p.views = append(p.views, slices.Repeat([]view{v}, 1+c.rand.IntN(2))...)
	}
	c.leader.step(from, nil)
}

func (k *connection) attach() {
	k.up(func(r *replica) {
		if r == k.c.leader && k == k.player.conn {
			k.player.attached = k
			r.down(k.name(), func() { k.table = simTable })
			r.step(nil, k)
		}
	})
}

func (c *cluster) connect(p *player) {
	for _, s := range c.sent {
		s.doubtful = s.doubtful || s.from.player == p && !s.held
	}
	c.epoch++
	p.conn = &connection{c: c, player: p, gateway: c.rand.IntN(len(c.links)), epoch: c.epoch, clears: make(map[uint64]int)}
	p.conn.attach()
}

func (c *cluster) elect() {
	if c.leader != nil {
		c.leader.Close() // which only frees the node's memory, so it goes on relaying
	}
	for _, s := range c.sent {
		s.doubtful = s.doubtful || s.from != s.from.player.conn && !s.from.player.conn.settled
		s.held = false
	}
	c.leader = &replica{Relay: leader.New(c.node, 1), c: c}
}

// relink gives a gateway a new link to the leader. The messages on the old one are lost.
func (c *cluster) relink(gateway int) {
	c.links[gateway] = &link{to: c.leader}
	for _, p := range c.players {
		if k := p.conn; k != nil && k.gateway == gateway {
			k.Synced(nil, k) // a call in flight fails
			k.Led()
			if k.table == 0 || k.event != uint64(len(p.views)-1) {
				k.attach()
			}
		}
	}
}

func (k *connection) tend() bool {
	ask := k.Ask(k)
	if ask == nil {
		return false
	}
	k.up(func(r *replica) {
		if !r.loaded && r == k.c.leader {
			r.step(nil, nil)
		}
		reply := r.Sync(k.name(), simTable, k.epoch, ask)
		if !r.loaded {
			reply = nil
		}
		r.down(k.name(), func() { k.Synced(reply, k) })
	})
	return true
}

func (k *connection) send() {
	c := k.c
	if k.event == 0 {
		return
	}
	after := max(1, k.event-uint64(c.rand.IntN(8)/6))
	s := &sent{from: k, seat: k.player.seat, view: k.player.views[after], kept: c.rand.IntN(3) > 0, clear: c.rand.IntN(25) == 0}
	s.kept = s.kept || s.clear
	if s.view.hand != c.hand { // the seat is that of an earlier hand
		i := slices.IndexFunc(c.sent, func(old *sent) bool { return old.from.player == k.player && old.view.hand == s.view.hand })
		if i < 0 {
			return
		}
		s.seat = c.sent[i].seat
	}
	m := &wirepb.Signal{Keep: s.kept, Clear: s.clear, After: after}
	if !s.clear {
		m.Value = strconv.AppendInt(nil, int64(len(c.sent)), 10)
	}
	limits, _ := relay.Limits{}.WithDefaults()
	refused := k.Counts().Dropped["NOT_ALLOWED"]
	k.Send(m, k, limits, time.Unix(int64(c.delivered+len(c.sent)), 0))
	if k.Counts().Dropped["NOT_ALLOWED"] > refused {
		if k.settled && s.view.audience != 0 && after == uint64(len(k.player.views)-1) {
			c.t.Fatalf("a signal of seat %d was refused", s.seat)
		}
		return
	}
	if s.kept {
		k.numbers++
		k.clears[k.numbers] = len(c.sent)
	}
	c.sent = append(c.sent, s)
}

func pop(queue *[]func()) bool {
	if len(*queue) == 0 {
		return false
	}
	first := (*queue)[0]
	*queue = (*queue)[1:]
	first()
	return true
}

// settle runs until nothing is left to do, and checks that every client has each picture that it may see.
func (c *cluster) settle() {
	c.calm = true
	defer func() { c.calm = false }()
	for gateway, l := range c.links {
		if l.to != c.leader {
			c.relink(gateway)
		}
	}
	for busy, turns := true, 0; busy; turns++ {
		if turns > 10_000 {
			c.t.Fatal("the relays never come to rest")
		}
		busy = false
		for _, l := range c.links {
			busy = pop(&l.up) || pop(&l.down) || busy
		}
		for _, p := range c.players {
			busy = p.conn.tend() || busy
		}
	}
	for _, s := range c.sent {
		s.held = true
	}
	for _, p := range c.players {
		p.conn.settled = true
		for seat, audience := range c.audiences {
			if seat != p.seat && audience.Has(p.seat) {
				c.compare(p.conn, seat)
			}
		}
	}
}

func (c *cluster) compare(k *connection, seat int) {
	var has []int
	for _, i := range k.got {
		switch s := c.sent[i]; {
		case s.seat != seat || s.view.hand != c.hand || !s.kept:
		case s.clear:
			has = nil
		default:
			has = append(has, i)
		}
	}
	doubtful := func(i int) bool { return c.sent[i].doubtful }
	clearLost := slices.ContainsFunc(c.sent, func(s *sent) bool { return s.clear && s.doubtful && s.seat == seat && s.view.hand == c.hand })
	has, want := slices.DeleteFunc(has, doubtful), slices.DeleteFunc(c.picture(seat, k.player.seat, len(c.sent)), doubtful)
	if !slices.Equal(has, want) && !clearLost {
		c.t.Fatalf("seat %d has the picture %v of seat %d, want %v", k.player.seat, has, seat, want)
	}
}

func TestAudienceAndOrderUnderFaults(t *testing.T) {
	delivered := 0
	for seed := range uint64(300) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := &cluster{t: t, rand: rand.New(rand.NewPCG(seed, 0)), node: leader.NewNode(0), audiences: make([]game.Audience, simSeats)}
			c.elect()
			c.links = [2]*link{{to: c.leader}, {to: c.leader}}
			for i := range c.players {
				c.players[i] = &player{views: []view{{}}}
				c.connect(c.players[i])
			}
			c.commit(true)
			for range 1500 {
				gateway, p := c.rand.IntN(len(c.links)), c.players[c.rand.IntN(simSize)]
				switch n := c.rand.IntN(400); {
				case n < 1:
					c.commit(true)
				case n < 3:
					c.elect()
				case n < 6:
					c.connect(p)
				case n < 10:
					c.settle()
				case n < 13, n < 30 && c.links[gateway].to != c.leader:
					c.relink(gateway)
				case n < 40:
					c.commit(false)
				case n < 70:
					p.conn.tend()
				case n < 130:
					p.conn.send()
				case n < 220:
					pop(&c.links[gateway].up)
				default:
					pop(&c.links[gateway].down)
				}
			}
			c.settle()
			delivered += c.delivered
		})
	}
	if delivered < 30_000 {
		t.Errorf("only %d signals were delivered", delivered)
	}
}

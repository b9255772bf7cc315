package simulate

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/leader"
	"teahouse/node/shard"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/wire/wirepb"
)

// node is one game process: its replica of the coordinator and of some shards.
type node struct {
	process
	replicas []*replica // current and former replicas, the coordinator's first
	coord    *coordinator.Coordinator
	shards   map[game.GroupID]*shard.Shard // running shards
	membership
	member    bool          // has joined
	lost      bool          // died permanently, without notice
	gone      bool          // removed from the cluster
	slowSync  time.Duration // added to each disk sync
	announced map[uint32]*linkpb.Announce
	kept      coordinator.View    // the view saved on its disk
	links     map[string]linkConn // by gateway, as this side sees them
	confirmed map[string]bool     // encoded TableEnded messages that the coordinator has applied
	asked     map[string]bool
}

// absence is how long a queued player may be offline.
const absence = time.Second

// retention is how long an ended table can be read.
const retention = 4 * time.Second

func (w *world) games() map[string]game.Game {
	var cfg tablegame.Config
	if w.plan.robbery {
		cfg.Scenario = robberyDeal()
	}
	g, err := tablegame.New(cfg)
	if err != nil {
		panic(err)
	}
	return map[string]game.Game{"tiny": tabletest.Game{}, "mahjong": g}
}

// boot starts the process from its disk.
func (n *node) boot() {
	n.start()
	n.announced = map[uint32]*linkpb.Announce{}
	n.links = map[string]linkConn{}
	n.confirmed, n.asked = map[string]bool{}, map[string]bool{}
	n.bootCoordinator()
	n.shards = map[game.GroupID]*shard.Shard{}
	n.startMembership()
	if len(n.replicas[0].log) > 0 {
		n.replicas[0].restart()
	}
	n.viewed(n.kept)
	n.fetch()
}

func (n *node) bootCoordinator() {
	w := n.w
	r := n.replicas[0]
	cfg := coordinator.Config{
		Node:    n.name,
		Propose: func(data []byte) leader.Future { return r.propose(data) },
		Create:  n.create,
		Push: func(gateway string, p *linkpb.Push) {
			if l := n.linkTo(gateway); l != nil && !w.fault(w.plan.hint) {
				l.push(p)
			}
		},
		Announce: func(term uint64, leading bool) { n.announce(0, term, !leading) },
		Signer:   signer{},
		Birth: func() coordinator.Birth {
			b := coordinator.Birth{Cluster: "cluster", Level: w.plan.level}
			for _, o := range w.nodes[:first] {
				b.Members = append(b.Members, &linkpb.Member{Name: o.name, Server: string(o.server()), Weight: 1})
			}
			return b
		},
		OnView:    n.viewed,
		LedShards: 1, Replicas: 3,
		Queues: []state.Queue{{
			Name: "q", Modes: []state.Mode{{Name: "m", Game: w.plan.game, Rules: w.plan.rules}},
			Hands: []uint32{uint32(w.plan.hands)}, BotsAfter: 1500 * time.Millisecond, Window: 200,
		}},
		Limits:       state.Limits{PassOver: 300 * time.Millisecond, Idle: w.plan.idle, Absence: absence},
		CreateWithin: time.Second,
		Now:          w.clock,
		Rand:         dice{w},
	}
	if w.scenario != nil {
		w.scenario.configureCoordinator(n, &cfg)
	}
	c, err := coordinator.New(cfg)
	if err != nil {
		panic(err)
	}
	n.coord = c
	step := c.Steps()
	r.machine, r.onState = c, c.OnState
	r.stepper = &stepper{p: &n.process, polls: true, step: func() time.Duration { return step(context.Background()) }}
}

func (n *node) bootShard(r *replica) {
	w, id := n.w, r.g.id
	cfg := shard.Config{
		Group: id, Cluster: "cluster", Node: n.name, Games: w.book.games,
		Results: w.db, Reports: w.db, Pool: pool{n, r},
		Ended: n.ended,
		Lanes: func(run func()) { // a real goroutine could be late by any amount of simulated time
			n.after(0, func() {
				run()
				r.stepper.soon()
			})
		},
		Push: func(gateway string, p *linkpb.Push) {
			if l := n.linkTo(gateway); l != nil {
				l.push(p)
			}
		},
		Announce: func(term uint64, withdrawn bool) { n.announce(id, term, withdrawn) },
		Refuse: func() string {
			if w.fault(w.plan.refuse) {
				return "drawn"
			}
			return ""
		},
		Now: w.clock, DefaultQueue: shard.QueueConfig{
			Intermission: 100 * time.Millisecond, Reserve: 60 * time.Millisecond, Conceal: true, Deserted: w.plan.deserted,
		},
		AttachWait: 1500 * time.Millisecond, AutoDelay: 80 * time.Millisecond, Retention: retention,
		DetachAfter: time.Second, Unsettled: w.plan.unsettled, TakeAtOnce: 1, SettleAtOnce: 2,
		Level:    func() uint32 { return w.plan.level },
		RetryMin: 20 * time.Millisecond, RetryMax: 200 * time.Millisecond,
	}
	if w.scenario != nil {
		w.scenario.configureShard(n, &cfg)
	}
	s, err := shard.New(cfg)
	if err != nil {
		panic(err)
	}
	n.shards[id] = s
	step := s.Steps(func(data []byte) leader.Future { return r.propose(data) })
	r.machine = s
	r.onState = func(st raftgroup.State) { s.OnState(st.Leading, st.Term) }
	r.stepper = &stepper{p: &n.process, step: func() time.Duration { return step(context.Background()) }}
	r.restart()
}

// pool runs jobs a little later.
type pool struct {
	n *node
	r *replica
}

func (p pool) Go(f func()) error {
	w := p.n.w
	if w.fault(w.plan.busy) {
		p.r.stepper.poke(0) // the shard leader posts the failure to its own loop; in production that wakes the loop
		return errors.New("full")
	}
	p.n.after(w.between(0, 5*time.Millisecond), func() {
		f()
		p.r.stepper.soon()
	})
	return nil
}

// linked is the node's side of a new link: it sends its leaderships and the member list. Any link
// that it replaces is closed first.
func (n *node) linked(l *glink) {
	if old, ok := n.links[l.gate.name]; ok {
		n.unlinked(old)
	}
	n.links[l.gate.name] = linkConn{l, l.gen}
	for _, id := range slices.Sorted(maps.Keys(n.announced)) {
		l.announce(n.announced[id])
	}
	if n.newest.Cluster != "" {
		l.members(n.newest.Members)
	}
}

// unlinked tells the shards that the link to a gateway is lost, unless another one has replaced it.
func (n *node) unlinked(ended linkConn) {
	gateway := ended.l.gate.name
	if n.links[gateway] != ended {
		return
	}
	delete(n.links, gateway)
	for _, id := range slices.Sorted(maps.Keys(n.shards)) {
		n.shards[id].GatewayDown(gateway)
	}
	n.wakeAll()
}

// linkTo is the link to a gateway, nil if there is none.
func (n *node) linkTo(gateway string) *glink {
	if c, ok := n.links[gateway]; ok && c.gen == c.l.gen {
		return c.l
	}
	return nil
}

func (n *node) wakeAll() {
	for _, r := range n.replicas {
		if r.runs {
			r.stepper.soon()
		}
	}
}

func (n *node) announce(id game.GroupID, term uint64, withdrawn bool) {
	a := &linkpb.Announce{Group: uint32(id), Term: term, Withdrawn: withdrawn}
	if old := n.announced[a.Group]; old != nil && a.Term < old.Term {
		return
	}
	delete(n.announced, a.Group)
	if !withdrawn {
		n.announced[a.Group] = a
	}
	for _, g := range n.w.gateways {
		if l := n.linkTo(g.name); l != nil {
			l.announce(a)
		}
	}
}

// request passes a request to its handler.
func (n *node) request(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	switch {
	case n.w.scenario != nil && n.w.scenario.serve(n, from, req, reply):
	case req.Method == link.MethodRenew:
		reply(n.renew(req))
	case req.Method == link.MethodFetch:
		reply(n.fetched(req))
	case req.Method == link.MethodEnded, req.Method == link.MethodRevoked, req.Method == link.MethodBan, strings.HasPrefix(req.Method, "auth."), strings.HasPrefix(req.Method, "queue."):
		n.coord.Handle(from, req, reply)
		n.replicas[0].stepper.soon()
	case req.Method == link.MethodJoin:
		n.coord.Handle(from, req, reply)
		n.replicas[0].stepper.soon()
	case req.Method == link.MethodAlign:
		n.aligned(req, reply)
	case req.Method == link.MethodPresent, req.Method == link.MethodRelay:
		n.present(from, req, reply)
	default:
		id := game.TableID(req.Table).Shard()
		if n.shards[id] == nil {
			reply(notLeader())
			return
		}
		n.shards[id].Handle(from, req, reply)
		n.replica(id).stepper.soon()
	}
}

// renew issues a token unless this node knows that the login is revoked. If the node is stale, the gateway detects the revocation.
func (n *node) renew(req *linkpb.Request) *linkpb.Response {
	if n.coord.Ended(req.Player, req.Family.GetNumber()) {
		return &linkpb.Response{Code: wirepb.Code_LOGGED_OUT}
	}
	return n.coord.Renew(req, "")
}

// present handles a presence report, or relays it once to the coordinator's leader.
func (n *node) present(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	n.coord.Handle(from, req, func(r *linkpb.Response) {
		if r.Code != wirepb.Code_NOT_LEADER || req.Method == link.MethodRelay {
			reply(r)
			return
		}
		n.call(game.Coordinator, &linkpb.Request{Method: link.MethodRelay, Payload: req.Payload}, time.Second, func(r *linkpb.Response, err error) {
			if err != nil {
				r = notLeader()
			}
			reply(r)
		})
	})
	n.replicas[0].stepper.soon()
}

// call has the leader of a group execute a request of this node; after a while it gives up with an
// error.
func (n *node) call(id game.GroupID, req *linkpb.Request, within time.Duration, done func(*linkpb.Response, error)) {
	w := n.w
	end := w.now + within
	answered := false
	finish := func(r *linkpb.Response, err error) {
		if !answered {
			answered = true
			done(r, err)
		}
	}
	n.after(within, func() { finish(nil, context.DeadlineExceeded) })
	var try func()
	try = func() {
		if answered || w.now >= end {
			return
		}
		var believers []*node
		for _, o := range w.nodes {
			if o.up && o.announced[uint32(id)] != nil && !w.isCut(n.name, o.name) {
				believers = append(believers, o)
			}
		}
		n.after(w.between(20*time.Millisecond, 250*time.Millisecond), try)
		if len(believers) == 0 {
			return
		}
		o := believers[w.rand.IntN(len(believers))]
		deliver := func(answer func(*linkpb.Response)) {
			o.after(w.delay(), func() { o.request(n.name, proto.CloneOf(req), answer) })
		}
		if w.fault(w.plan.repeat) {
			o.after(w.between(0, 4*time.Second), func() {
				w.tracef("%s gets a late copy of %s of table %v", o.name, req.Method, game.TableID(req.Table))
				o.request(n.name, proto.CloneOf(req), func(*linkpb.Response) {})
			})
		}
		if w.fault(w.plan.drop) {
			return
		}
		deliver(func(r *linkpb.Response) {
			if w.fault(w.plan.drop) || w.isCut(n.name, o.name) {
				return
			}
			n.after(w.delay(), func() {
				switch r.Code {
				case wirepb.Code_NOT_LEADER, wirepb.Code_OUTCOME_UNKNOWN, wirepb.Code_BUSY:
				case wirepb.Code_OK:
					finish(r, nil)
				default:
					finish(nil, fmt.Errorf("%v %s", r.Code, r.Detail))
				}
			})
		})
	}
	if w.fault(w.plan.hold) {
		n.after(w.between(0, within), try)
		return
	}
	try()
}

func (n *node) create(_ context.Context, t *linkpb.CreateTable, done func(*linkpb.CreateTableReply, error)) {
	payload, err := proto.Marshal(t)
	if err != nil {
		panic(err)
	}
	req := &linkpb.Request{Method: "cluster.create", Table: t.Table, Payload: payload}
	n.w.creations[t.Table] = req
	n.call(game.TableID(t.Table).Shard(), req, time.Second, func(r *linkpb.Response, err error) {
		m := &linkpb.CreateTableReply{}
		if err == nil {
			err = proto.Unmarshal(r.Payload, m)
		}
		done(m, err)
		n.replicas[0].stepper.soon()
	})
}

var errNotYet = errors.New("not confirmed yet")

// ended reports a finished table to the coordinator. It cannot block here, so it sends the request and succeeds on a later retry.
func (n *node) ended(_ context.Context, t *linkpb.TableEnded) error {
	payload, err := proto.Marshal(t)
	if err != nil {
		panic(err)
	}
	key := string(payload) // the table id is not enough: an open table sends a TableEnded for each departure
	if n.confirmed[key] {
		return nil
	}
	if n.asked[key] {
		return errNotYet
	}
	n.asked[key] = true
	if late := n.w.creations[t.Table]; n.w.fault(n.w.plan.repeat) && late != nil { // a copy of the creation, delayed for the whole round
		n.after(n.w.delay(), func() { n.request(n.name, late, func(*linkpb.Response) {}) })
	}
	req := &linkpb.Request{Method: "cluster.ended", Table: t.Table, Payload: payload}
	n.call(game.Coordinator, req, time.Second, func(_ *linkpb.Response, err error) {
		n.asked[key] = false
		n.confirmed[key] = err == nil
	})
	return errNotYet
}

// signer and verifier use a plain-text token of player, family and issue time, which expires after tokenLife.
type signer struct{}

const tokenLife = 3 * time.Second

func (signer) Sign(c token.Claims, now time.Time) (string, error) {
	return fmt.Sprint(c.Player, c.Family, now.UnixMilli()), nil
}

func (s signer) SignAccess(c token.Claims, now time.Time) (string, error) { return s.Sign(c, now) }

type verifier struct{}

func (v verifier) Verify(text string, now time.Time) (token.Claims, error) {
	c, err := v.VerifyLate(text, now)
	if err == nil && now.Sub(c.IssuedAt) >= tokenLife {
		return c, token.ErrExpired
	}
	return c, err
}

func (verifier) VerifyLate(text string, _ time.Time) (c token.Claims, err error) {
	var made int64
	_, err = fmt.Sscan(text, &c.Player, &c.Family, &made)
	c.Guest, c.IssuedAt = true, time.UnixMilli(made)
	return c, err
}

// dice provides the seed's randomness as random bytes.
type dice struct{ w *world }

func (d dice) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = byte(d.w.rand.Uint32())
	}
	return len(p), nil
}

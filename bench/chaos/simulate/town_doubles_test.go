package simulate

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/session"
	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// The services that need goroutines, real timers or SQL have doubles here: the admission gate, the database, and the home node's
// match.list, chat.block and delivery of notices.

var coordinatorMethods = coordinator.Methods()

func (t *town) serve(n *node, from string, req *linkpb.Request, reply func(*linkpb.Response)) bool {
	switch {
	case req.Method == wirepb.MethodMatchList:
		n.listMatches(req.Player, reply)
	case req.Method == link.MethodLocate:
		reply(n.locate(req))
	case req.Method != link.MethodPresent && slices.Contains(coordinatorMethods, req.Method):
		n.coord.Handle(from, req, reply)
		n.replicas[0].stepper.soon()
	default:
		return false
	}
	return true
}

// forfeit implements coordinator.Config.SendForfeit: it sends the forfeit to the table's shard.
func (n *node) forfeit(_ context.Context, table game.TableID, m *linkpb.Forfeit, done func(*linkpb.ForfeitReply, error)) {
	req := &linkpb.Request{Method: link.MethodForfeit, Table: uint64(table), Payload: encode(m)}
	n.call(table.Shard(), req, time.Second, func(r *linkpb.Response, err error) {
		reply := &linkpb.ForfeitReply{}
		if err == nil {
			err = proto.Unmarshal(r.Payload, reply)
		} else if strings.HasPrefix(err.Error(), wirepb.Code_TABLE_GONE.String()) {
			err = nil
		}
		done(reply, err)
		n.replicas[0].stepper.soon()
	})
}

// tell delivers a notice to a player who is online.
func (t *town) tell(player game.PlayerID, n *wirepb.Notice) {
	if o := t.offers[n.GetMatchNews().GetId()]; o != nil && o.to.id == player && n.GetMatchNews().GetDrawOffered() {
		o.notified = true
	}
	if p := t.person(uint64(player)); p != nil && p.online() {
		p.device.after(t.delay(), func() { p.notice(n) })
	}
}

func (t *town) notify(player game.PlayerID, news *wirepb.MatchChanged) {
	t.tell(player, &wirepb.Notice{Body: &wirepb.Notice_MatchChanged{MatchChanged: news}})
}

// block is chat.block: it writes the database, and answers once the coordinator knows too.
func (t *town) block(p, other *person) {
	key := [2]uint64{uint64(p.id), uint64(other.id)}
	if t.hasBlocked(key[0], key[1], unanswered) {
		return
	}
	t.blocks[key] = unanswered
	for _, l := range t.letters {
		mayInvolve := l.to == nil || l.to == other
		l.settled = l.settled || l.from == p && mayInvolve
	}
	done := p.waitFor(fmt.Sprint("block ", other.id), nil)
	req := &linkpb.Request{Method: link.MethodBlock, Player: key[0], Payload: encode(&linkpb.Block{Other: key[1]})}
	var try func()
	try = func() {
		if t.blocks[key] != unanswered {
			return
		}
		t.after(time.Second, try)
		n := t.nodes[t.rand.IntN(len(t.nodes))]
		if !n.up {
			return
		}
		n.call(game.Coordinator, req, time.Second, func(_ *linkpb.Response, err error) {
			if err != context.DeadlineExceeded && t.blocks[key] == unanswered {
				t.blocks[key] = t.now
				done(err)
			}
		})
	}
	try()
}

// unanswered is the timestamp of a block that is in the database but that the coordinator has not confirmed yet.
const unanswered = time.Duration(math.MaxInt64)

func (t *town) unblockAll() { clear(t.blocks) }

// orderTable creates a table as a backend does, without waiting for the answer.
func (t *town) orderTable(open bool, players ...uint64) {
	l := t.groups[0].leader()
	if l == nil {
		return
	}
	t.keys++
	order := &linkpb.OpenTable{Key: fmt.Sprint(t.keys), Game: "duel", OpenSeats: &open}
	_, err := l.n.coord.OpenTable(&impatient{Context: context.Background()}, order, players)
	t.tracef("the backend seats %v: %v", players, err)
	l.stepper.soon()
}

// impatient is a context that is done from its second wait on. So Coordinator.OpenTable waits for the game to validate the table, but
// returns right after proposing it, instead of blocking the simulation.
type impatient struct {
	context.Context
	waited bool
}

func (c *impatient) Done() <-chan struct{} {
	done := make(chan struct{})
	if c.waited {
		close(done)
	}
	c.waited = true
	return done
}

// gate makes some joins wait for admission, as gateway/session/admission does under a crowd.
type gate struct {
	*gateway
	waiting map[uint64]*func(*linkpb.Response) // by session
}

func (t *town) newGate(g *gateway) session.Upstream {
	return gate{g, map[uint64]*func(*linkpb.Response){}}
}

func (g gate) Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response)) {
	if req.Method != wirepb.MethodQueueJoin || !g.w.chance(3) {
		g.gateway.Call(req, scope, done)
		return
	}
	g.waiting[req.Session] = &done
	g.after(g.w.between(0, 3*time.Second), func() {
		if g.waiting[req.Session] == &done {
			delete(g.waiting, req.Session)
			g.gateway.Call(req, scope, done)
			g.settle()
		}
	})
}

func (g gate) Withdraw(session uint64) {
	if done := g.waiting[session]; done != nil {
		delete(g.waiting, session)
		(*done)(&linkpb.Response{Code: wirepb.Code_BUSY})
	}
}

// townDatabase implements coordinator.Config.Challenges and store.Checkpoints for a node. Every player has an account.
type townDatabase struct {
	t *town
	n *node
}

func (db townDatabase) later(query func()) {
	db.n.after(db.t.between(0, 5*time.Millisecond), func() {
		query()
		db.n.replicas[0].stepper.soon()
	})
}

func (db townDatabase) Parties(caller game.PlayerID, others []game.PlayerID, _ []string, done func([]*coordpb.ChallengeParty, error)) {
	t := db.t
	var parties []*coordpb.ChallengeParty
	for _, id := range append([]game.PlayerID{caller}, others...) {
		parties = append(parties, &coordpb.ChallengeParty{
			Player: uint64(id), Name: fmt.Sprint(id), Account: true,
			Blocks: t.hasBlocked(uint64(id), uint64(caller), unanswered), Blocked: t.hasBlocked(uint64(caller), uint64(id), unanswered),
		})
	}
	db.later(func() { done(parties, nil) })
}

func (db townDatabase) Finished(_ game.PlayerID, match game.TableID, done func(store.MatchResult, error)) {
	db.later(func() { done(db.t.results[match], nil) })
}

func (db townDatabase) SaveEvents(events []store.ChallengeEvent, done func(error)) {
	db.later(func() {
		for _, e := range events {
			if _, known := db.t.outcomes[e.ID]; e.Outcome != "" && !known {
				db.t.closed(e)
			}
		}
		done(nil)
	})
}

func (townDatabase) LeaveMatch(context.Context, string, store.MatchExit) error { return nil }

func (db townDatabase) SaveMatches(_ context.Context, _ string, _ []store.Checkpoint, turns []store.Turn) ([]game.TableID, error) {
	for _, turn := range turns {
		if o := db.t.offers[uint64(turn.Match)]; o != nil && turn.OfferedBy != 0 && turn.Player == o.to.id {
			o.announced = true
		}
	}
	return nil, nil
}

func (db townDatabase) FinishMatch(_ context.Context, _ string, r store.MatchResult) error {
	db.t.results[r.Match] = r
	return nil
}

func (townDatabase) OpenMatches(context.Context, string, game.TableID, int) ([]store.Checkpoint, error) {
	return nil, nil
}

func (townDatabase) Checkpoint(context.Context, string, game.TableID) (store.Checkpoint, error) {
	return store.Checkpoint{}, store.ErrNotFound
}

// Package simulate is a deterministic simulation of a whole cluster, with fault injection. It runs in memory on one
// goroutine, with a simulated clock and seeded randomness:
//
//	r := simulate.Run(17, nil)
//	if r.Violation != "" { … }
//
// All decisions are made by production code: the replicated states and their leaders'
// work (node/coordinator, node/shard, node/table, node/coordinator/match), the gateway's sessions, streams,
// routes and parked calls (gateway/session, gateway/upstream, gateway/upstream/route), and the client's
// retries (pkg/client/engine). Transport and storage are modelled: the Raft log, links, sockets
// and the database.
//
// One seed is one run. Faults stop after a few seconds; then the network is healed, and
// all players must finish. A violation of any of these invariants ends the run at once:
//
//   - An acknowledged move is exactly once in the record of its hand, as it was sent; a refused
//     one is not.
//   - Each device receives the events of its seat in order, equal to what a replay of the hands
//     gives; a gateway forwards each once per connection. A snapshot may replace events.
//   - A ticket is in one place at a time, matches once, never after a cancellation was confirmed,
//     and is not lost. A player has as many tickets as were asked for, and one table.
//   - Each finished hand is in the database once, with one result.
//   - Replicas have equal states after equal entries.
//   - A player whose login was revoked is disconnected and cannot log in again; no other player is logged out.
//   - A prompt's clock stops while the shard has no leader, and a takeover extends a near deadline.
//   - While nodes join, leave and die, no membership change costs a group its majority or drops a voter needlessly.
//     In the end the planner is idle, the nodes are balanced, and no node has a replica that is not assigned to it.
//
// TestWeeksOfCorrespondence plays correspondence matches on the same cluster, and TestPeople checks the outcomes for players that
// leave, return, stall and block.
//
// The deliberate bugs of deploy/systest/planted show that the simulation can fail.
//
// Package bench has the command; tests may import it too.
//
// # Longer scenarios
//
// TestWeeksOfCorrespondence plays three weeks of correspondence matches through kills, a drain, an outage and a game upgrade, and
// times every turn (-weeks-seeds N, -weeks-trace). Between the players' visits it suspends the doubles' heartbeats, but not the
// leaders' timers. TestTransfersUnderFaults kills or cuts off leaders after each step of a transfer (-transfer-seeds N), and
// TestChallengesUnderKills after each challenge call (-challenge-seeds N).
//
// TestPeople has six players close tabs, idle, sit out, cancel, abort and block while processes are killed, and checks what
// players get (-people-seeds N, -people-first N, -people-step N, -people-trace).
package simulate

import (
	"fmt"
	"io"
	"math/rand/v2"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/base/invocation"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Result is the outcome of a run.
type Result struct {
	Seed      uint64
	Violation string        // empty if all invariants held
	Steps     uint64        // number of events simulated
	Time      time.Duration // simulated time
	Moves     int           // moves acknowledged
	Hands     int           // hands settled
	Waits     int           // Waiting notices sent to clients, counting both start and end
	Departed  int           // clients that changed gateways as planned
	Joined    int           // nodes that joined
	Left      int           // nodes that were removed
	Landmarks Landmarks
}

// Command is the command that repeats the run.
func (r Result) Command() string {
	return fmt.Sprintf("%s simulate --seed %d --trace", invocation.Bench(), r.Seed)
}

// patience is how long a run may take after the last fault.
const patience = 90 * time.Second

// maxReattaches limits how often a gateway may reattach to tables in one run. Leader changes alone cause far fewer reattaches.
const maxReattaches = 400

// Run simulates the cluster of a seed. If trace is not nil, it gets a line for everything that
// happens.
func Run(seed uint64, trace io.Writer) Result {
	w := newWorld(seed, trace)
	w.run(w.plan.chaos, nil)
	if !w.book.broken() {
		w.endFaults()
		w.run(w.now+patience, w.settled)
	}
	r := Result{Seed: seed, Steps: w.steps, Time: w.now, Hands: len(w.db.hands), Landmarks: w.landmarks}
	if !w.book.broken() {
		if left := w.unfinished(); left != "" {
			w.book.violate("no end: %s", left)
		}
	}
	for _, g := range w.gateways {
		if n := g.hub.Stats().Reattaches; n > maxReattaches {
			w.book.violate("%s has attached again %d times: it does not get what it asks for", g.name, n)
		}
	}
	if !w.book.broken() {
		r.Moves = w.book.close()
	}
	r.Waits, r.Departed = w.book.waits, w.book.departed
	r.Joined, r.Left = w.book.nodes.joined, w.book.nodes.left
	r.Violation = w.book.wrong
	return r
}

// emptyWorld has a plan and no processes yet.
func emptyWorld(seed uint64, trace io.Writer) *world {
	w := &world{seed: seed, rand: rand.New(rand.NewPCG(seed, 1)), trace: trace, cuts: map[[2]string]bool{}, creations: map[uint64]*linkpb.Request{}, landmarks: Landmarks{}}
	w.plan, w.giveUpAfter = w.draw(), giveUpAfter
	w.tracef("seed %d: %+v", seed, w.plan)
	w.book = newBook(w)
	w.db = &database{w: w, hands: map[store.HandKey]store.HandResult{}}
	return w
}

// bootCluster starts the first nodes and the gateways.
func (w *world) bootCluster() {
	var members []raftgroup.Member
	for range first {
		members = append(members, raftgroup.Member{ID: w.add().server(), Voter: true})
	}
	for _, n := range w.nodes {
		n.member = true
		n.replicas[0].begin(members)
	}
	for i := range 2 {
		w.gateways = append(w.gateways, &gateway{process: process{w: w, name: fmt.Sprintf("gateway-%d", i+1)}})
	}
	for _, n := range w.nodes {
		n.boot()
		n.wakeAll()
	}
	for _, g := range w.gateways {
		g.boot()
	}
	w.groups[0].replicas[w.rand.IntN(first)].elect()
}

func newWorld(seed uint64, trace io.Writer) *world {
	w := emptyWorld(seed, trace)
	w.bootCluster()
	for i := range w.plan.players {
		p := &player{w: w, index: i + 1, finished: map[game.TableID]bool{}}
		w.players = append(w.players, p)
		p.take()
	}
	for range w.plan.bans {
		w.after(w.between(0, w.plan.chaos), w.ban)
	}
	if w.plan.changes > 0 && w.chance(2) { // a node joins and gets its shard, then one is drained
		w.after(w.between(0, 300*time.Millisecond), w.join)
		w.after(w.plan.chaos-w.between(0, 300*time.Millisecond), func() { w.drain(w.nodes[w.rand.IntN(len(w.nodes))], true) })
	}
	if w.plan.changes > 0 && w.chance(2) {
		w.after(w.between(0, w.plan.chaos), func() { w.tend(&coordpb.Tend{Retire: uint32(1 + w.rand.IntN(first))}) })
	}
	for range w.plan.changes {
		w.after(w.between(0, w.plan.chaos), w.reshape)
	}
	w.after(w.between(50*time.Millisecond, 300*time.Millisecond), w.injectFault)
	return w
}

// settled reports whether all players and processes have finished.
func (w *world) settled() bool { return w.unfinished() == "" }

// unfinished names something that has not finished.
func (w *world) unfinished() string {
	for _, p := range w.players {
		if !p.done() {
			d := p.now
			return fmt.Sprintf("player %d on %s: %d of %d rounds, ticket %d, bound to %v",
				p.id, d.name, len(p.finished), w.plan.rounds, d.engine.Ticket(), d.engine.Bound())
		}
	}
	for _, g := range w.gateways {
		for _, c := range g.conns {
			if d := c.dev; d.conn == c && d.state == online && w.book.banned[d.id] {
				return fmt.Sprintf("%s still serves player %d, whose login was ended", g.name, d.id)
			}
		}
		if s := g.dispatcher.Stats(); s.Open+s.Parked > 0 || g.hub.Len() != len(g.conns) {
			return fmt.Sprintf("%s has %d calls open, %d parked, and %d sessions on %d connections",
				g.name, s.Open, s.Parked, g.hub.Len(), len(g.conns))
		}
	}
	for _, g := range w.groups {
		l := g.leader()
		if g.id != game.Coordinator && len(w.groups[0].leader().n.coord.View().Wanted(g.id)) == 0 {
			continue // the shard is closed
		}
		if l == nil {
			return fmt.Sprintf("group %d has no leader", g.id)
		}
		for _, r := range g.replicas {
			if l.conf().has(r.n.server()) && r.applied != l.last() {
				return fmt.Sprintf("group %d: %s has applied %d of %d entries", g.id, r.n.name, r.applied, l.last())
			}
		}
		if g.id == game.Coordinator {
			if c := l.n.coord.Counts(); c.Pending+c.Waiting+c.Tables > 0 {
				return fmt.Sprintf("the coordinator holds %+v", c)
			}
			if left := w.unsettled(l); left != "" {
				return left
			}
		} else if s := l.n.shards[g.id].Status(); s.Tables+s.Unsettled+s.Waiting > 0 {
			return fmt.Sprintf("shard %d holds %+v", g.id, s)
		}
	}
	return ""
}

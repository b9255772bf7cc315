package simulate

import (
	"fmt"
	"slices"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

// add creates a node with an empty disk.
func (w *world) add() *node {
	n := &node{process: process{w: w, name: fmt.Sprintf("node-%d", len(w.nodes)+1)}}
	w.nodes = append(w.nodes, n)
	n.keep(game.Coordinator)
	return n
}

// join starts a new node, which asks to join the cluster.
func (w *world) join() {
	n := w.add()
	n.boot()
	n.wakeAll()
	for _, g := range w.gateways {
		if g.up {
			g.link(n)
		}
	}
}

// reshape makes a random membership change.
func (w *world) reshape() {
	n := w.nodes[w.rand.IntN(len(w.nodes))]
	switch w.rand.IntN(9) {
	case 0, 1, 2, 3:
		w.join()
	case 4, 5:
		w.drain(n, true)
	case 6:
		w.drain(n, false)
	case 7, 8: // a node dies permanently, if enough nodes remain for all replicas
		stay := 0
		for _, o := range w.nodes {
			if o.member && !o.gone && !o.draining() {
				stay++
			}
		}
		if n.member && !n.gone && !w.hasLostNode && stay > first {
			w.tracef("%s is lost", n.name)
			w.hasLostNode, n.lost = true, true
			w.killNode(n)
			if o := w.nodes[w.rand.IntN(len(w.nodes))]; o.up && w.chance(2) { // another node fails at the same time, temporarily
				w.killNode(o)
				w.after(w.between(time.Second, 3*time.Second), func() { w.bootNode(o) })
			}
		}
	}
}

func (w *world) drain(n *node, drain bool) { w.tend(&coordpb.Tend{Node: n.name, Drain: &drain}) }

// tend sends an operator's command to the coordinator's leader, if there is one.
func (w *world) tend(t *coordpb.Tend) {
	for _, o := range w.nodes {
		if o.up && !o.paused && o.replicas[0].leading {
			o.coord.Tend(t, func(r *linkpb.Response) { w.tracef("an operator wants %v: %v", shown{t}, r.Code) })
			o.replicas[0].stepper.soon()
		}
	}
}

// draining reports whether the node's own view shows it as draining.
func (n *node) draining() bool {
	return slices.ContainsFunc(n.view.Members.GetMembers(), func(m *linkpb.Member) bool { return m.Name == n.name && m.Draining })
}

// dismissed permanently stops a node that was removed from the cluster.
func (w *world) dismissed(n *node) {
	if n.gone {
		return
	}
	w.tracef("%s was let go", n.name)
	n.gone = true
	w.killNode(n)
}

// changed checks that a membership change keeps a responsive quorum, as the group's leader sees it.
func (b *book) changed(r *replica, st raftgroup.Status, c raftgroup.Change, after, want []raftgroup.Member) {
	count := func(members []raftgroup.Member) (voters, answering int) {
		for _, m := range members {
			if m.Voter {
				voters++
				if _, answers := st.Matched[m.ID]; answers || m.ID == st.Leader {
					answering++
				}
			}
		}
		return voters, answering
	}
	was, _ := count(st.Members)
	voters, answering := count(after)
	wanted, _ := count(want)
	_, answered := st.Matched[c.Server]
	switch {
	case 2*answering <= voters:
		b.violate("group %d: after %v only %d of %d voters answer", r.g.id, c, answering, voters)
	case answered && voters < was && voters < min(wanted, first):
		b.violate("group %d: after %v, which answers, %d voters are left", r.g.id, c, voters)
	}
}

// nodesBook is the membership as of the last check of the coordinator's state.
type nodesBook struct {
	voters int
	shut   map[uint32]bool // shards that accept no new tables

	joined, left int // nodes added and removed since bootstrap
}

// shaped checks the coordinator's membership and shards against the previous state.
func (b *book) shaped(s *coordpb.Snapshot) {
	q, stay := &b.nodes, 0
	for _, m := range s.Members.GetMembers() {
		if !m.Draining {
			stay++
		}
	}
	q.left = len(s.Members.GetRetired())
	q.joined = max(0, len(s.Members.GetMembers())+q.left-first)
	if n := len(s.Voters); n > 0 {
		if n < q.voters && n < min(first, stay) {
			b.violate("the coordinator has %d voters, it had %d, and %d nodes stay", n, q.voters, stay)
		}
		q.voters = n
	}
	shut := map[uint32]bool{}
	for _, sh := range s.Shards {
		shut[sh.Id] = sh.State != coordpb.Shard_OPEN
		for _, p := range sh.Outbox {
			if _, known := b.queue.created[p.Create.Table]; !known && shut[sh.Id] && q.shut[sh.Id] {
				b.violate("table %v is made on a shard that is %v", game.TableID(p.Create.Table), sh.State)
			}
		}
		if len(sh.Outbox) > 0 && sh.State == coordpb.Shard_CLOSED {
			b.violate("shard %d has ended, and tables are on their way to it", sh.Id)
		}
	}
	q.shut = shut
}

// givenUp checks that a node is evicted only after its replicas have been rebuilt.
func (b *book) givenUp(name string, v coordinator.View) {
	if slices.Contains(v.Voters, name) || slices.ContainsFunc(v.Shards, func(s coordinator.Shard) bool { return s.KeptBy(name, true) }) {
		b.violate("%s is evicted while a group may still need it", name)
	}
}

// unsettled describes something that has not converged after the membership changes ended, or returns "".
func (w *world) unsettled(l *replica) string {
	if l.n.coord.View().Cluster == "" || !l.n.rests {
		return fmt.Sprintf("the planner does not rest: %q", l.n.next)
	}
	plan, _ := l.n.coord.Planned()
	for _, m := range plan.Members {
		if !w.registered(m.Name) {
			return m.Name + " is dead and has not been evicted"
		}
	}
	keeps, leads := map[string]int{}, map[string]int{}
	for _, s := range plan.Shards {
		leads[s.Replicas[0]]++
		for _, name := range s.Replicas {
			keeps[name]++
		}
	}
	for _, count := range []map[string]int{keeps, leads} {
		least, most := 1<<20, 0
		for _, m := range plan.Members {
			least, most = min(least, count[m.Name]), max(most, count[m.Name])
		}
		if most > least+1 {
			return fmt.Sprintf("one node has %d, another one %d: %+v", least, most, plan.Shards)
		}
	}
	for _, n := range w.nodes {
		for _, id := range n.disk() {
			if members := l.n.coord.View().Wanted(game.GroupID(id)); !n.gone && !n.lost &&
				!slices.ContainsFunc(members, func(m raftgroup.Member) bool { return m.ID == n.server() }) {
				return fmt.Sprintf("%s still has a replica of group %d", n.name, id)
			}
		}
	}
	return ""
}

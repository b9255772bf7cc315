package simulate

import (
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/placement"
	"teahouse/pkg/game"
)

// TestHealing runs seeded sequences of replacements, joins, deaths and partitions, with the default grace periods and no operator.
func TestHealing(t *testing.T) {
	t.Run("few", func(t *testing.T) { eachFleet(t, 1, 2, (*fleet).heal) })
	t.Run("many", func(t *testing.T) {
		if os.Getenv("TEAHOUSE_SLOW") == "" {
			t.Skip("TEAHOUSE_SLOW is not set")
		}
		eachFleet(t, 100, 30, (*fleet).heal)
	})
}

// TestFlappingAndSlowNodes limits the replica moves that a crash-looping node and a slow node may cause.
func TestFlappingAndSlowNodes(t *testing.T) {
	t.Run("one", func(t *testing.T) { eachFleet(t, 1, 1, (*fleet).trouble) })
	t.Run("many", func(t *testing.T) {
		if os.Getenv("TEAHOUSE_SLOW") == "" {
			t.Skip("TEAHOUSE_SLOW is not set")
		}
		eachFleet(t, 100, 8, (*fleet).trouble)
	})
}

// eachFleet runs a scenario on new clusters, and then checks that they become balanced and that every round ends well.
func eachFleet(t *testing.T, seed uint64, runs int, scenario func(*fleet)) {
	for ; runs > 0; seed++ {
		w := newWorld(seed, nil)
		if w.plan.changes > 0 || w.plan.game != "tiny" {
			continue
		}
		runs--
		w.calm, w.giveUpAfter = true, 10*time.Minute
		f := &fleet{world: w, t: t}
		f.awaitReplicated()
		scenario(f)
		if f.book.nodes.left > 0 {
			f.fail("a node was evicted before its time")
		}
		w.giveUpAfter = 5 * time.Second
		f.await("the eviction of all dead nodes", func() bool { return len(f.view().Members.GetMembers()) == len(f.running()) })
		f.await("the end of all rounds, on a balanced cluster", w.settled)
		if w.book.close(); w.book.broken() {
			f.fail(w.book.wrong)
		}
	}
}

// fleet drives the machines of a simulated cluster.
type fleet struct {
	*world
	t *testing.T
}

func (f *fleet) heal() {
	events := []func(){f.replace, f.grow, f.grow, f.loseMany, f.interrupt, f.partition, f.loseTarget}
	for _, i := range f.rand.Perm(len(events)) {
		events[i]()
		f.awaitReplicated()
	}
}

// trouble grows the cluster to five nodes, lets one crash in a loop and slows another's disk. Each of their replicas must move
// once, and nothing else, even if the coordinator changes its leader. Afterwards they get replicas again.
func (f *fleet) trouble() {
	f.awaitReady(f.launch())
	f.awaitReady(f.launch())
	f.awaitReplicated()
	up := f.running()
	flapping, slow := up[0], up[1]
	slow.slowSync = 400 * time.Millisecond
	placed, moves := f.placed(), 0
	before := len(placed)
	share := func() (n int) {
		for replica := range placed {
			if replica.node == flapping.name || replica.node == slow.name {
				n++
			}
		}
		return n
	}
	had := share()
	watch := func(d time.Duration) {
		f.run(f.now+d, func() bool {
			now := f.placed()
			for replica := range now {
				if !placed[replica] {
					moves++
				}
			}
			placed = now
			return false
		})
	}
	down := f.between(time.Second, 20*time.Second)
	for range 6 {
		f.killNode(flapping)
		watch(down)
		f.bootNode(flapping)
		watch(6 * time.Second)
		if voters := f.groups[0].replicas; f.chance(2) {
			voters[f.rand.IntN(len(voters))].elect()
		}
	}
	watch(10 * time.Second)
	if share() > 0 || len(placed) != before || !f.everyGroup([]*node{flapping, slow}, func(live, voters int) bool { return live == voters }) {
		f.fail(fmt.Sprintf("%s and %s still host %d replicas", flapping.name, slow.name, share()))
	}
	if moves > had+had/2 { // a replica may go to the other troubled node first
		f.fail(fmt.Sprintf("%d moves for %d replicas", moves, had))
	}
	f.t.Logf("seed %d: %d moves for %d replicas", f.seed, moves, had)
	slow.slowSync = 0
}

type placedReplica struct {
	group game.GroupID
	node  string
}

func (f *fleet) placed() map[placedReplica]bool {
	v, all := f.view(), make(map[placedReplica]bool)
	for _, s := range append([]coordinator.Shard{{Replicas: v.Voters}}, v.Shards...) {
		for _, name := range s.Replicas {
			all[placedReplica{s.ID, name}] = true
		}
	}
	return all
}

func (f *fleet) fail(what string) {
	f.t.Helper()
	if l := f.groups[0].leader(); l != nil {
		plan, _ := l.n.coord.Planned()
		what += fmt.Sprintf("\nthe planner on %s: %s\n%+v", l.n.name, l.n.next, plan)
	}
	f.t.Fatalf("seed %d, at %v: %s", f.seed, f.now, what)
}

func (f *fleet) pass(d time.Duration) { f.run(f.now+d, nil) }

func (f *fleet) await(what string, done func() bool) {
	f.t.Helper()
	if f.run(f.now+patience, done); f.book.broken() {
		f.fail(f.book.wrong)
	} else if !done() {
		f.fail("waited in vain for " + what)
	}
}

func (f *fleet) view() (v coordinator.View) {
	for _, n := range f.nodes {
		if n.newest.Members.GetNumber() > v.Members.GetNumber() {
			v = n.newest
		}
	}
	return v
}

// running returns the nodes that are up, shuffled.
func (f *fleet) running() []*node {
	up := slices.DeleteFunc(slices.Clone(f.nodes), func(n *node) bool { return !n.up })
	f.rand.Shuffle(len(up), func(i, j int) { up[i], up[j] = up[j], up[i] })
	return up
}

// everyGroup checks each group's Raft configuration, with the number of its voters that run and are not among the excluded nodes.
func (f *fleet) everyGroup(excluded []*node, holds func(live, voters int) bool) bool {
	for _, s := range append([]coordinator.Shard{{}}, f.view().Shards...) {
		l, live := f.group(s.ID).leader(), 0
		if l == nil {
			return false
		}
		for _, r := range l.g.replicas {
			if r.live() && l.conf().votes(r.n.server()) && !slices.Contains(excluded, r.n) {
				live++
			}
		}
		if !holds(live, l.conf().voters()) {
			return false
		}
	}
	return true
}

func quorate(live, voters int) bool { return 2*live > voters }

func (f *fleet) awaitReplicated(excluded ...*node) {
	f.t.Helper()
	f.pass(time.Second)
	f.await("full replication", func() bool {
		return f.everyGroup(excluded, func(live, voters int) bool { return live == voters && live >= 3 }) && f.group(game.Coordinator).leader().n.rests
	})
}

// awaitReady models the quorum check of /readyz: it waits until the node has the current member list and sees no degraded group.
func (f *fleet) awaitReady(n *node) {
	f.t.Helper()
	f.await(n.name+" to be ready", func() bool {
		return n.view.Members.GetNumber() == f.view().Members.GetNumber() && n.view.Degraded(n.survey()) == ""
	})
}

func (f *fleet) launch() *node {
	f.join()
	return f.nodes[len(f.nodes)-1]
}

func (f *fleet) destroy(n *node) {
	n.lost = true
	f.killNode(n)
}

// minority returns as many nodes as the cluster can lose at once.
func (f *fleet) minority() (nodes []*node) {
	up := f.running()
	for _, n := range up {
		if more := append(nodes, n); len(up)-len(more) >= 3 && f.everyGroup(more, quorate) {
			nodes = more
		}
	}
	return nodes
}

// replace is an orchestrator that restarts or replaces three machines, and waits only for readiness.
func (f *fleet) replace() {
	surge := f.chance(3)
	for _, old := range f.running()[:3] {
		if surge {
			f.awaitReady(f.launch())
		}
		if !f.everyGroup([]*node{old}, quorate) {
			f.fail("stopping " + old.name + " loses a quorum")
		}
		f.destroy(old)
		switch f.pass(f.between(0, 3*time.Second)); {
		case surge:
		case f.chance(3):
			old.lost = false
			f.bootNode(old)
			f.awaitReady(old)
		default:
			began := f.now
			if f.awaitReady(f.launch()); f.now-began > 20*time.Second {
				f.fail("a spare has waited beside a degraded group")
			}
		}
	}
}

func (f *fleet) grow() {
	for range 1 + f.rand.IntN(3) {
		f.launch()
		f.pass(f.between(0, 2*time.Second))
	}
}

func (f *fleet) loseMany() {
	for _, n := range f.minority() {
		f.destroy(n)
	}
}

// loseTarget kills a node while it receives its first replicas.
func (f *fleet) loseTarget() {
	n := f.launch()
	f.pass(f.between(2*time.Second, 3500*time.Millisecond))
	f.destroy(n)
}

func (f *fleet) isolate(side []*node) {
	for _, n := range side {
		f.cut(n.name, registryName)
		for _, o := range f.nodes {
			if !slices.Contains(side, o) {
				f.cut(n.name, o.name)
			}
		}
	}
}

// interrupt clears the nodes' health history, and then briefly kills or isolates some of them. That must not change the placement.
func (f *fleet) interrupt() {
	for _, n := range f.nodes {
		n.health, n.records = placement.Health{}, nil
	}
	before, up := f.view().Members.GetNumber(), f.running()
	side := up[:1+f.rand.IntN(len(up))]
	if f.chance(2) {
		f.isolate(side)
	} else {
		for _, n := range side {
			f.killNode(n)
		}
	}
	f.pass(f.between(0, 20*time.Second))
	f.endFaults()
	if f.awaitReplicated(); f.view().Members.GetNumber() != before {
		f.fail("a brief interruption has changed the placement")
	}
}

// partition isolates either a minority until its replicas are rebuilt elsewhere, or a random set of nodes for about the grace period.
func (f *fleet) partition() {
	if up, side := f.running(), f.minority(); f.chance(2) {
		f.isolate(side)
		f.awaitReplicated(side...)
	} else {
		f.isolate(up[:1+f.rand.IntN(len(up)-1)])
		f.pass(f.between(29*time.Second, 36*time.Second))
	}
	f.endFaults()
}

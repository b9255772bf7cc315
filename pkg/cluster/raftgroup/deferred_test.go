package raftgroup

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/simnet"
)

func withGroupCommit(c *Config) { c.CommitInterval = DefaultCommitInterval }

// busy commits n entries, one every pause, as a busy leader would, and calls each after every one.
func (c *cluster) busy(leader *node, prefix string, n int, pause time.Duration, each func()) (entries []string) {
	for i := range n {
		for id := range uint64(busySources) {
			leader.host.Pacer().Note(1, id, time.Now())
		}
		entries = append(entries, fmt.Sprint(prefix, i))
		if _, err := leader.group(1).Propose([]byte(entries[i])).Wait(c.t.Context()); err != nil {
			c.t.Fatal(err)
		}
		if each != nil {
			each()
		}
		time.Sleep(pause)
	}
	return entries
}

// lagging makes the leader defer a follower, and returns when that follower lacks acknowledged entries.
func (c *cluster) lagging(leader *node, prefix string) (fast, deferred *node, entries []string) {
	entries = c.busy(leader, prefix, 50, DefaultCommitInterval, nil)
	for i := range 50 {
		entries = append(entries, c.busy(leader, fmt.Sprint(prefix, "more ", i, " "), 1, time.Millisecond, nil)...)
		others := c.others(leader)
		for j, nd := range others {
			if nd.group(1).Status().LastIndex+2 < leader.group(1).Status().LastIndex {
				return others[1-j], nd, entries
			}
		}
	}
	c.t.Fatal("no follower is deferred")
	return nil, nil, nil
}

func TestDeferredFollowerLagIsBounded(t *testing.T) {
	for pause, most := range map[time.Duration]uint64{
		DefaultCommitInterval: uint64(maxDeferral/DefaultCommitInterval) + 1,
		time.Millisecond:      maxDeferredEntries + 1,
	} {
		simulated(t, 1, withGroupCommit, func(t *testing.T, c *cluster, nodes []*node) {
			const entries = 100
			c.lagging(nodes[0], "warm ")
			time.Sleep(maxDeferral)
			before := nodes[0].host.Counters().Appends
			c.busy(nodes[0], "e", entries, pause, func() {
				last, a, b := nodes[0].group(1).Status().LastIndex, nodes[1].group(1).Status().LastIndex, nodes[2].group(1).Status().LastIndex
				if max(a, b) < last || min(a, b)+most < last {
					t.Fatalf("an entry every %v: %d is acknowledged, and the followers have %d and %d", pause, last, a, b)
				}
			})
			if sent := nodes[0].host.Counters().Appends - before; sent > entries*5/4 {
				t.Errorf("an entry every %v: %d appends for %d entries", pause, sent, entries)
			}
			time.Sleep(maxDeferral)
			synctest.Wait()
			for _, nd := range nodes[1:] {
				if got, want := nd.group(1).Status().LastIndex, nodes[0].group(1).Status().LastIndex; got != want {
					t.Errorf("a follower has %d of %d entries after %v", got, want, maxDeferral)
				}
			}
		})
	}
}

// A restarted node gets its leaderships back only once its replicas know that they have caught up.
func TestDeferredFollowerLearnsThatItHasCaughtUp(t *testing.T) {
	simulated(t, 1, withGroupCommit, func(t *testing.T, c *cluster, nodes []*node) {
		_, deferred, _ := c.lagging(nodes[0], "warm ")
		deferred.group(1).leaderCommit.Store(0) // as after a restart
		c.busy(nodes[0], "e", 30, 17*time.Millisecond, nil)
		if known, last := deferred.group(1).Status().LeaderCommit, deferred.group(1).Status().LastIndex; known+1 < last {
			t.Errorf("it has %d entries, and knows of %d committed ones", last, known)
		}
	})
}

// Between followers that are about equally fast, each leader chooses the next by server id as its fast (never deferred) follower,
// so that no node is the fast follower of two leaders.
func TestFastFollowersFormARing(t *testing.T) {
	for slower, wantNext := range map[time.Duration]bool{gatherWithin / 2: true, 4 * gatherWithin: false} {
		simulated(t, 1, withGroupCommit, func(t *testing.T, c *cluster, _ []*node) {
			ring := slices.SortedFunc(slices.Values(c.nodes), func(a, b *node) int { return cmp.Compare(a.id, b.id) })
			for i, leader := range ring {
				next := ring[(i+1)%len(ring)]
				c.lead(1, leader)
				next.syncsTake(slower)
				if fast, _, _ := c.lagging(leader, string(leader.id)); (fast == next) != wantNext {
					t.Errorf("%s leads, and %s is slower by %v: the fast follower is %s", leader.id, next.id, slower, fast.id)
				}
				next.syncsTake(0)
			}
		})
	}
}

func TestDeferredFollowerReplacesTheFastOne(t *testing.T) {
	for kind, longest := range map[simnet.Break]time.Duration{simnet.Reset: time.Millisecond, simnet.Vanish: lateCommit + time.Millisecond} {
		simulated(t, 1, withGroupCommit, func(t *testing.T, c *cluster, nodes []*node) {
			fast, _, _ := c.lagging(nodes[0], "warm ")
			c.around(fast, simnet.Line{Break: kind})
			began := time.Now()
			c.busy(nodes[0], "e", 5, 0, nil)
			if took := time.Since(began); took > longest {
				t.Errorf("break %d: commits paused for %v", kind, took)
			}
		})
	}
}

func TestTransferToTheDeferredFollower(t *testing.T) {
	simulated(t, 1, withGroupCommit, func(t *testing.T, c *cluster, nodes []*node) {
		_, deferred, _ := c.lagging(nodes[0], "warm ")
		began := time.Now()
		if err := nodes[0].group(1).Transfer(t.Context(), deferred.id); err != nil || time.Since(began) > time.Millisecond {
			t.Errorf("after %v: %v", time.Since(began), err)
		}
	})
}

// The leader, the fast follower or both lose power while the third replica lacks acknowledged entries.
func TestPowerCutsWithADeferredFollower(t *testing.T) {
	t.Parallel()
	for seed := range uint64(max(*powerCuts/60, 1)) {
		simulated(t, seed, withGroupCommit, func(t *testing.T, c *cluster, _ []*node) {
			dice := rand.New(rand.NewPCG(seed, 0))
			var acknowledged []string
			for cut := range 6 {
				c.propose(1, fmt.Sprint("before ", cut))
				time.Sleep(time.Second) // restarted replicas catch up
				leader := c.leader(1)
				fast, _, entries := c.lagging(leader, fmt.Sprint(cut, "."))
				acknowledged = append(acknowledged, entries...)
				for _, nd := range c.nodes {
					nd.syncsTake(time.Duration(dice.Int64N(int64(5 * time.Millisecond))))
				}
				entry := fmt.Sprint("in flight ", cut)
				f := leader.group(1).Propose([]byte(entry))
				time.Sleep(time.Duration(dice.Int64N(int64(5 * time.Millisecond))))
				if synctest.Wait(); f.resolved.Load() && f.err == nil {
					acknowledged = append(acknowledged, entry)
				}
				for _, nd := range c.nodes {
					nd.syncsTake(0)
				}
				dead := [][]*node{{leader}, {fast}, {leader, fast}}[cut%3]
				c.powerCut(dead...)
				for i, nd := range dead {
					if i == len(dead)-1 { // two replicas, the deferred one among them, must be enough
						c.propose(1, fmt.Sprint("with two ", cut))
					}
					for _, other := range c.others(nd) {
						if other.host != nil {
							c.net.Between(string(nd.id), string(other.id), simnet.Line{})
						}
					}
					nd.open()
					nd.start(1, c.members())
				}
			}
			c.propose(1, "last")
			for _, nd := range c.nodes {
				nd.machines[1].awaitEntry(t, "last")
				if got, want := nd.machines[1].entries(), c.nodes[0].machines[1].entries(); !slices.Equal(got, want) {
					t.Fatalf("seed %d: replicas differ:\n%q\n%q", seed, got, want)
				}
			}
			for _, entry := range acknowledged {
				if !c.nodes[0].machines[1].has(entry) {
					t.Errorf("seed %d: %s was acknowledged, and is lost", seed, entry)
				}
			}
		})
	}
}

func TestDeferralIsLimitedInBytes(t *testing.T) {
	var d deferral
	d.init()
	d.hold(maxDeferredEntries, maxDeferredBytes-2)
	for _, held := range []bool{true, false} {
		if d.proposed(1, true, false); (d.release != nil) != held {
			t.Errorf("at %d bytes, held must be %v", d.bytes, held)
		}
	}
	if d.hold(maxDeferredEntries, maxDeferredBytes) != nil {
		t.Error("a full request is held")
	}
}

// A deferred append request must not pick up a later term's entries or commit index. A follower that still accepts the old term
// would apply its own uncommitted entries up to that index.
func TestHeldRequestTakesNothingFromALaterTerm(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g := nodes[0].group(1)
		held := g.Status()
		expect := func(when string, entries int, commit uint64) {
			req := &raft.AppendEntriesRequest{Term: held.Term, PrevLogTerm: held.Term, PrevLogEntry: held.LastIndex, LeaderCommitIndex: held.Commit}
			if req = g.extended(req); len(req.Entries) != entries || req.LeaderCommitIndex != commit {
				t.Errorf("%s: %d entries and commit index %d, want %d and %d", when, len(req.Entries), req.LeaderCommitIndex, entries, commit)
			}
		}
		c.fill(1, "own", 2)
		expect("in its term, it ends the log", 2, held.Commit+1)

		own := g.cache
		g.cache = raft.NewInmemStore()
		g.cache.StoreLogs([]*raft.Log{{Index: held.LastIndex + 1, Term: held.Term}, {Index: held.LastIndex + 2, Term: held.Term + 1}})
		expect("an entry is overwritten after the term was checked", 1, held.Commit+2)
		g.cache = own

		c.lead(1, nodes[1])
		c.propose(1, "later")
		nodes[0].machines[1].awaitEntry(t, "later")
		expect("in a later term", 0, held.Commit)
	})
}

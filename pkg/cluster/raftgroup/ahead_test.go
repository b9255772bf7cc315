package raftgroup

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"teahouse/pkg/cluster/simnet"
)

var powerCuts = flag.Int("power-cuts", 60, "how often TestPowerCutsBetweenTheSyncs cuts the power")

// slowDisk is a disk in memory whose syncs take simulated time.
type slowDisk struct {
	vfs.FS
	mem  *vfs.MemFS
	sync atomic.Int64
}

func newSlowDisk(mem *vfs.MemFS) *slowDisk {
	d := &slowDisk{mem: mem}
	d.FS = errorfs.Wrap(mem, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpFileSyncData {
			time.Sleep(time.Duration(d.sync.Load()))
		}
		return nil
	}))
	return d
}

func (nd *node) syncsTake(d time.Duration) { nd.fs.(*slowDisk).sync.Store(int64(d)) }

// powerCut stops the nodes simultaneously; their disks keep only what was synced.
func (c *cluster) powerCut(nodes ...*node) {
	synctest.Wait()
	left := make(map[*node]*slowDisk)
	for _, nd := range nodes {
		c.around(nd, simnet.Line{Break: simnet.Reset})
		left[nd] = newSlowDisk(nd.fs.(*slowDisk).mem.CrashClone(vfs.CrashCloneCfg{}))
	}
	for _, nd := range nodes {
		nd.syncsTake(0)
		nd.kill()
		nd.fs = left[nd]
	}
}

func TestProposalWaitsForOneSync(t *testing.T) {
	const sync, delay, entries = 10 * time.Millisecond, time.Millisecond, 20
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		for _, nd := range nodes {
			nd.syncsTake(sync)
			c.around(nd, simnet.Line{Delay: delay})
		}
		c.propose(1, "level")
		before, began := nodes[0].host.Counters(), time.Now()
		c.fill(1, "e", entries)
		if each := time.Since(began) / entries; each > sync+3*delay {
			t.Errorf("an entry takes %v, with syncs of %v", each, sync)
		}
		// Raft also sends its commit index now and then.
		if sent := nodes[0].host.Counters().Appends - before.Appends; sent > 2*entries+entries/2 {
			t.Errorf("%d appends for %d entries and two followers", sent, entries)
		}
	})
}

// The two followers form a majority, but a leader that committed before its own sync could apply an entry that its log then loses.
func TestNothingCommitsBeforeTheLeadersSync(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		const sync = 200 * time.Millisecond
		last := nodes[0].group(1).Status().LastIndex
		nodes[0].syncsTake(sync)
		f := nodes[0].group(1).Propose([]byte("ahead"))
		time.Sleep(sync - time.Millisecond)
		for i, nd := range nodes {
			if s := nd.group(1).Status(); s.Commit > last || nd.machines[1].has("ahead") || s.LastIndex != last+uint64(min(i, 1)) {
				t.Errorf("node %d, while the leader writes entry %d: %+v", i, last+1, s)
			}
		}
		if _, err := f.Wait(t.Context()); err != nil {
			t.Fatal(err)
		}
	})
}

// An early append that is lost does not count as replicated, and its entries are sent again.
func TestLostEarlyAppendIsSentAgain(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		nodes[0].syncsTake(20 * time.Millisecond)
		c.around(nodes[0], simnet.Line{Break: simnet.Reset})
		f := nodes[0].group(1).Propose([]byte("lost"))
		if time.Sleep(50 * time.Millisecond); f.resolved.Load() {
			t.Fatal("an entry that no follower has is committed")
		}
		c.around(nodes[0], simnet.Line{})
		c.propose(1, "next")
		for _, nd := range nodes {
			nd.machines[1].awaitEntry(t, "next")
		}
	})
}

// The transport may cut an early append of large entries to the first one. Only the entries that were sent count as replicated.
func TestOnlyWhatWentAheadCounts(t *testing.T) {
	t.Parallel()
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		nodes[0].syncsTake(10 * time.Millisecond)
		c.around(nodes[0], simnet.Line{Delay: time.Millisecond, Rate: 1_000_000})
		for range 20 {
			var last *Future
			for range 4 {
				last = nodes[0].group(1).Propose(make([]byte, 100_000))
			}
			_, index, _, err := last.Result()
			if has := max(nodes[1].group(1).Status().LastIndex, nodes[2].group(1).Status().LastIndex); err != nil || has < index {
				t.Fatalf("entry %d: %v, and followers have %d at most", index, err, has)
			}
			time.Sleep(time.Second) // let both followers catch up
		}
	})
}

// A stalled leader must hand over to the voter with the longest log. The other one could not win without the stalled leader's vote.
func TestStalledLeaderGoesToWhoGotMost(t *testing.T) {
	for behind := 1; behind <= 2; behind++ {
		simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
			c.net.Between(string(nodes[0].id), string(nodes[behind].id), simnet.Line{Delay: 10 * time.Millisecond})
			c.propose(1, "both get this, one of them too late to be sent the next one ahead")
			term := c.term()
			nodes[0].syncsTake(5 * time.Second)
			nodes[0].group(1).Propose([]byte("stalls"))
			c.nextLeader(1, nodes[0], time.Now())
			if !nodes[3-behind].group(1).State().Leading || c.term() != term+1 {
				t.Errorf("%d terms, and the follower with the longer log: %+v", c.term()-term, nodes[3-behind].group(1).State())
			}
			nodes[0].syncsTake(0)
		})
	}
}

// The leader, and possibly followers, lose power while entries are on some disks and not on others.
func TestPowerCutsBetweenTheSyncs(t *testing.T) {
	t.Parallel()
	const perCluster = 20
	lacked := 0 // times that a follower kept what its leader lost
	for seed := range uint64(*powerCuts+perCluster-1) / perCluster {
		simulated(t, seed, nil, func(t *testing.T, c *cluster, _ []*node) {
			dice := rand.New(rand.NewPCG(seed, 0))
			upTo := func(d time.Duration) time.Duration { return time.Duration(dice.Int64N(int64(d))) }
			var acknowledged []string
			for cut := range perCluster {
				c.fill(1, fmt.Sprint("before ", cut, " "), 2)
				leader := c.leader(1)
				for _, nd := range c.nodes {
					nd.syncsTake(upTo(10 * time.Millisecond))
					c.around(nd, simnet.Line{Delay: upTo(2 * time.Millisecond)})
				}
				leader.syncsTake(upTo(20 * time.Millisecond))
				open := make(map[string]*Future)
				for i := range 1 + dice.IntN(4) {
					entry := fmt.Sprint(cut, ".", i)
					open[entry] = leader.group(1).Propose([]byte(entry))
					time.Sleep(upTo(10 * time.Millisecond))
				}
				synctest.Wait()
				for entry, f := range open {
					if f.resolved.Load() && f.err == nil {
						acknowledged = append(acknowledged, entry)
					}
				}
				others := c.others(leader)
				if max(others[0].group(1).Status().LastIndex, others[1].group(1).Status().LastIndex) > leader.group(1).Status().LastIndex {
					lacked++
				}
				dead := append([]*node{leader}, others[:dice.IntN(3)]...)
				for _, nd := range c.nodes {
					nd.syncsTake(0) // affects only new syncs; a vote is synced under a mutex, where sleeping would block synctest's clock
				}
				c.powerCut(dead...)
				for _, nd := range dead {
					c.around(nd, simnet.Line{})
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
	if t.Logf("a follower had more than its leader in %d of %d power cuts", lacked, *powerCuts); lacked == 0 {
		t.Error("that is too few")
	}
}

// A follower writes its leader's entries through the same log, but has nothing of its own to send or to wait for.
func TestOnlyTheLeaderCountsItsWrites(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		c.fill(1, "entry ", 5)
		time.Sleep(time.Second)
		for _, nd := range nodes {
			if n := nd.group(1).unwritten.Load(); n != 0 {
				t.Errorf("%s counts %d unwritten proposals", nd.id, n)
			}
		}
	})
}

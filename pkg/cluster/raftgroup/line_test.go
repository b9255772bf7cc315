package raftgroup

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/pkg/cluster/pause"
	"teahouse/pkg/cluster/raftgroup/transport"
	"teahouse/pkg/cluster/simnet"
)

// These tests use production timings with a simulated network and clock, so they can assert on durations.

// simulated starts group 1 on three hosts, and calls f with the leader first.
func simulated(t *testing.T, seed uint64, modify func(*Config), f func(t *testing.T, c *cluster, nodes []*node)) {
	simulatedWith(t, 3, seed, modify, f)
}

func simulatedWith(t *testing.T, voters int, seed uint64, modify func(*Config), f func(t *testing.T, c *cluster, nodes []*node)) {
	synctest.Test(t, func(t *testing.T) {
		c := (&cluster{t: t, sync: true, net: simnet.New(seed), modify: func(cfg *Config) {
			if cfg.Timings = usualTimings(); modify != nil {
				modify(cfg)
			}
		}}).begin(voters)
		c.startAll(1)
		c.propose(1, "first")
		time.Sleep(3 * time.Second) // let all hosts connect and measure their round trips
		leader := c.leader(1)
		f(t, c, append([]*node{leader}, c.others(leader)...))
	})
}

// around sets the network conditions between a node and all others.
func (c *cluster) around(nd *node, l simnet.Line) {
	for _, other := range c.others(nd) {
		c.net.Between(string(nd.id), string(other.id), l)
	}
}

// term returns the highest term of group 1 on any running node.
func (c *cluster) term() (term uint64) {
	for _, nd := range c.nodes {
		if nd.host != nil {
			term = max(term, nd.group(1).State().Term)
		}
	}
	return term
}

// play keeps proposing entries on every node that claims to lead, in steps of 20 ms, and returns the longest time without a commit.
// The callback each runs at every step.
func (c *cluster) play(lasts time.Duration, each func()) (gap time.Duration) {
	open := make(map[*node]*Future)
	for began, last := time.Now(), time.Now(); time.Since(began) < lasts; gap = max(gap, time.Since(last)) {
		for _, nd := range c.nodes {
			if nd.host != nil && open[nd] == nil {
				open[nd] = nd.group(1).Propose([]byte("move"))
			}
		}
		time.Sleep(20 * time.Millisecond)
		for nd, f := range open {
			if f.resolved.Load() {
				if _, _, _, err := f.Result(); err == nil {
					last = time.Now()
				}
				delete(open, nd)
			}
		}
		if each != nil {
			each()
		}
	}
	return gap
}

// until polls ok until it returns true, for conditions that have no event to wait on.
func until(t testing.TB, what string, ok func() bool) {
	t.Helper()
	for began := time.Now(); !ok(); time.Sleep(2 * time.Millisecond) {
		if time.Since(began) > testTimeout {
			t.Fatalf("waiting in vain for %s", what)
		}
	}
}

func TestOneRefusedFollowerDeposesNobody(t *testing.T) {
	for _, kind := range []simnet.Break{simnet.Vanish, simnet.Reject, simnet.Reset} {
		simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
			term := c.term()
			c.net.Set(string(nodes[1].id), string(nodes[0].id), simnet.Line{Break: kind})
			c.play(10*time.Second, nil)
			if c.term() != term {
				t.Errorf("break %d: a leader whom the third voter hears is replaced", kind)
			}
		})
	}
}

// An unreachable voter does not count as confirming that the leader has failed.
func TestNoAnswerIsNoEvidence(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		term := c.term()
		c.around(nodes[1], simnet.Line{Break: simnet.Reset})
		if c.play(10*time.Second, nil); c.term() != term {
			t.Error("one voter of three is a majority")
		}
	})
}

// A silent leader is replaced before raft's timeouts expire. Time for which the followers were paused does not count as silence.
func TestSilentLeader(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		term := c.term()
		c.around(nodes[0], simnet.Line{Break: simnet.Vanish})
		began := time.Now()
		for _, nd := range nodes[1:] {
			nd.host.tick(time.Hour)
		}
		if time.Sleep(100 * time.Millisecond); c.term() != term || nodes[1].host.Counters().LateTicks != 1 {
			t.Fatalf("their own pause makes followers replace the leader; %+v", nodes[1].host.Counters())
		}
		if after := c.nextLeader(1, nodes[0], began); after >= usualTimings().Heartbeat || c.term() != term+1 {
			t.Errorf("another leader after %v and %d terms", after, c.term()-term)
		}
	})
}

// A leader that dies is replaced within a few round trips, and by one election.
func TestDeadLeader(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		term, began := c.term(), time.Now()
		nodes[0].vanish()
		if after := c.nextLeader(1, nodes[0], began); after > 2*time.Millisecond || c.term() != term+1 {
			t.Errorf("another leader after %v and %d terms", after, c.term()-term)
		}
	})
}

// A third of the leader's packets are lost for 30 s. As a real node would, that replica reclaims leadership whenever it is Steady.
func TestGreyLeader(t *testing.T) {
	t.Parallel()
	const runs = 4 // packet loss is random, so only totals are meaningful
	var terms, asked uint64
	for seed := range uint64(runs) {
		simulated(t, seed, nil, func(t *testing.T, c *cluster, nodes []*node) {
			term, grey, looks := c.term(), nodes[0], 0
			c.around(grey, simnet.Line{Loss: 0.35})
			c.play(30*time.Second, func() {
				if looks++; !grey.group(1).Steady() || grey.group(1).State().Leading {
					looks = 0
				}
				for _, nd := range nodes[1:] {
					if g := nd.group(1); looks == 100 && g.State().Leading {
						looks, asked = 0, asked+1
						go g.Transfer(t.Context(), grey.id)
					}
				}
			})
			terms += c.term() - term
		})
	}
	if terms > 3*runs {
		t.Errorf("%d terms in %d runs", terms, runs)
	}
	if asked > 3*runs {
		t.Errorf("it has asked to lead %d times in %d runs", asked, runs)
	}
}

// Two surviving voters with high latency between them elect a leader and keep it.
func TestTwoFar(t *testing.T) {
	for seed := range uint64(3) {
		simulated(t, seed, nil, func(t *testing.T, c *cluster, nodes []*node) {
			c.net.Between(string(nodes[1].id), string(nodes[2].id), simnet.Line{Delay: 75 * time.Millisecond, Jitter: 50 * time.Millisecond})
			time.Sleep(3 * time.Second)
			term := c.term()
			nodes[0].kill()
			if gap := c.play(10*time.Second, nil); gap > 2*time.Second || c.term() > term+2 {
				t.Errorf("seed %d: a gap of %v, %d terms", seed, gap, c.term()-term)
			}
		})
	}
}

// Compaction keeps the entries that a follower still needs, up to Config.TrailingBytes.
func TestTrailingBytes(t *testing.T) {
	for bound, snapshots := range map[int]uint64{1 << 20: 0, 100: 1} {
		simulated(t, 1, func(cfg *Config) { cfg.TrailingEntries, cfg.TrailingBytes = 5, bound }, func(t *testing.T, c *cluster, nodes []*node) {
			leader, slow := nodes[0], nodes[1]
			compact := func() (first uint64) {
				if err := leader.group(1).Snapshot(t.Context()); err != nil {
					t.Fatal(err)
				}
				first, _ = leader.group(1).log.FirstIndex()
				return first
			}
			c.net.Set(string(leader.id), string(slow.id), simnet.Line{Break: simnet.Vanish})
			c.fill(1, "a", 2*transport.MaxAppend)
			compact()
			c.net.Mend()
			slow.machines[1].await(t, 1+2*transport.MaxAppend)
			if n := leader.host.Counters(); n.Snapshots != snapshots || n.LeftBehind != snapshots {
				t.Errorf("with %d bytes: %d snapshots, left behind %d times, want %d", bound, n.Snapshots, n.LeftBehind, snapshots)
			}
			c.propose(1, "level")
			slow.machines[1].awaitEntry(t, "level")
			nodes[2].machines[1].awaitEntry(t, "level")
			if first := compact(); first < transport.MaxAppend {
				t.Errorf("entry %d is kept for nobody", first)
			}
		})
	}
}

// A group sits out long silences while every quorum needs a starved voter, and is as quick as before once that has ended.
func TestStarvedVotersWaitLonger(t *testing.T) {
	for name, test := range map[string]struct {
		starved []int // 0 is the leader
		waits   bool
	}{
		"all": {[]int{0, 1, 2}, true}, "both followers": {[]int{1, 2}, true}, "the leader and a follower": {[]int{0, 1}, true},
		"the leader": {[]int{0}, false}, "a follower": {[]int{1}, false},
	} {
		var reports pause.Nodes
		simulated(t, 1, func(cfg *Config) { cfg.Slack = reports.Slack }, func(t *testing.T, c *cluster, nodes []*node) {
			report := func() {
				for _, i := range test.starved {
					reports.Hear(string(nodes[i].id), 900*time.Millisecond)
				}
			}
			term := c.term()
			c.play(time.Second, report)
			if test.waits {
				for range 3 {
					c.around(nodes[0], simnet.Line{Delay: 1200 * time.Millisecond})
					c.play(1200*time.Millisecond, report)
					c.net.Mend()
					c.play(4*time.Second, report)
				}
				c.play(15*time.Second, nil) // the reports expire, and then the lease that began before
			}
			if c.term() != term {
				t.Fatalf("%s starved: %d elections", name, c.term()-term)
			}
			c.around(nodes[0], simnet.Line{Break: simnet.Vanish})
			if after := c.nextLeader(1, nodes[0], time.Now()); after >= usualTimings().Heartbeat {
				t.Errorf("%s starved: another leader after %v", name, after)
			}
			if time.Sleep(usualTimings().Lease); nodes[0].group(1).State().Leading {
				t.Errorf("%s starved: the lease is still long", name)
			}
		})
	}
}

func TestTimeoutsFollowTheRoundTrip(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		usual, term := usualTimings().Heartbeat, c.term()
		for _, line := range []struct {
			delay, timeout time.Duration
		}{{40 * time.Millisecond, 2 * usual}, {100 * time.Millisecond, 4 * usual}, {400 * time.Millisecond, 4 * usual}, {0, usual}} {
			c.around(nodes[0], simnet.Line{Delay: line.delay})
			c.play(10*time.Second, nil)
			g := nodes[1].group(1)
			if timeout := g.Status().Timeout; timeout != line.timeout || !g.Steady() || c.term() != term {
				t.Errorf("at %v: a timeout of %v, steady %v, %d elections", line.delay, timeout, g.Steady(), c.term()-term)
			}
		}
		c.around(nodes[0], simnet.Line{Delay: 100 * time.Millisecond})
		c.play(10*time.Second, nil)
		c.around(nodes[0], simnet.Line{Break: simnet.Vanish})
		if time.Sleep(5 * usual); nodes[0].group(1).State().Leading {
			t.Error("a lease without any answer")
		}
	})
}

// A follower that is far behind catches up over a 125 kB/s link, of which new entries take two fifths.
func TestSlowLine(t *testing.T) {
	t.Run("2MB", func(t *testing.T) { catchUp(t, 2<<20) })
	t.Run("20MB", func(t *testing.T) {
		if os.Getenv("TEAHOUSE_SLOW") == "" {
			t.Skip("TEAHOUSE_SLOW is not set")
		}
		catchUp(t, 20<<20)
	})
}

func catchUp(t *testing.T, backlog int) {
	t.Parallel()
	const entry, rate, live = 50_000, 125_000, 50_000
	simulated(t, 1, func(cfg *Config) { cfg.SnapshotBytes = 1 << 30 }, func(t *testing.T, c *cluster, nodes []*node) {
		late, term := nodes[1], c.term()
		late.kill()
		c.fill(1, strings.Repeat("x", entry), backlog/entry)
		c.around(late, simnet.Line{Rate: rate})
		late.open()
		late.start(1, nil)
		for seconds := 0; nodes[0].group(1).Status().Applied > late.group(1).Status().Applied+2; seconds++ {
			if seconds > backlog/(rate-live)*3/2 || c.term() != term {
				t.Fatalf("not level after %d s and %d terms", seconds, c.term()-term)
			}
			nodes[0].group(1).Propose(make([]byte, live))
			time.Sleep(time.Second)
		}
	})
}

// All hosts lose power at once under load. Unsynced writes are lost, but every acknowledged entry survives.
func TestPowerCut(t *testing.T) {
	for seed := range uint64(5) {
		simulated(t, seed, nil, func(t *testing.T, c *cluster, nodes []*node) {
			load := startLoad(nodes[0].group(1), fmt.Sprint(seed))
			time.Sleep(time.Duration(1+seed) * 3333 * time.Microsecond)
			var left []vfs.FS
			for _, nd := range nodes {
				nd.vanish()
				left = append(left, nd.fs.(*slowDisk).mem.CrashClone(vfs.CrashCloneCfg{}))
			}
			acked := load.stop()
			for i, nd := range nodes {
				id := nd.id
				nd.close()
				nd.fs = left[i]
				if nd.open(); nd.id != id {
					t.Fatal("the disk counts as lost")
				}
				nd.start(1, nil)
			}
			c.propose(1, "after")
			for _, nd := range nodes {
				nd.machines[1].awaitEntry(t, "after")
				if i := slices.IndexFunc(acked, func(s string) bool { return !nd.machines[1].has(s) }); i >= 0 || len(acked) == 0 {
					t.Errorf("seed %d: of %d acknowledged entries number %d is lost", seed, len(acked), i)
				}
			}
		})
	}
}

// Repeated leadership transfers to a lagging follower must not block proposals when this host leads again.
func TestTransferToOneWhoIsBehind(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		leader, slow := nodes[0], nodes[1]
		c.net.Set(string(leader.id), string(slow.id), simnet.Line{Rate: 50_000})
		c.fill(1, strings.Repeat("x", 5000), 200)
		for range 3 {
			if err := leader.group(1).Transfer(t.Context(), slow.id); !errors.Is(err, ErrBusy) {
				t.Fatalf("to one who is behind: %v", err)
			}
		}
		c.around(leader, simnet.Line{Break: simnet.Reset})
		until(t, "the lease to end", func() bool { return !leader.group(1).State().Leading })
		c.net.Mend()
		c.propose(1, "meanwhile")
		until(t, "the lead to be back", func() bool { return c.leader(1).group(1).Transfer(t.Context(), leader.id) == nil })
		c.propose(1, "after")
		until(t, "the lead to go to who was behind", func() bool { return c.leader(1).group(1).Transfer(t.Context(), slow.id) == nil })
	})
}

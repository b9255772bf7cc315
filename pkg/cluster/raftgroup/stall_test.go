package raftgroup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/simnet"
)

// The folders of a disk's log stores.
const logDir, coordinatorDir = "log", "log-coordinator"

// gate blocks the writes and syncs of a log store while it is shut.
type gate struct {
	store string // folder of the store

	mu   sync.Mutex
	shut chan struct{} // nil while the gate is open
}

func (g *gate) String() string { return "gate" }

func (g *gate) MaybeError(op errorfs.Op) error {
	switch op.Kind {
	case errorfs.OpFileWrite, errorfs.OpFileSync, errorfs.OpFileSyncData:
	default:
		return nil
	}
	if filepath.Base(filepath.Dir(op.Path)) != g.store {
		return nil
	}
	g.mu.Lock()
	shut := g.shut
	g.mu.Unlock()
	if shut != nil {
		<-shut
	}
	return nil
}

func (g *gate) close() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.shut = make(chan struct{})
}

func (g *gate) release() {
	g.mu.Lock()
	defer g.mu.Unlock()
	close(g.shut)
	g.shut = nil
}

// gated makes a cluster whose first node leads the groups and has a gate in front of a store.
func gated(t *testing.T, sync bool, store string, modify func(*Config), ids ...GroupID) (*cluster, *node, *gate) {
	c := newSimulated(t, 3, sync, modify)
	nd, g := c.nodes[0], &gate{store: store}
	nd.close()
	nd.fs = errorfs.Wrap(vfs.Default, g)
	nd.open()
	c.startAll(ids...)
	for _, id := range ids {
		c.lead(id, nd)
		c.propose(id, "before")
	}
	return c, nd, g
}

// lead makes a node the leader of a group.
func (c *cluster) lead(id GroupID, nd *node) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	for ; c.leader(id) != nd; time.Sleep(time.Millisecond) {
		if err := c.leader(id).group(id).Transfer(ctx, nd.id); err != nil && ctx.Err() != nil {
			c.t.Fatal(err)
		}
	}
}

// A leader whose log store stalls gives its leadership away, although it could go on sending heartbeats. It
// acknowledges nothing that its successor does not have, and follows when the stall is over.
func TestStalledStore(t *testing.T) {
	for _, sync := range []bool{true, false} {
		t.Run(fmt.Sprintf("sync=%v", sync), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, nd, gate := gated(t, sync, logDir, nil, 1)
				load := startLoad(nd.group(1), "a")
				load.await(t, 20)
				start := time.Now()
				gate.close()
				t.Logf("another leader after %v", c.nextLeader(1, nd, start))
				var stuck []*Future
				for i := range 10 {
					stuck = append(stuck, nd.group(1).Propose(fmt.Append(nil, "stuck", i)))
				}
				next := c.nodes[1].group(1)
				if !next.State().Leading {
					next = c.nodes[2].group(1)
				}
				var acked []string
				for i := range 20 {
					s := fmt.Sprint("meanwhile", i)
					if _, _, _, err := next.Propose([]byte(s)).Result(); err != nil {
						t.Fatalf("while the store stalls: %v", err)
					}
					acked = append(acked, s)
				}
				if stalled := nd.host.cfg.Disk.StalledFor(); stalled < usualTimings().Stall {
					t.Errorf("a store that stalls says %v", stalled)
				}
				gate.release()
				acked = append(acked, load.stop()...)
				for i, f := range stuck {
					if _, _, _, err := f.Result(); err == nil {
						acked = append(acked, fmt.Sprint("stuck", i))
					} else if !errors.Is(err, ErrUnknown) && !errors.Is(err, ErrNotLeader) {
						t.Errorf("proposal %d during the stall: %v", i, err)
					}
				}
				c.propose(1, "after")
				for _, nd := range c.nodes {
					nd.machines[1].awaitEntry(t, "after")
					for _, s := range acked {
						if !nd.machines[1].has(s) {
							t.Fatalf("acknowledged entry %s is lost on %s", s, nd.id)
						}
					}
					a, b := nd.machines[1].entries(), c.nodes[1].machines[1].entries()
					if n := min(len(a), len(b)); !slices.Equal(a[:n], b[:n]) {
						t.Errorf("%s differs", nd.id)
					}
				}
			})
		})
	}
}

// If the coordinator has a store of its own, a stall of one store does not affect the leaderships of
// groups in the other.
func TestStallOfOneStore(t *testing.T) {
	for _, tt := range []struct {
		store          string
		moves, remains GroupID
	}{{logDir, 1, Coordinator}, {coordinatorDir, Coordinator, 1}} {
		t.Run(tt.store, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, nd, gate := gated(t, false, tt.store, nil, Coordinator, 1)
				before := nd.group(tt.remains).State()
				gate.close()
				nd.group(tt.moves).Propose([]byte("stuck"))
				c.nextLeader(tt.moves, nd, time.Now())
				for i := range 10 {
					if _, _, _, err := nd.group(tt.remains).Propose(fmt.Append(nil, i)).Result(); err != nil {
						t.Errorf("group %d, whose store is well: %v", tt.remains, err)
					}
				}
				if now := nd.group(tt.remains).State(); now != before {
					t.Errorf("group %d: %+v, it was %+v", tt.remains, now, before)
				}
				gate.release()
				c.propose(tt.moves, "after")
				nd.machines[tt.moves].awaitEntry(t, "after")
			})
		})
	}
}

// A leader's disk stall that is shorter than Timings.Stall changes no leadership, however many heartbeats it lasts; nor does a
// follower's stall.
func TestShortStall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, nd, gate := gated(t, true, logDir, func(cfg *Config) { cfg.Timings.Stall = testTimeout }, 1)
		c.keepsLeaders(gate, 2*usualTimings().Heartbeat, nd)
		c.keepsLeaders(gate, 2*usualTimings().Heartbeat, c.nodes[1])
	})
}

// If all log stores stall at once, as on a shared disk, the leader stays, because no other replica could commit either.
func TestStallOfAll(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, shared := newSimulated(t, 3, true, nil), &gate{store: logDir}
		for _, nd := range c.nodes {
			nd.close()
			nd.fs = errorfs.Wrap(vfs.Default, shared)
			nd.open()
		}
		c.startAll(1, 2, 3)
		c.keepsLeaders(shared, 4*usualTimings().Stall, c.nodes...)
	})
}

// keepsLeaders makes the nodes lead groups 1, 2 and so on, and shuts the gate for a while. No leadership may change, and a proposal
// that waits for the disk must succeed.
func (c *cluster) keepsLeaders(gate *gate, stall time.Duration, leaders ...*node) {
	c.t.Helper()
	before := make(map[*Group]State)
	for i, nd := range leaders {
		id := GroupID(i + 1)
		c.lead(id, nd)
		c.propose(id, "before the stall")
		before[nd.group(id)] = nd.group(id).State()
	}
	unchanged := func(when string) {
		for g, was := range before {
			if now := g.State(); now != was {
				c.t.Errorf("%s the stall %+v, it was %+v", when, now, was)
			}
		}
	}
	gate.close()
	var stuck []*Future
	for g := range before {
		stuck = append(stuck, g.Propose([]byte("waits")))
	}
	time.Sleep(stall)
	unchanged("during")
	gate.release()
	for _, f := range stuck {
		if _, _, _, err := f.Result(); err != nil {
			c.t.Errorf("a proposal that waited for the disk: %v", err)
		}
	}
	unchanged("after")
}

// A write that spans a pause of the process counts as stalled only for the time since the process resumed.
func TestPauseIsNotAStall(t *testing.T) {
	const pause = 2 * time.Second
	stall := usualTimings().Stall
	for afterwards, replaced := range map[time.Duration]bool{stall / 2: false, 3 * stall: true} {
		var resume atomic.Int64
		simulated(t, 1, func(cfg *Config) {
			cfg.monitorTick = func(period time.Duration) <-chan time.Time {
				return time.After(max(period, time.Until(time.Unix(0, resume.Load()))))
			}
		}, func(t *testing.T, c *cluster, nodes []*node) {
			term := c.term()
			resume.Store(time.Now().Add(pause).UnixNano())
			nodes[0].syncsTake(pause + afterwards)
			nodes[0].group(1).Propose([]byte("spans the pause"))
			time.Sleep(pause)
			nodes[0].syncsTake(0)
			if time.Sleep(afterwards + stall); (c.term() > term) != replaced {
				t.Errorf("a write ends %v after a pause: %d elections", afterwards, c.term()-term)
			}
		})
	}
}

// A stalled leader asks a distant voter to take over only once, and stops claiming the group as soon as the voter has agreed.
func TestStalledLeaderHandsOverOnce(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		c.around(nodes[0], simnet.Line{Delay: 80 * time.Millisecond})
		time.Sleep(3 * time.Second)
		term := c.term()
		nodes[0].syncsTake(10 * time.Second)
		nodes[0].group(1).Propose([]byte("stalls"))
		c.nextLeader(1, nodes[0], time.Now())
		time.Sleep(100 * time.Millisecond)
		if claims := nodes[0].host.claims(nodes[1].id); len(claims) > 0 {
			t.Errorf("the stalled leader still claims %v", claims)
		}
		if time.Sleep(3 * time.Second); c.term() != term+1 {
			t.Errorf("%d elections", c.term()-term)
		}
		nodes[0].syncsTake(0)
	})
}

// A stalled leader that reaches no voter stops claiming its group, so that they elect another as soon as they can.
func TestStalledLeaderWithoutVoters(t *testing.T) {
	simulated(t, 1, func(cfg *Config) { cfg.Timings.Lease = 5 * time.Second }, func(t *testing.T, c *cluster, nodes []*node) {
		nodes[1].kill()
		nodes[2].kill()
		nodes[0].syncsTake(3 * time.Second)
		nodes[0].group(1).Propose([]byte("stalls"))
		time.Sleep(3 * usualTimings().Stall)
		if claims := nodes[0].host.claims(nodes[1].id); len(claims) > 0 {
			t.Errorf("the stalled leader still claims %v", claims)
		}
		nodes[0].syncsTake(0)
	})
}

// A transfer to a voter that lags behind ends with its context, and the leader then accepts proposals again.
func TestTransferEndsWithItsContext(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		nodes[1].syncsTake(time.Second)
		c.propose(1, "the voter is slow to store this")
		ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
		defer cancel()
		if err := nodes[0].group(1).Transfer(ctx, nodes[1].id); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the transfer: %v", err)
		}
		if _, err := nodes[0].group(1).Propose([]byte("after")).Wait(t.Context()); err != nil {
			t.Errorf("a proposal after it: %v", err)
		}
		nodes[1].syncsTake(0)
	})
}

// A stalled leader notices the stall within half a beat, and wastes no time on a voter that is dead.
func TestStalledLeaderSkipsDeadVoters(t *testing.T) {
	for _, offset := range []time.Duration{10 * time.Millisecond, 60 * time.Millisecond} {
		simulatedWith(t, 5, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
			nodes[1].kill()
			timings := usualTimings()
			time.Sleep(time.Until(time.Now().Truncate(timings.beat()).Add(timings.beat() + offset)))
			nodes[0].syncsTake(2 * time.Second)
			nodes[0].group(1).Propose([]byte("stalls"))
			time.Sleep(timings.Stall + timings.beat()/2)
			if !slices.ContainsFunc(nodes[2:], func(nd *node) bool { return nd.group(1).State().Leading }) {
				t.Errorf("no voter has taken over from a stall that began %v after a beat", offset)
			}
			nodes[0].syncsTake(0)
		})
	}
}

// A leader that finds no successor claims nothing while it is stalled, asks each voter once, and then carries on.
func TestStalledLeaderWhoseVotersRefuse(t *testing.T) {
	var log bytes.Buffer
	logger := slog.New(slog.NewTextHandler(&log, nil))
	simulated(t, 1, func(cfg *Config) { cfg.Timings.Lease, cfg.Logger = 5*time.Second, logger }, func(t *testing.T, c *cluster, nodes []*node) {
		for _, nd := range nodes[1:] {
			if err := nd.group(1).Stop(); err != nil {
				t.Fatal(err)
			}
		}
		nodes[0].syncsTake(2 * time.Second)
		nodes[0].group(1).Propose([]byte("stalls"))
		time.Sleep(usualTimings().Stall + usualTimings().beat())
		nodes[0].syncsTake(0)
		for _, want := range []int{0, 1} {
			if claims := nodes[0].host.claims(nodes[1].id); len(claims) != want {
				t.Errorf("the leader claims %v, want %d groups", claims, want)
			}
			time.Sleep(2 * time.Second)
		}
	})
	if asked := strings.Count(log.String(), "transferring leadership"); asked != 2 {
		t.Errorf("%d requests to take over", asked)
	}
}

func TestStalledFollowerCausesNoElection(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		term := c.term()
		nodes[1].syncsTake(time.Second)
		c.propose(1, "stalls")
		if time.Sleep(2 * time.Second); c.term() != term {
			t.Errorf("%d elections", c.term()-term)
		}
		nodes[1].syncsTake(0)
	})
}

// Any request of a stalled leader would keep its followers from replacing it.
func TestStalledLeaderSendsNothing(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, to, term := nodes[0].group(1), nodes[1].id, c.term()
		g.withheld.Store(true)
		err := sender{g}.AppendEntries(raft.ServerID(to), "", &raft.AppendEntriesRequest{Term: term}, new(raft.AppendEntriesResponse))
		if !errors.Is(err, errWithheld) {
			t.Errorf("a heartbeat: %v", err)
		}
		if early := g.sendAhead(g.nextRequest(raft.LogCommand).Entries); len(early) > 0 {
			t.Errorf("%d early appends", len(early))
		}
		if err := g.Confirm(t.Context(), term); !errors.Is(err, ErrNotLeader) {
			t.Errorf("a confirmation: %v", err)
		}
		sendable := inBackground(func() { _ = g.awaitPeer(to, term, nil) })
		if sendable() {
			t.Error("an append is not held")
		}
		if g.checkStall(0); !sendable() {
			t.Error("the append is still held after the stall")
		}
	})
}

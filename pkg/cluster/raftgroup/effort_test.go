package raftgroup

import (
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/simnet"
)

// costs are the times that a costly machine takes for an entry and for a snapshot.
type costs struct{ entry, snapshot time.Duration }

// costly is a tally that takes time, and counts its work.
type costly struct {
	*tally
	costs
	applied, snapshots atomic.Int64
}

func (m *costly) Apply(e Entry) any {
	time.Sleep(m.entry)
	m.applied.Add(1)
	return m.tally.Apply(e)
}

func (m *costly) Snapshot() (io.WriterTo, error) {
	m.snapshots.Add(1)
	w, err := m.tally.Snapshot()
	return slowWriter{w, m.snapshot}, err
}

func (m *costly) Restore(r io.Reader) error {
	time.Sleep(m.snapshot)
	return m.tally.Restore(r)
}

type slowWriter struct {
	io.WriterTo
	takes time.Duration
}

func (s slowWriter) WriteTo(w io.Writer) (int64, error) {
	time.Sleep(s.takes)
	return s.WriterTo.WriteTo(w)
}

func (nd *node) startCostly(costs costs, members []Member) *costly {
	m := &costly{tally: newTally(), costs: costs}
	nd.machines[1] = m.tally
	if _, err := nd.host.Start(GroupConfig{ID: 1, Machine: m, Bootstrap: members}); err != nil {
		nd.c.t.Fatal(err)
	}
	return m
}

// withCosts runs f on a group of three costly machines, in simulated time.
func withCosts(t *testing.T, costs costs, f func(t *testing.T, c *cluster, machines []*costly)) {
	synctest.Test(t, func(t *testing.T) {
		c := (&cluster{t: t, sync: true, net: simnet.New(1), modify: func(cfg *Config) { cfg.Timings = usualTimings() }}).begin(3)
		var machines []*costly
		for _, nd := range c.nodes {
			machines = append(machines, nd.startCostly(costs, c.members()))
		}
		f(t, c, machines)
	})
}

func TestCatchingUpDoesNotDependOnHistory(t *testing.T) {
	t.Parallel()
	small := costs{entry: 100 * time.Millisecond}
	large := costs{entry: 100 * time.Millisecond, snapshot: time.Second}
	crash := func(absentFor int) func(*cluster) *node {
		return func(c *cluster) *node {
			nd := c.others(c.leader(1))[0]
			nd.kill()
			c.fill(1, "missed", absentFor)
			nd.open()
			return nd
		}
	}
	join := func(c *cluster) *node {
		nd := c.add()
		if _, err := c.leader(1).group(1).Align(c.t.Context(), c.members()); err != nil {
			c.t.Fatal(err)
		}
		return nd
	}
	for _, tc := range []struct {
		name  string
		costs costs
		start func(*cluster) *node
		most  int64
	}{
		{"new replica", small, join, 15},
		{"new replica of a large state", large, join, 15},
		{"restart after a crash", small, crash(0), 15},
		{"restart after a long absence", small, crash(100), 35},
	} {
		for _, history := range []int{60, 200} {
			t.Run(fmt.Sprint(tc.name, "/", history), func(t *testing.T) {
				withCosts(t, tc.costs, func(t *testing.T, c *cluster, _ []*costly) {
					c.fill(1, "old", history)
					m := tc.start(c).startCostly(tc.costs, nil)
					c.propose(1, "last")
					m.awaitEntry(t, "last")
					if !slices.Equal(m.entries(), c.leader(1).machines[1].entries()) {
						t.Error("the replica's state differs from the leader's")
					}
					if n := m.applied.Load(); n > tc.most {
						t.Errorf("%d of %d entries were replayed, want at most %d", n, len(m.entries()), tc.most)
					}
				})
			})
		}
	}
}

func TestSnapshotsCostLittleBesideTheLog(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		costs costs
		most  int64
	}{
		"cheap entries": {costs{entry: time.Millisecond}, 0},
		"large state":   {costs{entry: 100 * time.Millisecond, snapshot: time.Second}, 3}, // the first, and one for each 10 s
	} {
		t.Run(name, func(t *testing.T) {
			withCosts(t, tc.costs, func(t *testing.T, c *cluster, machines []*costly) {
				c.fill(1, "entry", 300)
				time.Sleep(30 * time.Second) // an idle group adds none
				for _, m := range machines {
					if n := m.snapshots.Load(); n > tc.most {
						t.Errorf("%d snapshots, want at most %d", n, tc.most)
					}
				}
			})
		})
	}
}

func TestShortAbsenceNeedsNoSnapshot(t *testing.T) {
	t.Parallel()
	large := costs{entry: 100 * time.Millisecond, snapshot: time.Second}
	withCosts(t, large, func(t *testing.T, c *cluster, _ []*costly) {
		c.fill(1, "old", 50)
		leader := c.leader(1)
		absent := c.others(leader)[0]
		absent.kill()
		c.fill(1, "missed", 10)
		if err := leader.group(1).Snapshot(t.Context()); err != nil {
			t.Fatal(err)
		}
		absent.open()
		absent.startCostly(large, nil).awaitEntry(t, "missed9")
		if n := leader.host.Counters().Snapshots; n != 0 {
			t.Errorf("%d snapshots were sent", n)
		}
	})
}

package raftgroup

import (
	"bytes"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/transport"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/cluster/versions"
)

// startLedBy starts more groups, and makes one node lead them all.
func (c *cluster) startLedBy(leader *node, ids ...GroupID) {
	for _, id := range ids {
		for _, nd := range c.nodes {
			nd.start(id, c.members())
		}
		leader.group(id).campaign()
		c.propose(id, "first")
	}
	time.Sleep(3 * time.Second)
}

// Idle groups share one heartbeat per follower and beat, send nothing else, and their followers still count as answering.
func TestIdleGroupsShareBeats(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		c.startLedBy(nodes[0], 2, 3, 4)
		before, term := nodes[0].host.Counters(), c.term()
		for range 100 {
			time.Sleep(100 * time.Millisecond)
			if s := nodes[0].group(3).Status(); len(s.Matched) != 2 {
				t.Fatalf("not all followers answer: %+v", s)
			}
		}
		after := nodes[0].host.Counters()
		beats, appends := after.Heartbeats-before.Heartbeats, after.Appends-before.Appends
		if beats < 198 || beats > 202 || appends != 0 || c.term() != term {
			t.Errorf("in 10 s: %d heartbeats, %d appends, %d elections", beats, appends, c.term()-term)
		}
	})
}

// The first entry after a quiet time does not wait for the idle request that precedes it, and followers learn that it is committed.
func TestEntryEndsTheIdleTime(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		for i := range 10 {
			began := time.Now()
			if c.propose(1, "entry"); time.Since(began) > time.Millisecond {
				t.Errorf("entry %d takes %v", i, time.Since(began))
			}
			time.Sleep(2*usualTimings().Commit + time.Millisecond)
			for _, nd := range nodes {
				if applied := len(nd.machines[1].entries()); applied != i+2 {
					t.Fatalf("after entry %d, a replica has applied %d", i, applied)
				}
			}
			time.Sleep(time.Second + 37*time.Millisecond)
		}
	})
}

// A follower that restarts in an idle group learns the commit index, although its log is complete.
func TestRestartInAnIdleGroup(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		if err := nodes[1].group(1).Stop(); err != nil {
			t.Fatal(err)
		}
		g := nodes[1].start(1, nil)
		time.Sleep(2 * time.Second)
		if s := g.Status(); !nodes[1].machines[1].has("first") || s.LeaderCommit != s.LastIndex {
			t.Errorf("%+v", s)
		}
	})
}

// A beat speaks only for the groups that the follower runs and that still hear this leader.
func TestBeatDoesNotKeepALostGroup(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		c.startLedBy(nodes[0], 2)
		if err := nodes[1].group(2).Stop(); err != nil {
			t.Fatal(err)
		}
		time.Sleep(2 * time.Second)
		if s := nodes[0].group(2).Status(); !s.Leading || len(s.Matched) != 1 {
			t.Errorf("with one follower stopped: %+v", s)
		}
		if err := nodes[2].group(2).Stop(); err != nil {
			t.Fatal(err)
		}
		time.Sleep(usualTimings().Lease + 20*time.Millisecond)
		if nodes[0].group(2).State().Leading || !nodes[0].group(1).State().Leading {
			t.Errorf("with both stopped: %+v, and in the other group %+v", nodes[0].group(2).State(), nodes[0].group(1).State())
		}
	})
}

// A leader that steps down has a follower's timeout at once, or it would campaign against its successor.
func TestFormerLeaderWaitsAsAFollower(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		term := c.term()
		if err := nodes[0].group(1).Transfer(t.Context(), nodes[1].id); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if got := nodes[0].group(1).raft.ReloadableConfig().HeartbeatTimeout; got != usualTimings().Heartbeat {
			t.Errorf("the former leader's timeout is %v", got)
		}
		if time.Sleep(3 * time.Second); c.leader(1) != nodes[1] || c.term() != term+1 {
			t.Errorf("%d elections", c.term()-term)
		}
	})
}

// During an upgrade, groups keep their leaders and fail over although one server has no beats.
func TestServerWithoutBeats(t *testing.T) {
	for old := range 3 {
		opened := 0
		simulated(t, 1, func(cfg *Config) {
			if opened == old {
				cfg.Versions = versions.Range{Min: 4, Max: 4}
			}
			opened++
		}, func(t *testing.T, c *cluster, nodes []*node) {
			term := c.term()
			if time.Sleep(5 * time.Second); c.term() != term || len(nodes[0].group(1).Status().Matched) != 2 {
				t.Errorf("server %d is old: %d elections, %+v", old, c.term()-term, nodes[0].group(1).Status())
			}
			c.around(nodes[0], simnet.Line{Break: simnet.Vanish})
			if after := c.nextLeader(1, nodes[0], time.Now()); after >= usualTimings().Heartbeat {
				t.Errorf("server %d is old: another leader after %v", old, after)
			}
		})
	}
}

// The operator is warned of a follower that does not answer, but not of a group that stops.
func TestHeartbeatWarnings(t *testing.T) {
	var log bytes.Buffer
	logger := slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelWarn}))
	simulated(t, 1, func(cfg *Config) { cfg.Logger = logger }, func(t *testing.T, c *cluster, nodes []*node) {
		c.startLedBy(nodes[0], 2)
		if err := nodes[0].group(2).Stop(); err != nil {
			t.Fatal(err)
		}
		if synctest.Wait(); strings.Contains(log.String(), "heartbeat") {
			t.Errorf("after a stop: %s", &log)
		}
		nodes[1].kill()
		time.Sleep(time.Second)
	})
	if text := log.String(); !strings.Contains(text, `msg="failed to heartbeat to"`) || strings.Contains(text, "backoff") {
		t.Errorf("after a follower's death: %s", text)
	}
}

// A beat changes no term: a claim for another one is left to raft's loop.
func TestBeatOfAnotherTerm(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		term, p := c.term(), nodes[0].host.net.Peer(nodes[1].id)
		for _, claimed := range []uint64{term - 1, term, term + 1} {
			got := p.Beat(transport.Claim{Group: 1, Term: claimed}, func() bool { return true }, nil)
			if got.Follows != (claimed == term) || c.term() != term {
				t.Errorf("a claim for term %d in term %d: %+v, and the term is %d", claimed, term, got, c.term())
			}
		}
	})
}

// Neither a beat nor a single group's heartbeat waits for the follower's disk.
func TestHeartbeatsPassASlowWrite(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		nodes[1].syncsTake(time.Second)
		c.propose(1, "slow")
		time.Sleep(10 * time.Millisecond)
		began, to := time.Now(), nodes[1].id
		var single, shared raft.AppendEntriesResponse
		err := errors.Join(
			nodes[0].host.net.Peer(to).Heartbeat(1, c.term(), &single, time.Minute, nil),
			sender{nodes[0].group(1)}.heartbeat(raft.ServerID(to), c.term(), &shared),
		)
		if took := time.Since(began); err != nil || !single.Success || !shared.Success || took > 2*usualTimings().beat() {
			t.Errorf("%+v and %+v after %v: %v", single, shared, took, err)
		}
		nodes[1].syncsTake(0)
		time.Sleep(time.Second)
	})
}

// A log of the same length is not the same log. Only a follower that has accepted the last entry is spared the request.
func TestUnmatchedFollowerIsNotLevel(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, req := nodes[0].group(1), &raft.AppendEntriesRequest{Term: c.term(), PrevLogEntry: 7, LeaderCommitIndex: 5}
		for _, matched := range []uint64{6, 7} {
			g.noteMatched("other", req.Term, matched, time.Now())
			g.noteProgress("other", req.Term, transport.Progress{Follows: true, LastIndex: 7, Commit: 5})
			if level := g.showsLevel("other", req); level != (matched == 7) {
				t.Errorf("matched up to %d: level is %v", matched, level)
			}
		}
	})
}

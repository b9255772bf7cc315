package raftgroup

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/transport"
	"teahouse/pkg/cluster/simnet"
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

// Idle groups share one beat per follower, send little else, and their followers still count as answering.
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
		const raftsOwn = 4 * 2 * 10 // each group's raft sends each follower at most one heartbeat a second
		if beats < 198 || beats > 202+raftsOwn || appends != 0 || c.term() != term {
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
		time.Sleep(usualTimings().Lease + usualTimings().beat()/4)
		if nodes[0].group(2).State().Leading || !nodes[0].group(1).State().Leading {
			t.Errorf("with both stopped: %+v, and in the other group %+v", nodes[0].group(2).State(), nodes[0].group(1).State())
		}
	})
}

// A leader of release 0.10.0 sends an idle follower nothing but beats, as long as their answers show its commit index. So a follower
// stops showing it before raft's own timeout expires.
func TestFollowerAsksForARequestBeforeItsBackstop(t *testing.T) {
	simulated(t, 1, func(cfg *Config) {
		cfg.wrapTransport = func(_ *Group, t raft.Transport) raft.Transport { return withoutHeartbeats{t.(sender)} }
	}, func(t *testing.T, c *cluster, nodes []*node) {
		term := c.term()
		if time.Sleep(5 * usualTimings().Backstop); c.term() != term || !nodes[0].group(1).State().Leading {
			t.Errorf("%d elections; %+v", c.term()-term, nodes[0].group(1).State())
		}
	})
}

type withoutHeartbeats struct{ sender }

func (t withoutHeartbeats) AppendEntries(id raft.ServerID, addr raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if isHeartbeat(req) {
		return nil
	}
	return t.sender.AppendEntries(id, addr, req, resp)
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
		time.Sleep(usualTimings().Backstop / 5)
	})
	if text := log.String(); !strings.Contains(text, `msg="failed to heartbeat to"`) {
		t.Errorf("after a follower's death: %s", text)
	}
}

// A beat changes no term, and only a replica in the claimed term follows.
func TestBeatOfAnotherTerm(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		term, p := c.term(), nodes[0].host.net.Peer(nodes[1].id)
		for _, claimed := range []uint64{term - 1, term, term + 1} {
			got, err := p.Ask(transport.Claim{Group: 1, Term: claimed}, time.Second, nil)
			if err != nil || got.Follows != (claimed == term) || c.term() != term {
				t.Errorf("a claim for term %d in term %d: %+v, and the term is %d", claimed, term, got, c.term())
			}
		}
	})
}

// Beats do not wait for a follower's disk, so a leader whose followers both write slowly stays.
func TestBeatsPassASlowWrite(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		term := c.term()
		for _, nd := range nodes[1:] {
			nd.syncsTake(3 * time.Second)
		}
		_, err := nodes[0].group(1).Propose([]byte("slow")).Wait(t.Context())
		if err != nil || c.term() != term {
			t.Errorf("%d elections: %v", c.term()-term, err)
		}
		for _, nd := range nodes[1:] {
			nd.syncsTake(0)
		}
		time.Sleep(3 * time.Second)
	})
}

// With five voters, the first follower has an entry long before it commits. It must still learn of the commit without another write.
func TestEarlyFollowerLearnsOfTheCommit(t *testing.T) {
	simulatedWith(t, 5, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		for _, nd := range nodes[2:] {
			nd.syncsTake(time.Second)
		}
		c.propose(1, "late")
		for _, nd := range nodes[2:] {
			nd.syncsTake(0)
		}
		if time.Sleep(2*usualTimings().Commit + time.Millisecond); !nodes[1].machines[1].has("late") {
			t.Errorf("%+v", nodes[1].group(1).Status())
		}
	})
}

// Only the current leader gets its leadership confirmed, by Confirm and by raft's VerifyLeader, however recently its followers answered.
func TestConfirm(t *testing.T) {
	for _, voters := range []int{1, 3, 5} {
		simulatedWith(t, voters, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
			g, term := nodes[0].group(1), c.term()
			confirm := func(when string, g *Group, term uint64, want error) {
				t.Helper()
				if err := g.Confirm(t.Context(), term); !errors.Is(err, want) {
					t.Errorf("%d voters, %s: %v, want %v", voters, when, err, want)
				}
			}
			confirm("the leader", g, term, nil)
			confirm("an earlier term", g, term-1, ErrNotLeader)
			if voters == 1 {
				return
			}
			confirm("a follower", nodes[1].group(1), term, ErrNotLeader)
			cut := func(nd *node) { c.net.Between(string(nodes[0].id), string(nd.id), simnet.Line{Break: simnet.Vanish}) }
			for _, nd := range nodes[1 : 1+voters/2] {
				cut(nd)
			}
			began := time.Now()
			if confirm("a bare majority", g, term, nil); g.raft.VerifyLeader().Error() != nil || time.Since(began) > time.Millisecond {
				t.Errorf("%d voters: a bare majority takes %v", voters, time.Since(began))
			}
			cut(nodes[voters-1])
			verified := g.raft.VerifyLeader()
			ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
			defer cancel()
			if err := g.Confirm(ctx, term); !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("%d voters, a caller that gives up: %v", voters, err)
			}
			if confirm("a minority", g, term, ErrNotLeader); verified.Error() == nil {
				t.Errorf("%d voters: a minority verifies its leader", voters)
			}
		})
	}
}

// A leader whose loop waits for the disk does not learn that it has been replaced, but its followers' answers show it.
func TestReplacedLeaderIsNotConfirmed(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, term := nodes[0].group(1), c.term()
		nodes[0].syncsTake(5 * time.Second)
		g.Propose([]byte("stalls"))
		c.nextLeader(1, nodes[0], time.Now())
		synctest.Wait()
		if err := g.Confirm(t.Context(), term); !g.leads(term) || !errors.Is(err, ErrNotLeader) {
			t.Errorf("%+v: %v", g.State(), err)
		}
		nodes[0].syncsTake(0)
	})
}

// An idle request is held for as long as the leadership lasts, and no longer.
func TestIdleRequestEndsWithTheLeadership(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g := nodes[0].group(1)
		last := g.raft.LastIndex()
		var released atomic.Bool
		go func() {
			g.holdIdle(nodes[1].id, &raft.AppendEntriesRequest{Term: g.State().Term, PrevLogEntry: last, LeaderCommitIndex: last})
			released.Store(true)
		}()
		if time.Sleep(time.Second); released.Load() {
			t.Fatal("the request was not held")
		}
		c.around(nodes[0], simnet.Line{Break: simnet.Vanish})
		if time.Sleep(2 * usualTimings().Lease); !released.Load() {
			t.Errorf("the request is still held by a replica in the state %+v", g.State())
		}
	})
}

// The beats of a deposed leader must not hide the death of its successor.
func TestBeatOfAnEarlierTermIsNoSignOfLife(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		term := c.term()
		nodes[0].vanish()
		for range 20 {
			for _, nd := range nodes[1:] {
				nd.host.onClaim(transport.Claim{Group: 1, Term: term - 1})
			}
			time.Sleep(usualTimings().Heartbeat / 5)
		}
		if !nodes[1].group(1).State().Leading && !nodes[2].group(1).State().Leading {
			t.Error("no follower has taken over")
		}
	})
}

func TestBeatsConcernOnlyMembersThatRun(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, claim := nodes[0].group(1), transport.Claim{Group: 1, Term: c.term()}
		if claims := nodes[0].host.claims("stranger"); len(claims) > 0 {
			t.Errorf("a server that is no member is sent %v", claims)
		}
		nodes[0].host.onProgress(nodes[1].id, transport.Claim{Group: 2}, transport.Progress{Follows: true}) // of a group that has stopped
		for _, nd := range nodes[1:] {
			changed := nd.group(1).changed.next()
			nd.group(1).halt("test")
			select {
			case <-changed:
			default:
				t.Error("a halt wakes nobody who waits for a change")
			}
			w := watched{nd.group(1)}
			_, voting := w.Voters()
			_, err := w.Position(time.Second)
			if p := nd.host.onClaim(claim); p.Follows || voting || !errors.Is(err, errNoVote) {
				t.Errorf("a halted replica answers %+v and %v, and voting = %t", p, err, voting)
			}
		}
		if err := g.Confirm(t.Context(), claim.Term); !errors.Is(err, ErrNotLeader) {
			t.Errorf("with halted followers: %v", err)
		}
		nodes[0].vanish()
		ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		defer cancel()
		if err := g.Confirm(ctx, claim.Term); !errors.Is(err, ErrNotLeader) {
			t.Errorf("with a closed transport: %v", err)
		}
	})
}

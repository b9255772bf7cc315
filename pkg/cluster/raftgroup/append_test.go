package raftgroup

import (
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/raftgroup/transport"
	"teahouse/pkg/cluster/simnet"
)

// These tests make requests in raft's place, and look at what the leader sends and what it remembers.

// inBackground starts f. The result waits until all goroutines are blocked, and reports whether f has returned.
func inBackground(f func()) (returned func() bool) {
	var done atomic.Bool
	go func() {
		f()
		done.Store(true)
	}()
	return func() bool {
		synctest.Wait()
		return done.Load()
	}
}

// nextRequest returns a request with entries that would follow this leader's log.
func (g *Group) nextRequest(types ...raft.LogType) *raft.AppendEntriesRequest {
	term, last := g.State().Term, g.raft.LastIndex()
	req := &raft.AppendEntriesRequest{Term: term, PrevLogEntry: last, PrevLogTerm: term, LeaderCommitIndex: last}
	for _, kind := range types {
		req.Entries = append(req.Entries, &raft.Log{Index: transport.End(req) + 1, Term: term, Type: kind})
	}
	return req
}

func TestHeartbeatHasOnlyATerm(t *testing.T) {
	for i, req := range []raft.AppendEntriesRequest{{Term: 1}, {PrevLogEntry: 1}, {PrevLogTerm: 1}, {LeaderCommitIndex: 1}, {Entries: make([]*raft.Log, 1)}} {
		if isHeartbeat(&req) != (i == 0) {
			t.Errorf("%+v", req)
		}
	}
}

func TestAcknowledgedEntriesAreNotSentAgain(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		const size = 1000
		g, to := nodes[0].group(1), nodes[1].id
		req := g.nextRequest(raft.LogCommand, raft.LogCommand)
		req.Entries[0].Data = []byte(strings.Repeat("x", size))
		c.propose(1, string(req.Entries[0].Data))
		time.Sleep(time.Millisecond)
		for entries, appends := range []uint64{0, 1} {
			part, before := *req, nodes[0].host.Counters()
			part.Entries = req.Entries[:1+entries]
			var resp raft.AppendEntriesResponse
			err := sender{g}.AppendEntries(raft.ServerID(to), "", &part, &resp)
			after := nodes[0].host.Counters()
			if err != nil || !resp.Success || string(resp.ID) != string(to) || after.Appends-before.Appends != appends || after.SentBytes-before.SentBytes >= size {
				t.Errorf("%d entries: %+v, %v, counters from %+v to %+v", 1+entries, resp, err, before, after)
			}
		}
	})
}

func TestWhatIsSentAhead(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, before := nodes[0].group(1), nodes[0].host.Counters().Ahead
		req := g.nextRequest(raft.LogCommand, raft.LogNoop)
		if early := g.sendAhead(req.Entries); len(early) > 0 {
			t.Errorf("raft's own entry is sent to %d followers", len(early))
		}
		if early := g.sendAhead(g.nextRequest(raft.LogCommand, raft.LogCommand).Entries[1:]); len(early) > 0 {
			t.Errorf("an entry is sent to %d followers that lack the one before", len(early))
		}
		nodes[1].syncsTake(10 * time.Millisecond)
		early := g.sendAhead(req.Entries[:1])
		for _, request := range early {
			request.Flush()
		}
		earlier := &raft.AppendEntriesRequest{Term: req.Term, PrevLogEntry: req.PrevLogEntry - 1}
		if !inBackground(func() { g.awaitEarly(nodes[1].id, earlier) })() {
			t.Error("a request for acknowledged entries waits for an early append")
		}
		if time.Sleep(time.Millisecond); !nodes[1].group(1).following.Load() {
			t.Error("the follower's write does not count as a follower's")
		}
		if m := g.awaitEarly(nodes[1].id, req); len(early) != 2 || m.index != req.PrevLogEntry+1 || nodes[0].host.Counters().Ahead != before+2 {
			t.Errorf("%d early appends, of which %d are counted: %+v", len(early), nodes[0].host.Counters().Ahead-before, m)
		}
		nodes[1].syncsTake(0)
	})
}

func TestOnlyARequestWithoutNewsIsHeld(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, to := nodes[0].group(1), nodes[1].id
		term, last := c.term(), g.raft.LastIndex()
		hold := func(prev, commit uint64) (released func() bool) {
			g.noteProgress(to, term, transport.Progress{Follows: true, LastIndex: prev, Commit: commit})
			return inBackground(func() {
				g.holdIdle(to, &raft.AppendEntriesRequest{Term: term, PrevLogEntry: prev, LeaderCommitIndex: commit})
			})
		}
		if !hold(last, last-1)() {
			t.Error("a request is held although the commit index may advance")
		}
		if !hold(last+1, last+1)() {
			t.Error("a request is held although the follower has not acknowledged its log")
		}
		for _, news := range []func(){
			func() { g.noteProgress(to, term, transport.Progress{Follows: true, LastIndex: last}) },
			func() { g.noteWriting(g.nextRequest(raft.LogNoop).Entries) },
		} {
			released := hold(last, last)
			if released() {
				t.Error("an idle request is not held")
			}
			if news(); !released() {
				t.Error("a request is still held after news")
			}
		}
	})
}

func TestWhatALeaderKnowsOfAFollower(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, to := nodes[0].group(1), nodes[1].id
		term, last := c.term(), g.raft.LastIndex()
		answer := func(id ServerID, term, index uint64, success bool) {
			g.noteAnswer(id, &raft.AppendEntriesRequest{Term: term, PrevLogEntry: index}, raft.AppendEntriesResponse{Term: term, Success: success}, time.Time{})
		}
		known := g.matchOf(to, term)
		answer(to, term-1, last+5, true)
		answer(to, term+1, last+5, false)
		g.noteProgress(to, term-1, transport.Progress{LastIndex: 99})
		if now := g.matchOf(to, term); now.index != last || now.progress != known.progress || !now.answer.Success {
			t.Errorf("answers of other terms change %+v to %+v", known, now)
		}

		const newcomer = "newcomer"
		level := transport.Progress{Follows: true, LastIndex: last}
		answer(newcomer, term, last, false)
		g.noteProgress(newcomer, term, level)
		g.mu.Lock()
		_, matched := g.matched[newcomer]
		g.mu.Unlock()
		if matched {
			t.Error("a follower that has accepted nothing has a matching log")
		}
		for _, index := range []uint64{last - 1, last} {
			answer(newcomer, term, index, true)
			if g.noteProgress(newcomer, term, level); g.matchOf(newcomer, term).sent.IsZero() != (index < last) {
				t.Errorf("a beat shows %d entries, of which %d are acknowledged: %+v", last, index, g.matchOf(newcomer, term))
			}
		}
		if answer(to, term, last, false); g.matchOf(to, term).answer.Success {
			t.Error("an answer is kept for reuse after the follower has refused a request")
		}
	})
}

// A later leader may cut a follower's log. Only a shorter log in the same term is an alarm.
func TestShorterLogInALaterTermIsNotRewound(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, follower := nodes[0].group(1), nodes[1].group(1)
		req := g.nextRequest()
		req.PrevLogEntry += 5
		if resp, err := g.replicate(nodes[1].id, req); err != nil || resp.Success {
			t.Errorf("a follower that is behind: %+v, %v", resp, err)
		}
		g.noteAnswer(nodes[1].id, req, raft.AppendEntriesResponse{Term: req.Term, Success: true}, time.Now())
		follower.deliver(raft.RPC{Command: follower.endTerm(req.Term)})
		if resp, err := g.replicate(nodes[1].id, req); err != nil || resp.Term != req.Term+1 {
			t.Errorf("a follower in a later term: %+v, %v", resp, err)
		}
	})
}

// The leader keeps no entries for a follower that fails, and does not rely on it for a quorum.
func TestFailingFollower(t *testing.T) {
	for name, fail := range map[string]func(*node){"stopped": func(nd *node) { _ = nd.group(1).Stop() }, "dead": (*node).kill} {
		simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
			g := nodes[0].group(1)
			if needed := g.trailing.needed(); len(needed) != 2 || g.deferral.suspended() {
				t.Errorf("entries are kept from %v, and deferral is suspended = %t", needed, g.deferral.suspended())
			}
			fail(nodes[1])
			time.Sleep(time.Millisecond)
			req := g.nextRequest(raft.LogCommand)
			go func() {
				_ = sender{g}.AppendEntries(raft.ServerID(nodes[1].id), "", req, new(raft.AppendEntriesResponse))
			}()
			time.Sleep(time.Millisecond)
			if needed := g.trailing.needed(); len(needed) != 1 || !g.deferral.suspended() {
				t.Errorf("%s: entries are kept from %v, and deferral is suspended = %t", name, needed, g.deferral.suspended())
			}
		})
	}
}

// A process that does not understand an entry would refuse it again, so raft hears of the refusal only after a new connection.
func TestFinalRefusalWaitsForANewConnection(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, req := nodes[0].group(1), nodes[0].group(1).nextRequest(raft.LogCommand)
		req.Entries[0].Extensions = raftstore.Extensions(nodes[1].host.cfg.Levels.Max + 1)
		returned := inBackground(func() {
			if _, err := g.replicate(nodes[1].id, req); !errors.As(err, new(transport.Final)) {
				t.Error(err)
			}
		})
		if time.Sleep(time.Second); returned() {
			t.Error("raft may repeat the request at once")
		}
		nodes[1].host.net.Cut(nodes[0].id)
		if time.Sleep(time.Second); !returned() {
			t.Error("the request still waits")
		}
	})
}

func TestRequestWaitsOnlyForAMemberAndInItsTerm(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, term := nodes[0].group(1), c.term()
		c.around(nodes[1], simnet.Line{Break: simnet.Reset})
		time.Sleep(time.Second)
		for to, term := range map[ServerID]uint64{"stranger": term, nodes[1].id: term - 1} {
			if !inBackground(func() { _ = g.awaitPeer(to, term, nil) })() {
				t.Errorf("a request of term %d waits for %s", term, to)
			}
		}
	})
}

func TestHeldRequestIsExtendedInACopyUpToTheLimit(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g := nodes[0].group(1)
		held, shared := g.nextRequest(), make([]*raft.Log, transport.MaxAppend)
		held.Entries = shared[:0]
		c.fill(1, "later", transport.MaxAppend+1)
		if req := g.extended(held); len(req.Entries) != transport.MaxAppend || slices.ContainsFunc(shared, func(e *raft.Log) bool { return e != nil }) {
			t.Errorf("%d entries, and raft's request has the spare capacity %v", len(req.Entries), shared[0])
		}
	})
}

// Raft's goroutines run before Start has set up the rest of the group.
func TestRaftsFirstCallsWaitForTheStart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var wrote, sent func() bool
		c := newSimulated(t, 1, false, func(cfg *Config) {
			cfg.wrapTransport = func(g *Group, inner raft.Transport) raft.Transport {
				wrote = inBackground(func() { _ = convoyLog{g.trailing}.StoreLogs(nil) })
				sent = inBackground(func() {
					_ = inner.AppendEntries("stranger", "", new(raft.AppendEntriesRequest), new(raft.AppendEntriesResponse))
				})
				if wrote() || sent() {
					t.Errorf("before the start: wrote = %t, sent = %t", wrote(), sent())
				}
				return inner
			}
		})
		if c.nodes[0].start(1, c.members()); !wrote() || !sent() {
			t.Errorf("after the start: wrote = %t, sent = %t", wrote(), sent())
		}
	})
}

func TestConfigIndexSurvivesASnapshot(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g := nodes[1].group(1)
		if err := errors.Join(g.Snapshot(t.Context()), g.Stop()); err != nil {
			t.Fatal(err)
		}
		if before, after := g.Status().Config, nodes[1].start(1, nil).Status().Config; before != 1 || after != 1 {
			t.Errorf("the configuration has the index %d, and %d after a restart", before, after)
		}
	})
}

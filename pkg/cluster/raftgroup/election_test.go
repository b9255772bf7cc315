package raftgroup

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/simnet"
)

// A leader without a majority fails its proposals after the lease, and raises its term only once, so it deposes nobody when it returns.
func TestIsolatedLeaderStepsDown(t *testing.T) {
	for _, voters := range []int{2, 3, 4, 5} {
		simulatedWith(t, voters, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
			g, term, lease := nodes[0].group(1), c.term(), usualTimings().Lease
			cut := func(nd *node) { c.net.Between(string(nodes[0].id), string(nd.id), simnet.Line{Break: simnet.Vanish}) }
			spare := (voters - 1) / 2
			for _, nd := range nodes[1 : 1+spare] {
				cut(nd)
			}
			if time.Sleep(2 * lease); !g.leads(term) {
				t.Fatalf("%d voters: a bare majority has lost its leader", voters)
			}
			for _, nd := range nodes[1:] {
				cut(nd)
			}
			began := time.Now()
			_, err := g.Propose([]byte("held")).Wait(t.Context())
			if held := time.Since(began); !errors.Is(err, ErrUnknown) || held < lease*3/4 || held > lease*11/10 {
				t.Errorf("%d voters: after %v: %v", voters, held, err)
			}
			if time.Sleep(3 * usualTimings().Backstop); g.State() != (State{Term: term + 1}) {
				t.Errorf("%d voters: %+v, after term %d", voters, g.State(), term)
			}
			c.net.Mend()
			if c.propose(1, "after"); voters > 2 && c.term() != term+1 {
				t.Errorf("%d voters: %d elections", voters, c.term()-term)
			}
		})
	}
}

// One voter is dead, and the leader can answer but not dial. After it has stepped down, its vote elects the third.
func TestFormerLeaderVotes(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		nodes[2].vanish()
		c.mu.Lock()
		delete(c.addrs, nodes[1].id)
		c.mu.Unlock()
		nodes[0].host.net.Cut(nodes[1].id)
		if after := c.nextLeader(1, nodes[0], time.Now()); after > usualTimings().Backstop/2 {
			t.Errorf("a leader after %v", after)
		}
	})
}

// A follower stops naming a leader that it does not hear, and names it again as soon as it does.
func TestSilentLeaderIsNotNamed(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, before := nodes[1].group(1), nodes[1].group(1).State()
		changed := g.changed.next()
		c.around(nodes[1], simnet.Line{Break: simnet.Vanish})
		began := time.Now()
		if <-changed; g.State().Leader != "" || time.Since(began) > 2*usualTimings().Heartbeat+usualTimings().beat() {
			t.Errorf("after %v: %+v", time.Since(began), g.State())
		}
		changed = g.changed.next()
		c.net.Mend()
		if <-changed; g.State() != before {
			t.Errorf("%+v, and before %+v", g.State(), before)
		}
	})
}

// Voters that start without a leader elect one long before raft's timeout, also if they start one by one.
func TestFirstElection(t *testing.T) {
	for _, apart := range []time.Duration{0, 300 * time.Millisecond, 3 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			c := newSimulated(t, 3, false, nil)
			c.nodes[0].start(1, c.members())
			time.Sleep(apart)
			c.nodes[1].start(1, c.members())
			began := time.Now()
			if c.leader(1); time.Since(began) > 2*usualTimings().Election || c.nodes[0].group(1).State().Term != 2 {
				t.Errorf("%v apart: %+v after %v", apart, c.nodes[0].group(1).State(), time.Since(began))
			}
		})
	}
}

// The two survivors campaign at the same moment, and each votes for itself. Raft alone would try again only after its own timeout.
func TestSplitVote(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		c.around(nodes[0], simnet.Line{Break: simnet.Vanish})
		c.net.Between(string(nodes[1].id), string(nodes[2].id), simnet.Line{Delay: time.Millisecond})
		began := time.Now()
		nodes[1].group(1).campaign()
		nodes[2].group(1).campaign()
		if after := c.nextLeader(1, nodes[0], began); after < usualTimings().Election || after > 2*usualTimings().Election {
			t.Errorf("a leader after %v", after)
		}
	})
}

// A candidate that has lost to another in the same term stays one for raft, but still takes the leadership when it is offered.
func TestTransferToAFormerCandidate(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		c.around(nodes[2], simnet.Line{Delay: 5 * time.Millisecond})
		nodes[1].group(1).campaign()
		nodes[2].group(1).campaign()
		time.Sleep(100 * time.Millisecond)
		if err := nodes[1].group(1).Transfer(t.Context(), nodes[2].id); err != nil {
			t.Error(err)
		}
	})
}

// An election that takes longer than Timings.Election is not interrupted for ever.
func TestElectionOnSlowDisks(t *testing.T) {
	for _, sync := range []time.Duration{100 * time.Millisecond, 220 * time.Millisecond, 700 * time.Millisecond} {
		simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
			for _, nd := range nodes[1:] {
				nd.syncsTake(sync)
			}
			nodes[0].vanish()
			if after := c.nextLeader(1, nodes[0], time.Now()); after > 20*sync {
				t.Errorf("with syncs of %v, a leader after %v", sync, after)
			}
			c.heal()
			time.Sleep(time.Second)
		})
	}
}

// A transfer waits for the proposals that the leader has accepted, so its target wins the first election and none of them is lost.
func TestTransferUnderLoad(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, term := nodes[0].group(1), c.term()
		nodes[0].syncsTake(10 * time.Millisecond)
		g.Propose([]byte("written"))
		time.Sleep(5 * time.Millisecond)
		g.Propose([]byte("queued"))
		moved := make(chan error)
		go func() { moved <- g.Transfer(t.Context(), nodes[1].id) }()
		synctest.Wait()
		_, refused := g.Propose([]byte("refused")).Wait(t.Context())
		_, unchanged := g.Align(t.Context(), c.members())
		for _, err := range []error{refused, unchanged, g.Transfer(t.Context(), nodes[2].id)} {
			if !errors.Is(err, ErrBusy) {
				t.Errorf("during a transfer: %v", err)
			}
		}
		if err := <-moved; err != nil || c.term() != term+1 {
			t.Fatalf("%d elections: %v", c.term()-term, err)
		}
		nodes[0].syncsTake(0)
		if c.propose(1, "after"); !nodes[1].machines[1].has("queued") {
			t.Error("an accepted proposal is lost")
		}
		if _, err := g.Align(t.Context(), c.members()); !errors.Is(err, ErrNotLeader) {
			t.Errorf("a change of members after the transfer: %v", err)
		}
	})
}

// A transfer to a voter that does not answer blocks proposals for one Timings.Election, not for raft's election timeout.
func TestFailedTransferEndsSoon(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		c.around(nodes[1], simnet.Line{Break: simnet.Vanish})
		g, began := nodes[0].group(1), time.Now()
		if err := g.Transfer(t.Context(), nodes[1].id); !errors.Is(err, ErrBusy) || time.Since(began) > usualTimings().Election {
			t.Errorf("after %v: %v", time.Since(began), err)
		}
		if _, err := g.Propose([]byte("after")).Wait(t.Context()); err != nil {
			t.Error(err)
		}
	})
}

// The store keeps the higher term, and the replica halts instead of voting again in a term that it has left.
func TestLowerTermHaltsTheReplica(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, higher := nodes[1].group(1), c.term()+5
		if err := g.log.RaiseTerm(higher); err != nil { // behind raft's back, so that its next term is lower than the stored one
			t.Fatal(err)
		}
		if err := nodes[0].group(1).Transfer(t.Context(), nodes[2].id); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		stored, err := g.log.GetUint64([]byte("CurrentTerm"))
		if why := g.Status().Halted; err != nil || stored != higher || !strings.Contains(why, raftstore.ErrLowerTerm.Error()) {
			t.Errorf("term %d is stored (%v), and the replica is halted by %q", stored, err, why)
		}
		if _, err := nodes[2].group(1).Propose([]byte("the others go on")).Wait(t.Context()); err != nil {
			t.Error(err)
		}
	})
}

func TestOnlyVoterLeadsAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newSimulated(t, 1, false, nil)
		g := c.nodes[0].start(1, c.members())
		if time.Sleep(usualTimings().beat() / 2); !g.State().Leading {
			t.Errorf("%+v", g.State())
		}
		conf, want := g.raft.ReloadableConfig(), usualTimings()
		if conf.HeartbeatTimeout != want.Backstop || conf.ElectionTimeout != want.Backstop || conf.SnapshotInterval != want.Snapshot {
			t.Errorf("raft runs with %+v", conf)
		}
		c.nodes[0].close()
		if err := g.log.RaiseTerm(99); err == nil {
			t.Error("a closed store has raised its term")
		}
	})
}

func TestTransferOnlyToAVoter(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		learner := c.add()
		learner.start(1, nil)
		c.step(1, Change{Kind: AddMember, Server: learner.id})
		for _, id := range []ServerID{learner.id, "stranger"} {
			if err := nodes[0].group(1).Transfer(t.Context(), id); !errors.Is(err, ErrNotMember) {
				t.Errorf("to %s: %v", id, err)
			}
		}
	})
}

// The voter's refusal arrives after a third server has taken over. ErrBusy would tell the caller to try again here.
func TestTransferOvertakenByAnElection(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		c.around(nodes[1], simnet.Line{Delay: 50 * time.Millisecond})
		if err := nodes[1].group(1).Stop(); err != nil {
			t.Fatal(err)
		}
		time.AfterFunc(10*time.Millisecond, nodes[2].group(1).campaign)
		err := nodes[0].group(1).Transfer(t.Context(), nodes[1].id)
		if err == nil || !strings.Contains(err.Error(), string(nodes[2].id)+" leads") {
			t.Error(err)
		}
	})
}

// A transfer waits for a change of members, and tells the voter to campaign only if this replica still leads then.
func TestTransferWaitsForAChangeOfMembers(t *testing.T) {
	for _, deposed := range []bool{false, true} {
		simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
			g, term := nodes[0].group(1), c.term()
			c.around(nodes[1], simnet.Line{Delay: 5 * time.Millisecond})
			g.stepping.Store(true)
			moved := make(chan error, 1)
			go func() { moved <- g.Transfer(t.Context(), nodes[1].id) }()
			if time.Sleep(50 * time.Millisecond); c.term() != term || !g.deferral.suspended() {
				t.Errorf("%d elections, and deferral is suspended = %t", c.term()-term, g.deferral.suspended())
			}
			if deposed {
				watched{g}.StepDown(term)
				synctest.Wait()
			}
			g.stepping.Store(false)
			if time.Sleep(100 * time.Millisecond); nodes[1].group(1).State().Leading == deposed {
				t.Errorf("deposed = %t: %+v", deposed, nodes[1].group(1).State())
			}
			if err := <-moved; !deposed && err != nil {
				t.Error(err)
			}
		})
	}
}

// Answers to appends count for the lease as beats do, unless they come from a later term.
func TestAnswersToAppendsKeepALeader(t *testing.T) {
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		g, req := nodes[0].group(1), nodes[0].group(1).nextRequest()
		c.around(nodes[0], simnet.Line{Break: simnet.Vanish})
		for _, term := range []uint64{req.Term, req.Term + 1} {
			for range 10 {
				g.noteAnswer(nodes[1].id, req, raft.AppendEntriesResponse{Term: term}, time.Now())
				time.Sleep(usualTimings().Lease / 5)
			}
			if g.leads(req.Term) != (term == req.Term) {
				t.Errorf("after answers in term %d: %+v", term, g.State())
			}
		}
	})
}

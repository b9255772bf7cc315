package raftgroup

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/simnet"
)

var contractSeeds = flag.Uint64("contract-seeds", 3, "how many seeds TestTransportKeepsItsContract runs for each number of voters")

// checker stands between every raft of a cluster and its transport. On a follower it records raft's answers. On a leader it checks
// that the transport has left the request alone, and that each success is one of those answers and covers the whole request.
type checker struct {
	t *testing.T

	mu      sync.Mutex
	answers map[route][]given
	seen    map[string]int // how often each kind of success has been checked
}

// route is a leader's term and one of its followers.
type route struct {
	term     uint64
	from, to string
}

// given is a success that a follower's raft has given.
type given struct {
	heartbeat bool
	prev, end uint64
	lastLog   uint64
}

type checked struct {
	sender
	c    *checker
	rpcs chan raft.RPC
}

func (c *checker) wrap(g *Group, inner raft.Transport) raft.Transport {
	t := checked{inner.(sender), c, make(chan raft.RPC)}
	go t.relay()
	if err := raft.ValidateConfig(g.raftConfig()); err != nil {
		c.t.Error(err)
	}
	return t
}

func (t checked) Consumer() <-chan raft.RPC { return t.rpcs }

// relay passes the transport's requests to raft, and records the answers on their way back.
func (t checked) relay() {
	for {
		var rpc raft.RPC
		select {
		case rpc = <-t.sender.Consumer():
		case <-t.g.done:
			return
		}
		back, answer := rpc.RespChan, make(chan raft.RPCResponse, 1)
		rpc.RespChan = answer
		select {
		case t.rpcs <- rpc:
		case <-t.g.done:
			return
		}
		select {
		case a := <-answer:
			t.record(rpc.Command, a)
			back <- a
		case <-t.g.done:
			return
		}
	}
}

func (t checked) record(command any, a raft.RPCResponse) {
	req, is := command.(*raft.AppendEntriesRequest)
	if !is || !a.Response.(*raft.AppendEntriesResponse).Success {
		return
	}
	t.c.mu.Lock()
	defer t.c.mu.Unlock()
	r, end := route{req.Term, string(req.ID), string(t.g.host.self)}, req.PrevLogEntry+uint64(len(req.Entries))
	t.c.answers[r] = append(t.c.answers[r], given{isHeartbeat(req), req.PrevLogEntry, end, a.Response.(*raft.AppendEntriesResponse).LastLog})
}

func (t checked) AppendEntries(to raft.ServerID, addr raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	asked, r := *req, route{req.Term, string(t.g.host.self), string(to)}
	asked.Entries = slices.Clone(req.Entries)
	t.c.mu.Lock()
	before := len(t.c.answers[r])
	t.c.mu.Unlock()
	err := t.sender.AppendEntries(to, addr, req, resp)
	if !reflect.DeepEqual(*req, asked) {
		t.c.t.Errorf("the transport has changed a request: %d entries and commit index %d became %d and %d",
			len(asked.Entries), asked.LeaderCommitIndex, len(req.Entries), req.LeaderCommitIndex)
	}
	if err == nil && resp.Success {
		t.c.check(r, &asked, resp, before)
	}
	return err
}

// check finds the follower's answer that raft has been given. before is the number of answers that preceded the request. One of those
// can serve only if it acknowledged entries that raft did not know the follower to have.
func (c *checker) check(r route, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse, before int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	end := req.PrevLogEntry + uint64(len(req.Entries))
	for i, a := range slices.Backward(c.answers[r]) {
		covers := a.heartbeat == isHeartbeat(req) && a.end >= end && (i >= before || a.end > req.PrevLogEntry)
		if !covers || a.lastLog != resp.LastLog || resp.Term != req.Term {
			continue
		}
		switch {
		case a.heartbeat:
			c.seen["heartbeat"]++
		case len(req.Entries) == 0:
			c.seen["empty"]++
		case a.prev > req.PrevLogEntry:
			c.seen["in parts"]++
		case a.end > end:
			c.seen["with later entries"]++
		case i < before:
			c.seen["early"]++
		}
		return
	}
	c.t.Errorf("raft got a success that no follower gave: %+v for entries %d to %d on %+v", *resp, req.PrevLogEntry+1, end, r)
}

// Under pauses, packet loss, partitions, restarts and transfers, raft gets only its followers' own answers, no term falls, and no
// acknowledged entry is lost. Each cluster has a leader again soon after its last fault.
func TestTransportKeepsItsContract(t *testing.T) {
	t.Parallel()
	seen := make(map[string]int)
	for _, voters := range []int{3, 5} {
		for seed := range *contractSeeds {
			check := &checker{answers: make(map[route][]given), seen: seen}
			simulatedWith(t, voters, seed, func(cfg *Config) {
				check.t, cfg.wrapTransport, cfg.CommitInterval = t, check.wrap, DefaultCommitInterval
			}, func(t *testing.T, c *cluster, _ []*node) {
				acknowledged := c.torment(rand.New(rand.NewPCG(seed, uint64(voters))))
				healed := time.Now()
				if c.propose(1, "last"); time.Since(healed) > usualTimings().Backstop/2 {
					t.Errorf("%d voters, seed %d: no leader for %v", voters, seed, time.Since(healed))
				}
				for _, nd := range c.nodes {
					nd.machines[1].awaitEntry(t, "last")
					if i := slices.IndexFunc(acknowledged, func(s string) bool { return !nd.machines[1].has(s) }); i >= 0 {
						t.Errorf("%d voters, seed %d: acknowledged entry %.12s is lost", voters, seed, acknowledged[i])
					}
					if !slices.Equal(nd.machines[1].entries(), c.nodes[0].machines[1].entries()) {
						t.Errorf("%d voters, seed %d: replicas differ", voters, seed)
					}
				}
			})
		}
	}
	if len(seen) != 5 {
		t.Errorf("not every kind of answer was checked: %v", seen)
	}
}

// torment causes a series of random faults under a random load, ends them, and returns the entries that were acknowledged.
func (c *cluster) torment(dice *rand.Rand) (acknowledged []string) {
	upTo := func(d time.Duration) time.Duration { return time.Duration(dice.Int64N(int64(d))) }
	proposals, terms := make(map[string]*Future), make(map[*node]uint64)
	var transfers sync.WaitGroup
	for range 14 {
		nd, other := c.nodes[dice.IntN(len(c.nodes))], c.nodes[dice.IntN(len(c.nodes))]
		switch dice.IntN(9) {
		case 0: // to its peers, a process that pauses is one whose messages are late
			c.around(nd, simnet.Line{Delay: upTo(1500 * time.Millisecond)})
		case 1:
			nd.syncsTake(upTo(600 * time.Millisecond))
		case 2:
			c.around(nd, simnet.Line{Loss: 0.3})
		case 3:
			c.around(nd, simnet.Line{Break: simnet.Vanish})
			c.around(other, simnet.Line{Break: simnet.Reset})
		case 4:
			c.net.Set(string(nd.id), string(other.id), simnet.Line{Break: simnet.Vanish})
		case 5:
			c.powerCut(nd)
			c.around(nd, simnet.Line{})
			nd.open()
			nd.start(1, nil)
		case 6:
			for _, from := range c.nodes {
				g, to := from.group(1), nd.id
				transfers.Go(func() { _ = g.Transfer(context.Background(), to) })
			}
		}
		pause, size := []time.Duration{3, 20, 700}[dice.IntN(3)]*time.Millisecond, []int{0, 0, 3000}[dice.IntN(3)]
		for end := time.Now().Add(upTo(2 * time.Second)); time.Now().Before(end); time.Sleep(pause) {
			for _, nd := range c.nodes {
				s := nd.group(1).State()
				if s.Term < terms[nd] {
					c.t.Errorf("a term falls from %d to %d", terms[nd], s.Term)
				}
				if terms[nd] = s.Term; !s.Leading {
					continue
				}
				for id := range uint64(busySources) {
					nd.host.Pacer().Note(1, id, time.Now())
				}
				entry := fmt.Sprint(len(proposals), " ", strings.Repeat("x", size))
				proposals[entry] = nd.group(1).Propose([]byte(entry))
			}
		}
		if dice.IntN(3) > 0 {
			c.heal()
		}
	}
	c.heal()
	transfers.Wait()
	for entry, f := range proposals {
		if f.resolved.Load() {
			if _, _, _, err := f.Result(); err == nil {
				acknowledged = append(acknowledged, entry)
			}
		}
	}
	return acknowledged
}

func (c *cluster) heal() {
	c.net.Mend()
	for _, nd := range c.nodes {
		nd.syncsTake(0)
	}
}

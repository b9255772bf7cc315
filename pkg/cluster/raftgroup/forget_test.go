package raftgroup

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"

	"github.com/hashicorp/raft"
)

// step retries a membership change on the current leader until it succeeds.
func (c *cluster) step(id GroupID, change Change) {
	c.t.Helper()
	deadline := time.Now().Add(testTimeout)
	for {
		g := c.leader(id).group(id)
		err := g.applyChange(change, g.Status().Config)
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			c.t.Fatalf("%v: %v", change, err)
		}
	}
}

// reach probes a peer with harmless pre-votes until it answers. After a restart that takes a while, because failed dials back off.
func reach(t *testing.T, from, to *node, id GroupID) *transport.Peer {
	t.Helper()
	peer := from.host.net.Peer(to.id)
	until(t, "an answer", func() bool {
		return peer.PreVote(uint32(id), new(raft.RequestPreVoteRequest), new(raft.RequestPreVoteResponse), testTimeout, nil) == nil
	})
	return peer
}

// elect makes another server ask for a vote, with the newest log that there can be, and reports whether it gets it.
func elect(t *testing.T, from, to *node, id GroupID, term uint64) bool {
	t.Helper()
	var vote raft.RequestVoteResponse
	var preVote raft.RequestPreVoteResponse
	peer := reach(t, from, to, id)
	if err := peer.PreVote(uint32(id), &raft.RequestPreVoteRequest{Term: term, LastLogIndex: 1 << 40, LastLogTerm: term}, &preVote, testTimeout, nil); err != nil {
		t.Fatal(err)
	}
	if err := peer.Vote(uint32(id), &raft.RequestVoteRequest{Term: term, LastLogIndex: 1 << 40, LastLogTerm: term, LeadershipTransfer: true}, &vote, testTimeout, nil); err != nil {
		t.Fatal(err)
	}
	if preVote.Granted && !vote.Granted {
		t.Errorf("a pre-vote, and no vote in term %d", term)
	}
	return vote.Granted
}

// TestForget: a server that has deleted its replica votes for nobody until it has caught up, also after a
// restart, and is a full member afterwards. Its other groups notice nothing.
func TestForget(t *testing.T) { synctest.Test(t, testForget) }

func testForget(t *testing.T) {
	c := newSimulated(t, 4, false, func(cfg *Config) {
		cfg.Rewound = func(id ServerID) { t.Errorf("%s is said to have lost entries", id) }
	})
	c.startAll(1, 2)
	c.fill(1, "before", 20)
	c.fill(2, "other", 5)
	leader := c.leader(1)
	gone := c.nodes[slices.IndexFunc(c.nodes, func(nd *node) bool { return nd != leader })]
	gone.machines[1].await(t, 20)
	if err := gone.group(1).Snapshot(t.Context()); err != nil {
		t.Fatal(err)
	}
	last, term := gone.group(1).Status().LastIndex, gone.group(1).State().Term
	c.step(1, Change{Kind: DropMember, Server: gone.id})
	if err := gone.host.Forget(1); err != nil {
		t.Fatal(err)
	}
	empty := func() {
		t.Helper()
		disk := gone.host.cfg.Disk
		if ids := disk.Groups(); !slices.Equal(ids, []GroupID{2}) || !disk.Used() {
			t.Errorf("the disk has the groups %v", ids)
		}
		if _, err := os.Stat(filepath.Join(gone.dir, "snap", "1")); !errors.Is(err, os.ErrNotExist) {
			t.Errorf("the snapshots: %v", err)
		}
	}
	empty()
	if err := gone.host.Forget(1); err != nil {
		t.Errorf("once more: %v", err)
	}
	gone.close()
	gone.open()
	empty()
	gone.start(2, nil)

	for range 2 { // the second time after a restart
		g := gone.start(1, []Member{{gone.id, true}})
		if st := g.Status(); st.LastIndex != 0 || len(st.Members) != 0 || st.Term < term {
			t.Errorf("it begins with %+v, was in term %d", st, term)
		}
		if elect(t, leader, gone, 1, term+100) {
			t.Error("it votes without a configuration")
		}
		// A leader begins to send the log, in which this server is the only voter, and dies.
		first := raft.Log{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(raft.Configuration{
			Servers: []raft.Server{{ID: raft.ServerID(gone.id), Address: raft.ServerAddress(gone.id)}},
		})}
		var done raft.AppendEntriesResponse
		if err := reach(t, leader, gone, 1).Append(1, &raft.AppendEntriesRequest{
			Term: g.State().Term, Entries: []*raft.Log{&first}, LeaderCommitIndex: 1,
		}, &done, nil); err != nil || !done.Success {
			t.Fatal(err, done)
		}
		if elect(t, leader, gone, 1, term+100) {
			t.Errorf("it votes with 1 of %d entries", last)
		}
		err := leader.host.net.Peer(gone.id).TimeoutNow(1, testTimeout, nil)
		if err == nil || !strings.Contains(err.Error(), errNoVote.Error()) || g.State().Leading {
			t.Errorf("it campaigns when it is asked to: %v", err)
		}
		if conf := g.raft.ReloadableConfig(); conf.HeartbeatTimeout != never {
			t.Error("it campaigns by itself")
		}
		if err := gone.host.Forget(1); err != nil {
			t.Fatal(err)
		}
	}

	g := gone.start(1, nil)
	c.step(1, Change{Kind: AddMember, Server: gone.id})
	c.propose(1, "after")
	gone.machines[1].awaitEntry(t, "after")
	c.step(1, Change{Kind: PromoteMember, Server: gone.id})
	c.lead(1, gone)
	if _, found, err := g.log.Tombstone(); found || err != nil {
		t.Errorf("its tombstone remains: %v", err)
	}
	if conf := g.raft.ReloadableConfig(); conf.HeartbeatTimeout == never || conf.ElectionTimeout == never {
		t.Error("it does not campaign by itself")
	}
	gone.machines[2].await(t, 5)
	if n := len(gone.machines[1].entries()); n != 21 {
		t.Errorf("%d entries", n)
	}
}

// TestOneVoteATerm: across the deletion of its replica, a server has one vote a term.
func TestOneVoteATerm(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, false, nil)
	c.startAll(1)
	c.fill(1, "before", 5)
	leader := c.leader(1)
	var others []*node
	for _, nd := range c.nodes {
		if nd != leader {
			others = append(others, nd)
		}
	}
	gone, term := others[0], leader.group(1).State().Term+100
	c.step(1, Change{Kind: DropMember, Server: gone.id})
	if !elect(t, leader, gone, 1, term) { // its own log still says that it is a member
		t.Fatal("it does not vote")
	}
	if err := gone.host.Forget(1); err != nil {
		t.Fatal(err)
	}
	g := gone.start(1, nil)
	var all raft.Configuration
	for _, nd := range c.nodes {
		all.Servers = append(all.Servers, raft.Server{ID: raft.ServerID(nd.id), Address: raft.ServerAddress(nd.id)})
	}
	first := raft.Log{Index: 1, Term: 1, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(all)}
	var done raft.AppendEntriesResponse
	if err := reach(t, leader, gone, 1).Append(1, &raft.AppendEntriesRequest{
		Term: g.State().Term, Entries: []*raft.Log{&first}, LeaderCommitIndex: 1,
	}, &done, nil); err != nil || !done.Success {
		t.Fatal(err, done.Success)
	}
	if elect(t, others[1], gone, 1, term) {
		t.Error("it votes twice")
	}
}

// A replica that waits to be added does not know the voters, so it does not vote. If it is deleted and started again, it does not
// bootstrap a group of its own.
func TestNewcomerDoesNotVote(t *testing.T) {
	c := newCluster(t, 2, false, nil)
	c.nodes[1].start(1, nil)
	if elect(t, c.nodes[0], c.nodes[1], 1, 7) {
		t.Error("it votes")
	}
	if err := c.nodes[1].host.Forget(1); err != nil {
		t.Fatal(err)
	}
	if st := c.nodes[1].start(1, c.members()).Status(); len(st.Members) > 0 {
		t.Errorf("it bootstraps: %+v", st)
	}
}

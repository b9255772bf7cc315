package raftgroup

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// become changes the group's members step by step until the given nodes are its voters, and
// then deletes the other replicas. Nodes that have none start one.
func (c *cluster) become(id GroupID, nodes ...*node) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), testTimeout)
	defer cancel()
	var want []Member
	for _, nd := range nodes {
		want = append(want, Member{ID: nd.id, Voter: true})
		if _, runs := nd.host.Group(id); !runs {
			nd.start(id, nil)
		}
	}
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	for done := false; !done; {
		for _, nd := range c.nodes {
			g, runs := nd.host.Group(id)
			if !runs || !g.State().Leading {
				continue
			}
			change, err := g.Align(ctx, want)
			if err == nil && change.Kind == MoveLeader {
				err = g.Transfer(ctx, change.Server)
			}
			done = err == nil && change.Kind == NoChange
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			c.t.Fatalf("the members do not become %v", want)
		}
	}
	for _, nd := range c.nodes {
		if slices.Contains(nodes, nd) {
			continue
		}
		if err := nd.host.Forget(id); err != nil {
			c.t.Fatal(err)
		}
	}
}

// TestGrowAndShrink: a group keeps all that it has acknowledged while all its members change, and servers
// that come back with the disk on which they had deleted their replicas are full members.
func TestGrowAndShrink(t *testing.T) { synctest.Test(t, testGrowAndShrink) }

func testGrowAndShrink(t *testing.T) {
	c := newSimulated(t, 5, false, nil)
	n := c.nodes
	for _, nd := range n[:3] {
		nd.start(1, c.members()[:3])
	}
	n[0].group(1).campaign()
	var acknowledged []string
	for round, nodes := range [][]*node{n[:3], n, n[2:], n[4:], {n[0], n[1], n[4]}, n[:3]} {
		c.become(1, nodes...)
		for i := range 10 {
			entry := fmt.Sprint(round, "-", i)
			c.propose(1, entry)
			acknowledged = append(acknowledged, entry)
		}
		for _, nd := range nodes {
			nd.machines[1].await(t, len(acknowledged))
			if got := nd.machines[1].entries(); !slices.Equal(got, acknowledged) {
				t.Fatalf("round %d: %s has %d entries, want %d", round, nd.id, len(got), len(acknowledged))
			}
		}
	}
	c.leader(1).kill()
	c.propose(1, "with the votes of those that came back")
}

// TestComesBackWithAHigherTerm: a server that was dropped while it was cut off may have campaigned in the meantime. Added again, with its old
// replica, it costs the group one election at most, and then leaves the leader alone.
func TestComesBackWithAHigherTerm(t *testing.T) { synctest.Test(t, testComesBackWithAHigherTerm) }

func testComesBackWithAHigherTerm(t *testing.T) {
	c := newSimulated(t, 4, false, nil)
	c.startAll(1)
	c.propose(1, "all four")
	leader := c.leader(1)
	i := slices.IndexFunc(c.nodes, func(nd *node) bool { return nd != leader })
	away := c.nodes[i]
	away.close()
	c.step(1, Change{Kind: DropMember, Server: away.id})
	c.propose(1, "three")

	c.nodes = slices.Delete(c.nodes, i, i+1) // a dropped server never learns the leader, so c.leader must not wait for it
	away.open()
	defer away.close()
	g := away.start(1, nil)
	changed, before := g.changed.next(), g.State().Term
	for g.campaign(); g.State().Term == before; changed = g.changed.next() { // its own configuration still has it as a voter
		select {
		case <-changed:
		case <-time.After(10 * time.Millisecond):
		}
	}
	c.step(1, Change{Kind: AddMember, Server: away.id})
	away.machines[1].awaitEntry(t, "three")
	term := c.leader(1).group(1).State().Term
	for i := range 20 {
		c.propose(1, fmt.Sprint("four again ", i))
	}
	away.machines[1].awaitEntry(t, "four again 19")
	c.step(1, Change{Kind: PromoteMember, Server: away.id})
	c.propose(1, "it votes")
	if now := c.leader(1).group(1).State().Term; now != term {
		t.Errorf("term %d, then %d: it disturbs its leader", term, now)
	}
}

// Status.Silent counts from when a server was added, not from the start of the leader's term.
func TestSilenceBeginsWithMembership(t *testing.T) {
	c := newCluster(t, 3, false, nil)
	c.startAll(1)
	c.propose(1, "a")
	leader := c.leader(1)
	other := c.nodes[0]
	if other == leader {
		other = c.nodes[1]
	}
	other.kill()
	c.propose(1, "b")
	const added = ServerID("new-1")
	g := c.leader(1).group(1)
	for !slices.Contains(g.Status().Members, Member{ID: added}) {
		g.Align(t.Context(), append(c.members(), Member{ID: added, Voter: true})) // an error means that the leader has changed
		g = c.leader(1).group(1)
	}
	if silent := g.Status().Silent; silent[added] > silent[other.id] {
		t.Errorf("silent for %v, and one that has died before that for %v", silent[added], silent[other.id])
	}
}

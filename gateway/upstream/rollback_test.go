package upstream

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/game"
)

// history is a gateway that has seen node a lead the coordinator in term 9, with the member list 20.
type history struct {
	*rig
	nodes map[string]*fakeNode
	a, b  *link.Conn
}

func withHistory(t *testing.T, f func(h history)) {
	synctest.Test(t, func(t *testing.T) {
		network := simnet.New(1)
		claim := peer.Identity{Cluster: peertest.Cluster, Role: peer.RoleGateway, Name: "gateway-1"}
		transport, err := peer.New(peer.Config{Claim: claim, Connect: network.Start(claim.Name).Dial})
		if err != nil {
			t.Fatal(err)
		}
		h := history{rig: newRig(t, func(c *Config) { c.Link.Transport = transport }), nodes: make(map[string]*fakeNode)}
		for _, name := range []string{"a", "b"} {
			ln, err := network.Start(name).Listen("127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			h.nodes[name] = startNodeOn(t, name, ln)
		}
		h.reg.show(h.nodes["a"], h.nodes["b"])
		h.a, h.b = h.nodes["a"].link(), h.nodes["b"].link()
		h.say(h.a, &linkpb.Announce{Term: 9})
		h.list(h.a, 20, "a", "b")
		f(h)
	})
}

func (h history) say(c *link.Conn, a *linkpb.Announce) {
	if err := c.SendAnnounce(a); err != nil {
		h.t.Fatal(err)
	}
	time.Sleep(10 * time.Millisecond)
}

func (h history) list(c *link.Conn, number uint64, names ...string) {
	list := &linkpb.Members{Number: number, Shards: uint32(len(names))}
	for _, name := range names {
		list.Members = append(list.Members, &linkpb.Member{Name: name, Weight: 1})
	}
	if err := c.SendMembers(list); err != nil {
		h.t.Fatal(err)
	}
	time.Sleep(10 * time.Millisecond)
}

func (h history) expect(leader link.Route, members uint64, rolledBack bool) {
	h.t.Helper()
	s := h.up.Routes()
	if got := h.sink.rollbacks.Load() > 0; s.Leader(game.Coordinator) != leader || s.Members() != members || got != rolledBack {
		h.t.Errorf("the leader is %v and the list %d, rolled back: %t; want %v, %d, %t", s.Leader(game.Coordinator), s.Members(), got, leader, members, rolledBack)
	}
}

func TestGatewayFollowsAClusterThatWasPutBack(t *testing.T) {
	for _, number := range []uint64{7, 20} { // the copy may have reached the same number with other members
		withHistory(t, func(h history) {
			h.nodes["a"].kill()
			h.list(h.b, number, "b")
			h.say(h.b, &linkpb.Announce{Term: 3})
			time.Sleep(rollbackAfter / 2)
			h.expect(link.Route{Term: 9}, 20, false)
			time.Sleep(rollbackAfter)
			h.expect(link.Route{Node: "b", Term: 3}, number, true)
			// The sessions hear of both leaders, and of the shard that is gone.
			if names := h.up.Routes().Names(); !slices.Equal(names, []string{"b"}) || len(h.sink.led) != 3 || len(h.sink.members) != 2 {
				h.t.Errorf("the members are %v, after %d leaders and %d lists", names, len(h.sink.led), len(h.sink.members))
			}
			h.sink.rollbacks.Store(0)
			time.Sleep(2 * rollbackAfter)
			h.expect(link.Route{Node: "b", Term: 3}, number, false)
		})
	}
}

func TestOutdatedNodeIsNoRollback(t *testing.T) {
	withHistory(t, func(h history) {
		h.list(h.b, 19, "a", "b")
		h.say(h.b, &linkpb.Announce{Term: 8})
		time.Sleep(2 * rollbackAfter)
		h.expect(link.Route{Node: "a", Term: 9}, 20, false)

		h.say(h.b, &linkpb.Announce{Term: 8, Withdrawn: true})
		h.say(h.a, &linkpb.Announce{Term: 9, Withdrawn: true})
		time.Sleep(2 * rollbackAfter)
		h.expect(link.Route{Term: 9}, 20, false)

		h.say(h.b, &linkpb.Announce{Term: 10}) // its member list follows a moment later
		time.Sleep(rollbackAfter / 2)
		h.list(h.b, 20, "a", "b")
		time.Sleep(2 * rollbackAfter)
		h.expect(link.Route{Node: "b", Term: 10}, 20, false)

		h.say(h.a, &linkpb.Announce{Term: 9})
		h.list(h.a, 19, "a", "b")
		h.nodes["a"].kill()
		h.nodes["b"].kill()
		time.Sleep(2 * rollbackAfter)
		h.expect(link.Route{Term: 10}, 20, false)
		h.up.mu.Lock()
		defer h.up.mu.Unlock()
		if lists := h.up.rollback.lists; len(lists) > 0 {
			h.t.Errorf("the lists of nodes that are gone are kept: %v", lists)
		}
	})
}

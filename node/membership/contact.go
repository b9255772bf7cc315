package membership

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/coordinator"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/game"
)

const (
	// contactWithin is how long a survey by the coordinator's leader counts as contact. Surveys are less than 2 s apart.
	contactWithin = 5 * time.Second
	// contactEvery is how often a node that has no contact with the coordinator's leader asks whether its peers do.
	contactEvery = time.Second
	// contactChecks is how many checks in a row must find a peer with contact before this node gives up its shards. The delay lets
	// a new leader's first survey reach every node.
	contactChecks = 3
)

// contact records whether this node and the coordinator's leader reach each other.
type contact struct {
	surveyed  atomic.Pointer[time.Time] // when the coordinator's leader last asked for a report, while this node had a link to it
	cutOff    atomic.Bool               // peers have contact and this node has none, so it should lead no shard
	returning atomic.Bool               // it has been cut off, and its link to that leader has not held since

	mu     sync.Mutex
	leader string       // the coordinator's leader that surveyed this node last
	breaks retry.Damper // of the link to it
	broke  time.Time    // the last of them
}

// surveyedBy records a survey by the coordinator's leader.
func (c *contact) surveyedBy(leader string) {
	c.surveyed.Store(new(time.Now()))
	c.mu.Lock()
	defer c.mu.Unlock()
	if leader != c.leader {
		c.leader, c.breaks = leader, retry.Damper{}
	}
}

func (c *contact) linkBroke(node string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if node == c.leader {
		c.broke = time.Now()
		c.breaks.Fault(c.broke)
	}
}

func (c *contact) fault() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch now := time.Now(); {
	case !c.recent():
		return now
	case c.breaks.Holds(now):
		return c.broke
	}
	return time.Time{}
}

func (c *contact) recent() bool {
	at := c.surveyed.Load()
	return at != nil && time.Since(*at) < contactWithin
}

// ContactFault returns when this node's contact with the coordinator's leader last failed, or zero if it is healthy. Without contact,
// the node gets member lists late.
func (n *Node) ContactFault() time.Time { return n.contact.fault() }

// LinkBroke records that the link to a node has broken.
func (n *Node) LinkBroke(node string) { n.contact.linkBroke(node) }

// watchContact finds out whether this node is cut off from the coordinator's leader while a peer is not. That leader creates tables
// and replaces replicas only through a shard's leader.
func (n *Node) watchContact(ctx context.Context) error {
	for checks := 0; retry.Sleep(ctx, phase.Until(time.Now(), contactEvery)); {
		var peers []string
		if !n.contact.recent() {
			peers = n.peersInContact(ctx)
		}
		if checks++; len(peers) == 0 {
			checks = 0
		}
		cutOff := checks >= contactChecks
		n.contact.cutOff.Store(cutOff)
		if cutOff || n.contactHolds() {
			n.contact.returning.Store(cutOff)
		}
		if checks == contactChecks {
			n.log.Warn("no contact with the coordinator's leader; transferring a shard's leadership", "in_contact", peers)
		}
	}
	return nil
}

func (n *Node) contactHolds() bool {
	return n.contact.recent() && !n.contacts.Relinked(peer.RoleNode, n.peers.Leader(game.Coordinator), provenAfter)
}

// peersInContact returns the nodes that share a shard with this one and have contact with the coordinator's leader.
func (n *Node) peersInContact(ctx context.Context) (names []string) {
	v := n.View()
	unrelated := func(m *linkpb.Member) bool {
		return m.Name == n.name || !slices.ContainsFunc(v.Shards, func(s coordinator.Shard) bool {
			return slices.Contains(s.Replicas, n.name) && slices.Contains(s.Replicas, m.Name)
		})
	}
	for name, reply := range n.survey(ctx, v, slices.DeleteFunc(slices.Clone(v.Members.GetMembers()), unrelated)) {
		if reply.InContact {
			names = append(names, name)
		}
	}
	return names
}

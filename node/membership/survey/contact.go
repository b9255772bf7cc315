package survey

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
	// ProvenAfter is how long a link must hold after a break before a leadership moves for its sake.
	ProvenAfter = 15 * time.Second
)

// Contact records whether this node and the coordinator's leader reach each other.
type Contact struct {
	surveyed atomic.Pointer[time.Time] // when the coordinator's leader last asked for a report, while this node had a link to it

	cutOff, returning atomic.Bool

	mu     sync.Mutex
	leader string       // the coordinator's leader that surveyed this node last
	breaks retry.Damper // of the link to it
	broke  time.Time    // the last of them
}

// SurveyedBy records a survey by the coordinator's leader.
func (c *Contact) SurveyedBy(leader string) {
	c.surveyed.Store(new(time.Now()))
	c.mu.Lock()
	defer c.mu.Unlock()
	if leader != c.leader {
		c.leader, c.breaks = leader, retry.Damper{}
	}
}

// LinkBroke records that the link to a node has broken.
func (c *Contact) LinkBroke(node string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if node == c.leader {
		c.broke = time.Now()
		c.breaks.Fault(c.broke)
	}
}

// Fault returns when the contact last failed, or zero if it is healthy. Without contact, the node gets member lists late.
func (c *Contact) Fault() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch now := time.Now(); {
	case !c.Recent():
		return now
	case c.breaks.Holds(now):
		return c.broke
	}
	return time.Time{}
}

// CutOff reports whether peers have contact and this node has none, so that it should lead no shard.
func (c *Contact) CutOff() bool { return c.cutOff.Load() }

// Returning reports whether this node has been cut off, and its link to the coordinator's leader has not held since.
func (c *Contact) Returning() bool { return c.returning.Load() }

// Recent reports whether the coordinator's leader has surveyed this node lately.
func (c *Contact) Recent() bool {
	at := c.surveyed.Load()
	return at != nil && time.Since(*at) < contactWithin
}

// WatchContact finds out whether this node is cut off from the coordinator's leader while a peer is not. That leader creates tables
// and replaces replicas only through a shard's leader.
func (s *Surveyor) WatchContact(ctx context.Context) error {
	for checks := 0; retry.Sleep(ctx, phase.Until(time.Now(), contactEvery)); {
		var peers []string
		if !s.cfg.Contact.Recent() {
			peers = s.peersInContact(ctx)
		}
		if checks++; len(peers) == 0 {
			checks = 0
		}
		cutOff := checks >= contactChecks
		s.cfg.Contact.cutOff.Store(cutOff)
		if cutOff || s.contactHolds() {
			s.cfg.Contact.returning.Store(cutOff)
		}
		if checks == contactChecks {
			s.cfg.Logger.Warn("no contact with the coordinator's leader; transferring a shard's leadership", "in_contact", peers)
		}
	}
	return nil
}

func (s *Surveyor) contactHolds() bool {
	return s.cfg.Contact.Recent() && !s.cfg.Contacts.Relinked(peer.RoleNode, s.cfg.Peers.Leader(game.Coordinator), ProvenAfter)
}

// peersInContact returns the nodes that share a shard with this one and have contact with the coordinator's leader.
func (s *Surveyor) peersInContact(ctx context.Context) (names []string) {
	v := s.cfg.Groups.View()
	unrelated := func(m *linkpb.Member) bool {
		return m.Name == s.cfg.Name || !slices.ContainsFunc(v.Shards, func(sh coordinator.Shard) bool {
			return slices.Contains(sh.Replicas, s.cfg.Name) && slices.Contains(sh.Replicas, m.Name)
		})
	}
	for name, reply := range s.Ask(ctx, v, slices.DeleteFunc(slices.Clone(v.Members.GetMembers()), unrelated)) {
		if reply.InContact {
			names = append(names, name)
		}
	}
	return names
}

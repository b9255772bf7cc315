package topology

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	MaxName   = 255 // bytes of a node's name, its zone and its Raft server id
	MaxWeight = 100 // highest placement weight of a member
)

// Configure applies an operator's settings for the planner, a shard or a node.
func (t *Topology) Configure(c *coordpb.Tend, settings *coordpb.Settings) game.Code {
	if !t.scales(settings) {
		return wirepb.Code_UNAVAILABLE
	}
	if (c.Stopped != nil || c.GetMembers() != 0) && !t.allows(versions.Stops) {
		return wirepb.Code_LEVEL_LOW
	}
	if c.GetMembers() != 0 && c.GetMembers() != t.members.GetNumber() {
		return wirepb.Code_SUPERSEDED
	}
	if c.Hold != nil && t.hold != c.GetHold() {
		t.hold, t.viewChanged = c.GetHold(), true
	}
	if code := t.overridePlacement(c); code != wirepb.Code_OK || c.GetNode() == "" {
		return code
	}
	return t.configureNode(c, int(settings.GetReplicas()))
}

// overridePlacement applies an operator's number of voters, manual node admission and shard retirement, and validates a zone. All of
// these need level 8.
func (t *Topology) overridePlacement(c *coordpb.Tend) game.Code {
	if c.Zone == nil && c.Votes == nil && c.Manual == nil && c.GetRetire() == 0 {
		return wirepb.Code_OK
	}
	sh := t.Shard(game.GroupID(c.GetRetire()))
	missing := sh == nil || sh.state == coordpb.Shard_CLOSED
	switch {
	case !t.allows(versions.Placement):
		return wirepb.Code_UNAVAILABLE
	case c.GetVotes() > MaxReplicas, len(c.GetZone()) > MaxName:
		return wirepb.Code_BAD_REQUEST
	case c.GetRetire() != 0 && missing:
		return wirepb.Code_NOT_FOUND
	case sh != nil && sh.state == coordpb.Shard_OPENING:
		return wirepb.Code_UNAVAILABLE
	}
	if c.Votes != nil && t.votes != c.GetVotes() {
		t.votes, t.viewChanged = c.GetVotes(), true
	}
	if c.Manual != nil && t.manual != c.GetManual() {
		t.manual, t.viewChanged = c.GetManual(), true
	}
	if sh != nil && !sh.ending {
		t.editMembers() // invalidates the steps that the planner has already proposed
		sh.state, sh.ending = coordpb.Shard_RETIRING, true
	}
	return wirepb.Code_OK
}

// configureNode drains or evicts a member, sets its weight or zone, or records its stop.
func (t *Topology) configureNode(c *coordpb.Tend, replicas int) game.Code {
	old, i := t.find(c.GetNode())
	switch {
	case c.GetDrain() && !c.GetEvict() && slices.ContainsFunc(t.members.GetEvicted(), evictionOf(c.GetNode())):
		next := t.editMembers() // the operator wants the evicted node to stay out
		next.Evicted = slices.DeleteFunc(next.Evicted, evictionOf(c.GetNode()))
		return wirepb.Code_OK
	case old == nil:
		return wirepb.Code_NOT_FOUND
	case c.GetEvict() && old.GetDraining(): // a retry, or an operator has already drained it
		return wirepb.Code_OK
	case c.GetWeight() > MaxWeight:
		return wirepb.Code_BAD_REQUEST
	}
	m := proto.CloneOf(old)
	m.Weight = cmp.Or(c.GetWeight(), m.Weight)
	if c.Drain != nil {
		m.Draining, m.Evicted = c.GetDrain(), c.GetEvict()
	}
	if c.Zone != nil {
		m.Zone = c.GetZone()
	}
	if c.Stopped != nil {
		m.Stopped = c.GetStopped()
	}
	if m.Draining && !old.Draining && !t.canSpareNode(replicas, c.GetShrink()) {
		return wirepb.Code_UNAVAILABLE
	}
	if !proto.Equal(m, old) || c.GetStopped() { // a repeated stop must also invalidate what was decided for the previous list
		t.editMembers().Members[i] = m
	}
	return wirepb.Code_OK
}

// canSpareNode reports whether one more member may drain. Only a cluster that is to shrink may fall below its number of replicas.
func (t *Topology) canSpareNode(replicas int, shrink bool) bool {
	staying := 0
	for _, m := range t.members.GetMembers() {
		if !m.GetDraining() {
			staying++
		}
	}
	if shrink {
		return staying > 1
	}
	return staying > replicas
}

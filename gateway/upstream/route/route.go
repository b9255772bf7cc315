// Package route is the gateway's routing snapshot: which node executes a call.
//
//	s, changed := s.Announced("node-2", announce) // node-2 leads shard 3 in term 17
//	node, ok := s.Lookup(wirepb.Scope_TABLE, table, player, reachable)
//
// A Snapshot is an immutable value: each change returns a new one and the owner swaps a pointer, so
// readers need no lock and never see half a change. The package has no clock and no network, keeps
// no links and parks no calls. Package gateway/upstream maintains the snapshot, and other packages of the gateway read it.
package route

import (
	"fmt"
	"slices"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Snapshot maps calls to the nodes that execute them. The zero value knows no node. It is immutable.
type Snapshot struct {
	leaders link.Leaders
	number  uint64     // version number of the member list; 0 = no list yet
	members *ring.Ring // hash ring of the members, without nodes that are being drained; nil = no list yet
	names   []string   // all nodes in the list
	spared  []string   // see link.Spared
	shards  uint32     // highest shard id in the list
	closed  []uint32   // shards that have been closed, sorted
	opening []uint32   // new shards, which have no tables and need no leader yet
	stalled []uint32   // shards in which the coordinator finds no leader
	drained []*linkpb.DrainedGateway
}

// Lookup returns the node that executes a call of the scope; ok is false while it is unknown. Scope TABLE goes to the leader of
// the table's shard. Scope SESSION goes to the player's first reachable node on the hash ring: any node can take over at once,
// because the state of those services is in the database.
func (s *Snapshot) Lookup(
	scope wirepb.Scope, table game.TableID, player game.PlayerID, reachable func(node string) bool,
) (node string, ok bool) {
	switch scope {
	case wirepb.Scope_TABLE:
		node = s.Leader(table.Shard()).Node
	case wirepb.Scope_CLUSTER:
		node = s.Leader(game.Coordinator).Node
	case wirepb.Scope_SESSION:
		if s.members != nil {
			return s.members.OwnerAmong(uint64(player), reachable)
		}
	}
	return node, node != ""
}

// Unheard reports whether a table's shard is above the highest one in the member list. Either the id is invented or the list
// is stale, so there is no point in waiting for a leader.
func (s *Snapshot) Unheard(table game.TableID) bool {
	return s.members != nil && table.Shard() > game.GroupID(s.shards)
}

// Over reports whether a table's shard has been closed, which ends all of its tables.
func (s *Snapshot) Over(table game.TableID) bool {
	_, closed := slices.BinarySearch(s.closed, uint32(table.Shard()))
	return closed
}

// Leader returns what is known about the group's leader.
func (s *Snapshot) Leader(group game.GroupID) link.Route { return s.leaders.Of(uint32(group)) }

// Missing lists the reasons why some calls cannot be routed. It is empty if every group that needs a leader has a known, reachable one.
func (s *Snapshot) Missing(reachable func(node string) bool) (reasons []string) {
	if s.members == nil {
		return []string{"no member list yet"}
	}
	for group := range game.GroupID(s.shards) + 1 {
		switch node := s.Leader(group).Node; {
		case !s.Needs(group):
		case node == "":
			reasons = append(reasons, fmt.Sprintf("no leader of group %d is known", group))
		case !reachable(node):
			reasons = append(reasons, fmt.Sprintf("no link to %s, which leads group %d", node, group))
		}
	}
	return reasons
}

// Needs reports whether a group needs a leader, because it has tables or could have some.
func (s *Snapshot) Needs(group game.GroupID) bool {
	_, closed := slices.BinarySearch(s.closed, uint32(group)) // the list grows whenever the cluster shrinks, and callers ask for every group
	return !closed && !slices.Contains(s.opening, uint32(group))
}

// Stalled reports whether the coordinator has declared a shard leaderless. Only then is a missing leader known not to be a fault of
// this gateway's links.
func (s *Snapshot) Stalled(group game.GroupID) bool { return slices.Contains(s.stalled, uint32(group)) }

// Drain returns an operator's order to drain the gateway, or nil. The caller must not change it.
func (s *Snapshot) Drain(gateway string) *linkpb.DrainedGateway {
	for _, d := range s.drained {
		if d.Name == gateway {
			return d
		}
	}
	return nil
}

// Names lists the members. The caller must not modify the slice.
func (s *Snapshot) Names() []string { return s.names }

// Spared reports whether a member has stopped gracefully, and its absence is no problem.
func (s *Snapshot) Spared(node string) bool { return slices.Contains(s.spared, node) }

// Shards is the highest shard id in the member list; 0 = no list yet.
func (s *Snapshot) Shards() game.GroupID { return game.GroupID(s.shards) }

// Members is the number of the member list in force; 0 = none yet.
func (s *Snapshot) Members() uint64 { return s.number }

// MayBeMember reports whether a node is in the member list. It returns true while there is no list.
func (s *Snapshot) MayBeMember(node string) bool {
	return s.members == nil || slices.Contains(s.names, node)
}

// Announced returns the snapshot after node has announced something about a group.
func (s *Snapshot) Announced(node string, a *linkpb.Announce) (_ *Snapshot, changed bool) {
	leaders, changed := s.leaders.Announced(node, a)
	return s.with(leaders, changed)
}

// Refused returns the snapshot after a call that took the route was answered with NOT_LEADER.
func (s *Snapshot) Refused(group game.GroupID, used link.Route) (_ *Snapshot, changed bool) {
	leaders, changed := s.leaders.Refused(uint32(group), used)
	return s.with(leaders, changed)
}

// Down returns the snapshot after the link to node was lost. The groups that it led have no known leader then.
func (s *Snapshot) Down(node string) (_ *Snapshot, changed bool) {
	leaders, changed := s.leaders.Down(node)
	return s.with(leaders, changed)
}

// WithoutTerm returns a snapshot that accepts a leader of the group in any term.
func (s *Snapshot) WithoutTerm(group game.GroupID) *Snapshot {
	next, _ := s.with(s.leaders.Forget(uint32(group)))
	return next
}

// WithoutNumber returns a snapshot that accepts a member list with any number.
func (s *Snapshot) WithoutNumber() *Snapshot {
	next := *s
	next.number = 0
	return &next
}

// WithMembers returns the snapshot with a newer member list; an older one, or one without members,
// changes nothing. It returns an error if no ring can be made of the list.
func (s *Snapshot) WithMembers(list *linkpb.Members) (_ *Snapshot, changed bool, err error) {
	if list.Number <= s.number || len(list.Members) == 0 {
		return s, false, nil
	}
	homes, err := link.Homes(list)
	if err != nil {
		return s, false, fmt.Errorf("route: %w", err)
	}
	var names []string
	for _, m := range list.Members {
		names = append(names, m.Name)
	}
	return &Snapshot{
		leaders: s.leaders, number: list.Number, members: homes, names: names, shards: list.Shards, closed: list.Closed, opening: list.Opening,
		stalled: list.Stalled, drained: list.DrainedGateways, spared: link.Spared(list),
	}, true, nil
}

func (s *Snapshot) with(leaders link.Leaders, changed bool) (*Snapshot, bool) {
	if !changed {
		return s, false
	}
	next := *s
	next.leaders = leaders
	return &next, true
}

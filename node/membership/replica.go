package membership

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// founders returns the initial members of the coordinator's group. A record from below versions.Voters includes the other nodes too.
func founders(birth store.Birth) (members []raftgroup.Member) {
	voters := placement.Voters(len(birth.Voters), 0)
	for i, s := range birth.Voters {
		if i < voters || !versions.Voters.At(BirthLevel(birth)) {
			members = append(members, raftgroup.Member{ID: raftgroup.ServerID(s.ID), Voter: i < voters})
		}
	}
	return members
}

// beginsWithReplica reports whether this node starts a replica of the coordinator before a view assigns it one. An unneeded replica
// is deleted later.
func (n *Node) beginsWithReplica() bool {
	founder := slices.ContainsFunc(founders(n.birth), func(m raftgroup.Member) bool { return m.ID == n.server })
	return n.onDisk(game.Coordinator) || n.roster.View().Cluster == "" && founder
}

func (n *Node) onDisk(id game.GroupID) bool {
	return slices.Contains(n.disk.Groups(), raftgroup.GroupID(id))
}

// startCoordinator starts this node's replica of the coordinator, unless it is running.
func (n *Node) startCoordinator() error {
	n.keeping <- struct{}{}
	defer func() { <-n.keeping }()
	if _, runs := n.raft.Group(raftgroup.Coordinator); runs {
		return nil
	}
	// After gives a restored cluster higher Raft terms than the former one had: birth.Log counts milliseconds, which grow faster
	// than terms.
	_, err := n.raft.Start(raftgroup.GroupConfig{
		ID: raftgroup.Coordinator, Machine: n.coord, Bootstrap: founders(n.birth), After: n.birth.Log, OnState: n.coord.OnState,
	})
	return err
}

// fetched handles cluster.fetch. A server that is not a member gets no view, so it starts no replica before it is admitted.
func (n *Node) fetched(from string, req *linkpb.Request) *linkpb.Response {
	m := new(coordpb.Fetch)
	if err := proto.Unmarshal(req.Payload, m); err != nil {
		return &linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: err.Error()}
	}
	term, leads := n.LeadsCoordinator()
	if !leads {
		return &linkpb.Response{Code: wirepb.Code_NOT_LEADER}
	}
	list := n.coord.View().Members
	if !slices.ContainsFunc(list.GetMembers(), func(one *linkpb.Member) bool { return one.Name == from && one.Server == m.Server }) {
		return &linkpb.Response{Code: wirepb.Code_NOT_FOUND, Detail: "no member has this disk"}
	}
	n.roll.Note(term, raftgroup.ServerID(m.Server), m.Members, list.GetNumber(), time.Now())
	return n.coord.Fetch(m)
}

// answering returns the Raft status of the coordinator's leader, completed with the cluster's members that are not in its group.
func (n *Node) answering(group *raftgroup.Group) raftgroup.Status {
	return n.roll.Complete(group.Status(), n.coord.View().Members, n.peers.Linked, time.Now())
}

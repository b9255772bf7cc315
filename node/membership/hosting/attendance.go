package hosting

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/membership/roster"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/wire/wirepb"
)

// Attendance tells the coordinator's leader which members answer. Those without a replica of the coordinator fetch its view instead.
type Attendance struct {
	groups *Groups
	roll   roster.Roll
}

// NewAttendance returns an Attendance that has heard no member yet.
func NewAttendance(groups *Groups) *Attendance { return &Attendance{groups: groups} }

// HandleFetch handles cluster.fetch. A server that is not a member gets no view, so it starts no replica before it is admitted.
func (a *Attendance) HandleFetch(from string, req *linkpb.Request) *linkpb.Response {
	m := new(coordpb.Fetch)
	if err := proto.Unmarshal(req.Payload, m); err != nil {
		return &linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: err.Error()}
	}
	term, leads := a.groups.LeadsCoordinator()
	if !leads {
		return &linkpb.Response{Code: wirepb.Code_NOT_LEADER}
	}
	list := a.groups.coord.View().Members
	if !slices.ContainsFunc(list.GetMembers(), func(one *linkpb.Member) bool { return one.Name == from && one.Server == m.Server }) {
		return &linkpb.Response{Code: wirepb.Code_NOT_FOUND, Detail: "no member has this disk"}
	}
	a.roll.Note(term, raftgroup.ServerID(m.Server), m.Members, list.GetNumber(), time.Now())
	return a.groups.coord.Fetch(m)
}

// Status returns the Raft status of the coordinator's leader, completed with the cluster's members that are not in its group.
func (a *Attendance) Status(group *raftgroup.Group) raftgroup.Status {
	return a.roll.Complete(group.Status(), a.groups.coord.View().Members, a.groups.peers.Linked, time.Now())
}

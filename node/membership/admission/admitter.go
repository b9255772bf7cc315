package admission

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/membership/hosting"
	"teahouse/node/membership/roster"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

// AdmitterConfig has the dependencies of an Admitter.
type AdmitterConfig struct {
	Raft        *raftgroup.Host
	Coordinator *coordinator.Coordinator
	Attendance  *hosting.Attendance
	Applicants  *Applicants
}

// Admitter answers the requests to join while this node leads the coordinator, and holds those that need an operator's approval.
type Admitter struct {
	cfg        AdmitterConfig
	Applicants *Applicants
}

// NewAdmitter returns an Admitter.
func NewAdmitter(cfg AdmitterConfig) *Admitter {
	return &Admitter{cfg: cfg, Applicants: cfg.Applicants}
}

// HandleJoin handles cluster.join.
func (a *Admitter) HandleJoin(from string, req *linkpb.Request, reply service.Reply) {
	if refusal := a.refuseJoin(from, req); refusal != nil {
		reply(refusal)
	} else if change := zoneChange(req, a.cfg.Coordinator.View().Members); change != nil {
		a.cfg.Coordinator.Tend(change, reply)
	} else {
		a.cfg.Coordinator.Handle(from, req, a.explainJoin(req, reply))
	}
}

// refuseJoin checks what cannot be decided in the log: whether the old server still answers. If it does, its
// disk is not lost, and two nodes use the same name. It returns nil if the join may proceed.
func (a *Admitter) refuseJoin(from string, req *linkpb.Request) *linkpb.Response {
	m := new(linkpb.Join)
	if err := proto.Unmarshal(req.Payload, m); err != nil || m.Name != from {
		return &linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "a node can make this request only for itself"}
	}
	group, ok := a.cfg.Raft.Group(raftgroup.Coordinator)
	if !ok {
		return &linkpb.Response{Code: wirepb.Code_NOT_LEADER}
	}
	st := a.cfg.Attendance.Status(group)
	if !st.Leading {
		return &linkpb.Response{Code: wirepb.Code_NOT_LEADER}
	}
	v := a.cfg.Coordinator.View()
	isNew := m.Fresh && roster.Servers(v.Members)[m.Name] == "" && !roster.Forgotten(v.Members, m.Name)
	if v.Manual && isNew && !a.Applicants.askToJoin(m) {
		return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "new nodes need an operator's approval: admin admit " + m.Name}
	}
	present := roster.Servers(v.Members)[m.Name]
	if m.Rejoin && present != "" && present != raftgroup.ServerID(m.Server) {
		return &linkpb.Response{Code: wirepb.Code_SUPERSEDED, Detail: "another node has taken the name " + m.Name}
	}
	if !lost(st, present, raftgroup.ServerID(m.Server)) {
		return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: m.Name + " still runs on another disk"}
	}
	return nil
}

// explainJoin adds the reason to the coordinator's refusal of a node's binary.
func (a *Admitter) explainJoin(req *linkpb.Request, reply func(*linkpb.Response)) func(*linkpb.Response) {
	members := a.cfg.Coordinator.View().Members
	return func(r *linkpb.Response) {
		m := new(linkpb.Join)
		if r.Code == wirepb.Code_BAD_REQUEST && r.Detail == "" && proto.Unmarshal(req.Payload, m) == nil {
			r = &linkpb.Response{Code: r.Code, Detail: unsupported(m, members)}
		}
		reply(r)
	}
}

// unsupported explains a rejected join: the level or the games that the new node's binary lacks, or else a duplicate server id.
func unsupported(m *linkpb.Join, members *linkpb.Members) string {
	own, level := m.GetVersions(), max(members.GetLevel(), versions.FirstLevel)
	if level < own.GetMinLevel() || level > own.GetMaxLevel() {
		return fmt.Sprintf("the binary of %s runs at the levels %d to %d, and the cluster has level %d", m.Name, own.GetMinLevel(), own.GetMaxLevel(), level)
	}
	have := make(map[string]int)
	for _, member := range members.GetMembers() {
		for _, g := range member.GetVersions().GetGames() {
			have[g.GetName()]++
		}
	}
	for _, g := range own.GetGames() {
		delete(have, g.GetName())
	}
	maps.DeleteFunc(have, func(_ string, n int) bool { return n < len(members.GetMembers()) })
	if len(have) == 0 {
		return "another member has the server id of " + m.Name
	}
	return fmt.Sprintf("%s lacks games that all members have: %s; start it with their binary and their --game flags",
		m.Name, strings.Join(slices.Sorted(maps.Keys(have)), ", "))
}

// lost reports whether the joining server (asks) may replace the member's current server (present). That is so if both are the
// same, or if present is outside the coordinator's group or has not answered its leader for LostAfter. A replacement also needs a
// reachable quorum, because the replaced server stops, and the rest must be able to elect a leader and to accept the new one.
func lost(st raftgroup.Status, present, asks raftgroup.ServerID) bool {
	if present == asks {
		return true
	}
	member := slices.ContainsFunc(st.Members, func(m raftgroup.Member) bool { return m.ID == present })
	return st.Quorate() && (!member || st.Silent[present] >= LostAfter)
}

// Approve approves a node that is waiting to join. It proposes the node's stored request, so that its next attempt finds it a member.
func (a *Admitter) Approve(name string, done func(*linkpb.Response)) {
	join := a.Applicants.approve(name)
	if join == nil { // it is a member already, or has yet to get its certificate
		done(&linkpb.Response{})
		return
	}
	payload, err := proto.Marshal(join)
	if err != nil {
		done(&linkpb.Response{Code: wirepb.Code_INTERNAL, Detail: err.Error()})
		return
	}
	req := &linkpb.Request{Method: link.MethodJoin, Payload: payload}
	a.cfg.Coordinator.Handle(name, req, a.explainJoin(req, done))
}

package admission

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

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
}

// Admitter answers the requests to join while this node leads the coordinator, and holds those that need an operator's approval.
type Admitter struct {
	cfg        AdmitterConfig
	Applicants Applicants
}

// NewAdmitter returns an Admitter without applicants.
func NewAdmitter(cfg AdmitterConfig) *Admitter { return &Admitter{cfg: cfg} }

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
	if v := a.cfg.Coordinator.View(); v.Manual && m.Fresh && roster.Servers(v.Members)[m.Name] == "" && !roster.Forgotten(v.Members, m.Name) {
		a.Applicants.note(m)
		return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "new nodes need an operator's approval: admin admit " + m.Name}
	}
	present := roster.Servers(a.cfg.Coordinator.View().Members)[m.Name]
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
	join := a.Applicants.Find(name)
	if join == nil { // it is a member already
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

const (
	// maxApplicants limits the remembered nodes. Each of them has a certificate of the cluster.
	maxApplicants = 100
	// asksWithin is how long a node is remembered after its last request. Nodes repeat theirs at least every two seconds.
	asksWithin = 10 * time.Second
)

// Applicants are the nodes that have asked this node, as the coordinator's leader, to join, and that need an operator's approval.
// At maxApplicants, the one with the oldest request is dropped until it asks again. The zero value is ready to use.
type Applicants struct {
	mu    sync.Mutex
	joins map[string]applicant // by name
}

type applicant struct {
	join *linkpb.Join
	at   time.Time
}

func (a *Applicants) note(join *linkpb.Join) {
	a.mu.Lock()
	defer a.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(a.joins, func(_ string, old applicant) bool { return now.Sub(old.at) > asksWithin })
	if a.joins == nil {
		a.joins = make(map[string]applicant)
	}
	if _, known := a.joins[join.Name]; !known && len(a.joins) >= maxApplicants {
		delete(a.joins, slices.MinFunc(slices.Collect(maps.Keys(a.joins)), func(x, y string) int { return a.joins[x].at.Compare(a.joins[y].at) }))
	}
	a.joins[join.Name] = applicant{join, now}
}

// Find returns a node's join request, or nil.
func (a *Applicants) Find(name string) *linkpb.Join {
	a.mu.Lock()
	defer a.mu.Unlock()
	if found, ok := a.joins[name]; ok && time.Since(found.at) <= asksWithin {
		return found.join
	}
	return nil
}

// All lists the applicants that are not members yet, by name.
func (a *Applicants) All(members *linkpb.Members) (list []*linkpb.Applicant) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, name := range slices.Sorted(maps.Keys(a.joins)) {
		if found := a.joins[name]; time.Since(found.at) <= asksWithin && roster.Servers(members)[name] == "" {
			list = append(list, &linkpb.Applicant{Name: name, Server: found.join.Server, Zone: found.join.Zone})
		}
	}
	return list
}

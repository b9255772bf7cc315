package membership

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// refuseOverride validates an operator's placement override against node/coordinator/placement.
func (n *Node) refuseOverride(m *linkpb.Nodes, members *linkpb.Members) (wirepb.Code, string) {
	if m.Move != nil {
		if step, _ := n.move(m.Move); step.Empty() {
			return wirepb.Code_UNAVAILABLE, step.Why
		}
	}
	if m.Voters == nil && m.Zone == nil && m.Retire == 0 && m.Manual == nil {
		if m.Admit != "" && n.applicants.find(m.Admit) == nil && servers(members)[m.Admit] == "" {
			return wirepb.Code_NOT_FOUND, m.Admit + " is not waiting to join; admin joins lists the nodes that are"
		}
		return wirepb.Code_OK, ""
	}
	plan, _ := n.coord.Planned()
	stay := 0
	for _, p := range plan.Members {
		if !p.Draining {
			stay++
		}
	}
	switch votes := int(m.GetVoters()); {
	case m.Voters != nil && votes != 0 && votes != 3 && votes != 5:
		return wirepb.Code_BAD_REQUEST, fmt.Sprintf("%d voters: want 3 or 5", votes)
	case votes > stay:
		return wirepb.Code_UNAVAILABLE, fmt.Sprintf("%d voters need as many nodes, but there are only %d", votes, stay)
	case m.Retire != 0 && !slices.ContainsFunc(plan.Shards, func(s placement.Shard) bool { return s.ID == m.Retire }):
		return wirepb.Code_NOT_FOUND, fmt.Sprintf("there is no shard %d", m.Retire)
	}
	return wirepb.Code_OK, ""
}

// move returns the step that moves a shard's replica from one node to another, and the number of the member list it is based on.
func (n *Node) move(m *linkpb.Nodes_Move) (placement.Step, uint64) {
	cluster, number := n.planned()
	return placement.Move(cluster, m.Shard, m.From, m.To), number
}

// admit approves a node that is waiting to join. It proposes the node's stored request, so that its next attempt finds it a member.
func (n *Node) admit(name string, done func(*linkpb.Response)) {
	join := n.applicants.find(name)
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
	n.coord.Handle(name, req, n.explainJoin(req, done))
}

const (
	// maxApplicants limits the remembered nodes. Each of them has a certificate of the cluster.
	maxApplicants = 100
	// asksWithin is how long a node is remembered after its last request. Nodes repeat theirs at least every two seconds.
	asksWithin = 10 * time.Second
)

// applicants are the nodes that have asked this node, as the coordinator's leader, to join, and that need an operator's approval.
// At maxApplicants, the one with the oldest request is dropped until it asks again. The zero value is ready to use.
type applicants struct {
	mu    sync.Mutex
	joins map[string]applicant // by name
}

type applicant struct {
	join *linkpb.Join
	at   time.Time
}

func (a *applicants) note(join *linkpb.Join) {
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

// find returns a node's join request, or nil.
func (a *applicants) find(name string) *linkpb.Join {
	a.mu.Lock()
	defer a.mu.Unlock()
	if found, ok := a.joins[name]; ok && time.Since(found.at) <= asksWithin {
		return found.join
	}
	return nil
}

// all lists the applicants that are not members yet, by name.
func (a *applicants) all(members *linkpb.Members) (list []*linkpb.Applicant) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, name := range slices.Sorted(maps.Keys(a.joins)) {
		if found := a.joins[name]; time.Since(found.at) <= asksWithin && servers(members)[name] == "" {
			list = append(list, &linkpb.Applicant{Name: name, Server: found.join.Server, Zone: found.join.Zone})
		}
	}
	return list
}

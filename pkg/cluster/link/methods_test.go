package link_test

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

// A mutating call is described for the audit log as the operator's command. Queries and dry runs get no description.
func TestOrders(t *testing.T) {
	for _, c := range []struct {
		method string
		body   proto.Message
		want   string
	}{
		{link.MethodNodes, &linkpb.Nodes{}, ""},
		{link.MethodNodes, &linkpb.Nodes{Drain: "node-1", DryRun: true}, ""},
		{link.MethodNodes, &linkpb.Nodes{Drain: "node-1"}, "drain node-1"},
		{link.MethodNodes, &linkpb.Nodes{Drain: "node-1", Shrink: true, Dead: true, Force: true}, "drain node-1 --shrink --dead --force"},
		{link.MethodNodes, &linkpb.Nodes{Drain: "node-1", Successor: "node-4"}, "replace node-1 node-4"},
		{link.MethodNodes, &linkpb.Nodes{Lost: 3}, "lost 3"},
		{link.MethodNodes, &linkpb.Nodes{Transfer: 3, Leader: "node-2"}, "transfer 3 node-2"},
		{link.MethodNodes, &linkpb.Nodes{Undrain: "node-1"}, "undrain node-1"},
		{link.MethodNodes, &linkpb.Nodes{Weigh: "node-1", Weight: 2}, "weigh node-1 2"},
		{link.MethodNodes, &linkpb.Nodes{Hold: new(true)}, "hold on"},
		{link.MethodNodes, &linkpb.Nodes{Hold: new(false)}, "hold off"},
		{link.MethodNodes, &linkpb.Nodes{Move: &linkpb.Nodes_Move{Shard: 3, From: "node-1", To: "node-2"}}, "move 3 node-1 node-2"},
		{link.MethodNodes, &linkpb.Nodes{Move: &linkpb.Nodes_Move{From: "node-1", To: "node-2"}}, "move coordinator node-1 node-2"},
		{link.MethodNodes, &linkpb.Nodes{Voters: new(uint32(5))}, "voters 5"},
		{link.MethodNodes, &linkpb.Nodes{Voters: new(uint32(0))}, "voters auto"},
		{link.MethodNodes, &linkpb.Nodes{Zone: &linkpb.Nodes_Zone{Node: "node-1", Name: "a"}}, "zone node-1 a"},
		{link.MethodNodes, &linkpb.Nodes{Zone: &linkpb.Nodes_Zone{Node: "node-1"}}, "zone node-1 none"},
		{link.MethodNodes, &linkpb.Nodes{Retire: 3}, "retire 3"},
		{link.MethodNodes, &linkpb.Nodes{Manual: new(true)}, "admission manual"},
		{link.MethodNodes, &linkpb.Nodes{Manual: new(false), DryRun: true}, ""},
		{link.MethodNodes, &linkpb.Nodes{Admit: "node-4"}, "admit node-4"},
		{link.MethodAudit, &linkpb.Audit{Limit: 5}, ""},
		{link.MethodAudit, &linkpb.Audit{Done: "demo: kill node-2"}, "demo: kill node-2"},
		{link.MethodAudit, &linkpb.Audit{Done: strings.Repeat("x", 201)}, ""},
		{link.MethodLevel, &linkpb.Level{}, ""},
		{link.MethodLevel, &linkpb.Level{Raise: 5, DryRun: true}, ""},
		{link.MethodLevel, &linkpb.Level{Raise: 5, Without: []string{"a", "b"}}, "level raise, to 5 --without a,b"},
		{link.MethodQueues, &linkpb.Queues{}, ""},
		{link.MethodQueues, &linkpb.Queues{File: []byte("[]"), DryRun: true}, ""},
		{link.MethodQueues, &linkpb.Queues{File: []byte("[]")}, "queues set, a file of 2 bytes"},
		{link.MethodSettings, &linkpb.Settings{}, ""},
		{link.MethodSettings, &linkpb.Settings{Change: []*linkpb.Setting{{Name: "holds"}}, DryRun: true}, ""},
		{link.MethodSettings, &linkpb.Settings{Change: []*linkpb.Setting{{Name: "redis", Values: []string{"secret"}}, {Name: "holds"}}}, `settings set "redis", reset "holds"`},
		{link.MethodBan, &linkpb.Ban{Player: 7}, "ban 7"},
		{link.MethodWithdrawChallenges, &linkpb.ChallengeFilter{Id: 3, Challenger: 7, Network: 9}, "challenges withdraw 3 --from 7 --network 9"},
		{link.MethodResolve, &linkpb.ResolveReport{Id: "chat:1:0:2", Note: "muted"}, `reports resolve "chat:1:0:2"`},
		{link.MethodRemoveClip, &linkpb.RemoveClip{Id: "7-A"}, `clips remove "7-A"`},
		{link.MethodDistrust, &linkpb.Distrust{Certificate: &linkpb.Certificate{Serial: "ab"}}, "revoke, the certificate ab"},
		{link.MethodVerbose, &linkpb.Verbose{}, ""},
		{link.MethodVerbose, &linkpb.Verbose{Level: "debug", LastsMs: 1500}, "log-level debug --for 1.5s"},
		{link.MethodAudit, &linkpb.Audit{}, ""},
		{"queue.join", &linkpb.Ban{Player: 7}, ""},
	} {
		payload, err := proto.Marshal(c.body)
		if err != nil {
			t.Fatal(err)
		}
		m, _ := link.LookupMethod(c.method)
		if got := m.Action(payload); got != c.want {
			t.Errorf("%s %v is %q, want %q", c.method, c.body, got, c.want)
		}
	}
}

// The matrix is written out so that a change of authorization or routing is deliberate.
func TestMethodMatrix(t *testing.T) {
	for _, c := range []struct {
		caller string
		target link.Target
		names  string
	}{
		{"node", link.ToCoordinator, "ended join relay enter leave rename block fetch who"},
		{"node", link.ToGroup, "yield offer"},
		{"node", link.ToShard, "create align confirm abort adopt-clocks census"},
		{"node", link.ToNode, "tell stale object node-report beacon sync-settings"},
		{"gateway", link.ToCoordinator, "present revoked engaged"},
		{"gateway", link.ToShard, "watch"},
		{"gateway", link.ToNode, "renew unled live follow acme"},
		{"admin", link.ToCoordinator, "level queues ban boards old maintain place announce distrust nodes audit why open webhooks redeliver"},
		{"admin", link.ToCoordinator, "search player reports resolve clips remove-clip"},
		{"admin", link.ToCoordinator, "settings games match-clocks end-table challenges withdraw-challenges rebalance-gateways"},
		{"admin", link.ToCoordinator, "messages remove-messages remove-name announcements remove-announcement public-chat evidence"},
		{"admin", link.ToGroup, "spare"},
		{"admin", link.ToShard, "seat"},
		{"admin", link.ToNode, "collect verbose connections health"},
	} {
		for name := range strings.FieldsSeq(c.names) {
			if m, _ := link.LookupMethod("cluster." + name); m.Target != c.target || m.Caller != c.caller {
				t.Errorf("%s: caller %q and target %d, want %q and %d", name, m.Caller, m.Target, c.caller, c.target)
			}
		}
	}
	seen := make(map[string]bool)
	for _, m := range link.Methods() {
		published := m.Request != nil
		if seen[m.Name] || m.Caller == "" || m.Target == 0 || published != (m.Reply != nil) || published && (m.Caller != "admin" || m.Target != link.ToCoordinator) {
			t.Errorf("duplicate or incomplete declaration: %+v", m)
		}
		seen[m.Name] = true
	}
	if got := (link.Method{Name: "cluster.new", Caller: "admin", Mutates: true}).Action(nil); got != "cluster.new" {
		t.Errorf("a mutating method without a description is audited as %q", got)
	}
}

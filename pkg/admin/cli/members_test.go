package cli

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
)

func TestTroubledNodeIsNotBalanced(t *testing.T) {
	for want, node := range map[string]operator.Node{
		"balanced: no moves are needed":          {Name: "a", Silent: true},
		"degraded: a has a slow disk":            {Name: "a", Slow: true},
		"degraded: a is on probation (flapping)": {Name: "a", Probation: "flapping"},
	} {
		var out strings.Builder
		nodes := operator.Nodes{Nodes: []operator.Node{node}}
		printMembers(&out, nodes, new(linkpb.ListGamesReply))
		if !strings.HasSuffix(out.String(), "\n"+want+"\n") {
			t.Errorf("%q, want %q", out.String(), want)
		}
		if missing, err := nodes.Undone(&linkpb.Nodes{Weigh: "b"}); missing != "" || err != nil {
			t.Errorf("a change waits for %q, %v", missing, err)
		}
	}
}

func TestOneLeaderOfAllShardsIsNotBalanced(t *testing.T) {
	for second, want := range map[[2]string]string{{"a", "b"}: "degraded: a leads every shard", {"b", "b"}: "balanced", {"a", "a"}: "balanced"} {
		var out strings.Builder
		printPlan(&out, operator.Nodes{Shards: []operator.Shard{
			{Leader: "c", Replicas: []string{"c"}}, {Group: 1, Leader: "a", Replicas: []string{"a"}}, {Group: 2, Leader: second[0], Replicas: second[1:]},
		}})
		if !strings.HasPrefix(out.String(), want) {
			t.Errorf("leader and preferred leader %v: %q", second, &out)
		}
	}
}

func TestZonesAreNamed(t *testing.T) {
	var out strings.Builder
	printPlan(&out, operator.Nodes{LostZones: "has no node left in zone north"})
	if out.String() != "degraded: the cluster has no node left in zone north\n" {
		t.Errorf("the plan is %q", &out)
	}
	if got := safety(operator.Check{ZoneRisk: "it is the last"}); got != "safe to restart, but not to remove: it is the last" {
		t.Errorf("the node is %q", got)
	}
}

func TestMembersShowStops(t *testing.T) {
	var out strings.Builder
	printMembers(&out, operator.Nodes{Nodes: []operator.Node{{Name: "a", Stopping: true}, {Name: "b", Stopping: true, Stopped: true}}}, new(linkpb.ListGamesReply))
	if want := "\tstopping\nb\t-\t0\t0\t0\t0\tstopped\n"; !strings.Contains(out.String(), want) {
		t.Errorf("%q lacks %q", &out, want)
	}
}

func TestMembersShowTheLoad(t *testing.T) {
	var out strings.Builder
	printMembers(&out, operator.Nodes{Full: []string{"the cluster is full"}, Nodes: []operator.Node{
		{Name: "a", Load: &operator.Load{Busy: 0.856, Resource: "workers", Game: "quiz"}}, {Name: "b", Load: &operator.Load{Busy: 0.1, Resource: "CPU"}}, {Name: "c"},
	}}, new(linkpb.ListGamesReply))
	if want := "of a\t86%\tworkers of quiz\nof b\t10%\tCPU\nof c\t-\tnot reported\nthe cluster is full\n"; !strings.Contains(out.String(), want) {
		t.Errorf("%q lacks %q", &out, want)
	}
}

func TestMembersShowTheNodesWanted(t *testing.T) {
	nodes := operator.Nodes{
		Nodes:  []operator.Node{{Name: "a"}, {Name: "b", LeadsCoordinator: true}},
		Wanted: &operator.Wanted{Count: 7, Reason: "demand", Why: "a crowd"},
	}
	var text, encoded strings.Builder
	printMembers(&text, nodes, new(linkpb.ListGamesReply))
	if !strings.Contains(text.String(), "\nnodes wanted: 7 (a crowd)\n") {
		t.Errorf("%q", &text)
	}
	var members []struct {
		Name   string
		Wanted *operator.Wanted `json:"nodes_wanted"`
	}
	if err := errors.Join(writeJSON(&encoded, membersJSON(nodes)), json.Unmarshal([]byte(encoded.String()), &members)); err != nil {
		t.Fatal(err)
	}
	if members[0].Name != "a" || members[0].Wanted != nil || *members[1].Wanted != *nodes.Wanted {
		t.Error(&encoded)
	}
}

func TestMembersExplainABusyHost(t *testing.T) {
	for load, explained := range map[operator.Load]bool{
		{Busy: 0.89, Resource: "CPU wait"}: true, {Busy: 0.2, Resource: "CPU wait"}: false, {Busy: 0.89, Resource: "CPU"}: false,
	} {
		var out strings.Builder
		printLoad(&out, operator.Nodes{Nodes: []operator.Node{{Name: "a", Load: &load}, {Name: "b"}}})
		if strings.Contains(out.String(), "add a node on another host") != explained {
			t.Errorf("%+v: %q", load, &out)
		}
	}
}

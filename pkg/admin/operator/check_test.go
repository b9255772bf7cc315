package operator

import (
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
)

func TestCheckRefusesAQuorumThatNeedsAPausingNode(t *testing.T) {
	const refusal = "the coordinator: its quorum would need a node that keeps being paused (b)"
	for name, c := range map[string]struct{ replicas, pausing, briefly, lossy, want string }{
		"no node pauses":            {replicas: "a b c"},
		"a peer pauses":             {replicas: "a b c", pausing: "b", want: refusal},
		"the node itself pauses":    {replicas: "a b c", pausing: "a"},
		"all nodes pause":           {replicas: "a b c", pausing: "a b c"},
		"another group's node":      {replicas: "a c d", pausing: "b"},
		"one of five pauses":        {replicas: "a b c d e", pausing: "b"},
		"two of five pause":         {replicas: "a b c d e", pausing: "b e", want: strings.Replace(refusal, "(b)", "(b, e)", 1)},
		"brief pauses break a link": {replicas: "a b c", briefly: "b", lossy: "b", want: refusal},
		"brief pauses do no harm":   {replicas: "a b c", briefly: "b"},
		"a link is lossy by itself": {replicas: "a b c", lossy: "b"},
	} {
		t.Run(name, func(t *testing.T) {
			nodes := members("a", "b", "c", "d", "e")
			nodes.Shards = []*linkpb.Placement{{Replicas: strings.Fields(c.replicas), Leader: "a"}}
			reports := new(linkpb.HealthReply)
			for _, m := range nodes.Members.Members {
				var conditions health.Conditions
				conditions.When(slices.Contains(strings.Fields(c.pausing), m.Name), health.ProcessPausing, "pauses")
				if m.Name == "c" && c.lossy != "" {
					conditions.AddLink(c.lossy, true, false)
				}
				process := &linkpb.ProcessReport{Conditions: conditions}
				if m.Name == c.briefly {
					process.Pauses = 5
				}
				reports.Nodes = append(reports.Nodes, &linkpb.NodeReport{Name: m.Name, Members: nodes.Members, Process: process})
			}
			nodes.Members.Number = 1
			for i, zone := range []string{"north", "east", "east", "west", "west"} {
				nodes.Members.Members[i].Zone = zone
			}
			replies := map[string]proto.Message{link.MethodHealth: reports, link.MethodNodes: nodes, link.MethodSpare: new(linkpb.SpareReply)}
			handle := func(c *link.Conn, req *linkpb.Request) {
				c.Respond(req.Id, &linkpb.Response{Payload: must(proto.Marshal(replies[req.Method]))})
			}
			transport := peertest.Transport(t, peer.RoleNode, "a")
			port, served := peertest.Port(t, transport, "127.0.0.1:0"), make(chan error, 1)
			go func() {
				served <- link.Serve(t.Context(), port, link.Config{Transport: transport}, link.Handler{Request: handle})
			}()
			t.Cleanup(func() { <-served })
			l := &Links{
				Transport: peertest.Transport(t, peer.RoleAdmin, "operator"),
				Addresses: func() map[string]string { return map[string]string{"a": port.Addr().String()} },
			}
			if check, err := l.Check(t.Context(), "a"); err != nil || strings.Join(check.Stops, "; ") != c.want || !strings.Contains(check.ZoneRisk, "north") {
				t.Errorf("%+v, %v", check, err)
			}
			if _, err := l.Check(t.Context(), "typo"); err == nil || !strings.Contains(err.Error(), "unknown node") {
				t.Errorf("the check of a typo: %v", err)
			}
		})
	}
}

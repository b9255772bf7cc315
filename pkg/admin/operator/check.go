package operator

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/wire/wirepb"
)

// Check says whether a node or gateway is safe to stop now.
type Check struct {
	Node  string   `json:"node"`
	Stops []string `json:"stops"` // what would stall without Node, and why; empty = safe to stop

	Gateway bool `json:"gateway,omitempty"` // Node names a gateway

	ZoneRisk string `json:"zone_risk,omitempty"` // why the node must return or be replaced, although nothing would stall
}

// Check asks the leader of each group on a node whether the group could continue immediately without the node. The answer
// holds only for that moment. It also refuses a stop after which the process or its peers could not link again, or
// a quorum would need a node that keeps being paused.
// If only a gateway has the name, or it is given as gateway/NAME, Check asks whether the other gateways have room for its clients.
func (l *Links) Check(ctx context.Context, name string) (Check, error) {
	found := l.findings(ctx)
	if gateway, named := strings.CutPrefix(name, peer.RoleGateway+"/"); named {
		return l.checkGateway(ctx, gateway, found)
	}
	c := Check{Node: name, Stops: append([]string{}, found.Obstacles(peer.RoleNode, name)...)}
	nodes, err := l.Nodes(ctx, nil)
	if err != nil && len(c.Stops) > 0 { // an expired certificate also keeps the operator from the leader
		return c, nil
	}
	if err != nil {
		return c, err
	}
	node, member := nodes.Find(name)
	if !member {
		if slices.ContainsFunc(nodes.Gateways, func(g Gateway) bool { return g.Name == name }) {
			return l.checkGateway(ctx, name, found)
		}
		return c, Refusal{wirepb.Code_NOT_FOUND, fmt.Sprintf("unknown node %q; admin members lists the nodes, and admin gateway list the gateways", name)}
	}
	c.ZoneRisk = node.ZoneRisk
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	pausingNodes := found.PausingNodes()
	for _, s := range nodes.Shards {
		if !s.Moving && !slices.Contains(s.Replicas, name) { // a moving shard may have replicas on other nodes too
			continue
		}
		what := fmt.Sprint("shard ", s.Group)
		if s.Group == 0 {
			what = "the coordinator"
		}
		pausing := pausingInQuorum(s.Replicas, name, pausingNodes)
		reply := new(linkpb.SpareReply)
		_, err := l.ask(ctx, cmp.Or(s.Leader, s.Replicas[0]), &linkpb.Request{Method: link.MethodSpare, Group: s.Group}, &linkpb.Spare{Node: name}, reply)
		switch {
		case errors.Is(err, ErrNoLeader):
			c.Stops = append(c.Stops, what+": no reachable node is its leader")
		case err != nil:
			return c, err
		case reply.Lacks != "":
			c.Stops = append(c.Stops, what+": "+reply.Lacks)
		case len(pausing) > 0:
			c.Stops = append(c.Stops, fmt.Sprintf("%s: its quorum would need a node that keeps being paused (%s)", what, strings.Join(pausing, ", ")))
		}
	}
	return c, nil
}

// pausingInQuorum returns the replicas that keep being paused, if the others are no quorum without the stopped node. It returns none if
// that node is paused too, so that an overloaded cluster can still be restarted with other settings.
func pausingInQuorum(replicas []string, stopped string, pausingNodes []string) (pausing []string) {
	steady := 0
	for _, name := range replicas {
		switch {
		case slices.Contains(pausingNodes, name):
			pausing = append(pausing, name)
		case name != stopped:
			steady++
		}
	}
	if steady > len(replicas)/2 || slices.Contains(pausing, stopped) {
		return nil
	}
	return pausing
}

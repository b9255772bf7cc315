package membership

import (
	"maps"
	"slices"

	"teahouse/node/coordinator/state"
	"teahouse/node/membership/leadership"
	"teahouse/pkg/cluster/link"
)

// Stats is the cluster's health as the coordinator's leader sees it. On other nodes it is empty.
type Stats struct {
	Groups []GroupHealth `json:"groups,omitempty"`
	Nodes  []NodeHealth  `json:"nodes,omitempty"`

	Gateways []GatewayHealth `json:"gateways,omitempty"`
}

// GatewayHealth is the health of a gateway with a link to this node.
type GatewayHealth struct {
	Gateway  string `json:"gateway" metric:"label=gateway"`
	Outdated bool   `json:"outdated" help:"1 while the gateway is not known to support the cluster's level, else 0. Only the coordinator's leader exports it."`
}

// GroupHealth is the health of a Raft group.
type GroupHealth struct {
	Group    uint32 `json:"group" metric:"label=group"`
	Degraded bool   `json:"degraded" help:"1 while the group has fewer replicas in sync than it should, else 0. Only the coordinator's leader exports it."`
}

// NodeHealth is the health of a member.
type NodeHealth struct {
	Node      string `json:"node" metric:"label=node"`
	Probation string `json:"probation" metric:"said" help:"1 while the node is on probation, else 0. Only the coordinator's leader exports it."`
	Impaired  string `json:"impaired" metric:"said" help:"1 while the node leaves leaderships to others for lack of the database, game workers or an accepted token key, else 0. Only the coordinator's leader exports it."`
}

// stats returns the cluster's health if this node leads the coordinator.
func (o *operations) stats() (s Stats) {
	if !o.groups.ServesCoordinator() {
		return s
	}
	plan, _ := o.coord.Planned()
	s.Groups = o.health.groups(plan, link.Spared(o.coord.View().Members)...)
	_, probation := o.health.troubled()
	_, impairments := o.health.problems()
	for _, m := range plan.Members {
		s.Nodes = append(s.Nodes, NodeHealth{m.Name, probation[m.Name], exportedImpairment(impairments[m.Name])})
	}
	gateways, level := o.contacts.GatewayLevels(), state.Level(o.coord.View().Members)
	for _, name := range slices.Sorted(maps.Keys(gateways)) {
		s.Gateways = append(s.Gateways, GatewayHealth{name, gateways[name] < level})
	}
	return s
}

// exportedImpairment leaves out a full disk, which has a metric and an alert of its own.
func exportedImpairment(why string) string {
	if why == leadership.NoDiskSpace {
		return ""
	}
	return why
}

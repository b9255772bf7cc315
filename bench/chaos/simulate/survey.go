package simulate

import (
	"slices"

	"teahouse/node/coordinator/placement"
)

// registryName is the service registry's name in network partitions (world.cuts).
const registryName = "registry"

// survey returns the reports of the nodes that n reaches, as cluster.replicas does.
func (n *node) survey() map[string]*placement.Report {
	reports := make(map[string]*placement.Report)
	for _, o := range n.w.nodes {
		if !o.up || o.paused || n.w.isCut(n.name, o.name) {
			continue
		}
		report := &placement.Report{Replicas: make(map[uint32]placement.Condition), Slow: o.slowSync > 0, Run: uint64(o.life)}
		for _, r := range o.replicas {
			report.Replicas[uint32(r.g.id)] = r.condition()
		}
		reports[o.name] = report
	}
	return reports
}

// share sends the members' records to the nodes that have answered a survey.
func (n *node) share(records []placement.Record, reports map[string]*placement.Report) {
	for _, o := range n.w.nodes {
		if reports[o.name] != nil {
			o.records = records
		}
	}
}

func (r *replica) condition() placement.Condition {
	switch l := r.g.leader(); {
	case l == nil, !r.runs, !l.reaches(r), !l.conf().has(r.n.server()):
		return placement.Detached
	case !r.conf().votes(r.n.server()), r.applied+64 < l.commit:
		return placement.CatchingUp
	}
	return placement.InSync
}

// knowsLeader reports whether n reaches a node that has announced that it leads a group.
func (n *node) knowsLeader(group uint32) bool {
	return slices.ContainsFunc(n.w.nodes, func(o *node) bool { return o.up && o.announced[group] != nil && !n.w.isCut(n.name, o.name) })
}

// registered reports whether the registry shows a node.
func (w *world) registered(name string) bool {
	return !w.isCut(name, registryName) && slices.ContainsFunc(w.nodes, func(o *node) bool { return o.name == name && o.up })
}

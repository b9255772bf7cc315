package load

import (
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state"
	"teahouse/node/load/decide"
	"teahouse/node/load/price"
	"teahouse/node/load/size"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// Survey is what the members have reported to the coordinator's leader. Its maps are by member, and are never modified.
type Survey struct {
	Replies map[string]*linkpb.ReplicasReply // of those that have answered
	Reports map[string]*placement.Report     // the same in the terms of package placement
	Gone    map[string]time.Duration         // as placement.Health.Gone
}

func (s Survey) usage() map[string]*linkpb.Usage {
	usage := make(map[string]*linkpb.Usage)
	for name, r := range s.Replies {
		if r.Usage != nil {
			usage[name] = r.Usage
		}
	}
	return usage
}

// nodes describes the members of v.
func (s Survey) nodes(v coordinator.View) size.Nodes {
	n := size.Nodes{Members: len(v.Members.GetMembers()), Replicated: v.Degraded(s.Reports) == ""}
	for _, m := range v.Members.GetMembers() {
		r := s.Replies[m.Name]
		switch {
		case r != nil:
			n.Running++
			n.CatchingUp = n.CatchingUp || len(r.CatchingUp) > 0
			n.Replicated = n.Replicated && !r.CopyingObjects && r.Members >= v.Members.Number
		case !m.Stopped && s.Gone[m.Name] < wantedLease: // it may only be cut off
			n.Running++
			n.Replicated = false
		}
	}
	return n
}

// gather joins a survey and the coordinator's state.
func (s *Service) gather(v coordinator.View, survey Survey) decide.Facts {
	coord := s.cfg.Coordinator
	cluster, _ := coord.Planned()
	records := coord.Admission()
	f := decide.Facts{
		Facts: price.Facts{
			Cluster: cluster, Leaders: make(map[uint32]string), Usage: survey.usage(),
			Tables: coord.Census, KindOf: coord.KindOf, Offers: coord.Offers, InForce: records.InForce,
		},
		Failed: make(map[string]string), Waiting: records.Line, Counting: !versions.Ledger.At(state.Level(v.Members)),
		ShardMatches: records.ShardMatches, Nodes: survey.nodes(v),
		Wanted: size.State{Count: int(records.Wanted.GetCount()), Floor: int(records.Wanted.GetFloor()), Lost: int(records.Wanted.GetLost())},
	}
	for _, shard := range cluster.Shards {
		f.Leaders[shard.ID] = s.cfg.Leader(game.GroupID(shard.ID))
	}
	for name, r := range survey.Replies {
		f.Failed[name] = r.Impairment
	}
	return f
}

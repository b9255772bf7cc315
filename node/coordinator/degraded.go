package coordinator

import (
	"fmt"

	"teahouse/node/coordinator/placement"
)

// Degraded says why some group is not fully replicated, or returns "". reports has an entry for each node that has just responded.
func (v View) Degraded(reports map[string]*placement.Report) string {
	switch {
	case v.Cluster == "":
		return "the member list is not known yet"
	case v.Replacing != nil:
		return v.Replacing.Node + " has a new disk, which is receiving its replicas"
	}
	for _, s := range append([]Shard{{Replicas: v.Voters, Arranging: v.Arranging}}, v.Shards...) {
		if s.Arranging != 0 {
			return fmt.Sprintf("the replicas of group %d are changing", s.ID)
		}
		for _, name := range s.Replicas {
			if problem := reports[name].Problem(name, uint32(s.ID)); problem != "" {
				return problem
			}
		}
	}
	return ""
}

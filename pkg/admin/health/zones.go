package health

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"teahouse/pkg/cluster/link/linkpb"
)

// enoughZones is the number of zones from which no zone holds a majority of a group's three replicas.
const enoughZones = 3

// lacksZone reports whether members have no node in a zone, and too few other zones to do without it. A node without a zone counts
// as a zone of its own.
func lacksZone(members []*linkpb.Member, zone string) bool {
	zones, unknown := make(map[string]bool), 0
	for _, m := range members {
		if m.Zone == "" {
			unknown++
		} else {
			zones[m.Zone] = true
		}
	}
	return zone != "" && !zones[zone] && len(zones) > 0 && len(zones)+unknown < enoughZones
}

// ZoneRisk says why the removal of a node would cost redundancy across zones, or returns "".
func ZoneRisk(list *linkpb.Members, node string) string {
	var zone string
	var staying []*linkpb.Member
	for _, m := range list.GetMembers() {
		switch {
		case m.Name == node:
			zone = m.Zone
		case !m.Draining && !m.Stopped:
			staying = append(staying, m)
		}
	}
	if !lacksZone(staying, zone) {
		return ""
	}
	return fmt.Sprintf("%s is the last node of zone %s, and without it the failure of one other zone would stop play", node, zone)
}

// LostZones says which zones the cluster has lost to graceful stops, if that has cost redundancy; otherwise it returns "". The text
// follows the words "the cluster". A cluster that has never had more zones has lost none.
func LostZones(list *linkpb.Members) string {
	zones := make(map[string]bool)
	var nodes []string
	for _, e := range list.GetEvicted() {
		if lacksZone(list.GetMembers(), e.Zone) {
			zones[e.Zone], nodes = true, append(nodes, e.Name)
		}
	}
	if len(nodes) == 0 {
		return ""
	}
	return fmt.Sprintf("has no node left in zone %s, so the failure of one other zone would stop play; start a node there, or accept that "+
		"with admin drain for %s", strings.Join(slices.Sorted(maps.Keys(zones)), " or "), strings.Join(nodes, ", "))
}

package roster

import (
	"slices"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
)

// Servers returns the members' Raft server ids, by name.
func Servers(members *linkpb.Members) map[string]raftgroup.ServerID {
	ids := make(map[string]raftgroup.ServerID)
	for _, m := range members.GetMembers() {
		ids[m.Name] = raftgroup.ServerID(m.Server)
	}
	return ids
}

// Evicted returns the server that may rejoin under a name, or "".
func Evicted(m *linkpb.Members, name string) string {
	for _, e := range m.GetEvicted() {
		if e.Name == name {
			return e.Server
		}
	}
	return ""
}

// Forgotten reports whether the last node with this name was evicted after a graceful stop.
func Forgotten(m *linkpb.Members, name string) bool {
	return slices.ContainsFunc(m.GetEvicted(), func(e *linkpb.Eviction) bool { return e.Name == name && e.Stopped })
}

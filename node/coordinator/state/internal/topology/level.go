package topology

import (
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// LevelOf returns the cluster's level according to a member list.
func LevelOf(m *linkpb.Members) uint32 { return max(versions.FirstLevel, m.GetLevel()) }

// Level returns the cluster's level.
func (t *Topology) Level() uint32 { return LevelOf(t.members) }

func (t *Topology) allows(f versions.Feature) bool { return f.At(t.Level()) }

// Raise raises the cluster's level, which is never lowered. Every member must have reported that it knows the new level, unless it
// is named in Without: such a node may be gone for good, and it halts if it comes back with the old binary.
func (t *Topology) Raise(l *coordpb.Level) game.Code {
	unknown := func(name string) bool {
		m, _ := t.find(name)
		return m == nil
	}
	switch {
	case l.GetLevel() <= t.Level():
		return wirepb.Code_OK
	case slices.ContainsFunc(l.GetWithout(), unknown):
		return wirepb.Code_BAD_REQUEST
	case len(Unable(t.members, l.GetLevel(), l.GetWithout())) > 0:
		return wirepb.Code_UNAVAILABLE
	}
	next := t.editMembers()
	if !t.allows(versions.Voters) && versions.Voters.At(l.GetLevel()) {
		t.arranging = next.Number // the coordinator's group is to drop the members that do not vote
	}
	next.Level = l.GetLevel()
	return wirepb.Code_OK
}

// Unable returns the members that have not reported that they can run at a level, except those named in without.
func Unable(list *linkpb.Members, level uint32, without []string) (members []*linkpb.Member) {
	for _, m := range list.GetMembers() {
		able := m.GetVersions() != nil && knowsLevel(m, level)
		if !able && !slices.Contains(without, m.GetName()) {
			members = append(members, m)
		}
	}
	return members
}

func knowsLevel(m *linkpb.Member, level uint32) bool {
	return versions.Range{Min: m.GetVersions().GetMinLevel(), Max: m.GetVersions().GetMaxLevel()}.Holds(level)
}

// compatible reports whether a new node's binary knows the cluster's level and all games that are offered. A member that lacks a
// game would make it unplayable for the whole cluster.
func (t *Topology) compatible(m *linkpb.Member, settings *coordpb.Settings) bool {
	for _, q := range settings.GetQueues() {
		for _, mode := range q.GetModes() {
			if newestVersion(m, mode.GetGame()) == 0 && t.Playable(mode.GetGame()) {
				return false
			}
		}
	}
	return knowsLevel(m, t.Level())
}

// GameVersion returns the game's version for a new table of this mode: the highest that every member plays. A member that has not
// reported its versions counts as version 1.
func (t *Topology) GameVersion(mode *coordpb.Mode) uint32 {
	version := max(1, mode.GetVersion())
	if t.allows(versions.Presence) { // ignore the mode's version: the stored queues may be older than the binaries
		version = math.MaxUint32
	}
	for _, m := range t.members.GetMembers() {
		version = min(version, max(1, newestVersion(m, mode.GetGame())))
	}
	return version
}

// Playable reports whether every member knows a game.
func (t *Topology) Playable(name string) bool {
	return !slices.ContainsFunc(t.members.GetMembers(), func(m *linkpb.Member) bool {
		return m.GetVersions() != nil && newestVersion(m, name) == 0
	})
}

// newestVersion returns the newest version of a game that a member plays; 0 = none, or not reported.
func newestVersion(m *linkpb.Member, name string) uint32 {
	for _, g := range m.GetVersions().GetGames() {
		if g.GetName() == name {
			return g.GetNewest()
		}
	}
	return 0
}

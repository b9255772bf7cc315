package state

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// maxRetired bounds the server ids that are remembered as replaced; the oldest is forgotten. A forgotten
// server is not a member of any group either, so it cannot vote; its node only gets a less clear
// reason.
const maxRetired = 1024

// replacement is a node whose new disk is not yet a member of all its groups.
type replacement struct {
	name   string
	server string
	groups []game.GroupID // still to be joined, by id, so the coordinator's comes first
}

// replace lets a node's new disk replace its previous one. One node at a time: until all its groups are
// complete again, another loss could cost a majority.
func (s *State) replace(r *coordpb.Replace, e *Effects) Result {
	list := s.members.GetMembers()
	i := slices.IndexFunc(list, func(m *linkpb.Member) bool { return m.GetName() == r.GetName() })
	switch {
	case i < 0:
		return s.admit(r, e)
	case list[i].GetServer() == r.GetServer(): // a repetition
		s.report(i, r.GetVersions(), e)
		return Result{}
	case slices.Contains(s.members.GetRetired(), r.GetServer()):
		return Result{Code: wirepb.Code_SUPERSEDED}
	case r.GetServer() == "" || slices.ContainsFunc(list, func(m *linkpb.Member) bool { return m.GetServer() == r.GetServer() }):
		return Result{Code: wirepb.Code_BAD_REQUEST}
	case s.replacing != nil && s.replacing.name != r.GetName():
		return Result{Code: wirepb.Code_UNAVAILABLE}
	}
	next := proto.CloneOf(s.members) // views share the old list
	next.Number++
	next.Members[i].Server, next.Members[i].Versions = r.GetServer(), proto.CloneOf(r.GetVersions())
	next.Retired = append(next.Retired, list[i].GetServer())
	next.Retired = next.Retired[max(0, len(next.Retired)-maxRetired):]
	s.members = next
	// The coordinator's group first: the node learns from its log which shards it keeps.
	s.replacing = &replacement{name: r.GetName(), server: r.GetServer(), groups: []game.GroupID{game.Coordinator}}
	for _, sh := range s.shards {
		if slices.Contains(sh.replicas, r.GetName()) {
			s.replacing.groups = append(s.replacing.groups, sh.id)
		}
	}
	e.Viewed = true
	return Result{}
}

// replaced records that the new disk is a member of one more group.
func (s *State) replaced(r *coordpb.Replaced, e *Effects) Result {
	if s.replacing == nil || s.replacing.server != r.GetServer() {
		return Result{}
	}
	left := slices.Clone(s.replacing.groups) // views share the old list
	left = slices.DeleteFunc(left, func(id game.GroupID) bool { return id == game.GroupID(r.GetGroup()) })
	if len(left) == len(s.replacing.groups) {
		return Result{}
	}
	if len(left) == 0 {
		s.replacing = nil
	} else {
		s.replacing = &replacement{name: s.replacing.name, server: s.replacing.server, groups: left}
	}
	e.Viewed = true
	return Result{}
}

func (r *replacement) message() *coordpb.Replacement {
	if r == nil {
		return nil
	}
	m := &coordpb.Replacement{Name: r.name, Server: r.server}
	for _, id := range r.groups {
		m.Groups = append(m.Groups, uint32(id))
	}
	return m
}

func restoreReplacement(m *coordpb.Replacement) *replacement {
	if m == nil {
		return nil
	}
	r := &replacement{name: m.GetName(), server: m.GetServer()}
	for _, id := range m.GetGroups() {
		r.groups = append(r.groups, game.GroupID(id))
	}
	return r
}

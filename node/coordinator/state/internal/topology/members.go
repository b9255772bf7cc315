package topology

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxMembers = 1000 // every process has a link to each node
	// maxRetired limits the remembered server ids of replaced disks, and the evictions. A forgotten server is in no group, so it
	// cannot vote; its node only gets a less clear reason.
	maxRetired = 1024
	// maxRevoked limits the revoked certificates that have not expired. At the limit, the cluster needs another CA.
	maxRevoked = 1024
)

func byName(a, b *linkpb.Member) int { return cmp.Compare(a.GetName(), b.GetName()) }

func evictionOf(name string) func(*linkpb.Eviction) bool {
	return func(e *linkpb.Eviction) bool { return e.GetName() == name }
}

// eviction returns what the cluster remembers of an evicted member.
func eviction(m *linkpb.Member) *linkpb.Eviction {
	e := &linkpb.Eviction{Name: m.GetName(), Server: m.GetServer()}
	if m.GetStopped() {
		e.Stopped, e.Weight, e.Zone = true, m.GetWeight(), m.GetZone()
	}
	return e
}

// find returns a member and its index in the list, or nil and -1.
func (t *Topology) find(name string) (*linkpb.Member, int) {
	for i, m := range t.members.GetMembers() {
		if m.GetName() == name {
			return m, i
		}
	}
	return nil, -1
}

// server returns a member's Raft server id, or "".
func (t *Topology) server(name string) string {
	m, _ := t.find(name)
	return m.GetServer()
}

// serverFree reports whether a new disk may have a Raft server id.
func (t *Topology) serverFree(id string) bool {
	return id != "" && !slices.ContainsFunc(t.members.GetMembers(), func(m *linkpb.Member) bool { return m.GetServer() == id })
}

// retire remembers that a server id must never return.
func retire(list *linkpb.Members, server string) {
	list.Retired = append(list.Retired, server)
	list.Retired = list.Retired[max(0, len(list.Retired)-maxRetired):]
}

// Register applies a node's report of its name, disk and versions. It admits a new node, and lets a member's new disk replace the
// previous one. Only one node is replaced at a time: until all its groups are complete again, another loss could cost a quorum.
func (t *Topology) Register(r *coordpb.Replace, settings *coordpb.Settings) game.Code {
	m, i := t.find(r.GetName())
	switch {
	case m == nil:
		return t.admit(r, settings)
	case m.GetServer() == r.GetServer():
		if v := r.GetVersions(); v != nil && !proto.Equal(m.GetVersions(), v) {
			t.editMembers().Members[i].Versions = proto.CloneOf(v)
		}
		return wirepb.Code_OK
	case slices.Contains(t.members.GetRetired(), r.GetServer()):
		return wirepb.Code_SUPERSEDED
	case !t.serverFree(r.GetServer()):
		return wirepb.Code_BAD_REQUEST
	case t.replacing != nil && t.replacing.Name != r.GetName():
		return wirepb.Code_UNAVAILABLE
	}
	next := t.editMembers()
	next.Members[i].Server, next.Members[i].Versions = r.GetServer(), proto.CloneOf(r.GetVersions())
	retire(next, m.GetServer())
	// The coordinator's group comes first, because the node learns from its log which shards it hosts.
	t.replacing = &coordpb.Replacement{Name: r.GetName(), Server: r.GetServer(), Groups: []uint32{uint32(game.Coordinator)}}
	for _, sh := range t.shards {
		if slices.Contains(sh.replicas, r.GetName()) {
			t.replacing.Groups = append(t.replacing.Groups, uint32(sh.id))
		}
	}
	return wirepb.Code_OK
}

// Replaced records that the new disk has joined one more group.
func (t *Topology) Replaced(r *coordpb.Replaced) {
	i := slices.Index(t.replacing.GetGroups(), r.GetGroup())
	if i < 0 || t.replacing.Server != r.GetServer() {
		return
	}
	t.replacing, t.viewChanged = proto.CloneOf(t.replacing), true
	t.replacing.Groups = slices.Delete(t.replacing.Groups, i, i+1)
	if len(t.replacing.Groups) == 0 {
		t.replacing = nil
	}
}

// admit adds a node with a new name. Its certificate has shown that it belongs to the cluster.
func (t *Topology) admit(r *coordpb.Replace, settings *coordpb.Settings) game.Code {
	m := &linkpb.Member{Name: r.GetName(), Server: r.GetServer(), Zone: r.GetZone(), Weight: 1, Versions: proto.CloneOf(r.GetVersions())}
	switch {
	case !t.allows(versions.Scaling):
		return wirepb.Code_NOT_FOUND
	case !r.GetFresh(), slices.Contains(t.members.GetRetired(), r.GetServer()):
		return wirepb.Code_SUPERSEDED // the node was removed, so its disk is out of date
	case r.GetName() == "", !t.serverFree(r.GetServer()), !t.compatible(m, settings):
		return wirepb.Code_BAD_REQUEST
	case len(t.members.GetMembers()) >= maxMembers:
		return wirepb.Code_UNAVAILABLE
	}
	t.voters = t.voterNames() // from now on, the order of names does not choose the voters
	next := t.editMembers()
	if i := slices.IndexFunc(next.Evicted, evictionOf(m.Name)); i >= 0 {
		m.Weight, m.Zone = max(1, next.Evicted[i].GetWeight()), cmp.Or(m.Zone, next.Evicted[i].GetZone())
	}
	next.Members = append(next.Members, m)
	next.Evicted = slices.DeleteFunc(next.Evicted, evictionOf(m.Name))
	slices.SortFunc(next.Members, byName)
	t.arranging = next.Number
	return wirepb.Code_OK
}

// RevokeCertificate revokes a certificate, and forgets those that have expired.
func (t *Topology) RevokeCertificate(c *linkpb.Certificate) game.Code {
	same := func(other *linkpb.Certificate) bool { return other.GetSerial() == c.GetSerial() }
	expired := func(other *linkpb.Certificate) bool { return other.GetUntilS() <= c.GetNowS() }
	if slices.ContainsFunc(t.members.GetRevoked(), same) || expired(c) {
		return wirepb.Code_OK
	}
	revoked := slices.DeleteFunc(slices.Clone(t.members.GetRevoked()), expired)
	if len(revoked) >= maxRevoked {
		return wirepb.Code_UNAVAILABLE
	}
	t.editMembers().Revoked = append(revoked, &linkpb.Certificate{Serial: c.GetSerial(), UntilS: c.GetUntilS()})
	return wirepb.Code_OK
}

package objects

import (
	"encoding/binary"
	"slices"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/store/blobstore"
)

// replicationFactor is the number of copies of each object, in a cluster with enough nodes.
const replicationFactor = 3

// layout assigns objects to nodes, for one member list. It is immutable.
type layout struct {
	number   uint64 // the member list's number
	members  []string
	draining []string
	ring     *ring.Ring // without the draining members
}

func newLayout(m *linkpb.Members) (*layout, error) {
	l := &layout{number: m.GetNumber()}
	var on []ring.Member
	for _, one := range m.GetMembers() {
		l.members = append(l.members, one.Name)
		if one.Draining {
			l.draining = append(l.draining, one.Name)
		} else {
			on = append(on, ring.Member{Name: one.Name, Weight: int(one.Weight), Zone: one.Zone})
		}
	}
	var err error
	l.ring, err = ring.New(on)
	return l, err
}

func key(id blobstore.ID) uint64 { return binary.BigEndian.Uint64(id[:]) }

// holders returns the members that should store an object, in different zones if possible.
func (l *layout) holders(id blobstore.ID) []string {
	return l.ring.Successors(key(id), replicationFactor)
}

// order lists all members: the holders first, then their substitutes in order.
func (l *layout) order(id blobstore.ID) []string {
	order := l.ring.Successors(key(id), l.ring.Len())
	for _, name := range l.members {
		if !slices.Contains(order, name) {
			order = append(order, name)
		}
	}
	return order
}

// actingHolders are an object's holders once the replaced members are skipped.
func (l *layout) actingHolders(id blobstore.ID, replaced func(string) bool) []string {
	order := slices.DeleteFunc(l.ring.Successors(key(id), l.ring.Len()), replaced)
	return order[:min(replicationFactor, len(order))]
}

// enough is how many copies must be on disk before a write succeeds: a majority of the holders.
func (l *layout) enough() int { return l.copies()/2 + 1 }

// copies is the wanted number of copies of each object.
func (l *layout) copies() int { return max(1, min(replicationFactor, l.ring.Len())) }

// action is what a node does about one object.
type action int

const (
	nothing action = iota
	fetch          // the node should have the object, and does not
	drop           // the node need not keep a copy, and deletes any that it has
)

// decide returns the action for the node self. has reports which nodes have listed an intact copy while using the same member list as
// self, and self must still use that list when it drops its copy. Then two nodes never both drop their copies because the other has
// one: a holder under this list keeps its copy until it uses a newer list, and the holders under that list have theirs.
func decide(self string, holders []string, has func(string) bool) action {
	if slices.Contains(holders, self) {
		if has(self) {
			return nothing
		}
		return fetch
	}
	if len(holders) == 0 || slices.ContainsFunc(holders, func(name string) bool { return !has(name) }) {
		return nothing
	}
	return drop
}

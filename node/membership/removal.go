package membership

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

const (
	// evictedFile is in the data directory from the discovery of an eviction until the node has joined again. It names the old server.
	evictedFile = "evicted"
	// rejoinedFor is how long a node reports that it has rejoined, so that the coordinator's leader puts it on probation.
	rejoinedFor = 5 * time.Minute
)

// The errors that stop a node because its data directory no longer belongs to a member of the cluster.
var (
	// ErrLetGo stops a node that is decommissioned while it runs.
	ErrLetGo = errors.New("the node was decommissioned and hosts no replicas; to add it again, start it with an empty data directory")
	// ErrRemoved stops a node that was removed before it started.
	ErrRemoved = errors.New("the node was removed from the cluster and does not rejoin by itself; to add it again, start it with an empty data directory")

	errEvicted   = errors.New("the node was evicted while it was unreachable; it sets its data directory aside and rejoins on probation")
	errForgotten = errors.New("the node was forgotten after its graceful stop; it sets its data directory aside and rejoins")
	errReplaced  = errors.New("the cluster goes on without this disk: it was replaced, or the node was decommissioned; start the node on its newest data directory or on an empty one")
	errNameTaken = errors.New("the node was evicted, and another node has taken its name; to add it again, start it with a new certificate and an empty data directory")
)

// RestartsEmpty reports whether Serve ended because the data is obsolete. The disk is marked, and the node should start again.
func RestartsEmpty(err error) bool {
	return errors.Is(err, ErrOutdated) || errors.Is(err, errEvicted) || errors.Is(err, errForgotten)
}

// retired returns an error if a member list, from the node's own log or from a link, says that this disk is no longer a member's.
func (n *Node) retired(m *linkpb.Members) error {
	if !slices.Contains(m.GetRetired(), string(n.server)) && evicted(m, n.name) != string(n.server) {
		return nil
	}
	var why error
	switch {
	case servers(m)[n.name] != "":
		why = errReplaced
	case forgotten(m, n.name):
		why = errForgotten
	case evicted(m, n.name) == string(n.server):
		why = errEvicted
	case n.confirmed.Load():
		why = ErrLetGo
	default:
		why = ErrRemoved
	}
	return fmt.Errorf("host: %s: %w", n.server, why)
}

// evicted returns the server that may rejoin under a name, or "".
func evicted(m *linkpb.Members, name string) string {
	for _, e := range m.GetEvicted() {
		if e.Name == name {
			return e.Server
		}
	}
	return ""
}

// forgotten reports whether the last node with this name was evicted after a graceful stop.
func forgotten(m *linkpb.Members, name string) bool {
	return slices.ContainsFunc(m.GetEvicted(), func(e *linkpb.Eviction) bool { return e.Name == name && e.Stopped })
}

// discard marks the disk to be set aside if the reason why Serve ended calls for it. It returns that reason, or else its own failure.
func (n *Node) discard(reason error) error {
	var err error
	switch {
	case errors.Is(reason, ErrOutdated):
		err = n.disk.Forsake("an older copy: other nodes have seen newer data from this server")
	case errors.Is(reason, errForgotten):
		err = n.disk.Forsake("the node was forgotten after its graceful stop")
	case errors.Is(reason, errEvicted):
		if err = n.writeNote(evictedFile, string(n.server)); err == nil {
			err = n.disk.Forsake("the node was evicted")
		}
	}
	if err != nil {
		return fmt.Errorf("host: cannot set the obsolete data directory aside; start the node with an empty one: %w", err)
	}
	return reason
}

// rejoin records that a node that was evicted is a member again.
func (n *Node) rejoin() error {
	n.rejoined.Store(new(time.Now()))
	if err := os.Remove(filepath.Join(n.cfg.Data, evictedFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("host: %w", err)
	}
	return nil
}

func (n *Node) justRejoined() bool {
	at := n.rejoined.Load()
	return at != nil && time.Since(*at) < rejoinedFor
}

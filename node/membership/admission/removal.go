package admission

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"time"

	"teahouse/node/membership/internal/notes"
	"teahouse/node/membership/roster"
	"teahouse/pkg/cluster/link/linkpb"
)

// rejoinedFor is how long a node reports that it has rejoined, so that the coordinator's leader puts it on probation.
const rejoinedFor = 5 * time.Minute

// The errors that stop a node because its data directory no longer belongs to a member of the cluster.
var (
	// ErrLetGo stops a node that is decommissioned while it runs.
	ErrLetGo = errors.New("the node was decommissioned and hosts no replicas; to add it again, start it with an empty data directory; if it was started with --init, save its keys first")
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

// Retired returns an error if a member list, from the node's own log or from a link, says that this disk is no longer a member's.
func (j *Joiner) Retired(m *linkpb.Members) error {
	if !slices.Contains(m.GetRetired(), string(j.cfg.Server)) && roster.Evicted(m, j.cfg.Name) != string(j.cfg.Server) {
		return nil
	}
	var why error
	switch {
	case roster.Servers(m)[j.cfg.Name] != "":
		why = errReplaced
	case roster.Forgotten(m, j.cfg.Name):
		why = errForgotten
	case roster.Evicted(m, j.cfg.Name) == string(j.cfg.Server):
		why = errEvicted
	case j.confirmed.Load():
		why = ErrLetGo
	default:
		why = ErrRemoved
	}
	return fmt.Errorf("host: %s: %w", j.cfg.Server, why)
}

// Discard marks the disk to be set aside if the reason why Serve ended calls for it. It returns that reason, or else its own failure.
func (j *Joiner) Discard(reason error) error {
	var err error
	switch {
	case errors.Is(reason, ErrOutdated):
		err = j.cfg.Disk.Forsake("an older copy: other nodes have seen newer data from this server")
	case errors.Is(reason, errForgotten):
		err = j.cfg.Disk.Forsake("the node was forgotten after its graceful stop")
	case errors.Is(reason, errEvicted):
		if err = j.cfg.Data.Write(notes.Evicted, string(j.cfg.Server)); err == nil {
			err = j.cfg.Disk.Forsake("the node was evicted")
		}
	}
	if err != nil {
		return fmt.Errorf("host: cannot set the obsolete data directory aside; start the node with an empty one: %w", err)
	}
	return reason
}

// rejoin records that a node that was evicted is a member again.
func (j *Joiner) rejoin() error {
	j.rejoined.Store(new(time.Now()))
	if err := os.Remove(j.cfg.Data.Path(notes.Evicted)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("host: %w", err)
	}
	return nil
}

// JustRejoined reports whether this node has lately returned from an eviction.
func (j *Joiner) JustRejoined() bool {
	at := j.rejoined.Load()
	return at != nil && time.Since(*at) < rejoinedFor
}

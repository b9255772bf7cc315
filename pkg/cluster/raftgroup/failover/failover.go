// Package failover decides when a group needs a new leader, long before raft's own timeouts would.
//
//	d := failover.New(net, logger, watches)
//	w := d.Watch(group, replica) // for each group; report its traffic with w.Heard and w.Answered
//	d.Lost(server)               // a connection broke
//	d.Tick()                     // at regular intervals, and sooner if it returns true
//
// A leader steps down once a majority has not answered it for Timings.Lease.
//
// A follower suspects its leader if the leader has been silent for Timings.doubt, or if a connection to it breaks and the next
// dial is refused. Either may be a fault of this follower's network alone. So the voters
//
//  1. each ask the leader whether it is alive, and continue only if a majority gets no answer,
//  2. let raft process everything that the leader has sent,
//  3. exchange the positions of their logs, and
//  4. let the one with the most up-to-date log campaign (among equals, the lowest hash).
//     Each of the others waits Timings.Stagger for every better candidate.
//
// Voters that know no leader, after a start or an election that failed, do the same once their term has lasted for Timings.Election.
// Both waits grow with each term that passes without a leader, so that an election succeeds however slow the disks are.
//
// All times are taken from the transport's clock, which stops while this process is paused. Safety does not depend on any of this: a
// campaign after a wrong guess is an ordinary election. The package uses neither hashicorp/raft nor a disk. Only
// pkg/cluster/raftgroup may import it.
package failover

import (
	"log/slog"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// Replica is this server's part of a group.
type Replica interface {
	// Leader returns the leader that this replica knows, the term, and a channel that is closed when they may have changed.
	Leader() (id transport.ServerID, term uint64, changed <-chan struct{})
	// Voters returns the other voters, and whether this replica may vote and campaign.
	Voters() (others []transport.ServerID, voting bool)
	// Position returns the end of the log once all requests that are waiting now have been processed.
	Position(within time.Duration) (transport.Position, error)
	// Campaign makes the replica a candidate at once, without a pre-vote. The others vote even if they still know a leader.
	Campaign()
	// StepDown asks the leader of a term to become a follower. It does not block, and returns false if the caller must ask again.
	StepDown(term uint64) bool
	// Changed is called when the result of Watch.Silent has changed. It does not block.
	Changed()
	Timings() Timings
	// Done is closed when the replica stops.
	Done() <-chan struct{}
}

// Timings are a group's current timeouts, as in raftgroup.Timings.
type Timings struct{ Heartbeat, Election, Lease, Survey, Stagger time.Duration }

// doubt is how long a leader may be silent before its followers consult each other. It leaves them time to elect another within
// Heartbeat.
func (t Timings) doubt() time.Duration { return t.Heartbeat * 5 / 6 }

// maxSurveys limits how many surveys from other servers are answered at once. More are refused.
const maxSurveys = 64

// Detector watches the leaders of all groups of a server. Its goroutines belong to the transport, and end with it.
type Detector struct {
	net     *transport.Transport
	log     *slog.Logger
	surveys chan struct{}

	all      func() []*Watch
	suspects sync.Map // the servers for which Lost is in progress
}

// New returns a Detector. all returns the watches of the replicas that run.
func New(net *transport.Transport, log *slog.Logger, all func() []*Watch) *Detector {
	return &Detector{net: net, log: log, all: all, surveys: make(chan struct{}, maxSurveys)}
}

// Watch returns a watch for a replica that starts.
func (d *Detector) Watch(group uint32, r Replica) *Watch {
	w := &Watch{d: d, group: group, replica: r, answered: make(map[transport.ServerID]time.Duration)}
	w.Heard() // silence counts from the start
	return w
}

// Tick acts on the leaders and the followers that have been silent for too long. It reports whether a timeout is near, so that the
// next calls should come sooner.
func (d *Detector) Tick() (soon bool) {
	for _, w := range d.all() {
		soon = w.tick() || soon
	}
	return soon
}

// Lost is a hint that a server has died. It dials the server at once, and looks for new leaders only if the connection is refused.
func (d *Detector) Lost(id transport.ServerID) {
	if len(d.ledBy(id)) == 0 {
		return
	}
	if _, already := d.suspects.LoadOrStore(id, true); already {
		return
	}
	d.net.Go(func() {
		defer d.suspects.Delete(id)
		if !d.net.Peer(id).Gone() {
			return
		}
		d.log.Warn("server stopped listening; looking for new leaders", "server", id)
		for _, w := range d.ledBy(id) {
			w.suspect()
		}
	})
}

// ledBy returns the groups whose replicas here know the server as their leader.
func (d *Detector) ledBy(id transport.ServerID) []*Watch {
	return slices.DeleteFunc(d.all(), func(w *Watch) bool {
		leader, _, _ := w.replica.Leader()
		return leader != id
	})
}

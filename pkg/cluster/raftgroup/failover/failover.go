// Package failover finds a group's next leader without waiting for raft's timeouts.
//
//	d := failover.New(net, logger)
//	w := d.Watch(group, replica) // for each group
//	d.Lost(server)               // a connection broke
//	d.Tick()                     // at regular intervals, and sooner if it returns true
//
// A follower suspects its leader if the leader has been silent for Timings.doubt, or if a connection to it breaks and the next
// dial is refused. Either may be a fault of this follower's network alone. So the voters
//
//  1. each ask the leader whether it is alive, and continue only if a majority gets no answer,
//  2. let raft process everything that the leader has sent,
//  3. exchange the positions of their logs, and
//  4. let the one with the most up-to-date log campaign (among equals, the lowest hash).
//     The others campaign only if there is no leader after Timings.Stagger.
//
// Safety does not depend on any of this: a campaign after a wrong guess is an ordinary election. The package uses neither
// hashicorp/raft nor a disk. Only pkg/cluster/raftgroup may import it.
package failover

import (
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// Replica is this server's part of a group.
type Replica interface {
	// Leader returns the leader that this replica knows, the term, and a channel that is closed when they may have changed.
	Leader() (id transport.ServerID, term uint64, changed <-chan struct{})
	// Voters returns the other voters, and whether this replica is one.
	Voters() (others []transport.ServerID, voting bool)
	// Position returns the end of the log once all requests that are waiting now have been processed.
	Position(within time.Duration) (transport.Position, error)
	// Campaign makes the replica a candidate at once, without a pre-vote. The others vote even if they still know a leader.
	Campaign()
	Timings() Timings
	// Done is closed when the replica stops.
	Done() <-chan struct{}
}

// Timings are a group's current timeouts, as in raftgroup.Timings.
type Timings struct{ Heartbeat, Survey, Stagger time.Duration }

// doubt is how long a leader may be silent before its followers consult each other. It is shorter than raft's own timeout,
// because an election cannot be sped up once raft has made a replica a candidate.
func (t Timings) doubt() time.Duration { return t.Heartbeat * 5 / 6 }

// maxSurveys limits how many surveys from other servers are answered at once. More are refused.
const maxSurveys = 64

// Detector looks for lost leaders in all groups of a server. Its goroutines belong to the transport, and end with it.
type Detector struct {
	net     *transport.Transport
	log     *slog.Logger
	surveys chan struct{}

	mu       sync.Mutex
	watches  map[uint32]*Watch
	suspects map[transport.ServerID]bool // servers for which Lost is in progress
}

// New returns a Detector that watches no group yet.
func New(net *transport.Transport, log *slog.Logger) *Detector {
	return &Detector{
		net: net, log: log, surveys: make(chan struct{}, maxSurveys),
		watches: make(map[uint32]*Watch), suspects: make(map[transport.ServerID]bool),
	}
}

// Watch watches a group's leader, until the replica stops.
func (d *Detector) Watch(group uint32, r Replica) *Watch {
	w := &Watch{d: d, group: group, replica: r}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.watches[group] = w
	return w
}

// all returns the watches of the replicas that run, in the order of their groups.
func (d *Detector) all() (all []*Watch) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, group := range slices.Sorted(maps.Keys(d.watches)) {
		select {
		case <-d.watches[group].replica.Done():
			delete(d.watches, group)
		default:
			all = append(all, d.watches[group])
		}
	}
	return all
}

// Tick suspects the leaders that have been silent for too long, by the transport's clock. It reports whether a leader has been silent
// for half of that, so that the next calls should come sooner.
func (d *Detector) Tick() (doubting bool) {
	for _, w := range d.all() {
		silence, doubt := w.silence(), w.replica.Timings().doubt()
		if silence < doubt/2 {
			continue
		}
		leader, _, _ := w.replica.Leader()
		if leader == "" || leader == d.net.Self() {
			continue
		}
		doubting = true
		if silence >= doubt {
			w.suspect(leader)
		}
	}
	return doubting
}

// Lost is a hint that a server has died. It dials the server at once, and looks for new leaders only if the connection is refused.
func (d *Detector) Lost(id transport.ServerID) {
	if len(d.ledBy(id)) == 0 || !d.mark(id, true) {
		return
	}
	d.net.Go(func() {
		defer d.mark(id, false)
		if !d.net.Peer(id).Gone() {
			return
		}
		d.log.Warn("server stopped listening; looking for new leaders", "server", id)
		for _, w := range d.ledBy(id) {
			w.suspect(id)
		}
	})
}

// mark records whether a server is a suspect, and reports whether that is a change.
func (d *Detector) mark(id transport.ServerID, suspect bool) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	was := d.suspects[id]
	if delete(d.suspects, id); suspect {
		d.suspects[id] = true
	}
	return was != suspect
}

// ledBy returns the groups whose replicas here know the server as their leader.
func (d *Detector) ledBy(id transport.ServerID) []*Watch {
	return slices.DeleteFunc(d.all(), func(w *Watch) bool {
		leader, _, _ := w.replica.Leader()
		return leader != id
	})
}

package raftgroup

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/raftgroup/transport"
	"teahouse/pkg/cluster/versions"
)

// GroupID numbers a Raft group within the cluster. Group 0 is the coordinator's; shards count from 1.
type GroupID = raftstore.GroupID

// Coordinator is the id of the coordinator's group.
const Coordinator = raftstore.Coordinator

// ServerID identifies a server and is never reused.
type ServerID = transport.ServerID

// MaxEntry is the largest Data of one entry, in bytes. One move of a scripted game can replace its state and every view.
const MaxEntry = transport.MaxEntry

// Entry is one committed entry of a group's log.
type Entry struct {
	Index, Term uint64
	Level       uint32 // the cluster's level when it was proposed, as far as the leader knew
	Data        []byte // must not be modified, or kept without a copy
}

// Machine is a replicated state machine. The three methods are never called
// concurrently with each other.
type Machine interface {
	// Apply is called for every committed entry, on every replica, in order of the log. Its result
	// goes to the Future on the leader that proposed the entry. A Halt stops the replica; then no
	// part of the entry may have taken effect.
	Apply(Entry) any

	// Snapshot returns a point-in-time copy that is written out later, concurrently with Apply. It
	// should return quickly, because Apply waits for it.
	Snapshot() (io.WriterTo, error)

	// Restore replaces the whole state by what the snapshot's WriteTo wrote. An error that wraps a
	// Halt stops the replica.
	Restore(io.Reader) error
}

// Member is one server of a group.
type Member struct {
	ID    ServerID
	Voter bool
}

// State is what this replica knows about the leadership of its group.
type State struct {
	Leading bool
	Term    uint64
	Leader  ServerID // "" while unknown
}

// Config describes a Host. Disk and Peers have no default.
type Config struct {
	Disk  *raftstore.Disk // owned by the Host after Open, which closes it
	Peers transport.Peers // name this server, and connect it with the others

	// Rewound is told of a server whose log ends before what it has acknowledged to a leader here: its data was replaced by older
	// data. What it says must not be believed any more. May be nil.
	Rewound func(ServerID)

	// Levels are the cluster levels that this binary knows; default versions.Levels. Entries and
	// snapshots with another level are not stored; a replica that finds one in its log halts.
	Levels versions.Range

	// Versions are the versions of the protocol between hosts that this binary speaks; default
	// versions.Raft.
	Versions versions.Range

	Timings Timings // zero fields take the values of DefaultTimings
	// Slack, if set, returns how much longer Timings.Heartbeat, Election and Lease of a group with these voters should be now, because
	// processes keep being paused.
	Slack func(voters ...string) time.Duration

	// CommitInterval is the tick of the host's Pacer, at most MaxCommitInterval. 0 turns off group commit and deferred replication.
	CommitInterval time.Duration

	// SnapshotBytes is how much log makes a group take a snapshot (default 1 MiB); more if its snapshots are large, see fsm.threshold.
	// A log that is slow to replay causes one sooner, see effort.
	SnapshotBytes int64
	// TrailingEntries is how many entries before a snapshot stay in the log, so that a replica that
	// was down for a short time needs no snapshot. The default is 2048, or as many as fit into eight times SnapshotBytes
	// and are quicker to apply than a snapshot.
	TrailingEntries uint64
	// TrailingBytes is how much more a leader keeps for a follower that is catching up (default 64 MiB).
	TrailingBytes int

	Logger *slog.Logger // default: discard

	retainedBytes int64                                       // limits TrailingEntries; 0 = no limit
	monitorTick   func(period time.Duration) <-chan time.Time // default phase.Next; tests delay it to pause the process
	wrapTransport func(*Group, raft.Transport) raft.Transport // tests put a checker between raft and the transport
}

// Timings are the timeouts and periods of all groups of a host. In a group whose voters are far apart, Heartbeat, Election
// and Lease become up to four times as long, and Survey and Stagger grow by some round trips.
type Timings struct {
	Heartbeat time.Duration // a silent leader is replaced within this time; beats are sent five times as often
	Election  time.Duration // how long an election or a step of a transfer may take before it counts as failed
	Lease     time.Duration // a leader steps down after this time without a majority
	// Backstop is raft's own heartbeat timeout, election timeout and lease. It is fixed, and longer than the three above can become.
	Backstop time.Duration
	Commit   time.Duration // a silent leader sends its commit index after this time, unless the follower has it
	Snapshot time.Duration // how often the snapshot threshold is checked
	Stall    time.Duration // if a log write takes longer, the host gives its leaderships away
	Survey   time.Duration // how long a majority of survivors waits for the others' log positions
	Stagger  time.Duration // how long a survivor waits for a better candidate to win
}

// DefaultTimings are for one data centre; a build with the race detector gets SlowTimings.
func DefaultTimings() Timings {
	if raceEnabled {
		return SlowTimings()
	}
	return usualTimings()
}

func usualTimings() Timings {
	return Timings{
		Heartbeat: 500 * time.Millisecond,
		Election:  500 * time.Millisecond,
		Lease:     500 * time.Millisecond,
		Backstop:  10 * time.Second,
		Commit:    250 * time.Millisecond,
		Snapshot:  10 * time.Second,
		Stall:     250 * time.Millisecond,
		Survey:    25 * time.Millisecond,
		Stagger:   150 * time.Millisecond,
	}
}

// SlowTimings are for the race detector and for overloaded machines.
func SlowTimings() Timings {
	return Timings{
		Heartbeat: 1500 * time.Millisecond,
		Election:  1500 * time.Millisecond,
		Lease:     time.Second,
		Backstop:  15 * time.Second,
		Commit:    100 * time.Millisecond,
		Snapshot:  10 * time.Second,
		Stall:     time.Second,
		Survey:    150 * time.Millisecond,
		Stagger:   600 * time.Millisecond,
	}
}

// answer is how long a member counts as answering after its last answer. In an idle group Raft sends the
// next request only after up to twice the commit timeout.
func (t Timings) answer() time.Duration { return 2*t.Commit + t.Lease }

func (c Config) withDefaults() (Config, error) {
	switch {
	case c.Disk == nil:
		return c, errors.New("raftgroup: Config.Disk is nil")
	case c.Peers == nil || c.Peers.Self() == "":
		return c, errors.New("raftgroup: Config.Peers is nil, or has no server id")
	}
	if c.Levels = c.Levels.Or(versions.Levels()); !c.Levels.Valid() {
		return c, fmt.Errorf("raftgroup: Config.Levels is %v", c.Levels)
	}
	if c.Versions = c.Versions.Or(versions.Raft()); !c.Versions.Valid() {
		return c, fmt.Errorf("raftgroup: Config.Versions is %v", c.Versions)
	}
	if c.CommitInterval < 0 || c.CommitInterval > MaxCommitInterval {
		return c, fmt.Errorf("raftgroup: Config.CommitInterval is %v", c.CommitInterval)
	}
	c.Timings = c.Timings.withDefaults()
	if c.SnapshotBytes == 0 {
		c.SnapshotBytes = 1 << 20
	}
	if c.TrailingEntries == 0 {
		c.TrailingEntries, c.retainedBytes = 2048, retainedFactor*c.SnapshotBytes
	}
	if c.TrailingBytes == 0 {
		c.TrailingBytes = 64 << 20
	}
	if c.monitorTick == nil {
		c.monitorTick = phase.Next
	}
	if c.wrapTransport == nil {
		c.wrapTransport = func(_ *Group, t raft.Transport) raft.Transport { return t }
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	return c, nil
}

func (t Timings) withDefaults() Timings {
	d := DefaultTimings()
	for _, f := range []struct {
		field *time.Duration
		value time.Duration
	}{
		{&t.Heartbeat, d.Heartbeat}, {&t.Election, d.Election}, {&t.Lease, d.Lease}, {&t.Backstop, d.Backstop}, {&t.Commit, d.Commit},
		{&t.Snapshot, d.Snapshot}, {&t.Stall, d.Stall}, {&t.Survey, d.Survey}, {&t.Stagger, d.Stagger},
	} {
		if *f.field == 0 {
			*f.field = f.value
		}
	}
	return t
}

// GroupConfig describes one group of a host.
type GroupConfig struct {
	ID      GroupID
	Machine Machine

	// Bootstrap lists the first members, all of which start the group with the same list. It is
	// ignored if the disk already has state of the group, and by a server that is not in it, which
	// waits to be added.
	Bootstrap []Member

	// After is a term that the group begins above, for one that takes the place of another: whoever has heard that one's leaders
	// ignores lower terms. It goes with Bootstrap.
	After uint64

	// OnState is called after every change of State, one call at a time, never after Stop has
	// returned. Changes in quick succession may be merged into the last one; if Term has increased
	// while Leading stayed true, the leadership was lost and won again. It must not call Stop or
	// Close.
	OnState func(State)
}

package shard

import (
	"crypto/rand"
	"encoding/binary"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/runtime/leader"
	"teahouse/node/shard/guard"
	"teahouse/node/shard/state"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/chat"
)

// Shard is one replica of a shard. It is a raftgroup.Machine. Its methods are safe for concurrent
// use, except that the Machine methods must not run concurrently with each other.
type Shard struct {
	cfg    Config
	origin uint64 // distinguishes this process's batches from those of others
	// executable identifies this binary in the entries that it proposes; 0 = the node has no third-party Go game.
	executable uint64
	started    time.Time

	// mu guards the replicated state and what is derived from it. Locked before all others.
	mu      sync.Mutex
	state   *state.State
	applied uint64 // index of the last entry
	// pushing is the term in which this replica sends the entries' pushes to gateways: the term of its own applied
	// TookOver command, or 0 if there is none.
	pushing       uint64
	output        []outgoing  // replies and pushes of the entry that is being applied
	pushed        linkpb.Push // the one that flush is sending
	habits        responseTimes
	said          chat.Circles[listener]
	spectatorChat chat.Circles[game.TableID]
	touched       []game.TableID // tables that may have work for the leader; only while pushing

	creations creationQueue
	signals   signals
	faultLog  faultLog

	runtime  *leader.Runtime[item]
	workers  sync.WaitGroup // the background jobs of all leadership terms
	moves    moves
	proposed proposed
	known    known
	progress progress
	spending sync.Map                // its keys are the gameVersions that Config.Spends has been told of
	scripts  atomic.Pointer[scripts] // the scripted work of the newest leadership term

	transfers atomic.Pointer[tablepb.Transfers] // as of the last entry
	cargo     atomic.Pointer[cargo]             // the data of the open transfer of matches, once it has been read

	orders     atomic.Pointer[linkpb.MatchClocks] // the operators' orders for match clocks, as of the last entry
	matchBytes atomic.Int64                       // as of the last entry; see state.State.MatchBytes

	unsettled unsettledHands
	unsaved   unsavedMatches
	tables    atomic.Int64 // copy of the number of live tables, for callers that must not lock mu
	matches   atomic.Int64 // like tables, for correspondence matches
	creating  atomic.Int64 // number of live table creations without an answer yet
	failures  atomic.Uint64
	conflicts atomic.Uint64
	voided    atomic.Uint64
	diverged  atomic.Uint64
	forgiven  atomic.Pointer[GameFailure] // the newest
	broken    atomic.Pointer[GameFailure] // the newest that has voided a table under this leader
}

// progress is a copy of the state's figures, so that Status does not wait for a game that holds up an entry.
type progress struct {
	mu           sync.Mutex
	counts       state.Counts
	now, applied uint64
}

func (p *progress) set(counts state.Counts, now, applied uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.counts, p.now, p.applied = counts, now, applied
}

var _ raftgroup.Machine = (*Shard)(nil)

// New makes an empty replica.
func New(cfg Config) (*Shard, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	var origin [8]byte
	if _, err := rand.Read(origin[:]); err != nil {
		return nil, err
	}
	s := &Shard{cfg: cfg, origin: binary.BigEndian.Uint64(origin[:]), state: cfg.newState(), habits: make(responseTimes)}
	s.started = cfg.Now()
	s.known.init(cfg.Games)
	if slices.ContainsFunc(slices.Collect(maps.Values(cfg.Games)), guard.Wrapped) {
		s.executable = s.state.Executable()
	}
	s.moves.open, s.proposed.batches = make(map[moveKey]*openMove), make(map[uint64][]item)
	s.runtime = leader.New(leader.Config[item]{
		Mailbox: cfg.Mailbox, Pause: busyRetry, Begin: s.begin, Refuse: refuse, Now: cfg.Now, Logger: cfg.Logger,
		Announce: func(term uint64, leading bool) { cfg.Announce(term, !leading) },
	})
	return s, nil
}

// Status describes a replica for health pages, metrics and tests.
type Status struct {
	Leading      bool          // its TookOver is applied and it has not stepped down
	Term         uint64        // the term in which it leads; 0 = it does not
	Tables       int           // live tables
	Matches      int           // correspondence matches
	Paused       int           // matches that are paused until their game is available
	Unchecked    int           // scripted matches that this replica's script has not checked
	ClocksPaused bool          // an operator has paused all matches
	Unsettled    int           // finished hands not known to be in the database
	Delayed      bool          // the limit on unsettled hands is reached: no live table is created or deals a hand
	Applied      uint64        // index of the last entry
	Now          time.Duration // log time
	Waiting      int           // requests without an answer
	Busy         uint64        // requests refused at a bound
	Failures     uint64        // failed tries of this process to settle a hand
	Conflicts    uint64        // hands for which the database holds a different result: an alarm
	Refused      uint64        // new tables refused in entries that this process applied
	Voided       uint64        // tables voided in entries that this process applied: an alarm
	Diverged     uint64        // tables that this replica found to differ from the leader's: an alarm

	// Ended and EndedMatches count those of Tables and of Matches whose round is over.
	Ended, EndedMatches int
	// OldestUnsettled is how long this replica has known its oldest unsettled hand; 0 = there is none.
	OldestUnsettled time.Duration
	// Unsaved counts the correspondence matches with changes that are not in the database. OldestUnsaved is how long this replica has
	// known the oldest of those changes.
	Unsaved       int
	OldestUnsaved time.Duration
	// MatchBytes estimates the memory of the correspondence matches; see Config.MaxMatchBytes.
	MatchBytes int64
}

// Status returns the replica's current status.
func (s *Shard) Status() Status {
	s.progress.mu.Lock()
	c, now, applied := s.progress.counts, s.progress.now, s.progress.applied
	s.progress.mu.Unlock()
	rt := s.runtime.Status()
	unsaved, age := s.unsaved.backlog(s.cfg.Now())
	return Status{
		Leading: rt.Announced != 0, Term: rt.Announced, Tables: c.Tables, Unsettled: c.Unsettled, Delayed: c.Delayed,
		Ended: c.Ended, EndedMatches: c.EndedMatches,
		Matches: c.Matches, MatchBytes: s.matchBytes.Load(), Paused: s.known.pausedMatches(rt.Announced != 0),
		Unchecked: s.known.uncheckedMatches(), ClocksPaused: s.orders.Load().GetPaused(),
		OldestUnsettled: s.unsettled.oldest(s.cfg.Now()), Unsaved: unsaved, OldestUnsaved: age,
		Applied: applied, Now: time.Duration(now) * time.Millisecond, Waiting: rt.Waiting + s.proposed.items(), Busy: rt.Busy + s.moves.busy.Load(),
		Failures: s.failures.Load(), Conflicts: s.conflicts.Load(), Refused: c.Refusals, Voided: s.voided.Load(), Diverged: s.diverged.Load(),
	}
}

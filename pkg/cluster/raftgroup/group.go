package raftgroup

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/cluster/raftgroup/failover"
	"teahouse/pkg/cluster/raftgroup/internal/hashicorp"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/raftgroup/transport"

	"github.com/hashicorp/raft"
)

const (
	// maxRequests bounds the requests of peers that wait for a group; more are refused, and the
	// peer's raft retries.
	maxRequests = 256

	stopGrace = time.Second // how long Stop waits for proposals without an outcome
)

// Group is one replica of a Raft group. Its methods are safe for concurrent use.
type Group struct {
	host     *Host
	id       GroupID
	onState  func(State)
	fsm      *fsm
	log      *raftstore.Log
	trailing *trailingLog  // wraps log, and keeps the entries that followers still need from compaction
	cache    raft.LogStore // wraps trailing, and keeps the newest entries in memory
	raft     *raft.Raft    // set before started is closed

	deferral deferral

	changed    signal // the leadership has changed
	progressed signal // this leader's log has grown, or it has learned more about a follower's

	writing      atomic.Uint64 // index of the last entry that this replica has begun to write as the leader
	unwritten    atomic.Int32  // proposals that raft has neither begun to write nor refused
	transferring atomic.Bool   // Transfer is running

	reconfiguring sync.Mutex
	snapshots     *checkedSnapshots
	snapshotting  atomic.Bool // snapshotIfUrgent or replaceDamagedSnapshot is running

	halting halting
	endRaft func() error // shuts raft down once and waits for it

	started, done chan struct{}
	wg            sync.WaitGroup
	stop          sync.Once
	stopErr       error

	rpcs  chan raft.RPC // peers' requests, which raft consumes
	queue chan inbound  // peers' requests that wait for serveLoop

	// withheld holds back append requests, heartbeats and claims while the log store is stalled.
	withheld   atomic.Bool
	yielding   atomic.Bool   // handOver is running
	newestTerm atomic.Uint64 // highest term in requests of peers
	// leaderCommit is the highest commit index that a leader has revealed; 0 = unknown. See noteCommit.
	leaderCommit atomic.Uint64
	appended     atomic.Bool // a request other than a heartbeat has arrived
	following    atomic.Bool // raft is processing a leader's entries
	lastAtStart  uint64      // index of the last entry when the replica started

	roundTrip atomic.Int64 // round-trip time to the farthest voter; see timings
	slack     atomic.Int64 // Config.Slack for the voters; see timings
	failover  *failover.Watch

	stepping atomic.Bool // Align is changing the members

	tombstone atomic.Pointer[raftstore.Tombstone] // set while the replica may not take part in elections, see forget.go

	proposing sync.RWMutex // held for reading during Propose
	stopping  bool
	inFlight  atomic.Int32
	futures   chan *Future
	resolving atomic.Pointer[Future] // the future that resolveLoop is waiting for
	resolved  chan struct{}          // closed when resolveLoop ends

	mu           sync.Mutex
	matched      map[ServerID]match // each follower's progress in matchedTerm; leader only
	matchedTerm  uint64
	fastest      ServerID               // the follower that acknowledges first, whose appends are never deferred; set by noteAnswer
	matchedSince time.Time              // time of the first answer in matchedTerm
	added        map[ServerID]time.Time // members that were added in matchedTerm
}

func newGroup(h *Host, cfg GroupConfig) *Group {
	g := &Group{
		host:     h,
		id:       cfg.ID,
		onState:  cfg.OnState,
		started:  make(chan struct{}),
		done:     make(chan struct{}),
		rpcs:     make(chan raft.RPC),
		queue:    make(chan inbound, maxRequests),
		futures:  make(chan *Future, maxInFlight),
		resolved: make(chan struct{}),
		halting:  halting{done: make(chan struct{})},
	}
	g.fsm = &fsm{g: g, machine: cfg.Machine}
	g.endRaft = sync.OnceValue(func() error { return g.raft.Shutdown().Error() })
	return g
}

// start starts raft with the state on the disk. It may call Machine.Restore.
func (g *Group) start(bootstrap []Member, after uint64) error {
	log, snaps, err := g.host.cfg.Disk.Replica(g.id)
	if err != nil {
		return err
	}
	g.log, g.trailing = log, &trailingLog{Log: log, g: g, needs: make(map[ServerID]need)}
	g.cache = &cachedLog{LogStore: convoyLog{g.trailing}}
	g.snapshots = &checkedSnapshots{SnapshotStore: snaps, fsm: g.fsm}
	g.deferral.init()
	conf := g.raftConfig()
	switch t, found, err := g.log.Tombstone(); {
	case err != nil:
		return err
	case found:
		g.tombstone.Store(&t)
		conf.HeartbeatTimeout, conf.ElectionTimeout = never, never
	default:
		if err := g.bootstrap(conf, snaps, bootstrap, after); err != nil {
			return err
		}
	}
	g.raft, err = raft.NewRaft(conf, g.fsm, g.cache, guardedTerm{g.log, g}, g.snapshots, g.host.cfg.wrapTransport(g, sender{g}))
	if err != nil {
		return fmt.Errorf("raftgroup: group %d: %w", g.id, err)
	}
	g.lastAtStart = g.raft.LastIndex()
	g.failover = g.host.detector.Watch(uint32(g.id), watched{g})
	close(g.started)
	if err := g.clearTombstone(); err != nil {
		return errors.Join(err, g.endRaft())
	}
	g.checkLevel()
	g.wg.Go(g.haltLoop)
	g.raft.RegisterObserver(raft.NewObserver(nil, false, g.observe))
	g.wg.Go(g.serveLoop)
	g.wg.Go(g.stateLoop)
	go g.resolveLoop() // ended by shutdown, see abandonFutures
	if g.alone() {     // no other voter can lead, so do not wait for the timeout
		g.campaign()
	}
	return nil
}

// alone reports whether this replica is the only voter.
func (g *Group) alone() bool {
	others, voting := g.otherVoters()
	return voting && len(others) == 0
}

func (g *Group) raftConfig() *raft.Config {
	t := g.host.cfg.Timings
	c := raft.DefaultConfig()
	c.LocalID = raft.ServerID(g.host.self)
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = t.Backstop, t.Backstop, t.Backstop
	c.CommitTimeout, c.SnapshotInterval = t.Commit, t.Snapshot
	c.SnapshotThreshold, c.TrailingLogs = g.fsm.threshold(), g.host.cfg.TrailingEntries
	c.MaxAppendEntries = transport.MaxAppend
	c.BatchApplyCh = true
	c.ShutdownOnRemove = false // the host stops a removed replica
	c.NoLegacyTelemetry = true
	c.Logger = hashicorp.Logger(g.host.cfg.Logger.With("group", g.id))
	return c
}

// reconfigure changes Raft's settings without overwriting a concurrent change.
func (g *Group) reconfigure(change func(*raft.ReloadableConfig)) error {
	g.reconfiguring.Lock()
	defer g.reconfiguring.Unlock()
	conf := g.raft.ReloadableConfig()
	change(&conf)
	return g.raft.ReloadConfig(conf)
}

func (g *Group) bootstrap(conf *raft.Config, snaps raft.SnapshotStore, members []Member, after uint64) error {
	var c raft.Configuration
	listed := false
	for _, m := range members {
		s := raft.Server{ID: raft.ServerID(m.ID), Address: raft.ServerAddress(m.ID), Suffrage: raft.Nonvoter}
		if m.Voter {
			s.Suffrage = raft.Voter
		}
		c.Servers = append(c.Servers, s)
		listed = listed || m.ID == g.host.self
	}
	if !listed {
		return nil
	}
	err := raft.BootstrapCluster(conf, g.log, g.log, snaps, sender{g}, c)
	if err != nil && !errors.Is(err, raft.ErrCantBootstrap) { // ErrCantBootstrap only means that the disk already has state of the group
		return err
	}
	if after == 0 {
		return nil
	}
	return g.log.RaiseTerm(after) // needed even with existing state: the first start may have crashed just before this
}

// ID returns the group's id.
func (g *Group) ID() GroupID { return g.id }

// Stop ends the replica on this server; its state stays on the disk. It waits up to a second for the
// outcomes of proposals; those that have none then get ErrUnknown.
func (g *Group) Stop() error {
	g.stop.Do(func() {
		g.host.hide(g)
		g.stopErr = g.shutdown()
		g.host.release(g.id)
	})
	return g.stopErr
}

func (g *Group) shutdown() error {
	g.proposing.Lock()
	g.stopping = true
	g.proposing.Unlock()
	close(g.futures)
	g.deferral.suspend()
	// Raft forgets the futures in its queue when it shuts down, so wait until they have an outcome:
	// committed, or refused because the leader's lease has expired.
	select {
	case <-g.resolved:
	case <-time.After(stopGrace):
	}
	close(g.done)
	err := g.endRaft()
	g.wg.Wait()
	g.abandonFutures()
	return err
}

// observe passes raft's changes of leadership on. It runs inside raft's loop.
func (g *Group) observe(o *raft.Observation) bool {
	switch o.Data.(type) {
	case raft.RaftState, raft.LeaderObservation:
		g.changed.fire()
	}
	return false
}

// signal wakes all goroutines that wait for an event. The zero value is ready.
type signal struct {
	mu      sync.Mutex
	waiting chan struct{} // nil = nobody waits
}

// next returns a channel that is closed at the next event.
func (s *signal) next() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.waiting == nil {
		s.waiting = make(chan struct{})
	}
	return s.waiting
}

func (s *signal) fire() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.waiting != nil {
		close(s.waiting)
		s.waiting = nil
	}
}

// stateLoop calls OnState.
func (g *Group) stateLoop() {
	var last State
	tell := func(s State) {
		if s != last && g.onState != nil {
			g.onState(s)
		}
		last = s
	}
	for {
		changed := g.changed.next()
		tell(g.State())
		select {
		case <-changed:
		case <-g.done:
			tell(State{Term: last.Term})
			return
		}
	}
}

// State returns the current leadership as far as this replica knows.
func (g *Group) State() State {
	s := g.raftState()
	if !s.Leading && g.failover.Silent() {
		s.Leader = ""
	}
	return s
}

// raftState is State, but still names a leader that has fallen silent.
func (g *Group) raftState() State {
	if g.halting.halted() {
		return State{Term: g.raft.CurrentTerm()}
	}
	for {
		s := State{Term: g.raft.CurrentTerm()}
		s.Leading = g.raft.State() == raft.Leader
		if _, leader := g.raft.LeaderWithID(); s.Leading {
			s.Leader = g.host.self
		} else {
			s.Leader = ServerID(leader)
		}
		if s.Term == g.raft.CurrentTerm() {
			return s
		}
	}
}

// Status describes a replica.
type Status struct {
	State
	ID        GroupID
	Commit    uint64              // index up to which entries are known to be committed
	Applied   uint64              // index of the last entry that the Machine has applied
	LastIndex uint64              // index of the last entry in the log
	Members   []Member            // newest known, possibly not committed
	Config    uint64              // log index of the newest applied configuration; Members may come from a later one
	Matched   map[ServerID]uint64 // leader only: index up to which the log of each member that currently answers matches
	// Silent, leader only, is how long each other member has not answered. For one with no answer in this term, it counts from when
	// the member was added in this term, or else from the term's first answer by any member. The map is empty before that answer.
	Silent map[ServerID]time.Duration
	// RoundTrip is the round-trip time to the farthest connected voter. Timeout, which follows from it, is how long a leader
	// may be silent.
	RoundTrip, Timeout time.Duration
	InFlight           int    // proposals without an outcome
	Level              uint32 // cluster version that new proposals carry
	Halted             string // why the replica is halted, see Halt; "" = it is not
	// LeaderCommit is the leader's commit index. It is 0 while a follower does not know it: after its start, and
	// while it catches up on a backlog, when Commit covers only the entries received so far.
	LeaderCommit uint64
	// Replaying is true until the replica has applied the commands up to LeaderCommit that it had stored before its start.
	Replaying bool
}

// Status returns figures for health pages and tests.
func (g *Group) Status() Status {
	config := g.fsm.config.Load() // read it before the members, so that it is never newer than they are
	s := Status{
		State:     g.State(),
		ID:        g.id,
		Commit:    g.raft.CommitIndex(),
		Applied:   g.fsm.applied.Load(),
		LastIndex: g.raft.LastIndex(),
		Members:   g.members(),
		Config:    config,
		RoundTrip: time.Duration(g.roundTrip.Load()),
		Timeout:   g.timings().Heartbeat,
		InFlight:  int(g.inFlight.Load()),
		Level:     g.entryLevel(),
		Halted:    g.halting.why(),
	}
	if known := g.leaderCommit.Load(); known != 0 || s.Leading {
		s.LeaderCommit = max(known, s.Commit)
		s.Replaying = g.replaying(s.Applied, s.LeaderCommit)
	}
	if s.Leading {
		s.Matched, s.Silent = g.answers(s.Term, s.Members)
	}
	return s
}

func (g *Group) members() []Member {
	servers := g.raft.GetConfiguration().Configuration().Servers
	ms := make([]Member, len(servers))
	for i, s := range servers {
		ms[i] = Member{ID: ServerID(s.ID), Voter: s.Suffrage == raft.Voter}
	}
	return ms
}

func (g *Group) member(id ServerID) (Member, bool) {
	for _, m := range g.members() {
		if m.ID == id {
			return m, true
		}
	}
	return Member{}, false
}

// Snapshot takes a snapshot now, unless there are no entries since the last one.
func (g *Group) Snapshot(ctx context.Context) error {
	err := g.change(ctx, func() error { return g.raft.Snapshot().Error() })
	if errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return nil
	}
	return err
}

// change runs a slow operation of raft. The operation continues when ctx ends; raft ends it when it shuts
// down.
func (g *Group) change(ctx context.Context, run func() error) error {
	g.proposing.RLock()
	if g.stopping {
		g.proposing.RUnlock()
		return ErrStopped
	}
	if g.halting.halted() {
		g.proposing.RUnlock()
		return ErrNotLeader
	}
	g.deferral.suspend() // a new configuration may need the deferred follower for its quorum
	result := make(chan error, 1)
	g.wg.Go(func() { result <- run() })
	g.proposing.RUnlock()
	select {
	case err := <-result:
		switch {
		case errors.Is(err, raft.ErrNotLeader):
			return ErrNotLeader
		case errors.Is(err, raft.ErrEnqueueTimeout):
			return ErrBusy
		case errors.Is(err, raft.ErrLeadershipLost), errors.Is(err, raft.ErrRaftShutdown):
			return ErrUnknown
		}
		return err
	case <-ctx.Done():
		return errors.Join(ErrUnknown, ctx.Err())
	}
}

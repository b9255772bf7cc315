package coordinator

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/leader"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/chat"
	"teahouse/pkg/wire/wirepb"
)

// Coordinator is one replica of the coordinator's group. Its methods may be called from any goroutine,
// except that no two of Apply, Snapshot and Restore may run at the same time (see raftgroup.Machine).
type Coordinator struct {
	cfg     Config
	runtime *leader.Runtime[request]
	respond func(outcome) // answers requests; set by Run or Steps
	view    atomic.Pointer[View]
	served  atomic.Uint64 // the latest term in which this replica has led with all earlier entries applied

	// What follows is soft: nothing in the log depends on it.
	waited latency.Histogram
	seen   overviews
	lists  atomic.Uint64 // queue.list answered
	told   atomic.Uint64 // progress pushed
	ended  atomic.Uint64 // tickets that players have lost

	transferred atomic.Uint64 // matches, while this replica has led

	reading sync.RWMutex
	reads   chan pendingRead // see whenCurrent; guarded by reading, and nil once Run has ended

	openRooms roomList

	settingsChanged chan struct{}

	tries  tries
	blocks recentBlocks

	attending  sync.Mutex // locked after mu
	attendance state.Attendance

	mu      sync.Mutex
	state   *state.State             // guarded by mu; only Apply and Restore change it
	said    chat.Circles[uint32]     // in rooms, by code; guarded by mu
	screens map[uint32]*screen       // what rooms watch together, by code; guarded by mu
	orders  map[*coordpb.Order]error // of the OpenTable calls in progress, with a shard's permanent refusal; guarded by mu
	offers  recentOffers             // guarded by mu
	results recentResults            // guarded by mu
	applied time.Time                // when the last entry was, by this process's clock; guarded by mu

	fruitless map[game.GroupID]time.Time // since when a shard has given no match to a transfer; guarded by mu
}

var (
	_ raftgroup.Machine = (*Coordinator)(nil)
	_ Signer            = (*token.Signer)(nil)
)

// New makes an empty replica. An error says what is wrong with the Config.
func New(cfg Config) (*Coordinator, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	c := &Coordinator{cfg: cfg, state: state.New(), orders: make(map[*coordpb.Order]error), settingsChanged: make(chan struct{}, 1)}
	c.reads = make(chan pendingRead, cfg.MaxWaiting)
	c.attendance.RoomAbsence = cfg.RoomAbsence
	c.runtime = leader.New(leader.Config[request]{
		Mailbox: cfg.MaxWaiting, Pause: cfg.RetryEvery, Begin: c.begin, Announce: cfg.Announce, Now: cfg.Now,
		Refuse: func(r request) { r.refuse(wirepb.Code_NOT_LEADER) }, Logger: cfg.Logger.With("group", game.Coordinator),
	})
	c.view.Store(&View{Members: &linkpb.Members{}})
	return c, nil
}

// Run does the leader's work whenever this replica leads. When ctx ends, it answers the remaining
// requests and returns nil. Call it once, and not beside Steps.
func (c *Coordinator) Run(ctx context.Context) error {
	outcomes := make(chan outcome, 16)
	c.respond = func(o outcome) { outcomes <- o } // to another goroutine, because tokens take time to sign
	var wg sync.WaitGroup
	wg.Go(func() { c.answerAll(outcomes) })
	reads := c.reads
	wg.Go(func() { c.answerReads(ctx, reads) })
	c.runtime.Run(ctx, c.cfg.Propose)
	c.endReads()
	close(outcomes)
	wg.Wait()
	return nil
}

// Steps does the leader's work instead of Run, for simulations. Config.Now says what time it is; a step is also due once a creation has an outcome.
func (c *Coordinator) Steps() leader.Step {
	c.respond = c.answer
	return c.runtime.Steps(c.cfg.Propose)
}

// OnState records the group's Raft state: whether this replica leads, and in which term.
func (c *Coordinator) OnState(s raftgroup.State) {
	if !s.Leading {
		s.Term = 0
	}
	c.runtime.Lead(s.Term)
}

// View returns the current member list and placement.
func (c *Coordinator) View() View { return *c.view.Load() }

// Counts describe a replica for health pages and tests.
type Counts struct {
	state.Holds
	// Of this process:
	Busy      uint64 // requests refused by the full mailbox
	Lists     uint64 // queue.list answered
	Overviews uint64 // times that the queues were looked through for players
	Progress  uint64 // notices of a ticket's progress
	Unqueued  uint64 // tickets that have ended although their players did not ask for it
	RoomLists uint64 // room.list answered
}

// Counts returns the current figures.
func (c *Coordinator) Counts() Counts {
	c.mu.Lock()
	defer c.mu.Unlock()
	return Counts{c.state.Counts(), c.runtime.Status().Busy, c.lists.Load(), c.seen.made.Load(), c.told.Load(), c.ended.Load(), c.openRooms.answered.Load()}
}

// Apply implements raftgroup.Machine.
func (c *Coordinator) Apply(e raftgroup.Entry) any {
	batch, unknown := state.Read(e.Data)
	if unknown != "" {
		return raftgroup.Halt{Reason: unknown}
	}
	leads := c.leads()
	var told []state.Push
	var view *coordpb.View
	c.mu.Lock()
	done := c.state.Apply(batch)
	c.applied = c.cfg.Now()
	if leads {
		told = c.state.Pushes(done)
		for _, o := range done.Offers() {
			c.offers.put(o, c.applied)
		}
	}
	if done.Viewed {
		view = c.state.View()
	}
	c.mu.Unlock()
	for _, ms := range done.Waited() {
		c.waited.Observe(time.Duration(ms) * time.Millisecond)
	}
	c.ended.Add(uint64(done.Unqueued()))
	if view != nil {
		c.setView(view)
	}
	c.push(told)
	if leads {
		c.witness(done.Started())
		c.tellRecalled(done)
		c.noteSettings(batch, done)
	}
	return done
}

func (c *Coordinator) push(all []state.Push) {
	for _, p := range all {
		c.cfg.Push(p.Gateway, p.Push)
	}
}

// attend gives f what this leader has heard of players who wait.
func (c *Coordinator) attend(f func(*state.Attendance)) {
	c.attending.Lock()
	defer c.attending.Unlock()
	f(&c.attendance)
}

func (c *Coordinator) setView(m *coordpb.View) {
	v := ViewOf(m)
	c.view.Store(&v)
	c.cfg.OnView(v)
}

// Forget empties a replica whose group has stopped here and was deleted, so that it can be started anew.
func (c *Coordinator) Forget() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.state, c.said, c.screens = state.New(), chat.Circles[uint32]{}, nil
	c.view.Store(&View{Members: &linkpb.Members{}})
}

// Snapshot implements raftgroup.Machine.
func (c *Coordinator) Snapshot() (io.WriterTo, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Snapshot(), nil
}

// Restore implements raftgroup.Machine.
func (c *Coordinator) Restore(r io.Reader) error {
	data, err := io.ReadAll(r)
	if err != nil {
		return fmt.Errorf("coordinator: snapshot: %w", err)
	}
	s, err := state.Restore(data)
	if unknown := state.Unknown(""); errors.As(err, &unknown) {
		err = raftgroup.Halt{Reason: string(unknown)}
	}
	if err != nil {
		return fmt.Errorf("coordinator: snapshot: %w", err)
	}
	c.mu.Lock()
	c.state = s
	view := s.View()
	c.mu.Unlock()
	c.setView(view)
	return nil
}

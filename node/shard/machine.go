package shard

import (
	"fmt"
	"io"
	"time"

	"teahouse/node/shard/state"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Apply implements raftgroup.Machine. It also sends answers and pushes, in the order of the log.
func (s *Shard) Apply(e raftgroup.Entry) any {
	b, commands, unknown := state.Games(s.cfg.Games).Read(e.Data)
	if unknown != "" {
		return raftgroup.Halt{Reason: unknown}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if meter := s.cfg.Meter; meter != nil {
		began := s.cfg.Now()
		defer func() { meter.Applied(s.cfg.Group, s.cfg.Now().Sub(began)) }()
	}
	for i := range commands {
		if c := commands[i].GetTransfer(); c != nil && s.state.Misses(c) {
			return raftgroup.Halt{Reason: "the game of a correspondence match from another shard"}
		}
	}
	s.applied = e.Index
	if e.Term != s.pushing {
		s.pushing, s.touched = 0, nil
	}
	ours := b.GetOrigin() == s.origin
	var waiting []item
	if ours {
		waiting = s.proposed.claim(b.GetNumber())
	}
	s.state.Begin(b)
	for i, raw := range b.GetCommands() {
		var reply func(*table.Reply)
		if i < len(waiting) {
			reply = waiting[i].applied(e.Index, e.Term)
		}
		c := &commands[i]
		var began time.Time
		if ours {
			began = s.cfg.Now()
		}
		s.state.Apply(e.Term, c, raw, reply == nil && s.pushing == 0, func(t *table.Table, out table.Output) {
			if reply != nil || s.pushing != 0 { // Status must not lag behind what a client has been sent
				counts := s.state.Counts()
				s.tables.Store(int64(counts.Tables))
				s.progress.set(counts, s.state.Now(), s.applied)
			}
			if ours && s.cfg.Meter != nil && t != nil && t.Unattended() {
				s.cfg.Meter.Unattended(t.ID())
			}
			s.deliver(t, c, out, reply)
		})
		if ours && c.GetTable() != 0 {
			s.played(game.TableID(c.GetTable()), began, c.GetMove() != nil || c.GetBot() != nil)
		}
		if !ours && c.GetOutcome() != nil && s.matches.Load() > 0 {
			s.known.markUnchecked(game.TableID(c.GetTable()))
		}
		switch took := c.GetTookOver(); {
		case took == nil || !ours:
		case c.GetTable() != 0:
			if s.pushing != 0 {
				s.touched = append(s.touched, game.TableID(c.GetTable()))
			}
		case s.runtime.Announce(e.Term):
			s.pushing, s.touched = e.Term, nil
			s.beginSignals(e.Term)
			if !took.GetDeferred() {
				s.touched = s.state.Live()
			}
		}
	}
	s.learn()
	s.flush()
	s.rest()
	return nil
}

// deliver queues the output of a command: first the reply, then the pushes.
func (s *Shard) deliver(t *table.Table, c *tablepb.Command, out table.Output, reply func(*table.Reply)) {
	if out.Void != "" {
		s.voided.Add(1)
		s.cfg.Logger.Error("table voided", "game", t.Game().Name(), "table", t.ID().String(), "why", out.Void)
	} else if out.Ended != "" {
		s.cfg.Logger.Warn("table ended early", "game", t.Game().Name(), "table", t.ID().String(), "why", out.Ended)
	}
	if reply != nil {
		if out.Reply == nil {
			out.Reply = internalError("the command gave no reply")
		}
		s.send(outgoing{reply: reply, answer: out.Reply})
	}
	if t != nil {
		s.unsettled.update(t, s.cfg.Now)
		s.unsaved.update(t, s.cfg.Now)
		s.habits.note(t.Queue(), out.Answer)
	}
	if s.pushing == 0 || t == nil {
		return
	}
	if out.Void != "" {
		s.broken.Store(&GameFailure{s.cfg.Now(), t.Game().Name(), t.ID(), out.Void})
	}
	if out.Forgiven != "" && out.Void == "" {
		s.reportForgiven(t.Game().Name(), t.ID(), out.Forgiven)
	}
	if _, bot := c.GetBody().(*tablepb.Command_Bot); bot && out.Reply != nil && out.Reply.Code != wirepb.Code_TABLE_UNAVAILABLE &&
		out.Reply.Code != wirepb.Code_OK && out.Reply.Code != wirepb.Code_PROMPT_GONE {
		s.cfg.Logger.Error("bot's move was rejected", "table", t.ID().String(), "code", out.Reply.Code)
	}
	s.stepSignals(t, c.GetAttach(), out.Pushes)
	for _, p := range out.Pushes {
		s.send(outgoing{table: t.ID(), push: p})
	}
	hasReports := t.Unreported() || t.Attendance() != nil || len(t.Resigners()) > 0
	needsDatabase := t.Unsaved() || t.Unsettled() > 0 || t.LacksInventories()
	if hasReports || needsDatabase || t.Phase() >= tablepb.Phase_ENDED || t.HasBots() || t.Changed() || t.Waiting() || t.Unplayable() {
		s.touched = append(s.touched, t.ID())
	}
}

// Snapshot implements raftgroup.Machine. The result can be written once, and no move waits for more than the copy of one table.
func (s *Shard) Snapshot() (io.WriterTo, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	guard := func(f func()) {
		s.mu.Lock()
		defer s.mu.Unlock()
		f()
		s.reportFaultsLocked()
	}
	if s.cfg.Build != nil {
		return s.state.CompactSnapshot(guard), nil
	}
	return s.state.Snapshot(guard), nil
}

// newState makes the state before the first entry.
func (c *Config) newState() *state.State {
	st := state.New(c.Group, c.Games)
	st.SetBuild(c.Build)
	return st
}

// Restore implements raftgroup.Machine.
func (s *Shard) Restore(r io.Reader) error {
	restored := s.cfg.newState()
	switch unknown, err := restored.Restore(r); {
	case err != nil:
		return fmt.Errorf("shard: snapshot: %w", err)
	case unknown != "":
		return fmt.Errorf("shard: snapshot: %w", raftgroup.Halt{Reason: unknown})
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	restored.Succeed(s.state)
	s.unsettled.restore(restored, s.cfg.Now)
	s.unsaved.restore(restored, s.cfg.Now)
	s.state, s.pushing, s.touched = restored, 0, nil
	s.known.markAllUnchecked()
	s.learn()
	return nil
}

// rest compresses the idle matches; see state.State.Rest. The caller holds mu.
func (s *Shard) rest(named ...game.TableID) {
	if s.matches.Load() > 0 {
		s.state.Rest(named...)
		s.learn()
	}
}

// learn updates the copies of the state that are read without mu.
func (s *Shard) learn() {
	counts := s.state.Counts()
	s.tables.Store(int64(counts.Tables))
	s.matches.Store(int64(counts.Matches))
	s.matchBytes.Store(s.state.MatchBytes())
	_, orders := s.state.MatchClocks()
	s.orders.Store(orders)
	s.progress.set(counts, s.state.Now(), s.applied)
	s.reportFaultsLocked()
	s.learnTransfers()
	s.known.learn(s.state)
}

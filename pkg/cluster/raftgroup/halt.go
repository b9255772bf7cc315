package raftgroup

import (
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/raftgroup/transport"
	"teahouse/pkg/cluster/versions"
)

// Halt means that a Machine has met data that this binary does not understand. Apply returns it as its result, and Restore
// wraps it in its error. The replica then stops: it does not vote, acknowledge, lead or take snapshots. The entry stays in the
// log, so a binary that understands it can continue from there. The host's other groups are not affected.
//
// A Machine must halt only if the decision depends on the binary. A command that every replica refuses
// in the same way, because of the replicated state, is no reason to halt.
type Halt struct {
	// Reason tells the operator which data this binary does not understand. It must not contain a secret.
	Reason string
}

func (h Halt) Error() string { return "halted: " + h.Reason }

// errEnded is returned to a halted replica's raft for every request that it tries to send.
var errEnded = errors.New("raftgroup: this replica is halted")

const errHalted = transport.Final("this replica is halted")

// halting records whether, and why, a replica is halted.
type halting struct {
	once   sync.Once
	reason atomic.Pointer[string]
	done   chan struct{} // closed when the replica halts
}

// halted reports whether the replica is halted.
func (h *halting) halted() bool { return h.reason.Load() != nil }

// why returns the reason, or "".
func (h *halting) why() string {
	if p := h.reason.Load(); p != nil {
		return *p
	}
	return ""
}

// halt stops the replica for good. It may be called from inside raft, so it must not block.
func (g *Group) halt(reason string) {
	g.halting.once.Do(func() {
		g.halting.reason.Store(&reason)
		close(g.halting.done)
		g.host.cfg.Logger.Error("halted: this replica takes no further part in its group",
			"group", g.id, "applied", g.fsm.applied.Load(), "reason", reason)
		g.changed.fire()
	})
}

// guardedTerm is the replica's raft.StableStore. It halts the replica if the store refuses a lower term, because a replica that
// returned to an earlier term could vote twice in a later one. Raft would panic at the error, and so end the host's other groups.
type guardedTerm struct {
	*raftstore.Log
	g *Group
}

func (s guardedTerm) SetUint64(name []byte, value uint64) error {
	err := s.Log.SetUint64(name, value)
	if errors.Is(err, raftstore.ErrLowerTerm) {
		s.g.halt(err.Error())
		return nil
	}
	return err
}

// haltLoop shuts raft down when the replica halts.
func (g *Group) haltLoop() {
	select {
	case <-g.halting.done:
		_ = g.endRaft()
	case <-g.done:
	}
}

// SetLevel sets the cluster version (level), which entries proposed here carry from now on. A lower level has no effect. If
// this binary does not support the level, all groups halt, including those that start later.
func (h *Host) SetLevel(level uint32) {
	h.mu.Lock()
	rises := level > h.level.Load()
	if rises {
		h.level.Store(level)
	}
	h.mu.Unlock()
	if !rises {
		return
	}
	for _, g := range h.all() {
		g.checkLevel()
	}
}

// Level returns the highest level passed to SetLevel, and at least versions.FirstLevel.
func (h *Host) Level() uint32 { return max(versions.FirstLevel, h.level.Load()) }

// checkLevel halts a group whose host does not know the cluster's level.
func (g *Group) checkLevel() {
	if level := g.host.level.Load(); level != 0 && !g.host.cfg.Levels.Holds(level) {
		g.halt(fmt.Sprintf("the cluster runs at level %d, this binary supports %v", level, g.host.cfg.Levels))
	}
}

// unknownLevel says why an entry or a snapshot of this level cannot be accepted, or "".
func (g *Group) unknownLevel(level uint32) string {
	if g.host.cfg.Levels.Holds(level) {
		return ""
	}
	return fmt.Sprintf("level %d, this binary supports %v", level, g.host.cfg.Levels)
}

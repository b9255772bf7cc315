package raftgroup

import (
	"errors"
	"time"

	"github.com/hashicorp/raft"
)

// never is a timeout that in practice does not expire.
const never = 365 * 24 * time.Hour

var errNoVote = errors.New("this replica has too little state to vote")

// Forget stops the replica of a group, if it runs, and deletes its log and snapshots. The server must no longer be a member of
// the group. A small tombstone remains, which makes it safe to add the server again: the new replica ignores
// GroupConfig.Bootstrap, and takes no part in elections until it has caught up with what the old one had acknowledged. A crash
// leaves either the whole replica or none of it. Forget does nothing if there is no such replica.
//
// Errors: ErrExists (the group is being started), ErrStopped, or a disk error; then try again.
func (h *Host) Forget(id GroupID) error {
	if g, runs := h.Group(id); runs {
		if err := g.Stop(); err != nil {
			return err
		}
	}
	if err := h.reserve(id); err != nil {
		return err
	}
	defer h.release(id)
	done := make(chan error, 1)
	if !h.net.Go(func() { done <- h.cfg.Disk.Forget(id) }) { // run it as a goroutine of the transport, so that Close waits for it
		return ErrStopped
	}
	return <-done
}

// mayElect reports whether this replica may vote and campaign. One that is halted or has a tombstone may not. Nor may one without a configuration:
// it does not know the voters, and raft would vote for any candidate.
func (g *Group) mayElect() bool {
	return g.tombstone.Load() == nil && !g.halting.halted() && len(g.members()) > 0
}

// refuseElection returns the answer to a request that would make this replica take part in an election.
func (g *Group) refuseElection(cmd any) (a raft.RPCResponse, refused bool) {
	switch cmd.(type) {
	case *raft.RequestVoteRequest:
		a.Response = &raft.RequestVoteResponse{Term: g.raft.CurrentTerm()}
	case *raft.RequestPreVoteRequest:
		a.Response = &raft.RequestPreVoteResponse{Term: g.raft.CurrentTerm()}
	case *raft.TimeoutNowRequest:
		a.Error = errNoVote
	default:
		return a, false
	}
	return a, !g.mayElect()
}

// clearTombstone removes the tombstone once the log is as up to date as the deleted one was, so that the replica takes part in elections.
func (g *Group) clearTombstone() error {
	t := g.tombstone.Load()
	if t == nil || len(g.members()) == 0 {
		return nil
	}
	if p := g.position(); !t.ReachedBy(p.LastTerm, p.LastIndex) {
		return nil
	}
	if err := g.log.Dig(); err != nil {
		return err
	}
	if err := g.reconfigure(func(c *raft.ReloadableConfig) {
		c.HeartbeatTimeout, c.ElectionTimeout = g.host.cfg.Timings.Backstop, g.host.cfg.Timings.Backstop
	}); err != nil {
		return err
	}
	g.tombstone.Store(nil)
	g.host.cfg.Logger.Info("replica has caught up with the replica previously deleted here", "group", g.id)
	return nil
}

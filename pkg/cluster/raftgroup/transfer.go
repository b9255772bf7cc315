package raftgroup

import (
	"context"
	"fmt"
	"time"
)

// Transfer moves the leadership to a voter. It returns nil only when that voter is known to lead;
// proposals get ErrBusy meanwhile. Errors: ErrNotLeader, ErrNotMember, ErrBusy, ErrStopped, the error of ctx, or one that names the
// server that leads instead. ErrBusy means that the voter is not connected or did not take over in time, or that another transfer is
// in progress.
//
// It follows section 3.10 of Ongaro's thesis: the leader stops accepting proposals, waits until the voter has its whole log, and sends
// it TimeoutNow. Raft's LeadershipTransfer does the same, but an attempt that fails would block proposals for Timings.Backstop.
func (g *Group) Transfer(ctx context.Context, to ServerID) error {
	if m, ok := g.member(to); !ok || !m.Voter {
		return fmt.Errorf("%w: %s is not a voter", ErrNotMember, to)
	}
	before := g.State()
	switch {
	case !before.Leading:
		return ErrNotLeader
	case to == g.host.self:
		return nil
	case !g.transferring.CompareAndSwap(false, true):
		return fmt.Errorf("%w: another transfer is in progress", ErrBusy)
	}
	defer g.transferring.Store(false)
	p, election := g.host.net.Peer(to), g.timings().Election
	expired := time.NewTimer(election) // for catching up, and then again for the election
	defer expired.Stop()
	for told := false; ; {
		changed, progressed := g.changed.next(), g.progressed.next()
		g.deferral.suspend()
		switch s := g.State(); {
		case s.Leader == to:
			return nil
		case s.Term > before.Term && s.Leader != "":
			return fmt.Errorf("raftgroup: %s leads group %d instead of %s", s.Leader, g.id, to)
		case !p.Reachable(): // it has died, or is shutting down too
			return fmt.Errorf("%w: %s is not connected", ErrBusy, to)
		case !told && g.leads(before.Term) && g.hasAll(to, before.Term):
			told = true
			expired.Reset(election)
			if err := p.TimeoutNow(uint32(g.id), election, ctx.Done()); err != nil && g.leads(before.Term) {
				return fmt.Errorf("%w: %s has not taken over: %w", ErrBusy, to, err)
			}
		}
		select {
		case <-changed:
		case <-progressed:
		case <-time.After(election / 20): // no event tells that the voter has become unreachable
		case <-expired.C:
			return fmt.Errorf("%w: group %d has not moved to %s", ErrBusy, g.id, to)
		case <-g.done:
			return ErrStopped
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// hasAll reports whether a follower has acknowledged all that this leader has accepted, so that no voter can have a longer log.
func (g *Group) hasAll(id ServerID, term uint64) bool {
	return g.unwritten.Load() <= 0 && !g.stepping.Load() && g.matchOf(id, term).index >= g.writing.Load()
}

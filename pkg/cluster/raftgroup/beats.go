package raftgroup

import (
	"context"
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// This file is a group's part in the transport's beats. A beat only reads raft's state, and raft never learns of it.

// claims returns the groups that this host leads and a peer follows.
func (h *Host) claims(to ServerID) (claims []transport.Claim) {
	for _, g := range h.all() {
		s := g.State()
		if !s.Leading || g.withheld.Load() {
			continue
		}
		if _, follows := g.member(to); follows {
			claims = append(claims, transport.Claim{Group: uint32(g.id), Term: s.Term})
		}
	}
	return claims
}

// onClaim answers a leader's claim.
func (h *Host) onClaim(c transport.Claim) transport.Progress {
	g, running := h.Group(GroupID(c.Group))
	if !running || g.halting.halted() {
		return transport.Progress{}
	}
	g.noteLeader(c.Term)
	if c.Term != g.raft.CurrentTerm() {
		return transport.Progress{}
	}
	p := transport.Progress{Follows: true, LastIndex: g.raft.LastIndex()}
	// A replica that shows no commit index gets the leader's idle request, which keeps raft's own timeout from expiring.
	if time.Since(g.raft.LastContact()) < h.cfg.Timings.Backstop/2 {
		p.Commit = min(g.raft.CommitIndex(), g.leaderCommit.Load())
	}
	return p
}

// onProgress records a follower's answer to a claim.
func (h *Host) onProgress(from ServerID, c transport.Claim, p transport.Progress) {
	g, running := h.Group(GroupID(c.Group))
	if !running {
		return
	}
	if p.Follows {
		g.failover.Answered(from)
	}
	g.noteProgress(from, c.Term, p)
}

// Confirm returns nil if this replica leads in the term, and a majority of the voters confirms after the call has begun that it has no
// later term. No other leader can then have committed anything before the call, so what the caller has read from the Machine before
// it was current, provided that the Machine has applied an entry of this term. Confirm costs one round trip and no write.
//
// Errors: ErrNotLeader, also if too few voters answer in time, or the error of ctx.
func (g *Group) Confirm(ctx context.Context, term uint64) error {
	if !g.leads(term) || g.withheld.Load() {
		return ErrNotLeader
	}
	others, _ := g.otherVoters()
	claim, within := transport.Claim{Group: uint32(g.id), Term: term}, g.timings().Lease
	answers := make(chan bool, len(others))
	for _, id := range others {
		ask := func() {
			p, err := g.host.net.Peer(id).Ask(claim, within, g.done)
			answers <- err == nil && p.Follows
		}
		if !g.host.net.Go(ask) {
			return ErrNotLeader
		}
	}
	for open, needed := len(others), (len(others)+1)/2; needed > 0; open-- {
		if open < needed {
			return ErrNotLeader
		}
		select {
		case follows := <-answers:
			if follows {
				needed--
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

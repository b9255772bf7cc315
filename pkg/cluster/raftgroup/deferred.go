package raftgroup

import (
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/raftgroup/transport"
)

// Deferred replication. With three voters, the leader and its faster follower are a quorum. While the Pacer batches a group, the
// leader sends the other follower its entries in larger requests, which saves an RPC and a sync for most entries. It delays raft's
// request, and sends the entries that it has stored meanwhile along with it, before raft asks for them.
const (
	// The deferred follower gets a request after maxDeferral, maxDeferredEntries or maxDeferredBytes, whichever comes first.
	maxDeferral        = 200 * time.Millisecond
	maxDeferredEntries = transport.MaxAppend / 2
	maxDeferredBytes   = 1 << 20

	// A proposal that is not committed after lateCommit suspends deferral for deferralPause, as does a failed request.
	lateCommit    = 20 * time.Millisecond
	deferralPause = 500 * time.Millisecond
)

// deferral is the state of deferred replication in one group.
type deferral struct {
	late *time.Timer // runs while a proposal may depend on the fast follower alone

	mu      sync.Mutex
	resume  time.Time     // no request is deferred before this time
	release chan struct{} // closed to send the held request; nil = none is held
	room    int           // proposals that may still come before the held request is sent
	bytes   int           // size of the held request and of the proposals since
}

func (d *deferral) init() {
	d.late = time.AfterFunc(never, d.suspend)
	d.late.Stop()
}

// suspend sends the held request, and replicates to both followers at once for deferralPause.
func (d *deferral) suspend() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.resume = time.Now().Add(deferralPause)
	d.releaseLocked()
}

func (d *deferral) releaseLocked() {
	if d.release != nil {
		close(d.release)
		d.release = nil
	}
}

// proposed counts a proposal against the limits of the held request. It starts the lateCommit timer if no earlier proposal is in flight.
func (d *deferral) proposed(size int, batching, first bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.bytes += size
	if d.room--; d.room <= 0 || d.bytes >= maxDeferredBytes || !batching {
		d.releaseLocked()
	}
	if batching && first {
		d.late.Reset(lateCommit)
	}
}

// resolved is called when a proposal has its outcome. It restarts the lateCommit timer if another proposal is in flight.
func (d *deferral) resolved(inFlight func() int32) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.late.Stop() && inFlight() > 0 {
		d.late.Reset(lateCommit)
	}
}

// hold registers a held request and returns the channel that releases it. It returns nil if deferral is suspended, or if the
// request already has too many entries or bytes.
func (d *deferral) hold(room, size int) <-chan struct{} {
	d.mu.Lock()
	defer d.mu.Unlock()
	if room <= 0 || size >= maxDeferredBytes || time.Now().Before(d.resume) {
		return nil
	}
	d.releaseLocked() // never hold both followers
	d.release, d.room, d.bytes = make(chan struct{}), room, size
	return d.release
}

func (d *deferral) suspended() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return time.Now().Before(d.resume)
}

func (g *Group) batching() bool { return g.host.pacer.Batch(g.id, time.Now()) > 0 }

// defers reports whether appends to follower id may be delayed now, because the leader and the other follower form a quorum.
func (g *Group) defers(id ServerID, term uint64) bool {
	g.mu.Lock()
	fast, known := g.fastest, g.matchedTerm == term
	g.mu.Unlock()
	if !known || fast == id || !g.batching() || g.deferral.suspended() {
		return false
	}
	others, voting := g.otherVoters()
	return voting && len(others) == 2 && (others[0] == id && others[1] == fast || others[0] == fast && others[1] == id) &&
		g.host.net.Peer(fast).Connected()
}

// deferAppend holds a request to the deferred follower, and returns the request to send instead. A follower that is catching up is
// not deferred.
func (g *Group) deferAppend(to ServerID, req *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	if req.PrevLogTerm != req.Term || !g.defers(to, req.Term) || g.matchOf(to, req.Term).index != req.PrevLogEntry {
		return req
	}
	release := g.deferral.hold(maxDeferredEntries-int(g.raft.LastIndex()-req.PrevLogEntry), dataBytes(req.Entries))
	if release == nil {
		return req
	}
	select {
	case <-phase.Next(maxDeferral):
	case <-release:
	case <-g.done:
	}
	return g.extended(req)
}

func dataBytes(entries []*raft.Log) (size int) {
	for _, e := range entries {
		size += len(e.Data)
	}
	return size
}

// extended returns a request that has the entries of a held one, those that follow in the log, and the current commit index.
func (g *Group) extended(held *raft.AppendEntriesRequest) *raft.AppendEntriesRequest {
	// This replica may have lost the leadership by now. Entries of its own term are still those that it wrote as the leader, and the
	// commit index is its own if the term has not changed after reading it.
	commit, last := g.raft.CommitIndex(), g.raft.LastIndex()
	if g.raft.CurrentTerm() != held.Term {
		return held
	}
	req := new(*held)
	req.Entries = slices.Clone(held.Entries)
	for transport.End(req) < last && len(req.Entries) < transport.MaxAppend {
		e := new(raft.Log)
		if g.cache.GetLog(transport.End(req)+1, e) != nil || e.Term != req.Term {
			break
		}
		req.Entries = append(req.Entries, e)
	}
	req.LeaderCommitIndex = commit
	// A commit index that equals a request's last entry does not tell a follower that it has caught up; see noteCommit.
	if len(req.Entries) > 0 && transport.End(req) == last {
		req.LeaderCommitIndex = min(commit, last-1)
	}
	return req
}

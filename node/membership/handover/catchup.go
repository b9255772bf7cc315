package handover

import (
	"sync"
	"time"

	"teahouse/node/membership/hosting"
	"teahouse/pkg/cluster/raftgroup"
)

const (
	// keepUpChecks is how many checks in a row a replica must keep up. The first may have no earlier commit index to compare with.
	keepUpChecks = 2
	// maxHeldChecks is for how many checks the other replicas of a starting node can delay its leaderships. One of them may never catch up.
	maxHeldChecks = 60
	// matchPoll is how often a leader checks whether its successor has the log.
	matchPoll = 5 * time.Millisecond
)

// catchUp decides when this node could serve a group at once. It measures a replica's backlog in time as well as in entries, because
// the entries of a busy group hold hundreds of commands each. It has no clock: its unit is the interval between two checks. The zero
// value is ready.
type catchUp struct {
	mu       sync.Mutex
	replicas map[raftgroup.GroupID]progress
	held     int  // checks at which other replicas have delayed a request
	started  bool // the node has made its first leadership request
}

// progress is what catchUp remembers of one replica.
type progress struct {
	commit, due uint64 // the leader's commit index at the last check, and at the one before

	keptUpFor, wantedFor int // consecutive checks at which it kept up, and at which it should have led
}

// replicaStatus is the status of a replica at one check.
type replicaStatus struct {
	raftgroup.Status
	wanted bool // this node should lead the group
}

// keepsUp reports whether a replica has applied nearly all entries, including all that were committed a whole interval ago.
func (p progress) keepsUp(st raftgroup.Status) bool {
	return hosting.UpToDate(st) && hosting.CaughtUp(st) && max(st.Applied, st.Config) >= p.due
}

func (c *catchUp) keepsUp(st raftgroup.Status) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.replicas[st.ID].keepsUp(st)
}

// check returns the groups whose leadership this node should request now. starting means that a replica is not running yet.
//
// A node that has just started also waits for its other replicas: their snapshots and replay take the CPU and the disk that it would
// need as a leader.
func (c *catchUp) check(replicas []replicaStatus, starting bool) (ready []raftgroup.GroupID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	before, busy := c.replicas, starting
	c.replicas = make(map[raftgroup.GroupID]progress, len(replicas))
	for _, r := range replicas {
		p := progress{commit: r.LeaderCommit, due: before[r.ID].commit}
		follows := r.Leader != "" && !r.Leading
		if follows && p.keepsUp(r.Status) {
			p.keptUpFor = before[r.ID].keptUpFor + 1
		}
		if follows && r.wanted && hosting.UpToDate(r.Status) {
			p.wantedFor = before[r.ID].wantedFor + 1
		}
		switch {
		case follows && p.keptUpFor < keepUpChecks:
			busy = true
		case p.wantedFor >= balanceChecks:
			ready = append(ready, r.ID)
		}
		c.replicas[r.ID] = p
	}
	if len(ready) == 0 {
		return nil
	}
	if busy && !c.started && c.held < maxHeldChecks {
		c.held++
		return nil
	}
	c.started = true
	for _, id := range ready {
		p := c.replicas[id]
		p.wantedFor = 0
		c.replicas[id] = p
	}
	return ready
}

// awaitMatch waits until a follower has stored what its leader has committed by now, and reports whether it did within the group's
// timeout. Raft would wait for the same during the transfer, but accepts no proposal meanwhile.
func awaitMatch(leader func() raftgroup.Status, follower raftgroup.ServerID) bool {
	st := leader()
	commit, deadline := st.Commit, time.Now().Add(st.Timeout)
	for st.Matched[follower] < commit {
		if !st.Leading || time.Now().After(deadline) {
			return false
		}
		time.Sleep(matchPoll)
		st = leader()
	}
	return true
}

package handover

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/membership/hosting"
	"teahouse/pkg/cluster/raftgroup"
)

// entriesPerCheck is what a busy group commits between two checks. Its entries are large, so they are few.
const entriesPerCheck = 10

// following returns a follower's status at a check: its log is complete, but backlog entries are not applied.
func following(id raftgroup.GroupID, check int, backlog uint64) replicaStatus {
	commit := uint64(1000 + entriesPerCheck*check)
	return replicaStatus{Status: raftgroup.Status{
		ID: id, State: raftgroup.State{Leader: "other"}, Commit: commit, LastIndex: commit, LeaderCommit: commit, Applied: commit - backlog,
	}}
}

// until20 returns backlog before check 20, and 0 from then on.
func until20(check int, backlog uint64) uint64 {
	if check < 20 {
		return backlog
	}
	return 0
}

func TestWhenAReturningNodeRequestsItsShard(t *testing.T) {
	type node struct {
		own, other replicaStatus
		starting   bool
	}
	for name, c := range map[string]struct {
		change func(check int, n *node)
		want   int // the check of the first request; 0 = none
	}{
		"an ordinary restart": {func(int, *node) {}, balanceChecks},
		"the leader's commit index comes late": {func(check int, n *node) {
			if check <= balanceChecks-keepUpChecks {
				n.own.LeaderCommit, n.other.LeaderCommit = 0, 0
			}
		}, balanceChecks},
		"a busy shard that keeps up": {func(_ int, n *node) { n.own.Applied -= entriesPerCheck }, balanceChecks},
		"a change of members is the last entry": {func(_ int, n *node) {
			n.own = following(1, 0, 1)
			n.own.Config = n.own.Commit
		}, balanceChecks},
		"few entries behind, but seconds": {func(check int, n *node) { n.own.Applied -= until20(check, hosting.MaxLag-1) }, 21},
		"its own log is applied, and the leader is far ahead": {func(check int, n *node) {
			if check < 20 {
				n.own.LeaderCommit = 0
			}
		}, 21},
		"another replica replays":         {func(check int, n *node) { n.other.Applied -= until20(check, hosting.MaxLag-1) }, 21},
		"another replica is not started":  {func(check int, n *node) { n.starting = check < 20 }, 20},
		"another replica never gets done": {func(_ int, n *node) { n.other.LeaderCommit = 0 }, balanceChecks + maxHeldChecks},
		"another shard is stalled":        {func(_ int, n *node) { n.other.Leader, n.other.LeaderCommit = "", 0 }, balanceChecks},
		"the shard never keeps up":        {func(_ int, n *node) { n.own.Applied -= 2 * entriesPerCheck }, 0},
		"the node leads already":          {func(_ int, n *node) { n.own.Leading = true }, 0},
	} {
		var up catchUp
		got := 0
		for check := 1; check < 200 && got == 0; check++ {
			n := node{own: following(1, check, 0), other: following(2, check, 0)}
			c.change(check, &n)
			n.own.wanted = true
			if ready := up.check([]replicaStatus{n.own, n.other}, n.starting); len(ready) == 1 && ready[0] == 1 {
				got = check
			}
		}
		if got != c.want {
			t.Errorf("%s: the node asks at check %d, want %d", name, got, c.want)
		}
	}
}

// A replica that is filled later, as when the cluster grows, delays nothing. A request that has failed is not repeated at once.
func TestLaterRequestsWaitOnlyForTheirShard(t *testing.T) {
	var up catchUp
	for check := 1; check <= 3*balanceChecks; check++ {
		own := following(1, check, 0)
		own.wanted = true
		ready := up.check([]replicaStatus{own}, check > balanceChecks)
		if want := check%balanceChecks == 0; (len(ready) > 0) != want {
			t.Errorf("check %d: requests %v", check, ready)
		}
	}
}

// keepsUp is also called between two checks: for leadership offers, and for gateways' reports of leaderless groups.
func TestKeepsUpBetweenChecks(t *testing.T) {
	var up catchUp
	for check := range 2 {
		up.check([]replicaStatus{following(1, check, 0)}, false)
	}
	for backlog, want := range map[uint64]bool{entriesPerCheck: true, entriesPerCheck + 1: false} {
		if got := up.keepsUp(following(1, 1, backlog).Status); got != want {
			t.Errorf("%d entries behind: %v", backlog, got)
		}
	}
}

func TestALeaderWaitsForItsSuccessorsLog(t *testing.T) {
	const timeout = 500 * time.Millisecond
	for behind, want := range map[time.Duration]bool{0: true, 200 * time.Millisecond: true, 2 * timeout: false} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			committed := func(at time.Duration) uint64 { return uint64((time.Minute + at) / (100 * time.Millisecond)) }
			got := awaitMatch(func() raftgroup.Status {
				now := time.Since(began)
				return raftgroup.Status{
					State: raftgroup.State{Leading: true}, Timeout: timeout, Commit: committed(now),
					Matched: map[raftgroup.ServerID]uint64{"next": committed(now - behind)},
				}
			}, "next")
			if took := time.Since(began); got != want || took > min(behind, timeout)+matchPoll {
				t.Errorf("%v behind: %v after %v", behind, got, took)
			}
		})
	}
}

package upstream

import (
	"time"

	"teahouse/gateway/upstream/route"
	"teahouse/pkg/game"
)

const (
	// waitAfter is how long a group may be leaderless before its players are notified. A failover usually takes less, and
	// needs no notice.
	waitAfter = 300 * time.Millisecond
	// unledEvery is how often a group that stays leaderless beyond waitAfter is reported to the nodes.
	unledEvery = time.Second
	// longestSweep caps the time that counts between two sweeps. A longer gap means that this process was paused, and
	// announcements from that time are still unread.
	longestSweep = 250 * time.Millisecond
)

// leaderlessGroups tracks which groups have no known leader, and what has been reported about them. It does no I/O.
type leaderlessGroups struct {
	groups map[game.GroupID]leaderlessGroup // the groups that had no leader at the last sweep
	moved  map[game.GroupID]uint64          // the last term in which the leader announced a leadership transfer
	swept  time.Time                        // the last sweep
}

type leaderlessGroup struct {
	lasts time.Duration // time since the first sweep that found the group leaderless
	told  bool          // players have been notified
	next  time.Duration // the value of lasts at which to report to the nodes again
}

func newLeaderlessGroups() *leaderlessGroups {
	return &leaderlessGroups{groups: map[game.GroupID]leaderlessGroup{}, moved: map[game.GroupID]uint64{}}
}

// led records that the group has a leader.
func (a *leaderlessGroups) led(group game.GroupID) { delete(a.groups, group) }

// moving records that the leader of the term is transferring leadership. It returns true only the first time.
func (a *leaderlessGroups) moving(group game.GroupID, term uint64) bool {
	if a.moved[group] >= term {
		return false
	}
	a.moved[group] = term
	return true
}

// sweep returns the leaderless shards whose players must now be notified, and the leaderless groups to report to the nodes now.
func (a *leaderlessGroups) sweep(now time.Time, s *route.Snapshot) (news, ask []game.GroupID) {
	step := min(now.Sub(a.swept), longestSweep)
	a.swept = now
	for group := game.Coordinator; group <= s.Shards(); group++ {
		leader := s.Leader(group)
		if leader.Node != "" || !s.Needs(group) {
			delete(a.groups, group)
			continue
		}
		was, absent := a.groups[group]
		if absent {
			was.lasts += step
		}
		if was.lasts >= max(waitAfter, was.next) {
			was.next = was.lasts + unledEvery
			ask = append(ask, group)
			if !was.told && group != game.Coordinator && leader.Term != 0 { // a shard that never had a leader has no players
				was.told = true
				news = append(news, group)
			}
		}
		a.groups[group] = was
	}
	return news, ask
}

package handover

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/node/membership/leadership"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

// Time limits for a graceful shutdown. Together with closing everything afterwards, it takes less than five seconds.
const (
	// leaveWithin bounds the transfer of all leaderships.
	leaveWithin = 3 * time.Second
	// handOverTimeout bounds one attempt to transfer one group to one node.
	handOverTimeout = time.Second
	// handOverPause is the longest wait for one group's new leader before the next group is
	// transferred too. One group after another costs each group's players the least, because the
	// elections do not wait for each other.
	handOverPause = 100 * time.Millisecond
	// leaveRounds is how often the node checks again which groups it leads: a leadership may come
	// back if the new leader dies.
	leaveRounds = 3
)

// Leaving reports whether the node transfers its leaderships and accepts no more.
func (l *Leaderships) Leaving() bool { return l.leaving.Load() }

// Leave transfers the leadership of each group that this node leads, the coordinator's last, because the
// shards' outboxes need the coordinator. It withdraws its announcement for groups that no node takes.
func (l *Leaderships) Leave() {
	l.leaving.Store(true)
	l.cfg.Ingress.AnnounceShutdown()
	began := time.Now()
	ctx, cancel := context.WithTimeout(context.Background(), leaveWithin)
	defer cancel()
	given := make(map[string]int)
	for range leaveRounds {
		if shards, coordinator := l.led(); len(shards)+len(coordinator) == 0 {
			break
		} else if l.transferAll(ctx, shards, given)+l.transferAll(ctx, coordinator, given) == 0 {
			break
		}
	}
	shards, coordinator := l.led()
	for _, group := range append(shards, coordinator...) {
		st := group.State()
		l.cfg.Logger.Warn("no node accepted this leadership; the group has no leader until the next election", "group", group.ID(), "term", st.Term)
		l.cfg.Groups.Announce(game.GroupID(group.ID()), st.Term, false)
	}
	l.cfg.Logger.Info("leaving", "given", given, "after", time.Since(began))
}

// led returns the groups that this node leads.
func (l *Leaderships) led() (shards, coordinator []*raftgroup.Group) {
	for _, r := range l.cfg.Groups.Replicas() {
		if r.Group.State().Leading {
			shards = append(shards, r.Group)
		}
	}
	if group, ok := l.cfg.Raft.Group(raftgroup.Coordinator); ok && group.State().Leading {
		coordinator = append(coordinator, group)
	}
	return shards, coordinator
}

// transferAll transfers the leaderships of groups and returns how many it has transferred; given counts the
// leaderships that each node has received.
func (l *Leaderships) transferAll(ctx context.Context, groups []*raftgroup.Group, given map[string]int) (count int) {
	var mu sync.Mutex // guards given and count
	var running sync.WaitGroup
	for _, group := range groups {
		done := make(chan struct{})
		running.Go(func() {
			defer close(done)
			mu.Lock()
			load := maps.Clone(given)
			mu.Unlock()
			if to := l.handOverToAny(ctx, group, load); to != "" {
				mu.Lock()
				defer mu.Unlock()
				given[to]++
				count++
			}
		})
		pause := time.NewTimer(handOverPause)
		select {
		case <-done:
		case <-pause.C:
		}
		pause.Stop()
	}
	running.Wait()
	return count
}

// handOverToAny tries one voter after another, the best first. It returns the one that has taken the leadership, or "".
func (l *Leaderships) handOverToAny(ctx context.Context, group *raftgroup.Group, given map[string]int) string {
	for targets := l.targets(ctx, group, request{}); len(targets) > 0; {
		to, reason := l.decide(group, leadership.Shutdown, targets, given)
		if l.handOver(ctx, group, to, reason) {
			return to.Name
		}
		targets = slices.DeleteFunc(targets, func(t target) bool { return t.Name == to.Name })
	}
	return ""
}

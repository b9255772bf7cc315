package membership

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/membership/leadership"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/registry"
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
	// deregisterTimeout bounds the deregistration.
	deregisterTimeout = 500 * time.Millisecond
)

// leave transfers the leadership of each group that this node leads, the coordinator's last, because the
// shards' outboxes need the coordinator. It withdraws its announcement for groups that no node takes. Then it
// deregisters. The node stays a member.
func (n *Node) leave() {
	n.leaving.Store(true)
	n.in.AnnounceShutdown()
	began := time.Now()
	ctx, cancel := context.WithTimeout(context.Background(), leaveWithin)
	defer cancel()
	given := make(map[string]int)
	for range leaveRounds {
		if shards, coordinator := n.led(); len(shards)+len(coordinator) == 0 {
			break
		} else if n.transferAll(ctx, shards, given)+n.transferAll(ctx, coordinator, given) == 0 {
			break
		}
	}
	shards, coordinator := n.led()
	for _, group := range append(shards, coordinator...) {
		st := group.State()
		n.log.Warn("no node accepted this leadership; the group has no leader until the next election", "group", group.ID(), "term", st.Term)
		n.Announce(game.GroupID(group.ID()), st.Term, false)
	}
	n.log.Info("leaving", "given", given, "after", time.Since(began))
	if !n.displaced.Load() { // a displaced node's registry entry belongs to another process
		n.registered.end()
	}
}

// led returns the groups that this node leads.
func (n *Node) led() (shards, coordinator []*raftgroup.Group) {
	for _, r := range n.Replicas() {
		if r.Group.State().Leading {
			shards = append(shards, r.Group)
		}
	}
	if group, ok := n.raft.Group(raftgroup.Coordinator); ok && group.State().Leading {
		coordinator = append(coordinator, group)
	}
	return shards, coordinator
}

// transferAll transfers the leaderships of groups and returns how many it has transferred; given counts the
// leaderships that each node has received.
func (n *Node) transferAll(ctx context.Context, groups []*raftgroup.Group, given map[string]int) (count int) {
	var mu sync.Mutex // guards given and count
	var running sync.WaitGroup
	for _, group := range groups {
		done := make(chan struct{})
		running.Go(func() {
			defer close(done)
			mu.Lock()
			load := maps.Clone(given)
			mu.Unlock()
			if to := n.handOverToAny(ctx, group, load); to != "" {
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
func (n *Node) handOverToAny(ctx context.Context, group *raftgroup.Group, given map[string]int) string {
	for targets := n.targets(ctx, group, request{}); len(targets) > 0; {
		to, reason := n.decide(group, leadership.Shutdown, targets, given)
		if n.handOver(ctx, group, to, reason) {
			return to.Name
		}
		targets = slices.DeleteFunc(targets, func(t target) bool { return t.Name == to.Name })
	}
	return ""
}

// registered is this node's entry in the registry, which the node removes when it leaves.
type registered struct {
	entry atomic.Pointer[registry.Registration]
	ended atomic.Bool
}

// begin registers the node, or registers it again; after end it has no effect.
func (r *registered) begin(ctx context.Context, reg registry.Registry, self registry.Instance) error {
	if r.ended.Load() {
		return nil
	}
	entry, err := reg.Register(ctx, self)
	if err != nil {
		return err
	}
	if r.entry.Store(&entry); r.ended.Load() { // end was called meanwhile
		r.end()
	}
	return nil
}

// end deregisters the node, for good. If the registry is down, the entry will expire by itself.
func (r *registered) end() {
	ctx, cancel := context.WithTimeout(context.Background(), deregisterTimeout)
	defer cancel()
	r.ended.Store(true)
	if entry := r.entry.Load(); entry != nil {
		_ = (*entry).Close(ctx)
	}
}

// until returns a context that ends with ctx or with asked, whichever ends first.
func until(ctx, asked context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	stop := context.AfterFunc(asked, func() { cancel(errLeft) })
	return ctx, func() { stop(); cancel(nil) }
}

var errLeft = errors.New("the node was asked to leave")

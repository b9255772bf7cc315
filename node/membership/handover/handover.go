package handover

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"teahouse/node/membership/leadership"
	"teahouse/node/runtime/service"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// cooldown is the pause after an attempt to transfer a group's leadership, because each attempt stops the group for a moment. It grows
// while attempts fail.
var cooldown = retry.Backoff{Min: time.Second, Max: 16 * time.Second}

var errBehind = errors.New("its log is behind")

// handovers allows one leadership transfer per group at a time, and counts the transfers. The zero value is ready.
type handovers struct {
	mu     sync.Mutex
	groups map[game.GroupID]attempts
	counts map[leadership.Reason]uint64
}

type attempts struct {
	running  bool
	failures int       // in a row
	next     time.Time // the end of the cooldown
}

// begin reports whether a transfer may begin. If so, the caller must call end. A shutdown has no time for a cooldown.
func (h *handovers) begin(group game.GroupID, reason leadership.Reason) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.groups == nil {
		h.groups, h.counts = make(map[game.GroupID]attempts), make(map[leadership.Reason]uint64)
	}
	a := h.groups[group]
	cooling := time.Now().Before(a.next) && reason != leadership.Shutdown
	if a.running || cooling {
		return false
	}
	a.running = true
	h.groups[group] = a
	return true
}

func (h *handovers) end(group game.GroupID, reason leadership.Reason, moved bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	failures := h.groups[group].failures + 1
	if moved {
		failures = 0
		h.counts[reason]++
	}
	h.groups[group] = attempts{failures: failures, next: time.Now().Add(cooldown.After(failures + 1))}
}

// Transfers counts the leaderships that this node has transferred, by reason.
func (l *Leaderships) Transfers() map[string]uint64 {
	l.handovers.mu.Lock()
	defer l.handovers.mu.Unlock()
	counts := make(map[string]uint64)
	for _, reason := range leadership.Reasons() {
		counts[string(reason)] = l.handovers.counts[reason]
	}
	return counts
}

// decide applies the policy to a group that this node leads; reason "" = it stays the leader. exit is as in leadership.Group, and given
// counts the leaderships that each node has just received.
func (l *Leaderships) decide(group *raftgroup.Group, exit leadership.Reason, targets []target, given map[string]int) (to target, reason leadership.Reason) {
	id := game.GroupID(group.ID())
	g := l.facts(id, l.cfg.Name, l.Describe(id))
	g.Exit = exit
	for _, t := range targets {
		t.Given = given[t.Name]
		g.Others = append(g.Others, t.Replica)
	}
	d := leadership.Decide(g)
	if i := slices.IndexFunc(targets, func(t target) bool { return t.Name == d.Target }); i >= 0 {
		to = targets[i]
	}
	return to, d.Reason
}

// Review transfers the leaderships that another replica would serve better. It handles one group at a time.
func (l *Leaderships) Review(ctx context.Context) {
	shards, coordinator := l.led()
	given := make(map[string]int)
	for _, group := range append(shards, coordinator...) {
		id := game.GroupID(group.ID())
		if l.leaving.Load() || !leadership.NeedsReview(l.facts(id, l.cfg.Name, l.Describe(id))) {
			continue
		}
		to, reason := l.decide(group, "", l.targets(ctx, group, request{}), given)
		if l.handOver(ctx, group, to, reason) {
			given[to.Name]++
		}
	}
}

// HandleYield handles cluster.yield. The policy may choose a better replica than the one that asks.
func (l *Leaderships) HandleYield(c service.Call[linkpb.Yield]) {
	if l.leaving.Load() { // Leave transfers all leaderships
		c.Reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "this node is leaving"})
		return
	}
	group, ok := l.cfg.Raft.Group(raftgroup.GroupID(c.Request.Group))
	if !ok || !l.cfg.Groups.Serves(group) {
		c.Reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	err := l.cfg.Work.Submit(func() {
		ctx := context.Background() // each step has its own timeout
		to, reason := l.decide(group, "", l.targets(ctx, group, request{c.From, c.Body}), nil)
		if to.Name == c.From {
			c.Reply(&linkpb.Response{})
		} else {
			c.Reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "not permitted for " + c.From})
		}
		l.handOver(ctx, group, to, reason)
	})
	if err != nil {
		c.Reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: err.Error()})
	}
}

// handOver carries out a decision, and waits until the target serves. It reports whether this node has lost the leadership, even if
// another node than the target has won it.
func (l *Leaderships) handOver(ctx context.Context, group *raftgroup.Group, to target, reason leadership.Reason) (moved bool) {
	id := game.GroupID(group.ID())
	if reason == "" || !group.State().Leading {
		return false
	}
	for !l.handovers.begin(id, reason) {
		if reason != leadership.Shutdown || !retry.Sleep(ctx, matchPoll) || !group.State().Leading {
			return false
		}
	}
	began := time.Now()
	err := l.transferLeadership(ctx, group, to, reason)
	moved = !group.State().Leading
	l.handovers.end(id, reason, moved)
	log := l.cfg.Logger.With("group", id, "to", to.Name, "reason", reason, "ready", to.Ready)
	switch {
	case err == nil:
		log.Info("leadership given", "serves_after", time.Since(began))
	case reason == leadership.Shutdown, err == errBehind: // Leave warns if no node accepts
		log.Info("leadership not transferred", "error", err)
	default:
		log.Warn("leadership transfer failed", "error", err)
	}
	return moved
}

func (l *Leaderships) transferLeadership(ctx context.Context, group *raftgroup.Group, to target, reason leadership.Reason) error {
	timeout := yieldTimeout
	if reason == leadership.Shutdown {
		timeout = handOverTimeout
	} else if !awaitMatch(group.Status, to.server) {
		return errBehind
	}
	ctx, cancel := context.WithTimeout(ctx, l.cfg.Transport.Stretch(timeout))
	defer cancel()
	l.cfg.Ingress.Announce(&linkpb.Announce{Group: uint32(group.ID()), Term: group.State().Term, Moving: true, Reason: string(reason)})
	if err := group.Transfer(ctx, to.server); err != nil {
		return err
	}
	return l.cfg.Peers.Await(ctx, game.GroupID(group.ID()), to.Name)
}

// TransferToRemaining transfers the leadership of a group that this node is leaving to a replica that stays, and describes the outcome.
func (l *Leaderships) TransferToRemaining(ctx context.Context, group *raftgroup.Group, want []raftgroup.Member) string {
	leaves := func(t target) bool { return !slices.Contains(want, raftgroup.Member{ID: t.server, Voter: true}) }
	remaining := slices.DeleteFunc(l.targets(ctx, group, request{}), leaves)
	to, reason := l.decide(group, leadership.Removal, remaining, nil)
	if l.handOver(ctx, group, to, reason) {
		return "the leadership has moved to " + to.Name
	}
	return "no remaining replica can lead yet"
}

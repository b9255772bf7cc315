package shard

import (
	"time"

	"teahouse/node/runtime/leader"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The leader stops match time while players cannot reach the cluster, or an operator has paused the matches. It checks on each turn
// of its loop, and a turn that begins or ends in such a period does not count. So no deadline falls into such a period.

const (
	// lookEvery is the minimum time between two calls of lookAtCluster, so that a busy leader does not call it on every turn.
	lookEvery = leader.TickEvery / 2
	// noticeable is the length of an outage after which attached players are told their remaining times.
	noticeable = time.Second
)

// matchTime is the leader's record of the periods that do not count for correspondence matches.
type matchTime struct {
	looked  time.Time
	stopped bool          // match time was stopped at the last check
	outage  time.Duration // how long players have been unable to reach the cluster
	pending time.Duration // stopped time that is in no entry yet
	ordered uint64        // the newest revision of the operators' clock orders that this leader has proposed
}

// take returns for how many of the advanceMS that an entry adds to log time the match clocks were stopped, and deducts them from
// pending.
func (m *matchTime) take(advanceMS uint64) uint64 {
	ms := min(uint64(m.pending.Milliseconds()), advanceMS)
	m.pending -= time.Duration(ms) * time.Millisecond
	return ms
}

// keepMatchTime accounts for the log time since the last turn.
func (l *leadership) keepMatchTime(passed time.Duration) {
	m, wasStopped := &l.matchTime, l.matchTime.stopped
	if l.Now().Sub(m.looked) >= lookEvery {
		m.looked, m.stopped = l.Now(), l.lookAtCluster(passed)
	}
	if m.stopped || wasStopped {
		m.pending += passed
	}
}

// lookAtCluster reports whether the clocks of correspondence matches must stop, because players cannot reach the cluster or an operator
// has paused them. It also proposes any operators' clock orders that the shard has not applied, and calls endOutage once the cluster is
// reachable again.
func (l *leadership) lookAtCluster(passed time.Duration) (stop bool) {
	cfg, m := &l.s.cfg, &l.matchTime
	if cfg.Site == nil {
		return false
	}
	reachable, orders := cfg.Site()
	l.s.mu.Lock()
	_, adopted := l.s.state.MatchClocks()
	l.s.mu.Unlock()
	if orders.GetRevision() <= adopted.GetRevision() {
		orders = adopted
	} else if orders.GetRevision() > m.ordered {
		m.ordered = orders.GetRevision()
		l.command(clocksCommand(0, &tablepb.Clocks{Orders: orders}), nil)
	}
	if !reachable {
		m.outage += max(passed, lookEvery)
	} else if m.outage > 0 {
		l.endOutage()
	}
	stop = !reachable || orders.GetPaused()
	return stop && l.s.matches.Load() > 0
}

// endOutage tells the players who have stayed attached their remaining times.
func (l *leadership) endOutage() {
	lasted := l.matchTime.outage
	l.matchTime.outage = 0
	if lasted < noticeable {
		return
	}
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	for _, id := range l.s.state.Awake() {
		if len(l.s.state.Table(id).Attachments()) > 0 {
			l.command(clocksCommand(id, &tablepb.Clocks{Resumed: true}), nil)
		}
	}
}

func clocksCommand(id game.TableID, c *tablepb.Clocks) *tablepb.Command {
	return &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Clocks{Clocks: c}}
}

// behind returns how far a table's time is behind the leader's log time. The caller holds Shard.mu.
func (l *leadership) behind(t *table.Table) uint64 {
	if !t.Correspondence() {
		return 0
	}
	return l.matchesBehind()
}

// matchesBehind returns how far match time is behind the leader's log time, in ms.
func (l *leadership) matchesBehind() uint64 {
	logged, _ := l.s.state.MatchClocks()
	return min(logged+uint64(l.matchTime.pending.Milliseconds()), l.now())
}

// handleAdoptClocks proposes the operators' orders to pause or extend the match clocks, without waiting for the leader's next turn. It
// answers after the entry that passes them to the first matches.
func (s *Shard) handleAdoptClocks(req *linkpb.Request, reply func(*linkpb.Response)) error {
	orders := new(linkpb.MatchClocks)
	if err := decode(req, orders); err != nil {
		return err
	}
	if versions.Unknown(orders) != "" {
		return game.Errorf(wirepb.Code_UNAVAILABLE, "this node has not reached the cluster level of the orders")
	}
	return s.propose(clocksCommand(0, &tablepb.Clocks{Orders: orders}), req, func(r *linkpb.Response) {
		if r.GetCode() != wirepb.Code_OK {
			reply(r)
			return
		}
		replyIfError(s.look(func() { reply(r) }, func(refusal *table.Reply) { reply(response(refusal)) }), reply)
	})
}

package membership

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/service"
	problem "teahouse/pkg/admin/health"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// stopRetry is the mean pause between two attempts to stop.
	stopRetry = 100 * time.Millisecond
	// joinWithin is how long a stop waits for the answer to a join, and for the first member list.
	joinWithin = time.Second
	// recordTimeout bounds one call that records a stop or a return.
	recordTimeout = time.Second
	// recordWithin is how long a node that can be spared tries to record its stop. It is longer than an election takes.
	recordWithin = 5 * time.Second
	// sayWaitEvery is how often the log repeats what a stop waits for.
	sayWaitEvery = 5 * time.Second
	// longWait is how long a stop may wait before that is a problem. A repair takes less.
	longWait = 30 * time.Second
	// longWaitAlone replaces longWait while no repair can end the wait. A restart of another node takes less.
	longWaitAlone = 10 * time.Second
)

// stop is this node's progress towards a graceful stop. The zero value is ready.
type stop struct {
	joined       atomic.Bool // the node is a member, or has asked to become one
	waits, going atomic.Bool // as in placement.Report

	irreplaceable atomic.Bool          // as in placement.Stop, at the last attempt
	wait          atomic.Pointer[wait] // nil = the node does not wait
}

// wait is why a stop is delayed.
type wait struct {
	why   string
	began time.Time
	limit time.Duration
}

// observe adds a condition if the wait is no longer an ordinary one.
func (s *stop) observe(c *problem.Conditions) {
	w := s.wait.Load()
	if w == nil {
		return
	}
	why, patience := w.why, longWait
	if s.irreplaceable.Load() {
		why, patience = why+", and too few nodes stay to take its replicas", longWaitAlone
	}
	waited := time.Since(w.began)
	if waited < patience {
		return
	}
	c.Add(problem.StopDelayed, "", "waits to stop, because %s; start or add nodes, or it exits anyway after a wait of %v", why, w.limit)
	(*c)[len(*c)-1].AgeMs = uint64(waited.Milliseconds())
}

// Going reports whether this node is deciding whether to stop now, or has decided to.
func (n *Node) Going() bool { return n.stop.going.Load() }

// AwaitSpared returns once the cluster can spare this node, after limit, or when ctx ends. The node serves meanwhile. End
// Serve's context next.
func (n *Node) AwaitSpared(ctx context.Context, limit time.Duration) {
	if !n.stop.joined.Load() {
		return
	}
	began := time.Now()
	limited, cancel := context.WithTimeout(ctx, max(limit, recordWithin))
	defer cancel()
	defer n.stop.going.Store(true)
	defer n.stop.wait.Store(nil)
	for n.roster.View().Cluster == "" {
		if time.Since(began) >= min(joinWithin, limit) || !retry.Sleep(ctx, matchPoll) {
			return
		}
	}
	var said time.Time
	for needed := began; ; {
		tried := time.Now()
		why, err := n.tryStop(limited)
		switch {
		case why == "" && err == nil, ctx.Err() != nil:
			return
		case why != "":
			needed = time.Now()
			n.stop.waits.Store(true)
			n.stop.wait.Store(&wait{why, began, limit})
		case time.Since(needed) >= recordWithin && game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_SUPERSEDED:
			n.log.Warn("cannot record this graceful stop, so the cluster will treat it as a crash; check the links to the coordinator's leader", "error", err)
			return
		}
		if why != "" && time.Since(said) >= sayWaitEvery {
			said = time.Now()
			n.log.Info("not stopping until the cluster can spare this node; a second signal forces it", "reason", why, "limit", limit)
		}
		if limited.Err() != nil || why != "" && time.Since(began) >= limit {
			n.log.Warn("stopping although the cluster cannot spare this node; start it again, or add nodes", "reason", cmp.Or(why, "its stop is not recorded"))
			return
		}
		n.stop.going.Store(false)
		// The pause is random, and grows with an attempt's duration, so that nodes which wait for each other take turns.
		retry.Sleep(ctx, stopRetry/2+rand.N(stopRetry+2*min(time.Since(tried), surveyTimeout)))
	}
}

// tryStop says why the cluster needs this node. If it does not, tryStop records the stop, and returns the error of that.
func (n *Node) tryStop(ctx context.Context) (why string, err error) {
	if n.stop.waits.Load() { // a node that is going confirms no object, so it first checks that its wait may be over
		why = n.surveyStop(ctx, n.roster.View()).Needed()
		if why != "" {
			return why, nil
		}
	}
	n.stop.going.Store(true)
	v := n.roster.View()
	s := n.surveyStop(ctx, v)
	if s.Shutdown() {
		return "", nil
	}
	why = s.Needed()
	if why != "" {
		return why, nil
	}
	if err := n.secure(ctx, s.Staying()); err != nil {
		return err.Error(), nil
	}
	silent := slices.DeleteFunc(slices.Clone(v.Voters), func(name string) bool { return s.Reports[name] != nil })
	mayHaveLeader := 2*len(silent) < len(v.Voters) || n.peers.Leader(game.Coordinator) != ""
	halted := s.Reports[n.name] != nil && s.Reports[n.name].Halted // its member list may be outdated for good, so no record would be accepted
	if !mayHaveLeader || halted || !versions.Stops.At(state.Level(v.Members)) {
		return "", nil
	}
	return "", n.recordStop(ctx, v, true)
}

// surveyStop collects the facts for a stop from the members of v.
func (n *Node) surveyStop(ctx context.Context, v coordinator.View) placement.Stop {
	members := v.Members.GetMembers()
	s := placement.Stop{Name: n.name, Members: len(members), Groups: n.ownGroups(v), Reports: reportsOf(n.survey(ctx, v, members))}
	s.Late = slices.ContainsFunc(members, func(m *linkpb.Member) bool { return s.Reports[m.Name] == nil && n.peers.Linked(m.Name) })
	for _, member := range members {
		if member.Stopped {
			s.Stopped = append(s.Stopped, member.Name)
		}
	}
	n.stop.irreplaceable.Store(s.Irreplaceable())
	return s
}

// ownGroups returns the groups in which this node has a replica, or is to get one.
func (n *Node) ownGroups(v coordinator.View) (groups []placement.Group) {
	names := make(map[raftgroup.ServerID]string)
	for name, server := range servers(v.Members) {
		names[server] = name
	}
	for _, s := range append([]coordinator.Shard{{Replicas: v.Voters, Arranging: v.Arranging}}, v.Shards...) {
		group, runs := n.raft.Group(raftgroup.GroupID(s.ID))
		if !s.KeptBy(n.name, runs) {
			continue
		}
		g := placement.Group{ID: uint32(s.ID), Wanted: s.Replicas}
		if runs {
			for _, m := range group.Status().Members {
				if m.Voter {
					g.Voters = append(g.Voters, cmp.Or(names[m.ID], string(m.ID))) // a replaced disk has no name
				}
			}
		}
		groups = append(groups, g)
	}
	return groups
}

// recordStop logs whether this node is stopped. That fails if the member list is no longer v's.
func (n *Node) recordStop(ctx context.Context, v coordinator.View, stopped bool) error {
	ctx, cancel := context.WithTimeout(ctx, n.transport.Stretch(recordTimeout))
	defer cancel()
	return n.Call(ctx, game.Coordinator, link.MethodStop, 0, &linkpb.Stop{Members: v.Members.GetNumber(), Stopped: stopped}, new(linkpb.StopReply))
}

// handleStop handles cluster.stop.
func (n *Node) handleStop(c service.Call[linkpb.Stop]) {
	switch {
	case !n.ServesCoordinator():
		c.Reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
	case !versions.Stops.At(state.Level(n.coord.View().Members)):
		c.Reply(&linkpb.Response{Code: wirepb.Code_LEVEL_LOW})
	default:
		n.coord.Tend(&coordpb.Tend{Node: c.From, Stopped: &c.Body.Stopped, Members: c.Body.Members}, c.Reply)
	}
}

// recordReturn tells the cluster that this node runs, whenever the member list says that it has stopped.
func (n *Node) recordReturn(ctx context.Context) error {
	step := func(ctx context.Context) error {
		v := n.roster.View()
		stopped := slices.ContainsFunc(v.Members.GetMembers(), func(m *linkpb.Member) bool {
			return m.Server == string(n.server) && m.Stopped && !m.Evicted // an eviction runs to its end, and the node then rejoins
		})
		if stopped && !n.stop.going.Load() {
			_ = n.recordStop(ctx, v, false) // the next view shows the outcome
		}
		return nil
	}
	return duty.Poll{Every: surveyEvery, Step: step}.Run(ctx)
}

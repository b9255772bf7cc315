// Package stopping delays a node's graceful stop until the cluster can do without it, and records the stop and a later return.
package stopping

import (
	"cmp"
	"context"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state"
	"teahouse/node/membership/hosting"
	"teahouse/node/membership/roster"
	"teahouse/node/membership/survey"
	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/remote"
	"teahouse/node/runtime/service"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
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
	// viewPoll is how often it looks for that list.
	viewPoll = 5 * time.Millisecond
	// recordTimeout bounds one call that records a stop or a return.
	recordTimeout = time.Second
	// recordWithin is how long a node that may stop tries to record its stop. It is longer than an election takes.
	recordWithin = 5 * time.Second
	// sayWaitEvery is how often the log repeats what a stop waits for.
	sayWaitEvery = 5 * time.Second
	// longWait is how long a stop may wait before that is a problem. A repair takes less.
	longWait = 30 * time.Second
	// longWaitAlone replaces longWait while no repair can end the wait. A restart of another node takes less.
	longWaitAlone = 10 * time.Second
)

// Config has the dependencies of a Procedure.
type Config struct {
	Name          string
	Server        raftgroup.ServerID
	Groups        *hosting.Groups
	Raft          *raftgroup.Host
	Peers         *remote.Peers
	Coordinator   *coordinator.Coordinator
	Roster        *roster.Roster
	Transport     *peer.Transport
	Surveyor      *survey.Surveyor
	SecureObjects func(ctx context.Context, staying []string) error // gives each of this node's objects a copy on a node that stays
	Logger        *slog.Logger
}

// Procedure is this node's progress towards a graceful stop.
type Procedure struct {
	cfg                  Config
	joined, waits, going atomic.Bool

	irreplaceable atomic.Bool          // as in placement.Stop, at the last attempt
	wait          atomic.Pointer[wait] // nil = the node does not wait
}

// New returns the Procedure of a node that runs.
func New(cfg Config) *Procedure { return &Procedure{cfg: cfg} }

// NoteJoin records that the node is a member, or has asked to become one. Before that, a stop waits for nothing.
func (p *Procedure) NoteJoin() { p.joined.Store(true) }

// Waits reports whether this node was asked to stop, and waits until the cluster can do without it.
func (p *Procedure) Waits() bool { return p.waits.Load() }

// Going reports whether this node is deciding whether to stop now, or has decided to.
func (p *Procedure) Going() bool { return p.going.Load() }

// wait is why a stop is delayed.
type wait struct {
	why   string
	began time.Time
	limit time.Duration
}

// Observe adds a condition if the wait is no longer an ordinary one.
func (p *Procedure) Observe(c *health.Conditions) {
	w := p.wait.Load()
	if w == nil {
		return
	}
	why, patience := w.why, longWait
	if p.irreplaceable.Load() {
		why, patience = why+", and too few nodes stay to take its replicas", longWaitAlone
	}
	waited := time.Since(w.began)
	if waited < patience {
		return
	}
	c.Add(health.StopDelayed, "", "waits to stop, because %s; start or add nodes, or it exits anyway after a wait of %v", why, w.limit)
	(*c)[len(*c)-1].AgeMs = uint64(waited.Milliseconds())
}

// Await returns once the cluster can do without this node, after limit, or when ctx ends. The node serves meanwhile.
func (p *Procedure) Await(ctx context.Context, limit time.Duration) {
	if !p.joined.Load() {
		return
	}
	began := time.Now()
	limited, cancel := context.WithTimeout(ctx, max(limit, recordWithin))
	defer cancel()
	defer p.going.Store(true)
	defer p.wait.Store(nil)
	for p.cfg.Roster.View().Cluster == "" {
		if time.Since(began) >= min(joinWithin, limit) || !retry.Sleep(ctx, viewPoll) {
			return
		}
	}
	var said time.Time
	for needed := began; ; {
		tried := time.Now()
		why, err := p.tryStop(limited)
		switch {
		case why == "" && err == nil, ctx.Err() != nil:
			return
		case why != "":
			needed = time.Now()
			p.waits.Store(true)
			p.wait.Store(&wait{why, began, limit})
		case time.Since(needed) >= recordWithin && game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_SUPERSEDED:
			p.cfg.Logger.Warn("cannot record this graceful stop, so the cluster will treat it as a crash; check the links to the coordinator's leader", "error", err)
			return
		}
		if why != "" && time.Since(said) >= sayWaitEvery {
			said = time.Now()
			p.cfg.Logger.Info("not stopping until the cluster can spare this node; a second signal forces it", "reason", why, "limit", limit)
		}
		if limited.Err() != nil || why != "" && time.Since(began) >= limit {
			p.cfg.Logger.Warn("stopping although the cluster cannot spare this node; start it again, or add nodes", "reason", cmp.Or(why, "its stop is not recorded"))
			return
		}
		p.going.Store(false)
		// The pause is random, and grows with an attempt's duration, so that nodes which wait for each other take turns.
		retry.Sleep(ctx, stopRetry/2+rand.N(stopRetry+2*min(time.Since(tried), survey.Timeout)))
	}
}

// tryStop says why the cluster needs this node. If it does not, tryStop records the stop, and returns the error of that.
func (p *Procedure) tryStop(ctx context.Context) (why string, err error) {
	if p.waits.Load() { // a node that is going confirms no object, so it first checks that its wait may be over
		why = p.surveyStop(ctx, p.cfg.Roster.View()).Needed()
		if why != "" {
			return why, nil
		}
	}
	p.going.Store(true)
	v := p.cfg.Roster.View()
	s := p.surveyStop(ctx, v)
	if s.Shutdown() {
		return "", nil
	}
	why = s.Needed()
	if why != "" {
		return why, nil
	}
	if err := p.cfg.SecureObjects(ctx, s.Staying()); err != nil {
		return err.Error(), nil
	}
	silent := slices.DeleteFunc(slices.Clone(v.Voters), func(name string) bool { return s.Reports[name] != nil })
	mayHaveLeader := 2*len(silent) < len(v.Voters) || p.cfg.Peers.Leader(game.Coordinator) != ""
	halted := s.Reports[p.cfg.Name] != nil && s.Reports[p.cfg.Name].Halted // its member list may be outdated for good, so no record would be accepted
	if !mayHaveLeader || halted || !versions.Stops.At(state.Level(v.Members)) {
		return "", nil
	}
	return "", p.recordStop(ctx, v, true)
}

// surveyStop collects the facts for a stop from the members of v.
func (p *Procedure) surveyStop(ctx context.Context, v coordinator.View) placement.Stop {
	members := v.Members.GetMembers()
	s := placement.Stop{Name: p.cfg.Name, Members: len(members), Groups: p.ownGroups(v), Reports: survey.Reports(p.cfg.Surveyor.Ask(ctx, v, members))}
	s.Late = slices.ContainsFunc(members, func(m *linkpb.Member) bool { return s.Reports[m.Name] == nil && p.cfg.Peers.Linked(m.Name) })
	for _, member := range members {
		if member.Stopped {
			s.Stopped = append(s.Stopped, member.Name)
		}
	}
	p.irreplaceable.Store(s.Irreplaceable())
	return s
}

// ownGroups returns the groups in which this node has a replica, or is to get one.
func (p *Procedure) ownGroups(v coordinator.View) (groups []placement.Group) {
	names := make(map[raftgroup.ServerID]string)
	for name, server := range roster.Servers(v.Members) {
		names[server] = name
	}
	for _, s := range append([]coordinator.Shard{{Replicas: v.Voters, Arranging: v.Arranging}}, v.Shards...) {
		group, runs := p.cfg.Raft.Group(raftgroup.GroupID(s.ID))
		if !s.KeptBy(p.cfg.Name, runs) {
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
func (p *Procedure) recordStop(ctx context.Context, v coordinator.View, stopped bool) error {
	ctx, cancel := context.WithTimeout(ctx, p.cfg.Transport.Stretch(recordTimeout))
	defer cancel()
	return p.cfg.Groups.Call(ctx, game.Coordinator, link.MethodStop, 0, &linkpb.Stop{Members: v.Members.GetNumber(), Stopped: stopped}, new(linkpb.StopReply))
}

// HandleStop handles cluster.stop.
func (p *Procedure) HandleStop(c service.Call[linkpb.Stop]) {
	switch {
	case !p.cfg.Groups.ServesCoordinator():
		c.Reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
	case !versions.Stops.At(state.Level(p.cfg.Coordinator.View().Members)):
		c.Reply(&linkpb.Response{Code: wirepb.Code_LEVEL_LOW})
	default:
		p.cfg.Coordinator.Tend(&coordpb.Tend{Node: c.From, Stopped: &c.Body.Stopped, Members: c.Body.Members}, c.Reply)
	}
}

// RecordReturn tells the cluster that this node runs, whenever the member list says that it has stopped.
func (p *Procedure) RecordReturn(ctx context.Context) error {
	step := func(ctx context.Context) error {
		v := p.cfg.Roster.View()
		stopped := slices.ContainsFunc(v.Members.GetMembers(), func(m *linkpb.Member) bool {
			return m.Server == string(p.cfg.Server) && m.Stopped && !m.Evicted // an eviction runs to its end, and the node then rejoins
		})
		if stopped && !p.going.Load() {
			_ = p.recordStop(ctx, v, false) // the next view shows the outcome
		}
		return nil
	}
	return duty.Poll{Every: survey.Every, Step: step}.Run(ctx)
}

// Package handover moves leaderships between replicas. It collects the facts about a group's voters, lets package leadership decide,
// and carries out the transfer. The same facts say whether a group could continue without a node.
package handover

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/membership/hosting"
	"teahouse/node/membership/leadership"
	"teahouse/node/membership/probation"
	"teahouse/node/membership/roster"
	"teahouse/node/membership/survey"
	"teahouse/node/runtime/ingress"
	"teahouse/node/runtime/remote"
	"teahouse/node/runtime/service"
	"teahouse/node/runtime/workers"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

const (
	// balanceEvery is how often a node checks whether it should lead.
	balanceEvery = 500 * time.Millisecond
	// balanceChecks is how many checks in a row must find this node ready before it requests a leadership: gateways need a moment
	// to find a node that has just started, and a failed attempt must not be repeated at once.
	balanceChecks = 4
	// yieldTimeout bounds one request for a leadership.
	yieldTimeout = 2 * time.Second
)

// Config has the dependencies of Leaderships.
type Config struct {
	Name          string
	Server        raftgroup.ServerID
	Groups        *hosting.Groups
	Raft          *raftgroup.Host
	Ingress       *ingress.Ingress
	Peers         *remote.Peers
	Transport     *peer.Transport
	Contacts      *link.Contacts
	Contact       *survey.Contact
	DiskWatch     *hosting.DiskWatch
	Probation     *probation.Records
	Work, Lookups *workers.Pool
	Describe      func() *linkpb.Yield // the gateways' reports, the signing key, the path to the database and the state of the workers
	CompareWork   func(*linkpb.Work)   // takes in how one function of a script fares on a peer
	Logger        *slog.Logger
}

// Leaderships requests and transfers the leaderships of this node's groups.
type Leaderships struct {
	cfg       Config
	leaving   atomic.Bool
	asking    sync.Map // ids of groups whose leadership is being requested, see HandleLeaderless
	catchUp   catchUp
	tenures   tenures
	handovers handovers
}

// New returns a node's Leaderships.
func New(cfg Config) *Leaderships { return &Leaderships{cfg: cfg} }

// Run is the loop that applies the leadership policy. It reviews the groups that this node leads, and requests the shards whose
// preferred leader it is. The node that wants to lead asks, because only it knows whether its connections lose packets.
func (l *Leaderships) Run(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(balanceEvery):
		}
		l.Review(ctx)
		for _, id := range l.catchUp.check(l.replicaStatuses()) {
			l.reclaim(ctx, game.GroupID(id))
		}
	}
}

// replicaStatuses describes the replicas that this node runs, and reports whether it has yet to start one.
func (l *Leaderships) replicaStatuses() (all []replicaStatus, starting bool) {
	if group, ok := l.cfg.Raft.Group(raftgroup.Coordinator); ok {
		all = append(all, replicaStatus{Status: group.Status()})
	}
	for _, r := range l.cfg.Groups.Replicas() {
		id, st := game.GroupID(r.Group.ID()), r.Group.Status()
		preferred := l.cfg.Groups.Preferred(id) == l.cfg.Name
		if preferred {
			l.tenures.observe(id, st.Leading, r.Group.Steady())
		} else {
			l.tenures.forget(id)
		}
		wanted := preferred && !st.Leading && l.asks(r.Group, "")
		all = append(all, replicaStatus{st, wanted})
	}
	starting = slices.ContainsFunc(l.cfg.Groups.View().Shards, func(s coordinator.Shard) bool { return s.KeptBy(l.cfg.Name, false) && l.cfg.Groups.Shard(s.ID) == nil })
	return all, starting
}

// reclaim requests a shard's leadership and waits until this node serves it, so that it takes over one shard at a time.
func (l *Leaderships) reclaim(ctx context.Context, id game.GroupID) {
	if l.ask(ctx, id) {
		ctx, cancel := context.WithTimeout(ctx, l.cfg.Transport.Stretch(yieldTimeout))
		defer cancel()
		_ = l.cfg.Peers.Await(ctx, id, l.cfg.Name) // after a failure, a later check asks again
	}
}

// HandleLeaderless handles a gateway's report of groups whose leader it cannot rely on. Usually an election is under way. But if a group has a
// leader that only this gateway cannot reach, its players would stall for as long as that lasts. So this node requests the leadership.
func (l *Leaderships) HandleLeaderless(c service.Call[linkpb.Unled]) {
	m, reply := c.Body, c.Reply
	reply(&linkpb.Response{})
	for _, id := range m.Groups {
		group, ok := l.cfg.Raft.Group(raftgroup.GroupID(id))
		if !ok {
			continue
		}
		if st := group.Status(); st.Leading || st.Leader == "" || !l.catchUp.keepsUp(st) || !hosting.Votes(st, l.cfg.Server) {
			continue
		}
		if !l.asks(group, c.From) {
			continue
		}
		if _, pending := l.asking.LoadOrStore(id, true); pending {
			continue
		}
		err := l.cfg.Work.Submit(func() {
			defer l.asking.Delete(id)
			l.ask(context.Background(), game.GroupID(id))
		})
		if err != nil {
			l.asking.Delete(id) // the gateway will report it again
		}
	}
}

// asks applies the policy to a group that this node follows. gateway is as in leadership.Asks.
func (l *Leaderships) asks(group *raftgroup.Group, gateway string) bool {
	id, st := game.GroupID(group.ID()), group.Status()
	links := leadership.Links{
		Timely: group.Steady(), Pausing: l.keepsPausing(), Returning: l.cfg.Contact.Returning(),
		Gateways: make(map[string]leadership.Link),
	}
	for _, name := range l.cfg.Ingress.Gateways() {
		links.Gateways[name] = leadership.Link{Up: true, Proven: !l.cfg.Contacts.Relinked(peer.RoleGateway, name, survey.ProvenAfter)}
	}
	for name, server := range roster.Servers(l.cfg.Groups.View().Members) {
		if !hosting.Votes(st, server) {
			continue
		}
		links.Voters = append(links.Voters, leadership.Link{
			Up:      name == l.cfg.Name || l.cfg.Peers.Linked(name),
			Suspect: l.cfg.Contacts.Unsteady(name),
			Proven:  !l.cfg.Contacts.Relinked(peer.RoleNode, name, survey.ProvenAfter),
		})
	}
	return !l.leaving.Load() && leadership.Asks(l.replica(id, l.cfg.Name, l.Describe(id)), links, gateway)
}

// keepsPausing reports whether this process has been paused repeatedly, and has not run steadily for calmAfter since.
func (l *Leaderships) keepsPausing() bool {
	const calmAfter = 4 * time.Second
	pauses := l.cfg.Transport.Pauses()
	return pauses.Slack() > 0 && pauses.Within(calmAfter) > 0
}

// ask requests a group's leadership from its leader, and reports whether the leader agreed. See HandleYield.
func (l *Leaderships) ask(ctx context.Context, group game.GroupID) bool {
	ctx, cancel := context.WithTimeout(ctx, l.cfg.Transport.Stretch(yieldTimeout))
	defer cancel()
	err := l.cfg.Groups.Call(ctx, group, link.MethodYield, 0, l.Describe(group), new(linkpb.YieldReply))
	l.cfg.Logger.Debug("requested leadership", "group", group, "error", err)
	return err == nil
}

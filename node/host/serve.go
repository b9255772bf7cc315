package host

import (
	"context"
	"sync"
	"time"

	"teahouse/node/membership"
	"teahouse/node/shard"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/process"
	"teahouse/pkg/store"
	"teahouse/registry"
)

// serve runs the node until ctx ends or a part fails.
func (n *node) serve(ctx context.Context, reg registry.Registry, self registry.Instance) error {
	n.member.Attach(membership.Parts{
		Raft: n.raft, Ingress: n.in, Peers: n.peers, Coordinator: n.coord, Roster: n.roster, Transport: n.transport, Port: n.port, Applicants: &n.applicants,
		Work: n.pool, Lookups: n.lookup, Handlers: n.services.Handlers, Void: n.voidLost, CopiesObjects: n.copiesObjects,
		Restorer: n.restorer, Fence: n.store.Matches.FenceTable, Describe: n.describe, CompareWork: n.compareWork, SecureObjects: n.secureObjects,
		Load: n.load, Versions: n.versions, NewShard: n.newShard, KeepsObjects: n.keepsObjects, Waits: n.page.waits, Stores: n.stores,
		Traffic: n.traffic.Summary, Usage: n.meter.Report,
	})
	tasks := membership.Tasks{
		Services: []func(context.Context) error{n.page.watch, n.adviseOnStart}, Started: n.page.started, AsMember: n.servePassage,
		OnMembers: n.onMembers,
		Ready: func() {
			n.catalog.AdviseAuthor(n.ownGames(), n.queues, n.cfg.Scripts.Notice)
			n.cfg.Ready(map[string]string{"link": self.LinkAddr, "status": n.page.Addr()})
		},
	}
	for _, s := range n.services.Running {
		if s.Run != nil {
			tasks.Services = append(tasks.Services, s.Run)
		}
	}
	serving, leave := context.WithCancel(context.WithoutCancel(ctx))
	var stopping sync.WaitGroup
	defer stopping.Wait()
	defer leave()
	stopping.Go(func() {
		select {
		case <-ctx.Done():
			n.member.AwaitSafeStop(serving, n.cfg.StopWait)
		case <-serving.Done():
		}
		leave()
	})
	stopping.Go(func() {
		select {
		case <-n.cfg.Hurry:
			leave()
		case <-serving.Done():
		}
	})
	return n.member.Serve(n.jobs.Attach(serving), reg, self, tasks)
}

// voidLost voids a table whose shard is lost.
func (n *node) voidLost(ctx context.Context, cluster string, table game.TableID) error {
	const reason = "The table was lost in a server failure."
	return n.store.Results.VoidRound(ctx, store.VoidedRound{Cluster: cluster, Table: table, BackendKey: n.coord.BackendKey(table), Reason: reason})
}

// onMembers passes the member list of a new view to the services that place data by it.
func (n *node) onMembers(m *linkpb.Members) {
	n.topics.SetMembers(m)
	if n.objects != nil {
		n.objects.SetMembers(m)
	}
}

// newShard makes the state machine of a shard's replica.
func (n *node) newShard(id game.GroupID) (*shard.Shard, error) {
	tables, err := n.cfg.tables()
	if err != nil {
		return nil, err
	}
	return shard.New(shard.Config{
		Group: id, Cluster: n.birth.Cluster, Node: n.name, Games: n.games, DefaultQueue: tables, AttachWait: patience(), DetachAfter: patience(),
		Results: n.cached.results, Inventories: n.store.Inventories, Spends: n.spends, Reports: n.store.Moderation,
		Unsettled: n.cfg.Unsettled, WatchDelay: n.cfg.WatchDelay, Ended: n.ended, Pool: n.pool, Tell: n.matches.Tell,
		Push:          func(gateway string, p *linkpb.Push) { n.in.Push(gateway, p) },
		Outlet:        n.in.Outlet(),
		Signals:       n.signals,
		Silent:        func() map[string]time.Duration { return n.in.Silent() },
		Announce:      func(term uint64, withdrawn bool) { n.member.Announce(id, term, !withdrawn) },
		Voters:        func() []shard.Voter { return n.member.OtherVoters(id) },
		Checkpoints:   n.store.Matches,
		Notify:        n.matches.Notify,
		TalkInMatch:   n.matches.TalkAtTable,
		Refuse:        n.space.Refuse,
		Site:          n.member.Site,
		Pacer:         n.raft.Pacer(),
		Meter:         n.meter,
		MaxTables:     n.shardTables(),
		MaxMatchBytes: n.cfg.MatchLimits.ShardBytes,
		Line:          n.line,
		HasBlock:      n.hasBlock,
		ReportLine:    n.chat.ReportNearby,
		MayCheer:      n.chat.MayPost,
		Name:          n.named,
		Level:         n.raft.Level,
		Build:         process.Checksum,
		Tracer:        n.tracer,
		Logger:        n.cfg.Logger,
	})
}

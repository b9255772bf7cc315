package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"teahouse/node/host/address"
	"teahouse/node/host/diskspace"
	"teahouse/node/membership"
	"teahouse/node/membership/bootstrap"
	"teahouse/node/relay"
	"teahouse/node/runtime/workers"
	"teahouse/node/settings"
	"teahouse/node/storage/dbmonitor"
	"teahouse/node/storage/objects"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/raftgroup/transport"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/process/status"
	"teahouse/pkg/process/tracing"
	"teahouse/registry"
	"teahouse/registry/connect"
	"teahouse/registry/signed"
)

// startup is a node while run assembles it. Its methods are the steps of run, in their order.
type startup struct {
	*node
	settings *Config // receives the bound addresses

	record   dbmonitor.Record
	links    listener
	registry *signed.Registry
	self     registry.Instance // the node's entry in the registry

	stopStatus func()         // nil until the status endpoint serves
	closers    []func() error // in the order of opening
}

func (s *startup) onClose(closers ...func() error) { s.closers = append(s.closers, closers...) }

// close closes what the steps have opened, in reverse order. The status endpoint stops first, because it reports on the other parts.
func (s *startup) close() (err error) {
	if s.stopStatus != nil {
		s.stopStatus()
	}
	for _, closer := range slices.Backward(s.closers) {
		err = errors.Join(err, closer())
	}
	return err
}

func (s *startup) cluster() string { return s.creds.Self().Cluster }

// loadIdentity reads the node's keys and opens its disk. The disk has its own id, so that a node whose data directory was wiped is a
// new Raft server.
func (s *startup) loadIdentity(context.Context) (err error) {
	cfg := &s.cfg
	if err := s.loadCredentials(); err != nil {
		return err
	}
	self := s.creds.Self()
	s.signer, err = token.LoadSigner(cfg.TokenKeyFile)
	if err != nil {
		return err
	}
	if cfg.Machine.Logs == nil {
		cfg.Machine.Logs = systemLogs()
	}
	s.disk, err = raftstore.Open(cfg.Data, raftstore.Config{
		Cluster: self.Cluster, Sync: cfg.Sync, FS: cfg.Machine.Logs, Exit: cfg.Exit, Logger: cfg.Logger,
		Others: append(membership.Notes(), "*.json", "*.pb", blocksFile, objects.RingDir, settings.Dir),
	})
	if err != nil {
		return err
	}
	s.onClose(func() error {
		if s.raft != nil { // it owns the disk
			return nil
		}
		return s.disk.Close()
	})
	s.name = self.Name
	s.server = raftgroup.ServerID(self.Name + "-" + s.disk.ID())
	s.log = cfg.Logger.With("node", self.Name)
	s.space = diskspace.New(s.disk.Free, cfg.MinFree, s.log)
	return nil
}

func (s *startup) loadGames(ctx context.Context) (err error) {
	s.games, err = gamesWith(s.cfg.Games, s.cfg.Scripts.Timeout)
	if err != nil {
		return err
	}
	s.onClose(s.scripts.Close)
	if err := s.startScripts(ctx); err != nil {
		return err
	}
	return s.readOffer()
}

func (s *startup) newMembership(context.Context) error {
	n, cfg := s.node, &s.cfg
	n.meter, n.signals = n.newMeter(), relay.NewNode(cfg.KeptSignals)
	n.member = membership.New(membership.Config{
		Name: n.name, Server: n.server, Zone: cfg.Zone, Data: cfg.Data, Disk: n.disk, Expect: cfg.Expect, GiveUpAfter: cfg.GiveUpAfter,
		Levels: cfg.levels(), Logger: n.log,
	})
	return nil
}

// bindPorts binds the ports before their addresses are published, and serves the status endpoint.
func (s *startup) bindPorts(ctx context.Context) (err error) {
	s.links, err = s.listen(ctx)
	if err != nil {
		return err
	}
	s.onClose(s.links.Close, s.page.Close)
	s.settings.LinkListen, s.settings.Status.Listen = s.links.Addr().String(), s.page.Addr()
	s.stopStatus = s.page.serve(ctx, s.source(), s.member.WithClock)
	s.log.Info("listening", "link", s.links.address, "status", s.page.Addr(), "data", s.cfg.Data)
	return nil
}

func (s *startup) loadRecord(context.Context) (err error) {
	s.record, err = dbmonitor.Load(s.cfg.Data)
	return err
}

func (s *startup) checkFiles(context.Context) error {
	if err := cmp.Or(s.cfg.Backend.CheckSecrets(), prepareFolder(s.cfg.Archive, address.Loopback(s.links.address))); err != nil {
		return err
	}
	if err := s.words.Open(s.cfg.HiddenWords, s.log); err != nil {
		return fmt.Errorf("host: --hidden-words: %w", err)
	}
	return nil
}

func (s *startup) connectRedis(context.Context) error {
	redis, err := s.cfg.openRedis(s.cluster())
	if err != nil || redis == nil {
		return err
	}
	s.tries, s.redis = redis, redis
	s.onClose(redis.Close)
	return nil
}

func (s *startup) connectRegistry(context.Context) (err error) {
	cfg := s.cfg.Registry
	cfg.Credentials, cfg.Insecure, cfg.Logger = s.creds, s.cfg.InsecurePeers, s.cfg.Logger
	cfg.Known, cfg.Connect = KnownNodesFile(s.cfg.Data), s.cfg.Machine.Connect
	s.registry, err = connect.Open(cfg)
	if err != nil {
		return err
	}
	s.proposals = s.registry.Stats
	s.onClose(s.registry.Close)
	return nil
}

func (s *startup) startTracer(context.Context) (err error) {
	cfg := s.cfg.Traces
	cfg.Role, cfg.Name, cfg.Logger = peer.RoleNode, s.name, s.cfg.Logger
	s.tracer, err = tracing.Open(cfg)
	if err != nil {
		return fmt.Errorf("host: --traces: %w", err)
	}
	s.onClose(func() error { s.tracer.Close(); return nil })
	return nil
}

func (s *startup) openDatabase(ctx context.Context) (err error) {
	s.store, err = s.openStore(ctx)
	if err != nil {
		return err
	}
	s.onClose(s.store.Close)
	if !s.store.Shared() && !address.Loopback(s.links.address) {
		return errors.New("host: DB_NOT_SHARED: SQLite serves one machine, but this node advertises an address beyond it; use --db mysql:…")
	}
	return s.migrate(ctx)
}

func (s *startup) openArchives(ctx context.Context) error {
	archives, err := s.openObjects(ctx, s.cluster())
	if err != nil {
		return err
	}
	if s.objects == nil {
		s.ownObjects = archives
	}
	if err := s.checkIssuers(ctx); err != nil {
		return err
	}
	return errors.Join(s.makePacks(archives), s.makeBuckets(archives))
}

func (s *startup) startWorkers(context.Context) (err error) {
	s.pools, err = workers.New(s.cfg.Workers, s.log)
	if err != nil {
		return err
	}
	s.onClose(s.pools.Close)
	s.pool, s.lookup, s.logins, s.talks, s.asked = s.pools["tables"], s.pools["lookups"], s.pools["logins"], s.pools["talks"], s.pools["objects"]
	return nil
}

// makeKeepers makes the cache, the retention and the leaderboards.
func (s *startup) makeKeepers(context.Context) (err error) {
	n := s.node
	n.cached, err = newCached(n)
	if err != nil {
		return err
	}
	s.onClose(n.cached.known.Close)
	if err := n.makeRetention(); err != nil {
		return err
	}
	return n.makeBoards(n.redis, n.pools["boards"])
}

// findCluster finds the other nodes, and bootstraps the cluster with them unless it exists already.
func (s *startup) findCluster(ctx context.Context) (err error) {
	s.page.waits("waiting for the nodes that start the cluster")
	s.self = registry.Instance{
		// The id is the name, so that a node that comes back on another disk replaces the entry that
		// the killed process has left.
		ID: s.name, Name: s.name, Role: registry.RoleNode,
		LinkAddr: s.links.address, Server: string(s.server), Boot: s.disk.Boots(),
		Meta: s.member.Meta(),
	}
	s.birth, err = s.member.AwaitBirthRecord(ctx, s.births(), s.registry, s.self, s.cluster())
	return err
}

func (s *startup) readDatabaseState(ctx context.Context) error {
	if err := s.loadRetention(ctx); err != nil {
		return err
	}
	if err := s.loadCarryover(ctx); err != nil {
		return err
	}
	if err := s.acceptTokens(ctx); err != nil {
		return err
	}
	return s.openMonitor(ctx, s.record) // last, because from here on calls wait for its verdict
}

// openLinks opens the links to other processes, in both directions.
func (s *startup) openLinks(context.Context) (err error) {
	cfg := &s.cfg
	s.page.waits("opening its log")
	if err := s.member.OpenBoots(&s.contacts); err != nil {
		return err
	}
	s.transport, err = peer.New(peer.Config{
		Credentials: s.creds, Insecure: cfg.InsecurePeers, Server: string(s.server), Boot: s.disk.Boots(), TimeoutMultiplier: cfg.TimeoutMultiplier,
		Admit: s.member.AdmitPeer, Outdated: s.member.IsOutdated, Connect: cfg.Machine.Connect, Logger: cfg.Logger,
	})
	if err != nil {
		return err
	}
	s.port = s.transport.Port(s.links)
	if err := s.connect(link.Config{Transport: s.transport, Contacts: &s.contacts, Logger: cfg.Logger}); err != nil {
		return err
	}
	s.onClose(func() error { s.peers.Close(); return nil })
	return nil
}

func (s *startup) openRaft(context.Context) error {
	cfg := &s.cfg
	host, err := raftgroup.Open(raftgroup.Config{
		Disk: s.disk, Peers: transport.Addressed{Transport: s.transport, Port: s.port, Resolve: s.member.Resolve},
		Timings:         raftTimings(s.transport),
		Slack:           s.transport.Slack,
		Rewound:         s.member.Rewound,
		TrailingEntries: cfg.KeepLog, CommitInterval: cfg.Commit.interval(), Levels: cfg.levels(), Logger: cfg.Logger,
	})
	if err != nil {
		return err
	}
	s.raft = host
	s.onClose(host.Close)
	host.SetLevel(bootstrap.Level(s.birth)) // the first log entries must be marked with the cluster level too
	return nil
}

func (n *node) listen(ctx context.Context) (links listener, err error) {
	page := n.cfg.Status
	page.Logger = n.log
	if n.cfg.Machine.Listen != nil {
		if page.Listener, err = n.cfg.Machine.Listen(page.Listen); err != nil {
			return links, fmt.Errorf("host: %w", err)
		}
	}
	if n.page.Page, err = status.Open(ctx, page); err != nil {
		return links, fmt.Errorf("host: %w", err)
	}
	if links, err = n.cfg.open(n.cfg.LinkListen); err != nil {
		return links, errors.Join(fmt.Errorf("host: %s: %w", n.cfg.LinkListen, err), n.page.Close())
	}
	return links, nil
}

// raftTimings applies --timeout-multiplier.
func raftTimings(own *peer.Transport) raftgroup.Timings {
	t := raftgroup.DefaultTimings()
	for _, timeout := range []*time.Duration{&t.Heartbeat, &t.Election, &t.Lease, &t.Backstop, &t.Stall, &t.Survey, &t.Stagger} {
		*timeout = own.Multiplier().Times(*timeout)
	}
	return t
}

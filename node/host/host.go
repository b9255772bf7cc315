package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/archive"
	"teahouse/node/backend"
	"teahouse/node/buckets"
	"teahouse/node/chat"
	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/daily"
	"teahouse/node/ingress"
	"teahouse/node/internal/address"
	"teahouse/node/internal/admin"
	"teahouse/node/internal/catalog"
	"teahouse/node/internal/dbpath"
	"teahouse/node/internal/diskspace"
	"teahouse/node/internal/duty"
	"teahouse/node/internal/inventory"
	"teahouse/node/internal/matches"
	"teahouse/node/internal/membership"
	"teahouse/node/internal/restore"
	"teahouse/node/internal/samedb"
	"teahouse/node/internal/service"
	"teahouse/node/internal/traffic"
	"teahouse/node/internal/usage"
	"teahouse/node/internal/watermark"
	"teahouse/node/internal/wordlist"
	"teahouse/node/internal/workers"
	"teahouse/node/internal/workwatch"
	"teahouse/node/login"
	"teahouse/node/objects"
	"teahouse/node/packs"
	"teahouse/node/people"
	"teahouse/node/rank"
	"teahouse/node/remote"
	"teahouse/node/retention"
	"teahouse/node/roster"
	"teahouse/node/topic"
	"teahouse/pkg/game"
	"teahouse/pkg/gormstore"
	"teahouse/pkg/health"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/peer"
	"teahouse/pkg/raftgroup"
	"teahouse/pkg/raftgroup/store"
	"teahouse/pkg/raftgroup/transport"
	"teahouse/pkg/redisstore"
	"teahouse/pkg/status"
	"teahouse/pkg/token"
	"teahouse/pkg/tracing"
	"teahouse/registry"
	"teahouse/registry/connect"
	"teahouse/registry/signed"
)

// Files in the data directory.
const (
	knownFile    = "known-nodes.json" // the nodes' last addresses
	gatewaysFile = "gateways.pb"      // the gateways that the node expects to hear
	viewFile     = "view.pb"          // the roster's cached copy of the cluster's members and shards
)

// node is the assembled process.
type node struct {
	matchesChecked atomic.Bool // the scripts' first check of the open matches is done; until then the node is not ready

	// immutable once Run has built them
	cfg         Config
	name        string // node name, from the certificate
	log         *slog.Logger
	server      raftgroup.ServerID
	birth       game.Birth
	store       *gormstore.Store
	cached      *cached // store, with a cache of profiles and names
	signer      *token.Signer
	redis       *redisstore.Store // nil = Redis is not configured
	pools       workers.Pools
	pool        *workers.Pool
	lookup      *workers.Pool
	clients     clients // the number of clients that each gateway has reported
	traffic     *traffic.Service
	boards      *rank.Service
	old         *retention.Keeper
	restorer    *restore.Restorer
	packs       *packs.Keeper   // nil = archives stay in the database
	objects     *objects.Store  // nil = the archive store is not the nodes' own ring
	buckets     *buckets.Server // nil = there is no object store
	asked       *workers.Pool   // serves other nodes' object requests
	logins      *workers.Pool
	backend     *backend.Service
	inventories *inventory.Service
	accounts    *login.Service
	archives    *archive.Service
	daily       *daily.Service
	matches     *matches.Service
	tries       login.Tries // login attempts; nil = each node counts its own
	topics      *topic.Topics
	talks       *workers.Pool
	chat        *chat.Service
	people      *people.Service
	words       wordlist.List
	games       map[string]game.Game
	scripts     scripts
	creds       *peer.Credentials
	port        *peer.Port // the port that links and Raft share

	catalog        catalog.Games
	queues         []state.Queue // the queues with which a new cluster starts
	noMahjongQueue bool          // turns off the features that need mahjong

	transport *peer.Transport
	tracer    *tracing.Tracer // nil = tracing is off
	raft      *raftgroup.Host
	in        *ingress.Ingress
	peers     *remote.Peers
	coord     *coordinator.Coordinator
	roster    *roster.Roster
	admin     *admin.Service
	services  *service.Set[Status]
	page      statusEndpoint

	member    *membership.Node
	proposals func() signed.Stats // the registry's health and its ignored entries
	losses    losses
	contacts  link.Contacts
	disk      *store.Disk
	space     *diskspace.Monitor
	watermark *watermark.Watermark
	sameDB    *samedb.Check
	dbPath    *dbpath.Monitor
	meter     *usage.Meter

	settlements, scriptCalls workwatch.Watch

	monitor   *health.Monitor
	jobs      duty.Ledger
	carryover []*coordpb.Command // commands that a restored cluster applies at its bootstrap; set by loadCarryover
}

// ErrRemoved is the error of Run for a node that was removed from the cluster before it started, and does not rejoin by itself.
var ErrRemoved = membership.ErrRemoved

// Run runs a node. When ctx ends, the node transfers its leaderships and shuts down, within five seconds. When
// Run returns, everything is closed; the error says why the node could not continue.
func Run(ctx context.Context, cfg Config) error {
	if err := cfg.checkRequired(); err != nil {
		return err
	}
	cfg, err := cfg.withDefaults()
	if err != nil {
		return err
	}
	var once sync.Once
	ready := cfg.Ready
	cfg.Ready = func(addresses map[string]string) { once.Do(func() { ready(addresses) }) }
	for {
		err := run(ctx, &cfg)
		if errors.Is(err, membership.ErrLetGo) {
			cfg.Logger.Warn("the node is stopping", "reason", err)
			return nil
		}
		if !membership.RestartsEmpty(err) || ctx.Err() != nil {
			return err
		}
		cfg.Logger.Warn("the node is restarting with an empty data directory", "node", cfg.Certs, "error", err)
	}
}

// run is Run until the data directory turns out to be obsolete. It stores the bound addresses in settings, so that the next run
// reuses them.
func run(ctx context.Context, settings *Config) (err error) {
	cfg := *settings
	var closers []func() error
	defer func() {
		if ctx.Err() != nil && errors.Is(err, context.Canceled) { // stopped during startup
			err = nil
		}
		for i := len(closers) - 1; i >= 0; i-- { // in reverse order of opening
			err = errors.Join(err, closers[i]())
		}
	}()

	// The node's identity. The disk has its own id, so that a node whose data directory was wiped is a new
	// Raft server.
	creds, err := peer.Load(cfg.Certs, cfg.Logger)
	if err != nil {
		return err
	}
	who := creds.Self()
	if who.Role != peer.RoleNode {
		return fmt.Errorf("host: the certificate in %s belongs to %s, not to a node; point --certs at a node's certificate directory", cfg.Certs, who)
	}
	signer, err := token.LoadSigner(cfg.TokenKeyFile)
	if err != nil {
		return err
	}
	disk, err := store.Open(cfg.Data, store.Config{Cluster: who.Cluster, Sync: cfg.Sync, FS: cfg.Machine.Logs, Exit: cfg.Exit, Logger: cfg.Logger})
	if err != nil {
		return err
	}
	n := &node{
		cfg: cfg, creds: creds, name: who.Name, signer: signer, disk: disk,
		server: raftgroup.ServerID(who.Name + "-" + disk.ID()),
		log:    cfg.Logger.With("node", who.Name),
	}
	n.space = diskspace.New(disk.Free, cfg.MinFree, n.log)
	if n.games, err = gamesWith(cfg.Games, cfg.Scripts.Timeout); err != nil {
		return errors.Join(err, disk.Close())
	}
	closers = append(closers, n.scripts.Close)
	if err := n.startScripts(ctx); err != nil {
		return errors.Join(err, disk.Close())
	}
	if err := n.readOffer(); err != nil {
		return errors.Join(err, disk.Close())
	}
	n.meter = n.newMeter()
	n.member = membership.New(membership.Config{
		Name: n.name, Server: n.server, Zone: cfg.Zone, Data: cfg.Data, Disk: disk, Expect: cfg.Expect, GiveUpAfter: cfg.GiveUpAfter,
		Levels: cfg.levels(), Versions: n.versions, NewShard: n.newShard, OnMembers: n.onMembers, KeepsObjects: n.keepsObjects,
		Waits: n.page.waits, Stores: n.stores, Traffic: func() *linkpb.Traffic { return n.traffic.Summary() }, Logger: n.log,
		Usage: n.meter.Report, Overcommit: cfg.Overcommit,
	})

	// Bind the ports before their addresses are published.
	links, err := n.listen(ctx)
	if err != nil {
		return errors.Join(err, disk.Close())
	}
	settings.LinkListen, settings.Status.Listen = links.Addr().String(), n.page.Addr()
	owned := false // whether the Raft host owns the disk, and closes it
	closers = append(closers, links.Close, n.page.Close, func() error {
		if owned {
			return nil
		}
		return disk.Close()
	})

	defer n.page.serve(ctx, n.source(), n.member.WithClock)() // stops before the parts that it reports on are closed
	n.log.Info("listening", "link", links.address, "status", n.page.Addr(), "data", cfg.Data)

	// Open everything that a wrong setting can break before the database, so that a misconfigured start migrates nothing.
	if err := cmp.Or(cfg.Backend.CheckSecrets(), prepareFolder(cfg.Archive, address.Loopback(links.address))); err != nil {
		return err
	}
	if err := n.words.Open(cfg.HiddenWords, n.log); err != nil {
		return fmt.Errorf("host: --hidden-words: %w", err)
	}
	redis, err := cfg.openRedis(who.Cluster)
	if err != nil {
		return err
	}
	if redis != nil {
		n.tries, n.redis = redis, redis
		closers = append(closers, redis.Close)
	}
	cfg.Registry.Credentials, cfg.Registry.Insecure, cfg.Registry.Logger = creds, cfg.InsecurePeers, cfg.Logger
	cfg.Registry.Known, cfg.Registry.Connect = filepath.Join(cfg.Data, knownFile), cfg.Machine.Connect
	reg, err := connect.Open(cfg.Registry)
	if err != nil {
		return err
	}
	n.proposals = reg.Stats
	closers = append(closers, reg.Close)
	cfg.Traces.Role, cfg.Traces.Name, cfg.Traces.Logger = peer.RoleNode, who.Name, cfg.Logger
	if n.tracer, err = tracing.Open(cfg.Traces); err != nil {
		return fmt.Errorf("host: --traces: %w", err)
	}
	closers = append(closers, func() error { n.tracer.Close(); return nil })

	if n.store, err = n.openStore(ctx); err != nil {
		return err
	}
	closers = append(closers, n.store.Close)
	n.dbPath = n.newDatabasePath()
	if !n.store.Shared() && !address.Loopback(links.address) {
		return errors.New("host: DB_NOT_SHARED: SQLite serves one machine, but this node advertises an address beyond it; use --db mysql:…")
	}
	if err := n.migrate(ctx); err != nil {
		return err
	}
	archives, err := n.openObjects(ctx, who.Cluster)
	if err != nil {
		return err
	}
	if err := n.checkIssuers(ctx); err != nil {
		return err
	}
	if err := errors.Join(n.makePacks(archives), n.makeBuckets(archives)); err != nil {
		return err
	}
	if n.pools, err = workers.New(cfg.Workers, n.log); err != nil {
		return err
	}
	closers = append(closers, n.pools.Close)
	n.pool, n.lookup, n.logins, n.talks, n.asked = n.pools["tables"], n.pools["lookups"], n.pools["logins"], n.pools["talks"], n.pools["objects"]

	if n.cached, err = newCached(n); err != nil {
		return err
	}
	closers = append(closers, n.cached.known.Close)

	n.old, err = retention.New(retention.Config{
		Store: n.store, Leads: n.member.LeadsCoordinator, Keep: cfg.Keep, Logger: n.log,
		Known: func(player game.PlayerID) bool { return n.coord.Searching() || n.coord.Who(player).Name != "" }, // n.coord is set below, before any group has a leader
	})
	if err != nil {
		return err
	}
	if err := n.makeBoards(redis, n.pools["boards"]); err != nil {
		return err
	}

	// Find the other nodes, and bootstrap the cluster with them unless it exists already.
	n.page.waits("waiting for the nodes that start the cluster")
	self := registry.Instance{
		// The id is the name, so that a node that comes back on another disk replaces the entry that
		// the killed process has left.
		ID: who.Name, Name: who.Name, Role: registry.RoleNode,
		LinkAddr: links.address, Server: string(n.server), Boot: disk.Boots(),
		Meta: n.member.Meta(),
	}
	if n.birth, err = n.member.AwaitBirthRecord(ctx, n.births(), reg, self, who.Cluster); err != nil {
		return err
	}

	if err := n.openWatermark(ctx); err != nil {
		return err
	}
	if err := n.loadCarryover(ctx); err != nil {
		return err
	}
	n.sameDB = n.newDatabaseCheck() // the start has read all that it needs from the database

	// Open the links to other processes in both directions, then the Raft groups that use them.
	n.page.waits("opening its log")
	if err := n.member.OpenBoots(&n.contacts); err != nil {
		return err
	}
	proven, err := peer.New(peer.Config{
		Credentials: creds, Insecure: cfg.InsecurePeers, Server: string(n.server), Boot: disk.Boots(), TimeoutMultiplier: cfg.TimeoutMultiplier,
		Admit: n.member.AdmitPeer, Outdated: n.member.IsOutdated, Connect: cfg.Machine.Connect, Logger: cfg.Logger,
	})
	if err != nil {
		return err
	}
	n.transport, n.port = proven, proven.Port(links)
	if err := n.connect(link.Config{Transport: proven, Contacts: &n.contacts, Logger: cfg.Logger}); err != nil {
		return err
	}
	closers = append(closers, func() error { n.peers.Close(); return nil })
	n.raft, err = raftgroup.Open(raftgroup.Config{
		Disk: disk, Peers: transport.Addressed{Transport: proven, Port: n.port, Resolve: n.member.Resolve},
		Timings:         raftTimings(proven),
		Slack:           proven.Pauses().Slack,
		Rewound:         n.member.Rewound,
		LargeEntries:    true, // one scripted move can replace the state and every view
		TrailingEntries: cfg.KeepLog, CommitInterval: cfg.Commit.interval(), Levels: cfg.levels(), Logger: cfg.Logger,
	})
	if err != nil {
		return err
	}
	owned = true
	closers = append(closers, n.raft.Close)
	n.raft.SetLevel(membership.BirthLevel(n.birth)) // the first log entries must be marked with the cluster level too
	return n.serve(ctx, reg, self)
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
	for _, timeout := range []*time.Duration{&t.Heartbeat, &t.Election, &t.Lease, &t.Stall, &t.Survey, &t.Stagger} {
		*timeout = own.Stretch(*timeout)
	}
	return t
}

package host

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"sync"
	"sync/atomic"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/node/host/catalog"
	"teahouse/node/host/diskspace"
	"teahouse/node/load"
	"teahouse/node/load/measure"
	"teahouse/node/membership"
	"teahouse/node/membership/admission"
	"teahouse/node/membership/roster"
	"teahouse/node/relay"
	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/ingress"
	"teahouse/node/runtime/remote"
	"teahouse/node/runtime/service"
	"teahouse/node/runtime/workers"
	"teahouse/node/runtime/workwatch"
	"teahouse/node/services/admin"
	"teahouse/node/services/archive"
	"teahouse/node/services/backend"
	"teahouse/node/services/chat"
	"teahouse/node/services/daily"
	"teahouse/node/services/directory"
	"teahouse/node/services/enrollment"
	"teahouse/node/services/inventory"
	"teahouse/node/services/login"
	"teahouse/node/services/matches"
	"teahouse/node/services/people"
	"teahouse/node/services/rank"
	"teahouse/node/services/topic"
	"teahouse/node/services/traffic"
	"teahouse/node/services/wordlist"
	"teahouse/node/settings"
	"teahouse/node/storage/buckets"
	"teahouse/node/storage/carryover"
	"teahouse/node/storage/dbmonitor"
	"teahouse/node/storage/objects"
	"teahouse/node/storage/packs"
	"teahouse/node/storage/restore"
	"teahouse/node/storage/retention"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/store/redisstore"
	"teahouse/registry/signed"
)

// Files in the data directory.
const (
	knownFile    = "known-nodes.json" // the nodes' last addresses
	gatewaysFile = "gateways.pb"      // the gateways that the node expects to hear
	blocksFile   = "blocks.bin"       // the last known blocks between players
	mutesFile    = "mutes.json"       // the last known mutes and limit on public chat
	viewFile     = "view.pb"          // the roster's cached copy of the cluster's members and shards
)

// KnownNodesFile returns the file in which the node with this data directory keeps the last addresses of all nodes.
func KnownNodesFile(data string) string { return filepath.Join(data, knownFile) }

// node is the assembled process.
type node struct {
	matchesChecked atomic.Bool // the scripts' first check of the open matches is done; until then the node is not ready

	// immutable once Run has built them
	cfg         Config
	name        string // node name, from the certificate
	log         *slog.Logger
	server      raftgroup.ServerID
	birth       store.Birth
	store       *gormstore.Store
	cached      *cached // store, with a cache of profiles and names
	signer      *token.Signer
	redis       *redisstore.Store // nil = Redis is not configured
	pools       workers.Pools
	pool        *workers.Pool
	lookup      *workers.Pool
	traffic     *traffic.Service
	boards      *rank.Service
	old         *retention.Keeper
	keep        *retention.Policy
	restorer    *restore.Restorer
	packs       *packs.Keeper   // nil = archives stay in the database
	objects     *objects.Store  // nil = the archive store is not the nodes' own ring
	objectQuota int64           // of this node's part of that ring, in bytes; 0 = none
	ownObjects  blobstore.Store // the part of the object store that the node reaches without others; nil = there is none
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
	blocks      *directory.KnownBlocks
	people      *people.Service
	words       wordlist.List
	games       map[string]game.Game
	scripts     scripts
	creds       *peer.Credentials
	issuer      *peer.Issuer // nil = this node gives no certificates to others
	enrollment  *enrollment.Service
	applicants  admission.Applicants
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
	disk      *raftstore.Disk
	space     *diskspace.Monitor
	db        *dbmonitor.Monitor // says whether the node may use store
	meter     *measure.Meter
	load      *load.Service
	signals   *relay.Node

	settlements, scriptCalls workwatch.Watch

	settings   *settings.Service
	monitor    *health.Monitor
	jobs       duty.Ledger
	tokenKeys  *carryover.Keys
	firstState coordinator.Birth // the members and settings with which the cluster is bootstrapped; set by loadCarryover
}

// ErrRemoved is the error of Run for a node that was removed from the cluster before it started, and does not rejoin by itself.
var ErrRemoved = admission.ErrRemoved

// Run runs a node. When ctx ends, the node waits up to Config.StopWait until the cluster can spare it. It then transfers its leaderships
// and shuts down, within five seconds. When Run returns, everything is closed; the error says why the node could not continue.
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
		if errors.Is(err, errSettingsChanged) {
			continue
		}
		if errors.Is(err, admission.ErrLetGo) {
			cfg.Logger.Warn("the node is stopping", "reason", err)
			return nil
		}
		if !admission.RestartsEmpty(err) {
			return err
		}
		if ctx.Err() != nil {
			return nil
		}
		cfg.Logger.Warn("the node is restarting with an empty data directory", "data", cfg.Data, "error", err)
	}
}

// run is Run until the data directory turns out to be obsolete. It stores the bound addresses in settings, so that the next run
// reuses them.
func run(ctx context.Context, settings *Config) (err error) {
	s := &startup{node: &node{cfg: *settings}, settings: settings}
	defer func() {
		if ctx.Err() != nil && errors.Is(err, context.Canceled) { // stopped during startup
			err = nil
		}
		err = errors.Join(err, s.close())
	}()
	steps := []func(context.Context) error{
		s.loadIdentity,
		s.loadSettings,
		s.loadGames,
		s.newMembership,
		s.bindPorts,

		// Whatever a wrong setting can break comes before the database, so that a misconfigured start migrates nothing.
		s.loadRecord,
		s.checkFiles,
		s.connectRedis,
		s.connectRegistry,
		s.fetchSettings,
		s.startTracer,

		s.openDatabase,
		s.readSettingsCopy,
		s.openArchives,
		s.startWorkers,
		s.makeKeepers,

		s.refuseForeignObjects,
		s.seedSettings,
		s.findCluster,
		s.readDatabaseState,
		s.openLinks,
		s.openEntrance,
		s.openRaft,
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return err
		}
	}
	return s.serve(ctx, s.registry, s.self)
}

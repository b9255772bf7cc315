package host

import (
	"cmp"
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"time"
	_ "time/tzdata" // container images may lack a time zone database

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/node/app"
	"teahouse/node/coordinator/outbox"
	"teahouse/node/coordinator/state"
	"teahouse/node/host/address"
	"teahouse/node/load/size"
	"teahouse/node/relay"
	"teahouse/node/runtime/workers"
	"teahouse/node/services/backend"
	"teahouse/node/services/login"
	"teahouse/node/shard"
	"teahouse/node/storage/retention"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/process/status"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/store/redisstore"
	"teahouse/registry/connect"
)

// defaultGiveUpAfter is the default of Config.GiveUpAfter. It is longer than a reboot of the machine takes.
const defaultGiveUpAfter = 10 * time.Minute

// DefaultStopWait is the default of --stop-wait. The shipped units and charts allow a minute more.
const DefaultStopWait = 4 * time.Minute

// MaxExpect bounds Config.Expect.
const MaxExpect = 64

// DefaultMinFree is the default of Config.MinFree.
const DefaultMinFree = 256 << 20

// Config describes a node. Certs, Registry, Database, Data and TokenKeyFile have no default.
type Config struct {
	// Workers overrides the sizes of worker pools, by name.
	Workers map[string]int
	// Games are the games that tables can run besides the built-in ones. All nodes of a cluster need the same ones.
	Games []game.Game
	// Scripts are further games, whose rules run in worker processes. All nodes need the same ones.
	Scripts Scripts
	// RPCs are the custom RPCs written in Go, and Backend the operator's other systems. All nodes need the same ones.
	RPCs    app.Handlers
	Backend backend.Config
	// Certs is the directory with the certificate that names this node and its cluster; see peer.Load.
	Certs string
	// Keys has the cluster's issuer, if this node is to let others join with tokens. Without Certs, the node then issues its own
	// certificate, for Name.
	Keys   enroll.Keys
	Name   string
	Zone   string // failure domain; a shard's replicas are placed in different zones if possible
	Expect int    // number of nodes that bootstrap the cluster, the same on all of them; 0 = this node does not bootstrap

	// LinkListen is where other processes of the cluster reach this one; the default is a free port on
	// 127.0.0.1. A wildcard address needs Advertise.
	LinkListen string
	// InsecurePeers turns off mutual TLS between processes, to measure its cost. All processes of the cluster must set it,
	// and run on this machine.
	InsecurePeers bool
	// Advertise is the host at which other processes reach this node: a name or an IP address, without a port. An IPv6
	// address may have brackets. Default: the listener's address.
	Advertise string

	Status   status.Config  // by default a free port on 127.0.0.1
	Traces   tracing.Config // off by default
	Registry connect.Config // the registry's address; the node fills in its own credentials
	Database string         // the database's DSN, in a format of gormstore.Config.DSN
	Pool     gormstore.Pool // this process's database connection pool
	Keep     map[string]int // retention in days, by kind of data; see retention.Policy
	Data     string         // data directory, used by this node only
	// Archive is the store to which the archives of hands move after ArchiveAfter (default 1 h):
	//  - ring: (the default) or ring:?quota=50GB, the nodes' own disks;
	//  - folder:DIR, for a single machine;
	//  - s3://BUCKET/PREFIX?endpoint=URL, see blobstore/s3;
	//  - database, which leaves them in the database.
	Archive      string
	ArchiveAfter time.Duration
	// TimeZone is the IANA name of the time zone in which the days of leaderboards begin; "" = UTC.
	TimeZone string
	timeZone *time.Location
	// Redis is the URL of the Redis that holds leaderboards and counts failed logins; "" = no Redis. For it and
	// RedisPasswordFile, see redisstore.Config.
	Redis, RedisPasswordFile string
	RedisAccess              redisstore.Access // TLS and ACL settings
	PasswordCost             login.Cost
	// HiddenWords is the blocklist for chat and player names, a file with one word per line (see chat.Parse); "" = none. It is reloaded
	// when it changes.
	HiddenWords string
	Sync        bool // whether each write to the shards' logs is synced to disk; the coordinator's log always is

	// Unsettled is the number of finished hands not in the database yet at which a shard accepts no
	// tables and deals no hands; default 256.
	Unsettled int

	// MaxTables limits the cluster's tables while this node leads the coordinator; default 100,000. MaxShardTables limits those
	// of each shard that it leads; default 8192 with one shard per node, otherwise 4096.
	MaxTables, MaxShardTables int
	// Overcommit starts new tables even if no node has headroom for them, while this node leads the coordinator.
	Overcommit bool
	Capacity   Capacity
	// MatchLimits limit correspondence matches, which count against neither MaxTables nor MaxShardTables.
	MatchLimits MatchLimits

	Commit Commit // group commit; on by default

	// KeepLog is how many entries before a snapshot each group keeps; 0 = the default. Tools that
	// compare the replicas' logs need more.
	KeepLog uint64

	// MinFree is the number of free bytes on Data's file system below which the shards that this node
	// leads accept no new tables. A full disk ends the process, so MinFree should cover what the
	// current tables will still write: the log's files may grow by about 100 MB before snapshots
	// shorten them. Default DefaultMinFree.
	MinFree int64

	// MaxLevel is the highest cluster level that this node can run at; 0 = the build's own maximum.
	// For tests of two builds in one cluster.
	MaxLevel uint32

	// Queues is the path of a queues.json with the queues that players can join. The cluster adopts them only at its bootstrap.
	// "" = state.DefaultQueues, plus a correspondence queue and a queue for each added game. BotsAfter is the wait after which bots
	// fill a table in those default queues.
	Queues    string
	BotsAfter time.Duration // default 10 s
	// BotStrength and BotPace configure the bots at tables with players. BotStrength names a game.Strength (default strong),
	// BotPace a shard.Pace (default human). In the queue "bench", bots have strength middle and answer at once.
	BotStrength, BotPace string
	// Holds selects the timing padding when no seat got a secret prompt: "conceal" (the default) sometimes waits as long as players
	// take to answer, so that timing reveals nothing; "short" does not.
	Holds string
	// WatchDelay is how far spectators lag behind a table; default 3 min.
	WatchDelay time.Duration
	// KeptSignals limits the bytes of a table's kept signals; default 256 KiB.
	KeptSignals int
	// DesertedAfter is how long a table must be without players before the rest of its round is played at once; default 2 min.
	DesertedAfter time.Duration

	// GiveUpAfter is how long a node must be unreachable before it is evicted; default 10 min. Its replicas are rebuilt elsewhere first.
	GiveUpAfter time.Duration
	// ShrinkAfter is how long the demand must stay lower before the number of nodes wanted falls; default 10 min.
	ShrinkAfter time.Duration
	// StopWait is how long the node keeps serving after Run's context has ended, if the cluster cannot spare it. Closing Hurry stops
	// the node without that wait.
	StopWait time.Duration
	Hurry    <-chan struct{}
	// TimeoutMultiplier lengthens the timeouts of links and of Raft, for slow hosts; default 1.
	TimeoutMultiplier peer.Multiplier

	// Disable names the features that are switched off: chat, friends, clips, daily, ladder, buckets, room-list, mahjong, gomoku.
	// Their stored data stays.
	Disable []string

	// Echo adds the method bench.echo, for measurements.
	Echo bool

	TokenKeyFile string // the key that signs session tokens, mode 0600

	// Given has the cluster's flags that this node is given itself, which win over the cluster's settings; see settings.Given.
	// nil = those that differ from their defaults.
	Given map[string][]string
	// SeedsSettings makes those flags the cluster's settings, if this node bootstraps the cluster.
	SeedsSettings bool

	// Machine lets a simulation replace the network and the disk.
	Machine Machine

	// Exit ends the process, after writing the log lines that are still queued; see
	// store.Config.Exit.
	Exit func(status int, why error)

	Ready  func(addresses map[string]string) // called once the node serves
	Logger *slog.Logger                      // default: discard
	// LogFile is the file that Logger writes to, for diagnostic bundles; "" = none.
	LogFile string

	// callShards returns the function with which the coordinator's leader sends its outboxes. The default calls the shards' leaders;
	// the coordinator's benchmark substitutes fake shards. Its argument is the *node. If Config named that type, each importer would
	// compile the generic code of all the node's parts again.
	callShards func(any) outbox.OrderedCall
}

// Machine is a node's network, disk and CPU. A nil field selects the operating system's.
type Machine struct {
	Listen  func(addr string) (net.Listener, error)
	Connect func(ctx context.Context, addr string) (net.Conn, error)
	Logs    vfs.FS // the file system that holds the Raft logs

	Database func(driver.Connector) driver.Connector // see gormstore.Config.Driver
	Worker   script.Worker                           // stands for the worker processes of one more scripted game

	// CPU returns the node's CPU time and its wait for a CPU so far, and the cores that it may use.
	CPU func() (used, waited time.Duration, cores float64)
}

// Check validates the values of the settings. It reads no files, and accepts that required settings are missing.
func (c Config) Check() error {
	_, err := c.withDefaults()
	return err
}

func (c Config) checkRequired() error {
	if c.Certs == "" && !c.Keys.HasIssuer() {
		return errors.New("host: the node has no certificate: start a cluster with --init, join one with --join and --join-token-file, or give --certs")
	}
	for _, required := range []struct{ name, flag, value string }{
		{"Registry", "registry", c.Registry.Addr}, {"Database", "db", c.Database},
		{"Data", "data", c.Data}, {"TokenKeyFile", "token-key-file", c.TokenKeyFile},
	} {
		if required.value == "" {
			return fmt.Errorf("host: %s (--%s) is missing; --help describes the required settings", required.name, required.flag)
		}
	}
	return nil
}

func (c Config) withDefaults() (Config, error) {
	c.Archive = cmp.Or(c.Archive, inRing)
	if err := cmp.Or(CheckTableLimits(c.MaxTables, c.MaxShardTables), c.MatchLimits.Validate(), c.Capacity.Check()); err != nil {
		return c, fmt.Errorf("host: %w", err)
	}
	if err := cmp.Or(checkFeatures(c.Disable), checkArchive(c.Archive), retention.CheckKeep(c.Keep), workers.Check(c.Workers), c.PasswordCost.Check()); err != nil {
		return c, err
	}
	if len(c.Zone) > state.MaxServer {
		return c, fmt.Errorf("host: --zone: must have at most %d bytes", state.MaxServer)
	}
	if err := c.Backend.Validate(); err != nil {
		return c, fmt.Errorf("host: %w", err)
	}
	if err := c.Commit.Check(); err != nil {
		return c, fmt.Errorf("host: %w", err)
	}
	if err := c.Scripts.Check(); err != nil {
		return c, fmt.Errorf("host: %w", err)
	}
	if c.Unsettled < 0 {
		return c, fmt.Errorf("host: --unsettled %d: must be greater than zero", c.Unsettled)
	}
	var err error
	if c.timeZone, err = time.LoadLocation(c.TimeZone); err != nil {
		return c, fmt.Errorf("host: --time-zone: %w", err)
	}
	if c.Advertise, err = address.Advertised(c.Advertise); err != nil {
		return c, err
	}
	if c.Expect < 0 || c.Expect > MaxExpect {
		return c, fmt.Errorf("host: --expect %d: must be between 1 and %d", c.Expect, MaxExpect)
	}
	for _, listen := range []*string{&c.LinkListen, &c.Status.Listen} {
		if *listen == "" {
			*listen = "127.0.0.1:0"
		}
	}
	if c.BotsAfter == 0 {
		c.BotsAfter = 10 * time.Second
	}
	if c.BotsAfter < 0 {
		return c, fmt.Errorf("host: --bots-after %v: must not be negative", c.BotsAfter)
	}
	if c.MinFree == 0 {
		c.MinFree = DefaultMinFree
	}
	if c.MinFree < 0 {
		return c, fmt.Errorf("host: --min-free %d: must not be negative", c.MinFree)
	}
	if c.KeptSignals < 0 || c.KeptSignals > relay.MaxTableBytes {
		return c, fmt.Errorf("host: --max-kept-signals %d: must be between 1 and %d", c.KeptSignals, relay.MaxTableBytes)
	}
	if c.BotStrength == "" {
		c.BotStrength = game.Strong.String()
	}
	if c.BotPace == "" {
		c.BotPace = shard.PaceHuman.String()
	}
	if c.Holds == "" {
		c.Holds = holdsConceal
	}
	if c.WatchDelay == 0 {
		c.WatchDelay = 3 * time.Minute
	}
	if c.DesertedAfter == 0 {
		c.DesertedAfter = shard.People().Deserted
	}
	if c.StopWait < 0 {
		return c, fmt.Errorf("host: --stop-wait %v: must not be negative", c.StopWait)
	}
	if c.ShrinkAfter <= 0 {
		c.ShrinkAfter = size.DefaultShrinkAfter
	}
	if c.GiveUpAfter == 0 {
		c.GiveUpAfter = defaultGiveUpAfter
	}
	if c.GiveUpAfter < time.Second {
		return c, fmt.Errorf("host: --give-up-after %v: must be at least 1s", c.GiveUpAfter)
	}
	if _, err := c.tables(); err != nil {
		return c, err
	}
	if c.callShards == nil {
		c.callShards = func(n any) outbox.OrderedCall { return n.(*node).member.CallInOrder }
	}
	if c.Ready == nil {
		c.Ready = func(map[string]string) {}
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	return c, nil
}

// The values of Config.Holds.
const holdsConceal, holdsShort = "conceal", "short"

// tables returns the settings of tables with human players.
func (c Config) tables() (shard.QueueConfig, error) {
	q := shard.People()
	var err error
	if q.Bots, err = game.ParseStrength(c.BotStrength); err != nil {
		return shard.QueueConfig{}, fmt.Errorf("host: %w", err)
	}
	if q.Pace, err = shard.ParsePace(c.BotPace); err != nil {
		return shard.QueueConfig{}, fmt.Errorf("host: %w", err)
	}
	if c.Holds != holdsConceal && c.Holds != holdsShort {
		return shard.QueueConfig{}, fmt.Errorf("host: --holds %q: must be %s or %s", c.Holds, holdsConceal, holdsShort)
	}
	if c.WatchDelay < time.Second || c.WatchDelay > time.Hour {
		return shard.QueueConfig{}, fmt.Errorf("host: --watch-delay %v: must be between 1s and 1h", c.WatchDelay)
	}
	if c.DesertedAfter < time.Second || c.DesertedAfter > 24*time.Hour {
		return shard.QueueConfig{}, fmt.Errorf("host: --deserted-after %v: must be between 1s and 24h", c.DesertedAfter)
	}
	q.Conceal, q.Deserted = c.Holds == holdsConceal, c.DesertedAfter
	return q, nil
}

// CheckTableLimits validates Config.MaxTables and Config.MaxShardTables.
func CheckTableLimits(cluster, shard int) error {
	const most = 1 << 24
	switch {
	case cluster < 0 || cluster > most:
		return fmt.Errorf("--max-tables %d: must be between 1 and %d", cluster, most)
	case shard < 0 || shard > most:
		return fmt.Errorf("--max-shard-tables %d: must be between 1 and %d", shard, most)
	}
	return nil
}

// levels returns the cluster levels that this node can run at.
func (c Config) levels() versions.Range {
	r := versions.Levels()
	if c.MaxLevel != 0 {
		r.Max = c.MaxLevel
	}
	return r
}

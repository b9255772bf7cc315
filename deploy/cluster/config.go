package cluster

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"os"
	"path/filepath"
	"time"

	"teahouse/node/host"
	"teahouse/node/services/backend"
	"teahouse/node/services/login"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process/logging"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/store/redisstore"
)

// Limits of a local cluster.
const (
	MaxNodes    = 32 // nodes at any one time
	MaxGateways = 8
)

const defaultNodes = 3

// Config describes a cluster on this machine.
type Config struct {
	// Executable is started for each role with the single argument
	// RoleArgument; its main must then call RunRole.
	Executable string

	Nodes    int    // 1..MaxNodes; default: as many as the cluster in Data has, or 3 for a new cluster
	Gateways int    // 1..MaxGateways, sharing Listen by SO_REUSEPORT; default 1
	Listen   string // the clients' address; default 127.0.0.1:7700; if it is busy, a free port of the host is used

	Data  string // directory kept between runs; empty = a temporary one, removed on exit
	State string // state file; default: StateFile()
	Sync  bool   // whether each write of the shards' logs is synced to disk

	// KeepLog is how many log entries before a snapshot each group keeps, for tools that compare the
	// replicas' logs; 0 = the default.
	KeepLog uint64

	// Registry is the address of a Consul agent, or Consul to run one (in development mode, without
	// data on disk); empty = the embedded registry.
	Registry string
	// RegistryTokenFile has an ACL token of the Consul agent at Registry, mode 0600; empty = none.
	RegistryTokenFile string
	// Database is a DSN, or MariaDB to run a server in Data; empty = SQLite in Data.
	Database string
	// Pool configures each node's database connections.
	Pool gormstore.Pool
	// Archive is the store to which hand records move from the database after ArchiveAfter; see host.Config.
	Archive      string
	ArchiveAfter time.Duration
	// Keep is the retention in days by kind of data, and PasswordCost the cost of password hashing; see host.Config.
	Keep         map[string]int
	PasswordCost login.Cost

	// Redis is a URL as in host.Config, Redis to run a server, or NoRedis; empty = an embedded, in-memory one.
	// With Hosts set, only a URL works.
	Redis string
	// RedisPasswordFile has the password of the Redis at that URL, mode 0600; empty = none.
	RedisPasswordFile string
	// RedisAccess holds the TLS and ACL settings for the Redis at that URL.
	RedisAccess redisstore.Access

	Queues    string        // path of a queues.json, used when the cluster is bootstrapped; empty = the default queues
	BotsAfter time.Duration // wait after which bots fill a table in the default queues; default 10 s
	// BotStrength and BotPace set how well and how fast bots play. host.Config has the values and defaults.
	BotStrength, BotPace string
	// Holds selects the timing padding for secret prompts. DesertedAfter is how long a table may be without players before its round
	// is played out at once. WatchDelay is how far spectators lag behind. host.Config has the values and defaults.
	Holds         string
	DesertedAfter time.Duration
	WatchDelay    time.Duration
	// KeptSignals limits the bytes of a table's kept signals; default 256 KiB.
	KeptSignals int

	// Unsettled is the backlog of finished hands not yet in the database at which a shard stops accepting
	// tables and dealing hands; default 256.
	Unsettled int

	MaxTables, MaxShardTables int // limits on the tables of the cluster and of each shard; host.Config has the defaults
	MatchLimits               host.MatchLimits

	Commit host.Commit

	// MinFree is the number of free bytes on Data's file system below which nodes accept no new
	// tables; default host.DefaultMinFree.
	MinFree int64

	Disable []string // names of the features to switch off; host.Config lists them
	// GiveUpAfter is how long a node may be unreachable before it is evicted. HiddenWords is the blocklist file for chat and names.
	// TimeZone is the zone in which the days of leaderboards begin. host.Config has the defaults.
	GiveUpAfter           time.Duration
	HiddenWords, TimeZone string
	// StopWait is how long a node waits after SIGTERM until the cluster can spare it: default host.DefaultStopWait, negative = not at
	// all. It does not apply when the whole cluster stops.
	StopWait time.Duration

	// Backend connects the nodes to the operator's other systems, such as a webhook receiver.
	Backend backend.Config

	// Scripts are the games whose rules run in worker processes. With Scripts.Watch, the notices for their author go to Output.
	Scripts host.Scripts

	// InsecurePeers leaves out certificates and encryption between the processes, to measure what they cost.
	InsecurePeers bool

	// Echo lets the nodes answer bench.echo, for measurements.
	Echo bool

	// Overcommit starts new tables even if no node has headroom for them.
	Overcommit bool
	// Capacity is that of each node.
	Capacity host.Capacity
	// ShrinkAfter is how long the demand must stay lower before fewer nodes are wanted; host.Config has the default.
	ShrinkAfter time.Duration
	// Autoscale makes the supervisor start and stop nodes as the cluster wants.
	Autoscale Range
	// TimeoutMultiplier is that of the nodes and the gateways.
	TimeoutMultiplier peer.Multiplier
	// GatewayFlags are extra command-line flags for the gateways, such as --max-conns=20000.
	GatewayFlags []string

	// TLS gives the gateways a certificate for clients, from a local CA that is stored beside State. They still
	// accept plaintext connections.
	TLS bool

	// MaxLevels are the highest cluster levels that nodes can run at, by node name, for tests of two
	// builds in one cluster; none = the build's own maximum.
	MaxLevels map[string]uint32

	// Engine is the gateways' I/O engine: epoll or std. By default they choose.
	Engine string
	// Drain is how long a stopping gateway keeps serving while its clients move to another one: at most
	// MaxDrain, default 2 s, negative = not at all. It does not apply when the whole cluster stops.
	Drain time.Duration

	// Trust lists the client networks that are exempt from the gateways' limits; default 127.0.0.1/32.
	// Empty but not nil = none.
	Trust []netip.Prefix

	// Hosts puts each process on a separate host; nil = all are at 127.0.0.1. With Hosts, Listen is ignored and Database must be
	// reachable from several machines.
	Hosts Hosts

	// Respawn restarts a child that exits unexpectedly.
	Respawn bool

	// Profile is an existing directory for a CPU profile of each process that is not killed; empty = none.
	Profile string

	// Log configures the processes' logs. With a File, they share it; otherwise each writes its own under
	// logs in Data.
	Log logging.Config

	Output io.Writer // messages for the user; default: discard
}

// MaxDrain limits Config.Drain, and so how long a gateway takes to stop.
const MaxDrain = 15 * time.Second

// Values of Config.Registry, Config.Database and Config.Redis for servers that the cluster runs itself, from programs
// installed on this machine.
const (
	Consul  = "consul"
	MariaDB = "mariadb"
	Redis   = "redis"
)

// NoRedis is the Config.Redis of a cluster without leaderboards.
const NoRedis = "none"

// RoleArgument is the argument that makes the executable a child.
const RoleArgument = "role"

// GamesArgument is the argument that makes the executable serve its games to a load test; see package gamepipe.
const GamesArgument = "serve-games"

// StateFile returns the default path of the state file.
func StateFile() (string, error) {
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("no default directory for the state file (%w); set --state FILE", err)
	}
	return filepath.Join(dir, "teahouse", "local.json"), nil
}

func (c Config) withDefaults() (Config, error) {
	if c.Executable == "" {
		return c, errors.New("cluster: Config.Executable is empty")
	}
	if c.Nodes < 0 || c.Nodes > MaxNodes {
		return c, fmt.Errorf("cluster: %d nodes: a local cluster supports 1 to %d", c.Nodes, MaxNodes)
	}
	r := c.Autoscale
	if r != (Range{}) && c.Nodes != 0 && (c.Nodes < r.Min || c.Nodes > r.Max) {
		return c, fmt.Errorf("cluster: --nodes %d is outside --autoscale %v", c.Nodes, r)
	}
	if c.Gateways == 0 {
		c.Gateways = 1
	}
	if c.Gateways < 1 || c.Gateways > MaxGateways {
		return c, fmt.Errorf("cluster: %d gateways: a local cluster supports 1 to %d", c.Gateways, MaxGateways)
	}
	if c.Listen == "" {
		c.Listen = "127.0.0.1:7700"
	}
	if c.State == "" {
		file, err := StateFile()
		if err != nil {
			return c, err
		}
		c.State = file
	}
	if c.Trust == nil {
		c.Trust = []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}
	}
	if c.Drain == 0 {
		c.Drain = 2 * time.Second
	}
	if c.Drain > MaxDrain {
		return c, fmt.Errorf("cluster: gateway drain period %v: must be at most %v", c.Drain, MaxDrain)
	}
	if err := cmp.Or(host.CheckTableLimits(c.MaxTables, c.MaxShardTables), c.MatchLimits.Validate(), c.Capacity.Check()); err != nil {
		return c, fmt.Errorf("cluster: %w", err)
	}
	if err := c.Backend.Validate(); err != nil {
		return c, fmt.Errorf("cluster: %w", err)
	}
	if err := c.Commit.Check(); err != nil {
		return c, fmt.Errorf("cluster: %w", err)
	}
	if err := c.Scripts.Check(); err != nil {
		return c, fmt.Errorf("cluster: %w", err)
	}
	if c.Unsettled < 0 {
		return c, fmt.Errorf("cluster: limit of %d unsettled hands: must be greater than zero", c.Unsettled)
	}
	if c.Output == nil {
		c.Output = io.Discard
	}
	return c, nil
}

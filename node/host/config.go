package host

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"net"
	"time"
	_ "time/tzdata" // images have no time zones

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/node/app"
	"teahouse/node/backend"
	"teahouse/node/coordinator/state"
	"teahouse/node/internal/address"
	"teahouse/node/internal/outbox"
	"teahouse/node/internal/workers"
	"teahouse/node/login"
	"teahouse/node/retention"
	"teahouse/node/shard"
	"teahouse/pkg/game"
	"teahouse/pkg/gormstore"
	"teahouse/pkg/redisstore"
	"teahouse/pkg/status"
	"teahouse/pkg/tracing"
	"teahouse/pkg/versions"
	"teahouse/registry/connect"
)

// defaultGiveUpAfter is longer than a restart of the machine takes.
const defaultGiveUpAfter = 10 * time.Minute

// MaxExpect bounds Config.Expect.
const MaxExpect = 64

// DefaultMinFree is the default of Config.MinFree.
const DefaultMinFree = 256 << 20

// Config describes a node. Certs, Registry, Database, Data and TokenKeyFile have no default.
type Config struct {
	// Workers are the sizes of pools that are not to have the usual ones, by name.
	Workers map[string]int
	// Games are those that tables can run beside Teahouse's own. All nodes of a cluster need the same ones.
	Games []game.Game
	// Scripts are further games, whose rules run in worker processes. All nodes need the same ones.
	Scripts Scripts
	// RPCs are the custom RPCs written in Go, and Backend the operator's other systems. All nodes need the same ones.
	RPCs    app.Handlers
	Backend backend.Config
	// Certs is the folder with the certificate that says which node of which cluster this is, see peer.Load.
	Certs  string
	Zone   string // failure domain; a shard's replicas are placed in different zones if possible
	Expect int    // number of nodes that start the cluster, the same on all of them; 0 = this one starts none

	// LinkListen is where other processes of the cluster reach this one; the default is a free port on
	// 127.0.0.1. A wildcard address needs Advertise.
	LinkListen string
	// InsecurePeers leaves out certificates and encryption between processes, for measurements of what they cost; all
	// processes of the cluster must do so, and run on this machine.
	InsecurePeers bool
	// Advertise is the host under which the others reach this node: a name or an
	// address, without a port, of IPv6 with or without brackets. Default: the
	// listener's.
	Advertise string

	Status   status.Config  // by default a free port on 127.0.0.1
	Traces   tracing.Config // off by default
	Registry connect.Config // where it is; who asks is this node
	Database string         // see gormstore.Config.DSN
	Pool     gormstore.Pool // what this process has of it
	Keep     map[string]int // for how many days it has what, see retention.Days
	Data     string         // folder of this node alone
	// Archive says where the archives of hands are kept once ArchiveAfter (default 1 h) has passed: ring: (default), which is the
	// nodes' own disks, or ring:?quota=50GB; folder:DIR, which serves one machine; s3://BUCKET/PREFIX?endpoint=URL, see blobstore/s3; database
	// leaves them there.
	Archive      string
	ArchiveAfter time.Duration
	// TimeZone is the one in which leaderboards' days begin, by its name in the IANA database; "" = UTC.
	TimeZone string
	timeZone *time.Location
	// Redis is where leaderboards are kept, and failed log-ins are counted, see redisstore.Config.URL; "" = there are none. RedisPasswordFile is as there.
	Redis, RedisPasswordFile string
	RedisAccess              redisstore.Access // TLS and ACL settings
	PasswordCost             login.Cost
	// HiddenWords is a file with a word a line that players do not see in what others say, see chat.Parse; "" = none. It is read again when it changes.
	HiddenWords string
	Sync        bool // whether each write of the shards' logs is synced to disk

	// Unsettled is the number of finished hands not in the database yet at which a shard accepts no
	// tables and deals no hands; default 256.
	Unsettled int

	// MaxTables limits the cluster's tables while this node leads the coordinator; default 100,000. MaxShardTables limits those
	// of each shard that it leads; default 8192 with one shard per node, otherwise 4096.
	MaxTables, MaxShardTables int
	// MatchLimits are the same for correspondence matches, which count against neither.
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

	// Queues is a queues.json: what players may choose. It is read when the cluster begins, and has no effect
	// later; "" = state.DefaultQueues. BotsAfter is the wait after which bots fill a table in these.
	Queues    string
	BotsAfter time.Duration // default 10 s
	// How bots play with people: BotStrength is the name of a game.Strength, default strong, BotPace
	// that of a shard.Pace, default human. In the queue "bench" bots have strength middle and answer
	// at once.
	BotStrength, BotPace string
	// Holds says how long tables where people play wait when nobody was asked: "conceal" (default; as long as people
	// take to answer, now and then, so that the time does not tell) or "short".
	Holds string
	// WatchDelay is how old what happens at a table is when people who only watch are shown it; default 3 min.
	WatchDelay time.Duration
	// DesertedAfter is how long nobody need be at such a table until the rest of its round is played at once; default 2 min.
	DesertedAfter time.Duration

	// GiveUpAfter is how long a node must be unreachable before it is evicted; default 10 min. Its replicas are rebuilt elsewhere first.
	GiveUpAfter time.Duration

	// Disable names the features that are switched off: chat, friends, clips, daily, ladder, buckets, room-list, mahjong, gomoku.
	// Their stored data stays.
	Disable []string

	// Echo adds the method bench.echo, for measurements.
	Echo bool

	TokenKeyFile string // the key that signs session tokens, mode 0600

	// Machine is what a simulation puts in the place of this one's network and disk.
	Machine Machine

	// Exit ends the process, after writing the log lines that are still queued; see
	// store.Config.Exit.
	Exit func(status int, why error)

	Ready  func(addresses map[string]string) // called once the node serves
	Logger *slog.Logger                      // default: discard
	// LogFile is where Logger writes, for whoever asks what is wrong with this node; "" = to no file.
	LogFile string

	// callShards returns the function with which the coordinator's leader sends its outboxes. The default calls the shards' leaders;
	// the measurement of the coordinator calls stand-ins.
	callShards func(*node) outbox.OrderedCall
}

// Machine is network and disk. What is nil is the operating system's.
type Machine struct {
	Listen  func(addr string) (net.Listener, error)
	Connect func(ctx context.Context, addr string) (net.Conn, error)
	Logs    vfs.FS // see store.Config.FS
}

// Check validates the values of the settings. It reads no files, and accepts that required settings are missing.
func (c Config) Check() error {
	_, err := c.withDefaults()
	return err
}

func (c Config) checkRequired() error {
	for _, required := range []struct{ name, flag, value string }{
		{"Certs", "certs", c.Certs}, {"Registry", "registry", c.Registry.Addr}, {"Database", "db", c.Database},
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
	if err := cmp.Or(CheckTableLimits(c.MaxTables, c.MaxShardTables), c.MatchLimits.Validate()); err != nil {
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
		c.callShards = func(n *node) outbox.OrderedCall { return n.member.CallInOrder }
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

// tables returns the settings of tables where people play.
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

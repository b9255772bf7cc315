package host

import (
	"fmt"
	"time"

	"github.com/spf13/pflag"

	"teahouse/node/load/size"
	"teahouse/node/relay"
	"teahouse/pkg/base/setting"
	"teahouse/registry/connect"
)

// AddFlags adds a node's flags to f. Parsing them fills c.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	f.StringVar(&c.Certs, "certs", "", "`DIRECTORY` with this node's certificate, which names the node and its cluster: tls.crt, tls.key, ca.crt")
	setting.DescribeDefaultPath(f, "certs", "one from the cluster's issuer")
	f.StringVar(&c.Zone, "zone", "", "failure domain; a shard's replicas are placed in different zones where possible")
	f.IntVar(&c.Expect, "expect", 0, "`NUMBER` of nodes that bootstrap a new cluster, the same on each of them; ignored once the cluster exists")
	f.StringVar(&c.LinkListen, "link", "127.0.0.1:0", "`HOST:PORT` to listen on for gateways and other nodes; without --certs, a node uses port "+connect.LinkPort+" of its address on the network of the other nodes or the database unless this is given")
	f.BoolVar(&c.InsecurePeers, "insecure-peers", false, "turn off mutual TLS between the cluster's processes; for benchmarks on one machine")
	c.Status.Listen = "127.0.0.1:0"
	c.Status.AddFlags(f)
	c.Traces.AddFlags(f)
	f.StringVar(&c.Advertise, "advertise", "", "`HOST` at which other processes reach this node: a name or an IP address, without a port")
	setting.DescribeDefault(f, "advertise", "the --link address")
	c.Registry.AddFlags(f)
	f.StringVar(&c.Database, "db", "", "database: sqlite:FILE for a single machine, or file:FILE, mode 0600, which contains mysql://USER:PASSWORD@HOST:PORT/DATABASE or mysql:USER:PASSWORD@tcp(HOST:PORT)/DATABASE; TLS is required beyond loopback, unless the DSN sets ssl-mode; a password on the command line is refused")
	setting.MarkRequired(f, "db")
	f.StringVar(&c.Redis, "redis", "", "`URL` of the Redis for leaderboards and shared login limits: redis://HOST:PORT, redis-sentinel://MASTER@HOST:PORT,HOST:PORT or redis-cluster://HOST:PORT,HOST:PORT; TLS is required beyond loopback, unless the URL ends in ?tls=false, and with rediss in place of redis also on loopback")
	setting.DescribeDefault(f, "redis", "no leaderboards")
	f.StringVar(&c.RedisPasswordFile, "redis-password-file", "", "`FILE` with the Redis password, mode 0600")
	c.RedisAccess.AddFlags(f)
	f.StringVar(&c.Data, "data", "", "data `DIRECTORY`, used by this node only")
	setting.DescribeDefaultPath(f, "data", ".teahouse/node in the home directory; required with --certs")
	f.StringVar(&c.TokenKeyFile, "token-key-file", "", "`FILE` with the key that signs session tokens, mode 0600; reloaded when it changes")
	setting.DescribeDefaultPath(f, "token-key-file", "session.key in --keys")
	f.StringToIntVar(&c.Workers, "workers", nil, "`SIZES` of the worker pools for blocking calls, as logins=128,talks=16; each pool queues 64 jobs per worker, and a client gets BUSY when that queue is full or after 1 s in it")
	setting.DescribeDefault(f, "workers", "tables and logins 64; lookups, boards, talks and objects 32; setups 4")
	setting.Machine(f, "certs", "zone", "expect", "link", "insecure-peers", "advertise", "data", "token-key-file", "workers")
	setting.Cluster(f, setting.Credential|setting.DSN, "db") // the database monitor finds a node that has another database
	setting.Cluster(f, setting.Secret, "redis")
	setting.Cluster(f, setting.Credential|setting.File, "redis-password-file")
	c.AddTableFlags(f)
}

// AddTableFlags adds the flags that a program that starts a whole cluster can offer too, and pass to all its nodes.
func (c *Config) AddTableFlags(f *pflag.FlagSet) {
	c.Sync, c.ShrinkAfter = true, size.DefaultShrinkAfter
	c.Pool.AddFlags(f)
	c.Commit.AddFlags(f)
	c.Backend.AddFlags(f)
	c.Scripts.AddFlags(f)
	c.MatchLimits.AddFlags(f)
	f.IntVar(&c.PasswordCost.MiB, "password-memory", 0, "`MIB` of memory for one password hash (argon2id; default 19); an existing password is rehashed at its next login")
	f.IntVar(&c.PasswordCost.Passes, "password-passes", 0, "`NUMBER` of argon2id passes for one password hash (default 2)")
	f.StringToIntVar(&c.Keep, "keep", nil, "retention in `DAYS` for each kind of data, as chat=30,hands=0; the longest of any node applies, and a shorter one once all nodes state it (0 = forever; default: archives, dailies, guests, matches and chat 90; hands, days, deeds, reports, chat-reports, talks and revocations 400)")
	f.StringVar(&c.Archive, "archive", inRing, "`STORE` for the records of finished hands: ring: or ring:?quota=50GB (three copies on the nodes' disks), folder:DIR (a single machine), s3://BUCKET/PREFIX?endpoint=URL, or database (they stay there)")
	f.DurationVar(&c.ArchiveAfter, "archive-after", time.Hour, "`TIME` that a hand's record stays in the database before it moves to the --archive store")
	f.Var((*syncPolicy)(&c.Sync), "sync", "durability of the Raft logs: sync (fsync each write), or nosync (survives a killed process, but not a power cut)")
	f.StringVar(&c.TimeZone, "time-zone", "", "time `ZONE` in which the days, weeks and months of leaderboards begin, such as Asia/Shanghai (default UTC)")
	f.StringVar(&c.HiddenWords, "hidden-words", "", "blocklist `FILE` for chat and player names, one word per line; reloaded when it changes")
	f.Uint64Var(&c.KeepLog, "keep-log", 0, "number of log entries that each Raft group keeps behind a snapshot, for bench logs (0 = the default)")
	f.Int64Var(&c.MinFree, "min-free", DefaultMinFree, "free `BYTES` on the data directory's file system below which the node accepts no new tables")
	f.IntVar(&c.Unsettled, "unsettled", 0, "backpressure limit: a shard deals no new hands while this many finished hands wait for the database (default 256)")
	f.IntVar(&c.MaxTables, "max-tables", 0, "maximum `NUMBER` of tables in the cluster; the coordinator's leader replicates its value to all replicas (default 100000)")
	f.IntVar(&c.MaxShardTables, "max-shard-tables", 0, "maximum `NUMBER` of tables in a shard that this node leads (default 8192 with one shard per node, otherwise 4096)")
	c.Capacity.AddFullAtFlag(f, "utilization of a node's busiest resource, as a `FRACTION` from 0.1 to 1, from which it takes no new tables")
	f.Float64Var(&c.Capacity.Cores, "cores", 0, "`NUMBER` of CPU cores that a node and its workers really get, such as 1.5, if steal time or a hidden quota makes that less than they can see")
	setting.DescribeDefault(f, "cores", "the CPU affinity or cgroup quota")
	f.BoolVar(&c.Overcommit, "overcommit", false, "start new tables even if no node has headroom for them, instead of letting their players wait; all tables then become slower")
	f.StringVar(&c.Queues, "queues", "", "queues.json `FILE` with the initial queues of a new cluster; change a running cluster's with admin queues")
	f.DurationVar(&c.BotsAfter, "bots-after", 10*time.Second, "time that a player waits in a queue before bots fill the table, in a new cluster without --queues")
	f.StringVar(&c.BotStrength, "bot-strength", "strong", "strength of the bots that play with people: weak, middle or strong")
	f.StringVar(&c.Holds, "holds", holdsConceal, "timing padding after a discard that no player can claim: conceal (timing reveals nothing; hands take about a seventh longer) or short; a queue's \"conceal\" overrides it")
	f.DurationVar(&c.DesertedAfter, "deserted-after", 2*time.Minute, "time with no player connected after which the rest of a table's round is auto-played at once; a queue's \"deserted_after\" overrides it")
	f.DurationVar(&c.WatchDelay, "watch-delay", 3*time.Minute, "delay with which spectators see a table")
	f.IntVar(&c.KeptSignals, "max-kept-signals", relay.DefaultTableBytes, "maximum `BYTES` of kept signals per table, up to 1048576; each seat has an equal share even of a full table")
	f.DurationVar(&c.GiveUpAfter, "give-up-after", defaultGiveUpAfter, "time without a response after which a node is evicted, once its replicas have been rebuilt elsewhere")
	f.DurationVar(&c.StopWait, "stop-wait", DefaultStopWait, "longest time after SIGTERM for which a node keeps serving because a quorum or an object needs it; 0 = none. A second signal ends the wait")
	f.Var((*shrinkAfter)(&c.ShrinkAfter), "shrink-after", "`TIME` for which the players must have needed fewer nodes before the metric teahouse_nodes_wanted falls")
	f.Var(&c.TimeoutMultiplier, "timeout-multiplier", "`FACTOR` from 1 to 10 for the timeouts that detect a failed peer, for slow hosts; failover takes that much longer. Use the same on all nodes and gateways")
	f.StringSliceVar(&c.Disable, "disable", nil, "`FEATURES` to switch off, separated by commas: chat, friends, clips, daily (the daily hand), ladder (the bot ladder), buckets (the S3 API), room-list (the list of open rooms), mahjong, gomoku")
	f.BoolVar(&c.Echo, "echo", false, "serve the bench.echo method, for benchmarks")
	f.StringVar(&c.BotPace, "bot-pace", "human", "thinking time of the bots that play with people: human or none")

	setting.Machine(f, "sync", "keep-log", "min-free", "cores", "stop-wait")
	setting.Cluster(f, setting.Plain, "password-memory", "password-passes", "archive-after", "time-zone", "unsettled", "max-tables", "max-shard-tables",
		"full-at", "overcommit", "bot-strength", "bot-pace", "holds", "deserted-after", "watch-delay", "max-kept-signals", "give-up-after",
		"shrink-after", "timeout-multiplier", "echo")
	setting.Cluster(f, setting.Store, "archive")
	setting.Cluster(f, setting.File, "hidden-words")
	setting.Cluster(f, setting.Unordered, "disable")
	setting.Cluster(f, setting.Uncompared, "keep") // RetentionDiffers reports it
	// Only a new cluster takes its queues from these two.
	setting.Cluster(f, setting.Uncompared|setting.File, "queues")
	setting.Cluster(f, setting.Uncompared, "bots-after")
	setting.ZeroMeans(f, "password-memory", "19")
	setting.ZeroMeans(f, "password-passes", "2")
	for _, name := range []string{"archive-after", "bots-after", "deserted-after", "watch-delay", "give-up-after", "full-at", "max-kept-signals"} {
		setting.ZeroMeans(f, name, f.Lookup(name).DefValue)
	}
	setting.ZeroMeans(f, "time-zone", "UTC")
	setting.ZeroMeans(f, "unsettled", "256")
	setting.ZeroMeans(f, "max-tables", "100000")
}

// syncPolicy is the flag for Config.Sync.
type syncPolicy bool

func (p *syncPolicy) String() string {
	if *p {
		return "sync"
	}
	return "nosync"
}

func (p *syncPolicy) Set(s string) error {
	if s != "sync" && s != "nosync" {
		return fmt.Errorf("%q: want sync or nosync", s)
	}
	*p = s == "sync"
	return nil
}

func (p *syncPolicy) Type() string { return "POLICY" }

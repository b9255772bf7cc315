package host

import (
	"fmt"
	"time"

	"github.com/spf13/pflag"
)

// AddFlags adds a node's command line; parsing it fills c.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	f.StringVar(&c.Certs, "certs", "", "`FOLDER` with the certificate that says which node of which cluster this is: tls.crt, tls.key, ca.crt (required)")
	f.StringVar(&c.Zone, "zone", "", "failure domain, for the spreading of replicas")
	f.IntVar(&c.Expect, "expect", 0, "`NUMBER` of nodes that start a new cluster, the same on all of them; once it has started nobody needs it")
	f.StringVar(&c.LinkListen, "link", "127.0.0.1:0", "`HOST:PORT` to listen on for gateways and other nodes")
	f.BoolVar(&c.InsecurePeers, "insecure-peers", false, "talk to the cluster's other processes in clear text; for measurements on one machine")
	c.Status.Listen = "127.0.0.1:0"
	c.Status.AddFlags(f)
	c.Traces.AddFlags(f)
	f.StringVar(&c.Advertise, "advertise", "", "`HOST` under which the others reach this node: a name or an address, without a port (default: as listened on)")
	c.Registry.AddFlags(f)
	f.StringVar(&c.Database, "db", "", "database: sqlite:FILE, which serves one machine, or file:FILE, mode 0600, with mysql:USER:PASSWORD@tcp(HOST:PORT)/DATABASE in it; no password is taken from the command line (required)")
	f.StringVar(&c.Redis, "redis", "", "`URL` of the Redis for leaderboards and shared login limits: redis://HOST:PORT, redis-sentinel://MASTER@HOST:PORT,HOST:PORT or redis-cluster://HOST:PORT,HOST:PORT; rediss in place of redis selects TLS (default: no leaderboards)")
	f.StringVar(&c.RedisPasswordFile, "redis-password-file", "", "`FILE` with the Redis password, mode 0600")
	c.RedisAccess.AddFlags(f)
	f.StringVar(&c.Data, "data", "", "`FOLDER` of this node alone (required)")
	f.StringVar(&c.TokenKeyFile, "token-key-file", "", "`FILE` with the key that signs session tokens, mode 0600; read again when it changes (required)")
	f.StringToIntVar(&c.Workers, "workers", nil, "`SIZES` of the pools for what blocks, as logins=128,talks=16; who finds his full is told BUSY: tables and logins 64, lookups, boards, talks and objects 32")
	c.AddTableFlags(f)
}

// AddTableFlags adds the flags that have the same values on all nodes of a cluster, so that programs that
// start a whole cluster can offer them too.
func (c *Config) AddTableFlags(f *pflag.FlagSet) {
	c.Sync = true
	c.Pool.AddFlags(f)
	f.IntVar(&c.PasswordCost.MiB, "password-memory", 0, "`MIB` that hashing a password takes (argon2id; default 19); who logs in gets his hash anew")
	f.IntVar(&c.PasswordCost.Passes, "password-passes", 0, "`NUMBER` of passes over them (default 2)")
	f.StringToIntVar(&c.Keep, "keep", nil, "for how many `DAYS` the database keeps what, as chat=30,hands=0 (0 = for good): archives and guests 90, hands, days, deeds, reports, chat-reports and talks 400, chat 90")
	f.StringVar(&c.Archive, "archive", inRing, "`STORE` to which the archives of hands go: ring: or ring:?quota=50GB, the nodes' own disks, three of which have each; folder:DIR, which serves one machine; s3://BUCKET/PREFIX?endpoint=URL; or database, where they stay")
	f.DurationVar(&c.ArchiveAfter, "archive-after", time.Hour, "`TIME` that the archive of a hand stays in the database before")
	f.Var((*syncPolicy)(&c.Sync), "sync", "how the shards' logs are written: sync (each write), or nosync (survives a killed process, not a power cut)")
	f.StringVar(&c.TimeZone, "time-zone", "", "`ZONE` in which leaderboards' days, weeks and months begin, such as Asia/Shanghai (default UTC)")
	f.StringVar(&c.HiddenWords, "hidden-words", "", "`FILE` with words, one a line, that players do not see in what others say; read again when it changes")
	f.Uint64Var(&c.KeepLog, "keep-log", 0, "log entries before a snapshot that each group keeps, for bench logs (0 = the default)")
	f.Int64Var(&c.MinFree, "min-free", DefaultMinFree, "free bytes of the data folder's file system below which a node takes no new tables")
	f.IntVar(&c.Unsettled, "unsettled", 0, "number of finished hands not in the database yet at which a shard deals no more (default 256)")
	f.StringVar(&c.Queues, "queues", "", "queues.json `FILE` with the queues of a new cluster; a running one has its own (admin queues)")
	f.DurationVar(&c.BotsAfter, "bots-after", 10*time.Second, "wait in the queue for people after which bots fill a table, in a new cluster without --queues")
	f.StringVar(&c.BotStrength, "bot-strength", "strong", "how well bots play with people: weak, middle or strong")
	f.StringVar(&c.Holds, "holds", holdsConceal, "how long tables wait when nobody was asked: conceal (so that the time does not tell it; hands take a seventh longer), or short; a queue may have its own \"conceal\"")
	f.DurationVar(&c.DesertedAfter, "deserted-after", 2*time.Minute, "time without any player at a table after which the rest of its round is played at once; a queue may have its own \"deserted_after\"")
	f.DurationVar(&c.WatchDelay, "watch-delay", 3*time.Minute, "how old what happens at a table is when people who only watch it are shown it")
	f.DurationVar(&c.GiveUpAfter, "give-up-after", defaultGiveUpAfter, "time without an answer of a node after which the others replace what it keeps and go on without it, if they are enough")
	f.BoolVar(&c.Echo, "echo", false, "answer the method bench.echo, for measurements")
	f.StringVar(&c.BotPace, "bot-pace", "human", "how long bots take to answer people: human, or none")
}

// OldFlags returns the present names of flags that earlier releases called differently.
func OldFlags() map[string]string {
	return map[string]string{"secret": "certs", "secret-file": "certs", "name": "certs", "raft": "link", "token-key": "token-key-file"}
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

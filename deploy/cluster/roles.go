package cluster

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"os/signal"
	"path/filepath"
	"runtime/pprof"
	"strconv"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"teahouse/gateway/edge"
	"teahouse/gateway/edge/handover"
	"teahouse/gateway/front/certs"
	"teahouse/node/app"
	"teahouse/node/host"
	"teahouse/node/services/backend"
	"teahouse/node/services/login"
	"teahouse/pkg/base/teardown"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/gamepipe"
	"teahouse/pkg/process"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/process/logging"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/store/redisstore"
	"teahouse/registry/connect"
)

const (
	roleDatabase = "database"
	roleRegistry = "registry"
	roleRedis    = "redis"
	roleNode     = "node"
	roleGateway  = "gateway"
	roleReaper   = "reaper"
	roleProbe    = "probe" // reports its games and exits; checks that a binary supports RoleArgument
)

// Subdirectories of the data directory. halts is for tests: a file there, named after a step of a gateway's hot restart
// (edge.Config.Step), holds a signal number. The first process to reach the step gets the signal, or its whole process group
// if the number is negative.
const (
	logsFolder  = "logs"
	haltsFolder = "halts"
)

// maxSpec limits the line that a child reads, in bytes.
const maxSpec = 64 << 10

// roleSpec is a child's configuration, which it reads from its standard input as one line of JSON.
type roleSpec struct {
	Name                      string
	Role                      string
	Data                      string         // the cluster's data directory
	Host                      string         // address to listen on
	Registry                  string         // address of the registry, see connect.Config; for the registry itself: where to listen
	Token                     string         // file with the registry's token, "" = none
	Consul                    bool           // the registry runs Consul
	Listen                    string         // clients' address of a gateway
	Share                     bool           // the gateways share Listen
	Admin                     string         `json:",omitempty"` // a gateway's previous admin address
	State                     string         `json:",omitempty"` // the state file, for a gateway whose dashboard may kill nodes as a demo
	Autoscales                bool           `json:",omitempty"` // the cluster sets its own size, so that dashboard cannot add nodes
	Flags                     []string       // more flags of a gateway
	Drain                     time.Duration  // how long a stopping gateway keeps serving its clients
	Engine                    string         // a gateway's I/O engine: epoll or std
	Trust                     []netip.Prefix // client networks that are exempt from a gateway's limits
	TLS                       string         `json:",omitempty"` // directory with a gateway's certificate for clients
	Expect                    int            // number of nodes that start the cluster; 0 = the node joins one
	Zone                      string         `json:",omitempty"` // a node's failure domain
	Sync                      bool
	KeepLog                   uint64
	Database                  string
	Pool                      gormstore.Pool
	Archive                   string
	After                     time.Duration     // how long hand records stay in the database before they move to Archive
	Keep                      map[string]int    `json:",omitempty"`
	Cost                      login.Cost        // cost of password hashing
	Watch                     time.Duration     `json:",omitempty"` // how far spectators lag behind a table
	KeptSignals               int               `json:",omitempty"`
	Disable                   []string          `json:",omitempty"`
	Hidden                    string            `json:",omitempty"` // blocklist file for chat and player names
	TimeZone                  string            `json:",omitempty"`
	Redis                     string            `json:",omitempty"` // URL of the Redis server
	Password                  string            `json:",omitempty"` // file with the Redis password
	Access                    redisstore.Access `json:",omitzero"`  // TLS and ACL settings for Redis
	RealRedis                 bool              `json:",omitempty"` // run a real Redis server instead of the in-memory one
	Queues                    string            // path of a queues.json
	Bots                      time.Duration     // wait after which bots fill a table
	Strength                  string            // name of the bots' game.Strength
	Pace                      string            // name of the bots' shard.Pace
	Holds                     string            // timing padding for secret prompts: conceal or short
	Deserted                  time.Duration     // how long a table may be without players before its round is played out at once
	Unsettled                 int               // limit on a shard's finished hands that are not in the database yet
	MaxTables, MaxShardTables int
	MatchLimits               host.MatchLimits
	Commit                    host.Commit     `json:",omitzero"`
	GiveUp                    time.Duration   // how long a node may be unreachable before it is evicted
	StopWait                  time.Duration   // as Config.StopWait
	ShrinkAfter               time.Duration   `json:",omitempty"`
	Multiplier                peer.Multiplier `json:",omitempty"`
	Capacity                  host.Capacity   `json:",omitzero"`
	Overcommit                bool            `json:",omitempty"`
	MinFree                   int64           // free disk space, in bytes, below which a node accepts no new tables
	MaxLevel                  uint32          `json:",omitempty"` // highest cluster level that the node can run at; 0 = the build's maximum
	Insecure                  bool            `json:",omitempty"` // no mutual TLS between the processes
	Echo                      bool            // the node answers bench.echo
	Profile                   string          `json:",omitempty"` // directory for a CPU profile
	Reap                      *reapSpec       `json:",omitempty"`
	Log                       logging.Config

	Backend backend.Config `json:",omitzero"`
	Scripts host.Scripts   `json:",omitzero"`

	games   []game.Game // in addition to the built-in games
	rpcs    app.Handlers
	setup   []byte                      // the encoded spec, for a hot restart
	before  *handover.Before            // a gateway's predecessor in a hot restart; nil = none
	follows func(pid int)               // reports the successor's PID to the supervisor
	exit    func(status int, why error) // ends the process, see process.Exit
	hurry   <-chan struct{}             // closed when the whole cluster ends
}

// specs returns the specs of the supervisor's children, in starting order.
func (s *Supervisor) specs() ([]roleSpec, error) {
	var specs []roleSpec
	if s.cfg.Database == MariaDB {
		specs = append(specs, roleSpec{Name: roleDatabase, Role: roleDatabase, Data: s.data})
	}
	if s.cfg.Registry == "" || s.cfg.Registry == Consul {
		address := net.JoinHostPort(s.host(roleRegistry), registryPort)
		if s.cfg.Hosts == nil {
			var err error
			if address, err = s.ports.Free(loopback); err != nil {
				return nil, err
			}
		}
		specs = append(specs, roleSpec{
			Name: roleRegistry, Role: roleRegistry, Data: s.data, Registry: address, Consul: s.cfg.Registry == Consul,
		})
	}
	if s.runsRedis() {
		specs = append(specs, roleSpec{Name: roleRedis, Role: roleRedis, Data: s.data, Redis: s.redis.URL, Password: s.redis.PasswordFile, RealRedis: s.cfg.Redis == Redis})
	}
	for _, n := range s.nodes.Nodes {
		specs = append(specs, s.nodeSpec(n))
	}
	flags := s.cfg.GatewayFlags
	if s.cfg.TimeoutMultiplier > 1 {
		flags = append([]string{"--timeout-multiplier=" + s.cfg.TimeoutMultiplier.String()}, flags...)
	}
	for i := range s.cfg.Gateways {
		specs = append(specs, roleSpec{
			Name: gatewayName(i), Role: roleGateway, Data: s.data, Registry: s.cfg.Registry,
			Listen: s.gatewayAddress(gatewayName(i)), Share: s.cfg.Gateways > 1 && s.cfg.Hosts == nil, Drain: s.cfg.Drain, Engine: s.cfg.Engine, Trust: s.cfg.Trust, TLS: s.tls, Flags: flags,
		})
	}
	for i := range specs {
		if specs[i] = s.complete(specs[i]); specs[i].Role == roleGateway && s.cfg.Hosts == nil { // a gateway on a separate host cannot reach the supervisor
			specs[i].State = s.cfg.State
			specs[i].Autoscales = s.cfg.Autoscale != Range{}
		}
	}
	return specs, nil
}

func (s *Supervisor) nodeSpec(n rosterNode) roleSpec {
	spec := roleSpec{
		Name: n.name(), Role: roleNode, Data: s.data, Registry: s.registry, Zone: n.Zone,
		Expect: s.nodes.expect(n), Sync: s.cfg.Sync, KeepLog: s.cfg.KeepLog, Database: s.dsn(), Redis: s.redis.URL, Password: s.redis.PasswordFile, Access: s.cfg.RedisAccess,
		Holds: s.cfg.Holds, Deserted: s.cfg.DesertedAfter, Watch: s.cfg.WatchDelay, KeptSignals: s.cfg.KeptSignals,
		Queues: s.cfg.Queues, Bots: s.cfg.BotsAfter, Strength: s.cfg.BotStrength, Pace: s.cfg.BotPace,
		MaxTables: s.cfg.MaxTables, MaxShardTables: s.cfg.MaxShardTables, MatchLimits: s.cfg.MatchLimits, Commit: s.cfg.Commit, Overcommit: s.cfg.Overcommit, Capacity: s.cfg.Capacity,
		Backend: s.cfg.Backend, Scripts: s.cfg.Scripts,
		Unsettled: s.cfg.Unsettled, GiveUp: s.cfg.GiveUpAfter, ShrinkAfter: s.cfg.ShrinkAfter, StopWait: s.cfg.StopWait, Multiplier: s.cfg.TimeoutMultiplier, MinFree: s.cfg.MinFree, MaxLevel: s.cfg.MaxLevels[n.name()], Echo: s.cfg.Echo,
		Archive: s.cfg.Archive, After: s.cfg.ArchiveAfter, Pool: s.cfg.Pool, Keep: s.cfg.Keep, Cost: s.cfg.PasswordCost, Hidden: s.cfg.HiddenWords, TimeZone: s.cfg.TimeZone, Disable: s.cfg.Disable,
	}
	if s.cfg.Database == MariaDB { // nodes use the least-privilege account
		spec.Database = spec.account(gormstore.Service)
	}
	return spec
}

// complete fills in the fields that all roles share.
func (s *Supervisor) complete(spec roleSpec) roleSpec {
	if spec.Token = s.cfg.RegistryTokenFile; s.cfg.Registry == "" {
		spec.Token = Keys(s.data).Registry()
	}
	spec.Host, spec.Profile, spec.Insecure, spec.Log = s.host(spec.Name), s.cfg.Profile, s.cfg.InsecurePeers, s.cfg.Log
	if spec.Log.File == "" {
		spec.Log.File = filepath.Join(s.data, logsFolder, spec.Name+".log")
	}
	return spec
}

// nodeName returns the name of the node with index i, which also names its directory.
func nodeName(i int) string { return fmt.Sprintf("%s-%d", roleNode, i+1) }

func gatewayName(i int) string { return fmt.Sprintf("%s-%d", roleGateway, i+1) }

// dsn returns the DSN of the cluster's database.
func (s *Supervisor) dsn() string {
	switch s.cfg.Database {
	case "":
		return "sqlite:" + s.sqliteFile()
	case MariaDB:
		return daemon.MariaDBDSN(filepath.Join(s.data, MariaDB), database)
	}
	return s.cfg.Database
}

const database = "teahouse"

func (s *Supervisor) sqliteFile() string { return filepath.Join(s.data, database+".db") }

// checkDatabase refuses to begin an empty SQLite database beside the cluster's own MariaDB, or any beside a restored one.
func (s *Supervisor) checkDatabase() error {
	_, noSQLite := os.Stat(s.sqliteFile())
	_, noMariaDB := os.Stat(filepath.Join(s.data, MariaDB))
	if s.cfg.Database == "" && noSQLite != nil && noMariaDB == nil {
		return fmt.Errorf("data directory %s holds a MariaDB database; start with --db %s", s.data, MariaDB)
	}
	return s.checkRestoredDatabase()
}

// accounts returns the directory with the DSN files of the cluster's own MariaDB.
func (r roleSpec) accounts() string { return filepath.Join(r.Data, MariaDB, "accounts") }

// account returns the DSN of one of those accounts.
func (r roleSpec) account(role string) string {
	return "file:" + filepath.Join(r.accounts(), role+".dsn")
}

// migrate updates the schema of the cluster's own MariaDB, which a node's account may not do. In an upgrade, only the node has the new
// binary. A database that is down migrates when it starts.
func (r roleSpec) migrate(ctx context.Context, logger *slog.Logger) error {
	if r.Database != r.account(gormstore.Service) {
		return nil
	}
	store, err := gormstore.Open(ctx, gormstore.Config{DSN: r.account(gormstore.Migration), Logger: logger})
	if err == nil {
		err = errors.Join(store.Schema.Migrate(ctx), store.Close())
	}
	if errors.Is(err, gormstore.ErrUnreachable) {
		return nil
	}
	return err
}

func makeAccounts(ctx context.Context, dsn, folder string) error {
	store, err := gormstore.Open(ctx, gormstore.Config{DSN: dsn})
	if err != nil {
		return err
	}
	return errors.Join(store.Schema.CreateAccounts(ctx, "localhost", folder), store.Close())
}

// Main is process.Main for a program that can also run as any process of a local cluster, so that it can be that cluster's
// Config.Executable. The nodes of such a cluster run these games in addition to the built-in ones.
func Main(command func(*process.Process) *cobra.Command, games ...game.Game) {
	MainWith(command, nil, games...)
}

// MainWith is Main for a program that also has custom RPCs.
func MainWith(command func(*process.Process) *cobra.Command, rpcs app.Handlers, games ...game.Game) {
	if len(os.Args) == 2 && os.Args[1] == GamesArgument {
		signal.Ignore(os.Interrupt) // a load test audits after Ctrl-C, and then closes the pipe
		out := os.Stdout
		os.Stdout = os.Stderr // what a game prints must not reach the pipe
		if err := gamepipe.Serve(os.Stdin, out, games); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		os.Exit(0)
	}
	if len(os.Args) != 2 || os.Args[1] != RoleArgument {
		process.Main(command) // if a second Ctrl-C ends it at once, the children end because their pipes close
	}
	if err := process.Run(context.Background(), nil, func(ctx context.Context) error {
		return runRole(ctx, os.Stdin, os.Stdout, rpcs, games)
	}); err != nil {
		os.Exit(1) // the error has been reported to the supervisor
	}
}

// RunRole is the main function of a child: it reads its spec from stdin, serves, writes one line with its
// addresses (or an error) to stdout, and returns when stdin closes.
func RunRole(ctx context.Context, stdin io.Reader, stdout io.Writer, games ...game.Game) error {
	return runRole(ctx, stdin, stdout, nil, games)
}

func runRole(ctx context.Context, stdin io.Reader, stdout io.Writer, rpcs app.Handlers, games []game.Game) error {
	before, err := handover.Inherited()
	if err != nil {
		return err
	}
	var line []byte
	if before != nil {
		line = before.Setup
	} else if line, err = bufio.NewReaderSize(io.LimitReader(stdin, maxSpec), 4096).ReadBytes('\n'); err != nil {
		return fmt.Errorf("only the supervisor can start a role: %w", err)
	}
	var spec roleSpec
	if err := json.Unmarshal(line, &spec); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	hurry := make(chan struct{})
	go func() { // the pipe closes when the supervisor dies or stops the cluster
		io.Copy(io.Discard, stdin)
		close(hurry)
		cancel()
	}()
	say := func(r readiness) { json.NewEncoder(stdout).Encode(r) }
	ctx = gormstore.WithProgress(ctx, func() { say(readiness{Migrating: true}) })
	if spec.Role == roleProbe {
		newest, err := spec.Scripts.GameVersions(context.WithoutCancel(ctx), games, slog.New(slog.DiscardHandler)) // its stdin is closed already
		said := readiness{Games: newest, MaxLevel: versions.Levels().Max}
		if err != nil {
			said.Error = err.Error()
		}
		say(said)
		return nil
	}
	log, err := logging.Open(spec.Log)
	if err != nil {
		say(readiness{Error: err.Error()})
		return err
	}
	defer log.Close()
	logger := log.With("process", spec.Name)
	if spec.Role == roleReaper {
		lock, err := lockFolder(spec.Data) // the next supervisor waits until the reaper has released it
		if err != nil {
			return err
		}
		defer lock.Close()
		say(readiness{})
		<-ctx.Done()
		return reap(*spec.Reap, lock)
	}
	spec.hurry, spec.setup, spec.before, spec.games = hurry, line, before, games
	spec.rpcs = rpcs
	if spec.Scripts.Watch {
		spec.Scripts.Notice = func(text string) { say(readiness{Notice: text}) }
	}
	spec.follows = func(pid int) { say(readiness{PID: pid}) }
	spec.exit = func(status int, why error) { process.Exit(log, status, why) }
	err = spec.serve(ctx, logger, func(addresses map[string]string) { say(readiness{Addresses: addresses}) })
	switch {
	case ctx.Err() != nil && errors.Is(err, ctx.Err()):
		err = nil
	case errors.Is(err, host.ErrRemoved):
		logger.Warn("the node is stopping", "reason", err)
		err = nil
		say(readiness{Left: true})
	case ctx.Err() == nil && err == nil && spec.Role == roleNode: // it stopped without being told to
		say(readiness{Left: true})
	}
	if err != nil {
		logger.Error("ended", "error", err)
		say(readiness{Error: err.Error()})
	}
	return err
}

// serve prepares the process and runs the role until ctx ends.
func (r roleSpec) serve(ctx context.Context, logger *slog.Logger, ready func(map[string]string)) error {
	if r.Role == roleGateway {
		process.SetGatewayMemory()
	} else {
		process.SetMemory()
	}
	process.WatchMemory(ctx, logger)
	lock, err := lockFolder(r.Data)
	if err != nil {
		return err
	}
	defer lock.Close()
	if r.Profile != "" {
		stop, err := profile(filepath.Join(r.Profile, r.Name+".cpu"))
		if err != nil {
			return err
		}
		defer stop()
	}
	// A child that hangs must not outlive its supervisor.
	grace := stopGrace + max(0, r.Drain)
	context.AfterFunc(ctx, func() {
		select {
		case <-r.hurry:
		case <-time.After(r.stopWait()):
		}
		time.AfterFunc(grace, func() { r.exit(1, fmt.Errorf("the process did not exit within %v", grace)) })
	})
	return r.run(ctx, logger, ready)
}

// stopWait is how long the process may wait after a signal until the cluster can spare it.
func (r roleSpec) stopWait() time.Duration {
	if r.Role != roleNode {
		return 0
	}
	return max(0, cmp.Or(r.StopWait, host.DefaultStopWait))
}

// profile writes a CPU profile of this process from now until stop.
func profile(file string) (stop func(), err error) {
	f, err := os.OpenFile(file, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	if err := pprof.StartCPUProfile(f); err != nil {
		f.Close()
		return nil, err
	}
	return func() {
		pprof.StopCPUProfile()
		f.Close()
	}, nil
}

func (r roleSpec) run(ctx context.Context, logger *slog.Logger, ready func(map[string]string)) error {
	keys := Keys(r.Data)
	switch r.Role {
	case roleDatabase:
		db, err := daemon.StartMariaDB(ctx, filepath.Join(r.Data, MariaDB))
		if err != nil {
			return err
		}
		defer db.Stop()
		if err := db.CreateDatabase(ctx, database); err != nil {
			return err
		}
		if err := makeAccounts(ctx, db.DSN(database), r.accounts()); err != nil {
			return err
		}
		ready(map[string]string{"mysql": db.Socket()})
		return awaitServer(ctx, db.Daemon)
	case roleRegistry:
		if r.Consul {
			agent, err := daemon.StartConsul(ctx, filepath.Join(r.Data, Consul), r.Registry)
			if err != nil {
				return err
			}
			defer agent.Stop()
			ready(map[string]string{"registry": agent.Addr()})
			return awaitServer(ctx, agent.Daemon)
		}
		creds, err := peer.Load(keys.Certs(r.Name), logger)
		if err != nil {
			return err
		}
		server, err := connect.Listen(connect.Config{Addr: r.Registry, TokenFile: r.Token, Credentials: creds, Insecure: r.Insecure, Logger: logger})
		if err != nil {
			return err
		}
		return RunRegistry(ctx, server, r.page(), logger, func(a map[string]string) {
			a["registry"] = connect.Scheme + server.Addr()
			ready(a)
		})
	case roleRedis:
		return r.runRedis(ctx, ready)
	case roleNode:
		if err := r.migrate(ctx, logger); err != nil {
			return err
		}
		defer teardown.Async(logger)()
		return host.Run(ctx, host.Config{
			Certs: keys.Certs(r.Name), InsecurePeers: r.Insecure, Expect: r.Expect, Zone: r.Zone, Registry: connect.Config{Addr: r.Registry, TokenFile: r.Token}, Database: r.Database, Pool: r.Pool, Keep: r.Keep, PasswordCost: r.Cost, Redis: r.Redis, RedisPasswordFile: r.Password, RedisAccess: r.Access, Unsettled: r.Unsettled,
			MaxTables: r.MaxTables, MaxShardTables: r.MaxShardTables, MatchLimits: r.MatchLimits, Commit: r.Commit, Overcommit: r.Overcommit, Capacity: r.Capacity,
			Holds: r.Holds, DesertedAfter: r.Deserted, WatchDelay: r.Watch, KeptSignals: r.KeptSignals, GiveUpAfter: r.GiveUp, ShrinkAfter: r.ShrinkAfter, TimeoutMultiplier: r.Multiplier, HiddenWords: r.Hidden, TimeZone: r.TimeZone, Disable: r.Disable,
			Archive: r.Archive, ArchiveAfter: r.After, StopWait: r.stopWait(), Hurry: r.hurry,
			LinkListen: r.at("0"), Data: filepath.Join(r.Data, r.Name), Sync: r.Sync, KeepLog: r.KeepLog, MinFree: r.MinFree, MaxLevel: r.MaxLevel, Queues: r.Queues, BotsAfter: r.Bots, BotStrength: r.Strength, BotPace: r.Pace,
			Backend: r.Backend, RPCs: r.rpcs, Scripts: r.Scripts,
			TokenKeyFile: keys.Token(), Echo: r.Echo, Games: r.games,
			Status: r.page(), Logger: logger, LogFile: r.Log.File, Ready: ready, Exit: r.exit,
		})
	case roleGateway:
		return r.runGateway(ctx, logger, ready)
	}
	return fmt.Errorf("unknown role %q", r.Role)
}

// awaitServer waits until ctx ends, or until the server ends, which is an error.
func awaitServer(ctx context.Context, d *daemon.Daemon) error {
	select {
	case <-ctx.Done():
		return nil
	case <-d.Done():
		return errors.New("the server exited")
	}
}

// runGateway runs a gateway, configured through the gateway program's own flags.
func (r roleSpec) runGateway(ctx context.Context, logger *slog.Logger, ready func(map[string]string)) error {
	keys := Keys(r.Data)
	args := []string{
		"--certs", keys.Certs(r.Name), "--token-public-file", keys.TokenPublic(), fmt.Sprint("--insecure-peers=", r.Insecure),
		"--registry", r.Registry, "--registry-token-file", r.Token,
		"--listen", r.Listen, fmt.Sprint("--reuseport=", r.Share), "--drain", max(0, r.Drain).String(),
		"--admin", r.adminAddress(), "--admin-cert", keys.Certs(operatorName), "--admin-token-file", keys.Operators(),
	}
	for _, network := range r.Trust {
		args = append(args, "--trust", network.String())
	}
	if r.TLS != "" {
		pair := certs.LocalPair(r.TLS)
		args = append(args, "--tls-cert", pair.Cert, "--tls-key", pair.Key, "--tls-tickets", ticketsFile(r.TLS))
		args = append(args, "--tls-only=false") // the local CA is for trials, and most browsers do not trust it
	}
	if r.Engine != "" {
		args = append(args, "--engine", r.Engine)
	}
	var flags edge.Flags
	set := pflag.NewFlagSet(r.Name, pflag.ContinueOnError)
	flags.Add(set)
	process.TranslateSettings(set)
	if err := set.Parse(append(args, r.Flags...)); err != nil {
		return err
	}
	process.WarnOfSettings(set, logger)
	cfg, registry, err := flags.Config(logger)
	if err != nil {
		return err
	}
	defer registry.Close()
	if host, _, err := net.SplitHostPort(cfg.Admin.Listen); err == nil && r.Share && r.Name != gatewayName(0) {
		cfg.Admin.Listen = net.JoinHostPort(host, "0") // an admin port in r.Flags applies only to the first gateway
	}
	if cfg.Admin.Play = playURL(r.Listen); r.State != "" {
		cfg.Admin.Demo = playground{r.State, r.Autoscales}
	}
	page := r.page()
	page.Pprof = cfg.Status.Pprof
	cfg.Status, cfg.Ready, cfg.Hurry, cfg.LogFile = page, ready, r.hurry, r.Log.File
	cfg.Before, cfg.Setup, cfg.Succeeded, cfg.Restart = r.before, r.setup, r.follows, process.Asked(ctx, syscall.SIGUSR2)
	cfg.LogFormat = r.Log.Format
	cfg.Reload = process.Asked(ctx, syscall.SIGHUP)
	cfg.Program = func() string { return program(r.Data) }
	cfg.Step = func(name string) {
		file := filepath.Join(r.Data, haltsFolder, name)
		text, _ := os.ReadFile(file)
		if signal, err := strconv.Atoi(string(text)); err == nil && os.Remove(file) == nil {
			if signal < 0 {
				syscall.Kill(0, syscall.Signal(-signal))
			} else {
				syscall.Kill(os.Getpid(), syscall.Signal(signal))
			}
		}
	}
	return edge.Run(ctx, cfg)
}

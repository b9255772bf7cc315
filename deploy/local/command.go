package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin/cli"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process"
)

// copyNodeFlags copies the node flags into the cluster's configuration, making their paths absolute.
func copyNodeFlags(cfg *cluster.Config, node host.Config) error {
	cfg.Sync, cfg.KeepLog, cfg.MinFree, cfg.Unsettled = node.Sync, node.KeepLog, node.MinFree, node.Unsettled
	cfg.MaxTables, cfg.MaxShardTables, cfg.MatchLimits = node.MaxTables, node.MaxShardTables, node.MatchLimits
	cfg.Commit, cfg.ShrinkAfter = node.Commit, node.ShrinkAfter
	cfg.Backend = node.Backend
	cfg.Scripts = node.Scripts
	for _, file := range []struct {
		of string
		to *string
	}{{node.Queues, &cfg.Queues}, {node.HiddenWords, &cfg.HiddenWords}, {node.Backend.SecretFile, &cfg.Backend.SecretFile}} {
		if file.of == "" {
			continue
		}
		var err error
		if *file.to, err = filepath.Abs(file.of); err != nil { // independent of the nodes' working directory
			return err
		}
	}
	cfg.Archive, cfg.ArchiveAfter = node.Archive, node.ArchiveAfter
	if dir, is := strings.CutPrefix(node.Archive, "folder:"); is {
		dir, err := filepath.Abs(dir)
		if err != nil {
			return err
		}
		cfg.Archive = "folder:" + dir
	}
	if node.StopWait < 0 {
		return fmt.Errorf("--stop-wait %v: must not be negative", node.StopWait)
	}
	cfg.StopWait = cmp.Or(node.StopWait, -1)
	cfg.GiveUpAfter, cfg.TimeZone, cfg.Disable = node.GiveUpAfter, node.TimeZone, node.Disable
	cfg.TimeoutMultiplier, cfg.Overcommit, cfg.Capacity = node.TimeoutMultiplier, node.Overcommit, node.Capacity
	cfg.BotsAfter, cfg.BotStrength, cfg.BotPace = node.BotsAfter, node.BotStrength, node.BotPace
	cfg.Holds, cfg.DesertedAfter, cfg.WatchDelay = node.Holds, node.DesertedAfter, node.WatchDelay
	cfg.KeptSignals = node.KeptSignals
	cfg.Echo, cfg.Pool, cfg.Keep, cfg.PasswordCost = node.Echo, node.Pool, node.Keep, node.PasswordCost
	return nil
}

// command returns the command line; the root command starts the cluster.
func command(p *process.Process) *cobra.Command {
	var cfg cluster.Config
	var node host.Config
	var drain time.Duration
	var author authorFlags
	var helpAll bool
	root := &cobra.Command{
		Use:   "local",
		Short: "Run a Teahouse cluster on this machine",
		Long: `Starts a Teahouse cluster on this machine, with the registry, nodes and gateways as separate processes. The first Ctrl-C
shuts it down gracefully; a second one stops it immediately. Each process logs to its own file under logs in the data
directory, unless --log-file is set.`,
		Example: examples(),
		Args:    process.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if helpAll {
				return cmd.Help()
			}
			if err := copyNodeFlags(&cfg, node); err != nil {
				return err
			}
			cfg.Log, cfg.Scripts.Watch = p.Log, true
			if cmd.Flags().Changed("nodes") && cfg.Nodes < 1 || cfg.Gateways < 1 { // 0 would mean the default
				return fmt.Errorf("%d nodes and %d gateways: want at least one of each", cfg.Nodes, cfg.Gateways)
			}
			if drain < 0 {
				return fmt.Errorf("--drain %v: must not be negative", drain)
			}
			if cfg.Drain = drain; drain == 0 {
				cfg.Drain = -1 // for Config, 0 is its default
			}
			cleanup, err := author.apply(cmd.Context(), &cfg)
			if err != nil {
				return err
			}
			defer cleanup()
			stopPlayground, err := author.startPlayground(cmd.Context(), cfg)
			if err != nil {
				return err
			}
			defer stopPlayground()
			return run(cmd.Context(), cfg)
		},
	}
	stateFile, _ := cluster.StateFile() // on an error it is "", and the commands that need it report the error
	root.PersistentFlags().StringVar(&cfg.State, "state", stateFile, "state file of the cluster")
	flags := root.Flags()
	flags.IntVar(&cfg.Nodes, "nodes", 0, "`NUMBER` of game nodes in a new cluster (default 3, or the number already in --data)")
	flags.Var(&cfg.Autoscale, "autoscale", "start and stop nodes as the players need them, keeping `MIN:MAX` nodes, such as 3:8; see also --shrink-after")
	flags.IntVar(&cfg.Gateways, "gateways", 1, "number of gateways, which share one address")
	flags.StringVar(&cfg.Engine, "engine", "", "`KIND` of gateway I/O engine: epoll (Linux), or std, which uses a goroutine per client (default: epoll where available)")
	flags.DurationVar(&drain, "drain", 2*time.Second, "`TIME` a stopping gateway keeps serving while its clients migrate, at most 15s; 0 = disconnect them immediately")
	flags.StringVar(&cfg.Listen, "listen", "127.0.0.1:7700", "address for clients; if its port is busy, a free one is used")
	flags.StringVar(&cfg.Data, "data", "", "data directory, kept between runs (default: a temporary one)")
	flags.StringVar(&cfg.Registry, "registry", "", "address of a Consul agent, or \"consul\" to run one (default: the embedded registry)")
	flags.StringVar(&cfg.RegistryTokenFile, "registry-token-file", "", "`FILE` with an ACL token of that Consul agent, mode 0600")
	flags.StringVar(&cfg.Database, "db", "", "database: sqlite:FILE, mysql:DSN, or \"mariadb\" to run a server in the data directory (default: SQLite in the data directory)")
	flags.StringVar(&cfg.Redis, "redis", "", "Redis for the leaderboards: a URL as for nodes, \"redis\" to run a server, or \"none\" (default: embedded, in memory)")
	flags.StringVar(&cfg.RedisPasswordFile, "redis-password-file", "", "`FILE` with the password for the --redis URL, mode 0600")
	cfg.RedisAccess.AddFlags(flags)
	node.AddTableFlags(flags)
	addScriptFlag(flags)
	author.add(flags)
	flags.BoolVar(&cfg.TLS, "tls", false, "also accept TLS from clients, with a certificate from a local CA; the output explains how to trust it")
	flags.BoolVar(&cfg.InsecurePeers, "insecure-peers", false, "disable mutual TLS between processes, to measure its cost")
	flags.StringArrayVar(&cfg.GatewayFlags, "gateway-flag", nil, "extra `FLAG` to pass to the gateways, such as --max-conns=20000; repeatable")
	flags.StringVar(&cfg.Executable, "binary", "", "binary `FILE` that the processes run, such as a build with your own game; see deploy/example (default: this binary)")
	flags.BoolVar(&cfg.Respawn, "respawn", false, "restart processes that exit unexpectedly")
	flags.StringVar(&cfg.Profile, "cpuprofile", "", "directory for a CPU profile of each process")
	flags.BoolVar(&helpAll, process.HelpAll, false, "help with a description of every flag")
	state := &cfg.State
	cli.Group(root, "Manage the running cluster", psCommand(state), statusCommand(state), cli.New(own(state)), revokeCommand(state), stopCommand(state))
	cli.Group(root, "Back up and restore", backupCommand(state), restoreCommand())
	cli.Group(root, "Scale and upgrade", addCommand(state), drainCommand(state), scaleCommand(state), upgradeCommand(state))
	cli.Group(root, "Inject faults", killCommand(state), startCommand(state), wipeCommand(state))
	cli.Group(root, "Develop a game", newCommand(), withProjectFlag(testCommand()))
	cli.Group(root, "Deploy on servers", keygenCommand(), certificateCommand(), issuerCommand(), provisionCommand(), readyCommand(), ticketsCommand(), registryCommand(p))
	shareStateFlag(root, state)
	return withProjectFlag(root)
}

func run(ctx context.Context, cfg cluster.Config) error {
	executable, err := os.Executable()
	if err != nil {
		return err
	}
	cfg.Output = os.Stdout
	if cfg.Executable == "" {
		cfg.Executable = executable
	}
	sup, err := cluster.New(cfg)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go endWithGoRun(ctx, cancel)
	return sup.Run(ctx)
}

// endWithGoRun ends the cluster when the go command that started it is killed: `go run` does not forward
// signals (the terminal sends its own to both), so the cluster would keep running.
func endWithGoRun(ctx context.Context, end context.CancelFunc) {
	parent := os.Getppid()
	name, err := os.Readlink("/proc/" + strconv.Itoa(parent) + "/exe")
	if err != nil || filepath.Base(name) != "go" {
		return
	}
	tick := time.NewTicker(500 * time.Millisecond)
	defer tick.Stop()
	for os.Getppid() == parent {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
	end()
}

// running returns the current state of the cluster that stateFile describes.
func running(ctx context.Context, stateFile string) (cluster.State, error) {
	client, err := cluster.Open(stateFile)
	if err != nil {
		return cluster.State{}, err
	}
	return client.State(ctx)
}

func psCommand(state *string) *cobra.Command {
	return &cobra.Command{
		Use: "ps", Short: "List the cluster's processes and its health", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			now, err := running(cmd.Context(), *state)
			if err != nil {
				return err
			}
			if err := now.Print(cmd.OutOrStdout()); err != nil {
				return err
			}
			warnings := append(now.Warnings(cmd.Context()), stoppedGateways(now)...)
			for _, line := range append(warnings, verdict(now.Unhealthy(cmd.Context()), now.Degraded(cmd.Context()), warnings)) {
				if _, err := fmt.Fprintln(cmd.OutOrStdout(), line); err != nil {
					return err
				}
			}
			return nil
		},
	}
}

// stoppedGateways returns a warning for each gateway that does not run.
func stoppedGateways(s cluster.State) (warnings []string) {
	for _, p := range s.Processes {
		if p.Role == peer.RoleGateway && !p.Runs() {
			warnings = append(warnings, p.Name+" is "+p.Absence())
		}
	}
	return warnings
}

// verdict is the last line of ps.
func verdict(unhealthy string, degraded bool, warnings []string) string {
	switch {
	case unhealthy != "":
		return unhealthy
	case degraded:
		return "degraded: every group has a leader, but a store is failing"
	case len(warnings) > 0:
		return "needs attention: every group has a leader, but see the lines above; an ALARM stays until its node restarts"
	}
	return "healthy: every group has a leader, and all replicas are up to date"
}

func killCommand(state *string) *cobra.Command {
	var name string
	cmd := &cobra.Command{
		Use: "kill NAME", Short: "Send a signal to a process, or to all (default: KILL)", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			signal, err := parseSignal(name)
			if err != nil {
				return err
			}
			client, err := cluster.Open(*state)
			if err != nil {
				return err
			}
			return confirm(cmd, client.Kill(cmd.Context(), args[0], signal), signalled(args[0], signal))
		},
	}
	cmd.Flags().StringVar(&name, "signal", "KILL", "KILL, TERM, STOP, CONT, USR2 (hot-restarts a gateway) or a signal number")
	return cmd
}

// confirm prints what a command has done, unless it failed.
func confirm(cmd *cobra.Command, err error, done string) error {
	if err == nil {
		_, err = fmt.Fprintln(cmd.OutOrStdout(), done)
	}
	return err
}

func subject(name string) string {
	if name == cluster.Everything {
		return "all processes"
	}
	return name
}

func signalled(name string, signal syscall.Signal) string {
	switch signal {
	case syscall.SIGKILL:
		return "killed " + subject(name)
	case syscall.SIGTERM:
		return "asked " + subject(name) + " to shut down gracefully"
	case syscall.SIGSTOP:
		return "paused " + subject(name) + "; --signal CONT resumes"
	case syscall.SIGCONT:
		return "resumed " + subject(name)
	}
	return fmt.Sprintf("sent signal %d (%v) to %s", signal, signal, subject(name))
}

func parseSignal(s string) (syscall.Signal, error) {
	switch strings.TrimPrefix(strings.ToUpper(s), "SIG") {
	case "KILL":
		return syscall.SIGKILL, nil
	case "TERM":
		return syscall.SIGTERM, nil
	case "STOP":
		return syscall.SIGSTOP, nil
	case "CONT":
		return syscall.SIGCONT, nil
	case "USR2":
		return syscall.SIGUSR2, nil
	}
	n, err := strconv.Atoi(s)
	if err != nil || n < 1 || n > 64 {
		return 0, fmt.Errorf("--signal %q: want KILL, TERM, STOP, CONT, USR2 or 1 to 64", s)
	}
	return syscall.Signal(n), nil
}

func startCommand(state *string) *cobra.Command {
	return &cobra.Command{
		Use: "start NAME", Short: "Start a stopped process, or all of them", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			client, err := cluster.Open(*state)
			if err != nil {
				return err
			}
			started := make(chan error, 1)
			go func() { started <- client.Start(cmd.Context(), args[0]) }()
			select {
			case err = <-started:
			case <-time.After(explainStartAfter):
				now, _ := client.State(cmd.Context()) // Start reports a supervisor that does not answer
				fmt.Fprint(cmd.ErrOrStderr(), awaitedExits(now, args[0]))
				err = <-started
			}
			return confirm(cmd, err, "started "+subject(args[0]))
		},
	}
}

// explainStartAfter is longer than an ordinary exit takes.
const explainStartAfter = 2 * time.Second

// awaitedExits returns a line for each process that must exit before name can start.
func awaitedExits(s cluster.State, name string) (lines string) {
	for _, p := range s.Processes {
		switch {
		case !p.Ending, name != p.Name && name != cluster.Everything:
		case p.Role == peer.RoleNode:
			lines += fmt.Sprintf("… waiting for %s to exit, which it does once the cluster can spare it: start the nodes that are down, or add one\n", p.Name)
		default:
			lines += fmt.Sprintf("… waiting for %s to exit\n", p.Name)
		}
	}
	return lines
}

func wipeCommand(state *string) *cobra.Command {
	return &cobra.Command{
		Use: "wipe NODE", Short: "Kill a node and delete its data directory, to simulate a lost disk", Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			client, err := cluster.Open(*state)
			if err != nil {
				return err
			}
			return confirm(cmd, client.Wipe(cmd.Context(), args[0]), args[0]+" is down and its data is deleted")
		},
	}
}

func stopCommand(state *string) *cobra.Command {
	return &cobra.Command{
		Use: "stop", Short: "Stop the cluster", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			client, err := cluster.Open(*state)
			if err != nil {
				return err
			}
			return confirm(cmd, client.Stop(cmd.Context()), "the cluster has stopped")
		},
	}
}

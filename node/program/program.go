// Package program is a node's command line, for programs that add their own games:
//
//	func main() { process.Main(program.Command(mygame.New())) }
//
// See deploy/example. Only main packages import it.
package program

import (
	"context"
	"errors"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"teahouse/node/app"
	"teahouse/node/host"
	"teahouse/node/program/drained"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/base/teardown"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/game"
	"teahouse/pkg/process"
	"teahouse/pkg/store/gormstore"
)

// Command returns the node's command, for process.Main. The node runs these games in addition to the built-in ones. All nodes of a
// cluster need the same games.
func Command(games ...game.Game) func(*process.Process) *cobra.Command {
	return CommandWith(nil, games...)
}

// CommandWith is Command for a program that also has custom RPCs.
func CommandWith(rpcs app.Handlers, games ...game.Game) func(*process.Process) *cobra.Command {
	return func(p *process.Process) *cobra.Command {
		cfg := host.Config{RPCs: rpcs, Games: games}
		var async teardown.Options
		var idle bool
		var join *joining
		p.Role = peer.RoleNode
		cmd := &cobra.Command{
			Use:   "node --init --db DATABASE | --join HOST --join-token-file FILE",
			Short: "Run a game node of a Teahouse cluster",
			Long: `Runs a game node of a Teahouse cluster. It hosts tables and replicates them to the other nodes.

The first node starts a cluster with --init, and writes node.token and gateway.token. Every other node joins with --join and
the former, and gets its certificate and the cluster's settings. Alternatively, each node has --certs from "teahouse-local keygen"
and a --registry, and the first --expect nodes bootstrap the cluster together.

The first SIGTERM or SIGINT shuts the node down gracefully, once the cluster can spare it or after --stop-wait; a second one
stops it immediately. SIGHUP reopens the log file and rereads --config.`,
			Example: "  teahouse-node --init --db file:db.dsn\n  teahouse-node --join 10.0.0.1 --join-token-file node.token\n  teahouse-node --config teahouse.yaml --print-config",
			Args:    process.NoArgs,
			PreRunE: func(*cobra.Command, []string) error { return join.applySettings() },
			RunE: func(cmd *cobra.Command, _ []string) error {
				if gormstore.ShowsPassword(cfg.Database) && strings.Contains(strings.Join(os.Args, " "), cfg.Database) {
					return errors.New("--db contains a password, which every user of this machine can read in the process list: put the address in a file " +
						"with mode 0600 and use --db file:FILE")
				}
				process.SetMemory()
				process.WatchMemory(cmd.Context(), p.Logger())
				defer async.Start(p.Logger())()
				cfg.Logger, cfg.LogFile, cfg.Exit = p.Logger(), p.Log.File, p.Exit
				cfg.Ready = func(map[string]string) { p.Notify("READY=1") }
				defer context.AfterFunc(cmd.Context(), func() { p.Notify("STOPPING=1") })()
				if err := join.prepare(cmd.Context()); err != nil || cmd.Context().Err() != nil {
					return err
				}
				err := host.Run(cmd.Context(), cfg)
				left := err == nil || errors.Is(err, host.ErrRemoved)
				if idle && left && cmd.Context().Err() == nil {
					return drained.Idle(cmd.Context(), cfg.Status, p.Logger())
				}
				return err
			},
			// This is for --print-config, which replaces RunE. So it shows where an invalid value comes from before it fails.
			PostRunE: func(*cobra.Command, []string) error { return cfg.Check() },
		}
		cfg.AddFlags(cmd.Flags())
		join = addJoinFlags(&cfg, cmd.Flags())
		async.AddFlags(cmd.Flags())
		cmd.Flags().BoolVar(&idle, "idle-after-drain", false, "after a drain, keep running as live but not ready instead of exiting; for containers that restart whenever they exit")
		setting.Machine(cmd.Flags(), "idle-after-drain")
		process.GroupFlags(cmd, flagGroups...)
		cmd.AddCommand(adminCommand(join), backupCommand(p, join), restoreCommand(p, join), databaseCommand(p), checkMatchesCommand(p, games), checkTablesCommand(p, games))
		return cmd
	}
}

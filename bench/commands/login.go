package commands

import (
	"errors"
	"os"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/load/login"
	"teahouse/bench/report"
	"teahouse/pkg/process"
)

func loginCommand(p *process.Process) *cobra.Command {
	var cfg login.Config
	var file string
	cmd := &cobra.Command{
		Use: "login", Short: "Measure login throughput and a reconnect storm, and their effect on players", Args: cobra.NoArgs,
		Long: `Starts a cluster of three nodes and two gateways. While a swarm plays, it measures guest logins, resumes, binding reads,
registrations and password logins, one after the other.

Last comes a reconnect storm: one gateway is killed and its clients resume through the other, over --transport. The storm's
latencies run from the kill to a client's first answer, and its move latencies cover only players that kept their connection.
It also reports refused dials, broken links to nodes, elections and CPU time per resumed client.`,
		Example: "  teahouse-bench login --storm-only --transport tls",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if cfg.Executable, err = os.Executable(); err != nil {
				return err
			}
			cfg.Logger = p.Logger()
			r, err := login.Run(cmd.Context(), cfg)
			if len(r.Rows) == 0 {
				return err
			}
			return errors.Join(err, r.Print(cmd.OutOrStdout()), report.WriteJSON(file, r))
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&cfg.Players, "players", 200, "number of players in the swarm")
	flags.DurationVar(&cfg.Pace, "pace", 200*time.Millisecond, "mean think time of a swarm player")
	flags.DurationVar(&cfg.Duration, "duration", 10*time.Second, "duration of each login measurement")
	flags.IntVar(&cfg.Workers, "workers", 16, "number of concurrent logins")
	flags.IntVar(&cfg.Clients, "clients", 16_000, "clients on both gateways before the storm, of which about half reconnect; each needs an open file here and in the surviving gateway; 0 = no storm")
	flags.StringVar(&cfg.Transport, "transport", "tcp", "transport of the storm's clients: tcp, tls, ws or wss")
	flags.BoolVar(&cfg.StormOnly, "storm-only", false, "run only the storm")
	flags.StringVar(&cfg.Profile, "cpuprofile", "", "existing `DIR` for a CPU profile of each process that is not killed")
	flags.StringVar(&cfg.Database, "db", "", `"mariadb" starts a MariaDB server (default: SQLite)`)
	flags.StringVar(&cfg.Redis, "redis", "", `"redis" starts a Redis server (default: the embedded one)`)
	flags.StringVar(&file, "json", "", "file for the result as JSON")
	return cmd
}

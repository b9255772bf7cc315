package commands

import (
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/load/idle"
	"teahouse/bench/report"
)

func idleCommand() *cobra.Command {
	var cfg idle.Config
	var file string
	cmd := &cobra.Command{
		Use: "idle", Short: "Measure the gateway's memory and CPU cost per idle client", Args: cobra.NoArgs,
		Long: `For each transport, starts a gateway and logs in idle clients. Reports the gateway's memory per client (live heap and stacks
after garbage collection, and resident memory before it) and the share of one CPU core that all their heartbeats use.`,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if cfg.Duration < 10*time.Second {
				return errors.New("--duration must be at least 10s, the time in which each client has one heartbeat")
			}
			cfg.Began = func(what string) { fmt.Fprintln(os.Stderr, what) }
			if cfg.Executable, err = os.Executable(); err != nil {
				return err
			}
			rows, err := idle.Run(cmd.Context(), cfg)
			if len(rows) > 0 {
				err = errors.Join(err, idle.Print(cmd.OutOrStdout(), rows), report.WriteJSON(file, rows))
			}
			return err
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&cfg.Clients, "clients", 5000, "clients")
	flags.DurationVar(&cfg.Duration, "duration", 30*time.Second, "how long to measure heartbeats; each client sends one every ten seconds")
	flags.StringSliceVar(&cfg.Transports, "transport", []string{"tcp", "tls", "ws", "wss"}, "transports to measure, in order")
	flags.StringArrayVar(&cfg.GatewayFlags, "gateway-flag", nil, "`FLAG` to pass to the gateway, such as --max-conns=20000; repeatable")
	flags.StringVar(&file, "json", "", "write the result to this file as JSON")
	return cmd
}

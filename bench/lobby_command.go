package main

import (
	"context"
	"errors"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/lobby"
	"teahouse/bench/report"
)

func lobbyCommand() *cobra.Command {
	var cfg lobby.Config
	cmd := &cobra.Command{
		Use: "lobby", Short: "Measure the cost of broadcasting lobby chat", Args: cobra.NoArgs,
		Long: `Starts a cluster, fills its lobby with clients and has some of them chat. Reports the delivery latency of a message and its CPU cost
on the gateway and the node, minus the cost of the same clients when idle.`,
	}
	flags := cmd.Flags()
	flags.IntVar(&cfg.Clients, "clients", 5000, "clients in the lobby")
	flags.Float64Var(&cfg.Rate, "rate", 5, "chat messages per second")
	flags.DurationVar(&cfg.Duration, "duration", 20*time.Second, "duration of the chat phase, and of the idle baseline before it")
	crowd(cmd, &cfg, func(ctx context.Context) (printer, bool, error) {
		r, err := lobby.Run(ctx, cfg)
		return r, r.Lines > 0, err
	})
	return cmd
}

func watchCommand() *cobra.Command {
	var cfg lobby.Config
	cmd := &cobra.Command{
		Use: "watch", Short: "Measure the cost of many spectators at one table", Args: cobra.NoArgs,
		Long: `Starts a cluster with an automatically played table and attaches spectators. Reports the CPU cost on the gateway and the node,
compared with the same table with no spectator and with one.`,
	}
	flags := cmd.Flags()
	flags.IntVar(&cfg.Clients, "clients", 5000, "number of spectators")
	flags.IntVar(&cfg.Gateways, "gateways", 1, "number of gateways to spread the spectators over")
	flags.DurationVar(&cfg.Duration, "duration", 15*time.Second, "duration of each phase: no spectator, one, and all")
	crowd(cmd, &cfg, func(ctx context.Context) (printer, bool, error) {
		r, err := lobby.Watch(ctx, cfg)
		return r, r.Items > 0, err
	})
	return cmd
}

// printer is a result that prints itself as text.
type printer interface{ Print(io.Writer) error }

// crowd sets up a command that measures on its own cluster. If measure reports data, the result is printed even after an error.
func crowd(cmd *cobra.Command, cfg *lobby.Config, measure func(context.Context) (_ printer, something bool, _ error)) {
	flags := cmd.Flags()
	flags.StringArrayVar(&cfg.GatewayFlags, "gateway-flag", nil, "`FLAG` to pass to the gateway, such as --max-conns=20000; repeatable")
	file := flags.String("json", "", "write the result to this file as JSON")
	cmd.RunE = func(cmd *cobra.Command, _ []string) (err error) {
		if cfg.Executable, err = os.Executable(); err != nil {
			return err
		}
		r, something, err := measure(cmd.Context())
		if something {
			err = errors.Join(err, r.Print(cmd.OutOrStdout()), report.WriteJSON(*file, r))
		}
		return err
	}
}

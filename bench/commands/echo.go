package commands

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/harness/target"
	"teahouse/bench/load/echo"
	"teahouse/bench/report"
	"teahouse/pkg/base/invocation"
)

func echoCommand() *cobra.Command {
	var cfg echo.Config
	var load echo.Load
	var at target.Target
	var file string
	cmd := &cobra.Command{
		Use: "echo", Short: "Measure round-trip latency through a gateway or TCP proxy", Args: cobra.NoArgs,
		Long: `Sends messages through a gateway to a node and back, one at a time per connection, and reports their latency.
The nodes must run with --echo. With --plain, sends length-prefixed frames instead, through any TCP proxy
to "bench echo-server" or another echo server.`,
		Example: "  " + invocation.Local() + " --echo\n  bench echo --connections 1000 --rate 10000\n  bench echo --plain --addr 127.0.0.1:9000",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if cfg.Plain && !cmd.Flags().Changed("addr") {
				return errors.New("--plain requires --addr HOST:PORT, the address of an echo server or of a proxy in front of one")
			}
			if err := at.Check("echo"); err != nil {
				return err
			}
			if cfg.Addr, _, err = at.Find(); err != nil {
				return err
			}
			crowd, err := echo.Open(cmd.Context(), cfg)
			if err != nil {
				return err
			}
			defer crowd.Close()
			r, err := crowd.Run(cmd.Context(), load)
			if err != nil {
				return err
			}
			return errors.Join(r.Print(cmd.OutOrStdout()), report.WriteJSON(file, r), checkEchoes(r.RoundTrips, r.Unanswered))
		},
	}
	flags := cmd.Flags()
	targetFlags(cmd, &at.State, &at.Addr, &at.Status, &at.StatusToken)
	fromFlag(cmd, &cfg.From)
	flags.BoolVar(&cfg.Plain, "plain", false, "connect to a plain echo server at --addr instead of a gateway")
	flags.IntVar(&cfg.Connections, "connections", 100, "number of connections, each with one message in flight")
	flags.IntVar(&cfg.Payload, "payload", 64, "message size in `BYTES`")
	flags.DurationVar(&load.Duration, "duration", 10*time.Second, "how long to measure")
	flags.DurationVar(&load.Warmup, "warmup", time.Second, "unmeasured warm-up before the measurement")
	flags.Float64Var(&load.Rate, "rate", 0, "total messages per second (open loop; latency counts from the scheduled send time); 0 = closed loop")
	flags.StringVar(&file, "json", "", "write the result to this file as JSON")
	return cmd
}

// checkEchoes fails a run that has lost a message, or has measured none.
func checkEchoes(roundTrips, unanswered int) error {
	switch {
	case unanswered > 0:
		return fmt.Errorf("%d messages were not echoed", unanswered)
	case roundTrips == 0:
		return errors.New("no message was echoed in the measured time; raise --rate, or measure for longer")
	}
	return nil
}

func echoServerCommand() *cobra.Command {
	return listening("echo-server", "Run a TCP echo server as the backend for a proxy benchmark", false, func(ctx context.Context, ln net.Listener, _ string) error {
		return echo.Serve(ctx, ln)
	})
}

// relayCommand is the baseline proxy that bench edge starts.
func relayCommand() *cobra.Command {
	return listening("relay", "Run a minimal TCP proxy (io.Copy) as a baseline", true, echo.Relay)
}

func listening(name, short string, onward bool, serve func(ctx context.Context, ln net.Listener, to string) error) *cobra.Command {
	var listen, to string
	cmd := &cobra.Command{
		Use: name, Short: short, Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			ln, err := new(net.ListenConfig).Listen(cmd.Context(), "tcp", listen)
			if err != nil {
				return err
			}
			fmt.Fprintln(cmd.OutOrStdout(), "listening on", ln.Addr())
			return serve(cmd.Context(), ln, to)
		},
	}
	cmd.Flags().StringVar(&listen, "listen", "127.0.0.1:0", "`HOST:PORT` to listen on")
	if onward {
		cmd.Hidden = true
		cmd.Flags().StringVar(&to, "to", "", "`HOST:PORT` to forward to")
	}
	return cmd
}

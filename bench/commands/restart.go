package commands

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/chaos/restart"
	"teahouse/bench/report"
	"teahouse/pkg/base/invocation"
)

func restartCommand() *cobra.Command {
	cfg := restart.Config{Gateway: "gateway-1"}
	var file string
	cmd := &cobra.Command{
		Use: "restart", Short: "Measure the effect of a gateway hot restart on its clients", Args: cobra.NoArgs,
		Long: `Connects clients to a gateway on this machine, half of them over WebSocket, and hot-restarts the gateway (SIGUSR2) while they exchange
messages. At any time, a third of the clients have sent part of a message. The command fails if a connection closes or a message
is lost or duplicated. The nodes must run with --echo.`,
		Example: "  " + invocation.Local() + " --echo\n  bench restart --connections 15000 --times 10",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if cfg.Connections < 2 || cfg.Times < 1 {
				return errors.New("--connections must be at least 2 and --times at least 1")
			}
			if cfg.Rate == 0 {
				cfg.Rate = float64(cfg.Connections) / 6 // the gateway requires a partial message to be completed within 10 s
			}
			cfg.Say = func(format string, args ...any) { fmt.Fprintf(cmd.ErrOrStderr(), format+"\n", args...) }
			r, err := restart.Run(cmd.Context(), cfg)
			if err != nil {
				return err
			}
			return errors.Join(r.Print(cmd.OutOrStdout()), report.WriteJSON(file, r), checkEchoes(r.RoundTrips, r.Unanswered))
		},
	}
	flags := cmd.Flags()
	stateFlag(cmd, &cfg.State)
	flags.IntVar(&cfg.Connections, "connections", 1000, "number of clients; the open-file limits of this process and of the gateway must allow it")
	flags.Float64Var(&cfg.Rate, "rate", 0, "total messages per second (default: one per client every 6 s)")
	flags.IntVar(&cfg.Times, "times", 1, "number of consecutive restarts")
	flags.DurationVar(&cfg.Quiet, "quiet", 5*time.Second, "duration of the baseline before the first restart")
	flags.StringVar(&file, "json", "", "write the result to this file as JSON")
	return cmd
}

package commands

import (
	"errors"

	"github.com/spf13/cobra"

	"teahouse/bench/chaos/siege"
	"teahouse/bench/report"
	"teahouse/pkg/process"
)

func attackCommand(p *process.Process) *cobra.Command {
	var cfg siege.Config
	var file string
	cmd := &cobra.Command{
		Use: "attack", Short: "Test a local cluster's defenses against hostile clients", Args: cobra.NoArgs,
		Long: `Sends hostile traffic to the client, peer, registry and status ports while honest players play. Each attack must be rejected
as its row in the result table specifies and must leave the listed state unchanged. Honest players must not lose a connection or a move.
Only this machine can be targeted. Traffic comes from 127.1.0.0/16, which the gateways must not trust.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg.Logger = p.Logger()
			r, err := siege.Run(cmd.Context(), cfg)
			if err != nil {
				return err
			}
			if err := errors.Join(r.Print(cmd.OutOrStdout()), report.WriteJSON(file, r)); err != nil {
				return err
			}
			if len(r.Broken()) > 0 {
				return errors.New("an attack was not rejected as expected, or affected honest players; see the report above")
			}
			return nil
		},
	}
	flags := cmd.Flags()
	targetFlags(cmd, &cfg.State, &cfg.Addr, &cfg.Status, &cfg.StatusToken)
	flags.IntVar(&cfg.Players, "players", 40, "number of honest players")
	flags.IntVar(&cfg.Size, "size", 50, "concurrent connections per attack")
	flags.DurationVar(&cfg.Calm, "calm", 0, "duration of the baseline without attacks (default 10s)")
	flags.DurationVar(&cfg.Least, "duration", 0, "minimum duration of each attack (default 5s)")
	flags.DurationVar(&cfg.Patience, "patience", 0, "timeout for the expected response to an attack (default 1m0s)")
	flags.StringSliceVar(&cfg.Only, "only", nil, "`NAMES` of attacks, such as client/guests,inner/forgers (default: all)")
	flags.StringVar(&file, "json", "", "write the result to this file as JSON")
	return cmd
}

package commands

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"teahouse/bench/games/bots"
	"teahouse/bench/harness/target"
	"teahouse/bench/report"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
)

func botsCommand() *cobra.Command {
	var cfg bots.Config
	var on target.Target
	var deals int
	var rules, file string
	cmd := &cobra.Command{
		Use: "bots", Short: "Compare two bots over duplicate deals", Args: cobra.NoArgs,
		Long: "Plays each deal in all six seatings that give each bot two seats, and reports the mean score difference\n" +
			"with its 95 % confidence interval. Bots: random, weak, middle, strong.\n\n" +
			"With --ladder, the bots log in to a running cluster and play on its ladder, where a strong bot plays the same\n" +
			"deals. The command shows their rank among the bots of that cluster's players, then removes them.",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if cmd.Flags().Changed("ladder") || cmd.Flags().Changed("addr") || cmd.Flags().Changed("state") {
				l, err := climb(cmd.Context(), on, deals, cfg)
				if l == nil {
					return err
				}
				return errors.Join(err, l.Print(cmd.OutOrStdout()), report.WriteJSON(file, l))
			}
			if cfg.Rules, err = mahjong.ParseRules([]byte(rules)); err != nil {
				return err
			}
			r, err := bots.Run(cmd.Context(), cfg)
			if err != nil {
				return err
			}
			return errors.Join(r.Print(cmd.OutOrStdout()), report.WriteJSON(file, r))
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&cfg.A, "a", "strong", "first bot")
	flags.StringVar(&cfg.B, "b", "middle", "second bot")
	flags.IntVar(&cfg.Hands, "hands", 10_000, "hands to play, rounded up to whole deals of six")
	flags.StringVar(&rules, "rules", "", "JSON options that override the default rule set")
	flags.Uint64Var(&cfg.Seed, "seed", 1, "random seed for the deals")
	flags.IntVar(&cfg.Workers, "workers", 0, "hands played concurrently (default: one per CPU)")
	flags.StringVar(&file, "json", "", "write the report to this file as JSON")
	flags.IntVar(&deals, "ladder", 0, "number of `DEALS` each bot plays on a running cluster's ladder, about one per second; 50 are needed for a rank")
	stateFlag(cmd, &on.State)
	flags.StringVar(&on.Addr, "addr", "", "gateway addresses, as for bench swarm; replaces the state file")
	for _, local := range []string{"hands", "rules", "seed", "workers"} {
		cmd.MarkFlagsMutuallyExclusive("ladder", local)
	}
	return cmd
}

func climb(ctx context.Context, on target.Target, deals int, cfg bots.Config) (*bots.Ladder, error) {
	if deals < 1 {
		return nil, errors.New("bots play on a cluster only through its ladder: set the number of deals, such as --ladder 50")
	}
	if on.Addr != "" {
		on.State = ""
	}
	if err := on.Check("bots"); err != nil {
		return nil, err
	}
	addr, _, err := on.Find()
	a, errA := game.ParseStrength(cfg.A)
	b, errB := game.ParseStrength(cfg.B)
	if err := errors.Join(err, errA, errB); err != nil {
		return nil, err
	}
	return bots.Climb(ctx, addr, deals, a, b)
}

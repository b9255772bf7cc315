package main

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/match"
)

func matchCommand() *cobra.Command {
	var rush match.RushConfig
	var spread match.SpreadConfig
	var within time.Duration
	cmd := &cobra.Command{
		Use: "match", Short: "Measure matchmaking quality and throughput", Args: cobra.NoArgs,
		Long: `Reports the rating spread at a table and the players' wait times at several arrival rates, in simulated time.
Then submits --tickets tickets at once to three in-process coordinator replicas and stops the leader halfway.
No ticket may be lost or seated at two tables.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			out := cmd.OutOrStdout()
			if err := match.PrintSpread(out, match.Spread(spread)); err != nil || rush.Tickets == 0 {
				return err
			}
			fmt.Fprintln(out)
			ctx, cancel := context.WithTimeout(cmd.Context(), within)
			defer cancel()
			sum, err := match.Rush(ctx, rush)
			if err != nil {
				return err
			}
			if err := sum.Print(out); err != nil {
				return err
			}
			if !sum.Held() {
				return errBroken
			}
			return nil
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&rush.Tickets, "tickets", 100_000, "tickets submitted at once; 0 = none")
	flags.BoolVar(&rush.Kill, "kill", true, "stop the leader halfway through")
	flags.DurationVar(&within, "within", 10*time.Minute, "timeout for matching all --tickets")
	flags.DurationVar(&spread.Lasts, "lasts", time.Hour, "how long players keep arriving, in simulated time")
	flags.Float64Var(&spread.Parties, "parties", 0.2, "fraction of tickets that are parties of two")
	flags.Uint64Var(&spread.Seed, "seed", 1, "random seed for arrivals")
	return cmd
}

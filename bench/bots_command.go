package main

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"teahouse/bench/bots"
	"teahouse/bench/report"
	"teahouse/bench/target"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
)

func botsCommand() *cobra.Command {
	var cfg bots.Config
	var on target.Target
	var deals int
	var rules, file string
	cmd := &cobra.Command{
		Use: "bots", Short: "Let two players made of code play duplicate deals against each other", Args: cobra.NoArgs,
		Long: "Plays each deal in all six ways to give two seats to each player, and reports the mean difference of\n" +
			"their scores with its 95 % confidence interval. Players: random, weak, middle, strong.\n\n" +
			"With --ladder they log in to a running cluster as bots instead, and play on its ladder, where a strong bot plays\n" +
			"each of their deals too. It shows how they stand among the bots of its players, and takes them away again.",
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
			if err := r.Print(cmd.OutOrStdout()); err != nil {
				return err
			}
			return report.WriteJSON(file, r)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&cfg.A, "a", "strong", "one player")
	flags.StringVar(&cfg.B, "b", "middle", "the other")
	flags.IntVar(&cfg.Hands, "hands", 10_000, "hands to play, rounded up to whole deals of six")
	flags.StringVar(&rules, "rules", "", "options on top of the default rule set, JSON")
	flags.Uint64Var(&cfg.Seed, "seed", 1, "of the deals")
	flags.IntVar(&cfg.Workers, "workers", 0, "hands played at the same time (default: one for each CPU)")
	flags.StringVar(&file, "json", "", "file for the report as JSON")
	flags.IntVar(&deals, "ladder", 0, "`DEALS` that each plays on the ladder of a running cluster, about one a second; 50 give a place")
	stateFlag(cmd, &on.State)
	flags.StringVar(&on.Addr, "addr", "", "gateways of any cluster, as for swarm, in place of the state file")
	for _, local := range []string{"hands", "rules", "seed", "workers"} {
		cmd.MarkFlagsMutuallyExclusive("ladder", local)
	}
	return cmd
}

func climb(ctx context.Context, on target.Target, deals int, cfg bots.Config) (*bots.Ladder, error) {
	if deals < 1 {
		return nil, errors.New("on a cluster they play its ladder: say how many deals, as --ladder 50")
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

package main

import (
	"errors"

	"github.com/spf13/cobra"

	"teahouse/node/host"
)

func testCommand() *cobra.Command {
	var scripts host.Scripts
	var cfg host.ScriptTest
	var queues string
	cmd := &cobra.Command{
		Use:   "test --game COMMAND",
		Short: "Test a JavaScript or Python game without a cluster",
		Long: "Replays the saved cases, then plays hands at the smallest, a middle and the largest table, with random moves, a round of several hands, every ending, and at open tables arrivals and departures. " +
			"It fails on a case that ends differently, an exception, a warning of the library, a listed move that is rejected, an inventory change that does not fit, an exceeded limit or a hand that does not end.",
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if len(scripts.Commands) == 0 {
				return errors.New(`--game is required, such as --game "node quiz.js"; in a project, use --project DIR`)
			}
			if err := scripts.Check(); err != nil {
				return err
			}
			if queues != "" { // first, so that no failure follows a game's "ok"
				if err := scripts.CheckQueues(cmd.Context(), queues); err != nil {
					return err
				}
			}
			return scripts.Test(cmd.Context(), cfg, cmd.OutOrStdout())
		},
	}
	f := cmd.Flags()
	scripts.AddFlags(f)
	f.IntVar(&cfg.Hands, "hands", 12, "`NUMBER` of hands for each table size, at least 4")
	f.Uint64Var(&cfg.Seed, "seed", 1, "`NUMBER` from which the choice of moves and the game's random numbers follow")
	f.StringVar(&cfg.Rules, "rules", "", "`JSON` object of options for every hand (default: the defaults and random values in turn)")
	f.StringVar(&cfg.Data, "setup-data", "", "`JSON` for table.data")
	f.StringArrayVar(&cfg.SeatData, "seat-data", nil, "`JSON` for the data of a player; repeat it to give the seats different values in turn")
	f.StringArrayVar(&cfg.Moves, "move", nil, "`JSON` of a move to try where the game lists none and has no bot; repeatable")
	f.StringArrayVar(&cfg.Inventories, "inventory", nil, "`JSON` of a player's inventory; repeat it to give the seats different ones in turn (default: the initial one)")
	f.StringArrayVar(&cfg.Requests, "request", nil, "`JSON` of a player's request, which changes each inventory before the hands; repeatable")
	f.StringVar(&cfg.Cases, "cases", "", "`DIR` with the cases that the playground has saved, which are replayed first (default: testdata, if it exists)")
	f.StringVar(&queues, "queues", "", "queues.json `FILE` to check, as a cluster with these games would at its start")
	return cmd
}

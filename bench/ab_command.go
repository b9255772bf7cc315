package main

import (
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/ab"
)

func abCommand() *cobra.Command {
	var cfg ab.Config
	var file string
	cmd := &cobra.Command{
		Use: "ab", Short: "Compare the cost of a move between two revisions", Args: cobra.NoArgs,
		Long: "Builds deploy/local and bench from two checkouts and runs each swarm against a fresh cluster of the same revision,\n" +
			"in the order A B B A …. Reports the cost of a move: the median, minimum and maximum of each side, and the ratio B/A\n" +
			"of consecutive runs. Compare a checkout with itself to see the noise level.\n" +
			"Cluster data is stored in TMPDIR, so the cost of fsync is that of its file system.",
		Example: "  git worktree add ../before HEAD~1\n  bench ab --a ../before --b . --players 200,1000 --pairs 5",
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg.Began = func(what string) { fmt.Fprintln(os.Stderr, what) }
			r, err := ab.New(cfg)
			if err != nil {
				return err
			}
			result, err := r.Run(cmd.Context())
			return showRuns(cmd, result, len(result.Runs), file, err)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&cfg.A, "a", "", "directory of checkout A")
	flags.StringVar(&cfg.B, "b", "", "directory of checkout B")
	cmd.MarkFlagRequired("a")
	cmd.MarkFlagRequired("b")
	flags.IntSliceVar(&cfg.Players, "players", []int{200}, "number of players, or a comma-separated list of numbers")
	flags.IntVar(&cfg.Pairs, "pairs", 5, "pairs of runs for each number of players")
	flags.DurationVar(&cfg.Duration, "duration", 10*time.Second, "duration of each run")
	flags.DurationVar(&cfg.Warmup, "warmup", 3*time.Second, "unmeasured warm-up on the same cluster before each run; 0 = none")
	flags.DurationVar(&cfg.Pace, "pace", 200*time.Millisecond, "mean think time, exponentially distributed; 0 = no delay")
	flags.IntVar(&cfg.Nodes, "nodes", 3, "nodes in each cluster")
	flags.StringVar(&cfg.Sync, "sync", "sync", "Raft log sync policy: sync or nosync")
	flags.StringVar(&file, "json", "", "write the result and every run to this file as JSON")
	return cmd
}

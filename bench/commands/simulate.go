package commands

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"runtime"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/chaos/simulate"
)

func simulateCommand() *cobra.Command {
	var seed, seeds uint64
	var workers int
	var trace, landmarks bool
	cmd := &cobra.Command{
		Use: "simulate", Short: "Run a deterministic in-memory cluster simulation with seeded faults", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			out := cmd.OutOrStdout()
			began := time.Now()
			var to io.Writer
			if trace {
				to, workers = out, 1
			}
			const maxFailed = 10
			sum, err := simulate.RunMany(cmd.Context(), seed, seeds, workers, maxFailed, to)
			for _, r := range sum.Failed {
				fmt.Fprintf(out, "seed %d: %s\n  %s\n", r.Seed, r.Violation, r.Command())
			}
			if landmarks {
				for _, name := range slices.Sorted(maps.Keys(sum.Landmarks)) {
					fmt.Fprintf(out, "%8d  %s\n", sum.Landmarks[name], name)
				}
			}
			fmt.Fprintf(out, "%d seeds in %v: %d steps, %v of cluster time, %d moves acknowledged, %d hands settled; %d failed\n",
				sum.Runs, time.Since(began).Round(time.Millisecond), sum.Steps, sum.Time.Round(time.Second), sum.Moves, sum.Hands, len(sum.Failed))
			switch {
			case err == nil && len(sum.Failed) > 0:
				return errBroken
			case err == nil && sum.Runs == 0:
				return errors.New("no seed was run")
			}
			return err
		},
	}
	flags := cmd.Flags()
	flags.Uint64Var(&seed, "seed", 1, "first seed; the same seed always produces the same run")
	flags.Uint64Var(&seeds, "seeds", 1, "number of consecutive seeds to run")
	flags.IntVar(&workers, "workers", runtime.GOMAXPROCS(0), "concurrent runs")
	flags.BoolVar(&trace, "trace", false, "print every event")
	flags.BoolVar(&landmarks, "landmarks", false, "print how often each rare state was reached")
	return cmd
}

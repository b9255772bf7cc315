package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/fresh"
	"teahouse/bench/report"
	"teahouse/bench/scale"
	"teahouse/deploy/cluster"
	"teahouse/pkg/process"
)

func scaleCommand(p *process.Process) *cobra.Command {
	var cfg scale.Config
	var kill, file string
	cmd := &cobra.Command{
		Use: "scale", Short: "Add and drain nodes while players play", Args: cobra.NoArgs,
		Long: `Brings a cluster to one size after the other while players play, and says how long that takes, what they notice of it, and what a move
costs at each size. After each step nothing is changed for as long as it took: what they notice then stands beside it.

Without --state it starts a cluster of its own, on free ports of 127.0.0.1, and ends it; if a promise was broken, its data and logs are kept.`,
		Example: "  bench scale --plan 1,3,5,3,1\n  bench scale --plan 3,6 --for 30m --kill",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			cfg.Logger, cfg.Kill = p.Logger(), scale.Victim(kill)
			if cfg.Calm == 0 {
				cfg.Calm = -1 // for Config, 0 is its default
			}
			out := cmd.OutOrStdout()
			cfg.Report = func(s scale.Step) { fmt.Fprintln(out, s) }
			if err := cfg.Check(); err != nil {
				return err
			}
			if cfg.State == "" {
				end, failed := ownCluster(cmd.Context(), &cfg)
				if failed != nil {
					return failed
				}
				defer func() { err = end(err) }() // that which is returned
			}
			s, err := scale.New(cfg)
			if err != nil {
				return err
			}
			ctx, release := interrupts(cmd.Context(), s.Stop)
			defer release()
			fmt.Fprintln(out, scale.Header)
			r, err := s.Run(ctx)
			if len(r.Steps) > 0 {
				err = errors.Join(err, r.Print(out), report.WriteJSON(file, r))
			}
			switch {
			case err != nil:
			case r.Swarm.Disconnects > 0:
				err = fmt.Errorf("%d connections were lost; the audit: %v", r.Swarm.Disconnects, r.Swarm.Audit)
			case !r.Held():
				err = errBroken
			}
			return err
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&cfg.State, "state", "", "state `FILE` of a cluster that runs (default: one of its own)")
	flags.IntSliceVar(&cfg.Plan, "plan", []int{1, 3, 5, 3, 1}, "numbers of nodes, one after the other; the same again puts a new one into the place of the oldest")
	flags.DurationVar(&cfg.For, "for", 0, "after the plan, go on with random numbers between its least and its most for so long")
	flags.StringVar(&kill, "kill", "", "kill a node during each step and start it again: any, mover (that comes or leaves) or coordinator (that leads it)")
	flags.Lookup("kill").NoOptDefVal = string(scale.Any)
	flags.IntVar(&cfg.Players, "players", 120, "players")
	flags.DurationVar(&cfg.Pace, "pace", 200*time.Millisecond, "mean thinking time, exponential; 0 = at once")
	flags.DurationVar(&cfg.Calm, "calm", 10*time.Second, "least time without a change after each step; running tables do not move, so theirs are even only after a hand's time; 0 = none")
	flags.Uint64Var(&cfg.Seed, "seed", 1, "of numbers, victims and thinking times")
	flags.StringVar(&file, "json", "", "file for the result as JSON")
	return cmd
}

// ownCluster starts one of the plan's first size. end ends it, and keeps its folder if there was an error, which it returns.
func ownCluster(ctx context.Context, cfg *scale.Config) (end func(error) error, err error) {
	executable, err := os.Executable()
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "teahouse-scale-")
	if err != nil {
		return nil, err
	}
	c, err := fresh.Start(ctx, dir, cluster.Config{Executable: executable, Nodes: cfg.Plan[0]})
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(dir))
	}
	cfg.State = c.File
	return func(failed error) error {
		failed = errors.Join(failed, c.Stop())
		if failed != nil {
			return fmt.Errorf("%w (data and logs: %s)", failed, filepath.Join(dir, "data"))
		}
		return os.RemoveAll(dir)
	}, nil
}

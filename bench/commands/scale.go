package commands

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/harness/fresh"
	"teahouse/bench/load/scale"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/process"
)

func scaleCommand(p *process.Process) *cobra.Command {
	var cfg scale.Config
	var kill, file, queues string
	cmd := &cobra.Command{
		Use: "scale", Short: "Add and drain nodes under load", Args: cobra.NoArgs,
		Long: `Resizes a cluster step by step under load. Reports how long each step takes, its effect on players, and the cost of a move at
each size. Each step is followed by an equally long quiet period, which serves as the baseline.

With --players-per-node, the load grows with the cluster instead. Each size (default 3, 6 and 9) is measured for --calm with its
own audited swarm, and the report compares the busiest node's CPU time, fsyncs and bytes between sizes.

Without --state, the command starts and stops its own cluster on free ports of 127.0.0.1. If a check fails, its data and logs are kept.`,
		Example: "  bench scale --plan 1,3,5,3,1\n  bench scale --plan 3,6 --for 30m --kill\n  bench scale --players-per-node 100",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			cfg.Logger, cfg.Kill = p.Logger(), scale.Victim(kill)
			if cfg.Calm == 0 {
				cfg.Calm = -1 // in Config, 0 selects the default
			}
			if cfg.PlayersPerNode > 0 && !cmd.Flags().Changed("plan") {
				cfg.Plan = []int{3, 6, 9}
			}
			out := cmd.OutOrStdout()
			cfg.Report = func(s scale.Step) { fmt.Fprintln(out, s) }
			if err := cfg.Check(); err != nil {
				return err
			}
			if cfg.State == "" {
				end, failed := ownCluster(cmd.Context(), &cfg, queues)
				if failed != nil {
					return failed
				}
				defer func() { err = end(err) }() // end needs the command's final error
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
				err = fmt.Errorf("%d connections were lost; audit: %v", r.Swarm.Disconnects, r.Swarm.Audit)
			case !r.Swarm.Audit.Clean():
				err = errBroken
			default:
				err = r.Unchecked(cfg.Kill)
			}
			return err
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&cfg.State, "state", "", "state `FILE` of a running cluster (default: start a temporary cluster)")
	flags.IntSliceVar(&cfg.Plan, "plan", []int{1, 3, 5, 3, 1}, "sequence of cluster sizes; repeating a size replaces the oldest node")
	flags.DurationVar(&cfg.For, "for", 0, "after the plan, continue for this long with random sizes between its minimum and maximum")
	flags.StringVar(&kill, "kill", "", "kill and restart a node during each step: any, mover (the joining or leaving node) or coordinator (its leader)")
	flags.Lookup("kill").NoOptDefVal = string(scale.Any)
	flags.IntVar(&cfg.Players, "players", 120, "players")
	flags.IntVar(&cfg.PlayersPerNode, "players-per-node", 0, "hold the load per node constant at this many players, in place of --players")
	cmd.MarkFlagsMutuallyExclusive("players", "players-per-node")
	playFlags(cmd, &cfg.Play.Queue, &cfg.Play.Mode, &cfg.Play.Binary, startedBinary)
	queuesFlag(cmd, &queues)
	flags.DurationVar(&cfg.Pace, "pace", 200*time.Millisecond, "mean think time, exponentially distributed; 0 = no delay")
	flags.DurationVar(&cfg.Calm, "calm", 10*time.Second, "minimum quiet period after each step; a running table stays on its shard, so table counts even out only after about one hand; 0 = none")
	flags.Uint64Var(&cfg.Seed, "seed", 1, "random seed for sizes, killed nodes and think times")
	flags.StringVar(&file, "json", "", "write the result to this file as JSON")
	return cmd
}

// ownCluster starts a cluster of the plan's first size. end stops it and returns the error passed in, plus any from stopping.
// After an error, the cluster's directory is kept.
func ownCluster(ctx context.Context, cfg *scale.Config, queues string) (end func(error) error, err error) {
	executable, err := clusterBinary(cfg.Play)
	if err != nil {
		return nil, err
	}
	dir, removeDir, err := durable.TempDir("scale")
	if err != nil {
		return nil, err
	}
	c, err := fresh.Start(ctx, dir, cluster.Config{Executable: executable, Queues: queues, Nodes: cfg.Plan[0], Sync: cfg.PlayersPerNode > 0})
	if err != nil {
		return nil, errors.Join(err, removeDir())
	}
	cfg.State = c.File
	return func(failed error) error {
		failed = errors.Join(failed, c.Stop())
		if failed != nil {
			kept := strings.TrimSuffix(dir, ".tmp") // so that no later run removes it
			failed = fmt.Errorf("%w (data and logs: %s)", failed, filepath.Join(kept, "data"))
			return errors.Join(failed, os.Rename(dir, kept))
		}
		return removeDir()
	}, nil
}

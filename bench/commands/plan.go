package commands

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/load/plan"
	"teahouse/bench/report"
	"teahouse/node/host"
)

func planCommand() *cobra.Command {
	load := plan.Load{RaiseLimits: true}
	var cfg plan.Config
	var measure bool
	var nodes int
	var costs, file string
	var capacity host.Capacity
	cmd := &cobra.Command{
		Use: "plan", Short: "Estimate the cluster size for a number of players", Args: cobra.NoArgs,
		Long: `Estimates the nodes, gateways, CPU, memory, network, disk and database needed for a number of seated players from measured unit costs,
estimates the failover pause, lists the limits to raise, and states how far it extrapolates.

With --costs and the result of bench swarm --find, it plans for that game, its bots and nodes like the measured ones, with one node
spare. The built-in costs are those of mahjong. With --measure, it first measures the costs on this machine (about 8 minutes; requires
MariaDB), and --json saves them for later use with --costs.`,
		Example: "  bench plan --players 10000\n  bench plan --players 10000 --costs capacity.json   # from bench swarm --find --json capacity.json\n  bench plan --matches 1000000\n  bench plan --measure --json costs.json",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			c := plan.Known()
			switch {
			case measure:
				if _, err := plan.Make(c, load); err != nil {
					return err // reject an invalid load before measuring
				}
				if cfg.Executable, err = os.Executable(); err != nil {
					return err
				}
				cfg.Began = func(what string) { fmt.Fprintln(os.Stderr, what) }
				if c, err = plan.Measure(cmd.Context(), cfg); err != nil {
					return err
				}
				if err := report.WriteJSON(file, c); err != nil {
					return err
				}
			case costs != "":
				if c, err = plan.Read(costs, nodes); err != nil {
					return err
				}
			}
			switch pace := c.FoundPace(); {
			case pace == 0 && cmd.Flags().Changed("measured-nodes"):
				return errors.New("plan: --measured-nodes needs --costs with the result of bench swarm --find")
			case pace > 0 && !cmd.Flags().Changed("pace"):
				load.Pace = pace
			case pace > 0:
				if load.Pace, err = c.PaceFor(load.Pace); err != nil {
					return err
				}
			}
			if c.FoundPace() > 0 && cmd.Flags().Changed("use") {
				load.Fill = load.Use
			}
			if err := capacity.Check(); err != nil {
				return fmt.Errorf("plan: %w", err)
			}
			full := cmp.Or(capacity.FullAt, host.DefaultFullAt)
			if c.FoundPace() == 0 && load.Use > full {
				return fmt.Errorf("plan: --use %v: the nodes take no new tables above %v; raise --full-at here and on the nodes", load.Use, full)
			}
			p, err := plan.Make(c, load)
			if err != nil {
				return err
			}
			if !measure {
				if err := report.WriteJSON(file, p); err != nil {
					return err
				}
			}
			return p.Print(cmd.OutOrStdout())
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&load.Players, "players", 1000, "concurrent seated players")
	flags.IntVar(&load.Matches, "matches", 0, "open correspondence matches")
	flags.DurationVar(&load.Pace, "pace", 10*time.Second, "time between two moves of one player, including the other players' turns (default 10s); with the result of --find, the mean think time, as for bench swarm (default: that of the search)")
	flags.IntVar(&load.Cores, "cores", 4, "CPU cores per machine; with the result of --find, per gateway")
	flags.Float64Var(&load.Use, "use", 0.5, "maximum CPU utilization, as a fraction, while one machine is down (default 0.5); with the result of --find, also the share of its capacity that the nodes may use (default 1)")
	capacity.AddFullAtFlag(flags, "the nodes' utilization that counts as full, which --use may not exceed")
	flags.IntVar(&load.MaxTables, "max-tables", 0, "the nodes' limit on tables in a cluster (default: as many as needed, up to the coordinator's measured ceiling)")
	flags.IntVar(&load.MaxShardTables, "max-shard-tables", 0, "the nodes' limit on tables in a shard (default 4096)")
	flags.IntVar(&load.MaxShardMatches, "max-shard-matches", 0, "the nodes' limit on correspondence matches in a shard (default 100000)")
	flags.IntVar(&load.StateBytes, "state-bytes", 0, "size of the game's state (default: as small as mahjong's)")
	flags.IntVar(&load.ViewBytes, "view-bytes", 0, "size of one seat's view, if the game sends a view for each move (default: small events)")
	flags.StringVar(&costs, "costs", "", "`FILE` saved by bench swarm --find or by --measure (default: built-in costs)")
	flags.IntVar(&nodes, "measured-nodes", 0, "nodes of the cluster on which bench swarm --find ran (default: from its result, if it had --status)")
	flags.BoolVar(&measure, "measure", false, "measure the costs first")
	flags.IntVar(&cfg.Players, "measure-players", 320, "number of players for --measure, which repeats with three times as many to measure batching")
	flags.StringVar(&cfg.Queue, "measure-queue", "standard", "queue for --measure")
	flags.DurationVar(&cfg.Duration, "measure-duration", 30*time.Second, "duration of each --measure round")
	flags.IntVar(&cfg.Rounds, "measure-rounds", 3, "number of --measure rounds; the medians are used")
	flags.StringVar(&file, "json", "", "write the plan, or with --measure the costs, to `FILE` as JSON")
	flags.Lookup("pace").DefValue, flags.Lookup("use").DefValue = "0", "0" // their texts give two defaults each
	cmd.MarkFlagsMutuallyExclusive("measure", "costs")
	return cmd
}

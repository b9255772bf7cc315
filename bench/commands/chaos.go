package commands

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/chaos"
	"teahouse/bench/load/live"
	"teahouse/bench/report"
	"teahouse/deploy/systest/netlab"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/process"
)

func chaosCommand(p *process.Process) *cobra.Command {
	var cfg chaos.Config
	var files outputs
	var plan, keep, gate string
	var minutes uint16
	cmd := &cobra.Command{
		Use: "chaos", Short: "Inject network and process faults from a plan under load", Args: cobra.NoArgs,
		Long: `Starts a cluster with each process on its own host in a virtual network, runs simulated players, and injects network and
process faults from a plan. Requires Linux, root and MariaDB. A plan is a file or one of these built-in plans:

` + described(),
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if err := report.CheckMeasurable(files.thresholds, "overlap due_p99"+needingScript(cfg.Play.Player)); err != nil {
				return err
			}
			run := report.Begin()
			status, again, err := netlab.Enter()
			if err != nil {
				return err
			}
			if again {
				os.Exit(status)
			}
			if cfg.Executable, err = clusterBinary(cfg.Play); err != nil {
				return err
			}
			if cfg.Dir = keep; keep == "" {
				dir, removeDir, err := durable.TempDir("chaos")
				if err != nil {
					return err
				}
				defer removeDir()
				cfg.Dir = dir
			}
			out := cmd.OutOrStdout()
			view := live.New(fmt.Sprintf("%d players, network: %s", cfg.Players, cfg.Plan.Name))
			cfg.Progress, cfg.Logger = watched(view, p, nil)
			cfg.Report = func(s chaos.Second) {
				if view != nil {
					return // the live view shows the same figures
				}
				if s.Step != "" {
					fmt.Fprintf(out, "%5.1fs  ==== %s\n", s.At.Seconds(), s.Step)
					return
				}
				fmt.Fprintf(out, "%5.1fs  %4d moves  longest wait %v  %d terms  slowest replica %d entries behind\n", s.At.Seconds(), s.Moves, s.Outage.Round(time.Millisecond), s.Terms, s.Behind)
			}
			ctx, stop := context.WithCancel(cmd.Context())
			defer stop()
			var r chaos.Result
			err = view.Run(stop, func() (err error) { r, err = chaos.Run(ctx, cfg); return err })
			if ctx.Err() != nil && errors.Is(err, context.Canceled) {
				return errors.New("interrupted before the plan started")
			}
			if err != nil {
				return err
			}
			r.Summary.Run = run
			if err := errors.Join(printChaos(out, r), files.write(chaosResult(r))); err != nil {
				return err
			}
			switch {
			case r.Interrupted:
				return errInterrupted
			case !r.Held():
				return errBroken
			}
			return nil
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&plan, "plan", "grey-leader", "name of a built-in `PLAN`, or a plan file")
	flags.Uint16Var(&minutes, "minutes", 0, "inject random faults derived from --seed for this many minutes, instead of a plan")
	cmd.MarkFlagsMutuallyExclusive("plan", "minutes")
	flags.StringVar(&gate, "gate", "", "`FILE` with thresholds for each plan, such as bench/chaos/aims.gate")
	flags.IntVar(&cfg.Players, "players", 200, "players")
	flags.IntVar(&cfg.Nodes, "nodes", 3, "nodes")
	flags.IntVar(&cfg.Gateways, "gateways", 2, "number of gateways, each with its own address")
	flags.StringVar(&cfg.Front, "front", "", "`KIND` of shared address in front of two gateways: haproxy, address (a virtual IP that plan steps move) or name (a "+
		"DNS name with both addresses)")
	playFlags(cmd, &cfg.Play.Queue, &cfg.Play.Mode, &cfg.Play.Binary, startedBinary)
	playerFlag(cmd, &cfg.Play.Player)
	flags.StringArrayVar(&cfg.Games, "game", nil, "`COMMAND` of a scripted game for the cluster, such as \"node main.js\"; repeatable")
	queuesFlag(cmd, &cfg.Queues)
	flags.DurationVar(&cfg.Pace, "pace", 200*time.Millisecond, "mean think time, exponentially distributed; 0 = no delay")
	flags.Uint64Var(&cfg.Seed, "seed", 1, "random seed for the network and think times")
	flags.BoolVar(&cfg.Objects, "objects", false, "also write and read objects through the first gateway, and audit every acknowledged object")
	flags.StringVar(&keep, "dir", "", "empty directory in which to keep the cluster's data and logs (default: a temporary directory)")
	files.jsonFlag(cmd)
	cmd.MarkFlagsMutuallyExclusive("objects", "front")
	outputFlags(cmd, &files)
	play := cmd.RunE // wrapped so that the gate file's thresholds are added before they are parsed
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if minutes > 0 {
			cfg.Plan, err = chaos.Random(cfg.Seed, time.Duration(minutes)*time.Minute, cfg.Nodes, cfg.Gateways)
		} else {
			cfg.Plan, err = chaos.Open(plan)
		}
		if err == nil && gate != "" {
			var conditions []string
			conditions, err = cfg.Plan.Gate(gate)
			files.texts = append(files.texts, conditions...)
		}
		if err != nil {
			return err
		}
		return play(cmd, args)
	}
	return cmd
}

// described lists the plans that come with the program.
func described() string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 8, 2, ' ', 0)
	for _, name := range chaos.Plans() {
		if plan, err := chaos.Open(name); err == nil {
			fmt.Fprintf(w, "  %s\t%s\n", name, plan.About)
		}
	}
	w.Flush()
	return b.String()
}

func printChaos(out io.Writer, r chaos.Result) error {
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(w, "\nseconds\tmoves/s\tlongest wait\tlongest gap\tterms\tbehind\tafter")
	for _, s := range r.Sections {
		fmt.Fprintf(w, "%.1f\t%.0f\t%.0f ms\t%.0f ms\t%d\t%d\t%s\n", s.Seconds, float64(s.Moves)/s.Seconds, s.OutageMS, s.GapMS, s.Terms, s.Behind, s.After)
	}
	r.Summary.Timeline = nil // the sections have named its events
	err := errors.Join(w.Flush(), r.Summary.Print(out))
	verdict := "linearizable"
	if r.TicketsSkipped {
		verdict = "not audited"
	} else if !r.Tickets.Audit.Clean() || r.Stuck > 0 {
		verdict = fmt.Sprintf("BROKEN: %d stuck, %+v", r.Stuck, r.Tickets.Audit)
	}
	fmt.Fprintf(out, "tickets         %d (%d matched, %d cancelled): %s\n", r.Tickets.Tickets, r.Tickets.Matched, r.Tickets.Cancelled, verdict)
	if r.Unexplained > 0 {
		fmt.Fprintf(out, "unexplained     %d prompts could not be answered while no fault was active\n", r.Unexplained)
	}
	if r.Summary.RecoveryMS > 0 {
		fmt.Fprintf(out, "recovery        back to 90 %% of the earlier move rate %.1f s after the overload\n", r.Summary.RecoveryMS/1000)
	}
	if r.Objects.Acknowledged+r.Objects.Refused > 0 {
		fmt.Fprintf(out, "objects         %v\n", r.Objects)
	}
	if r.Moving != "" {
		fmt.Fprintf(out, "not balanced    %s\n", r.Moving)
	}
	return err
}

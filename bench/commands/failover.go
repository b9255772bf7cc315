package commands

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/chaos/failover"
	"teahouse/bench/load/live"
	"teahouse/bench/report"
	"teahouse/pkg/process"
)

func failoverCommand(p *process.Process) *cobra.Command {
	var cfg failover.Config
	var files outputs
	var fault, role, moves string
	cmd := &cobra.Command{
		Use: "failover", Short: "Measure failover by failing a process repeatedly under load", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			const unmeasured = `overlap recovery due_p99 match_wait_p50 match_wait_p99 seated_p99 hand_wait_p99 generator_lag peak_players
				moves_per_second elections refused cpu_gateways cpu_nodes memory_gateways memory_nodes`
			if err := report.CheckMeasurable(files.thresholds, unmeasured+" signals_per_second"+needingScript(cfg.Play.Player)); err != nil {
				return err
			}
			run := report.Begin()
			view := live.New(fmt.Sprintf("%d players, fault: %s (%s)", cfg.Players, fault, role))
			cfg.Progress, cfg.Logger = watched(view, p, nil)
			faults, err := failover.ParseFaults(fault)
			if err != nil {
				return err
			}
			if cfg.Fault = faults[0]; len(faults) > 1 {
				cfg.Turns = faults
			}
			cfg.Role = failover.Role(role)
			started := false
			acknowledged, done, err := ledger(moves)
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, done(started)) }()
			cfg.Acknowledged = acknowledged
			out := cmd.OutOrStdout()
			cfg.Report = reporter(view.Lines(out))
			f, err := failover.New(cfg)
			if err != nil {
				return err
			}
			ctx, release := interrupts(cmd.Context(), f.Stop)
			defer release()
			var r failover.Result
			err = view.Run(f.Stop, func() (err error) { r, err = f.Run(ctx); return err })
			started = len(r.Tries)+len(r.Repeated) > 0
			if !started {
				files.keepExisting(cmd.ErrOrStderr())
			}
			r.Run = run
			if err != nil {
				return errors.Join(err, report.WriteJSON(files.json, r))
			}
			printResult(out, r)
			switch err := files.write(failoverResult(r)); {
			case err != nil:
				return err
			case len(r.Tries) == 0:
				return errors.New("no trial completed")
			case !r.Held():
				return errBroken
			}
			return nil
		},
	}
	flags := cmd.Flags()
	stateFlag(cmd, &cfg.State)
	flags.StringVar(&cfg.Addr, "addr", "", "gateway addresses, as for bench swarm (default: from the state file)")
	flags.IntVar(&cfg.Tries, "tries", 20, "number of trials; a fault that hits no move in flight does not count and is repeated")
	flags.StringVar(&fault, "fault", "kill", "fault to inject: kill (SIGKILL), kill:5s (restart after 5s), term or term:5s (graceful shutdown), stop:5s (pause), "+
		"wipe (erase a node's disk) or none (baseline); a list such as none,term,kill alternates, with --tries of each; a "+
		"cluster built with -tags faults also supports disk-error, disk-full and disk-stall:2s")
	flags.StringVar(&role, "role", "any", "process to fail: any (node), leader (of a shard), coordinator, follower (created by restarting a node first), "+
		"gateway, database, registry or all (at once)")
	flags.IntVar(&cfg.Players, "players", 200, "players")
	playFlags(cmd, &cfg.Play.Queue, &cfg.Play.Mode, &cfg.Play.Binary, runningBinary)
	playerFlag(cmd, &cfg.Play.Player)
	flags.Uint32Var(&cfg.Hands, "hands", 1, "hands per round; no round can finish while the database is down")
	flags.DurationVar(&cfg.Pace, "pace", 200*time.Millisecond, "mean think time, exponentially distributed; 0 = no delay")
	flags.Uint64Var(&cfg.Seed, "seed", 1, "random seed for the choice of process and think times")
	flags.StringVar(&moves, "moves", "", "write acknowledged moves to this file, for bench logs")
	files.jsonFlag(cmd)
	outputFlags(cmd, &files)
	return cmd
}

// reporter prints a line for each try.
func reporter(out io.Writer) func(failover.Try, bool) {
	n := 0
	return func(t failover.Try, counts bool) {
		name := "again "
		if counts {
			n++
			name = fmt.Sprintf("try %2d", n)
		}
		fmt.Fprintf(out, "%s  %-9s  detected %s  new leader %s (all %s)  longest gap %7.1f ms (fault %.1f, return %.1f)  wait %7.1f ms (fault %.1f, return %.1f; %s)  %2d in flight  %d disconnects%s  audit %v\n",
			name, t.Victim, milliseconds(t.DetectionMS), milliseconds(t.LeaderMS), milliseconds(t.AllMS), t.GapMS, t.FaultGapMS, t.BackGapMS, t.OutageMS, t.FaultOutMS, t.BackOutMS, report.Outages{Cause: t.OutageCause}.Awaited(), t.InFlight, t.Disconnects, departures(t), t.Audit)
		if o := t.Outage; o != nil {
			fmt.Fprintf(out, "        database down: %d moves, then %d hands unsettled, %d shards at their outbox limit; drained in %.0f ms\n",
				o.Moves, o.Unsettled, o.Delayed, o.DrainMS)
		}
	}
}

func departures(t failover.Try) string {
	if t.Departures == 0 {
		return ""
	}
	return fmt.Sprintf(" (%d migrated gracefully)", t.Departures)
}

func milliseconds(v *float64) string {
	if v == nil {
		return "      -   "
	}
	return fmt.Sprintf("%7.1f ms", *v)
}

func printResult(out io.Writer, r failover.Result) {
	fmt.Fprintf(out, "\n%d tries (%s, %s), %d more hit no move in flight\n", len(r.Tries), r.Role, r.Fault, len(r.Repeated))
	fmt.Fprintf(out, "detected     %v\nnew leader   %v\nall leaders  %v\nlongest gap  %v\n  at fault   %v\n  at return  %v\nlongest wait %v\n",
		r.Detection, r.Leader, r.All, r.Gap, r.FaultGap, r.BackGap, r.Longest)
	for _, row := range r.Signals.Rows() {
		fmt.Fprintf(out, "%-12s %s\n", row[0], row[1])
	}
	for _, t := range r.Turns {
		fmt.Fprintln(out, t)
	}
	var skipped []string
	for _, t := range r.Tries {
		if t.NotAudited != "" {
			skipped = append(skipped, strings.Split(t.NotAudited, "\n")...)
		}
	}
	slices.Sort(skipped)
	for _, what := range slices.Compact(skipped) {
		fmt.Fprintf(out, "not audited  %s\n", what)
	}
}

package commands

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"teahouse/bench/load/find"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/bench/report/page"
)

// findFlag adds --find to the swarm command.
func findFlag(cmd *cobra.Command, finds *bool) {
	cmd.Flags().BoolVar(finds, "find", false, "find the most players that the cluster holds within --threshold (default "+find.DefaultGate+"), at their pace and without a waiting line; "+
		"--players is then the most to try, --duration the time to confirm the result, and --grace the time after which the last players resign")
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		for _, other := range []string{"stages", "rate", "spawn-rate", "arrival-rate"} {
			if *finds && cmd.Flags().Changed(other) {
				return fmt.Errorf("--find chooses the load itself, so it cannot be combined with --%s", other)
			}
		}
		return run(cmd, args)
	}
}

// findCapacity runs bench swarm --find, and reports whether it has measured anything.
func findCapacity(cmd *cobra.Command, players swarm.Config, out outputs) (started bool, err error) {
	run, stdout := report.Begin(), cmd.OutOrStdout()
	cfg := find.Config{Swarm: players, Gate: out.thresholds, Confirm: players.Duration, Finish: players.Grace}
	if cmd.Flags().Changed("players") {
		cfg.Most = players.Players
	}
	headed := false
	cfg.Judged = func(s find.Step) {
		if !headed {
			fmt.Fprintln(stdout, find.Line(find.StepColumns))
		}
		headed = true
		fmt.Fprintln(stdout, find.Line(s.Row()))
	}
	r, err := find.Run(cmd.Context(), cfg)
	r.Swarm.Run = run
	return showSearch(cmd, r, err, out)
}

// showSearch prints and writes the result of a search that has ended with err, and reports whether it has measured anything.
func showSearch(cmd *cobra.Command, r find.Result, err error, out outputs) (measured bool, _ error) {
	measured = len(r.Steps) > 0 || !r.Swarm.Audit.Clean()
	if !measured {
		out.keepExisting(cmd.ErrOrStderr())
	}
	if r.Swarm.DurationS == 0 {
		return false, err
	}
	out.thresholds = nil // the search has applied them
	if err == nil {
		err = r.Check()
	}
	return measured, errors.Join(err, r.Print(cmd.OutOrStdout()), out.write(findResult(r)))
}

// findResult has the figures of the load that held, and the charts of the whole search.
func findResult(r find.Result) result {
	p := page.Swarm(r.Swarm)
	p.Title, p.Warnings = "Capacity: "+r.Capacity(), nil
	if r.Warning != "" {
		p.Warnings = []string{r.Warning}
	}
	p = p.WithFailure(cmp.Or(r.Check(), r.Incomplete()))
	p.Tiles = []page.Tile{
		{Name: "Players", Value: fmt.Sprint(r.Players), Note: r.Capacity()},
		{Name: "Moves per second", Value: report.Number(r.MovesPerS), Note: "of the players, without bots"},
		{Name: "Move latency p99", Value: report.Number(r.Held.MoveLatencyMS.P99) + " ms", Note: "at that load"},
		{Name: "Limit", Value: string(r.Limit.Resource), Note: r.Limit.Evidence},
	}
	steps := page.Table{Title: "Steps", Note: "the other tables cover all of them", Head: find.StepColumns}
	for _, s := range r.Steps {
		steps.Rows = append(steps.Rows, s.Row())
	}
	p.Tables = append([]page.Table{steps}, p.Tables...)
	figures := make(map[string]float64)
	if m := r.Held.MoveLatencyMS; r.Players > 0 {
		figures = map[string]float64{"peak_players": float64(r.Players), "moves_per_second": r.MovesPerS, "p50": m.P50, "p90": m.P90, "p99": m.P99, "p999": m.P999, "max": m.Max}
	}
	if signals := r.Held.Signals; signals.Any() {
		for name, value := range (report.Summary{Signals: signals}).Measured() {
			if strings.HasPrefix(name, "signal") {
				figures[name] = value
			}
		}
	}
	doubts := report.Doubts{Unplayed: r.Incomplete()}
	return result{raw: r, page: p, figures: figures, doubts: doubts, notAudited: r.Swarm.NotAudited, load: report.Load{Players: r.Players, Seconds: r.Held.DurationS}}
}

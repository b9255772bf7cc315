package commands

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/spf13/cobra"

	"teahouse/bench/chaos"
	"teahouse/bench/chaos/failover"
	"teahouse/bench/load/find"
	"teahouse/bench/load/queue"
	"teahouse/bench/report"
	"teahouse/bench/report/page"
	"teahouse/pkg/base/textfile"
)

// maxResult bounds a result file, in bytes.
const maxResult = 64 << 20

// unmetKey holds result.unmet in a result file of any kind, so that a later report does not show a failed run as passed.
const unmetKey = "thresholds_unmet"

// save writes the result as JSON, unless file is empty.
func (r result) save(file string) error {
	if r.unmet == nil && len(r.unrecorded) == 0 {
		return report.WriteJSON(file, r.raw)
	}
	text, err := json.Marshal(r.raw)
	if err != nil {
		return err
	}
	var keys map[string]json.RawMessage
	if err := json.Unmarshal(text, &keys); err != nil {
		return err
	}
	if r.unmet != nil {
		keys[unmetKey], _ = json.Marshal(r.unmet.Error()) // strings always encode
	}
	if len(r.unrecorded) > 0 {
		keys[unrecordedKey], _ = json.Marshal(r.unrecorded)
	}
	return report.WriteJSON(file, keys)
}

// readResult reads a file written with --json, and detects which command wrote it.
func readResult(file string) (r result, print func(*cobra.Command) error, err error) {
	text, err := textfile.Read(file, maxResult)
	if err != nil {
		return r, nil, err
	}
	var keys map[string]json.RawMessage
	if err := textfile.JSON(file, text, &keys, textfile.JSONOptions{}); err != nil {
		return r, nil, fmt.Errorf("%w; expected a file that bench wrote with --json", err)
	}
	var unmet string
	if json.Unmarshal(keys[unmetKey], &unmet) == nil && unmet != "" {
		defer func() { r.unmet = errors.New(unmet) }()
	}
	defer func() { r.omit(unrecorded(r.raw, keys)) }()
	has := func(names ...string) bool {
		for _, name := range names {
			if _, ok := keys[name]; !ok {
				return false
			}
		}
		return true
	}
	read := func(v any) { err = textfile.JSON(file, text, v, textfile.JSONOptions{AllowUnknown: true}) }
	switch {
	case has("moves_acked", "audit"):
		var s report.Summary
		read(&s)
		s.MarkUnaudited()
		if s.Turnout.Asked == 0 && s.Phases != nil { // up to 0.9.0, a swarm judged its lag by a fixed limit
			s.GeneratorShort = s.GeneratorShort || s.Phases.Steady.Starved()
		}
		return swarmResult(s), func(cmd *cobra.Command) error { return s.Print(cmd.OutOrStdout()) }, err
	case find.IsResult(keys):
		var f find.Result
		read(&f)
		f.Swarm.MarkUnaudited()
		return findResult(f), func(cmd *cobra.Command) error { f.PrintSteps(cmd.OutOrStdout()); return f.Print(cmd.OutOrStdout()) }, err
	case has("plan", "sections", "summary"):
		var c chaos.Result
		read(&c)
		c.Summary.MarkUnaudited()
		return chaosResult(c), func(cmd *cobra.Command) error { return printChaos(cmd.OutOrStdout(), c) }, err
	case has("tickets", "commands"):
		var q queue.Summary
		read(&q)
		return queueResult(q), func(cmd *cobra.Command) error { return q.Print(cmd.OutOrStdout()) }, err
	case has("tries", "fault"):
		var f failover.Result
		read(&f)
		return failoverResult(f), func(cmd *cobra.Command) error { printResult(cmd.OutOrStdout(), f); return nil }, err
	}
	return r, nil, fmt.Errorf("%s is not a result of bench swarm, failover, chaos or queue", file)
}

// readResults reads one result of any kind, or merges several of bench swarm.
func readResults(files []string) (r result, print func(*cobra.Command) error, err error) {
	if len(files) == 1 {
		return readResult(files[0])
	}
	parts := make(map[string]report.Summary)
	var unmet error
	var lacking []string
	for _, file := range files {
		part, _, err := readResult(file)
		if err != nil {
			return r, nil, err
		}
		s, isSwarm := part.raw.(report.Summary)
		if !isSwarm {
			return r, nil, fmt.Errorf("cannot merge %s: it is not a result of bench swarm, or is one of --find", file)
		}
		if _, twice := parts[file]; twice {
			return r, nil, fmt.Errorf("cannot merge %s with itself", file)
		}
		parts[file] = s
		unmet = errors.Join(unmet, part.unmet)
		lacking = append(lacking, part.unrecorded...)
	}
	all, err := report.Merge(parts)
	r = swarmResult(all)
	r.unmet = unmet
	r.omit(lacking)
	return r, func(cmd *cobra.Command) error { return all.Print(cmd.OutOrStdout()) }, err
}

func swarmResult(s report.Summary) result {
	return result{raw: s, page: page.Swarm(s), figures: s.Measured(), doubts: s.Doubts(), notAudited: s.NotAudited, load: report.Load{Players: s.Players, Seconds: s.DurationS}}
}

// queueResult converts a queue run's summary to the figures of a swarm. A command counts as a move, a table as a hand.
func queueResult(s queue.Summary) result {
	all := report.Summary{
		MovesAcked: s.Commands, MovesPerS: s.CommandsPerS, HandsFinished: s.Tickets.Tables, MoveLatencyMS: s.CommandMS, MatchWaitMS: s.MatchWaitMS, Unseated: s.Unseated, Open: s.Open,
		LongestGapMS: s.LongestGapMS, LongestOutageMS: s.LongestOutageMS, Outages: s.Outages, Disconnects: s.Disconnects, Errors: s.Refusals, Timeline: s.Timeline,
	}
	p := page.Page{
		Title: fmt.Sprintf("%d players in queues, %.0f seconds", s.Players, s.DurationS), Held: s.Held(), Verdict: "All guarantees held", Run: s.Run, Timeline: s.Timeline, Asked: "Commands",
		Tiles: []page.Tile{
			{Name: "Commands per second", Value: report.Number(s.CommandsPerS), Note: fmt.Sprintf("%d answered, %d joins", s.Commands, s.Joins)},
			{Name: "Command latency p50", Value: report.Number(s.CommandMS.P50) + " ms", Note: "from send to reply"},
			{Name: "Command latency p99", Value: report.Number(s.CommandMS.P99) + " ms", Note: "maximum " + report.Number(s.CommandMS.Max) + " ms"},
			{Name: "Match wait p50", Value: report.Number(s.MatchWaitMS.P50) + " ms", Note: "from joining to being seated"},
			{Name: "Longest wait", Value: report.Number(s.LongestOutageMS) + " ms", Note: s.Outages.Awaited()},
			{Name: "Tables", Value: fmt.Sprint(s.Tickets.Tables), Note: fmt.Sprintf("for %d of %d tickets", s.Tickets.Matched, s.Tickets.Tickets)},
		},
	}
	if !p.Held {
		p.Verdict = fmt.Sprintf("%d stuck, %+v", s.Stuck, s.Tickets.Audit)
	} else if err := s.Incomplete(); err != nil {
		p.Held, p.Verdict = false, "Incomplete: "+err.Error()
	}
	tickets := page.Table{Title: "Ticket outcomes", Rows: [][]string{
		{"Matched", fmt.Sprint(s.Tickets.Matched)}, {"Cancelled", fmt.Sprint(s.Tickets.Cancelled)}, {"Ended by the cluster", fmt.Sprint(s.Tickets.Ended)},
		{"Still queued", fmt.Sprint(s.Tickets.Queued)}, {"Unmatched despite enough players", fmt.Sprint(s.Stuck)},
	}}
	if k := s.Kill; k != nil {
		tickets.Rows = append(tickets.Rows, []string{"Killed " + k.Victim + ": new leader after", report.Number(k.LeaderMS) + " ms"}, []string{"maximum latency around the kill", report.Number(k.GapMS) + " ms"})
	}
	refused := page.Table{Title: "Refused"}
	for _, what := range slices.Sorted(maps.Keys(s.Refusals)) {
		refused.Rows = append(refused.Rows, []string{what, fmt.Sprint(s.Refusals[what])})
	}
	p.Tables = []page.Table{tickets, refused}
	figures := all.Measured()
	delete(figures, "turns_lost")
	doubts := report.Doubts{Unplayed: s.Incomplete()}
	return result{raw: s, page: p, figures: figures, doubts: doubts, load: report.Load{Players: s.Players, Seconds: s.DurationS}}
}

// chaosResult returns the swarm's result, extended by a row for each step of the plan.
func chaosResult(r chaos.Result) result {
	p := page.Swarm(r.Summary)
	p.Title = fmt.Sprintf("%s: %d players under network faults", r.Plan, r.Summary.Players)
	if p.Held && !r.Held() {
		p.Held, p.Verdict = false, "Some players did not recover"
		if r.Interrupted && r.Summary.Outages.Open == 0 {
			p.Verdict = "Interrupted before its end"
		}
		if r.Moving != "" {
			p.Verdict = "Still rebalancing: " + r.Moving
		}
		if !r.Objects.Clean() {
			p.Verdict = "Objects: " + r.Objects.String()
		}
		if !r.Tickets.Audit.Clean() || r.Stuck > 0 {
			p.Verdict = "The ticket audit failed"
		}
		if r.Unexplained > 0 {
			p.Verdict = "Players had an outage while no fault was active"
		}
	}
	steps := page.Table{Title: "Steps", Head: []string{"After", "seconds", "moves per second", "longest wait, ms", "longest gap, ms", "new terms", "entries behind"}}
	for _, s := range r.Sections {
		steps.Rows = append(steps.Rows, []string{
			s.After, report.Number(s.Seconds), report.Number(float64(s.Moves) / max(s.Seconds, 0.001)), report.Number(s.OutageMS), report.Number(s.GapMS),
			fmt.Sprint(s.Terms), fmt.Sprint(s.Behind),
		})
	}
	p.Tables = append([]page.Table{steps}, p.Tables...)
	judged := r.Summary
	judged.Turnout.InLine = 0 // a plan's faults are meant to hold players up, but not beyond its end
	doubts := judged.Doubts()
	if r.Interrupted {
		doubts.Unplayed = errInterrupted
	}
	return result{
		raw: r, page: p, figures: judged.Measured(), doubts: doubts, notAudited: judged.NotAudited,
		load: report.Load{Players: judged.Players, Seconds: judged.DurationS},
	}
}

// failoverResult has the figures of all tries together.
func failoverResult(r failover.Result) result {
	all := report.Summary{MoveLatencyMS: r.Latency, Signals: r.Signals}
	tries := page.Table{
		Title: "Tries", Note: "times in milliseconds from the fault", Head: []string{"Victim", "fault", "noticed", "new leader", "all leaders", "longest gap", "longest wait", "in flight", "lost connections", "audit"},
	}
	held := r.Held()
	var doubts report.Doubts
	if r.Interrupted {
		doubts.Unplayed = errInterrupted
	}
	for _, t := range append(append([]failover.Try(nil), r.Tries...), r.Repeated...) {
		t.Turnout.InLine = 0 // the fault is meant to hold players up, but not beyond the try's end
		doubts.Unplayed = cmp.Or(doubts.Unplayed, t.Turnout.Shortfall())
		all.GeneratorShort = all.GeneratorShort || t.GeneratorShort
		all.ScriptLimit = cmp.Or(all.ScriptLimit, t.ScriptLimit)
		all.MovesAcked += t.Moves
		all.HandsFinished += t.Hands
		all.Disconnects += t.Disconnects
		all.LongestGapMS, all.LongestOutageMS = max(all.LongestGapMS, t.GapMS), max(all.LongestOutageMS, t.OutageMS)
		all.Outages.Felt = max(all.Outages.Felt, t.Felt)
		tries.Rows = append(tries.Rows, []string{
			t.Victim, t.Fault, optional(t.DetectionMS), optional(t.LeaderMS), optional(t.AllMS), report.Number(t.GapMS), report.Number(t.OutageMS),
			fmt.Sprint(t.InFlight), fmt.Sprint(t.Disconnects), t.Audit.String(),
		})
	}
	p := page.Page{
		Title: fmt.Sprintf("%d faults: %s (%s)", len(r.Tries), r.Fault, r.Role), Held: held, Verdict: "All guarantees held", Run: r.Run, Timeline: r.Timeline,
		Tiles: []page.Tile{
			{Name: "New leader", Value: median(r.Leader), Note: "median of the tries, from the fault"},
			{Name: "Longest wait", Value: median(r.Longest), Note: fmt.Sprintf("median of the tries; the worst %s ms", report.Number(r.Longest.Max))},
			{Name: "Longest gap", Value: median(r.Gap), Note: "median of the tries, of answered moves"},
			{Name: "Move latency p99", Value: report.Number(r.Latency.P99) + " ms", Note: "faults included"},
			{Name: "Connections lost", Value: fmt.Sprint(all.Disconnects)},
			{Name: "Moves", Value: fmt.Sprint(all.MovesAcked), Note: "acknowledged"},
		},
		Tables: []page.Table{tries},
	}
	if !held {
		p.Verdict = "A guarantee was violated"
	} else if r.Interrupted {
		p.Held, p.Verdict = false, "Interrupted before its end"
	}
	if r.Signals.Any() {
		p.Tables = append(p.Tables, page.Table{Title: "Signals", Rows: r.Signals.Rows()})
	}
	figures := all.Measured()
	for _, unknown := range []string{"match_wait_p50", "match_wait_p99", "players_waiting", "turns_lost", "moves_per_second", "refused"} {
		delete(figures, unknown)
	}
	if len(r.Tries)+len(r.Repeated) == 0 {
		clear(figures)
	}
	var load report.Load
	if r.Timeline != nil {
		for _, point := range r.Timeline.Points {
			load.Players = max(load.Players, point.Players)
			load.Seconds += point.Length
		}
	}
	doubts.Generator = all.GeneratorLimit()
	return result{raw: r, page: p, figures: figures, doubts: doubts, load: load}
}

func optional(ms *float64) string {
	if ms == nil {
		return "–"
	}
	return report.Number(*ms)
}

func median(q failover.Quantiles) string {
	if q == (failover.Quantiles{}) {
		return "–"
	}
	return report.Number(q.Median) + " ms"
}

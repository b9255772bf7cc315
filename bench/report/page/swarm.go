package page

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"teahouse/bench/report"
)

// Swarm returns the report page for a swarm's summary.
func Swarm(s report.Summary) Page {
	p := Page{
		Title: fmt.Sprintf("%d players, %.0f seconds", s.Players, s.DurationS), Run: s.Run, Timeline: s.Timeline,
		Held: s.Audit.Clean() && s.HandsFinished > 0 && s.Error == "", Verdict: "All checks passed", Warnings: s.Warnings(),
	}
	switch {
	case !s.Audit.Clean():
		p.Verdict = s.Audit.String()
	case s.Error != "":
		p.Verdict = "Incomplete: " + s.Error
	case s.Incomplete() != nil:
		p.Held, p.Verdict = false, "Incomplete: "+s.Incomplete().Error()
	case s.HandsFinished == 0:
		p.Verdict = "No hand was finished"
	case len(s.NotAudited) > 0:
		p.Verdict = "Passed, but some checks were not made"
	}
	m := s.MoveLatencyMS
	p.Tiles = []Tile{
		{"Moves per second", report.Number(s.MovesPerS), fmt.Sprintf("%.0f in steady play, %d in all", s.MovesPerS*s.DurationS, s.MovesAcked)},
		{"Move latency p50", millis(m.P50), "in steady play, from send to reply"},
		{"Move latency p99", millis(m.P99), "in steady play; maximum " + millis(m.Max)},
		{"Longest wait", report.Number(s.LongestOutageMS) + " ms", waitNote(s.Outages)},
		{"Connections lost", fmt.Sprint(s.Disconnects), resumeNote(s)},
		{"Hands finished", fmt.Sprint(s.HandsFinished), s.Unfinished()},
	}
	if s.GeneratorShort {
		for i := range p.Tiles[:3] {
			p.Tiles[i].Note = "limited by the load generator, not by the cluster"
		}
	}
	if len(s.Stages) > 0 {
		p.Title = "Up to " + p.Title
	}
	if s.Signals.Any() {
		p.Tiles = append(p.Tiles, Tile{"Signal delay p99", millis(s.Signals.DelayMS.P99), fmt.Sprintf("in steady play; %.2f %% lost in all", s.Signals.LostPercent())})
		p.Tables = append(p.Tables, Table{Title: "Signals", Rows: s.Signals.Rows()})
	}
	for _, table := range s.Breakdowns() {
		p.Tables = append(p.Tables, Table(table))
	}
	if ph := s.Phases; s.RampedUp() {
		rampUp := []string{"Ramp-up", ph.RampUp.String(), ""}
		if play := ph.RampUp.Play; play != (report.Phase{}) {
			rampUp = []string{"Ramp-up", ph.RampUp.String() + "; " + play.String(), report.Number(play.Outages.LongestMS) + " ms"}
		}
		p.Tables = append(p.Tables, Table{Title: "Phases", Head: []string{"Phase", "load", "longest wait"}, Rows: [][]string{
			rampUp,
			{"Steady play", ph.Steady.String(), report.Number(ph.Steady.Outages.LongestMS) + " ms"},
			{"Wind-down", ph.WindDown.String(), report.Number(ph.WindDown.Outages.LongestMS) + " ms"},
		}})
	}
	if together, _ := s.Together(); together != "" {
		p.Tables = append(p.Tables, Table{Title: "Merged swarms", Rows: [][]string{{"Overlap", together}}})
	}
	p.Tables = append(p.Tables, latencies(s), audited(s), costs(s))
	return p
}

// millis formats a latency, which is zero only if it has no samples.
func millis(ms float64) string {
	if ms == 0 {
		return "not measured"
	}
	return report.Number(ms) + " ms"
}

func resumeNote(s report.Summary) string {
	if s.Drops == nil {
		return fmt.Sprintf("%d resumed", s.Resumes)
	}
	return fmt.Sprintf("%d resumed; also %d dropped on purpose, %d resumed", s.Resumes, s.Drops.Count, s.Drops.Resumed)
}

func waitNote(o report.Outages) string {
	if o.LongestMS == 0 {
		return "no player has waited"
	}
	return o.Awaited() + ", in any phase; time in the queue is not included"
}

func latencies(s report.Summary) Table {
	t := Table{Title: "Latency", Note: "in milliseconds", Head: []string{"What", "p50", "p90", "p99", "p99.9", "max"}}
	add := func(name string, m report.Millis) {
		if m == (report.Millis{}) {
			t.Rows = append(t.Rows, []string{name, "not measured", "", "", "", ""})
			return
		}
		row := []string{name}
		for _, v := range []float64{m.P50, m.P90, m.P99, m.P999, m.Max} {
			row = append(row, report.Number(v))
		}
		t.Rows = append(t.Rows, row)
	}
	add("Move latency in steady play", s.MoveLatencyMS)
	if s.Open != nil {
		add(fmt.Sprintf("Move latency from the scheduled time (%g/s)", s.Open.Rate), s.Open.LatencyMS)
	}
	if s.Phases != nil {
		add("Move latency in the wind-down", s.Phases.WindDown.MoveLatencyMS)
		if m := s.Phases.RampUp.Play.MoveLatencyMS; m != (report.Millis{}) {
			add("Move latency in the ramp-up", m)
		}
		if s.RampedUp() {
			add("Login latency", s.Phases.RampUp.LoginMS)
		}
		if m := s.Phases.Steady.LagMS; m != (report.Millis{}) {
			add("Lag of the load generator in steady play", m)
		}
	}
	if t := s.Turnout; t.SeatedMS != (report.Millis{}) {
		add(fmt.Sprintf("Time to be seated (%d of %d players never were)", t.NeverSeated, t.Asked), t.SeatedMS)
	}
	add("Match wait, all phases", s.MatchWaitMS)
	if s.Unseated.Players > 0 {
		t.Note += "; the match wait includes " + s.StillWaiting()
	}
	if s.MovesUnanswered > 0 {
		t.Note += fmt.Sprintf("; the move latencies include %d unanswered moves", s.MovesUnanswered)
	}
	if s.HandWaitMS != (report.Millis{}) {
		add("Hand wait, all phases", s.HandWaitMS)
	}
	add("Longest wait per player, all phases", s.Outages.ByPlayerMS)
	if d := s.Drops; d != nil && d.Count > 0 {
		add(fmt.Sprintf("Resume after a dropped connection (%d dropped, %d resumed)", d.Count, d.Resumed), d.ResumeMS)
	}
	if r := s.Returns; r != nil {
		add("Return of a seated player: connect", r.ConnectMS)
		add("Return of a seated player: resume", r.ResumeMS)
		add("Return of a seated player: attach", r.AttachMS)
	}
	return t
}

func audited(s report.Summary) Table {
	t := Table{Title: "Audit", Note: "every event that players received, checked against a replay of each hand and the database, unless listed as not audited", Rows: s.Audit.Rows()}
	for _, what := range s.NotAudited {
		t.Rows = append(t.Rows, []string{"Not audited: " + what, ""})
	}
	return t
}

func costs(s report.Summary) Table {
	t := Table{Title: "Costs and rejections"}
	add := func(name, value string) { t.Rows = append(t.Rows, []string{name, value}) }
	c := s.CPUPerMove
	add("CPU time per move in steady play: nodes", report.Spent(c.Nodes))
	add("gateways", report.Spent(c.Gateway))
	add("load generator", report.Spent(c.Swarm))
	if s.Elections != nil {
		add("Leader elections in steady play", fmt.Sprint(*s.Elections))
	}
	add("Notices that a table had no leader", fmt.Sprint(s.Notices.Waiting))
	add("Notices that a table was moving to another node", fmt.Sprint(s.Notices.Moving))
	if s.PromptsUnreachable > 0 {
		add("Prompts that timed out while their players could not answer", fmt.Sprint(s.PromptsUnreachable))
	}
	if s.PromptsAutoPlayed > 0 {
		add("Prompts that auto-play answered in place of their players", fmt.Sprint(s.PromptsAutoPlayed))
	}
	if s.Diverted > 0 {
		add("Clients redirected by an isolated gateway", fmt.Sprint(s.Diverted))
	}
	if s.Departures > 0 {
		add("Clients migrated gracefully to another gateway", fmt.Sprint(s.Departures))
	}
	for _, code := range slices.Sorted(maps.Keys(s.Errors)) {
		add("Rejected: "+strings.ToLower(strings.ReplaceAll(code, "_", " ")), fmt.Sprint(s.Errors[code]))
	}
	return t
}

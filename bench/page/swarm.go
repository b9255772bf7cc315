package page

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"teahouse/bench/report"
)

// Swarm is the page of a swarm's play.
func Swarm(s report.Summary) Page {
	p := Page{
		Title: fmt.Sprintf("%d players, %.0f seconds", s.Players, s.DurationS), Run: s.Run, Timeline: s.Timeline,
		Held: s.Audit.Clean() && s.HandsFinished > 0, Verdict: "Every promise held",
	}
	switch {
	case !s.Audit.Clean():
		p.Verdict = s.Audit.String()
	case s.HandsFinished == 0:
		p.Verdict = "No hand was finished"
	}
	m := s.MoveLatencyMS
	p.Tiles = []Tile{
		{"Moves a second", report.Number(s.MovesPerS), fmt.Sprintf("%d acknowledged", s.MovesAcked)},
		{"Median move", report.Number(m.P50) + " ms", "from send to answer"},
		{"99 % of moves", report.Number(m.P99) + " ms", "or faster, the last " + report.Number(m.Max)},
		{"Longest outage", report.Number(s.LongestOutageMS) + " ms", outageNote(s.Outages)},
		{"Connections lost", fmt.Sprint(s.Disconnects), fmt.Sprintf("%d resumed", s.Resumes)},
		{"Hands finished", fmt.Sprint(s.HandsFinished), fmt.Sprintf("%d unfinished", s.HandsUnfinished)},
	}
	p.Tables = append(p.Tables, latencies(s), audited(s), costs(s))
	return p
}

func outageNote(o report.Outages) string {
	if o.LongestMS == 0 {
		return "nobody was cut off"
	}
	return o.Cause
}

func latencies(s report.Summary) Table {
	t := Table{Title: "Waiting times", Note: "in milliseconds", Head: []string{"What", "median", "90 %", "99 %", "99.9 %", "max"}}
	add := func(name string, m report.Millis) {
		row := []string{name}
		for _, v := range []float64{m.P50, m.P90, m.P99, m.P999, m.Max} {
			row = append(row, report.Number(v))
		}
		t.Rows = append(t.Rows, row)
	}
	add("Answer to a move", s.MoveLatencyMS)
	if s.Open != nil {
		add(fmt.Sprintf("the same, from when it was due (%g a second)", s.Open.Rate), s.Open.LatencyMS)
	}
	add("Table after joining the queue", s.MatchWaitMS)
	add("Longest outage of each player", s.Outages.ByPlayerMS)
	return t
}

func audited(s report.Summary) Table {
	t := Table{Title: "Audit", Note: "what every player was told, against a replay of every hand and the database"}
	a := s.Audit
	for _, r := range []struct {
		what string
		n    int
	}{
		{"Acknowledged moves that are lost", a.LostMoves},
		{"Moves that count twice", a.DuplicateMoves},
		{"Moves out of order", a.MovesOutOfOrder},
		{"Hands that did not end", a.HandsUnfinished},
		{"Hands missing in the database", a.HandsUnsettled},
		{"Hands settled twice", a.HandsTwice},
		{"Hands whose scores do not sum to zero", a.ScoreSumNonzero},
		{"Events that differ from the replay", a.EventsWrong},
		{"Questions that timed out", a.PromptsTimedOut},
		{"Hidden tiles that a seat has seen", a.HiddenTilesSeen},
	} {
		t.Rows = append(t.Rows, []string{r.what, fmt.Sprint(r.n)})
	}
	for _, what := range s.NotAudited {
		t.Rows = append(t.Rows, []string{"Not audited: " + what, ""})
	}
	return t
}

func costs(s report.Summary) Table {
	t := Table{Title: "Costs and refusals"}
	add := func(name, value string) { t.Rows = append(t.Rows, []string{name, value}) }
	c := s.CPUPerMove
	add("Processor time a move: nodes", report.Spent(c.Nodes))
	add("gateways", report.Spent(c.Gateway))
	add("players", report.Spent(c.Swarm))
	if s.Elections != nil {
		add("New leaders of a group", fmt.Sprint(*s.Elections))
	}
	add("Players told that nobody runs their table", fmt.Sprint(s.Notices.Waiting))
	add("Players told that it moves to another node", fmt.Sprint(s.Notices.Moving))
	if s.Diverted > 0 {
		add("Clients that were sent on by a gateway that was cut off", fmt.Sprint(s.Diverted))
	}
	if s.Departures > 0 {
		add("Clients that changed gateways as planned", fmt.Sprint(s.Departures))
	}
	for _, code := range slices.Sorted(maps.Keys(s.Errors)) {
		add("Refused: "+strings.ToLower(strings.ReplaceAll(code, "_", " ")), fmt.Sprint(s.Errors[code]))
	}
	return t
}

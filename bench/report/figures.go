package report

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// Figure is a measured value that thresholds and comparisons refer to by name.
type Figure struct {
	Name   string
	Unit   string // ms, µs, MB, % or "", which is a count or a rate
	About  string
	Higher bool // a higher value is better
	of     func(Summary) (v float64, known bool)
}

func always(of func(Summary) float64) func(Summary) (float64, bool) {
	return func(s Summary) (float64, bool) { return of(s), true }
}

// SignalFigures names the figures that need a player script, for CheckMeasurable.
const SignalFigures = " signal_p50 signal_p99 signals_lost signals_per_second"

// Figures lists all figures.
var Figures = []Figure{
	{"p50", "ms", "move latency, median", false, known(func(s Summary) float64 { return s.MoveLatencyMS.P50 })},
	{"p90", "ms", "move latency, 90th percentile", false, known(func(s Summary) float64 { return s.MoveLatencyMS.P90 })},
	{"p99", "ms", "move latency, 99th percentile", false, known(func(s Summary) float64 { return s.MoveLatencyMS.P99 })},
	{"p999", "ms", "move latency, 99.9th percentile", false, known(func(s Summary) float64 { return s.MoveLatencyMS.P999 })},
	{"max", "ms", "move latency, maximum", false, known(func(s Summary) float64 { return s.MoveLatencyMS.Max })},
	{"due_p99", "ms", "move latency from the scheduled time, 99th percentile (--rate only)", false, func(s Summary) (float64, bool) {
		if s.Open == nil {
			return 0, false
		}
		return s.Open.LatencyMS.P99, s.Open.LatencyMS.Max > 0
	}},
	{"signal_p50", "ms", "signal delay, median (--player only)", false, known(func(s Summary) float64 { return s.Signals.DelayMS.P50 })},
	{"signal_p99", "ms", "signal delay, 99th percentile (--player only)", false, known(func(s Summary) float64 { return s.Signals.DelayMS.P99 })},
	{"signals_lost", "%", "share of the signals that did not reach all listeners (--player only)", false, func(s Summary) (float64, bool) {
		return s.Signals.LostPercent(), s.Signals.Received > 0
	}},
	{"signals_per_second", "", "sent signals per second (--player only)", true, known(func(s Summary) float64 { return s.Signals.SentPerS })},
	{"match_wait_p50", "ms", "time from joining the queue to being seated, median", false, known(func(s Summary) float64 { return s.MatchWaitMS.P50 })},
	{"match_wait_p99", "ms", "time from joining the queue to being seated, 99th percentile", false, known(func(s Summary) float64 { return s.MatchWaitMS.P99 })},
	{"seated_p99", "ms", "time until a player has its first table, 99th percentile", false, known(func(s Summary) float64 { return s.Turnout.SeatedMS.P99 })},
	{"players_waiting", "", "players still waiting for a table when the play ended", false, always(func(s Summary) float64 { return float64(s.Unseated.Players) })},
	{"hand_wait_p99", "ms", "time that a connected player waits for a hand at open tables, 99th percentile", false, known(func(s Summary) float64 { return s.HandWaitMS.P99 })},
	{"longest_gap", "ms", "the slowest move, rejected ones included", false, known(func(s Summary) float64 { return s.LongestGapMS })},
	{"longest_outage", "ms", "longest wait of a player for a reply, an event or a new connection", false, always(func(s Summary) float64 { return s.LongestOutageMS })},
	{"generator_lag", "ms", "longest delay within the load generator before the wind-down", false, known(func(s Summary) float64 {
		if s.Phases == nil {
			return 0
		}
		return max(s.Phases.RampUp.Play.LagMS.Max, s.Phases.Steady.LagMS.Max)
	})},
	{"recovery", "ms", "time after an overload to regain 90 % of the earlier move rate (chaos only)", false, known(func(s Summary) float64 { return s.RecoveryMS })},
	{"peak_players", "", "most players connected at one time", true, known(func(s Summary) float64 { return float64(s.peakPlayers()) })},
	{"overlap", "%", "share of steady play in which all swarms played; bench report only", true, Summary.overlapPercent},
	{"players_out", "", "players whose longest_outage was 1 s or more", false, always(func(s Summary) float64 { return float64(s.Outages.Felt) })},
	{"turns_lost", "", "prompts that timed out or went to auto-play", false, func(s Summary) (float64, bool) {
		audited := s.HandsFinished+s.HandsUnfinished > 0 && s.Audit.Skipped&CheckTimeouts == 0
		return float64(s.Audit.PromptsTimedOut + s.PromptsUnreachable + s.PromptsAutoPlayed + s.PromptsPassed), audited
	}},
	{"moves", "", "acknowledged moves", true, always(func(s Summary) float64 { return float64(s.MovesAcked) })},
	{"moves_per_second", "", "acknowledged moves per second", true, always(func(s Summary) float64 { return s.MovesPerS })},
	{"hands", "", "finished hands", true, always(func(s Summary) float64 { return float64(s.HandsFinished) })},
	{"disconnects", "", "lost connections", false, always(func(s Summary) float64 { return float64(s.Disconnects) })},
	{"elections", "", "leader elections", false, func(s Summary) (float64, bool) {
		if s.Elections == nil {
			return 0, false
		}
		return float64(*s.Elections), true
	}},
	{"refused", "", "rejected calls", false, always(func(s Summary) float64 {
		n := 0
		for _, of := range s.Errors {
			n += of
		}
		return float64(n)
	})},
	{"cpu_gateways", "µs", "gateway CPU time per move", false, known(func(s Summary) float64 { return s.CPUPerMove.Gateway })},
	{"cpu_nodes", "µs", "node CPU time per move", false, known(func(s Summary) float64 { return s.CPUPerMove.Nodes })},
	{"memory_gateways", "MB", "peak total memory of the gateways", false, known(func(s Summary) float64 {
		return most(s.Timeline, func(p Point) float64 { return p.GatewayMB })
	})},
	{"memory_nodes", "MB", "peak total memory of the nodes", false, known(func(s Summary) float64 {
		return most(s.Timeline, func(p Point) float64 { return p.NodesMB })
	})},
}

// known wraps a figure for which zero means that it was not measured.
func known(of func(Summary) float64) func(Summary) (float64, bool) {
	return func(s Summary) (float64, bool) {
		v := of(s)
		return v, v > 0
	}
}

func most(t *Timeline, of func(Point) float64) (v float64) {
	if t != nil {
		for _, p := range t.Points {
			v = max(v, of(p))
		}
	}
	return v
}

// Measured returns the summary's figures by name, without those that were not measured.
func (s Summary) Measured() map[string]float64 {
	all := make(map[string]float64)
	if s.Error != "" && s.DurationS <= 0 { // its play did not start
		return all
	}
	for _, f := range Figures {
		if v, known := f.of(s); known {
			all[f.Name] = v
		}
	}
	return all
}

// FigureNames lists the figures, one per line, for --help.
func FigureNames() string {
	var b strings.Builder
	for _, f := range Figures {
		unit := f.Unit
		if unit != "" {
			unit = " (" + unit + ")"
		}
		fmt.Fprintf(&b, "  %-18s %s%s\n", f.Name, f.About, unit)
	}
	return b.String()
}

func figure(name string) (Figure, error) {
	if i := slices.IndexFunc(Figures, func(f Figure) bool { return f.Name == name }); i >= 0 {
		return Figures[i], nil
	}
	names := make([]string, len(Figures))
	for i, f := range Figures {
		names[i] = f.Name
	}
	return Figure{}, fmt.Errorf("unknown figure %q: want one of %s", name, strings.Join(names, ", "))
}

// missing stands in a comparison for the figure of a run that lacks it.
func (f Figure) missing() string {
	if f.Name == "turns_lost" || f.Name == "elections" {
		return notAudited
	}
	return "–"
}

// show formats a value with its unit.
func (f Figure) show(v float64) string {
	text := Number(v)
	if v == math.Trunc(v) && math.Abs(v) < 1e15 {
		text = fmt.Sprintf("%.0f", v)
	}
	if f.Unit != "" {
		text += " " + f.Unit
	}
	return text
}

package find

import (
	"fmt"
	"strings"
	"testing"

	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
)

func TestPaceSignalsAndScriptsFailAStep(t *testing.T) {
	g, _ := newGate(nil)
	more, _ := signalGate(nil)
	g = append(g, more...)
	late, lag := report.Signals{DelayMS: report.Millis{P50: 300, P90: 300, P99: 300}}, report.Millis{P50: 200, P90: 200, P99: 200}
	for name, c := range map[string]struct {
		report.Interval
		failure string
		limit   Resource
	}{
		"a little slower": {Interval: report.Interval{Slowdown: 0.2, Signals: report.Signals{Sent: 100, Missed: 4}}},
		"slow replies":    {report.Interval{Slowdown: 0.7}, "only 30 % of their pace", Unknown},
		"slow choices":    {report.Interval{Slowdown: 0.4, Effort: report.Effort{Deciding: 0.3}}, "only 60 % of their pace", Generator},
		"late calls":      {report.Interval{Effort: report.Effort{Late: 0.3}}, "load generator", Generator},
		"a busy script":   {report.Interval{Slowdown: 0.7, Effort: report.Effort{Script: 0.9}}, "player script", Script},
		"late signals":    {report.Interval{Signals: late}, "signal_p99 was 300 ms", Unknown},
		"read late":       {report.Interval{Signals: late, LagMS: lag}, "signal_p99 was 300 ms", Generator},
		"lost signals":    {report.Interval{Signals: report.Signals{Sent: 100, Missed: 6}}, "signals_lost was 6 %", Unknown},
	} {
		c.DurationS = 1
		step := stepOf(c.Interval)
		step.Failure, step.generator = g.judge(step)
		if !strings.Contains(step.Failure, c.failure) || (step.Failure == "") != (c.failure == "") {
			t.Errorf("%s: %q", name, step.Failure)
		}
		r := (&search{gate: g, held: []Step{{Players: 8}}, failed: []Step{step}}).result(nil)
		if c.failure != "" && (r.Limit.Resource != c.limit || r.LowerBound != (c.limit != Unknown) || strings.Contains(r.Limit.String(), "not the cluster") != r.LowerBound) {
			t.Errorf("%s: %v", name, r.Limit)
		}
	}
}

func TestThresholdsReplaceTheirOwnDefaults(t *testing.T) {
	for given, want := range map[string]string{
		"p50<1s":          "[p50<1s] [signal_p99<250ms signals_lost<5%]",
		"signal_p50<1s":   "[p99<1s signal_p50<1s] [signals_lost<5%]",
		"signals_lost<1%": "[p99<1s signals_lost<1%] [signal_p99<250ms]",
	} {
		thresholds, _ := report.ParseThresholds([]string{given}, false)
		g, _ := newGate(thresholds)
		more, _ := signalGate(thresholds)
		if got := fmt.Sprint(g, more); got != want {
			t.Errorf("%s: %s", given, got)
		}
	}
}

func TestFailedScriptIsTheLimit(t *testing.T) {
	held := Step{Players: 8, Signals: report.Signals{Sent: 5, SentPerS: 20}}
	r := (&search{held: []Step{held}}).result(&swarm.ScriptError{Cause: fmt.Errorf("at draw")})
	if r.Limit.Resource != Script || r.Incomplete() == nil || !strings.HasPrefix(r.Capacity(), "at least 8 players, 0 moves and 20.0 signals") {
		t.Errorf("%v: %s", r.Limit, r.Capacity())
	}
}

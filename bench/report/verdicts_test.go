package report

import (
	"strings"
	"testing"
)

func TestGeneratorShare(t *testing.T) {
	ms := func(p50, p90, p99 float64) Millis { return Millis{P50: p50, P90: p90, P99: p99} }
	for name, c := range map[string]struct {
		phase Phase
		short bool
	}{
		"no pace, beside its cluster":   {Phase{MoveLatencyMS: ms(7.2, 18.6, 29.9), LagMS: ms(1.6, 4.7, 10.3), Effort: Effort{Busy: 0.25}}, false},
		"a cluster faster than a timer": {Phase{MoveLatencyMS: ms(0.3, 0.6, 2), LagMS: ms(1.6, 2, 6)}, false},
		"an overloaded cluster":         {Phase{MoveLatencyMS: ms(900, 2000, 3000), LagMS: ms(8, 30, 120)}, false},
		"no moves":                      {Phase{LagMS: ms(3, 6, 30)}, false},
		"a lag below 20 ms":             {Phase{MoveLatencyMS: ms(12, 22, 35), LagMS: ms(10, 17, 19)}, true},
		"frequent stalls":               {Phase{MoveLatencyMS: ms(1, 2, 90), LagMS: ms(1.6, 2, 85)}, true},
		"all cores in use":              {Phase{MoveLatencyMS: ms(12, 22, 35), LagMS: ms(2, 4, 8), Effort: Effort{Busy: 0.95}}, true},
		"a slow choice of moves":        {Phase{MoveLatencyMS: ms(1, 2, 3), LagMS: ms(1.6, 2, 3), Effort: Effort{Busy: 0.1, Deciding: 0.9}}, true},
	} {
		if c.phase.Starved() != c.short {
			t.Errorf("%s: a share of %.2f", name, c.phase.GeneratorShare())
		}
	}
}

func TestDoubtsFailThresholds(t *testing.T) {
	day := func(seconds, line float64) Summary {
		calm := Stage{From: 500, To: 400, Interval: Interval{DurationS: seconds, InLine: line}}
		return Summary{Turnout: Turnout{Asked: 6000, Spare: 3, InLine: line}, Stages: []Stage{calm}}
	}
	ramp := func(next Stage) Summary {
		return Summary{Stages: []Stage{{To: 500, Interval: Interval{DurationS: 20, InLine: 200}}, next}}
	}
	idle := Summary{Turnout: Turnout{Asked: 40, Spare: 4, NeverSeated: 3}, Queues: []Queue{{Name: "a/b", Players: 37, MovesAcked: 9}, {Name: "a/c", Players: 3}}}
	for name, c := range map[string]struct {
		run          Summary
		why          string
		otherFigures bool // a threshold on disconnects fails too
	}{
		"all played":              {run: Summary{Turnout: Turnout{Asked: 400, Spare: 3}}},
		"left over":               {run: Summary{Turnout: Turnout{Asked: 7, Spare: 3, NeverSeated: 3, InLine: 3, InLineAtEnd: 3}}},
		"in line":                 {Summary{Turnout: Turnout{Asked: 400, Spare: 3, InLine: 248}}, "248 were waiting in line", true},
		"a late line":             {Summary{Turnout: Turnout{Asked: 400, Spare: 3, InLine: 9, InLineAtEnd: 60}}, "60 were waiting in line", true},
		"never seated":            {Summary{Turnout: Turnout{Asked: 400, Spare: 3, NeverSeated: 4}}, "4 were never seated", true},
		"not logged in":           {Summary{Turnout: Turnout{Asked: 400, Spare: 3, Absent: 1}}, "1 did not log in", true},
		"an earlier result":       {Summary{Players: 400, Unseated: Unseated{248, 30_000}}, "248 were waiting in line", true},
		"a line before the peak":  {day(60, 248), "stage 1: not all of the 500 players played", true},
		"a short line in a stage": {run: day(60, 25)},
		"the logins of a jump":    {run: day(1, 248)},
		"stopped in the stages":   {Summary{StoppedEarly: true, Stages: make([]Stage, 2)}, "stopped in stage 2", true},
		"stopped":                 {Summary{Players: 20, StoppedEarly: true}, "--duration 0", true},
		"no move":                 {Summary{DurationS: 8, HandsFinished: 4, Signals: Signals{Sent: 9}}, "--player", true},
		"only signals":            {run: Summary{DurationS: 8, Signals: Signals{Sent: 9, Received: 1}}},
		"a queue of timeouts":     {Summary{Queues: []Queue{{Name: "a/b", Players: 2, HandsFinished: 1, Idle: true}}}, "a/b made no move", true},
		"a line in a ramp":        {run: ramp(Stage{From: 500, To: 500, Interval: Interval{DurationS: 5}})},
		"a ramp to a peak":        {ramp(Stage{From: 500, To: 0, Interval: Interval{DurationS: 60}}), "stage 1: not all", true},
		"a ramp and a short hold": {ramp(Stage{From: 500, To: 500, Interval: Interval{DurationS: 4}}), "stage 1: not all", true},
		"a ramp and a lower hold": {ramp(Stage{From: 499, To: 499, Interval: Interval{DurationS: 60}}), "stage 1: not all", true},
		"a slow script":           {Summary{GeneratorShort: true, ScriptLimit: "at spin"}, "script was the bottleneck, so the figures do not measure the cluster: at spin", false},
		"a line of newcomers":     {Summary{Turnout: Turnout{Asked: 400, NeverSeated: 188, InLineAtEnd: 344}}, ": 344 were waiting in line, including 188 who", true},
		"a queue without play":    {idle, "none of the 3 players of a/c played", true},
		"generator":               {Summary{GeneratorShort: true, GeneratorShare: 0.8}, "short of CPU (its share of the result is 80 %)", false},
	} {
		for text, fails := range map[string]bool{"p99<50ms": c.why != "", "moves_per_second>1": c.why != "", "disconnects=0": c.otherFigures} {
			gate, _ := ParseThresholds([]string{text}, false)
			if err := c.run.Doubts().Check(gate); (err != nil) != fails || fails && !strings.Contains(err.Error(), c.why) {
				t.Errorf("%s, %s: %v", name, text, err)
			}
		}
		if warnings := strings.Join(c.run.Warnings(), "; "); !strings.Contains(warnings, c.why) || c.why == "" && warnings != "" {
			t.Errorf("%s: warnings %q", name, warnings)
		}
	}
}

func TestMergeKeepsTheLine(t *testing.T) {
	a, b := startedAt(t, 0), startedAt(t, 0.1)
	a.Turnout, b.Turnout = Turnout{Asked: 100, InLine: 40}, Turnout{Asked: 100, InLine: 20}
	if err := mustMerge(t, a, b).Unplayed(); err == nil || !strings.Contains(err.Error(), "60 were waiting") {
		t.Error(err)
	}
	stages := []Stage{{To: 100, Interval: Interval{DurationS: 10, InLine: 40}}}
	a.Turnout, a.Stages, b.Turnout, b.Stages = Turnout{Asked: 5000}, stages, Turnout{Asked: 5000}, stages
	if err := mustMerge(t, a, b).Unplayed(); err == nil || !strings.Contains(err.Error(), "80 were waiting") {
		t.Errorf("in a stage: %v", err)
	}
}

func TestUnfinishedRoundsAreNotCalledClean(t *testing.T) {
	open := []string{"moves, events and results of 4 rounds that were still in play at the end"}
	none := Summary{HandsUnfinished: 4, NotAudited: open}
	none.MarkUnaudited()
	if verdict := none.Audit.String(); verdict != notAudited {
		t.Errorf("no hand was finished, but the verdict is %q", verdict)
	}
	some := Summary{HandsFinished: 9, HandsUnfinished: 4, NotAudited: open, Queues: []Queue{{HandsFinished: 9}, {}}}
	some.MarkUnaudited()
	if some.Audit.String() != "clean" || some.Audit.Skipped != CheckFinished || some.Queues[0].Audit != some.Audit || some.Queues[1].Audit != none.Audit {
		t.Errorf("%#v, %#v", some.Audit, some.Queues)
	}
}

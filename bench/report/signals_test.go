package report

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestSignalsInReportsAndThresholds(t *testing.T) {
	a, b := startedAt(t, 0), startedAt(t, 0)
	b.Timeline.Zero = b.Timeline.Zero.Add(1)
	a.Signals = Signals{Sent: 100, Received: 300, SentPerS: 10, ReceivedPerS: 30, Untimed: 7, Unsent: 1, Missed: 2, Dropped: map[string]int{"RATE": 3, notAllowed: 40}}
	a.Signals.DelayMS, a.Histograms["signals.delay_ms"] = Millis{Max: 2}, map[int64]int64{2000: 300}
	b.Signals, b.Histograms["signals.delay_ms"] = a.Signals, map[int64]int64{90_000: 10}
	a.Chats, b.PromptsPassed, b.Slowdown, b.Audit = 5, 6, 0.5, Audit{Signals: true, SignalsOutOfOrder: 2, Skipped: CheckAudience}
	text, _ := json.Marshal(mustMerge(t, a, b))
	var all Summary
	if err := json.Unmarshal(text, &all); err != nil || !strings.Contains(string(text), `"signals_misdelivered":null`) {
		t.Fatalf("%v: %s", err, text)
	}
	for _, want := range []string{
		"20.0/s sent and 60.0/s received in steady play; 200 and 600 in all; the rules let nobody hear 80", "max 90.0 ms; without 14 that",
		"8 (4.00 %): 2 not sent, 4 missed by a listener, 6 dropped as RATE", "chat 5 messages", "passed 6 prompts", "only 50 % of their pace", "BROKEN: 2 signals out of order",
	} {
		if !strings.Contains(printed(all), want) {
			t.Errorf("no %q in %s", want, printed(all))
		}
	}
	gate, _ := ParseThresholds([]string{"signals_lost=4%", "signal_p50<3ms", "signal_p99>80ms", "signals_per_second>19.9"}, false)
	if err := CheckThresholds(gate, all.Measured()); err != nil {
		t.Error(err)
	}
	none := startedAt(t, 0)
	if err := CheckThresholds(gate, none.Measured()); err == nil || strings.Count(err.Error(), "did not measure") != 4 || strings.Contains(printed(none), "signal") {
		t.Errorf("without signals: %v", err)
	}
}

func TestScriptIsBlamedOnlyIfItIsBusy(t *testing.T) {
	for _, c := range []struct {
		effort          Effort
		script, starved bool
	}{
		{Effort{Script: 0.9}, true, true}, {Effort{Script: 0.6}, false, false}, {Effort{Script: 0.6, Late: 0.3}, true, true},
		{Effort{Script: 0.6, Deciding: 0.3}, true, true}, {Effort{Script: 0.2, Late: 0.3}, false, true}, {Effort{Late: 0.2}, false, false},
	} {
		if (c.effort.ScriptLimit() != "") != c.script || (Interval{Effort: c.effort}).Starved() != c.starved {
			t.Errorf("%+v", c)
		}
	}
	if text := (Effort{Script: 1, Stack: "\n  at a\x1b\n  at b"}).ScriptLimit(); !strings.Contains(text, "It was at:\n    ") || !strings.HasSuffix(text, "\n    at b") || strings.Contains(text, "\x1b") {
		t.Errorf("%q", text)
	}
	lagging := Interval{Signals: Signals{DelayMS: Millis{P50: 12, P90: 22, P99: 35}}, LagMS: Millis{P50: 10, P90: 17, P99: 19}}
	if !lagging.Starved() {
		t.Error("the generator's lag passes as the delay of signals")
	}
}

func TestSignalsThatNobodyMayHearFailTheRun(t *testing.T) {
	for name, c := range map[string]struct {
		signals Signals
		fails   bool
	}{
		"a game without signalTo": {Signals{Sent: 200, Dropped: map[string]int{notAllowed: 180}}, true},
		"a few after a hand":      {Signals{Sent: 200, Dropped: map[string]int{notAllowed: 3}}, false},
		"many silenced players":   {Signals{Sent: 200, Received: 20, Dropped: map[string]int{notAllowed: 180}}, false},
	} {
		err := Summary{DurationS: 5, MovesAcked: 10, Signals: c.signals}.Incomplete()
		if (err != nil) != c.fails || c.fails && !strings.Contains(err.Error(), "signalTo") {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestMergedPhaseHasTheWorstEffort(t *testing.T) {
	p := Phase{Effort: Effort{Busy: 0.9, Deciding: 0.1}}
	p.add(Phase{Effort: Effort{Busy: 0.2, Deciding: 0.3, Script: 0.8, Late: 0.4, Stack: "at draw"}})
	if want := (Effort{Busy: 0.9, Deciding: 0.3, Script: 0.8, Late: 0.4, Stack: "at draw"}); p.Effort != want {
		t.Errorf("%+v", p.Effort)
	}
}

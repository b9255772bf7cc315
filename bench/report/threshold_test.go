package report

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"teahouse/bench/report/number"
)

func TestThresholds(t *testing.T) {
	measured := Summary{MoveLatencyMS: Millis{P99: 49}, MovesPerS: 200, Disconnects: 0}.Measured()
	for text, want := range map[string]string{
		"p99<50ms":             "",
		" p99 <= 0.049 s ":     "",
		"p99<49":               "threshold p99<49 not met: measured 49 ms",
		"p99<1.000s":           "",
		"p99<49.1250":          "",
		"moves<0.500":          "",
		"disconnects=0":        "",
		"disconnects>0":        "measured 0",
		"moves_per_second>200": "measured 200",
		"cpu_nodes<1":          "did not measure that figure",
		"due_p99<1s":           "did not measure that figure",
	} {
		all, err := ParseThresholds([]string{text}, false)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		if err := CheckThresholds(all, measured); err == nil != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
}

func TestBadThresholds(t *testing.T) {
	for text, want := range map[string]string{
		"p98<50ms":               `unknown figure "p98": want one of p50, p90`,
		"p99 50ms":               "want a figure",
		"p99<":                   "want a figure",
		"p99<1.2.3":              "not a number",
		"disconnects<1ms":        "not measured in ms",
		"moves>1.000":            "write 1000 or 1",
		"p99<20.000":             "write 20000 or 20",
		"moves_per_second>2.125": "write 2125 or 2.1250",
		"p99<5MB":                "not measured in MB",
		"":                       "want a figure",
	} {
		if _, err := ParseThresholds([]string{"p50<1s", text}, false); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
	if _, err := ParseThresholds([]string{"p99<1.2ms"}, true); err == nil || !strings.Contains(err.Error(), "no unit") {
		t.Errorf("a ratio with a unit: %v", err)
	}
}

func TestCompare(t *testing.T) {
	a := map[string]float64{"p50": 10, "moves_per_second": 100, "disconnects": 0, "max": 5, "hands": 3}
	b := map[string]float64{"p50": 15, "moves_per_second": 150, "disconnects": 2, "max": 5.2}
	thresholds, err := ParseThresholds([]string{"p50<1.4", "max<1.100", "disconnects<=1"}, true)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	err = Compare(&out, []Measured{{Name: "before", Figures: a}, {Name: "after", Figures: b}, {Name: "same", Figures: maps.Clone(a)}}, thresholds)
	if err == nil || err.Error() != "after: threshold p50<1.4 not met: measured 1.50\nafter: threshold disconnects<=1 not met: measured +Inf" {
		t.Errorf("%v", err)
	}
	lines := make(map[string][]string)
	for line := range strings.Lines(out.String()) {
		if words := strings.Fields(line); len(words) > 0 {
			lines[words[0]] = words[1:]
		}
	}
	for name, want := range map[string]string{
		"p50": "10 ms 15 ms 1.50 worse 10 ms 1.00", "moves_per_second": "100 150 1.50 better 100 1.00", "disconnects": "0 2 +Inf worse 0 1.00",
		"max": "5 ms 5.20 ms 1.04 5 ms 1.00", "hands": "3 – 3 1.00",
	} {
		if !slices.Equal(lines[name], strings.Fields(want)) {
			t.Errorf("%s: %v, want %s", name, lines[name], want)
		}
	}
}

func TestThresholdsOnUnmeasuredFigures(t *testing.T) {
	all, _ := ParseThresholds([]string{"p99<1s", "overlap>=90"}, false)
	if err := CheckMeasurable(all, "recovery due_p99"); err != nil {
		t.Error(err)
	}
	if err := CheckMeasurable(all, "recovery overlap"); err == nil || !strings.Contains(err.Error(), "overlap>=90") {
		t.Errorf("overlap is not measured: %v", err)
	}
}

func TestCompareJudgesCountsOnlyUnderOneLoad(t *testing.T) {
	first := Measured{Name: "a", Figures: map[string]float64{"p99": 1, "moves": 100}, Load: Load{Players: 12, Seconds: 30}}
	for load, same := range map[Load]bool{{12, 31}: true, {11, 30}: false, {12, 60}: false, {12, 15}: false} {
		var out strings.Builder
		err := Compare(&out, []Measured{first, {Name: "b", Figures: map[string]float64{"p99": 2, "moves": 200}, Load: load}}, nil)
		has := func(text string) bool { return strings.Contains(out.String(), text) }
		if err != nil || !has("worse") || has("better") != same || has("warning: b") == same {
			t.Errorf("%+v: %v\n%s", load, err, &out)
		}
	}
}

func TestBacklogCountsAsLatency(t *testing.T) {
	for _, n := range []int{101, 1_000_001} {
		var l Latency
		l.RecordBacklog(n, float64(n-1)/10)
		samples := int64(0)
		for _, count := range l.Histogram() {
			samples += count
		}
		if m := l.Millis(); samples != int64(n) || m.Max != 10_000 || m.P50 < 4950 || m.P50 > 5050 {
			t.Errorf("%d tasks in 10 s: %d samples, %v", n, samples, m)
		}
	}
	if v, known := (Summary{Open: &OpenLoop{Rate: 1}}).Measured()["due_p99"]; known {
		t.Errorf("no move was made, yet due_p99 is %v", v)
	}
}

func TestAmbiguousNumberSuggestsAcceptedOnes(t *testing.T) {
	if err := number.Unambiguous("1.234"); err == nil || !strings.HasSuffix(err.Error(), "write 1234 or 1.2340") {
		t.Error(err)
	}
}

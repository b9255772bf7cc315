package report

import (
	"strings"
	"testing"
	"time"
)

func printed(s Summary) string {
	var out strings.Builder
	s.Print(&out)
	return strings.Join(strings.Fields(out.String()), " ")
}

func TestPartialOverlapHasNoClusterCPU(t *testing.T) {
	if got := mustMerge(t, startedAt(t, 0), startedAt(t, 3)).CPUPerMove; got != (CPU{Swarm: 1000}) {
		t.Errorf("%+v", got)
	}
}

func TestMergeOfUnlikeSwarms(t *testing.T) {
	remote := startedAt(t, 0.1)
	remote.Open, remote.Elections, remote.NotAudited = &OpenLoop{Rate: 100, Missing: 7}, nil, []string{NoStatus}
	remote.Phases.RampUp.BehindS, remote.StoppedEarly = 2, true
	open := startedAt(t, 0.2)
	open.Open = &OpenLoop{Rate: 100}
	text := printed(mustMerge(t, mustMerge(t, startedAt(t, 0), remote), open))
	for _, want := range []string{"(open and closed loops)", "warning only some swarms", "up to 2.00 s late", "missed --rate by 7", "stopped before its end"} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in %s", want, text)
		}
	}
	if strings.Contains(text, "not audited") {
		t.Errorf("one swarm has counted the elections: %s", text)
	}
}

func TestPrintQualifiesItsFigures(t *testing.T) {
	for want, s := range map[string]Summary{
		"players 0 for 0.0 s match wait": {},
		"2 hands were still open":        {HandsUnfinished: 3, RoundsVoided: 1},
	} {
		if text := printed(s); !strings.Contains(text, want) {
			t.Errorf("no %q in %s", want, text)
		}
	}
}

func TestCompareNamesFailedRuns(t *testing.T) {
	good := Measured{Name: "good", Figures: map[string]float64{"p99": 1}}
	bad := Measured{Name: "bad", Figures: good.Figures, Failure: "BROKEN", Warnings: []string{"slow"}}
	limit, _ := ParseThresholds([]string{"p99<1.2"}, true)
	for _, c := range []struct {
		runs       []Measured
		thresholds []Threshold
		fails      bool
	}{{[]Measured{good, bad}, limit, true}, {[]Measured{bad, good}, limit, false}, {[]Measured{good, bad}, nil, false}} {
		var out strings.Builder
		err := Compare(&out, c.runs, c.thresholds)
		if (err != nil) != c.fails || !strings.HasSuffix(out.String(), "warning: bad: slow\nfailed run: bad: BROKEN\n") {
			t.Errorf("%+v: %v\n%s", c, err, &out)
		}
	}
}

func TestOverlapThreshold(t *testing.T) {
	if _, err := ParseThresholds([]string{"overlap>=90%", "overlap>=90"}, false); err != nil {
		t.Error(err)
	}
	if _, err := ParseThresholds([]string{"overlap>=90"}, true); err == nil {
		t.Error("it is accepted as a ratio")
	}
}

func TestCommandCanBePasted(t *testing.T) {
	got := strings.Join(shown([]string{"--db", "u:secret@tcp(h)/d", "--threshold", "p99<1ms", "it's"}), " ")
	if want := `--db … --threshold 'p99<1ms' 'it'\''s'`; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestTimesAreRounded(t *testing.T) {
	r := Recorder{began: time.Unix(0, 0)}
	if got := r.since(time.UnixMilli(-1882)); got != -1.882 {
		t.Error(got)
	}
}

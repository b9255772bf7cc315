package report

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
)

// merged merges results and passes the outcome through a file's JSON.
func merged(t *testing.T, results ...Summary) (s Summary, err error) {
	t.Helper()
	files := make(map[string]Summary)
	for i, r := range results {
		files[string(rune('a'+i))] = r
	}
	all, err := Merge(files)
	if err != nil {
		return s, err
	}
	text, err := json.Marshal(all)
	if err != nil {
		t.Fatal(err)
	}
	return s, json.Unmarshal(text, &s)
}

// startedAt is a swarm of 8 players whose 10 s of steady play began after so many seconds.
func startedAt(t *testing.T, seconds float64) Summary {
	start := time.Duration(seconds * float64(time.Second))
	s := saved(t, start, time.Millisecond)
	s.Run = &Run{Command: "bench swarm --json " + start.String()}
	return s
}

func mustMerge(t *testing.T, results ...Summary) Summary {
	t.Helper()
	s, err := merged(t, results...)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// byOldRelease returns a merged result as release 0.5.0 wrote it.
func byOldRelease(s Summary) Summary {
	s.Overlap, s.Warning = nil, ""
	return s
}

func TestOverlapIsReported(t *testing.T) {
	a, b, c, late := startedAt(t, 0), startedAt(t, 0.25), startedAt(t, 0.5), startedAt(t, 6)
	for _, w := range []struct {
		all           Summary
		text, warning string
		percent       int
	}{
		{a, "", "", 0},
		{mustMerge(t, a, c), "2 swarms for 9.50 s (90 % of steady play), at 200 moves/s; peak of 16 connected players", "", 90},
		{mustMerge(t, mustMerge(t, c, a), b), "3 swarms for 9.50 s (90 % of steady play), at 300 moves/s; peak of 24 connected players", "", 90},
		{mustMerge(t, late, a), "2 swarms for 4.00 s (25 % of steady play), at 200 moves/s; peak of 16 connected players", "only 25 %", 25},
		{mustMerge(t, a, startedAt(t, 0.54)), "2 swarms for 9.46 s (89 % of steady play), at 200 moves/s; peak of 16 connected players", "only 89 %", 89},
		{byOldRelease(mustMerge(t, a, c)), "unknown; peak of 16 connected players", "0.5.0", 0},
		{mustMerge(t, byOldRelease(mustMerge(t, a, c)), b), "unknown; peak of 24 connected players", "0.5.0", 0},
	} {
		text, warning := w.all.Together()
		if text != w.text || !strings.Contains(warning, w.warning) || (warning == "") != (w.warning == "") {
			t.Errorf("%q, %q; want %q, %q", text, warning, w.text, w.warning)
		}
		var out strings.Builder
		w.all.Print(&out)
		if !strings.Contains(out.String(), text) || !strings.Contains(out.String(), warning) {
			t.Errorf("no %q or no %q in\n%s", text, warning, &out)
		}
		if o := w.all.Overlap; o != nil && (w.all.Warning != warning || o.PeakPlayers != w.all.Players) {
			t.Errorf("the JSON has %+v and the warning %q", o, w.all.Warning)
		}
		if figures := w.all.Measured(); int(figures["overlap"]) != w.percent || int(figures["peak_players"]) != w.all.Players {
			t.Errorf("%s: %v", text, figures)
		}
	}
}

func TestOverlapOnArrivalMergesWithAWarning(t *testing.T) {
	late := startedAt(t, 12)
	late.Phases.RampUp.DurationS, late.Phases.RampUp.Play.MovesAcked = 5, 1
	if all := mustMerge(t, startedAt(t, 0), late); all.Overlap.DurationS != 0 || !strings.Contains(all.Warning, "only 0 %") {
		t.Errorf("an overlap of %v s has the warning %q", all.Overlap.DurationS, all.Warning)
	}
}

func TestOverlapRateIsThatOfTheCommonTime(t *testing.T) {
	a := startedAt(t, 0)
	for i := range 12 {
		a.Timeline.Points[i].MovesPerS = 500 // while it had the cluster to itself
	}
	if got := mustMerge(t, a, startedAt(t, 6)).Overlap.MovesPerS; got != 200 {
		t.Errorf("%v moves a second", got)
	}
}

func TestMergeRefusesWhatIsNotOneLoad(t *testing.T) {
	a, b, c := startedAt(t, 0), startedAt(t, 1), startedAt(t, 2)
	ab, bc, damaged := mustMerge(t, a, b), mustMerge(t, b, c), mustMerge(t, a, b)
	damaged.Overlap.Swarms = nil
	here, elsewhere := b, c
	here.Cluster, elsewhere.Cluster = "1", "2"
	for name, w := range map[string]struct {
		results []Summary
		want    string
	}{
		"one after the other":      {[]Summary{a, startedAt(t, 10)}, "does not overlap that of a"},
		"a clock that is behind":   {[]Summary{a, startedAt(t, -180)}, "2m50s apart"},
		"a chain":                  {[]Summary{a, startedAt(t, 6), startedAt(t, 12)}, "c: its play does not overlap that of a"},
		"a chain through a merge":  {[]Summary{ab, startedAt(t, 10.5)}, "does not overlap"},
		"a merge and its part":     {[]Summary{b, ab}, "b: it holds the same run as a"},
		"a merge before its part":  {[]Summary{ab, b}, "a: it holds the same run as b"},
		"another cluster":          {[]Summary{mustMerge(t, a, here), elsewhere}, "another cluster"},
		"merges that share a part": {[]Summary{ab, bc}, "it holds the same run as a"},
		"a nested part":            {[]Summary{mustMerge(t, a, bc), c}, "a: it holds the same run as b"},
		"an old merge and a part":  {[]Summary{byOldRelease(ab), b}, "may hold the same run as a"},
		"a part and an old merge":  {[]Summary{b, byOldRelease(ab)}, "may hold the same run as a"},
		"an old and a new merge":   {[]Summary{byOldRelease(ab), bc}, "may hold the same run as"},
		"no list of swarms":        {[]Summary{damaged, c}, "incomplete"},
	} {
		if _, err := merged(t, w.results...); err == nil || !strings.Contains(err.Error(), w.want) {
			t.Errorf("%s: %v, want %q", name, err, w.want)
		}
	}
	b.Run = a.Run // the same command on two machines
	mustMerge(t, a, b)
}

package report

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
)

// saved is the saved result of a swarm that made 100 moves a second for 10 s, each with the same latency.
func saved(t *testing.T, start, took time.Duration) (s Summary) {
	var r Recorder
	var l Latency
	zero := time.Unix(1000, 0).Add(start)
	for i := range time.Duration(20) {
		r.Add(Step{End: zero.Add((i + 1) * firstStep), Length: firstStep, Moves: 50, Players: 8, Disconnects: 1, Cores: CPU{Nodes: 0.5, Swarm: 0.1}})
	}
	r.Mark(time.Unix(1007, 0), Fault, "node-1 is down")
	l.record(took.Microseconds(), 1000)
	text, err := json.Marshal(Summary{
		Players: 8, DurationS: 10, MovesAcked: 1000, MovesPerS: 100, MoveLatencyMS: l.Millis(), HandsFinished: 10, HandsShared: 2, Elections: new(3),
		Errors: map[string]int{"PROMPT_GONE": 1}, CPUPerMove: CPU{Nodes: 5000, Swarm: 1000}, Timeline: r.Timeline(),
		Phases: &Phases{Steady: Phase{DurationS: 10, MovesAcked: 1000}}, Histograms: map[string]map[int64]int64{"move_latency_ms": l.Histogram()},
	})
	if err != nil || json.Unmarshal(text, &s) != nil {
		t.Fatal(err)
	}
	return s
}

func TestMerge(t *testing.T) {
	slow := saved(t, time.Microsecond, 123456*time.Microsecond)
	slow.Audit.LostMoves, slow.GeneratorShort, slow.Error = 1, true, "no database"
	all, err := Merge(map[string]Summary{"a": saved(t, 0, time.Millisecond), "b": saved(t, 2*time.Microsecond, time.Millisecond), "c": slow})
	if err != nil {
		t.Fatal(err)
	}
	if want := (Millis{1, 123.456, 123.456, 123.456, 123.456}); all.MoveLatencyMS != want {
		t.Errorf("latency %v, want %v", all.MoveLatencyMS, want)
	}
	var out strings.Builder
	if err := all.Print(&out); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"3000 moves in 10.0 s, 300/s", "players 24 ", "hands 24 finished", "elections 3 ", "nodes 1667 µs, swarm 1000 µs", "3 PROMPT_GONE",
		"BROKEN: 1 moves lost", "INCOMPLETE: c: no database", "load generator was short of CPU",
	} {
		if !strings.Contains(strings.Join(strings.Fields(out.String()), " "), want) {
			t.Errorf("no %q in\n%s", want, &out)
		}
	}
}

func TestMergeAlignsTimelines(t *testing.T) {
	all, err := Merge(map[string]Summary{"a": saved(t, 5*time.Second, time.Millisecond), "b": saved(t, 0, time.Millisecond)})
	if err != nil || all.DurationS != 15 || len(all.Timeline.Points) != 30 {
		t.Fatalf("%v s, %+v, %v", all.DurationS, all.Timeline, err)
	}
	for i, swarms := range map[int]int{9: 1, 10: 2, 19: 2, 20: 1} {
		n := float64(swarms)
		want := Point{At: float64(i+1) / 2, Length: 0.5, MovesPerS: 100 * n, Players: 8 * swarms, Disconnects: swarms, NodesCPU: 0.5, SwarmCPU: 0.1 * n}
		if got := all.Timeline.Points[i]; got != want {
			t.Errorf("%+v, want %+v", got, want)
		}
	}
	if marks := all.Timeline.Marks; len(marks) != 1 || marks[0].At != 7 {
		t.Errorf("%+v", marks)
	}
}

func TestMergeRefuses(t *testing.T) {
	for want, spoil := range map[string]func(*Summary){
		"no histograms":     func(s *Summary) { s.Histograms = nil },
		"is missing":        func(s *Summary) { clear(s.Histograms) },
		"is invalid":        func(s *Summary) { s.Histograms["move_latency_ms"][-1] = 1 },
		"did not start":     func(s *Summary) { s.DurationS = 0 },
		"the same run as a": func(s *Summary) { s.Timeline.Zero = time.Unix(1000, 0) },
	} {
		b := saved(t, time.Second, time.Millisecond)
		spoil(&b)
		_, err := Merge(map[string]Summary{"a": saved(t, 0, time.Millisecond), "b": b})
		if err == nil || !strings.Contains(err.Error(), want) || !strings.HasPrefix(err.Error(), "cannot merge b") {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

func TestMergeKeepsOpenWaitsAndReturns(t *testing.T) {
	a, b, c := saved(t, 0, time.Millisecond), saved(t, time.Microsecond, time.Millisecond), saved(t, 2*time.Microsecond, time.Millisecond)
	a.Unseated, b.Unseated = Unseated{3, 900}, Unseated{1, 20}
	for _, s := range []*Summary{&a, &b} {
		s.MovesUnanswered, s.PromptsAutoPlayed, s.PromptsUnreachable, s.Audit.PromptsTimedOut = 1, 2, 4, 8
		s.Returns = &Returns{Count: 5, ResumeMS: Millis{Max: 1}}
		s.Histograms["returns.resume_ms"] = map[int64]int64{1000: 5}
	}
	b.Timeline.Points[3].ClusterMS = 40
	all, err := Merge(map[string]Summary{"a": a, "b": b, "c": c})
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"4 players still waiting for a table at the end, for up to 900.0 ms", "unanswered 2 moves", "auto-played 4 ", "returns 10 ", "resume p50 1.0 ms",
	} {
		if !strings.Contains(printed(all), want) {
			t.Errorf("no %q in %s", want, printed(all))
		}
	}
	if lost, cluster := all.Measured()["turns_lost"], all.Timeline.Points[3].ClusterMS; lost != 28 || cluster != 40 {
		t.Errorf("%v turns lost; the cluster's part is %v ms", lost, cluster)
	}
}

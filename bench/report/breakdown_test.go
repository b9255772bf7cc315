package report

import (
	"strings"
	"testing"
	"time"
)

func savedDay(t *testing.T, start, took time.Duration) Summary {
	s := saved(t, start, took)
	s.Stages = []Stage{{To: 80, Interval: Interval{DurationS: 10, Wanted: 80, Players: 60, Playing: 56, Waiting: 4, MovesPerS: 100, MoveLatencyMS: s.MoveLatencyMS}}}
	s.Queues = []Queue{
		{Name: "a/b", Weight: 3, Players: 6, MovesAcked: 1000, MoveLatencyMS: s.MoveLatencyMS, HandsFinished: 10, HandsShared: 2},
		{Name: "c\x1b/d", Weight: 1, Players: 2},
	}
	s.Drops = &Drops{Count: 3, Resumed: 2, ResumeMS: s.MoveLatencyMS}
	for _, path := range []string{"stages.0.move_latency_ms", "queues.a/b.move_latency_ms", "drops.resume_ms"} {
		s.Histograms[path] = s.Histograms["move_latency_ms"]
	}
	s.HandsFinished = 10
	s.MarkUnaudited()
	return s
}

func TestStagesQueuesAndDropsAreMergedAndPrinted(t *testing.T) {
	a, b := savedDay(t, 0, time.Millisecond), savedDay(t, time.Microsecond, 200*time.Millisecond)
	b.Queues[0].Audit.LostMoves = 1
	all, err := Merge(map[string]Summary{"a": a, "b": b})
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := all.Print(&out); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		" 1 10 0 to 160 112 8 200 1.00 200 200 - - ", " a/b 3 12 200 1.00 200 200 - 16 BROKEN: 1 moves lost ", ` "c\x1b/d" 1 4 0 - - - - 0 not audited `,
		"dropped 6 connections on purpose, 4 resumed; time to resume p50 1.0 ms, p90 200.0 ms", "stage 1 missed its load: 40 of its 160 players",
	} {
		if !strings.Contains(strings.Join(strings.Fields(out.String()), " "), want) {
			t.Errorf("no %q in\n%s", want, &out)
		}
	}
	b.Stages, b.Queues = []Stage{{Interval: Interval{DurationS: 5}}}, nil
	if all, err = Merge(map[string]Summary{"a": a, "b": b}); err != nil || len(all.Breakdowns()) > 0 {
		t.Errorf("swarms with other stages and queues: %v, %v", all.Breakdowns(), err)
	}
}

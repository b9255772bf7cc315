package swarm

import (
	"math"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/bench/report"
	"teahouse/pkg/wire/wirepb"
)

func TestTimeToBeSeated(t *testing.T) {
	queued := func(l line, c *wirepb.Call) { l.reply(c, wirepb.Code_OK, &wirepb.JoinReply{Ticket: 1}) }
	after := func(wait time.Duration, progress *wirepb.Progress) func(line, *wirepb.Call) {
		return func(l line, c *wirepb.Call) {
			notify := func(n *wirepb.Notice) { l.push(&wirepb.Push{Kind: wirepb.Push_NOTICE, Payload: payloadOf(n)}) }
			queued(l, c)
			progress.Ticket = 1
			notify(&wirepb.Notice{Body: &wirepb.Notice_Progress{Progress: progress}})
			time.Sleep(wait)
			notify(&wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: 1, Table: 7}}})
		}
	}
	for name, c := range map[string]struct {
		join          func(line, *wirepb.Call)
		seconds, line float64
		why           string
	}{
		"at once":              {line.seat, 0, 0, ""},
		"a wait for opponents": {after(5200*time.Millisecond, &wirepb.Progress{People: 2, Seats: 8}), 5.2, 0, ""},
		"in line":              {after(5200*time.Millisecond, &wirepb.Progress{Full: true}), 5.2, 5.0 / 30, "waiting in line"},
		"a slow coordinator":   {after(8200*time.Millisecond, &wirepb.Progress{People: 8, Seats: 8}), 8.2, 6.5 / 30, "waiting in line"},
		"never":                {queued, 60, 1, "1 were never seated"},
	} {
		sum := playAgainst(t, methods{"queue.join": c.join, "queue.cancel": refuse(wirepb.Code_OK), "table.attach": line.prompt, "table.move": refuse(wirepb.Code_OK)}, 0)
		if !near(sum.Turnout.SeatedMS.Max, c.seconds) || math.Abs(sum.Turnout.InLine-c.line) > 0.02 {
			t.Errorf("%s: %#v", name, sum.Turnout)
		}
		if (sum.Unplayed() == nil) != (c.why == "") || !strings.Contains(sum.Warning, c.why) {
			t.Errorf("%s: %v; the warning is %q", name, sum.Unplayed(), sum.Warning)
		}
		if sum.Audit.Skipped&report.CheckMoves == 0 {
			t.Errorf("%s: no hand was finished, but the moves count as audited", name)
		}
	}
}

func TestLineCountsThoseWhoWereNotToldYet(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := unconnected(t, Config{Players: 4, Mix: []Share{{"a", 1}, {"b", 1}}})
		full := &wirepb.Notice{Body: &wirepb.Notice_Progress{Progress: &wirepb.Progress{Full: true}}}
		s.players[0].notice(&wirepb.Push{Payload: payloadOf(full)})
		for _, want := range []int{1, 0} { // only in the queue that is full, and only while it is
			time.Sleep(1100 * time.Millisecond)
			for _, p := range s.players[1:] {
				p.seating.end()
				p.seating.begin()
			}
			if got := s.line(time.Now()); got != want {
				t.Errorf("%d are in line, want %d", got, want)
			}
		}
	})
}

func TestLineAtAPeakOfALongRun(t *testing.T) {
	var m turnoutMeter
	for i := range 100 * lineSamples {
		m.add(map[bool]int{true: 248}[i/lineSamples == 50])
	}
	m.end(0)
	if m.worst != 248 {
		t.Errorf("the worst line is %v", m.worst)
	}
}

func TestGeneratorIsJudgedByItsWorstStage(t *testing.T) {
	took := report.Millis{P50: 12, P90: 22, P99: 35}
	for lag, short := range map[float64]bool{1: false, 10: true} {
		sum := report.Summary{Phases: &report.Phases{Steady: report.Phase{MoveLatencyMS: took}}}
		sum.Stages = []report.Stage{{Interval: report.Interval{MoveLatencyMS: took, LagMS: report.Millis{P50: lag}}}}
		(&Swarm{cpu: new(cpuMeter)}).judgeGenerator(&sum)
		if sum.GeneratorShort != short {
			t.Errorf("a lag of %v ms gives a share of %.2f", lag, sum.GeneratorShare)
		}
	}
}

func TestLagLowersTheLoadOnlyBesideAShortThinkTime(t *testing.T) {
	lagging := report.Phase{MoveLatencyMS: report.Millis{P50: 12, P90: 22, P99: 35}, LagMS: report.Millis{P50: 10, P90: 17, P99: 19}}
	for pace, kept := range map[time.Duration]bool{0: false, 100 * time.Millisecond: false, time.Second: true} {
		sum := report.Summary{Phases: &report.Phases{Steady: lagging}}
		s := &Swarm{cfg: Config{Pace: pace}, cpu: new(cpuMeter)}
		s.judgeGenerator(&sum)
		if !sum.GeneratorShort || sum.LoadKept != kept {
			t.Errorf("pace %v: short %v, load kept %v", pace, sum.GeneratorShort, sum.LoadKept)
		}
	}
}

func TestSlowChoiceOfMovesIsTheGeneratorsShare(t *testing.T) {
	s, sum, now := &Swarm{cpu: new(cpuMeter)}, report.Summary{Phases: new(report.Phases)}, time.Now()
	s.effort.moved(turn{began: now, thought: now}, now.Add(9*time.Millisecond), now.Add(10*time.Millisecond))
	s.judgeGenerator(&sum)
	if !sum.GeneratorShort || sum.LoadKept || sum.GeneratorShare != 0.9 {
		t.Errorf("a share of %v", sum.GeneratorShare)
	}
}

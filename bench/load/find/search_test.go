package find

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"teahouse/bench/report"
)

// model is a cluster as one queue, with players in a closed loop who each ask for half a move a second.
type model struct {
	serves    float64       // moves a second
	serviceMS float64       // latency without load
	admits    float64       // utilization from which players wait in line; 0 = none do
	noise     float64       // of the latency and the utilization
	drains    time.Duration // time constant of a backlog
	round     time.Duration // time in which the players halve when they should leave; 0 = at once
	blind     bool          // no status
	logins    int           // most players that can log in; 0 = any
	generates float64       // moves a second that the generator can make; 0 = any
	stalls    [2]time.Duration
	endsAt    time.Duration

	rand             *rand.Rand
	now              time.Duration
	wanted, peak     int
	present, allowed float64
	backlogMS        float64
}

const movesEach = 0.5

func (m *model) resize(players int) { m.wanted, m.peak = players, max(m.peak, players) }

// steady returns the move rate and the p99 for a number of seated players.
func (m *model) steady(seated float64) (rate, p99 float64) {
	low, high := 0.0, m.serves
	for range 50 {
		rate = (low + high) / 2
		if mean := m.serviceMS / 1000 / (1 - rate/m.serves); seated/(1/movesEach+mean) > rate {
			low = rate
		} else {
			high = rate
		}
	}
	return rate, 3 * m.serviceMS / (1 - rate/m.serves)
}

// capacity is what a long run by hand finds.
func (m *model) capacity() (players int) {
	for {
		rate, p99 := m.steady(float64(players + 1))
		if p99 >= 1000 || (m.admits > 0 && rate > m.admits*m.serves) {
			return players
		}
		players++
	}
}

func (m *model) play(_ context.Context, d time.Duration) (Step, error) {
	began := m.now
	m.now += d
	if m.endsAt > 0 && m.now > m.endsAt {
		return Step{}, context.Canceled
	}
	fades := func(half time.Duration) float64 { return math.Exp2(-d.Seconds() / half.Seconds()) }
	seated := m.present
	if m.admits > 0 { // the limit starts low, and rises
		limit := (m.admits * m.serves) * (1/movesEach + m.serviceMS/1000/(1-m.admits))
		m.allowed = limit - (limit-m.allowed)*fades(8*time.Second)
		seated = min(seated, m.allowed)
	}
	m.present = max(float64(m.wanted), seated*fades(m.round))
	if m.logins > 0 {
		m.present = min(m.present, float64(m.logins))
	}
	seated = m.present
	if m.admits > 0 {
		seated = min(seated, m.allowed)
	}
	noisy := func() float64 { return math.Exp(m.noise * m.rand.NormFloat64() * math.Sqrt(10/d.Seconds())) }
	rate, p99 := m.steady(seated)
	p99 = max(p99, m.backlogMS)
	m.backlogMS = p99 * fades(m.drains)
	if began < m.stalls[1] && m.now > m.stalls[0] {
		p99 = 3000
	}
	s := Step{Players: m.wanted, Present: int(m.present), InLine: math.Floor(m.present - seated), DurationS: d.Seconds(), MovesPerS: rate}
	s.MoveLatencyMS = report.Millis{P50: p99 / 4, P90: p99 / 2, P99: p99 * noisy()}
	s.unplayed = report.Turnout{Asked: s.Players, InLine: s.InLine, Spare: 1}.Shortfall() != nil
	if m.generates > 0 && rate > m.generates {
		s.MovesPerS, s.overworked, s.starved, s.GeneratorShare = m.generates, true, true, 1
	}
	if !m.blind {
		s.Usage = &Usage{Nodes: 3}
		s.Usage.add(Workers, s.MovesPerS/m.serves*math.Pow(noisy(), 0.2), p99/3, "modelled")
	}
	return s, nil
}

func (m *model) find(t *testing.T, seed uint64, most int) Result {
	t.Helper()
	m.rand = rand.New(rand.NewPCG(seed, 1))
	g, err := newGate(nil)
	if err != nil {
		t.Fatal(err)
	}
	s := search{rig: m, gate: g, seats: 2, most: most, confirm: 30 * time.Second}
	return s.result(s.run(t.Context()))
}

func course(r Result) string {
	var text strings.Builder
	r.PrintSteps(&text)
	r.Print(&text)
	return text.String()
}

func TestSearchFindsTheCapacity(t *testing.T) {
	for name, c := range map[string]struct {
		model
		within time.Duration
	}{
		"latency":           {model{serves: 60, serviceMS: 50}, 4 * time.Minute},
		"noisy":             {model{serves: 60, serviceMS: 50, noise: 0.25}, 7 * time.Minute},
		"backlog":           {model{serves: 120, serviceMS: 50, noise: 0.1, drains: 8 * time.Second, blind: true}, 7 * time.Minute},
		"line":              {model{serves: 60, serviceMS: 50, noise: 0.1, admits: 0.8}, 4 * time.Minute},
		"line, no status":   {model{serves: 120, serviceMS: 20, noise: 0.1, admits: 0.8, blind: true}, 4 * time.Minute},
		"long rounds":       {model{serves: 60, serviceMS: 50, noise: 0.1, round: 3 * time.Minute}, 7 * time.Minute},
		"line, long rounds": {model{serves: 60, serviceMS: 50, noise: 0.1, admits: 0.8, round: 10 * time.Minute}, 5 * time.Minute},
		"small":             {model{serves: 8, serviceMS: 100, noise: 0.05}, 5 * time.Minute},
		"large":             {model{serves: 20_000, serviceMS: 1, noise: 0.2, drains: 3 * time.Second}, 7 * time.Minute},
		"passing stall":     {model{serves: 600, serviceMS: 5, stalls: [2]time.Duration{17 * time.Second, 32 * time.Second}}, 7 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			want, limit := c.capacity(), Workers
			if c.blind {
				limit = Unknown
			}
			for seed := range uint64(100) {
				m := c.model
				r := m.find(t, seed, 100_000)
				off := float64(r.Players)/float64(want) - 1
				if off < -0.2 || off > 0.1 || !r.Held.Confirms || r.LowerBound || r.Limit.Resource != limit || m.now > c.within || m.peak > 3*want {
					t.Fatalf("seed %d: want %d players and %s; took %v:\n%s", seed, want, limit, m.now, course(r))
				}
			}
		})
	}
}

func TestSearchWithoutACapacity(t *testing.T) {
	for name, c := range map[string]struct {
		model
		most       int
		lowerBound bool
		limit      Resource
		says       string
	}{
		"one table fails":      {model{serves: 60, serviceMS: 400}, 1000, false, Workers, "no capacity was found: even with 2 players, p99 was 1"},
		"the first step fails": {model{serves: 4, serviceMS: 180}, 1000, false, Workers, "capacity        4 players"},
		"no limit":             {model{serves: 6000, serviceMS: 1}, 501, true, NotReached, "at least 500 players"},
		"fewer than the first": {model{serves: 6000, serviceMS: 1}, 4, true, NotReached, "at least 4 players"},
		"less than a table":    {model{serves: 6000, serviceMS: 1}, 1, true, Unknown, "--players must be at least 2"},
		"a lasting fault":      {model{serves: 600, serviceMS: 5, stalls: [2]time.Duration{time.Minute, 3 * time.Minute}}, 5000, false, Workers, "players held earlier"},
		"generator":            {model{serves: 6000, serviceMS: 1, generates: 100}, 1000, true, Generator, "the load generator, not the cluster"},
		"logins":               {model{serves: 6000, serviceMS: 1, logins: 100, blind: true}, 1000, false, Unknown, "capacity        100 players"},
		"interrupted":          {model{serves: 6000, serviceMS: 1, endsAt: 20 * time.Second}, 1000, true, Unknown, "on 3 nodes; not confirmed"},
		"interrupted at once":  {model{serves: 6000, serviceMS: 1, endsAt: time.Second}, 1000, true, Unknown, "no capacity was found: context canceled"},
		"rounds never end":     {model{serves: 60, serviceMS: 50, round: math.MaxInt64}, 1000, true, Unknown, errStuck.Error()},
	} {
		r := c.find(t, 1, c.most)
		if text := course(r); r.LowerBound != c.lowerBound || r.Limit.Resource != c.limit || !strings.Contains(text, c.says) || c.peak > c.most {
			t.Errorf("%s: want %s and %q:\n%s", name, c.limit, c.says, text)
		}
	}
}

type idle struct{ model }

func (m *idle) play(_ context.Context, d time.Duration) (Step, error) {
	return Step{Players: m.wanted, Present: m.wanted}, nil
}

func TestStepWithoutMovesDoesNotHold(t *testing.T) {
	s := search{rig: new(idle), seats: 2, most: 100}
	if err := s.run(t.Context()); !errors.Is(err, errNoMoves) || s.result(err).Check() == nil {
		t.Fatal(err)
	}
}

func TestFailedAuditVoidsTheCapacity(t *testing.T) {
	m := model{serves: 60, serviceMS: 50}
	r := m.find(t, 1, 1000).withSwarm(report.Summary{DurationS: 1, Audit: report.Audit{LostMoves: 1}})
	if r.Players != 0 || r.MovesPerS != 0 || r.Check() == nil || !strings.Contains(course(r), "because the audit failed (BROKEN: 1 moves lost)") {
		t.Fatal(course(r))
	}
}

func TestUnfinishedRoundsAreNotCalledClean(t *testing.T) {
	for hands, want := range map[int]string{0: "not audited: no round", 7: "clean (7 hands)"} {
		if text := course(Result{Swarm: report.Summary{HandsFinished: hands}}); !strings.Contains(text, want) {
			t.Errorf("want %q:\n%s", want, text)
		}
	}
}

func TestGate(t *testing.T) {
	for given, want := range map[string]string{
		"":                   "[p99<1s]",
		"p90<50ms":           "[p90<50ms]",
		"match_wait_p99<=3s": "[p99<1s match_wait_p99<=3s]",
		"p99>5ms":            "takes upper limits",
		"p99<0":              "takes upper limits",
		"disconnects<1":      "takes upper limits",
		"due_p99<1s":         "takes upper limits",
	} {
		thresholds, err := report.ParseThresholds(strings.Fields(given), false)
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(newGate(thresholds)); !strings.Contains(got, want) {
			t.Errorf("%q: %s", given, got)
		}
	}
}

func TestRestartNeverLowersTheResultSilently(t *testing.T) {
	marks := func(texts ...string) report.Summary {
		sum := report.Summary{Timeline: new(report.Timeline)}
		for _, text := range texts {
			sum.Timeline.Marks = append(sum.Timeline.Marks, report.Mark{Kind: report.Fault, Text: text})
		}
		return sum
	}
	steady := model{serves: 60, serviceMS: 50, admits: 0.8}
	calm := steady
	want := calm.find(t, 1, 1000).withSwarm(marks("node-1"+report.Stalled, "node-1"+report.Resumed))
	if want.Warning != "" {
		t.Errorf("a CPU limiter gives the warning %q", want.Warning)
	}
	lowered, inConfirmation := false, false
	for at := time.Duration(0); at < calm.now; at += 2 * time.Second {
		for _, seen := range []report.Summary{marks("node-2 restarted"), {Disconnects: 8}, {Departures: 8}, {Notices: report.Notices{Waiting: 1}}} {
			m := steady
			m.stalls = [2]time.Duration{at, at + 10*time.Second}
			r := m.find(t, 1, 1000).withSwarm(seen)
			text := course(r)
			lowered = lowered || r.Players < want.Players
			inConfirmation = inConfirmation || strings.Contains(text, "FAILED the confirmation of 30 s: p99")
			if !strings.Contains(text, "may be wrong; repeat it") {
				t.Fatalf("a restart at %v:\n%s", at, text)
			}
		}
	}
	if !lowered || !inConfirmation {
		t.Errorf("a restart lowered the result: %v; one failed the confirmation: %v", lowered, inConfirmation)
	}
}

package swarm

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/bench/report"
)

// lineSamples is the number of steps over which the line is averaged, so that an election does not count as a lack of capacity.
const lineSamples = int(30 * time.Second / step)

// turnoutMeter measures whether the players play.
type turnoutMeter struct {
	quit   atomic.Int64 // players whose clients have stopped for good
	paused atomic.Int64 // players who wait for the audit to catch up

	mu       sync.Mutex
	recent   []int   // the latest lineSamples samples of the line
	worst    float64 // their highest mean so far
	atEnd    int
	interval []int // the samples since the last Swarm.Measure, up to lineSamples
}

// add takes a sample of the line.
func (m *turnoutMeter) add(players int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	latest := func(samples []int) []int { return append(samples[max(0, len(samples)+1-lineSamples):], players) }
	m.recent, m.interval = latest(m.recent), latest(m.interval)
	if len(m.recent) == lineSamples {
		m.worst = max(m.worst, mean(m.recent))
	}
}

// endInterval returns the mean line since its last call.
func (m *turnoutMeter) endInterval() float64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	line := mean(m.interval)
	m.interval = nil
	return line
}

// excusing returns a function that forgets the line from now until it is called.
func (m *turnoutMeter) excusing() (forget func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	recent, worst := slices.Clone(m.recent), m.worst
	return func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.recent, m.worst = recent, worst
	}
}

// end takes the last sample, at the end of steady play.
func (m *turnoutMeter) end(players int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.atEnd, m.worst = players, max(m.worst, mean(m.recent))
}

func mean(samples []int) float64 {
	sum := 0
	for _, n := range samples {
		sum += n
	}
	return float64(sum) / float64(max(1, len(samples)))
}

// line counts the wanted players who are kept from playing: they wait for their login, for a table or for the audit.
func (s *Swarm) line(now time.Time) int {
	n := max(0, s.crew.size()-int(s.meter.players.Load())) + int(s.turnout.paused.Load())
	for _, p := range s.players {
		if p.seating.kept(now, p.lane) {
			n++
		}
	}
	return n
}

// spare returns how many of some players may be left over because they fill no table.
func (s *Swarm) spare(players int) (n int) {
	for _, l := range s.lanes {
		n += max(0, int(l.mode.GetSeats())-1)
	}
	return max(0, min(n, players-1))
}

// countTurnout adds the turnout to a summary that has its players and histograms. The players have stopped.
func (s *Swarm) countTurnout(sum *report.Summary) {
	m := &s.turnout
	m.mu.Lock()
	defer m.mu.Unlock()
	t := report.Turnout{Asked: max(sum.Players, s.cfg.Players), InLine: m.worst, InLineAtEnd: m.atEnd}
	t.Absent, t.Spare = t.Asked-sum.Players+int(m.quit.Load()), s.spare(t.Asked)
	var first report.Latency
	for _, p := range s.players {
		seated := p.seating.last != 0
		if seated || p.seating.first > 0 {
			first.Record(p.seating.first)
		}
		if !seated && p.seating.first >= keptWaiting {
			t.NeverSeated++
		}
	}
	t.SeatedMS, sum.Histograms["turnout.time_to_be_seated_ms"] = first.Millis(), first.Histogram()
	sum.Turnout = t
}

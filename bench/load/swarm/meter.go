package swarm

import (
	"errors"
	"fmt"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/bench/report"
	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// meter collects what the players measure.
type meter struct {
	players     atomic.Int64
	dropped     atomic.Int64 // connections dropped on purpose
	resumed     atomic.Int64 // those whose players came back
	disconnects atomic.Int64
	earlierGap  atomic.Int64 // the longest gap before the last Swarm.Lap
	diverted    atomic.Int64
	gap         atomic.Int64 // longest wait for a move's answer, in nanoseconds
	snapshots   atomic.Int64
	vanished    atomic.Int64
	chats       atomic.Int64
	limited     atomic.Int64              // refusals with TOO_OFTEN
	waiting     atomic.Int64              // notices that a table has no leader
	moving      atomic.Int64              // notices that a table is moving to another node
	ramped      atomic.Int64              // moves acknowledged when steady play began
	played      atomic.Int64              // moves acknowledged when the play ended
	over        atomic.Pointer[time.Time] // when steady play ended; nil = not yet

	early      atomic.Int64 // open-loop moves sent ahead of schedule, so that their prompts would not time out
	missing    atomic.Int64 // moves that were due when the play ended
	unanswered atomic.Int64 // moves that were never answered

	stripes [8]stripe // sharded by player, to reduce lock contention

	mu       sync.Mutex
	step     *report.Latency // move latencies since the timeline's last point; nil = none
	interval tally           // since the last Swarm.Measure
	waits    report.Latency
	deals    report.Latency             // waits for a hand at open tables
	kept     map[string]map[int64]int64 // latency histograms by JSON path, for report.Summary.Histograms
	due      report.Latency             // move latencies from the scheduled time
	errors   map[string]int
	losses   map[string]int // lost connections, by cause

	unseated report.Unseated
	resumes  report.Latency
	returns  int
	legs     [legs]report.Latency // time spent in each stage of the seated players' reconnections
}

type stripe struct {
	mu    sync.Mutex
	took  report.Latency // latencies of moves sent in steady play
	late  report.Latency // latencies of moves sent in the wind-down
	acked int
	_     [64]byte // a cache line of its own
}

// move records the definite reply to a move, and its latency.
func (m *meter) move(player int, code wirepb.Code, took time.Duration) {
	m.widenGap(took)
	if code != wirepb.Code_OK {
		m.count(code.String())
		return
	}
	m.mu.Lock()
	if m.step == nil {
		m.step = report.Coarse()
	}
	m.step.Record(took)
	m.interval.moves++
	m.interval.took.Record(took)
	m.mu.Unlock()
	s := &m.stripes[player%len(m.stripes)]
	s.mu.Lock()
	defer s.mu.Unlock()
	s.acked++
	m.recordLocked(s, took)
}

// moveIn adds an acknowledged move to its lane's figures, unless steady play has ended.
func (m *meter) moveIn(l *lane, took time.Duration) {
	if m.over.Load() != nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	l.measured.moves++
	l.measured.took.Record(took)
}

// endInterval returns the measurements since its last call.
func (m *meter) endInterval() *tally {
	m.mu.Lock()
	defer m.mu.Unlock()
	t := m.interval
	m.interval = tally{}
	return &t
}

func (m *meter) loggedIn(took time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.interval.logins.Record(took)
}

// redialed records the time since a connection was dropped on purpose.
func (m *meter) redialed(took time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.resumes.Record(took)
}

func (m *meter) drops() *report.Drops {
	m.mu.Lock()
	defer m.mu.Unlock()
	return &report.Drops{Count: int(m.dropped.Load()), Resumed: int(m.resumed.Load()), ResumeMS: m.keepLocked("drops.resume_ms", &m.resumes)}
}

// abandoned records the wait for a move that was never answered.
func (m *meter) abandoned(player int, waited time.Duration) {
	m.widenGap(waited)
	m.unanswered.Add(1)
	s := &m.stripes[player%len(m.stripes)]
	s.mu.Lock()
	defer s.mu.Unlock()
	m.recordLocked(s, waited)
}

func (m *meter) widenGap(took time.Duration) {
	for {
		gap := m.gap.Load()
		if int64(took) <= gap || m.gap.CompareAndSwap(gap, int64(took)) {
			return
		}
	}
}

// recordLocked adds a latency to the phase in which its move was sent. The caller holds the stripe's lock.
func (m *meter) recordLocked(s *stripe, took time.Duration) {
	if over := m.over.Load(); over == nil || took >= time.Since(*over) {
		s.took.Record(took)
	} else {
		s.late.Record(took)
	}
}

// since returns the latencies of the moves that were answered since its last call; nil = none were.
func (m *meter) since() (took *report.Latency) {
	m.mu.Lock()
	defer m.mu.Unlock()
	took, m.step = m.step, nil
	return took
}

func (m *meter) acked() (n int) {
	for i := range m.stripes {
		s := &m.stripes[i]
		s.mu.Lock()
		n += s.acked
		s.mu.Unlock()
	}
	return n
}

// endRamp notes that steady play begins, and returns the count and latency of the moves before it.
func (m *meter) endRamp() (moves int, took *report.Latency) {
	took = new(report.Latency)
	for i := range m.stripes {
		s := &m.stripes[i]
		s.mu.Lock()
		moves += s.acked
		took.Merge(&s.took)
		s.took = report.Latency{}
		s.mu.Unlock()
	}
	m.ramped.Store(int64(moves))
	return moves, took
}

// keep returns the quantiles of l, and keeps its histogram for the summary under their JSON path.
func (m *meter) keep(path string, l *report.Latency) report.Millis {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.keepLocked(path, l)
}

func (m *meter) keepLocked(path string, l *report.Latency) report.Millis {
	if m.kept == nil {
		m.kept = make(map[string]map[int64]int64)
	}
	m.kept[path] = l.Histogram()
	return l.Millis()
}

// freeze records the end of steady play.
func (m *meter) freeze() {
	m.played.Store(int64(m.acked()))
	m.over.Store(new(time.Now()))
}

func (m *meter) inPlay() int { return int(m.played.Load() - m.ramped.Load()) }

// noticed counts the notices that a table is moving or has no leader.
func (m *meter) noticed(n *wirepb.Notice) {
	switch {
	case n.GetMoving() != nil:
		m.moving.Add(1)
	case n.GetWaiting() != nil && !n.GetWaiting().Over:
		m.waiting.Add(1)
	}
}

func (m *meter) matched(l *lane, wait time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.waits.Record(wait)
	m.interval.waits.Record(wait)
	l.measured.waits.Record(wait)
}

// unmatched records a wait for a table that the end of play has cut short.
func (m *meter) unmatched(l *lane, wait time.Duration) {
	m.matched(l, wait)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.unseated.Add(wait)
}

func (m *meter) returned(spent [legs]time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.returns++
	for leg, d := range spent {
		m.legs[leg].Record(d)
	}
}

// missed records the number of moves that were due at the end of play and had not been made.
func (m *meter) missed(moves int, rate float64) {
	m.missing.Store(int64(moves))
	m.mu.Lock()
	defer m.mu.Unlock()
	m.due.RecordBacklog(moves, rate)
}

func (m *meter) dealt(wait time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.deals.Record(wait)
}

// made records a move's latency from its scheduled time.
func (m *meter) made(took time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.due.Record(took)
}

func (m *meter) open(rate float64) *report.OpenLoop {
	m.mu.Lock()
	defer m.mu.Unlock()
	return &report.OpenLoop{Rate: rate, LatencyMS: m.keepLocked("open_loop.latency_ms", &m.due), Early: int(m.early.Load()), Missing: int(m.missing.Load())}
}

// lost counts a connection that has ended.
func (m *meter) lost(why error) {
	if bye, is := errors.AsType[*engine.ByeError](why); is && bye.Bye.Code == wirepb.Code_UNAVAILABLE {
		m.diverted.Add(1)
		return
	}
	m.disconnects.Add(1)
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.losses == nil {
		m.losses = make(map[string]int)
	}
	m.losses[cause(why)]++
}

// cause returns why a connection has ended, without addresses or details, so that equal causes are counted together.
func cause(err error) string {
	if bye, is := errors.AsType[*engine.ByeError](err); is {
		return "Bye " + bye.Bye.Code.String()
	}
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err.Error()
}

// failed counts a refusal by its code.
func (m *meter) failed(err error) {
	if code := game.CodeOf(err, wirepb.Code_OK); code != wirepb.Code_OK {
		m.count(code.String())
		return
	}
	m.count(fmt.Sprintf("%T", err))
}

func (m *meter) count(code string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.errors == nil {
		m.errors = make(map[string]int)
	}
	m.errors[code]++
	if code != wirepb.Code_PROMPT_GONE.String() {
		m.interval.refused++
	}
}

// latencies returns the move latencies of steady play and of the wind-down.
func (m *meter) latencies() (steady, windDown report.Millis) {
	var took, late report.Latency
	for i := range m.stripes {
		s := &m.stripes[i]
		s.mu.Lock()
		took.Merge(&s.took)
		late.Merge(&s.late)
		s.mu.Unlock()
	}
	return m.keep("move_latency_ms", &took), m.keep("phases.wind_down.move_latency_ms", &late)
}

func perSecond(n int, seconds float64) float64 {
	if seconds <= 0 {
		return 0
	}
	return float64(n) / seconds
}

// into fills in what was measured. The durations must be set.
func (m *meter) into(sum *report.Summary) {
	steady, windDown := m.latencies()
	m.mu.Lock()
	defer m.mu.Unlock()
	sum.MovesAcked, sum.MovesPerS = m.acked(), perSecond(m.inPlay(), sum.DurationS)
	sum.MoveLatencyMS, sum.MatchWaitMS = steady, m.keepLocked("match_wait_ms", &m.waits)
	sum.HandWaitMS, sum.Vanished = m.keepLocked("hand_wait_ms", &m.deals), int(m.vanished.Load())
	sum.Unseated, sum.MovesUnanswered = m.unseated, int(m.unanswered.Load())
	if m.returns > 0 {
		sum.Returns = &report.Returns{
			Count: m.returns, ConnectMS: m.keepLocked("returns.connect_ms", &m.legs[connecting]),
			ResumeMS: m.keepLocked("returns.resume_ms", &m.legs[resuming]), AttachMS: m.keepLocked("returns.attach_ms", &m.legs[attaching]),
		}
	}
	sum.Histograms = maps.Clone(m.kept)
	if p := sum.Phases; p != nil {
		rest := sum.MovesAcked - int(m.played.Load())
		p.Steady.MovesAcked, p.Steady.MovesPerS, p.Steady.MoveLatencyMS = m.inPlay(), sum.MovesPerS, steady
		p.WindDown.MovesAcked, p.WindDown.MovesPerS, p.WindDown.MoveLatencyMS = rest, perSecond(rest, p.WindDown.DurationS), windDown
	}
	sum.Chats = int(m.chats.Load())
	sum.Snapshots = int(m.snapshots.Load())
	sum.Notices = report.Notices{Waiting: int(m.waiting.Load()), Moving: int(m.moving.Load())}
	sum.LongestGapMS = float64(max(m.gap.Load(), m.earlierGap.Load())) / 1e6
	sum.LostBy = maps.Clone(m.losses)
	sum.Errors = make(map[string]int, len(m.errors))
	for code, n := range m.errors {
		sum.Errors[code] = n
	}
}

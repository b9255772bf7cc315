package swarm

import (
	"sync"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/report"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// signalMeter measures the signals of a player script.
type signalMeter struct {
	mu                      sync.Mutex
	whole, steady, interval signalTally
	frozen                  bool // steady play has ended
}

type signalTally struct {
	report.Signals
	delay report.Latency
}

// add counts signals, with the delay of a received one; 0 = not timed.
func (m *signalMeter) add(more report.Signals, delay time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.whole.Add(more)
	m.interval.add(more, delay)
	if !m.frozen {
		m.steady.add(more, delay)
	}
}

func (t *signalTally) add(more report.Signals, delay time.Duration) {
	t.Add(more)
	if delay > 0 {
		t.delay.Record(delay)
	}
}

func (t *signalTally) figures(seconds float64) report.Signals {
	r := t.Signals
	r.SentPerS, r.ReceivedPerS, r.DelayMS = perSecond(r.Sent, seconds), perSecond(r.Received, seconds), t.delay.Millis()
	return r
}

func (m *signalMeter) arrived(a audit.Arrival) {
	if a.Sent.IsZero() {
		m.add(report.Signals{Received: 1, Untimed: 1, Missed: a.Missed}, 0)
		return
	}
	m.add(report.Signals{Received: 1, Missed: a.Missed}, max(time.Microsecond, time.Since(a.Sent)))
}

func (m *signalMeter) dropped(reason wirepb.SignalsDropped_Reason, count int) {
	m.add(report.Signals{Dropped: map[string]int{reason.String(): count}}, 0)
}

// beginSteady and freeze mark the start and the end of steady play.
func (m *signalMeter) beginSteady() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.steady = signalTally{}
}

func (m *signalMeter) freeze() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.frozen = true
}

// endInterval returns the figures since its last call.
func (m *signalMeter) endInterval(seconds float64) report.Signals {
	m.mu.Lock()
	defer m.mu.Unlock()
	r := m.interval.figures(seconds)
	m.interval = signalTally{}
	return r
}

func (m *signalMeter) received() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.whole.Received
}

// into adds the signals to a summary that has its duration and histograms.
func (m *signalMeter) into(sum *report.Summary) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.whole.Any() {
		return
	}
	steady := m.steady.figures(sum.DurationS)
	sum.Signals.Add(m.whole.Signals)
	sum.Signals.SentPerS, sum.Signals.ReceivedPerS, sum.Signals.DelayMS = steady.SentPerS, steady.ReceivedPerS, steady.DelayMS
	sum.Histograms["signals.delay_ms"] = m.steady.delay.Histogram()
}

// signalLogs has the log of each table at which a scripted player sits. The zero value is empty.
type signalLogs struct {
	mu   sync.Mutex
	open map[game.TableID]*sharedLog
}

type sharedLog struct {
	audit.SignalLog
	users int
}

// join returns a table's log, which is kept until each caller has called leave.
func (l *signalLogs) join(id game.TableID) *audit.SignalLog {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.open == nil {
		l.open = make(map[game.TableID]*sharedLog)
	}
	if l.open[id] == nil {
		l.open[id] = new(sharedLog)
	}
	l.open[id].users++
	return &l.open[id].SignalLog
}

func (l *signalLogs) leave(id game.TableID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.open[id].users--
	if l.open[id].users == 0 {
		delete(l.open, id)
	}
}

package echo

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"runtime"
	"time"

	"teahouse/bench/harness/cpu"
	"teahouse/bench/harness/openloop"
	"teahouse/bench/harness/poll"
	"teahouse/bench/report"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Load describes the traffic that a Crowd sends.
type Load struct {
	// Rate is the number of messages per second, regardless of the answers (open loop). With 0, each connection sends its next
	// message when the previous one has come back (closed loop).
	Rate     float64
	Duration time.Duration
	Over     <-chan struct{} // closing it ends the run early; may be nil
	Warmup   time.Duration   // unmeasured time before Duration
	// Halves makes every third connection send half of its next message early, and the rest when it is due. It requires a Rate.
	Halves bool
	// Measured is called when the measured time begins and when it ends. May be nil.
	Measured func()
}

// Result is what a Run measured.
type Result struct {
	Connections int           `json:"connections"`
	Payload     int           `json:"payload"` // bytes
	DurationS   float64       `json:"duration_s"`
	RoundTrips  int           `json:"round_trips"`
	PerS        float64       `json:"per_s"`
	LatencyMS   report.Millis `json:"latency_ms"` // includes messages that were unanswered when the measured time ended
	// Rate is that of an open loop, whose latency counts from when a message should have been sent; 0 = a closed loop.
	Rate       float64 `json:"rate"`
	Missing    int     `json:"missing"`    // messages that were due but not sent, because all connections were busy
	Unanswered int     `json:"unanswered"` // messages still unanswered 10 s after the end
	CPUUS      float64 `json:"cpu_us"`     // CPU time of this process per round trip, in µs
}

// run is the state of a Run in progress.
type run struct {
	schedule *openloop.Schedule // nil = a closed loop
	halves   bool               // see Load
	free     []*line            // idle connections of an open loop, the longest idle first
	counts   bool               // the measured time is running, so replies are counted
	over     bool               // nothing more is sent
	ended    time.Time          // end of the measured time; zero = it has not ended, or never began
	paused   time.Duration      // time spent in the final call of Load.Measured, which latencies exclude
	open     int                // messages in flight
	trips    int
	latency  report.Latency
}

const (
	// glance is the longest time between two checks of the context.
	glance = 100 * time.Millisecond
	// patience is how long Run waits for the last answers.
	patience = 10 * time.Second
)

// Run sends messages and measures the answers. It fails without a result if the load is invalid, a connection is lost, a
// message is refused, or ctx ends.
func (c *Crowd) Run(ctx context.Context, load Load) (Result, error) {
	if load.Duration <= 0 || load.Warmup < 0 || load.Rate < 0 {
		return Result{}, errors.New("echo: --duration must be positive, and --warmup and --rate must not be negative")
	}
	if load.Halves && load.Rate == 0 {
		return Result{}, errors.New("echo: sending partial messages requires a rate")
	}
	r := &run{}
	c.run = r
	defer func() { c.run = nil }()
	var due time.Time // scheduled time of the next message in an open loop
	if load.Rate > 0 {
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		if err := poll.Punctual(); err != nil {
			return Result{}, err
		}
		r.schedule = openloop.New(load.Rate)
		r.free = append(r.free, c.lines...)
		if r.halves = load.Halves; r.halves {
			for _, l := range c.lines {
				l.begin()
			}
		}
		due = r.schedule.Take(time.Now())
	}
	began := time.Now()
	if r.schedule == nil {
		for _, l := range c.lines {
			l.send(began)
		}
	}
	begin := began.Add(load.Warmup)
	end := begin.Add(load.Duration)
	used := time.Duration(0)
	for now := began; now.Before(end); now = time.Now() {
		select {
		case <-load.Over:
			end = now
			continue
		default:
		}
		if !r.counts && !now.Before(begin) {
			r.counts = true
			if load.Measured != nil {
				load.Measured()
			}
			used = cpu.Self()
			begin = time.Now()
			end = begin.Add(load.Duration)
		}
		until := now.Add(glance)
		for r.schedule != nil && len(r.free) > 0 && c.err == nil {
			if due.After(now) {
				until = due
				break
			}
			l := r.free[0]
			r.free = r.free[1:]
			l.send(due)
			due = r.schedule.Take(now)
		}
		if err := c.wait(ctx, until); err != nil {
			return Result{}, err
		}
	}
	end = time.Now()
	took := end.Sub(begin)
	used = cpu.Self() - used
	if load.Measured != nil {
		load.Measured()
	}
	if r.counts {
		r.ended, r.paused = end, time.Since(end)
	}
	r.counts, r.over = false, true
	result := Result{
		Connections: len(c.lines), DurationS: took.Seconds(), RoundTrips: r.trips, PerS: float64(r.trips) / took.Seconds(),
		Rate: load.Rate, Payload: c.payload,
	}
	if r.trips > 0 {
		result.CPUUS = float64(used.Nanoseconds()) / 1e3 / float64(r.trips)
	}
	if r.schedule != nil {
		result.Missing = r.schedule.Missing(end)
		r.latency.RecordBacklog(result.Missing, load.Rate)
	}
	for _, l := range c.lines {
		if l.wire.rest != nil { // finish a half-sent message that never became due
			l.send(time.Now())
		}
	}
	for last := time.Now().Add(patience); r.open > 0 && time.Now().Before(last); {
		if err := c.wait(ctx, time.Now().Add(glance)); err != nil {
			return Result{}, err
		}
	}
	for _, l := range c.lines {
		if l.busy {
			r.straggled(l, time.Now())
		}
	}
	result.Unanswered, result.LatencyMS = r.open, r.latency.Millis()
	return result, nil
}

// straggled records the wait for a message that was in flight at the end of the measured time, and ignores any other.
func (r *run) straggled(l *line, now time.Time) {
	if l.due.Before(r.ended) {
		r.latency.Record(now.Sub(l.due) - r.paused)
	}
}

// Idle receives for the duration d, and sends only replies to the gateway's pings.
func (c *Crowd) Idle(ctx context.Context, d time.Duration) error {
	for end := time.Now().Add(d); time.Now().Before(end); {
		if err := c.wait(ctx, time.Now().Add(min(glance, time.Until(end)))); err != nil {
			return err
		}
	}
	return nil
}

func (c *Crowd) wait(ctx context.Context, until time.Time) error {
	if err := c.poller.Wait(until); err != nil {
		return err
	}
	if c.err != nil {
		return c.err
	}
	return ctx.Err()
}

// send sends a message that was due at the given time.
func (l *line) send(due time.Time) {
	l.busy, l.due = true, due
	l.crowd.run.open++
	if l.wire.rest == nil {
		l.write(l.crowd.request)
		return
	}
	if err := l.wire.finish(); err != nil {
		l.lost(err)
	}
}

// begin sends half of the next message, if this connection was chosen for Load.Halves.
func (l *line) begin() {
	if l.third {
		l.wire.halve = true
		l.write(l.crowd.request)
	}
}

func (l *line) write(frame []byte) {
	if _, err := l.conn.Write(frame); err != nil {
		l.lost(err)
	}
}

func (l *line) lost(err error) {
	if l.crowd.err == nil {
		l.crowd.err = fmt.Errorf("a connection was lost: %w", err)
	}
}

// ready reads and handles the frames that have arrived.
func (l *line) ready() {
	for l.crowd.err == nil {
		body, err := l.in.Next()
		switch {
		case errors.Is(err, poll.ErrNothing):
			return
		case err != nil:
			l.lost(err)
		case l.busy && bytes.Equal(body, l.crowd.answer):
			l.answered(time.Now())
		default:
			l.other(body)
		}
	}
}

func (l *line) answered(now time.Time) {
	r := l.crowd.run
	l.busy = false
	r.open--
	if r.counts {
		r.trips++
		r.latency.Record(now.Sub(l.due))
	}
	switch {
	case r.over:
		r.straggled(l, now)
	case r.schedule != nil:
		r.free = append(r.free, l)
		if r.halves {
			l.begin()
		}
	default:
		l.send(now)
	}
}

// other handles a frame that is not the expected echo.
func (l *line) other(body []byte) {
	e, err := wire.ParseEnvelope(body)
	if err != nil {
		l.lost(errors.New("the echoed payload differs from the one sent"))
		return
	}
	switch m := e.Body.(type) {
	case *wirepb.Envelope_Ping:
		pong, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: m.Ping.Nonce}}})
		if err != nil {
			l.lost(err)
			return
		}
		l.write(pong)
	case *wirepb.Envelope_Push:
		if l.crowd.hears != nil && m.Push.Kind == wirepb.Push_NOTICE {
			l.crowd.hears(m.Push.Payload)
		}
	case *wirepb.Envelope_Bye:
		l.lost(fmt.Errorf("the gateway closed the connection: %v %s", m.Bye.Code, m.Bye.Detail))
	case *wirepb.Envelope_Reply:
		l.crowd.err = refused(m.Reply)
	}
}

func refused(r *wirepb.Reply) error {
	switch r.Code {
	case wirepb.Code_OK:
		return errors.New("a reply does not match its request")
	case wirepb.Code_UNKNOWN_METHOD:
		return errors.New("echo is disabled on the node: start the node or the local cluster with --echo")
	case wirepb.Code_TOO_OFTEN, wirepb.Code_BUSY:
		return fmt.Errorf("the gateway rate-limits this address (%v): start it with --trust set to this client's network", r.Code)
	}
	return fmt.Errorf("an echo was refused: %v %s", r.Code, r.Detail)
}

package access

import (
	"context"
	"log/slog"
	"strconv"
	"sync"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/process/logging"
)

// logBurst is the number of lines that may wait for the disk. A shutdown or a failed balancer ends all connections at once.
const logBurst = 1 << 16

// lossCheckEvery is the least time between two warnings about lost lines.
const lossCheckEvery = 10 * time.Second

// Recorder counts and logs the closed connections of a gateway process. It is safe for concurrent use.
type Recorder struct {
	gateway string
	log     *logging.Log       // nil = off
	stop    context.CancelFunc // ends warnOfLosses

	mu       sync.Mutex
	closed   [len(reasonNames)]uint64
	history  history
	lastFull entry
}

// Stats are a Recorder's metrics.
type Stats struct {
	Closed       map[string]uint64 `metric:"label=reason" help:"Client connections that have ended or were refused, by close reason."`
	LogLinesLost uint64            `help:"Lines of the access log that were dropped because its disk or pipe was slow, full or failing."`
}

// NewRecorder returns a Recorder, which writes an access log if log has a File or an Out, and warns logger of lost lines.
// The caller must Close it.
func NewRecorder(gateway string, log logging.Config, logger *slog.Logger) (*Recorder, error) {
	r := &Recorder{gateway: gateway}
	if log.File == "" && log.Out == nil {
		return r, nil
	}
	log.Burst = logBurst
	var err error
	r.log, err = logging.Open(log)
	if err != nil {
		return r, err
	}
	ctx, stop := context.WithCancel(context.Background())
	r.stop = stop
	go warnOfLosses(ctx, r.log.Lost, logger)
	return r, nil
}

// warnOfLosses logs the growth of lost until ctx ends.
func warnOfLosses(ctx context.Context, lost func() uint64, logger *slog.Logger) {
	var reported uint64
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(lossCheckEvery):
		}
		if total := lost(); total > reported {
			logger.Warn("the access log is losing lines", "lost", total-reported)
			reported = total
		}
	}
}

// Close flushes the access log, for at most a second.
func (r *Recorder) Close() {
	if r.log != nil {
		r.stop()
		r.log.Close()
	}
}

// Record counts and logs a connection that this process has closed. A nil Recorder ignores it.
func (r *Recorder) Record(c *Conn) {
	if r == nil {
		return
	}
	c.End(Cause{Reason: Internal, Detail: "no cause was recorded"})
	e, handedOver := c.entry(Session{})
	if handedOver {
		return
	}
	r.remember(e)
	if r.log != nil {
		r.write(&e)
	}
}

func (r *Recorder) remember(e entry) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.closed[e.Reason]++
	if e.Reason == Full {
		r.lastFull = e
	}
	if e.Player != 0 {
		r.history.add(e)
	}
}

func (r *Recorder) write(e *entry) {
	player := "" // a string, because ids exceed the integers of JavaScript
	if e.Player != 0 {
		player = strconv.FormatUint(e.Player, 10)
	}
	var partial slog.Attr // slog omits a zero Attr
	if e.partial {
		partial = slog.Bool("partial", true)
	}
	r.log.LogAttrs(context.Background(), slog.LevelInfo, "connection",
		slog.String("gateway", r.gateway), slog.String("player", player), slog.String("name", e.Name),
		slog.String("client", e.address()), slog.String("transport", e.transport.String()),
		slog.Int64("duration_ms", e.duration.Milliseconds()),
		slog.Uint64("bytes_in", e.in), slog.Uint64("bytes_out", e.out), slog.Uint64("calls", e.calls),
		slog.String("closed_by", e.closedBy()), slog.String("reason", e.Reason.String()), slog.String("detail", e.Detail),
		slog.Int64("silent_ms", e.Silent.Milliseconds()), slog.Int64("idle_ms", e.Idle.Milliseconds()),
		slog.Int64("unanswered_ms", e.Unanswered.Milliseconds()), partial)
}

// Stats returns the counters. It includes reasons whose count is 0, so that a rate over the metric sees the first increase.
func (r *Recorder) Stats() Stats {
	s := Stats{Closed: make(map[string]uint64, len(reasonNames))}
	if r.log != nil {
		s.LogLinesLost = r.log.Lost()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for reason, name := range reasonNames {
		s.Closed[name] = r.closed[reason]
	}
	return s
}

// Recent returns a player's last disconnects, oldest first, and the last time that the gateway was full.
func (r *Recorder) Recent(player uint64) *linkpb.GatewayConnections {
	r.mu.Lock()
	defer r.mu.Unlock()
	full := r.lastFull.message()
	recent := &linkpb.GatewayConnections{FullUnixMs: full.ClosedUnixMs, FullDetail: full.Detail}
	for _, e := range *r.history.bucket(player) {
		if e.Player == player {
			recent.Connections = append(recent.Connections, e.message())
		}
	}
	return recent
}

// Export returns the whole history, and how many connections have closed for each reason since the snapshot reported was taken.
func (r *Recorder) Export(reported Stats) (disconnects []*linkpb.ClientConnection, unreported map[string]uint64) {
	unreported = r.Stats().Closed
	for reason, n := range reported.Closed {
		unreported[reason] -= n
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, bucket := range &r.history {
		for _, e := range bucket {
			disconnects = append(disconnects, e.message())
		}
	}
	return disconnects, unreported
}

// Import adds what the previous process has exported. It locks once per entry, because event loops call Record meanwhile.
func (r *Recorder) Import(disconnects []*linkpb.ClientConnection, unreported map[string]uint64) {
	for _, m := range disconnects {
		e := entryOf(m)
		r.mu.Lock()
		r.history.add(e)
		r.mu.Unlock()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for name, n := range unreported {
		r.closed[reasonNamed(name)] += n
	}
}

// Package login measures the throughput of each login method, and its effect on players at tables:
//
//	r, err := login.Run(ctx, login.Config{Executable: executable, Players: 200, Pace: time.Second, Duration: 10 * time.Second, Workers: 16, Clients: 16_000})
//
// An audited swarm plays during each measurement. The loops are closed: a worker starts its next login when the previous one has finished.
// The last measurement is a reconnect storm: one of two gateways is killed, and its clients resume through the other. Only bench imports it.
package login

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"text/tabwriter"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/bench/harness/fresh"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/pkg/base/durable"
)

// patience limits the wait for a login.
const patience = 2 * time.Minute

// Config says what is measured.
type Config struct {
	Executable      string        // binary that runs the cluster's processes (see cluster.Config); required
	Database, Redis string        // the cluster's database and Redis server, in the formats of cluster.Config
	Players         int           // size of the swarm
	Pace            time.Duration // the swarm's mean think time
	Duration        time.Duration // duration per login method; required
	Workers         int           // concurrent logins; required
	Clients         int           // storm clients on both gateways together, in addition to the swarm; 0 = no storm
	Transport       string        // used by the storm's clients: tcp, tls, ws or wss; default tcp
	StormOnly       bool          // skips the other measurements
	Profile         string        // directory for a CPU profile of each cluster process; "" = none
	Logger          *slog.Logger  // default none
}

// Row is one measurement.
type Row struct {
	Name      string        `json:"name"`
	Done      int           `json:"done"`
	Seconds   float64       `json:"seconds"`
	LatencyMS report.Millis `json:"latency_ms"` // includes connecting; in the storm, from the kill to the first answer
	// MovesMS is the swarm's move latency during the measurement, for players that have not lost their connection.
	MovesMS  report.Millis `json:"moves_ms"`
	OutageMS float64       `json:"longest_outage_ms"` // longest outage of any player; see package outage
	Audit    report.Audit  `json:"audit"`
}

// Result holds the measurements. If Run fails, it holds those made so far.
type Result struct {
	Players int    `json:"players"`
	Rows    []Row  `json:"rows"`
	Storm   *Storm `json:"storm,omitempty"` // nil = no reconnect storm was measured
}

// times collects durations from many goroutines.
type times struct {
	mu  sync.Mutex
	n   int
	all report.Latency
}

func (t *times) record(d time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.n++
	t.all.Record(d)
}

// window is the time in which a load runs.
type window struct {
	open atomic.Bool               // the load has started
	end  atomic.Pointer[time.Time] // nil = the load has not ended
}

// overlaps reports whether the interval from began until now overlaps the window.
func (w *window) overlaps(began time.Time) bool {
	end := w.end.Load()
	inTime := end == nil || began.Before(*end)
	return w.open.Load() && inTime
}

// load runs the measured operations, and records the duration of each.
type load func(context.Context, *times) error

// Run starts a cluster of three nodes and two gateways, and measures. An audit that is not clean is an error.
func Run(ctx context.Context, cfg Config) (r Result, err error) {
	if cfg.Duration <= 0 || cfg.Workers < 1 || cfg.Clients < 0 {
		return r, errors.New("login: --duration and --workers must be positive, and --clients must not be negative")
	}
	if cfg.Transport = cmp.Or(cfg.Transport, "tcp"); !slices.Contains([]string{"tcp", "tls", "ws", "wss"}, cfg.Transport) {
		return r, fmt.Errorf("login: unknown --transport %q: use tcp, tls, ws or wss", cfg.Transport)
	}
	if cfg.StormOnly && cfg.Clients == 0 {
		return r, errors.New("login: --storm-only needs --clients above 0")
	}
	dir, removeDir, err := durable.TempDir("login")
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, removeDir()) }()
	c, err := fresh.Start(ctx, dir, cluster.Config{Executable: cfg.Executable, Nodes: 3, Gateways: 2, Sync: true, Database: cfg.Database, Redis: cfg.Redis, Profile: cfg.Profile})
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()

	r.Players = cfg.Players
	measure := func(name string, l load) error {
		row, err := beside(ctx, cfg, c, l)
		if err != nil {
			return fmt.Errorf("login: %s: %w", name, err)
		}
		row.Name = name
		if r.Rows = append(r.Rows, row); !row.Audit.Clean() {
			return fmt.Errorf("login: %s: the audit is not clean: %v", name, row.Audit)
		}
		return nil
	}
	workers := make([]worker, cfg.Workers)
	for i := range workers {
		workers[i].addr = c.Addr("tcp")
		defer workers[i].close()
	}
	if !cfg.StormOnly {
		if err := measure("nothing", cfg.calm); err != nil {
			return r, err
		}
		for _, way := range ways() {
			if err := measure(way.name, cfg.repeat(workers, way.step)); err != nil {
				return r, err
			}
		}
	}
	if cfg.Clients == 0 {
		return r, nil
	}
	s := &storm{cluster: c, dialer: newDialer(), result: Storm{Transport: cfg.Transport}, clients: make([]visitor, cfg.Clients)}
	defer s.close()
	if err := s.gather(ctx); err != nil {
		return r, fmt.Errorf("login: before the storm: %w", err)
	}
	if err := measure("storm", s.blow); err != nil {
		return r, err
	}
	r.Storm = &s.result
	return r, nil
}

// beside runs a load while a swarm plays.
func beside(ctx context.Context, cfg Config, c *fresh.Cluster, l load) (row Row, err error) {
	var took, moves times
	var loaded window
	moved := make(chan struct{})
	first := sync.OnceFunc(func() { close(moved) })
	s, err := swarm.New(swarm.Config{
		State: c.File, Players: cfg.Players, Pace: cfg.Pace, Hurry: true, Duration: cfg.Duration + 2*patience, Logger: cfg.Logger,
		Answered: func(d time.Duration, cut bool) {
			first()
			if !cut && loaded.overlaps(time.Now().Add(-d)) {
				moves.record(d)
			}
		},
	})
	if err != nil {
		return row, err
	}
	playing, over := context.WithCancel(ctx)
	defer over()
	var both errgroup.Group
	both.Go(func() error {
		defer s.Stop()
		for _, event := range []<-chan struct{}{s.Playing(), moved} {
			select {
			case <-event:
			case <-playing.Done():
				return errors.New("the swarm stopped before its first move")
			}
		}
		s.Lap()
		loaded.open.Store(true)
		began := time.Now()
		err := l(playing, &took)
		loaded.end.Store(new(time.Now()))
		row.Seconds, row.OutageMS = time.Since(began).Seconds(), 1000*s.LongestOutage().Seconds()
		return err
	})
	sum, err := s.Run(ctx)
	over()
	err = errors.Join(err, both.Wait())
	if sum.Disconnects > 0 { // an outage may have outlasted the load, so take the figure of the whole run
		row.OutageMS = sum.LongestOutageMS
	}
	row.Done, row.LatencyMS, row.MovesMS, row.Audit = took.n, took.all.Millis(), moves.all.Millis(), sum.Audit
	return row, err
}

// Print writes the result as text.
func (r Result) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintf(w, "load (with %d players)\tdone\tper second\tp50 ms\tp90 ms\tp99 ms\tmax ms\tmove p50 ms\tmove p90 ms\tmove p99 ms\tlongest wait ms\n", r.Players)
	for _, row := range r.Rows {
		fmt.Fprintf(w, "%s\t%d\t%.0f\t%.1f\t%.1f\t%.1f\t%.0f\t%.1f\t%.1f\t%.1f\t%.0f\n", row.Name, row.Done, float64(row.Done)/row.Seconds,
			row.LatencyMS.P50, row.LatencyMS.P90, row.LatencyMS.P99, row.LatencyMS.Max, row.MovesMS.P50, row.MovesMS.P90, row.MovesMS.P99, row.OutageMS)
	}
	if s := r.Storm; s != nil {
		fmt.Fprintf(w, "\nstorm over %s: %d clients resumed in %.2f s; refused dials %d, broken node links %d, elections %d\n",
			s.Transport, s.Clients, s.Seconds, s.RefusedDials, s.BrokenLinks, s.Elections)
		fmt.Fprintf(w, "CPU per resumed client, swarm included: gateway %.0f µs, nodes %.0f µs, load generator %.0f µs\n", s.GatewayMicros, s.NodeMicros, s.BenchMicros)
	}
	return w.Flush()
}

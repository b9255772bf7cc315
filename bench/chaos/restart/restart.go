// Package restart measures how a gateway's hot restart affects its clients. Half of them use TCP and half WebSocket. All exchange
// messages, and every third one has a half-sent message pending between exchanges.
//
//	result, err := restart.Run(ctx, restart.Config{State: file, Connections: 15000, Times: 10})
//
// Run fails if a client loses its connection, or receives a duplicate or wrong reply.
package restart

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"text/tabwriter"
	"time"

	"teahouse/bench/harness/target"
	"teahouse/bench/load/echo"
	"teahouse/deploy/cluster"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/process/status"
)

// Config describes the measurement. All fields are required.
type Config struct {
	State       string  // state file of a cluster on this machine that runs with --echo
	Gateway     string  // name of the gateway that restarts, to which all clients connect
	Connections int     // 2 or more
	Rate        float64 // messages per second of all clients together
	Times       int     // restarts, one after the other
	Quiet       time.Duration
	Say         func(format string, args ...any)
}

// Result holds the measurements. It has no counts of closed connections or duplicates, because those make Run fail.
type Result struct {
	Connections int           `json:"connections"`
	RoundTrips  int           `json:"round_trips"`  // round trips during the restarts
	Unanswered  int           `json:"unanswered"`   // messages that got no answer, before or during the restarts
	QuietMaxMS  float64       `json:"quiet_max_ms"` // longest round trip before the restarts
	MaxMS       float64       `json:"max_ms"`       // longest round trip during the restarts
	TookMS      []float64     `json:"took_ms"`      // duration of each restart, until the supervisor knew the new process
	Processes   []Process     `json:"processes"`    // the gateway's process at first, and after each restart
	Latency     []echo.Result `json:"latency"`      // TCP and WebSocket before the restarts, then both during them
}

// Process is the resource usage of a gateway's process.
type Process struct {
	PID         int `json:"pid"`
	Descriptors int `json:"descriptors"`
	Goroutines  int `json:"goroutines"`
	ResidentKB  int `json:"resident_kb"`
}

// settled is the wait after a restart before the new process is measured.
const settled = 2 * time.Second

// Run connects, and restarts the gateway.
func Run(ctx context.Context, cfg Config) (Result, error) {
	client, err := cluster.Open(cfg.State)
	if err != nil {
		return Result{}, err
	}
	state, err := client.State(ctx)
	if err != nil {
		return Result{}, err
	}
	crowds, err := cfg.open(ctx, state.Address)
	if err != nil {
		return Result{}, err
	}
	for _, crowd := range crowds {
		defer crowd.Close()
	}
	cfg.Say("%d clients are connected", cfg.Connections)
	r := Result{Connections: cfg.Connections}
	quiet, err := cfg.exchange(ctx, crowds, func(ctx context.Context) error {
		retry.Sleep(ctx, cfg.Quiet)
		return ctx.Err()
	})
	if err != nil {
		return r, err
	}
	first, err := look(ctx, client, cfg.Gateway)
	if err != nil {
		return r, err
	}
	r.Processes = append(r.Processes, first)
	busy, err := cfg.exchange(ctx, crowds, func(ctx context.Context) error {
		for range cfg.Times {
			began := time.Now()
			if err := client.Restart(ctx, cfg.Gateway); err != nil {
				return err
			}
			took := time.Since(began)
			if !retry.Sleep(ctx, settled) {
				return ctx.Err()
			}
			now, err := look(ctx, client, cfg.Gateway)
			if err != nil {
				return err
			}
			r.TookMS, r.Processes = append(r.TookMS, float64(took.Microseconds())/1e3), append(r.Processes, now)
			cfg.Say("restarted in %v: %+v", took.Round(time.Millisecond), now)
		}
		return nil
	})
	for _, one := range quiet {
		r.QuietMaxMS = max(r.QuietMaxMS, one.LatencyMS.Max)
		r.Unanswered += one.Unanswered
	}
	for _, one := range busy {
		r.MaxMS = max(r.MaxMS, one.LatencyMS.Max)
		r.RoundTrips += one.RoundTrips
		r.Unanswered += one.Unanswered
	}
	r.Latency = append(quiet, busy...)
	return r, err
}

// open connects the TCP and WebSocket clients concurrently. Otherwise the first group would miss heartbeats while the second connects.
func (cfg Config) open(ctx context.Context, addr string) ([]*echo.Crowd, error) {
	crowds, errs := make([]*echo.Crowd, 2), make([]error, 2)
	var opening sync.WaitGroup
	for i, scheme := range []string{"", "ws://"} {
		opening.Go(func() {
			crowds[i], errs[i] = echo.Open(ctx, echo.Config{Addr: scheme + addr, Connections: (cfg.Connections + i) / 2, Payload: 64})
		})
	}
	opening.Wait()
	err := errors.Join(errs...)
	for _, crowd := range crowds {
		if err != nil && crowd != nil {
			crowd.Close()
		}
	}
	return crowds, err
}

// exchange makes all clients exchange messages until during returns.
func (cfg Config) exchange(ctx context.Context, crowds []*echo.Crowd, during func(context.Context) error) ([]echo.Result, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	over := make(chan struct{})
	results, errs := make([]echo.Result, len(crowds)), make([]error, len(crowds)+1)
	var running sync.WaitGroup
	for i, crowd := range crowds {
		running.Go(func() {
			results[i], errs[i] = crowd.Run(ctx, echo.Load{Rate: cfg.Rate / float64(len(crowds)), Duration: forever, Over: over, Halves: true})
			if errs[i] != nil {
				cancel()
			}
		})
	}
	errs[len(crowds)] = during(ctx)
	close(over)
	running.Wait()
	return results, errors.Join(errs...)
}

const forever = 24 * time.Hour

// look reads a gateway's resource usage.
func look(ctx context.Context, client *cluster.Client, name string) (p Process, err error) {
	state, err := client.State(ctx)
	if err != nil {
		return p, err
	}
	at := slices.IndexFunc(state.Processes, func(p cluster.Process) bool { return p.Name == name })
	if at < 0 {
		return p, fmt.Errorf("%s not found", name)
	}
	var said struct {
		Process status.Process `json:"process"`
	}
	if err := state.Pages().Read(ctx, state.Processes[at].Addresses["status"], &said); err != nil {
		return p, err
	}
	p = Process{PID: state.Processes[at].PID, Goroutines: said.Process.Goroutines, ResidentKB: int(said.Process.RSSBytes >> 10)}
	p.Descriptors, err = target.Descriptors(p.PID)
	return p, err
}

// Print writes the result as text.
func (r Result) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintf(w, "clients\t%d, 0 closed\n", r.Connections)
	fmt.Fprintf(w, "messages\t%d, %d lost, 0 duplicated\n", r.RoundTrips, r.Unanswered)
	fmt.Fprintf(w, "longest wait\t%.1f ms (baseline %.1f)\n", r.MaxMS, r.QuietMaxMS)
	var took []string
	for _, ms := range r.TookMS {
		took = append(took, fmt.Sprintf("%.0f", ms))
	}
	fmt.Fprintf(w, "restarts\t%s ms\n", strings.Join(took, ", "))
	for _, p := range r.Processes {
		fmt.Fprintf(w, "process %d\t%d descriptors, %d goroutines, %d MB\n", p.PID, p.Descriptors, p.Goroutines, p.ResidentKB>>10)
	}
	return w.Flush()
}

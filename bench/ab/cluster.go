package ab

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"teahouse/bench/child"
)

const (
	// upWithin is the timeout for a cluster to become ready.
	upWithin = 90 * time.Second
	lookEach = 100 * time.Millisecond
)

// measure runs one cluster with one swarm. All its files go into dir.
func (r *Runner) measure(ctx context.Context, c *Checkout, players int, dir string) (run Run, err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return run, err
	}
	stateFile := filepath.Join(dir, "state.json")
	local, err := child.Start(child.Program{
		Name: c.local, Dir: c.Dir, Log: filepath.Join(dir, "local.log"), Polite: true,
		Args: []string{
			"--listen", "127.0.0.1:0", "--state", stateFile, "--data", filepath.Join(dir, "data"),
			"--nodes", strconv.Itoa(r.cfg.Nodes), "--sync", r.cfg.Sync,
		},
	})
	if err != nil {
		return run, err
	}
	defer func() {
		select {
		case <-local.Ended(): // an early exit is already reported in err
		default:
			err = errors.Join(err, local.Stop())
		}
	}()
	if err := awaitUp(ctx, local, stateFile); err != nil {
		return run, fmt.Errorf("the cluster did not start: %w", err)
	}
	if r.cfg.Warmup > 0 {
		if _, err := r.swarm(ctx, local, c, players, r.cfg.Warmup, stateFile, filepath.Join(dir, "warmup")); err != nil {
			return run, fmt.Errorf("warming up: %w", err)
		}
	}
	before, err := pages(ctx, stateFile)
	if err != nil {
		return run, err
	}
	if run.Summary, err = r.swarm(ctx, local, c, players, r.cfg.Duration, stateFile, filepath.Join(dir, "swarm")); err != nil {
		return run, err
	}
	after, err := pages(ctx, stateFile)
	if err != nil {
		return run, err
	}
	var s summary
	if err := json.Unmarshal(run.Summary, &s); err != nil {
		return run, fmt.Errorf("cannot read the swarm's summary: %w", err)
	}
	run.Figures = compute(s, count(before), count(after))
	return run, nil
}

// awaitUp waits until the cluster can be measured.
func awaitUp(ctx context.Context, local *child.Process, stateFile string) error {
	ctx, cancel := context.WithTimeout(ctx, upWithin)
	defer cancel()
	tick := time.NewTicker(lookEach)
	defer tick.Stop()
	missing := "no status reported yet"
	for {
		all, err := pages(ctx, stateFile)
		if err == nil {
			if missing = unready(all); missing == "" {
				return nil
			}
		} else if ctx.Err() == nil && !errors.Is(err, os.ErrNotExist) {
			missing = err.Error()
		}
		select {
		case <-tick.C:
		case <-local.Ended():
			return errors.Join(local.Failure(), errors.New("the process exited"))
		case <-ctx.Done():
			if errors.Is(ctx.Err(), context.DeadlineExceeded) {
				return fmt.Errorf("timed out after %v: %s%s", upWithin, missing, local.LastWords())
			}
			return ctx.Err()
		}
	}
}

// swarm runs the checkout's bench swarm and returns its summary. A failed audit is an error.
func (r *Runner) swarm(ctx context.Context, local *child.Process, c *Checkout, players int, duration time.Duration, stateFile, name string) (json.RawMessage, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	go func() {
		select {
		case <-local.Ended():
			cancel(errors.Join(errors.New("the cluster exited"), local.Failure()))
		case <-ctx.Done():
		}
	}()
	file := name + ".json"
	p, err := child.Start(child.Program{
		Name: c.bench, Dir: c.Dir, Log: name + ".log",
		Args: []string{
			"swarm", "--state", stateFile, "--players", strconv.Itoa(players), "--duration", duration.String(),
			"--pace", r.cfg.Pace.String(), "--json", file,
		},
	})
	if err == nil {
		err = p.Wait(ctx)
	}
	if err != nil {
		return nil, fmt.Errorf("swarm: %w", err)
	}
	return os.ReadFile(file)
}

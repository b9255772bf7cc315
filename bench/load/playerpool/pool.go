// Package playerpool runs a player script in a few worker processes, which serve all players of a swarm.
//
//	pool, err := playerpool.Start(ctx, playerpool.Config{Command: command, Workers: 2, Players: 1000, Failed: stop, Logger: log})
//	pool.Submit(call, func(a playerpool.Action) { ... })
//
// A player always gets the same worker, which keeps its memory and its last view. So no worker is replaced, and the first failure
// ends the script. Only package swarm imports it.
package playerpool

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	"teahouse/bench/harness/cpu"
	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/game/player"
)

const (
	startLimit = 3 * time.Minute // "go run" compiles first
	maxBatch   = 256
)

// ErrGame means that the command runs a game's rules.
var ErrGame = errors.New("it is a game, not a player script")

// Config describes a pool.
type Config struct {
	Command scriptpool.Command
	Workers int
	Players int           // how many calls may wait without blocking Submit
	Gather  time.Duration // the least time between two batches of a worker
	Limit   time.Duration // for one batch
	Failed  func(error)   // called for each worker that fails
	Logger  *slog.Logger
}

// Action is player.Action with its values as the script has encoded them.
type Action struct {
	Move    json.RawMessage   `json:"move"`
	Signals []json.RawMessage `json:"signals"`
	Keep    bool              `json:"keep"`
	Clear   bool              `json:"clear"`
	Chat    string            `json:"chat"`
	WakeMS  float64           `json:"wakeMs"`
}

// Moves reports whether the action has a move.
func (a Action) Moves() bool { return a.Move != nil && string(a.Move) != "null" }

// Pool is a running script. Its methods may be called from any goroutine.
type Pool struct {
	cfg     Config
	workers []*worker
	closing chan struct{}
	serving sync.WaitGroup
}

type job struct {
	call player.Call
	done func(Action)
}

type worker struct {
	*scriptpool.Process
	pids []int // with its children, such as the program of "go run"
	jobs chan job

	mu      sync.Mutex
	busy    time.Duration
	since   time.Time // when the batch in progress was sent; zero = none
	stack   string    // the latest one that the worker has reported
	stackAt time.Time
}

// Start returns once all workers have loaded the script. ctx limits only that wait.
func Start(ctx context.Context, cfg Config) (*Pool, error) {
	p := &Pool{cfg: cfg, closing: make(chan struct{})}
	for range cfg.Workers {
		process, err := scriptpool.StartProcess(cfg.Command, cfg.Logger)
		if err == nil {
			w := &worker{Process: process, jobs: make(chan job, cfg.Players)}
			p.workers = append(p.workers, w)
			err = w.greet(ctx)
		}
		if err != nil {
			p.Close()
			return nil, fmt.Errorf("the player script did not start: %w", err)
		}
	}
	for _, w := range p.workers {
		p.serving.Go(func() { p.serve(w) })
	}
	return p, nil
}

// greet reads the worker's first line.
func (w *worker) greet(ctx context.Context) error {
	defer context.AfterFunc(ctx, w.Close)()
	if err := w.Send(nil, startLimit); err != nil {
		return err
	}
	line, err := w.Receive()
	if err != nil && !strings.Contains(err.Error(), "\n") { // the script has printed no cause
		err = fmt.Errorf("%w; a player script must call play, or in Go player.Serve", err)
	}
	if err != nil {
		return cmp.Or(ctx.Err(), err)
	}
	var first struct{ Player, Protocol int }
	_ = json.Unmarshal(line, &first) // any other line leaves both numbers 0
	switch {
	case first.Protocol != 0:
		return ErrGame
	case first.Player != player.Protocol:
		return fmt.Errorf("its first line is %.80q; use the worker library of this release", line)
	}
	w.pids, _ = cpu.Members(w.PID()) // there are none without /proc
	return nil
}

// Submit queues a call. done gets its result on another goroutine and must not block. After a failure, it is not called.
func (p *Pool) Submit(call player.Call, done func(Action)) {
	select {
	case p.workers[call.ID%len(p.workers)].jobs <- job{call, done}:
	case <-p.closing:
	}
}

// serve passes a worker's jobs to it in batches, until the pool closes.
func (p *Pool) serve(w *worker) {
	var failure error
	var batch []job
	var sent time.Time
	for {
		select {
		case <-p.closing:
			return
		case first := <-w.jobs:
			batch = append(batch[:0], first)
		}
		if failure != nil {
			continue
		}
		if len(w.jobs) < maxBatch {
			time.Sleep(p.cfg.Gather - time.Since(sent))
		}
		for len(batch) < maxBatch && len(w.jobs) > 0 {
			batch = append(batch, <-w.jobs)
		}
		sent = time.Now()
		var actions []Action
		if actions, failure = w.exchange(batch, p.cfg.Limit); failure != nil {
			p.cfg.Failed(failure)
		}
		for i, action := range actions {
			batch[i].done(action)
		}
	}
}

// exchange returns an action for each job.
func (w *worker) exchange(batch []job, limit time.Duration) ([]Action, error) {
	calls := make([]player.Call, len(batch))
	for i, j := range batch {
		calls[i] = j.call
	}
	request, err := json.Marshal(calls)
	if err != nil {
		return nil, err
	}
	began := w.begin()
	defer w.end()
	err = w.Send(append(request, '\n'), limit)
	for err == nil {
		var line []byte
		if line, err = w.Receive(); err != nil {
			break
		}
		var reply struct {
			Actions      []Action
			Error, Stack *string
		}
		in := json.NewDecoder(bytes.NewReader(line))
		in.DisallowUnknownFields()
		switch err := in.Decode(&reply); {
		case err != nil:
			return nil, fmt.Errorf("it must return an object with any of move, signals, keep, clear, chat and wakeMs: %w", err)
		case reply.Error != nil:
			return nil, errors.New("it threw an exception:" + printable(*reply.Error))
		case reply.Stack != nil:
			w.noteStack(printable(*reply.Stack))
		case len(reply.Actions) != len(calls):
			return nil, fmt.Errorf("it returned %d actions for %d calls", len(reply.Actions), len(calls))
		default:
			return reply.Actions, nil
		}
	}
	if stack := w.stackSince(began); stack != "" {
		err = fmt.Errorf("%w\nit was at:%s", err, stack)
	}
	return nil, err
}

func printable(text string) string { return scriptpool.Indented(fmt.Sprintf("%.4000s", text)) }

func (w *worker) begin() time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.since = time.Now()
	return w.since
}

func (w *worker) end() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.busy, w.since = w.busy+time.Since(w.since), time.Time{}
}

func (w *worker) noteStack(stack string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.stack, w.stackAt = stack, time.Now()
}

func (w *worker) stackSince(at time.Time) string {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.stackAt.Before(at) {
		return ""
	}
	return w.stack
}

// Stack returns where a worker was when it was kept busy since a time, in indented lines; "" = none was.
func (p *Pool) Stack(since time.Time) (stack string) {
	for _, w := range p.workers {
		stack = cmp.Or(stack, w.stackSince(since))
	}
	return stack
}

// Busy returns for how long the average worker has had a batch to answer.
func (p *Pool) Busy() (total time.Duration) {
	for _, w := range p.workers {
		w.mu.Lock()
		total += w.busy
		if !w.since.IsZero() {
			total += time.Since(w.since)
		}
		w.mu.Unlock()
	}
	return total / time.Duration(len(p.workers))
}

// CPU returns the CPU time of the workers that run.
func (p *Pool) CPU() (total time.Duration) {
	for _, w := range p.workers {
		for _, pid := range w.pids {
			used, _ := cpu.Process(pid) // 0 once it has exited
			total += used
		}
	}
	return total
}

// Close stops the workers, and returns when they have ended.
func (p *Pool) Close() {
	close(p.closing)
	for _, w := range p.workers {
		w.Close()
	}
	p.serving.Wait()
}

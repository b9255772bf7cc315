// Package scriptpool supervises the worker processes of one scripted game:
//
//	pool, err := scriptpool.Start(ctx, scriptpool.Config{Command: command, Workers: 2, Timeout: time.Second, Memory: 512 << 20, Logger: log})
//	defer pool.Close()
//	g, err := script.New(pool)
//
// A worker that exits, hangs, uses too much memory or breaks the protocol is replaced. Workers are the operator's trusted
// code: this is not a sandbox. Only node/host, the script test runner and bench import the package.
package scriptpool

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/latency"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
)

// maxQueued limits the requests that wait for a worker.
const maxQueued = 4096

// maxWarnings limits the distinct warnings that are reported for one version of a script.
const maxWarnings = 32

// Config describes a pool. Only Watch and Notice are optional.
type Config struct {
	Command Command
	Workers int
	Timeout time.Duration // limit for one request
	Memory  int64         // resident bytes of a worker with its children
	// Watch reloads the script when it is saved.
	Watch bool
	// Notice tells the script's author of reloads, warnings and failures, in text that is safe for a terminal.
	Notice func(text string)
	Logger *slog.Logger
}

// Pool is a script.Worker.
type Pool struct {
	cfg   Config
	env   []string
	log   *slog.Logger
	life  context.Context // canceled by stop
	stop  context.CancelFunc
	tasks sync.WaitGroup

	current atomic.Pointer[generation] // for new tables; written under mu

	requests, failures, unavailable, failedStarts, dropped atomic.Uint64
	took                                                   latency.Histogram

	trial chan struct{} // a semaphore that lets one trial request (script.Request.Trial) run at a time
	twins twins

	mu        sync.Mutex
	earlier   []*generation    // replaced by a reload, and kept for their tables
	processes map[*worker]bool // all workers, including those that are starting
	restarts  map[string]uint64
	recent    []Failure // the newest of each function

	trialReported time.Time
}

// generation is the workers that have loaded the same script. Without Config.Watch there is only one.
type generation struct {
	description *script.Description
	retire      context.CancelFunc

	// Guarded by Pool.mu.
	retired  bool
	live     int
	failures int            // how many times in a row a worker has failed to start, or has ended at once
	idle     []*worker      // the most recently used last, because its caches are warm
	queue    []chan *worker // oldest first; each gets one worker, or nil if the generation retires
	lastUsed time.Time
	warned   []string
}

// Describe implements script.Worker.
func (p *Pool) Describe() *script.Description { return p.current.Load().description }

// Running implements script.Supervised. A worker that a request has ended counts until its replacement fails to start, or else a
// player whose moves end workers could have matches paused.
func (p *Pool) Running() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	g := p.current.Load()
	return g.live > 0 || g.failures == 0
}

// Down reports whether no worker runs, and replacements keep failing.
func (p *Pool) Down() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	g := p.current.Load()
	return g.live == 0 && g.failures > 1
}

// Call implements script.Worker.
func (p *Pool) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	if r.Trial { // one at a time, so that the other workers stay free for players
		select {
		case p.trial <- struct{}{}:
			defer func() { <-p.trial }()
		case <-ctx.Done():
			return nil, fmt.Errorf("%w: %v", script.ErrUnavailable, ctx.Err())
		}
	}
	p.requests.Add(1)
	var fatal *death // the worker death that an earlier attempt of this request may have caused
	for patience := 3; ; {
		g, w, err := p.take(ctx, r)
		if err != nil && fatal != nil { // not ErrUnavailable: clients would retry, and crash workers without limit
			return nil, p.failed(r, fatal)
		} else if err != nil {
			p.unavailable.Add(1)
			p.log.Warn("no game worker is available", "error", err)
			return nil, fmt.Errorf("%w: %v", script.ErrUnavailable, err)
		}
		start := time.Now()
		reply, err := w.call(r, p.cfg.Timeout)
		took := time.Since(start)
		p.took.Observe(took)
		p.put(g, w)
		if err == nil {
			p.warn(g, reply.Warnings)
			reply.Release, reply.Took = w.release, took
			return reply, nil
		}
		// A worker's death may not be this request's fault, and workers are stateless, so retry on another one. A hang is not
		// retried, because it blocks a worker for the whole timeout.
		if d, died := errors.AsType[*death](err); died && d.reason != timedOut {
			if patience--; d.reason != killed {
				patience, fatal = patience-1, d
			}
			if patience > 0 {
				continue
			}
		}
		return nil, p.failed(r, err)
	}
}

// OutdatedLibrary is the warning for a worker that does not declare the check request. Libraries up to release 0.5.0 lack it.
const OutdatedLibrary = "the worker library is outdated: it ignores api and afterHand, and cannot check matches; " +
	`to update it, create a project with "local new" and follow its README.md`

// Function names a request as the author of a script knows it. afterHand is as in script.Description.
func Function(op script.Op, afterHand bool) string {
	switch {
	case op == script.ChangeInventory:
		return "inventory.change"
	case op != script.Conclude:
		return string(op)
	case afterHand:
		return "afterHand/after_hand"
	}
	return "carry or roundOver/round_over"
}

// warn reports each of a script's warnings once.
func (p *Pool) warn(g *generation, warnings []string) {
	for _, text := range warnings {
		text = fmt.Sprintf("%.500s", text)
		p.mu.Lock()
		fresh := len(g.warned) < maxWarnings && !slices.Contains(g.warned, text)
		if fresh {
			g.warned = append(g.warned, text)
		}
		p.mu.Unlock()
		if fresh {
			p.log.Warn("game script has a likely mistake", "text", text)
			p.cfg.Notice(fmt.Sprintf("%s: warning:%s", g.description.Name, indented(text)))
		}
	}
}

// failed reports the cause of a failed request, and returns the error for its caller.
func (p *Pool) failed(r *script.Request, cause error) error {
	if !r.Trial {
		p.failures.Add(1)
		p.remember(Failure{time.Now(), Function(r.Op, p.Describe().AfterHand), cause.Error()})
	}
	if !r.Trial || p.reportsTrial() {
		p.log.Error("game script failed", "table", r.Table, "op", r.Op, "error", cause)
		where := " at table " + r.Table
		if r.Op == script.ChangeInventory {
			where = ""
		}
		p.cfg.Notice(fmt.Sprintf("%s: %s failed%s:%s", p.Describe().Name, Function(r.Op, p.Describe().AfterHand), where, indented(cause.Error())))
	}
	if _, is := errors.AsType[exception](cause); is {
		return script.ErrException
	}
	if exceeded, is := errors.AsType[*budget.Exceeded](cause); is {
		return fmt.Errorf("%w: %w", script.ErrFailed, exceeded)
	}
	return script.ErrFailed
}

// Failure is a failed request that was no trial.
type Failure struct {
	At             time.Time
	Function, What string
}

func (p *Pool) remember(f Failure) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.recent = slices.DeleteFunc(p.recent, func(old Failure) bool { return old.Function == f.Function })
	p.recent = append(p.recent, f)
}

// FailuresSince returns the newest Failure of each function that has failed since a time.
func (p *Pool) FailuresSince(since time.Time) []Failure {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(p.recent), func(f Failure) bool { return f.At.Before(since) })
}

// reportsTrial reports whether to log a failed trial: at most once a minute, because a wrong release fails alike on every match.
func (p *Pool) reportsTrial() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	due := time.Since(p.trialReported) >= time.Minute
	if due {
		p.trialReported = time.Now()
	}
	return due
}

// take waits for a worker of the request's generation.
func (p *Pool) take(ctx context.Context, r *script.Request) (*generation, *worker, error) {
	for {
		p.mu.Lock()
		g := p.current.Load()
		if i := slices.IndexFunc(p.earlier, func(g *generation) bool { return g.description.Build == r.Build }); i >= 0 {
			g = p.earlier[i]
		}
		w, turn, err := g.takeLocked(r.Version)
		p.mu.Unlock()
		if turn != nil {
			select {
			case w = <-turn:
			case <-ctx.Done():
				p.leave(g, turn)
				return nil, nil, errors.New("all workers are busy or restarting")
			}
		}
		if err != nil || w != nil && w.death.Load() == nil {
			return g, w, err
		}
	}
}

// takeLocked returns an idle worker, or else a place in the queue.
func (g *generation) takeLocked(version uint32) (*worker, chan *worker, error) {
	switch own := max(g.description.Version, 1); {
	case g.retired:
		return nil, nil, errors.New("the node is stopping")
	case version > own:
		return nil, nil, fmt.Errorf("a table needs version %d of the game, and this node has version %d", version, own)
	case len(g.queue) >= maxQueued:
		return nil, nil, errors.New("too many requests are waiting")
	}
	g.lastUsed = time.Now()
	if last := len(g.idle) - 1; last >= 0 {
		w := g.idle[last]
		g.idle = g.idle[:last]
		return w, nil, nil
	}
	turn := make(chan *worker, 1)
	g.queue = append(g.queue, turn)
	return nil, turn, nil
}

// leave gives up a place in the queue, and passes on the worker that it may have received meanwhile.
func (p *Pool) leave(g *generation, turn chan *worker) {
	p.mu.Lock()
	if i := slices.Index(g.queue, turn); i >= 0 {
		g.queue = slices.Delete(g.queue, i, i+1)
		turn <- nil
	}
	p.mu.Unlock()
	if w := <-turn; w != nil {
		p.put(g, w)
	}
}

// put hands a worker to the oldest waiting request, or leaves it idle.
func (p *Pool) put(g *generation, w *worker) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case w.death.Load() != nil:
	case len(g.queue) > 0:
		g.queue[0] <- w
		g.queue = g.queue[1:]
	default:
		g.idle = append(g.idle, w)
	}
}

// retireLocked stops a generation's workers. Its waiting requests look for another generation.
func (p *Pool) retireLocked(g *generation) {
	p.earlier = slices.DeleteFunc(p.earlier, func(other *generation) bool { return other == g })
	for _, turn := range g.queue {
		turn <- nil
	}
	g.queue, g.retired = nil, true
	g.retire()
}

// Close stops all workers, and returns when they have ended.
func (p *Pool) Close() error {
	p.mu.Lock()
	for _, g := range append(slices.Clone(p.earlier), p.current.Load()) {
		if g != nil {
			p.retireLocked(g)
		}
	}
	p.stop()
	p.mu.Unlock()
	p.tasks.Wait()
	return nil
}

// Stats describes a pool. host.ScriptStatus is its published form.
type Stats struct {
	Game                                                        string
	Workers, Queued                                             int
	Requests, Failures, Unavailable, FailedStarts, DroppedLines uint64
	Restarts                                                    map[string]uint64
	Took                                                        latency.Snapshot
}

// Stats returns the current figures.
func (p *Pool) Stats() Stats {
	p.mu.Lock()
	defer p.mu.Unlock()
	g := p.current.Load()
	return Stats{
		Game: g.description.Name, Workers: g.live, Queued: len(g.queue),
		Requests: p.requests.Load(), Failures: p.failures.Load(), Unavailable: p.unavailable.Load(),
		FailedStarts: p.failedStarts.Load(), DroppedLines: p.dropped.Load(), Restarts: maps.Clone(p.restarts), Took: p.took.Snapshot(),
	}
}

// Worked implements usage.Workers.
func (p *Pool) Worked() (total time.Duration, workers int) {
	return time.Duration(p.took.Snapshot().SumUS) * time.Microsecond, p.cfg.Workers
}

// Processes returns the process ids of the workers.
func (p *Pool) Processes() (pids []int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for w := range p.processes {
		pids = append(pids, w.pid)
	}
	return pids
}

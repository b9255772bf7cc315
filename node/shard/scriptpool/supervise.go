package scriptpool

import (
	"context"
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/game/script"
)

// The pause before a worker is replaced, if it failed to start or ended unused within stableAfter. It doubles each time.
const (
	minBackoff  = 100 * time.Millisecond
	maxBackoff  = 5 * time.Second
	stableAfter = time.Second
)

// Start returns once the first worker has described its game. ctx limits only that wait.
func Start(ctx context.Context, cfg Config) (*Pool, error) {
	if cfg.Notice == nil {
		cfg.Notice = func(string) {}
	}
	life, stop := context.WithCancel(context.Background())
	p := &Pool{
		trial: make(chan struct{}, 1),
		cfg:   cfg, env: cfg.Command.environment(os.Environ()), log: cfg.Logger, life: life, stop: stop,
		processes: make(map[*worker]bool), restarts: make(map[string]uint64),
	}
	for _, r := range []reason{exited, killed, timedOut, outOfMemory, violated} {
		p.restarts[string(r)] = 0
	}
	var build string
	if cfg.Watch {
		// Python would use its stale bytecode cache after a second save within the same second.
		p.env = append(p.env, "PYTHONDONTWRITEBYTECODE=1")
		build = fingerprint(sources(cfg.Command))
	}
	p.tasks.Go(func() { p.limitMemory(life) })
	first, err := p.start(ctx)
	if err != nil {
		p.Close()
		return nil, err
	}
	p.log = p.log.With("game", first.description.Name)
	p.adopt(life, first, build)
	if cfg.Watch {
		p.tasks.Go(func() { p.watch(life, build) })
	}
	return p, nil
}

// start returns a worker that has described its game. The caller must pass it to adopt or discard.
func (p *Pool) start(ctx context.Context) (*worker, error) {
	return p.startWithSeed(ctx, 0)
}

// startWithSeed is start with the seed that orders Python's sets, which is otherwise random. The command may override it.
func (p *Pool) startWithSeed(ctx context.Context, seed int) (*worker, error) {
	checksum := checksumOf(p.cfg.Command)
	env := append([]string{fmt.Sprint("PYTHONHASHSEED=", seed)}, p.env...)
	w, err := spawn(p.cfg.Command, env, p.log, &p.dropped)
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	p.processes[w] = true
	p.mu.Unlock()
	if err := w.describe(ctx); err != nil {
		p.discard(w)
		return nil, err
	}
	if checksum != 0 { // add the declared version, which an author can raise for changes outside the checksummed files
		w.release = checksum + uint64(w.description.Version)
	}
	return w, nil
}

func (p *Pool) discard(w *worker) {
	w.stop()
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.processes, w)
}

// adopt makes a worker the first of a new current generation, and starts the others.
func (p *Pool) adopt(life context.Context, first *worker, build string) {
	description := *first.description
	description.Build = build
	ctx, retire := context.WithCancel(life)
	g := &generation{description: &description, retire: retire}
	p.mu.Lock()
	g.retired = life.Err() != nil
	p.replaceLocked(g)
	p.mu.Unlock()
	p.warn(g, description.Warnings)
	p.tasks.Go(func() { p.supervise(ctx, g, first) })
	for range p.cfg.Workers - 1 {
		p.tasks.Go(func() { p.supervise(ctx, g, nil) })
	}
}

// supervise keeps one worker of a generation running, beginning with w unless that is nil.
func (p *Pool) supervise(ctx context.Context, g *generation, w *worker) {
	for failures := 0; ; w = nil {
		if w == nil && p.current.Load() == g { // only the current generation restarts workers: an earlier one's script is no longer on disk
			w = p.restart(ctx, g)
		}
		if w != nil && p.serve(ctx, g, w) {
			failures = 0
		} else {
			failures++
		}
		p.mu.Lock()
		g.failures = failures
		p.mu.Unlock()
		if !retry.Sleep(ctx, retry.Backoff{Min: minBackoff, Max: maxBackoff}.After(failures)) {
			return
		}
	}
}

// restart starts another worker for a generation, or logs why it cannot. The script on disk may have changed meanwhile.
func (p *Pool) restart(ctx context.Context, g *generation) *worker {
	w, err := p.start(ctx)
	if err == nil {
		was, now := *g.description, w.description
		if was.Build = ""; reflect.DeepEqual(&was, now) {
			return w
		}
		if plays(now, &was) {
			p.log.Warn("the game's settings have changed on disk; restart the node to apply them")
			return w
		}
		p.discard(w)
		err = fmt.Errorf("the script on disk cannot play the tables of version %d; restore it or restart the node", max(was.Version, 1))
	}
	if ctx.Err() == nil {
		p.failedStarts.Add(1)
		p.log.Error("cannot start a game worker", "error", err)
	}
	return nil
}

// plays reports whether a worker can answer the requests of tables that were created with an earlier description.
func plays(now, was *script.Description) bool {
	return now.Name == was.Name && max(now.Version, 1) >= was.Version && now.Scoring == was.Scoring &&
		(now.Bot || !was.Bot) && (now.Timeout || !was.Timeout) && (now.Resign || !was.Resign) && (now.Validates || !was.Validates)
}

// serve offers a worker to requests until it ends. It reports whether its replacement may start at once.
func (p *Pool) serve(ctx context.Context, g *generation, w *worker) (stable bool) {
	start := time.Now()
	p.mu.Lock()
	g.live++
	p.mu.Unlock()
	p.put(g, w)
	select {
	case <-w.done:
	case <-ctx.Done():
	}
	p.discard(w)

	p.mu.Lock()
	defer p.mu.Unlock()
	g.idle = slices.DeleteFunc(g.idle, func(other *worker) bool { return other == w })
	if g.live--; g.live == 0 && g != p.current.Load() {
		p.retireLocked(g)
	} else if d := w.death.Load(); ctx.Err() == nil {
		p.restarts[string(d.reason)]++
		p.log.Warn("game worker ended; replacing it", "reason", d.reason, "error", d)
	}
	return w.used.Load() || time.Since(start) > stableAfter
}

// limitMemory kills the workers that exceed Config.Memory. An address-space limit would not do, because V8 reserves
// gigabytes that it never touches.
func (p *Pool) limitMemory(ctx context.Context) {
	var meter memoryMeter
	for retry.Sleep(ctx, memoryInterval) {
		p.mu.Lock()
		workers := slices.Collect(maps.Keys(p.processes))
		p.mu.Unlock()
		resident := make(map[int]int64)
		for _, w := range workers {
			resident[w.pid] = 0
		}
		meter.addResident(resident)
		for _, w := range workers {
			if resident[w.pid] > p.cfg.Memory {
				w.kill(outOfMemory, fmt.Errorf("the worker used more than %d MiB of memory (--game-memory)", p.cfg.Memory>>20))
			}
		}
	}
}

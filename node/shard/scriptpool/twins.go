package scriptpool

import (
	"context"
	"fmt"
	"sync"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/game/script"
)

// twinsLast is how long one pair of processes answers CallTwins. Two hash seeds may order a set alike by chance, so the next pair gets
// other seeds.
const twinsLast = 30 * time.Second

// twins are two extra processes with different hash seeds. They start together, because the script on disk may no longer be the one
// that the pool's workers have loaded.
type twins struct {
	mu      sync.Mutex // held during a call; locked before Pool.mu
	started bool       // the pair has been started and has not expired, even if it has failed
	workers []*worker
	seed    int // the last hash seed used
}

// CallTwins runs a request in two new processes, so that a script.Trial can tell which parts of a reply depend on the process.
// It returns no replies if either process fails.
func (p *Pool) CallTwins(r *script.Request) (replies []*script.Reply) {
	p.twins.mu.Lock()
	defer p.twins.mu.Unlock()
	if !p.twins.started {
		p.startTwins()
	}
	for _, w := range p.twins.workers {
		if reply, err := w.call(r, p.cfg.Timeout); err == nil {
			replies = append(replies, reply)
		}
	}
	if len(replies) < 2 {
		return nil
	}
	return replies
}

// startTwins starts a pair and schedules its end. The caller holds twins.mu.
func (p *Pool) startTwins() {
	t := &p.twins
	p.mu.Lock() // Close cancels p.life under this lock, so no task is added once it waits
	t.started = p.life.Err() == nil
	if t.started {
		p.tasks.Go(func() { p.expireTwins(p.life) })
	}
	p.mu.Unlock()
	for t.started && len(t.workers) < 2 {
		t.seed++
		w, err := p.startWithSeed(p.life, t.seed)
		if err != nil {
			p.log.Error("cannot start a game worker", "error", fmt.Errorf("to check a match: %w", err))
			return
		}
		t.workers = append(t.workers, w)
	}
}

func (p *Pool) expireTwins(ctx context.Context) {
	retry.Sleep(ctx, twinsLast)
	t := &p.twins
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, w := range t.workers {
		p.discard(w)
	}
	t.workers, t.started = nil, false
}

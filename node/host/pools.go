package host

import (
	"cmp"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/panjf2000/ants/v2"

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/panics"
	"teahouse/pkg/wire/wirepb"
)

// usualWorkers are the pools in which runs what blocks or needs much CPU, and their sizes. Each kind has its own: if the database
// hangs, look-ups fill theirs, and bots can still think.
func usualWorkers() map[string]int {
	return map[string]int{
		"tables":  64, // settlements (a few for each led shard), outbox calls, bots
		"lookups": 32, // players' queries to the database
		"boards":  32, // players' looks at leaderboards
		"talks":   32, // what players say to each other, and look up about each other
		"logins":  64, // by password, most of which wait for a processor
		"objects": 32, // what other nodes ask of this one's objects
	}
}

// workers refuses jobs beyond its size, for which a player is told BUSY. If somebody waits for a job, its submitter must turn a
// panic into a failure of the job, as answer does; any other panic ends only the job and is logged.
type workers struct {
	pool              *ants.Pool
	accepted, refused atomic.Uint64
}

func (w *workers) Submit(job func()) error {
	if err := w.pool.Submit(job); err != nil {
		w.refused.Add(1)
		return err
	}
	w.accepted.Add(1)
	return nil
}

// answer submits a job that answers a request, by the function that it is given. If it panics before, the answer is INTERNAL.
func (w *workers) answer(reply func(*linkpb.Response), job func(reply func(*linkpb.Response))) error {
	var answered atomic.Bool
	once := func(r *linkpb.Response) {
		if !answered.Swap(true) {
			reply(r)
		}
	}
	return w.Submit(func() {
		returned := false
		defer func() {
			if !returned { // the panic goes on, to the pool's log
				once(&linkpb.Response{Code: wirepb.Code_INTERNAL})
			}
		}()
		job(once)
		returned = true
	})
}

// pools are by name.
type pools map[string]*workers

// newPools takes sizes as Config.Workers has them.
func newPools(sizes map[string]int, log *slog.Logger) (pools, error) {
	usual := usualWorkers()
	for name, size := range sizes {
		if usual[name] == 0 || size < 1 {
			return nil, fmt.Errorf("host: workers %s=%d: want a number above zero for one of %s", name, size, strings.Join(slices.Sorted(maps.Keys(usual)), ", "))
		}
	}
	all := make(pools)
	for name, size := range usual {
		p, err := ants.NewPool(cmp.Or(sizes[name], size), ants.WithNonblocking(true), ants.WithPanicHandler(func(value any) {
			log.Error("a job panicked", "with", panics.Describe(value))
		}))
		if err != nil {
			all.close()
			return nil, err
		}
		all[name] = &workers{pool: p}
	}
	return all, nil
}

func (p pools) close() error {
	for _, w := range p {
		w.pool.Release()
	}
	return nil
}

// PoolStatus is a pool of workers.
type PoolStatus struct {
	Name    string `json:"name" metric:"label=pool"`
	Size    int    `json:"size"`
	Workers int    `json:"workers"` // that have had a job within the last second or two
	Jobs    uint64 `json:"jobs"`
	Refused uint64 `json:"refused"`
}

func (p pools) status() (all []PoolStatus) {
	for _, name := range slices.Sorted(maps.Keys(p)) {
		w := p[name]
		all = append(all, PoolStatus{name, w.pool.Cap(), w.pool.Running(), w.accepted.Load(), w.refused.Load()})
	}
	return all
}

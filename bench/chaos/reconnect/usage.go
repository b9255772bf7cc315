package reconnect

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"runtime"
	"slices"
	"time"

	"teahouse/bench/harness/target"
	"teahouse/deploy/cluster"
	"teahouse/pkg/process/status"
)

// usage is the resource use of this process, or of all processes of a role.
type usage struct {
	name string
	Usage
}

// lookEvery is the sampling interval.
const lookEvery = 500 * time.Millisecond

// settleLooks is how many consecutive samples must be equal: processes have periodic
// work of their own, such as polling the registry.
const settleLooks = 4

// settled waits up to patience for stable goroutine and descriptor counts, and returns the last sample.
func settled(ctx context.Context, state cluster.State, patience time.Duration) (now []usage, err error) {
	deadline := time.Now().Add(patience)
	var last []usage
	looks := 0
	_, err = look(ctx, state, func(current, _ []usage) bool {
		if looks++; last == nil || !equal(last, current) {
			looks = 1
		}
		last, now = current, current
		return looks >= settleLooks || time.Now().After(deadline)
	})
	return now, err
}

func equal(a, b []usage) bool {
	for i := range a {
		if a[i].Goroutines != b[i].Goroutines || a[i].Descriptors != b[i].Descriptors {
			return false
		}
	}
	return true
}

// again waits up to patience until each process has been at or below its earlier counts, and
// returns the minimum seen.
func again(ctx context.Context, state cluster.State, before []usage, patience time.Duration) ([]usage, error) {
	deadline := time.Now().Add(patience)
	return look(ctx, state, func(_, least []usage) bool {
		for i, u := range least {
			if u.Goroutines > before[i].Goroutines || u.Descriptors > before[i].Descriptors {
				return time.Now().After(deadline)
			}
		}
		return true
	})
}

// look samples until enough accepts the current sample and the minimum so far. It returns the minimum.
func look(ctx context.Context, state cluster.State, enough func(now, least []usage) bool) (least []usage, err error) {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	for {
		now, err := all(ctx, state)
		if err != nil {
			return nil, err
		}
		if least == nil {
			least = slices.Clone(now)
		}
		for i, u := range now {
			least[i].Goroutines = min(least[i].Goroutines, u.Goroutines)
			least[i].Descriptors = min(least[i].Descriptors, u.Descriptors)
			least[i].HeapBytes = min(least[i].HeapBytes, u.HeapBytes)
		}
		if enough(now, least) {
			return least, nil
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// all samples the nodes, the gateways and this process. It sums over all gateways and over all
// nodes, because connections and leaderships move between them.
func all(ctx context.Context, state cluster.State) ([]usage, error) {
	// No keep-alive: an idle connection would add to the counts being measured.
	asker := state.Pages()
	asker.HTTP = &http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	http.DefaultClient.CloseIdleConnections()
	sums := map[string]*usage{"node": {name: "nodes"}, "gateway": {name: "gateways"}} // by role
	for _, p := range state.Processes {
		addr, sum := p.Addresses["status"], sums[p.Role]
		if addr == "" || sum == nil {
			continue
		}
		var page struct {
			Process status.Process `json:"process"`
		}
		err := asker.Post(ctx, addr, "/gc", nil, &page)
		if errors.Is(err, status.ErrNoSuch) { // without a status token there is no /gc, so the heap includes garbage
			err = asker.Read(ctx, addr, &page)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", p.Name, err)
		}
		said, n := page.Process, 0
		if p.PID != 0 { // a local process
			if n, err = target.Descriptors(p.PID); err != nil {
				return nil, fmt.Errorf("%s: %w", p.Name, err)
			}
		}
		sum.Goroutines += said.Goroutines
		sum.Descriptors += n
		sum.HeapBytes += said.HeapBytes
	}
	runtime.GC()
	own := status.Now()
	n, err := target.Descriptors(os.Getpid())
	if err != nil {
		return nil, err
	}
	client := usage{"client", Usage{own.Goroutines, n, own.HeapBytes}}
	sampled := []usage{*sums["node"], *sums["gateway"], client}
	return slices.DeleteFunc(sampled, func(u usage) bool { return u.Goroutines == 0 }), nil // a role without a status endpoint
}

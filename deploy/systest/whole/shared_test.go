package whole

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/simnet"
)

// These faults leave every process working, so self-healing must not act on them for long, or at all.

// repaired turns a fault into history.
func repaired(f fault, lasts time.Duration) fault {
	return fault{text: fmt.Sprintf("for %v: %s", lasts, f.text), passes: true, lingers: true, costsTurns: true, begin: func(w *world) func() {
		repair := f.begin(w)
		time.Sleep(lasts)
		repair()
		return func() {}
	}}
}

func delayed(by time.Duration) symptom { return symptom{line: simnet.Line{Delay: by}} }

// slowerDatabase delays every node's statements alike.
func (p plan) slowerDatabase(by time.Duration) fault {
	f := cut([]string{databaseHost}, outbound, p.peersOf(databaseHost), delayed(by))
	return fault{text: fmt.Sprintf("the database answers %v later", by), lingers: true, begin: f.begin}
}

// restarted must precede the lasting faults. The node must get its shards back.
func restarted(name string) fault {
	return fault{text: name + ": restarts", passes: true, begin: func(w *world) func() {
		w.term(name)
		w.start(name)
		time.Sleep(returnWithin)
		w.staysSpread(returnWithin + 2*time.Second)
		return func() {}
	}}
}

// sharedStalls holds back what each node sends, every few seconds, for long enough to break its gateways' links. It must be the first
// fault. No client may be diverted, and the shards must not gather on one node.
func (p plan) sharedStalls(lasts time.Duration) fault {
	return fault{text: fmt.Sprintf("for %v: every node keeps stalling", lasts), passes: true, lingers: true, begin: func(w *world) func() {
		ctx, cancel := context.WithTimeout(w.t.Context(), lasts)
		defer cancel()
		var stalling sync.WaitGroup
		defer stalling.Wait()
		for _, name := range w.nodes {
			const stall = 290 * time.Millisecond
			r, f := rand.New(rand.NewPCG(w.rand.Uint64(), 0)), cut([]string{name}, outbound, p.peersOf(name), delayed(stall))
			stalling.Go(func() {
				for retry.Sleep(ctx, between(r, 2*time.Second, 5*time.Second)) {
					resume := f.begin(w)
					time.Sleep(stall / 2)
					resume()
				}
			})
		}
		w.staysSpread(lasts + 25*time.Second)
		return func() {}
	}}
}

// returnWithin is how long a preferred leader may need to get its shard back after an election.
const returnWithin = 8 * time.Second

func (w *world) staysSpread(lasts time.Duration) {
	moved, spread := w.front.moves.Load(), time.Now()
	for end := time.Now().Add(lasts); time.Now().Before(end); time.Sleep(time.Second) {
		var leaders []string
		for group, l := range w.leaders() {
			if group != 0 {
				leaders = append(leaders, l.node)
			}
		}
		if len(slices.Compact(leaders)) != 1 {
			spread = time.Now()
		}
		if time.Since(spread) > returnWithin {
			w.t.Errorf("%s leads every shard", leaders[0])
			break
		}
	}
	if more := w.front.moves.Load() - moved; more > 0 {
		w.t.Errorf("players have left %d connections", more)
	}
}

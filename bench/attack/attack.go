// Package attack does to a cluster what strangers may try: it spends what others need, as fast as it can.
//
//	for _, a := range attack.Client() {
//		seen, err := a.Run(ctx, attack.Target{Addr: "127.0.0.1:7700", Size: 1000})
//	}
//
// Each attack lasts until ctx ends, or until it can do no more, and tells what it saw. It does not judge
// that: whoever starts one (bench/siege) looks at the cluster and at honest players meanwhile. There is one file for each
// kind of door. Strangers have no secret; what a stolen key is good for is tried with Target.Authority and Target.Token. Nothing
// beyond this machine is ever attacked. Only bench and tests import it.
package attack

import (
	"context"
	"fmt"
	"maps"
	"net/netip"
	"sync"
	"time"

	"teahouse/bench/origin"
	"teahouse/pkg/peer"
)

// Attack is one way of spending what others need.
type Attack struct {
	Name string // as a command's argument: half-frames
	Does string // in a few words
	Run  func(ctx context.Context, target Target) (Seen, error)
}

// Target is what is attacked, and from where.
type Target struct {
	Addr string            // IP:port of this machine
	From *origin.Addresses // nil = as the system chooses
	Size int               // connections at once; 0 = 100

	// Enough ends the attack before its context does. It is asked ten times a second; nil = never.
	Enough func(Seen) bool

	Authority *peer.Authority // of the cluster, for attacks by one of its processes; others need none
	Token     string          // of the status pages, for attacks by whoever may read them; others need none
	Expired   string          // a player's token whose login has run out, for ExpiredTokens
}

// Seen is what became of an attack. Whoever is refused for a reason that he is not told has "closed".
type Seen struct {
	Opened   int            `json:"opened"`            // connections that came to be
	Failed   int            `json:"failed"`            // connections that did not
	Held     int            `json:"held"`              // connections that were open at the end
	Most     int            `json:"most"`              // connections that were open at the same time
	Sent     int            `json:"sent"`              // messages
	Answered int            `json:"answered"`          // of these, with success
	Caught   int            `json:"caught,omitempty"`  // connections that others made to the attacker
	Stolen   int            `json:"stolen,omitempty"`  // answers that gave him what is another player's
	Ends     map[string]int `json:"ends,omitempty"`    // connections that the other side has ended, by its reason
	Refused  map[string]int `json:"refused,omitempty"` // messages, by the code of the answer

	open int // connections now
}

// notes are what all connections of an attack have seen together.
type notes struct {
	mu   sync.Mutex
	seen Seen
}

func (n *notes) add(f func(*Seen)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	f(&n.seen)
}

func (n *notes) result() Seen {
	n.mu.Lock()
	defer n.mu.Unlock()
	s := n.seen
	s.Ends, s.Refused = maps.Clone(s.Ends), maps.Clone(s.Refused)
	return s
}

// check keeps everybody else's machines out of it.
func (target Target) check() error {
	if addr, err := netip.ParseAddrPort(target.Addr); err != nil || !addr.Addr().Unmap().IsLoopback() {
		return fmt.Errorf("attack: %q is not a loopback address; only this machine can be targeted", target.Addr)
	}
	return nil
}

// enoughEvery is how often Target.Enough is asked.
const enoughEvery = 100 * time.Millisecond

// each runs one attacker for each connection until ctx ends, or it is enough.
func (target Target) each(ctx context.Context, attacker func(ctx context.Context, n *notes)) (Seen, error) {
	if err := target.check(); err != nil {
		return Seen{}, err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	n := &notes{seen: Seen{Ends: map[string]int{}, Refused: map[string]int{}}}
	size := target.Size
	if size == 0 {
		size = 100
	}
	var all sync.WaitGroup
	for range size {
		all.Go(func() { attacker(ctx, n) })
	}
	if target.Enough != nil {
		tick := time.NewTicker(enoughEvery)
		defer tick.Stop()
		for ctx.Err() == nil && !target.Enough(n.result()) {
			select {
			case <-tick.C:
			case <-ctx.Done():
			}
		}
		stop()
	}
	all.Wait()
	return n.result(), nil
}

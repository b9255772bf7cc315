// Package attack runs attacks against a local cluster, mostly to exhaust resources that legitimate clients need.
//
//	for _, a := range attack.Client() {
//		seen, err := a.Run(ctx, attack.Target{Addr: "127.0.0.1:7700", Size: 1000})
//	}
//
// Each attack runs until ctx is done or it can do no more, and reports what it observed. It does not judge the outcome:
// the caller (bench/chaos/siege) watches the cluster and legitimate players meanwhile. There is one file for each kind of listener.
// Attackers have no credentials, except where Target.Authority and Target.Token model stolen ones. Only loopback addresses
// can be targeted. Only bench and tests import it.
package attack

import (
	"context"
	"fmt"
	"maps"
	"net/netip"
	"sync"
	"time"

	"teahouse/bench/harness/origin"
	"teahouse/pkg/cluster/peer"
)

// Attack is one named attack.
type Attack struct {
	Name string // command-line name, such as half-frames
	Does string // short description
	Run  func(ctx context.Context, target Target) (Seen, error)
}

// Target is the address to attack and the attacker's resources.
type Target struct {
	Addr string            // loopback IP:port
	From *origin.Addresses // source addresses; nil = chosen by the OS
	Size int               // concurrent connections; 0 = 100

	// Enough stops the attack early by returning true. It is called ten times a second, and may be nil.
	Enough func(Seen) bool

	Authority *peer.Authority // the cluster's CA; only for attacks that act as a cluster process
	Token     string          // status or admin token; only for attacks that act as its holder
	Expired   string          // an expired player token, for ExpiredTokens
}

// Seen is the outcome of an attack. A connection closed without a stated reason counts as "closed" in Ends.
type Seen struct {
	Opened   int            `json:"opened"`            // connections established
	Failed   int            `json:"failed"`            // failed connection attempts
	Held     int            `json:"held"`              // connections that were open at the end
	Most     int            `json:"most"`              // peak of concurrent connections
	Sent     int            `json:"sent"`              // messages sent
	Answered int            `json:"answered"`          // successful responses
	Caught   int            `json:"caught,omitempty"`  // connections that others made to the attacker
	Stolen   int            `json:"stolen,omitempty"`  // responses that exposed or affected another player's data
	Ends     map[string]int `json:"ends,omitempty"`    // connections closed by the server, by reason
	Refused  map[string]int `json:"refused,omitempty"` // rejected messages, by response code

	open int // currently open connections
}

// notes collects the observations of all connections of an attack.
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

// check rejects any target that is not a loopback address.
func (target Target) check() error {
	if addr, err := netip.ParseAddrPort(target.Addr); err != nil || !addr.Addr().Unmap().IsLoopback() {
		return fmt.Errorf("attack: %q is not a loopback address; only this machine can be targeted", target.Addr)
	}
	return nil
}

// enoughEvery is the interval between calls of Target.Enough.
const enoughEvery = 100 * time.Millisecond

// each runs one attacker per connection until ctx is done or Target.Enough returns true.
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

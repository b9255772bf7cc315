// Package availability decides what a gateway reports to load balancers. A State is the set of conditions that impair the gateway,
// and each health check fails on some of them:
//
//	/livez    none: the process responds
//	/readyz   the gateway is not a working part of the cluster
//	/servez   its clients should move to another gateway
//	/acceptz  new clients should go to another gateway
//
// Only packages of the gateway import it.
package availability

import (
	"net/http"
	"sync/atomic"
)

// State is a set of conditions. The zero value is a healthy gateway with room.
type State uint32

// The conditions. Their descriptions are in the table below.
const (
	Leaving State = 1 << iota
	Drained
	Surpassed
	Starting
	Isolated
	CertificateExpired
	OutOfDescriptors
	Full
)

var conditions = []struct {
	State
	description string
}{
	{Leaving, "leaving"},
	{Drained, "drained by an operator"},
	{Surpassed, "another gateway reaches groups that this one does not"},
	{Starting, "starting"},
	{Isolated, "no group is reachable"},
	{CertificateExpired, "the public certificate is expired or missing, and another gateway has a valid one"},
	{OutOfDescriptors, "out of file descriptors"},
	{Full, "full: --max-conns or --max-unread is reached"},
}

// Has reports whether any of the given conditions holds.
func (s State) Has(some State) bool { return s&some != 0 }

// Reasons describes each condition to an operator.
func (s State) Reasons() (reasons []string) {
	for _, c := range conditions {
		if s.Has(c.State) {
			reasons = append(reasons, c.description)
		}
	}
	return reasons
}

// Flags is a State that goroutines share.
type Flags struct{ state atomic.Uint32 }

// Set records whether a condition holds, and reports whether that is a change.
func (f *Flags) Set(condition State, holds bool) (changed bool) {
	if holds {
		return !State(f.state.Or(uint32(condition))).Has(condition)
	}
	return State(f.state.And(^uint32(condition))).Has(condition)
}

// Load returns the conditions that hold.
func (f *Flags) Load() State { return State(f.state.Load()) }

// Check is a health check.
type Check struct {
	Path    string
	word    string // the body of a success
	failsOn State
	failure int // HTTP status of a failure
}

// The health checks.
var (
	Live  = Check{Path: "/livez", word: "live"}
	Ready = Check{"/readyz", "ready", Leaving | Drained | Surpassed | Starting | Isolated, http.StatusServiceUnavailable}
	// Serving ignores Isolated, because all gateways may be isolated at once. If another one reaches the nodes, Surpassed is set.
	Serving = Check{"/servez", "serving", Ready.failsOn&^Isolated | CertificateExpired | OutOfDescriptors, http.StatusServiceUnavailable}
	// Accepting fails with 404, the status on which HAProxy and nginx can skip a server without marking it as failed.
	Accepting = Check{"/acceptz", "accepting", Serving.failsOn | Isolated | Full, http.StatusNotFound}
)

// Failures returns the conditions of s that fail the check.
func (c Check) Failures(s State) State { return s & c.failsOn }

// Answer returns the response for the client port, which reveals no reason.
func (c Check) Answer(s State) (status int, body string) {
	if c.Failures(s) != 0 {
		return c.failure, "not " + c.word + "\n"
	}
	return http.StatusOK, c.word + "\n"
}

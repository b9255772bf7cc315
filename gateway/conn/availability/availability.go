// Package availability decides whether a gateway takes clients, and what it reports to load balancers. A State is the set of
// conditions that impair the gateway. Some refuse new clients (State.Refusal), and each health check fails on some:
//
//	/livez    none: the process responds
//	/readyz   the gateway is not a working part of the cluster
//	/servez   its clients should move to another gateway
//	/acceptz  new clients should go to another gateway
//
// Only packages of the gateway import it.
package availability

import (
	"errors"
	"net/http"
	"sync/atomic"

	"teahouse/pkg/wire/wirepb"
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
	WrongKey
	Rebalancing

	// These refine Leaving and Drained, and fail no check by themselves.
	Closed    // the listener is open only for health checks
	Stopping  // the last clients are being disconnected
	Suspended // the gateway takes clients although an operator has drained it
	Stranded  // the cause of Suspended is that refused clients arrived at no other gateway
)

// ErrOtherGateway means that this gateway cannot verify a token, but another may. It must not end the player's session.
var ErrOtherGateway = errors.New("this gateway lacks the token's key: try another one")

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
	{WrongKey, "its session.pub lacks the nodes' signing key, which another gateway has"},
	{Rebalancing, "rebalancing: it has its share of the clients"},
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

// Refusal returns the Bye for a client that says Hello; OK = it is welcome. Full refuses a connection earlier, when it is accepted.
func (s State) Refusal() (code wirepb.Code, detail string) {
	switch {
	case s.Has(Drained | Closed | Stopping):
		return wirepb.Code_SHUTTING_DOWN, "this gateway is drained: connect to another one"
	case s.Has(Surpassed):
		return wirepb.Code_UNAVAILABLE, "this gateway cannot reach the nodes: connect to another one"
	case s.Has(WrongKey):
		return wirepb.Code_UNAVAILABLE, "this gateway cannot verify session tokens: connect to another one"
	}
	return wirepb.Code_OK, ""
}

// Tracker is the one place in which the parts of a gateway record its conditions, and what became of new clients.
type Tracker struct {
	Flags
	Admitted atomic.Uint64 // logins and resumes
	Refused  atomic.Uint64 // clients that got State.Refusal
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
	Ready = Check{"/readyz", "ready", Leaving | Drained | Surpassed | WrongKey | Starting | Isolated, http.StatusServiceUnavailable}
	// Serving ignores Isolated, because all gateways may be isolated at once. If another one reaches the nodes, Surpassed is set.
	Serving = Check{"/servez", "serving", Ready.failsOn&^Isolated | CertificateExpired | OutOfDescriptors, http.StatusServiceUnavailable}
	// Accepting fails with 404, the status on which HAProxy and nginx can skip a server without marking it as failed.
	Accepting = Check{"/acceptz", "accepting", Serving.failsOn | Isolated | Full | Rebalancing, http.StatusNotFound}
)

// ForBalancers reports whether only load balancers use the check. A proxy may send one for each client request, so no rate limit applies.
func (c Check) ForBalancers() bool { return c == Serving || c == Accepting }

// Failures returns the conditions of s that fail the check.
func (c Check) Failures(s State) State { return s & c.failsOn }

// Answer returns the response for the client port, which reveals no reason.
func (c Check) Answer(s State) (status int, body string) {
	if c.Failures(s) != 0 {
		return c.failure, "not " + c.word + "\n"
	}
	return http.StatusOK, c.word + "\n"
}

// Package acmeboard keeps the gateways' pending ACME challenges, so that any gateway can answer the CA.
//
// Nothing is replicated or stored: a gateway repeats its offer to every node (gateway/front/acmeshare).
package acmeboard

import (
	"maps"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	lease      = 10 * time.Second // how long a dead or frozen gateway delays the others
	maxDomains = 1000
	maxBytes   = 1024 // encoded size of one challenge
)

// Board has at most one challenge per domain, because a TLS-ALPN-01 validation names nothing but the domain.
type Board struct {
	mu      sync.Mutex
	pending map[string]entry // by domain
}

type entry struct {
	challenge *linkpb.AcmeChallenge
	expires   time.Time
}

// New returns an empty board.
func New() *Board { return &Board{pending: make(map[string]entry)} }

// Handle answers cluster.acme.
func (b *Board) Handle(c service.Call[linkpb.AcmeChallenge]) { c.Reply(b.apply(c.Body, time.Now())) }

func (b *Board) apply(req *linkpb.AcmeChallenge, now time.Time) *linkpb.Response {
	if req.Domain == "" || proto.Size(req) > maxBytes {
		return service.Refuse(wirepb.Code_BAD_REQUEST, "an ACME challenge needs a domain, and has at most %d bytes", maxBytes)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	maps.DeleteFunc(b.pending, func(_ string, e entry) bool { return !now.Before(e.expires) })
	held, taken := b.pending[req.Domain]
	switch {
	case req.KeyAuthorization == "": // a read
	case taken && held.challenge.KeyAuthorization != req.KeyAuthorization: // the domain has another order's challenge, which stays
	case req.Withdraw:
		delete(b.pending, req.Domain)
	case !taken && len(b.pending) >= maxDomains:
		return service.Refuse(wirepb.Code_BUSY, "%d domains already have a pending ACME challenge", maxDomains)
	default:
		b.pending[req.Domain] = entry{req, now.Add(lease)}
	}
	return service.OK(b.pending[req.Domain].challenge)
}

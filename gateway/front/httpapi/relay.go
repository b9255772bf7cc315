package httpapi

import (
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/pkg/wire/wirepb"
)

// relayed serves a request from a trusted proxy as if its client had connected directly.
func (s *Server) relayed(a *ask, proxy netip.Addr) {
	via := a.from.from
	client := clientHop(s.hops(a.r.Header), proxy, s.cfg.Proxies)
	a.addr, a.host = net.TCPAddrFromAddrPort(netip.AddrPortFrom(client.addr, 0)), client.host
	if client.proto != "" {
		a.https = strings.EqualFold(client.proto, "https") || strings.EqualFold(client.proto, "wss")
	}
	a.from.record.SetTransport(access.HTTP, a.https)
	_, isCheck := requestedCheck(a.r) // load balancers send those in clear text
	if s.cfg.TLSOnly && !a.https && !isCheck {
		a.toHTTPS()
		return
	}
	refusal := via.Assign(client.addr, a.https, a.r.URL.Path == socketPath && names(a.r.Header, "Upgrade", "websocket"))
	if refusal != nil {
		if a.answerCheck() {
			return
		}
		a.from.record.End(access.OfBye(refusal))
		if refusal.Code == wirepb.Code_TOO_OFTEN {
			a.turnAway(refusal.Code, refusal.Detail)
		} else {
			a.turnAway(wirepb.Code_BUSY, "the gateway is full: try again later")
		}
		return
	}
	defer func() {
		if a.from.then == nil { // after a WebSocket upgrade, the connection keeps counting for this client
			via.Release()
		}
	}()
	a.from.resumed = true // the request did not count as a new connection, so a resume has nothing to refund
	s.serve(a)
}

// hops reads either Forwarded or the X-Forwarded-* headers, never both: a proxy writes one kind, and a client can forge the other.
func (s *Server) hops(h http.Header) []hop {
	switch {
	case s.cfg.ForwardedHeader == HeaderForwarded:
		return forwardedHops(h)
	case s.cfg.ForwardedHeader == "" && h.Get("X-Forwarded-For") == "" && h.Get("Forwarded") != "":
		if s.warned.header.due(s.cfg.Now()) {
			s.cfg.Logger.Warn("a trusted proxy sends Forwarded without X-Forwarded-For, so clients can forge their address; set --forwarded-header")
		}
		return forwardedHops(h)
	}
	return xForwardedHops(h)
}

// noteUntrustedProxy warns about what looks like a proxy in the operator's own network that is not configured.
func (s *Server) noteUntrustedProxy(a *ask) {
	if a.r.Header.Get("X-Forwarded-For") == "" && a.r.Header.Get("Forwarded") == "" {
		return
	}
	if tcp, ok := a.addr.(*net.TCPAddr); ok && (tcp.IP.IsLoopback() || tcp.IP.IsPrivate()) && s.warned.proxy.due(s.cfg.Now()) {
		s.cfg.Logger.Warn("ignoring forwarding headers from an untrusted address; if it is your proxy, add it to --trusted-proxy", "address", tcp.IP.String())
	}
}

// toHTTPS redirects a request that only reads, and rejects others, which would send their body in clear text again.
func (a *ask) toHTTPS() {
	if a.r.Method != http.MethodGet && a.r.Method != http.MethodHead {
		a.last()
		a.problem(http.StatusBadRequest, "this gateway requires HTTPS; a proxy must report it in X-Forwarded-Proto")
		return
	}
	to := url.URL{Scheme: "https", Host: a.r.Host, Path: a.r.URL.Path, RawPath: a.r.URL.RawPath, RawQuery: a.r.URL.RawQuery}
	if plainHost(a.host) {
		to.Host = a.host
	}
	a.w.Header().Set("Location", to.String())
	a.text(http.StatusTemporaryRedirect, "use HTTPS\n")
}

// warnEvery is the shortest time between two warnings of one kind that a client can trigger.
const warnEvery = time.Minute

// throttle lets one event pass every warnEvery.
type throttle struct{ next atomic.Pointer[time.Time] }

func (t *throttle) due(now time.Time) bool {
	next := t.next.Load()
	if next != nil && now.Before(*next) {
		return false
	}
	later := now.Add(warnEvery)
	return t.next.CompareAndSwap(next, &later)
}

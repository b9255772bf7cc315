package peer

import (
	"fmt"
	"sync"
)

// live holds the open connections and the revoked certificates. The zero value is ready.
type live struct {
	mu      sync.Mutex
	conns   map[*Conn]struct{}
	revoked map[string]bool // by serial number
}

// Revoke replaces the list of revoked certificates, given as in Peer.Serial. It closes their connections and refuses new ones.
// That covers all Transports with the same Credentials, and Credentials.Check rejects their signatures too.
func (t *Transport) Revoke(serials []string) {
	revoked := make(map[string]bool, len(serials))
	for _, s := range serials {
		revoked[s] = true
	}
	var end []*Conn
	t.live.mu.Lock()
	t.live.revoked = revoked
	for c := range t.live.conns {
		if c.Peer.revokedIn(revoked) {
			end = append(end, c)
		}
	}
	t.live.mu.Unlock()
	for _, c := range end {
		t.cfg.Logger.Warn("peer: connection closed because its certificate is revoked", "peer", c.Peer.String(), "serial", c.Peer.Serial)
		c.Close()
	}
}

// IssuerSerial returns the serial number of the Issuer of this process's certificate, or "" if it has none.
func (t *Transport) IssuerSerial() string {
	if c := t.cfg.Credentials; c != nil && c.Issued() {
		return serialOf(c.current().chain[1])
	}
	return ""
}

// IsRevoked reports whether the last call of Revoke has named this serial number.
func (t *Transport) IsRevoked(serial string) bool { return t.live.isRevoked(Peer{Serial: serial}) }

func (l *live) isRevoked(p Peer) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return p.revokedIn(l.revoked)
}

// revokedIn reports whether the peer's certificate, or its Issuer, is among the serial numbers.
func (p Peer) revokedIn(serials map[string]bool) bool { return serials[p.Serial] || serials[p.issuer] }

func (p Peer) errRevoked() error {
	return fmt.Errorf("%w: the certificate %s of %s is revoked", ErrStranger, p.Serial, p.Identity)
}

// add registers a new connection. It fails if the certificate was revoked during the handshake.
func (l *live) add(c *Conn) (*Conn, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if c.Peer.revokedIn(l.revoked) {
		return nil, c.Peer.errRevoked()
	}
	if l.conns == nil {
		l.conns = make(map[*Conn]struct{})
	}
	l.conns[c] = struct{}{}
	return c, nil
}

func (l *live) remove(c *Conn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.conns, c)
}

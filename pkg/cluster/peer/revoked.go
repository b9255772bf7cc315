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
// Credentials.Check rejects their signatures too.
func (t *Transport) Revoke(serials []string) {
	revoked := make(map[string]bool, len(serials))
	for _, s := range serials {
		revoked[s] = true
	}
	var end []*Conn
	t.live.mu.Lock()
	t.live.revoked = revoked
	for c := range t.live.conns {
		if revoked[c.Peer.Serial] {
			end = append(end, c)
		}
	}
	t.live.mu.Unlock()
	if t.cfg.Credentials != nil {
		t.cfg.Credentials.revoke(revoked)
	}
	for _, c := range end {
		t.cfg.Logger.Warn("peer: connection closed because its certificate is revoked", "peer", c.Peer.String(), "serial", c.Peer.Serial)
		c.Close()
	}
}

func (l *live) isRevoked(serial string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.revoked[serial]
}

// add registers a new connection. It fails if the certificate was revoked during the handshake.
func (l *live) add(c *Conn) (*Conn, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.revoked[c.Peer.Serial] {
		return nil, fmt.Errorf("%w: the certificate %s of %s is revoked", ErrStranger, c.Peer.Serial, c.Peer.Identity)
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

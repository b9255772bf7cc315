package session

// These methods serve requests that have no session, such as those of the HTTP API.

// RevocationReason returns why a login was revoked, or "" if this gateway knows of no revocation.
func (h *Hub) RevocationReason(player, family uint64) string { return h.revoked.reason(player, family) }

// Number returns an unused session id, so that nodes can distinguish callers. Pushes to it are dropped.
func (h *Hub) Number() uint64 {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.numberLocked()
}

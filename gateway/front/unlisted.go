package front

import (
	"net/netip"
	"time"
)

// proxyWarnEvery is the shortest time between two warnings about an unlisted proxy.
const proxyWarnEvery = time.Minute

// noteUnlistedProxy warns about a PROXY header from the operator's own network. It ignores public addresses, so that the log
// never suggests trusting an outsider.
func (d *Door) noteUnlistedProxy(from netip.Addr) {
	local := from.IsLoopback() || from.IsPrivate()
	if !local || among(d.cfg.Proxies, from) {
		return
	}
	now := d.cfg.Now()
	d.mu.Lock()
	due := now.Sub(d.proxyWarned) >= proxyWarnEvery
	if due {
		d.proxyWarned = now
	}
	d.mu.Unlock()
	if due {
		d.cfg.Logger.Warn("rejecting PROXY protocol connections from an untrusted address; if it is your proxy, add it to --proxy-from", "address", from.String())
	}
}

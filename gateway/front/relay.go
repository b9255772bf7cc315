package front

import (
	"net/netip"

	"teahouse/gateway/conn/limit"
	"teahouse/pkg/wire/wirepb"
)

// Proxy returns the peer's address and reports whether it is one of Config.HTTPProxies. Such a connection carries the requests
// of many clients, so each request is accounted between Assign and Release.
func (v *Visit) Proxy() (netip.Addr, bool) { return v.relay, v.relay.IsValid() }

// Assign applies the limits of a client's address to a proxy's connection, until Release or Leave. secure is the scheme that the
// client used. dedicated means that the client keeps the connection, which then counts against its rate of new connections.
// The result is nil unless a limit is exceeded.
func (v *Visit) Assign(client netip.Addr, secure, dedicated bool) (refusal *wirepb.Bye) {
	v.record.SetClient(netip.AddrPortFrom(client, 0))
	d := v.door
	now := d.cfg.Now()
	d.mu.Lock()
	defer d.mu.Unlock()
	v.secure, v.client = secure, client
	if v.trusted = among(d.trust, client); v.trusted {
		return nil
	}
	why := v.visit.Assign(client, dedicated, now)
	if why == limit.Welcome {
		return nil
	}
	d.countRefusalLocked(why)
	return refused(why)
}

// Release undoes Assign.
func (v *Visit) Release() {
	now := v.door.cfg.Now()
	v.door.mu.Lock()
	defer v.door.mu.Unlock()
	v.visit.Release(now)
}

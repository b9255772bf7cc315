package session

import (
	"net"
	"net/netip"

	"teahouse/pkg/cluster/origin"
)

// Origin returns origin.Of for a client's IP address, or 0 if addr has no IP address.
func Origin(addr net.Addr) uint64 {
	if addr == nil {
		return 0
	}
	at, err := netip.ParseAddrPort(addr.String())
	if err != nil {
		return 0
	}
	return origin.Of(at.Addr())
}

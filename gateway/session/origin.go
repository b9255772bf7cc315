package session

import (
	"crypto/sha256"
	"encoding/binary"
	"net"
	"net/netip"
)

// Origin returns what stands for a client's address in the cluster's bounds: the same for the whole /64 of an IPv6
// address, and 0 if there is none. It keeps addresses out of logs and snapshots as plain text; that is all: whoever reads
// those can try all addresses.
func Origin(addr net.Addr) uint64 {
	if addr == nil {
		return 0
	}
	at, err := netip.ParseAddrPort(addr.String())
	if err != nil {
		return 0
	}
	ip := at.Addr().Unmap().WithZone("")
	bits := ip.BitLen()
	if ip.Is6() {
		bits = 64
	}
	network, err := ip.Prefix(bits)
	if err != nil {
		return 0
	}
	sum := sha256.Sum256([]byte("teahouse origin " + network.String()))
	return max(1, binary.BigEndian.Uint64(sum[:]))
}

// LoginsChosen reports whether the operator has set the login rate that applies to from. The nodes then skip their own limit per address.
func LoginsChosen(from Visitor) bool {
	v, ok := from.(interface{ LoginsChosen() bool })
	return ok && v.LoginsChosen()
}

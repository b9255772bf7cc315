// Package loopback tells the addresses that never leave this machine.
package loopback

import (
	"net"
	"net/netip"
	"strings"
)

// Is reports whether HOST or HOST:PORT is localhost or a loopback IP address. It resolves no name, so DNS cannot change the answer.
func Is(address string) bool {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		host = strings.Trim(address, "[]")
	}
	ip, err := netip.ParseAddr(host)
	return strings.EqualFold(host, "localhost") || err == nil && ip.Unmap().IsLoopback()
}

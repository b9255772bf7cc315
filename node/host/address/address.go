// Package address checks the address that a node advertises.
package address

import (
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"strings"
)

// hostName matches DNS names, but not those whose last label is a number, which are mistyped addresses.
var hostName = regexp.MustCompile(`^([A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?\.)*[A-Za-z0-9_]*[A-Za-z_]([A-Za-z0-9_-]*[A-Za-z0-9_])?\.?$`)

// Advertised returns the value of --advertise in the form for net.JoinHostPort, so without the brackets of IPv6.
func Advertised(s string) (string, error) {
	if s == "" {
		return "", nil
	}
	host := s
	if inner, found := strings.CutPrefix(s, "["); found {
		if inner, found = strings.CutSuffix(inner, "]"); found {
			if addr, err := netip.ParseAddr(inner); err != nil || !addr.Is6() {
				return "", fmt.Errorf("host: --advertise %s: the text in brackets is not an IPv6 address", s)
			}
			host = inner
		}
	}
	addr, err := netip.ParseAddr(host)
	switch {
	case err == nil && (addr.IsUnspecified() || addr.IsMulticast()):
		return "", fmt.Errorf("host: --advertise %s: other processes cannot connect to that; want an address of this machine", s)
	case err == nil:
		return host, nil
	case len(host) <= 253 && hostName.MatchString(host):
		return host, nil
	}
	if host, port, err := net.SplitHostPort(s); err == nil {
		return "", fmt.Errorf("host: --advertise %s: want only the host, %s; set the port %s with --link", s, host, port)
	}
	return "", fmt.Errorf("host: --advertise %s: want a host name or an IP address", s)
}

// Loopback reports whether address can be reached from this machine only.
func Loopback(address string) bool {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return false
	}
	ip, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && ip.Unmap().IsLoopback()
}

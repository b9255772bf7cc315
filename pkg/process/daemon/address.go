package daemon

import (
	"errors"
	"math/rand/v2"
	"net"
	"strconv"
)

// This range lies below the ephemeral ports, which start at 32768 on Linux and higher elsewhere.
const (
	lowestPort  = 15000
	highestPort = 32000
)

// Ports reserves TCP addresses for processes that bind them later, possibly several times. It excludes other Ports, in any
// process, by holding the UDP port of the same number, which the OS releases on exit. The zero value is ready to use. It is
// not safe for concurrent use.
type Ports struct{ held []net.PacketConn }

// Keep reserves addr, whose port must not be 0, and returns it in canonical form. The error is syscall.EADDRINUSE if the
// address is in use or reserved.
func (p *Ports) Keep(addr string) (string, error) {
	at, err := net.ResolveUDPAddr("udp", addr)
	if err != nil {
		return "", err
	}
	if at.IP == nil || at.IP.IsUnspecified() {
		at.IP = net.IPv4(127, 0, 0, 1) // do not expose the reservation to other machines
	}
	held, err := net.ListenUDP("udp", at)
	if err != nil {
		return "", err
	}
	l, err := net.Listen("tcp", addr) // no SO_REUSEPORT: two clusters would silently share the address
	if err != nil {
		return "", errors.Join(err, held.Close())
	}
	p.held = append(p.held, held)
	return l.Addr().String(), l.Close()
}

// Free reserves a random free port of host. Port 0 would be unsafe, because the OS could reassign an ephemeral port before
// it is bound. The port is even, and the caller may also use the next one, for example if it needs UDP.
func (p *Ports) Free(host string) (addr string, err error) {
	for range 100 {
		port := lowestPort + 2*rand.IntN((highestPort-lowestPort)/2)
		if addr, err = p.Keep(net.JoinHostPort(host, strconv.Itoa(port))); err == nil {
			break
		}
	}
	return addr, err
}

// Close releases all reservations.
func (p *Ports) Close() {
	for _, held := range p.held {
		held.Close()
	}
	p.held = nil
}

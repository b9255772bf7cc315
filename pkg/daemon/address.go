package daemon

import (
	"errors"
	"math/rand/v2"
	"net"
	"strconv"
)

// Ports that no system gives out by itself: on Linux those begin at 32768, elsewhere later.
const (
	lowestPort  = 15000
	highestPort = 32000
)

// Ports keeps TCP addresses for processes that bind them later, perhaps several times. Meanwhile no other Ports, of whatever process, gets them: it holds
// the UDP port of the same number, which also ends with its process. The zero value is ready; it is not for concurrent use.
type Ports struct{ held []net.PacketConn }

// Keep keeps addr, which has a port other than 0, and returns it as the system spells it. The error is syscall.EADDRINUSE if somebody listens
// there or keeps it.
func (p *Ports) Keep(addr string) (string, error) {
	at, err := net.ResolveUDPAddr("udp", addr)
	if err != nil {
		return "", err
	}
	if at.IP == nil || at.IP.IsUnspecified() {
		at.IP = net.IPv4(127, 0, 0, 1) // nothing is opened to strangers
	}
	held, err := net.ListenUDP("udp", at)
	if err != nil {
		return "", err
	}
	l, err := net.Listen("tcp", addr) // without SO_REUSEPORT, with which two clusters would share an address and not notice
	if err != nil {
		return "", errors.Join(err, held.Close())
	}
	p.held = append(p.held, held)
	return l.Addr().String(), l.Close()
}

// Free keeps any address of host. Port 0 would not do: the system may give the same port to a connection or to another listener meanwhile.
// The port is even, and the one above comes with it, for who needs UDP too.
func (p *Ports) Free(host string) (addr string, err error) {
	for range 100 {
		port := lowestPort + 2*rand.IntN((highestPort-lowestPort)/2)
		if addr, err = p.Keep(net.JoinHostPort(host, strconv.Itoa(port))); err == nil {
			break
		}
	}
	return addr, err
}

// Close gives up all that is kept.
func (p *Ports) Close() {
	for _, held := range p.held {
		held.Close()
	}
	p.held = nil
}

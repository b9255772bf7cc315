// Package origin lets a bench command connect from many source addresses of this machine, so that a gateway's
// per-address limits see many clients instead of one:
//
//	var from origin.Addresses
//	flags.Var(&from, "from", "…") // 127.1.0.0/24
//	cfg.Dial = from.Dialer() // for one player, which keeps its address
//
// Linux has all of 127.0.0.0/8 on its loopback interface; any other address must be configured. Only
// bench and tests import it.
package origin

import (
	"context"
	"encoding/binary"
	"fmt"
	"net"
	"net/netip"
	"sync/atomic"
)

// Addresses hands out the addresses of an IPv4 network in rotation. The zero value lets the OS choose the source
// address. It can be used as a flag value.
type Addresses struct {
	network netip.Prefix
	given   atomic.Uint32
}

// Dialer takes the next address and returns a dial function that always connects from it.
func (a *Addresses) Dialer() func(ctx context.Context, addr string) (net.Conn, error) {
	var d net.Dialer
	if from := a.next(); from.IsValid() {
		d.LocalAddr = net.TCPAddrFromAddrPort(netip.AddrPortFrom(from, 0))
	}
	return func(ctx context.Context, addr string) (net.Conn, error) { return d.DialContext(ctx, "tcp", addr) }
}

func (a *Addresses) next() netip.Addr {
	if a == nil || !a.network.IsValid() {
		return netip.Addr{}
	}
	first := a.network.Addr().As4()
	size := uint32(1) << (32 - a.network.Bits())
	var next [4]byte
	binary.BigEndian.PutUint32(next[:], binary.BigEndian.Uint32(first[:])+(a.given.Add(1)-1)%size)
	return netip.AddrFrom4(next)
}

// Set reads a network, such as 127.1.0.0/24, or one address.
func (a *Addresses) Set(text string) error {
	network, err := netip.ParsePrefix(text)
	if one, failed := netip.ParseAddr(text); failed == nil {
		network, err = netip.PrefixFrom(one, one.BitLen()), nil
	}
	if err != nil || !network.Addr().Is4() || network.Bits() < 8 {
		return fmt.Errorf("%q is not an IPv4 network such as 127.1.0.0/24", text)
	}
	a.network = network.Masked()
	return nil
}

func (a *Addresses) String() string {
	if a == nil || !a.network.IsValid() {
		return ""
	}
	return a.network.String()
}

// Type returns the value's name in flag help.
func (a *Addresses) Type() string { return "NETWORK" }

package front

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"strconv"
	"strings"
)

const (
	proxyHead = len(proxySignature) + 4 // bytes before the addresses
	// maxProxy limits a version 2 header, to which proxies may add details of the client's TLS.
	maxProxy = 4 << 10
	// maxProxyV1 is the longest header of version 1, with its CRLF.
	maxProxyV1 = 107
)

// ends holds the two addresses of a client's connection as a proxy saw them. The zero value means that the proxy's own
// addresses apply: it connects on its own behalf, or does not know the client's.
type ends struct {
	from, to netip.AddrPort
	secure   bool // the client uses TLS to the proxy
}

var errProxyHeader = errors.New("malformed PROXY protocol header")

// parseProxy parses the PROXY protocol version 2 header at the start of b. If the header is incomplete, need is the length
// that b must reach before the next attempt.
func parseProxy(b []byte) (e ends, need int, err error) {
	if len(b) < proxyHead {
		return e, proxyHead, nil
	}
	if string(b[:len(proxySignature)]) != proxySignature {
		return e, 0, errProxyHeader
	}
	command, family := b[12], b[13]
	need = proxyHead + int(binary.BigEndian.Uint16(b[14:]))
	switch {
	case command != 0x20 && command != 0x21:
		return e, 0, fmt.Errorf("%w: version and command %#x", errProxyHeader, command)
	case need > maxProxy:
		return e, 0, fmt.Errorf("%w: %d bytes, at most %d are read", errProxyHeader, need, maxProxy)
	case len(b) < need || command == 0x20: // LOCAL: the addresses are ignored
		return e, need, nil
	}
	size := 0 // bytes per address
	switch family {
	case 0x11: // TCP over IPv4
		size = 4
	case 0x21: // TCP over IPv6
		size = 16
	case 0x00, 0x31: // unspecified, or a local socket
		return e, need, nil
	default:
		return e, 0, fmt.Errorf("%w: family and transport %#x", errProxyHeader, family)
	}
	at := b[proxyHead:need]
	if len(at) < 2*size+4 {
		return e, 0, fmt.Errorf("%w: too short for its addresses", errProxyHeader)
	}
	from, _ := netip.AddrFromSlice(at[:size]) // never fails: 4 or 16 bytes
	to, _ := netip.AddrFromSlice(at[size : 2*size])
	ports := at[2*size:]
	e.from = netip.AddrPortFrom(from.Unmap(), binary.BigEndian.Uint16(ports))
	e.to = netip.AddrPortFrom(to.Unmap(), binary.BigEndian.Uint16(ports[2:]))
	e.secure = overTLS(ports[4:])
	return e, need, nil
}

// overTLS reports whether the TLV fields after the addresses (type, two bytes of length, value) say that the client uses TLS.
func overTLS(fields []byte) bool {
	const tls = 0x20
	for len(fields) >= 3 {
		value := fields[3:]
		n := int(binary.BigEndian.Uint16(fields[1:]))
		if n > len(value) {
			return false
		}
		if fields[0] == tls && n > 0 {
			return value[0]&1 != 0
		}
		fields = value[n:]
	}
	return false
}

// readProxy reads a version 2 header from a connection, and no byte beyond it.
func readProxy(conn io.Reader) (ends, error) {
	b := make([]byte, 0, 64)
	for {
		e, need, err := parseProxy(b)
		if err != nil || need == len(b) {
			return e, err
		}
		had := len(b)
		b = append(b, make([]byte, need-had)...)
		if _, err := io.ReadFull(conn, b[had:]); err != nil {
			return e, err
		}
	}
}

// readProxyV1 is readProxy for version 1, a line of text. It reads single bytes, because the line does not state its length.
func readProxyV1(conn io.Reader) (ends, error) {
	var line [maxProxyV1]byte
	for n := range line {
		if _, err := io.ReadFull(conn, line[n:n+1]); err != nil {
			return ends{}, err
		}
		if line[n] == '\n' {
			return parseProxyV1(string(line[:n+1]))
		}
	}
	return ends{}, fmt.Errorf("%w: no line end within %d bytes", errProxyHeader, maxProxyV1)
}

// parseProxyV1 parses "PROXY TCP4 192.0.2.1 192.0.2.2 50000 443\r\n".
func parseProxyV1(line string) (ends, error) {
	line, complete := strings.CutSuffix(line, "\r\n")
	f := strings.Split(line, " ")
	switch {
	case !complete || len(f) < 2 || f[0] != "PROXY":
		return ends{}, errProxyHeader
	case f[1] == "UNKNOWN":
		return ends{}, nil
	case len(f) != 6 || f[1] != "TCP4" && f[1] != "TCP6":
		return ends{}, fmt.Errorf("%w: want TCP4 or TCP6, two addresses and two ports", errProxyHeader)
	}
	var both [2]netip.AddrPort
	for i := range both {
		addr, err := netip.ParseAddr(f[2+i])
		port, portErr := strconv.ParseUint(f[4+i], 10, 16)
		if err != nil || portErr != nil || addr.Zone() != "" || addr.Is4() != (f[1] == "TCP4") {
			return ends{}, fmt.Errorf("%w: invalid address or port", errProxyHeader)
		}
		both[i] = netip.AddrPortFrom(addr.Unmap(), uint16(port))
	}
	return ends{from: both[0], to: both[1]}, nil
}

// forwarded is a connection that a proxy has made for a client.
type forwarded struct {
	through
	ends
}

func (f *forwarded) RemoteAddr() net.Addr { return net.TCPAddrFromAddrPort(f.from) }
func (f *forwarded) LocalAddr() net.Addr  { return net.TCPAddrFromAddrPort(f.to) }

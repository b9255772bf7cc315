package front

import (
	"net"
	"net/netip"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/limit"
)

// Access returns the connection's record, which Leave passes to Config.Access.
func (v *Visit) Access() *access.Conn { return &v.record }

// endpointOf returns the IP address and port of a TCP address, or the zero value for any other.
func endpointOf(from net.Addr) netip.AddrPort {
	tcp, _ := from.(*net.TCPAddr)
	return netip.AddrPortFrom(addressOf(from), tcp.AddrPort().Port())
}

// noteTransport records the result of protocol detection.
func (v *Visit) noteTransport(speaks protocol) {
	switch speaks {
	case isFrames:
		v.record.SetTransport(access.TCP, v.secure)
	case isHTTP:
		v.record.SetTransport(access.HTTP, v.secure)
	case isTLS:
		v.record.SetTransport(access.TCP, true)
	}
}

// limitCause returns the cause for a connection that got no slot.
func (d *Door) limitCause(why limit.Refusal) access.Cause {
	switch {
	case why != limit.Full:
		return access.OfBye(refused(why))
	case d.reserve.spent.Load():
		return access.Cause{Reason: access.Full, Detail: "out of file descriptors"}
	}
	return access.Cause{Reason: access.Full, Detail: "no connection slot"}
}

func (r *refusal) cause() access.Cause {
	if r.bye != nil {
		return access.OfBye(r.bye)
	}
	return r.handshake
}

// handshakeCause returns the cause for a failed TLS handshake. A client may reject a certificate by closing without an alert.
func handshakeCause(err error) access.Cause {
	cause := access.OfError(err)
	cause.Reason = access.TLSFailed
	return cause
}

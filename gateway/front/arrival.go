package front

import (
	"context"
	"errors"
	"net"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/limit"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// refusal is an error that says why a client is not served.
type refusal struct {
	bye     *wirepb.Bye          // nil = nothing to send, as after a failed TLS handshake
	counter func(*Stats) *uint64 // selects the Stats counter to increment; nil = none, or already counted
	secured bool                 // refused only for using clear text, so the client may retry over TLS

	handshake access.Cause // why the TLS handshake failed, if bye is nil
}

func (r *refusal) Error() string { return r.bye.GetDetail() }

// turnedAway means that the client address in a PROXY header is over its limits.
type turnedAway limit.Refusal

func (turnedAway) Error() string { return "turned away" }

// receive detects a client's protocol and passes the connection to its server. A silent or unsupported client gets an error.
func (d *Door) receive(ctx context.Context, raw net.Conn, visit *Visit) {
	speaks, conn, err := d.detectWithin(ctx, raw, visit, d.cfg.Handshake)
	if err == nil && speaks == isHTTP {
		d.cfg.HTTP(conn, visit)
		return
	}
	if proxy, ok := visit.Proxy(); err == nil && ok { // frames carry no client address, so apply the limits to the proxy's own
		if bye := visit.Assign(proxy, visit.secure, true); bye != nil {
			defer visit.Leave()
			d.refuse(ctx, raw, visit, access.OfBye(bye), func(context.Context) { sendBye(conn, speaks, bye) })
			return
		}
	}
	if err == nil {
		d.cfg.Serve(conn, visit)
		return
	}
	defer visit.Leave()
	var why *refusal
	var away turnedAway
	switch {
	case errors.As(err, &why):
		defer visit.record.End(why.cause()) // has no effect if answerClearText has recorded another cause first
		if why.secured && speaks == isHTTP {
			finish(conn, d.answerClearText(conn, visit))
			return
		}
		if why.counter != nil {
			d.count(why.counter)
		}
		if speaks == isHTTP && why.bye != nil {
			conn.SetDeadline(time.Now().Add(refusalTimeout))
			d.sendHTTPBye(conn, conn, why.bye)
			return
		}
		sendBye(conn, speaks, why.bye)
	case errors.As(err, &away):
		d.dismiss(ctx, raw, conn, visit, limit.Refusal(away))
	default:
		visit.record.End(access.OfError(err))
		conn.Close()
	}
}

// detectWithin runs identify with a timeout. It is also interrupted when ctx ends.
func (d *Door) detectWithin(ctx context.Context, raw net.Conn, visit *Visit, within time.Duration) (speaks protocol, conn net.Conn, err error) {
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	over := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		defer close(over)
		raw.SetDeadline(time.Unix(1, 0))
	})
	speaks, conn, err = d.identify(ctx, raw, visit)
	visit.noteTransport(speaks)
	if stop() {
		return speaks, conn, errors.Join(err, raw.SetDeadline(time.Time{}))
	}
	<-over
	if errors.Is(ctx.Err(), context.Canceled) {
		return speaks, conn, &refusal{bye: later(wirepb.Code_SHUTTING_DOWN, "this gateway is shutting down", 100*time.Millisecond)}
	}
	return speaks, conn, &refusal{
		bye:     later(wirepb.Code_HANDSHAKE_TIMEOUT, "timed out waiting for the first bytes or the TLS handshake", 100*time.Millisecond),
		counter: func(s *Stats) *uint64 { return &s.Silent },
	}
}

// identify handles an optional PROXY header and TLS handshake, and returns the client's protocol and connection. On an error
// it returns the connection on which to send the refusal.
func (d *Door) identify(ctx context.Context, raw net.Conn, visit *Visit) (speaks protocol, conn net.Conn, err error) {
	speaks, conn, err = detect(raw)
	if err == nil && visit.proxy {
		if speaks, conn, err = d.unwrap(speaks, conn, visit); err == nil {
			speaks, conn, err = detect(conn)
		}
	}
	if err != nil {
		return speaks, conn, err
	}
	if speaks == isTLS && d.cfg.TLS != nil {
		s, err := d.shake(ctx, conn, visit)
		if err != nil {
			return isTLS, conn, err
		}
		visit.secure, conn = true, s
		switch s.ConnectionState().NegotiatedProtocol {
		case wire.ALPN: // no sniffing: a browser cannot be tricked into negotiating this
			speaks = isFrames
		case alpnHTTP:
			speaks = isHTTP
		default:
			if speaks, conn, err = detect(s); err != nil {
				return speaks, conn, err
			}
			s.first, conn = conn.(*ahead).first, s // TLS cannot be peeked, so s keeps the bytes read
		}
	} else if d.cfg.TLSOnly && !visit.secure && (speaks == isFrames || speaks == isHTTP && !visit.relay.IsValid()) {
		return speaks, conn, &refusal{
			bye:     never(wirepb.Code_BAD_FRAME, "this gateway requires TLS"),
			counter: func(s *Stats) *uint64 { return &s.NotUnderstood }, secured: true,
		}
	}
	if speaks == isFrames || speaks == isHTTP && d.cfg.HTTP != nil {
		return speaks, conn, nil
	}
	if speaks == isProxy || speaks == isProxyV1 {
		d.noteUnlistedProxy(addressOf(raw.RemoteAddr()))
	}
	return speaks, conn, misunderstood(speaks)
}

const alpnHTTP = "http/1.1"

// unwrap reads a connection's PROXY header, and applies the limits of the client address in it.
func (d *Door) unwrap(speaks protocol, conn net.Conn, visit *Visit) (protocol, net.Conn, error) {
	strange := func(what string) error {
		return &refusal{bye: later(wirepb.Code_BAD_FRAME, what, time.Second), counter: func(s *Stats) *uint64 { return &s.ProxiesRefused }}
	}
	read := readProxy
	switch speaks {
	case isProxy:
	case isProxyV1:
		read = readProxyV1
	default:
		return speaks, conn, strange("Connections from this address must begin with a header of the PROXY protocol (--proxy-from). For a proxy that sends X-Forwarded-For, use --trusted-proxy instead.")
	}
	visit.proxy = false // only one header is allowed
	seen, err := read(conn)
	if errors.Is(err, errProxyHeader) {
		err = strange(err.Error())
	}
	if err != nil {
		return speaks, conn, err
	}
	from := addressOf(conn.RemoteAddr())
	if seen.from.IsValid() {
		from = seen.from.Addr()
		visit.record.SetClient(seen.from)
		conn, visit.secure = &forwarded{through{conn}, seen}, seen.secure
	}
	if why := visit.comesFrom(from); why != limit.Welcome {
		return unclear, conn, turnedAway(why)
	}
	return unclear, conn, nil
}

// misunderstood returns the refusal for a protocol that this gateway does not serve. What a proxy may have caused is not final.
func misunderstood(speaks protocol) *refusal {
	r := &refusal{counter: func(s *Stats) *uint64 { return &s.NotUnderstood }}
	switch speaks {
	case isHTTP:
		r.bye = never(wirepb.Code_BAD_FRAME, "This is a Teahouse gateway, and it does not speak HTTP. Use a client of the game.")
	case isTLS:
		r.bye = never(wirepb.Code_BAD_FRAME, "TLS is not configured on this gateway")
	case isProxy, isProxyV1:
		r.bye = later(wirepb.Code_BAD_FRAME, "A PROXY protocol header is not taken from this address: add the proxy to --proxy-from.", time.Second)
		r.counter = func(s *Stats) *uint64 { return &s.ProxiesRefused }
	default: // Read as a frame length, these bytes exceed every limit.
		r.bye = later(wirepb.Code_FRAME_TOO_LONG, "unknown protocol: expected a Teahouse frame, HTTP or TLS", time.Second)
	}
	return r
}

// Secure reports whether the client uses TLS, to this gateway or to its proxy.
func (v *Visit) Secure() bool { return v.secure }

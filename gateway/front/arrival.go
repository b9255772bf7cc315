package front

import (
	"context"
	"errors"
	"net"
	"time"

	"teahouse/gateway/internal/access"
	"teahouse/gateway/limit"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// refusal is why a client is not served.
type refusal struct {
	bye     *wirepb.Bye          // nil = he knows
	counter func(*Stats) *uint64 // nil = it is counted already
	secured bool                 // he may come back over TLS

	handshake access.Cause // why the TLS handshake failed, if bye is nil
}

func (r *refusal) Error() string { return r.bye.GetDetail() }

// turnedAway is the refusal of a client whose address a proxy has told.
type turnedAway limit.Refusal

func (turnedAway) Error() string { return "turned away" }

// receive detects a client's protocol and passes the connection to its server. A silent or unsupported client gets an error.
func (d *Door) receive(ctx context.Context, raw net.Conn, visit *Visit) {
	speaks, conn, err := d.meet(ctx, raw, visit, d.cfg.Handshake)
	if err == nil && speaks == isHTTP {
		d.cfg.HTTP(conn, visit)
		return
	}
	if proxy, ok := visit.Proxy(); err == nil && ok { // frames name no client, so the proxy's own address counts
		if bye := visit.Assign(proxy, visit.secure, true); bye != nil {
			defer visit.Leave()
			d.refuse(ctx, raw, visit, access.OfBye(bye), func(context.Context) { tell(conn, speaks, bye) })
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
		defer visit.record.End(why.cause()) // unless answerClearText records another cause
		if why.secured && speaks == isHTTP {
			finish(conn, d.answerClearText(conn, visit))
			return
		}
		if why.counter != nil {
			d.count(why.counter)
		}
		tell(conn, speaks, why.bye)
	case errors.As(err, &away):
		d.dismiss(ctx, raw, conn, visit, limit.Refusal(away))
	default:
		visit.record.End(access.OfError(err))
		conn.Close()
	}
}

// meet is identify within some time, which is over too when the door closes.
func (d *Door) meet(ctx context.Context, raw net.Conn, visit *Visit, within time.Duration) (speaks protocol, conn net.Conn, err error) {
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
	speaks, conn, err = hear(raw)
	if err == nil && visit.proxy {
		if speaks, conn, err = d.unwrap(speaks, conn, visit); err == nil {
			speaks, conn, err = hear(conn)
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
		case wire.ALPN: // which nobody can be made to speak who thinks that it is something else
			speaks = isFrames
		case alpnHTTP:
			speaks = isHTTP
		default:
			if speaks, conn, err = hear(s); err != nil {
				return speaks, conn, err
			}
			s.first, conn = conn.(*ahead).first, s // nobody can peek into TLS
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

// unwrap takes the header with which a proxy begins, and counts the connection for the address that this tells.
func (d *Door) unwrap(speaks protocol, conn net.Conn, visit *Visit) (protocol, net.Conn, error) {
	strange := func(what string) error {
		return &refusal{bye: never(wirepb.Code_BAD_FRAME, what), counter: func(s *Stats) *uint64 { return &s.ProxiesRefused }}
	}
	read := readProxy
	switch speaks {
	case isProxy:
	case isProxyV1:
		read = readProxyV1
	default:
		return speaks, conn, strange("Connections from this address must begin with a header of the PROXY protocol (--proxy-from). For a proxy that sends X-Forwarded-For, use --trusted-proxy instead.")
	}
	visit.proxy = false // there is one header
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

// misunderstood says what is wrong with what the client speaks.
func misunderstood(speaks protocol) *refusal {
	r := &refusal{counter: func(s *Stats) *uint64 { return &s.NotUnderstood }}
	switch speaks {
	case isHTTP:
		r.bye = never(wirepb.Code_BAD_FRAME, "This is a Teahouse gateway, and it does not speak HTTP. Use a client of the game.")
	case isTLS:
		r.bye = never(wirepb.Code_BAD_FRAME, "TLS is not configured on this gateway")
	case isProxy, isProxyV1:
		r.bye = never(wirepb.Code_BAD_FRAME, "A PROXY protocol header is not taken from this address: add the proxy to --proxy-from.")
		r.counter = func(s *Stats) *uint64 { return &s.ProxiesRefused }
	default: // Whatever it is, as a length it is beyond all limits.
		r.bye = never(wirepb.Code_FRAME_TOO_LONG, "unknown protocol: expected a Teahouse frame, HTTP or TLS")
	}
	return r
}

// Secure reports whether nobody between the client and this gateway, or its proxy, can read along.
func (v *Visit) Secure() bool { return v.secure }

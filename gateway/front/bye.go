package front

import (
	"bufio"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/availability"
	"teahouse/gateway/conn/limit"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// refusalTimeout is the time limit for each step of refusing a connection: detecting its protocol, and sending the error.
const refusalTimeout = time.Second

// TLS alerts, for a permanent and for a temporary refusal.
const (
	handshakeFailure = 40
	internalError    = 80
)

// encodeBye encodes a Bye in the client's protocol. It returns nil if the protocol is unknown: browsers connect ahead of their
// requests, and would take any bytes for the response to the next one.
func encodeBye(p protocol, bye *wirepb.Bye) []byte {
	switch p {
	case unclear:
		return nil
	case isTLS:
		alert := byte(handshakeFailure)
		if bye.Reconnect {
			alert = internalError
		}
		return []byte{0x15, 3, 1, 0, 2, 2, alert}
	case isHTTP, isProxyV1:
		status := http.StatusBadRequest
		switch bye.Code {
		case wirepb.Code_SERVER_FULL, wirepb.Code_SHUTTING_DOWN:
			status = http.StatusServiceUnavailable
		case wirepb.Code_TOO_OFTEN:
			status = http.StatusTooManyRequests
		case wirepb.Code_HANDSHAKE_TIMEOUT:
			status = http.StatusRequestTimeout
		}
		again := ""
		if bye.Reconnect {
			again = fmt.Sprintf("Retry-After: %d\r\n", (bye.AfterMs+999)/1000)
		}
		text := bye.Detail + "\n"
		return fmt.Appendf(nil, "HTTP/1.1 %d %s\r\n%sConnection: close\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: %d\r\n\r\n%s",
			status, http.StatusText(status), again, len(text), text)
	}
	out, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Bye{Bye: bye}})
	if err != nil {
		return nil // the connection is then closed without a Bye
	}
	return out
}

// sendBye sends the Bye, if there is one, and closes the connection.
func sendBye(conn net.Conn, p protocol, bye *wirepb.Bye) {
	conn.SetDeadline(time.Now().Add(refusalTimeout))
	var words []byte
	if bye != nil {
		words = encodeBye(p, bye)
	}
	finish(conn, words)
}

// sendHTTPBye is sendBye for an HTTP request. A page on an allowed origin can read the response.
func (d *Door) sendHTTPBye(conn net.Conn, request io.Reader, bye *wirepb.Bye) {
	refusal := d.cfg.Origins.Adapt(request, encodeBye(isHTTP, bye))
	conn.SetDeadline(time.Now().Add(refusalTimeout))
	finish(conn, refusal)
}

// finish writes a last response and waits for the client to close. Closing with unread input would reset the connection and
// destroy the response in transit.
func finish(conn net.Conn, words []byte) {
	defer conn.Close()
	if _, err := conn.Write(words); err != nil {
		return
	}
	closeWrite(conn)
	io.CopyN(io.Discard, conn, 64<<10)
}

// answerClearText reads a request that reached a TLS-only listener in clear text, and returns the response. It answers health checks
// and ACME challenges, redirects other GET and HEAD requests to HTTPS, and refuses the rest.
func (d *Door) answerClearText(conn net.Conn, visit *Visit) []byte {
	conn.SetDeadline(time.Now().Add(refusalTimeout))
	r, err := http.ReadRequest(bufio.NewReader(io.LimitReader(conn, 8<<10)))
	reads := err == nil && (r.Method == http.MethodGet || r.Method == http.MethodHead)
	if reads && d.cfg.Availability != nil {
		if check, ok := availability.Requested(r.Method, r.URL.Path); ok {
			status, body := visit.Check(check)
			return plainText(r.Method, status, body)
		}
	}
	d.count(func(s *Stats) *uint64 { return &s.NotUnderstood })
	if !reads || r.Host == "" {
		return d.cfg.Origins.AdaptTo(r, encodeBye(isHTTP, never(wirepb.Code_BAD_FRAME, "Use https.")))
	}
	defer visit.record.End(access.Cause{Reason: access.HTTPDone})
	challenge := d.cfg.Authority(r)
	conn.SetDeadline(time.Now().Add(refusalTimeout)) // renew the deadline, because Authority may have waited for the nodes
	if challenge != nil {
		return plainText(r.Method, http.StatusOK, string(challenge))
	}
	to := url.URL{Scheme: "https", Host: r.Host, Path: r.URL.Path, RawPath: r.URL.RawPath, RawQuery: r.URL.RawQuery}
	redirect := fmt.Appendf(nil, "HTTP/1.1 307 Temporary Redirect\r\nLocation: %s\r\nConnection: close\r\nContent-Length: 0\r\n\r\n", &to)
	return d.cfg.Origins.AdaptTo(r, redirect)
}

// plainText encodes a plain-text HTTP response with "Connection: close".
func plainText(method string, status int, body string) []byte {
	head := fmt.Appendf(nil, "HTTP/1.1 %d %s\r\nContent-Type: text/plain\r\nCache-Control: no-store\r\nConnection: close\r\nContent-Length: %d\r\n\r\n",
		status, http.StatusText(status), len(body))
	if method == http.MethodHead {
		return head
	}
	return append(head, body...)
}

// refused returns the Bye for a refusal. The delay after TooOften is short, because valid resumes from the same address
// soon refill its rate limit.
func refused(why limit.Refusal) *wirepb.Bye {
	switch why {
	case limit.TooMany:
		return later(wirepb.Code_TOO_OFTEN, "too many connections from this address", time.Second)
	case limit.TooOften:
		return later(wirepb.Code_TOO_OFTEN, "too many new connections from this address", 250*time.Millisecond)
	}
	return later(wirepb.Code_SERVER_FULL, "try again later", time.Second)
}

// later returns a Bye that asks the client to reconnect after a random delay between wait and five times wait.
func later(code wirepb.Code, detail string, wait time.Duration) *wirepb.Bye {
	return &wirepb.Bye{Code: code, Detail: detail, Reconnect: true, AfterMs: uint32((wait + rand.N(4*wait)) / time.Millisecond)}
}

// never returns a Bye for an error that reconnecting would not fix.
func never(code wirepb.Code, detail string) *wirepb.Bye {
	return &wirepb.Bye{Code: code, Detail: detail}
}

package attack

import (
	"context"
	"io"
	"math/rand/v2"
	"net"

	"github.com/gobwas/ws"

	"teahouse/pkg/client/endpoint"
)

// Socket lists the attacks on the client port that violate or abuse WebSocket (RFC 6455).
func Socket() []Attack {
	return []Attack{
		{"bad-frames", "open a socket and send frames that there are not", BadFrames},
		{"unmasked", "open a socket and send frames as only a server may", Unmasked},
		{"fragments", "open a socket and send fragments of a message without an end", Fragments},
		{"pings", "open a socket and ping without a pause", SocketPings},
		{"unclosed", "open a socket, say that it is closed, and stay", Unclosed},
	}
}

// BadFrames sends invalid frames.
func BadFrames(ctx context.Context, target Target) (Seen, error) {
	bad := []ws.Header{
		{Fin: true, OpCode: ws.OpBinary, Rsv: ws.Rsv(true, false, false), Length: 1},
		{Fin: true, OpCode: 5, Length: 1},
		{Fin: false, OpCode: ws.OpPing, Length: 1},
		{Fin: true, OpCode: ws.OpPing, Length: 1000},
		{Fin: true, OpCode: ws.OpContinuation, Length: 1},
		{Fin: true, OpCode: ws.OpText, Length: 1},
	}
	return target.sockets(ctx, func(l *line) {
		h := bad[rand.N(len(bad))]
		h.Masked = true
		l.frame(h)
		l.listen()
	})
}

// Unmasked sends an unmasked frame, which only a server may do.
func Unmasked(ctx context.Context, target Target) (Seen, error) {
	return target.sockets(ctx, func(l *line) {
		l.frame(ws.Header{Fin: true, OpCode: ws.OpBinary, Length: 2})
		l.listen()
	})
}

// Fragments sends an endless message of empty continuation frames.
func Fragments(ctx context.Context, target Target) (Seen, error) {
	return target.sockets(ctx, func(l *line) {
		l.frame(ws.Header{OpCode: ws.OpBinary, Masked: true})
		l.floods(ws.Header{OpCode: ws.OpContinuation, Masked: true})
	})
}

// SocketPings floods the gateway with WebSocket pings.
func SocketPings(ctx context.Context, target Target) (Seen, error) {
	return target.sockets(ctx, func(l *line) { l.floods(ws.Header{Fin: true, OpCode: ws.OpPing, Masked: true, Length: 125}) })
}

// Unclosed sends a Close frame but keeps the TCP connection open.
func Unclosed(ctx context.Context, target Target) (Seen, error) {
	return target.sockets(ctx, func(l *line) {
		l.frame(ws.Header{Fin: true, OpCode: ws.OpClose, Masked: true})
		_, err := io.Copy(io.Discard, l.below)
		if err == nil {
			err = io.EOF
		}
		l.ended(err)
	})
}

// frame sends a header and as many zeros as it announces.
func (l *line) frame(h ws.Header) bool {
	frame := make([]byte, ws.HeaderSize(h)+int(h.Length))
	if err := ws.WriteHeader(into{frame}, h); err != nil {
		panic(err) // the headers are built in this package
	}
	if _, err := l.below.Write(frame); err != nil {
		return false
	}
	l.notes.add(func(s *Seen) { s.Sent++ })
	return true
}

// into writes to the start of b, once.
type into struct{ b []byte }

func (i into) Write(p []byte) (int, error) { return copy(i.b, p), nil }

// floods sends one frame repeatedly while reading the responses.
func (l *line) floods(h ws.Header) {
	heard := make(chan struct{})
	go func() {
		defer close(heard)
		l.listen()
	}()
	for l.frame(h) {
	}
	<-heard
}

// sockets is like Target.lines, but runs the attack on WebSocket connections.
func (target Target) sockets(ctx context.Context, attack func(*line)) (Seen, error) {
	return target.over(ctx, func(ctx context.Context, dial dialling) (net.Conn, error) {
		gateway, err := endpoint.New("ws://"+target.Addr, endpoint.Config{TCP: dial})
		if err != nil {
			return nil, err
		}
		return gateway.Dial(ctx)
	}, attack)
}

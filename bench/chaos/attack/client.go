package attack

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"math"
	"math/rand/v2"
	"net"
	"os"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Client lists the attacks on the port that clients connect to.
func Client() []Attack {
	return []Attack{
		{"connections", "connect and hang up, without a pause", Connections},
		{"silent", "connect and say nothing", Silent},
		{"beginnings", "begin with a byte that may become many things, and no more", Beginnings},
		{"half-handshakes", "begin a TLS handshake, and no more", HalfHandshakes},
		{"handshakes", "shake hands over TLS and hang up, without a pause", Handshakes},
		{"proxy-headers", "say to be a proxy for somebody else", ProxyHeaders},
		{"half-frames", "announce a long frame and send its first byte", HalfFrames},
		{"unnamed", "say Hello and ping, but never log in", Unnamed},
		{"guests", "log in as guest after guest, and hang up", Guests},
		{"tokens", "resume with made-up tokens", Tokens},
		{"passwords", "guess at the password of a name", Passwords},
		{"altered-tokens", "resume with a good token of which one character is another", AlteredTokens},
		{"replayed-tokens", "resume with the token of somebody who has logged out", ReplayedTokens},
		{"expired-tokens", "resume with a token of last year", ExpiredTokens},
		{"chatter", "log in and talk without a pause", Chatter},
		{"pings", "log in and ping without a pause", Pings},
		{"calls", "log in and call without a pause", Calls},
		{"deaf", "log in and call without reading the answers", Deaf},
		{"long-frames", "log in and send all but the end of the longest frame", LongFrames},
	}
}

// pause is the delay before an attacker reconnects, so that the attack loads the cluster rather than the OS scheduler.
const pause = 10 * time.Millisecond

// Connections repeatedly connects and disconnects.
func Connections(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) { l.Close() })
}

// Silent holds connections open without sending anything.
func Silent(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) { l.listen() })
}

// Beginnings holds connections open after one byte, too little to detect the protocol.
func Beginnings(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) {
		l.write([]byte("P")) // could start POST, PATCH or a PROXY protocol header
		l.listen()
	})
}

// Handshakes makes the gateway perform TLS handshakes in a loop.
func Handshakes(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) {
		tls.Client(l.Conn, &tls.Config{InsecureSkipVerify: true}).HandshakeContext(ctx) // the result does not matter
		l.Close()
	})
}

// ProxyHeaders logs in behind a PROXY protocol header with a spoofed source address.
func ProxyHeaders(ctx context.Context, target Target) (Seen, error) {
	header := "\r\n\r\n\x00\r\nQUIT\n\x21\x11\x00\x0c" + "\xc0\x00\x02\x01" + "\xc0\x00\x02\x02" + "\x12\x34\x1e\x14"
	return target.lines(ctx, func(l *line) {
		if l.write([]byte(header)) {
			l.login()
		}
	})
}

// HalfFrames holds connections open after the first byte of a long frame.
func HalfFrames(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) {
		l.write([]byte{0, 0, 0x10, 0, 0x2a}) // a length of 4 KiB, the limit before login, and one byte of the body
		l.listen()
	})
}

// Unnamed keeps connections alive with pings and never logs in.
func Unnamed(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) {
		l.say(hello())
		defer l.repeat(time.Second, ping())()
		l.listen()
	})
}

// Guests creates guest players in a loop.
func Guests(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) { l.login() })
}

// Tokens resumes with a made-up token, to make the gateway verify signatures.
func Tokens(ctx context.Context, target Target) (Seen, error) {
	resume := call("auth.resume", &wirepb.ResumeRequest{Token: "dGVh.aG91c2U"})
	return target.lines(ctx, func(l *line) {
		l.say(hello())
		for l.say(resume) && l.answer() != nil {
		}
	})
}

// Chatter floods the lobby chat.
func Chatter(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) {
		for l.login(); l.say(call("chat.say", &wirepb.SayRequest{Text: "cheap tea", Key: 1 + rand.Uint64N(math.MaxUint64)})) && l.answer() != nil; {
		}
	})
}

// Pings floods the gateway with pings.
func Pings(ctx context.Context, target Target) (Seen, error) { return target.flood(ctx, ping(), true) }

// Calls floods the nodes with calls.
func Calls(ctx context.Context, target Target) (Seen, error) { return target.flood(ctx, list(), true) }

// Deaf is like Calls, but never reads the replies.
func Deaf(ctx context.Context, target Target) (Seen, error) { return target.flood(ctx, list(), false) }

// LongFrames makes the gateway buffer a 64 KiB frame that is never completed.
func LongFrames(ctx context.Context, target Target) (Seen, error) {
	frame := make([]byte, 64<<10)
	copy(frame, []byte{0, 0, 0xff, 0xff})
	return target.lines(ctx, func(l *line) {
		if l.login() {
			l.busy = l.write(frame[:len(frame)-1])
			l.listen()
		}
	})
}

func hello() *wirepb.Envelope {
	return &wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version, Client: "teahouse-attack"}}}
}

func ping() *wirepb.Envelope {
	return &wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 1}}}
}

func list() *wirepb.Envelope { return call("queue.list", &wirepb.ListRequest{}) }

func call(method string, m proto.Message) *wirepb.Envelope {
	payload, err := proto.Marshal(m)
	if err != nil {
		panic(err) // the messages are built in this package
	}
	return &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: method, Payload: payload}}}
}

// flood logs in and sends one message repeatedly. It reads the replies only if listens is set.
func (target Target) flood(ctx context.Context, what *wirepb.Envelope, listens bool) (Seen, error) {
	return target.lines(ctx, func(l *line) {
		if !l.login() {
			return
		}
		heard := make(chan struct{})
		go func() {
			defer close(heard)
			if listens {
				l.listen()
			}
		}()
		for l.say(what) {
		}
		if !listens {
			l.ended(io.ErrClosedPipe)
		}
		l.Close()
		<-heard
	})
}

// line is one connection of an attacker.
type line struct {
	net.Conn
	below  net.Conn // the underlying TCP connection
	ctx    context.Context
	notes  *notes
	frames *wire.Reader
	busy   bool // a frame is partly sent, so pings cannot be answered
}

// lines runs the attack on Size connections, and reconnects each one that closes.
func (target Target) lines(ctx context.Context, attack func(*line)) (Seen, error) {
	return target.over(ctx, func(ctx context.Context, dial dialling) (net.Conn, error) { return dial(ctx, target.Addr) }, attack)
}

type dialling func(ctx context.Context, addr string) (net.Conn, error)

// over is like lines, but connects with open, which may add a transport such as WebSocket.
func (target Target) over(ctx context.Context, open func(context.Context, dialling) (net.Conn, error), attack func(*line)) (Seen, error) {
	return target.each(ctx, func(ctx context.Context, n *notes) {
		var below net.Conn
		from := target.From.Dialer()
		dial := func(ctx context.Context, addr string) (_ net.Conn, err error) {
			below, err = from(ctx, addr)
			return below, err
		}
		for ctx.Err() == nil {
			if conn, err := open(ctx, dial); err == nil {
				l := newLine(ctx, conn, n)
				l.below = below
				l.run(attack)
			} else if ctx.Err() == nil {
				n.add(func(s *Seen) { s.Failed++ })
			}
			retry.Sleep(ctx, pause)
		}
	})
}

func newLine(ctx context.Context, conn net.Conn, n *notes) *line {
	return &line{Conn: conn, ctx: ctx, notes: n, frames: wire.NewReader(conn, 1<<20, 512)}
}

func (l *line) run(attack func(*line)) {
	defer l.Close()
	defer context.AfterFunc(l.ctx, func() { l.SetDeadline(time.Unix(1, 0)) })()
	l.notes.add(func(s *Seen) {
		s.Opened++
		s.open++
		s.Most = max(s.Most, s.open)
	})
	attack(l)
	l.notes.add(func(s *Seen) {
		s.open--
		if l.ctx.Err() != nil {
			s.Held++
		}
	})
}

func (l *line) write(b []byte) bool {
	_, err := l.Write(b)
	if err == nil {
		l.notes.add(func(s *Seen) { s.Sent++ })
	}
	return err == nil
}

func (l *line) say(e *wirepb.Envelope) bool {
	b, err := wire.AppendEnvelope(nil, e)
	return err == nil && l.write(b)
}

// repeat sends e at each interval until stop is called.
func (l *line) repeat(every time.Duration, e *wirepb.Envelope) (stop func()) {
	done, ended := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		tick := time.NewTicker(every)
		defer tick.Stop()
		for {
			select {
			case <-tick.C:
				l.say(e)
			case <-done:
				return
			}
		}
	}()
	return func() {
		close(done)
		<-ended
	}
}

// login logs in as a guest and reports success.
func (l *line) login() bool {
	if !l.say(hello()) || !l.say(call("auth.guest", &wirepb.GuestRequest{})) {
		return false
	}
	r := l.answer()
	return r != nil && r.Code == wirepb.Code_OK
}

// listen reads until the connection ends.
func (l *line) listen() {
	for l.answer() != nil {
	}
}

// answer returns the next reply, or nil once the connection has closed. It answers the gateway's pings, as a client does.
func (l *line) answer() *wirepb.Reply {
	for {
		body, err := l.frames.Next()
		if err != nil {
			l.ended(err)
			return nil
		}
		e, err := wire.ParseEnvelope(body)
		if err != nil {
			l.ended(err)
			return nil
		}
		switch b := e.Body.(type) {
		case *wirepb.Envelope_Reply:
			l.notes.add(func(s *Seen) {
				if b.Reply.Code == wirepb.Code_OK {
					s.Answered++
				} else {
					s.Refused[b.Reply.Code.String()]++
				}
			})
			return b.Reply
		case *wirepb.Envelope_Pong:
			l.notes.add(func(s *Seen) { s.Answered++ })
		case *wirepb.Envelope_Ping:
			if l.busy {
				continue
			}
			l.say(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: b.Ping.Nonce}}})
		case *wirepb.Envelope_Bye:
			l.notes.add(func(s *Seen) { s.Ends[b.Bye.Code.String()]++ })
			return nil
		}
	}
}

// ended records that the server closed the connection without giving a reason.
func (l *line) ended(err error) {
	if l.ctx.Err() != nil || errors.Is(err, net.ErrClosed) || errors.Is(err, os.ErrDeadlineExceeded) {
		return
	}
	l.notes.add(func(s *Seen) { s.Ends["closed"]++ })
}

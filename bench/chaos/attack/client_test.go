package attack

import (
	"context"
	"net"
	"strings"
	"sync"
	"testing"

	"go.uber.org/goleak"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// naive starts a fake gateway without limits, which accepts every call except auth.resume. It calls enough
// once it has seen the given numbers of connections and bytes.
func naive(t *testing.T, conns, bytes int64, enough func()) (addr string) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var serving sync.WaitGroup
	n := &seen{conns: conns, bytes: bytes, enough: enough}
	serving.Go(func() {
		for {
			conn, err := ln.Accept()
			if err != nil {
				return
			}
			n.add(1, 0)
			serving.Go(func() {
				defer conn.Close()
				greet(counted{conn, n})
			})
		}
	})
	t.Cleanup(func() {
		ln.Close()
		serving.Wait()
	})
	return ln.Addr().String()
}

type seen struct {
	mu           sync.Mutex
	conns, bytes int64 // remaining until enough is called
	enough       func()
}

func (n *seen) add(conns, bytes int64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.conns -= conns
	n.bytes -= bytes
	if n.conns <= 0 && n.bytes <= 0 {
		n.enough()
	}
}

type counted struct {
	net.Conn
	n *seen
}

func (c counted) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.n.add(0, int64(n))
	return n, err
}

func greet(conn net.Conn) {
	frames := wire.NewReader(conn, 1<<20, 512)
	for {
		body, err := frames.Next()
		if err != nil {
			return
		}
		e, err := wire.ParseEnvelope(body)
		if err != nil {
			return
		}
		var answer *wirepb.Envelope
		switch b := e.Body.(type) {
		case *wirepb.Envelope_Hello:
			answer = &wirepb.Envelope{Body: &wirepb.Envelope_Welcome{Welcome: &wirepb.Welcome{}}}
		case *wirepb.Envelope_Ping:
			answer = &wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{}}}
		case *wirepb.Envelope_Call:
			r := &wirepb.Reply{Id: b.Call.Id}
			switch b.Call.Method {
			case "auth.guest":
				r.Payload, _ = proto.Marshal(&wirepb.LoginReply{Token: "v4.public.0123456789"})
			case "auth.resume":
				r.Code = wirepb.Code_TOKEN_INVALID
			}
			answer = &wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: r}}
		}
		out, err := wire.AppendEnvelope(nil, answer)
		if err != nil {
			return
		}
		if _, err := conn.Write(out); err != nil {
			return
		}
	}
}

// Every attack sends its traffic to an unprotected gateway, and stops when its context is done.
func TestAttacksOnTheNaive(t *testing.T) {
	bytes := map[string]int64{
		"beginnings": 3, "half-handshakes": 3 * 11, "proxy-headers": 3 * 28, "half-frames": 3 * 5, "unnamed": 50, "guests": 500, "tokens": 500, "passwords": 500, "chatter": 500, "altered-tokens": 500, "replayed-tokens": 500, "expired-tokens": 500, "pings": 1000, "calls": 1000, "deaf": 1000, "long-frames": 3 * 65_000,
	}
	for _, a := range Client() {
		t.Run(a.Name, func(t *testing.T) {
			ctx, stop := context.WithCancel(t.Context())
			defer stop()
			seen, err := a.Run(ctx, Target{Addr: naive(t, 3, bytes[a.Name], stop), Size: 3})
			if err != nil || (seen.Sent > 0) != (bytes[a.Name] > 0) {
				t.Errorf("%+v, %v", seen, err)
			}
			if refused := seen.Refused["TOKEN_INVALID"] > 0; refused != strings.HasSuffix(a.Name, "tokens") {
				t.Errorf("refused: %v", seen.Refused)
			}
		})
	}
}

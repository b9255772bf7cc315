package session

import (
	"bytes"
	"io"
	"net"
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// sink is a connection that accepts and discards all writes.
type sink struct {
	net.Conn
	bytes int
}

func (s *sink) Write(b []byte) (int, error) { s.bytes += len(b); return len(b), nil }
func (s *sink) SetDeadline(time.Time) error { return nil }
func (s *sink) Close() error                { return nil }
func (s *sink) RemoteAddr() net.Addr        { return &net.TCPAddr{} }
func (s *sink) frame(e *wirepb.Envelope) []byte {
	b, err := wire.AppendEnvelope(nil, e)
	if err != nil {
		panic(err)
	}
	return b[wire.HeaderLen:]
}

// BenchmarkPush measures forwarding an event through a session, with one write per eight events.
func BenchmarkPush(b *testing.B) {
	d := newTestHub(b, nil)
	out := &sink{}
	st := d.hub.Steps(out)
	st.Frame(out.frame(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}}))
	call := func(method string, table uint64) upCall {
		st.Frame(out.frame(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: method, Table: table}}}))
		return receive(b, d.up.calls)
	}
	call("auth.guest", 0).answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 7, Epoch: 1})
	attach := call("table.attach", uint64(table))
	attach.answer(wirepb.Code_OK, &wirepb.AttachReply{})
	st.Flush()
	p := &linkpb.Push{Session: attach.Session, Epoch: 1, Kind: wirepb.Push_EVENT, Table: uint64(table), Payload: make([]byte, 60)}
	before := out.bytes
	b.ReportAllocs()
	for b.Loop() {
		if p.Number++; p.Number%8 == 0 {
			st.Flush()
		}
		d.hub.Push(p)
	}
	st.Flush()
	b.ReportMetric(float64(out.bytes-before)/float64(p.Number), "B/push")
	if s := d.hub.Stats(); s.Pushes != p.Number {
		b.Fatalf("%d of %d forwarded", s.Pushes, p.Number)
	}
}

// BenchmarkPing measures handling a client's Ping, with and without rate limits.
func BenchmarkPing(b *testing.B) {
	for _, trusted := range []bool{false, true} {
		b.Run(map[bool]string{false: "limited", true: "trusted"}[trusted], func(b *testing.B) {
			now := time.Unix(1000, 0)
			d := newTestHub(b, func(c *Config) { c.Now = func() time.Time { return now } })
			out := &sink{}
			st := d.hub.Steps(out)
			st.s.visitor = &place{trusted: trusted}
			st.Frame(out.frame(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}}))
			ping := out.frame(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 1}}})
			b.ReportAllocs()
			for b.Loop() {
				now = now.Add(20 * time.Millisecond)
				st.Frame(ping)
				st.Flush()
			}
			if s := d.hub.Stats(); len(s.Byes) > 0 {
				b.Fatal(s.Byes)
			}
		})
	}
}

// source is a connection whose input arrives in bursts.
type source struct {
	sink
	burst []byte
	rest  []byte
	left  int
}

func (s *source) Read(b []byte) (int, error) {
	if len(s.rest) == 0 {
		if s.left == 0 {
			return 0, io.EOF
		}
		s.left--
		s.rest = s.burst
	}
	n := copy(b, s.rest)
	s.rest = s.rest[n:]
	return n, nil
}

// BenchmarkInput measures reading a frame from the connection into the session, in bursts of eight.
func BenchmarkInput(b *testing.B) {
	d := newTestHub(b, nil)
	conn := &source{}
	ping, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 1}}})
	if err != nil {
		b.Fatal(err)
	}
	conn.burst, conn.left = bytes.Repeat(ping, 8), b.N
	s := newSession(d.hub, nil, Via{}, nil)
	reader := newBlocking(s, conn, nil)
	frames := 0
	b.ReportAllocs()
	b.ResetTimer()
	for reader.fill() == nil {
		for {
			if _, err := s.in.next(s.framer, 4096); err != nil {
				break
			}
			frames++
		}
	}
	if frames != 8*b.N {
		b.Fatalf("%d frames of %d", frames, 8*b.N)
	}
}

package engine

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"sync"
	"syscall"
	"testing"
	"time"
)

// switched is a connection whose reads and writes can be redirected.
type switched struct {
	net.Conn
	to io.ReadWriter
}

func (s *switched) Read(p []byte) (int, error)  { return s.to.Read(p) }
func (s *switched) Write(p []byte) (int, error) { return s.to.Write(p) }

type secured struct {
	*tls.Conn
	below *switched
}

func (s secured) Beneath() net.Conn     { return s.below.Conn }
func (s secured) Over(to io.ReadWriter) { s.below.to = to }

// eachTLS runs a test on both ends of a connection after its handshake.
func eachTLS(t *testing.T, test func(t *testing.T, l *Loops, ours, theirs secured)) {
	public, key, _ := ed25519.GenerateKey(nil)
	der, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{}, &x509.Certificate{}, public, key)
	if err != nil {
		t.Fatal(err)
	}
	for _, version := range []uint16{tls.VersionTLS12, tls.VersionTLS13} {
		t.Run(tls.VersionName(version), func(t *testing.T) {
			l, _ := run(t)
			a, b := pair(t)
			ours, theirs := secured{below: &switched{a, a}}, secured{below: &switched{b, b}}
			ours.Conn = tls.Client(ours.below, &tls.Config{InsecureSkipVerify: true, MaxVersion: version})
			theirs.Conn = tls.Server(theirs.below, &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}})
			shaken := make(chan error)
			go func() { shaken <- theirs.Handshake() }()
			if err := errors.Join(ours.Handshake(), <-shaken); err != nil {
				t.Fatal(err)
			}
			test(t, l, ours, theirs)
		})
	}
}

func takeLayered(t *testing.T, l *Loops, theirs secured, c Client) Conn {
	t.Helper()
	taken, err := l.Take(theirs, c)
	if err != nil || Portable(taken) || taken.Watch() != nil {
		t.Fatalf("%T, %v", taken, err)
	}
	return taken
}

// records returns the TLS records for the messages, followed by a close_notify alert.
func (s secured) records(messages ...[]byte) []byte {
	var b bytes.Buffer
	s.below.Conn, s.below.to = deadlineless{s.below.Conn}, &b
	for _, m := range messages {
		s.Write(m)
	}
	s.CloseWrite()
	return b.Bytes()
}

// deadlineless ignores write deadlines, because tls.Conn.CloseWrite sets one that would make all later writes fail.
type deadlineless struct{ net.Conn }

func (deadlineless) SetWriteDeadline(time.Time) error { return nil }

// crypto/tls must be able to continue after a read that found no data, at any position in a record.
func TestRecordsCutAtEveryByte(t *testing.T) {
	eachTLS(t, func(t *testing.T, l *Loops, ours, theirs secured) {
		var got []byte
		turns, closed := make(chan struct{}, 1000), make(chan struct{})
		input := until(closed, func(b []byte) { got = append(got, b...) })
		takeLayered(t, l, theirs, &client{input: func(c Conn) { input(c); turns <- struct{}{} }})
		for _, b := range ours.records([]byte("green"), []byte(" tea")) {
			<-turns
			if _, err := ours.Beneath().Write([]byte{b}); err != nil {
				t.Fatal(err)
			}
		}
		if <-closed; string(got) != "green tea" {
			t.Errorf("read %q", got)
		}
	})
}

// Input that TLS has buffered is delivered although epoll does not report it: both input read before the loop took the connection, and the
// rest of a long record.
func TestReadAheadIsNotForgotten(t *testing.T) {
	for _, size := range []int{10, 100_000} {
		eachTLS(t, func(t *testing.T, l *Loops, ours, theirs secured) {
			want, got, closed := make([]byte, size), make([]byte, 1), make(chan struct{})
			rand.Read(want)
			go ours.Beneath().Write(ours.records(want[:5], want[5:]))
			if _, err := theirs.Read(got); err != nil {
				t.Fatal(err)
			}
			takeLayered(t, l, theirs, &client{input: until(closed, func(b []byte) { got = append(got, b...) })})
			if <-closed; !bytes.Equal(got, want) {
				t.Errorf("read %d bytes of %d", len(got), size)
			}
		})
	}
}

func TestRecordsWaitForRoom(t *testing.T) {
	eachTLS(t, func(t *testing.T, l *Loops, ours, theirs secured) {
		want := make([]byte, 4<<20)
		rand.Read(want)
		theirs.Beneath().(*net.TCPConn).SetWriteBuffer(64 << 10)
		rest, full := want, make(chan struct{})
		isFull := sync.OnceFunc(func() { close(full) })
		var mu sync.Mutex
		takeLayered(t, l, theirs, &client{until(make(chan struct{}), func([]byte) {}), func(c Conn) {
			mu.Lock()
			defer mu.Unlock()
			for len(rest) > 0 {
				n, _ := c.Write(rest)
				if rest = rest[n:]; n == 0 {
					isFull()
					return
				}
			}
			c.CloseWrite()
		}}).Wake()
		<-full
		if got, err := io.ReadAll(ours); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%d bytes came, want %d: %v", len(got), len(want), err)
		}
		if _, err := ours.Beneath().Read(make([]byte, 1)); err != io.EOF {
			t.Errorf("behind the last record: %v", err)
		}
	})
}

// A connection that is woken between Hold and Flush gets one call of Output, on the goroutine that calls Flush.
func TestHoldAndFlush(t *testing.T) {
	l, _ := run(t)
	_, theirs := pair(t)
	outputs := 0
	c := take(t, l, theirs, &client{until(make(chan struct{}), func([]byte) {}), func(Conn) { outputs++ }})
	l.Hold()
	for range 1000 {
		c.Wake()
	}
	if l.Flush(); outputs != 1 {
		t.Errorf("asked %d times", outputs)
	}
}

// timedOut is a Conn whose writes fail with ETIMEDOUT.
type timedOut struct{ Conn }

func (timedOut) Write([]byte) (int, error) { return 0, syscall.ETIMEDOUT }
func (timedOut) Abort()                    {}

type atEOF struct{ Layered }

func (atEOF) Read([]byte) (int, error) { return 0, io.EOF }

func TestReadReportsAFailedFlush(t *testing.T) {
	l := &layer{Conn: timedOut{}, top: atEOF{}, unsent: []byte{1}}
	l.Output(nil)
	if _, err := l.Read(make([]byte, 1)); err != syscall.ETIMEDOUT {
		t.Errorf("got %v", err)
	}
}

package poll_test

import (
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http/httptest"
	"testing"
	"time"

	"teahouse/bench/harness/poll"
)

// pair is both ends of a connection.
func pair(t *testing.T) (near, far net.Conn) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	if near, err = net.Dial("tcp", ln.Addr().String()); err != nil {
		t.Fatal(err)
	}
	if far, err = ln.Accept(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { near.Close(); far.Close() })
	return near, far
}

func poller(t *testing.T) *poll.Poller {
	t.Helper()
	p, err := poll.New()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	return p
}

// await calls p.Wait until the condition holds.
func await(t *testing.T, p *poll.Poller, so func() bool) {
	t.Helper()
	for limit := time.Now().Add(time.Minute); !so(); {
		if time.Now().After(limit) {
			t.Fatal("it does not happen")
		}
		if err := p.Wait(time.Now().Add(time.Second)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestReadNeverWaits(t *testing.T) {
	p := poller(t)
	near, far := pair(t)
	c := &poll.Conn{Conn: near}
	var got []byte
	var ended error
	buf := make([]byte, 3)
	read := func() {
		for {
			n, err := c.Read(buf)
			got = append(got, buf[:n]...)
			if errors.Is(err, poll.ErrNothing) {
				return
			}
			if err != nil {
				ended = err
				return
			}
		}
	}
	far.Write([]byte("before")) // data sent before Take must not be lost
	if err := p.Take(c, read); err != nil {
		t.Fatal(err)
	}
	await(t, p, func() bool { return string(got) == "before" })
	if _, err := c.Read(buf); !errors.Is(err, poll.ErrNothing) {
		t.Errorf("there is nothing: %v", err)
	}
	if _, err := c.Write([]byte("back")); err != nil {
		t.Error(err)
	}
	if _, err := io.ReadFull(far, buf); err != nil || string(buf) != "bac" {
		t.Errorf("%q, %v", buf, err)
	}
	far.Write([]byte(" and after"))
	far.Close()
	await(t, p, func() bool { return ended != nil })
	if string(got) != "before and after" {
		t.Errorf("%q, %v", got, ended)
	}
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	if err := c.Close(); !errors.Is(err, net.ErrClosed) {
		t.Errorf("closed twice: %v", err)
	}
}

// A partly received TLS record survives a read that returns ErrNothing.
func TestTLSReadsOn(t *testing.T) {
	web := httptest.NewTLSServer(nil) // provides a test certificate
	defer web.Close()
	p := poller(t)
	near, far := pair(t)
	below := &poll.Conn{Conn: near}
	client := tls.Client(below, &tls.Config{InsecureSkipVerify: true})
	shaken := make(chan error, 1)
	pieces := &inPieces{Conn: far}
	server := tls.Server(pieces, web.TLS)
	go func() { shaken <- server.Handshake() }()
	if err := errors.Join(client.Handshake(), <-shaken); err != nil {
		t.Fatal(err)
	}
	var got []byte
	pauses := 0
	if err := p.Take(below, func() {
		for {
			buf := make([]byte, 100)
			n, err := client.Read(buf)
			got = append(got, buf[:n]...)
			if errors.Is(err, poll.ErrNothing) {
				pauses++
				return
			}
			if err != nil {
				t.Fatal(err)
			}
		}
	}); err != nil {
		t.Fatal(err)
	}
	pieces.each = func() { before := pauses; await(t, p, func() bool { return pauses > before }) }
	if _, err := server.Write([]byte("hello")); err != nil {
		t.Fatal(err)
	}
	if string(got) != "hello" || pauses < 20 {
		t.Errorf("%q after %d pauses", got, pauses)
	}
}

// inPieces writes one byte at a time if its callback is set.
type inPieces struct {
	net.Conn
	each func() // called after each byte
}

func (c *inPieces) Write(b []byte) (int, error) {
	if c.each == nil {
		return c.Conn.Write(b)
	}
	for i := range b {
		if _, err := c.Conn.Write(b[i : i+1]); err != nil {
			return i, err
		}
		c.each()
	}
	return len(b), nil
}

package endpoint_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"io"
	"net"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gobwas/ws"
	"go.uber.org/goleak"

	"teahouse/pkg/client/endpoint"
	"teahouse/pkg/wire"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestAddresses(t *testing.T) {
	for _, c := range []struct {
		addrs string
		want  []string // nil = refused
	}{
		{"http://a,HTTPS://b/,http://c:7700/#lobby", []string{"a:80", "b:443", "c:7700"}},
		{"a:7700", []string{"a:7700", "a:7700"}},
		{"a:1, [::1]:2", []string{"a:1", "[::1]:2", "a:1"}},
		{"tcp://a,tls://b:9,ws://c,wss://d/way", []string{"a:7700", "b:9", "c:80", "d:443", "a:7700"}},
		{"", nil}, {"a", nil}, {"a:1,", nil}, {"ftp://a", nil}, {"tls://", nil}, {"tls://a/path", nil}, {"tls://a?cafe=x", nil}, {"tls://a?ca=/nowhere", nil}, {"tls://a?ca=/dev/null", nil}, {"tcp://a?ca=x", nil}, {"wss://me:secret@a", nil}, {"ws://%", nil},
	} {
		var dialled []string
		down := errors.New("down")
		d, err := endpoint.New(c.addrs, endpoint.Config{TCP: func(_ context.Context, addr string) (net.Conn, error) {
			dialled = append(dialled, addr)
			return nil, down
		}})
		if err != nil {
			if c.want != nil || strings.Contains(err.Error(), "secret") {
				t.Errorf("%q: %v", c.addrs, err)
			}
			continue
		}
		for range c.want {
			if _, err := d.Dial(t.Context()); !errors.Is(err, down) {
				t.Errorf("%q: %v", c.addrs, err)
			}
		}
		if !slices.Equal(dialled, c.want) {
			t.Errorf("%q: dials %q, want %q", c.addrs, dialled, c.want)
		}
	}
}

// serve takes one connection, over TLS and WebSocket if asked to, and hands it to talk.
func serve(t *testing.T, secure, socket bool, talk func(net.Conn)) (addr, ca string) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	if secure {
		web := httptest.NewTLSServer(nil) // started for its test certificate
		defer web.Close()
		ca = t.TempDir() + "/ca.pem"
		if err := os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: web.Certificate().Raw}), 0o600); err != nil {
			t.Fatal(err)
		}
		ln = tls.NewListener(ln, &tls.Config{Certificates: web.TLS.Certificates})
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		conn, err := ln.Accept()
		if err != nil {
			return
		}
		defer conn.Close()
		if socket {
			u := ws.Upgrader{Protocol: func(p []byte) bool { return string(p) == "teahouse.v1" }}
			if _, err := u.Upgrade(conn); err != nil {
				return
			}
		}
		talk(conn)
	}()
	t.Cleanup(func() { ln.Close(); <-done })
	return ln.Addr().String(), ca
}

func frame(body string) []byte { return append([]byte{0, 0, 0, byte(len(body))}, body...) }

// readFrame reads a client's WebSocket frame of at most 1 MiB.
func readFrame(conn net.Conn) (f ws.Frame, err error) {
	if f.Header, err = ws.ReadHeader(conn); err != nil || f.Header.Length > 1<<20 {
		return f, errors.Join(err, errors.New("no short frame"))
	}
	f.Payload = make([]byte, f.Header.Length)
	_, err = io.ReadFull(conn, f.Payload)
	return f, err
}

// The same frames cross every transport.
func TestTransports(t *testing.T) {
	for scheme, c := range map[string]struct{ secure, socket bool }{"tcp": {}, "tls": {secure: true}, "ws": {socket: true}, "wss": {true, true}} {
		t.Run(scheme, func(t *testing.T) {
			addr, ca := serve(t, c.secure, c.socket, func(conn net.Conn) {
				for {
					if !c.socket {
						io.Copy(conn, conn)
						return
					}
					f, err := readFrame(conn)
					if err != nil || f.Header.OpCode == ws.OpClose {
						return
					}
					if !f.Header.Masked || f.Header.OpCode != ws.OpBinary {
						t.Errorf("a client sends %+v", f.Header)
					}
					ws.WriteFrame(conn, ws.NewBinaryFrame(ws.UnmaskFrame(f).Payload))
				}
			})
			if c.secure {
				addr += "?ca=" + ca
			}
			d, err := endpoint.New(scheme+"://"+addr, endpoint.Config{})
			if err != nil {
				t.Fatal(err)
			}
			conn, err := d.Dial(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()
			in := wire.NewReader(conn, 1<<20, 512)
			long := strings.Repeat("long", 50_000)
			for _, message := range []string{"one", "", long} {
				out := append([]byte{0, byte(len(message) >> 16), byte(len(message) >> 8), byte(len(message))}, message...)
				for piece := range slices.Chunk(out, 1+len(out)/3) { // a frame need not be written at once
					if _, err := conn.Write(piece); err != nil {
						t.Fatal(err)
					}
				}
				if got, err := in.Next(); err != nil || string(got) != message {
					t.Fatalf("%d bytes came back as %d, %v", len(message), len(got), err)
				}
			}
			if _, err := conn.Write(slices.Concat(frame("a"), frame("b"))); err != nil {
				t.Fatal(err)
			}
			for _, want := range []string{"a", "b"} {
				if got, err := in.Next(); err != nil || string(got) != want {
					t.Fatalf("%q came back as %q, %v", want, got, err)
				}
			}
		})
	}
}

// A certificate from an unknown CA is rejected.
func TestForeignCertificate(t *testing.T) {
	addr, _ := serve(t, true, false, func(conn net.Conn) { io.Copy(io.Discard, conn) })
	d, err := endpoint.New("tls://"+addr, endpoint.Config{})
	if err != nil {
		t.Fatal(err)
	}
	var unknown x509.UnknownAuthorityError
	if _, err := d.Dial(t.Context()); !errors.As(err, &unknown) {
		t.Errorf("dialled: %v", err)
	}
}

// Dial returns when its context expires, even during the TLS handshake or the WebSocket upgrade.
func TestDialEnds(t *testing.T) {
	for _, scheme := range []string{"tls", "ws"} {
		addr, _ := serve(t, false, false, func(conn net.Conn) { io.Copy(io.Discard, conn) })
		d, err := endpoint.New(scheme+"://"+addr, endpoint.Config{})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
		if _, err := d.Dial(ctx); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("%s: %v", scheme, err)
		}
		cancel()
	}
}

// Other WebSocket servers may fragment messages, interleave pings and write byte by byte. The client handles that, and a read
// that times out loses no data.
func TestSocketFromElsewhere(t *testing.T) {
	var out bytes.Buffer
	for _, f := range []ws.Frame{
		ws.NewFrame(ws.OpBinary, false, []byte("ab")), ws.NewPingFrame([]byte("are you there")), ws.NewFrame(ws.OpContinuation, true, []byte("cd")),
		ws.NewBinaryFrame(bytes.Repeat([]byte("x"), 200)), ws.NewCloseFrame(ws.NewCloseFrameBody(1001, "SHUTTING_DOWN")),
	} {
		if err := ws.WriteFrame(&out, f); err != nil {
			t.Fatal(err)
		}
	}
	next, answers := make(chan struct{}), make(chan ws.Frame, 2)
	addr, _ := serve(t, false, true, func(conn net.Conn) {
		for _, b := range out.Bytes() {
			<-next
			conn.Write([]byte{b})
		}
		for range 2 {
			f, err := readFrame(conn)
			if err != nil {
				t.Error(err)
				break
			}
			answers <- ws.UnmaskFrame(f)
		}
	})
	d, err := endpoint.New("ws://"+addr, endpoint.Config{})
	if err != nil {
		t.Fatal(err)
	}
	conn, err := d.Dial(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	var got []byte
	sent := 0
	for buf := make([]byte, 7); ; {
		conn.SetReadDeadline(time.Now().Add(200 * time.Microsecond))
		n, err := conn.Read(buf)
		got = append(got, buf[:n]...)
		if errors.Is(err, os.ErrDeadlineExceeded) {
			if sent < out.Len() {
				sent++
				next <- struct{}{}
			}
			continue
		}
		if err != nil {
			if !errors.Is(err, io.EOF) || !strings.Contains(err.Error(), "1001 SHUTTING_DOWN") {
				t.Errorf("it ended by %v", err)
			}
			break
		}
	}
	if want := slices.Concat(frame("abcd"), []byte{0, 0, 0, 200}, bytes.Repeat([]byte("x"), 200)); !bytes.Equal(got, want) {
		t.Errorf("read %q, want %q", got, want)
	}
	if f := <-answers; f.Header.OpCode != ws.OpPong || string(f.Payload) != "are you there" {
		t.Errorf("the ping is answered %+v %q", f.Header, f.Payload)
	}
	if f := <-answers; f.Header.OpCode != ws.OpClose {
		t.Errorf("the close is answered %+v", f.Header)
	}
}

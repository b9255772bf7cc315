package front

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"testing/iotest"
	"time"

	"teahouse/pkg/wire"
)

func TestSniff(t *testing.T) {
	for text, want := range map[string]protocol{
		"\x00":                      isFrames,
		"\x00\x00\x10\x00":          isFrames,
		"\x16\x03\x01\x02\x00\x01":  isTLS,
		"\x16\x00":                  isNonsense,
		"GET / HTTP/1.1\r\n":        isHTTP,
		"POST /api":                 isHTTP,
		"PRI * HTTP/2.0":            isHTTP,
		"PROPFIND /":                isHTTP,
		"hello":                     isHTTP, // any other text goes to the HTTP server, which reports the error
		"\r\nGET / HTTP/1.1":        isHTTP,
		"\nGET":                     isHTTP,
		"PROXY TCP4 1.2.3.4":        isProxyV1,
		proxySignature:              isProxy,
		proxySignature + "\x21\x11": isProxy,
		proxySignature[:11] + "x":   isHTTP,
		"\x01\x00\x00\x00":          isNonsense,
		"\x80\x2e\x01":              isNonsense, // SSL 2
		"\xff":                      isNonsense,
		"\x7f":                      isNonsense,
	} {
		got := unclear
		at := 0
		for ; got == unclear && at < len(text); at++ {
			got = sniff([]byte(text[:at+1]))
		}
		if got != want || at > decisive {
			t.Errorf("%q is %d after %d bytes, want %d", text, got, at, want)
		}
		for ; at <= len(text); at++ {
			if sniff([]byte(text[:at])) != want {
				t.Errorf("%q: %d bytes are something else", text, at)
			}
		}
	}
}

// pairs returns constructors for two kinds of connection: one whose input can be peeked, and one whose input cannot.
func pairs(t *testing.T) map[string]func() (client, server net.Conn) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ln.Close() })
	tcp := func() (client, server net.Conn) {
		client, err := net.Dial("tcp", ln.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		if server, err = ln.Accept(); err != nil {
			t.Fatal(err)
		}
		return client, server
	}
	return map[string]func() (client, server net.Conn){
		"tcp":  tcp,
		"pipe": net.Pipe,
		"tcp behind something": func() (client, server net.Conn) {
			client, server = tcp()
			return client, struct{ net.Conn }{server}
		},
	}
}

// However the first bytes are split, detect loses none of them, nor the EOF.
func TestNoByteIsLost(t *testing.T) {
	for kind, pair := range pairs(t) {
		for _, text := range []string{"\x00\x00\x00\x03abc", "\x16\x03\x01hello", "GET / HTTP/1.1\r\n\r\n", "PROXY TCP4 ", "PROPFIND / HTTP/1.1", proxySignature + "\x20\x00\x00\x00", "P", "\x16", ""} {
			for cut := range len(text) + 1 {
				client, server := pair()
				var writing sync.WaitGroup
				writing.Go(func() {
					defer client.Close()
					for _, part := range []string{text[:cut], text[cut:]} {
						if part != "" {
							client.Write([]byte(part))
						}
					}
				})
				server.SetDeadline(time.Now().Add(time.Minute))
				speaks, conn, err := detect(server)
				want := unclear
				for at := range len(text) + 1 {
					if want == unclear {
						want = sniff([]byte(text[:at]))
					}
				}
				if speaks != want || (err != nil) != (want == unclear) {
					t.Errorf("%s: %q is %v, %v", kind, text, speaks, err)
				}
				if err == nil {
					if got, err := io.ReadAll(conn); err != nil || string(got) != text {
						t.Errorf("%s: of %q cut at %d came %q, %v", kind, text, cut, got, err)
					}
				}
				server.Close()
				writing.Wait()
			}
		}
	}
}

// readFrom is a connection that takes its input from a separate Reader.
type readFrom struct {
	net.Conn
	io.Reader
}

func (r readFrom) Read(b []byte) (int, error) { return r.Reader.Read(b) }

func TestTheEndComesWithTheLastBytes(t *testing.T) {
	text := "GET / HTTP/1.0\n\n"
	for _, r := range []io.Reader{iotest.DataErrReader(strings.NewReader(text)), iotest.DataErrReader(iotest.OneByteReader(strings.NewReader(text)))} {
		speaks, conn, err := detect(readFrom{nil, r})
		if err != nil || speaks != isHTTP {
			t.Fatal(speaks, err)
		}
		if got, err := io.ReadAll(conn); err != nil || string(got) != text {
			t.Errorf("%q, %v", got, err)
		}
	}
}

// detect returns a plain TCP connection unwrapped, so that a session can wait on it without a buffer.
func TestPlainConnectionsStayThemselves(t *testing.T) {
	client, server := pairs(t)["tcp"]()
	defer client.Close()
	defer server.Close()
	client.Write([]byte{0})
	if _, conn, err := detect(server); err != nil || conn != server {
		t.Errorf("%T, %v", conn, err)
	}
}

// A client with an unsupported protocol gets an error in that protocol.
func TestMistakesAreAnswered(t *testing.T) {
	d, addr, _ := open(t, Config{MaxConns: 10, Handshake: time.Minute})
	for text, want := range map[string]string{
		"GET / HTTP/1.1\r\n\r\n":           "HTTP/1.1 400 Bad Request\r\n",
		"PROXY TCP4 1.2.3.4 1.2.3.4 1 2\n": "PROXY protocol",
		"\x16\x03\x01\x00\x05hello":        "\x15\x03\x01\x00\x02\x02\x28",
		proxySignature:                     "PROXY protocol",
		"\xff\xff\xff\xff":                 "unknown protocol: expected a Teahouse frame, HTTP or TLS",
	} {
		c, err := net.Dial("tcp", addr)
		if err != nil {
			t.Fatal(err)
		}
		c.Write([]byte(text))
		if got, err := io.ReadAll(c); err != nil || !strings.Contains(string(got), want) {
			t.Errorf("%q is answered %q, %v", text, got, err)
		}
		c.Close()
	}
	if s := d.Stats(); s.NotUnderstood != 3 || s.ProxiesRefused != 2 || s.Silent != 0 {
		t.Errorf("%+v", s)
	}
}

// A client whose protocol is still unknown gets no error message. Browsers connect ahead of a request, and would take it for the response.
func TestTheSilentAreToldNothing(t *testing.T) {
	d, addr, _ := open(t, Config{MaxConns: 10, Handshake: 50 * time.Millisecond})
	for _, text := range []string{"", "\x16", "P"} {
		c, err := net.Dial("tcp", addr)
		if err != nil {
			t.Fatal(err)
		}
		c.Write([]byte(text))
		if got, err := io.ReadAll(c); err != nil || len(got) > 0 {
			t.Errorf("%q is answered %q, %v", text, got, err)
		}
		c.Close()
	}
	if s := d.Stats(); s.Silent != 3 {
		t.Errorf("%+v", s)
	}
}

// An HTTP connection is passed to Config.HTTP with its request unread.
func TestHTTPIsHandedOn(t *testing.T) {
	heard := make(chan string, 1)
	_, addr, _ := open(t, Config{MaxConns: 10, HTTP: func(c net.Conn, v *Visit) {
		defer v.Leave()
		defer c.Close()
		b := make([]byte, 100)
		n, _ := c.Read(b)
		heard <- string(b[:n])
	}})
	c, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	c.Write([]byte("GET / HTTP/1.1\r\n\r\n"))
	if got := <-heard; got != "GET / HTTP/1.1\r\n\r\n" {
		t.Errorf("%q", got)
	}
}

// A client that has sent nothing yet does not delay shutdown.
func TestTheSilentAreSentAwayAtTheEnd(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	d, err := New(Config{Listener: ln, MaxConns: 10, Handshake: time.Hour, Serve: func(net.Conn, *Visit) {}})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { d.Run(ctx) })
	c, err := net.Dial("tcp", ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	for d.Stats().Conns == 0 {
		time.Sleep(time.Millisecond)
	}
	ln.Close()
	cancel()
	if got, err := io.ReadAll(c); err != nil || len(got) > 0 {
		t.Errorf("told %q, %v", got, err)
	}
	c.Close()
	running.Wait()
}

func FuzzHear(f *testing.F) {
	f.Add([]byte("GET / HTTP/1.1\r\n\r\n"), 3)
	f.Add([]byte(proxySignature), 5)
	f.Fuzz(func(t *testing.T, text []byte, cut int) {
		cut = min(max(cut, 0), len(text))
		speaks, conn, err := detect(readFrom{nil, io.MultiReader(bytes.NewReader(text[:cut]), bytes.NewReader(text[cut:]))})
		if err != nil {
			if !errors.Is(err, io.EOF) || sniff(text) != unclear {
				t.Fatal(speaks, err)
			}
			return
		}
		if got, err := io.ReadAll(conn); err != nil || !bytes.Equal(got, text) || speaks != sniff(text) {
			t.Fatalf("%d: %q, %v", speaks, got, err)
		}
		if _, err := wire.FrameLen(text, 16<<20-1); speaks == isNonsense && len(text) >= wire.HeaderLen && err == nil {
			t.Fatal("a frame is refused")
		}
	})
}

package front

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/gateway/conn/limit"
	"teahouse/gateway/front/certs"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// credentials returns matching TLS configurations for a server and a client.
func credentials(t *testing.T) (server, client *tls.Config) {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "tls")
	if err := certs.Local(dir, "127.0.0.1"); err != nil {
		t.Fatal(err)
	}
	keeper, err := certs.Load(certs.Config{Pairs: []certs.Pair{certs.LocalPair(dir)}})
	if err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(certs.LocalAuthority(dir))
	if err != nil {
		t.Fatal(err)
	}
	client = &tls.Config{ServerName: "localhost", RootCAs: x509.NewCertPool()}
	client.RootCAs.AppendCertsFromPEM(text)
	return keeper.TLS(), client
}

// echo starts a Door whose handlers reply with the detected protocol and the client's address, and then echo the input.
func echo(t *testing.T, cfg Config) (*Door, string) {
	t.Helper()
	back := func(name string) func(net.Conn, *Visit) {
		return func(c net.Conn, v *Visit) {
			defer v.Leave()
			defer c.Close()
			how := " from "
			if v.Secure() {
				how = " in TLS from "
			}
			from, _, _ := net.SplitHostPort(c.RemoteAddr().String())
			io.WriteString(c, name+how+from+": ")
			io.Copy(c, c)
			closeWrite(c)
		}
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	cfg.Listener, cfg.Serve, cfg.HTTP = ln, back("frames"), back("http")
	if cfg.MaxConns == 0 {
		cfg.MaxConns = 100
	}
	d, err := New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { d.Run(ctx) })
	t.Cleanup(func() {
		ln.Close()
		cancel()
		running.Wait()
	})
	return d, ln.Addr().String()
}

// cutting is a connection that splits its output: in two at one offset, or into single bytes.
type cutting struct {
	*net.TCPConn
	at int // offset of the split; negative = after every byte
}

func (c *cutting) Write(b []byte) (n int, err error) {
	cuts := []int{min(c.at, len(b)), len(b)}
	if c.at < 0 {
		cuts = nil
		for i := range b {
			cuts = append(cuts, i+1)
		}
	}
	c.at = max(0, c.at-len(b))
	for _, cut := range cuts {
		if cut == n {
			continue
		}
		more, err := c.TCPConn.Write(b[n:cut])
		if n += more; err != nil {
			return n, err
		}
		if len(cuts) == 2 && n < len(b) {
			time.Sleep(time.Millisecond) // makes it likely that the parts arrive separately; the test passes either way
		}
	}
	return n, nil
}

// A handshake holds no CPU slot while it waits for a client that has stopped reading or writing.
func TestPlacesAreForThoseWhoCompute(t *testing.T) {
	server, client := credentials(t)
	synctest.Test(t, func(t *testing.T) {
		d, err := New(Config{Listener: &brokenListener{}, MaxConns: 1, Serve: func(net.Conn, *Visit) {}, TLS: server})
		if err != nil {
			t.Fatal(err)
		}
		visit, _ := d.enter(&net.TCPAddr{})
		free := d.cpuSlots.free
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		for _, stops := range []string{"reading", "writing"} {
			ours, theirs := net.Pipe() // a write waits until it is read
			var shaking sync.WaitGroup
			shaking.Go(func() { d.shake(ctx, theirs, visit) })
			if stops == "reading" {
				shaking.Go(func() { tls.Client(deaf{ours}, client).Handshake() })
			}
			synctest.Wait()
			if d.cpuSlots.free != free {
				t.Error("who stops", stops, "holds a place")
			}
			ours.Close()
			theirs.Close()
			shaking.Wait()
		}
	})
}

const textHeader = "PROXY TCP4 192.0.2.7 192.0.2.2 50000 443\r\n"

// deaf is a connection whose reads fail at once, so a TLS client on it never reads the server's reply.
type deaf struct{ net.Conn }

func (deaf) Read([]byte) (int, error) { return 0, io.EOF }

// With or without a PROXY header and TLS, and however the bytes are split, a client reaches the right handler and no byte is lost in either
// direction.
func TestEveryWayIn(t *testing.T) {
	server, client := credentials(t)
	_, addr := echo(t, Config{TLS: server, Proxies: []netip.Prefix{netip.MustParsePrefix("127.3.0.0/16")}})
	for _, way := range []struct {
		name, from string
		header     []byte
		tls        bool
		alpn       []string
	}{
		{"plain", "127.0.0.1", nil, false, nil},
		{"tls", "127.0.0.1", nil, true, nil},
		{"proxy", "127.3.0.1", overIPv4, false, nil},
		{"proxy, version 1", "127.3.0.1", []byte(textHeader), false, nil},
		{"proxy, version 1, and tls", "127.3.0.1", []byte(textHeader), true, nil},
		{"proxy and tls", "127.3.0.1", overIPv6, true, nil},
		{"proxy for itself", "127.3.0.1", header(0x20, 0), true, nil},
		{"tls with names", "127.0.0.1", nil, true, []string{"by protocol"}},
	} {
		for text, speaks := range map[string]string{"\x00\x00\x00\x03abc": "frames", "GET / HTTP/1.1\r\n\r\n": "http"} {
			cuts, most := []int{-1, 100, 1000}, len(way.header)+24
			if way.tls { // try fewer offsets, because each costs a TLS handshake
				most = len(way.header) + 7
			}
			for at := range most {
				cuts = append(cuts, at)
			}
			for _, cut := range cuts {
				raw := dialFrom(t, way.from, addr)
				var conn net.Conn = &cutting{raw, cut}
				all := append(slices.Clone(way.header), text...)
				if way.tls {
					if _, err := conn.Write(way.header); err != nil {
						t.Fatal(err)
					}
					cfg := client.Clone()
					if way.alpn != nil {
						cfg.NextProtos = []string{map[string]string{"frames": wire.ALPN, "http": alpnHTTP}[speaks]}
					}
					conn, all = tls.Client(conn, cfg), []byte(text)
				}
				if _, err := conn.Write(all); err != nil {
					t.Fatal(way.name, cut, err)
				}
				if way.tls {
					closeWrite(conn)
				} else {
					raw.CloseWrite()
				}
				want := speaks
				if way.tls {
					want += " in TLS"
				}
				from := map[int]string{0: way.from, len(overIPv4): "192.0.2.1", len(overIPv6): "2020:2020:2020:2020:2020:2020:2020:2020", proxyHead: way.from, len(textHeader): "192.0.2.7"}[len(way.header)]
				got, err := io.ReadAll(conn)
				if err != nil || string(got) != want+" from "+from+": "+text {
					t.Errorf("%s, cut at %d: %q, %v", way.name, cut, got, err)
				}
				raw.Close()
			}
		}
	}
}

func dialFrom(t *testing.T, from, to string) *net.TCPConn {
	t.Helper()
	d := net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}}
	c, err := d.Dial("tcp", to)
	if errors.Is(err, syscall.EADDRNOTAVAIL) {
		t.Skipf("cannot dial from %s: only Linux routes all of 127.0.0.0/8 to loopback", from)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	c.SetDeadline(time.Now().Add(time.Minute))
	return c.(*net.TCPConn)
}

// Per-address limits apply to the client address in the PROXY header, not to the proxy's address.
func TestProxiesAreNotTheirClients(t *testing.T) {
	d, addr := echo(t, Config{Limits: limit.Limits{Conns: 2}, Proxies: []netip.Prefix{netip.MustParsePrefix("127.3.0.0/16")}})
	come := func(from byte) string {
		t.Helper()
		b := slices.Clone(overIPv4)
		b[proxyHead] = from
		c := dialFrom(t, "127.3.0.1", addr)
		c.Write(append(b, 0))
		answer := make([]byte, 100)
		n, err := c.Read(answer)
		if err != nil {
			t.Fatal(err)
		}
		return string(answer[:n])
	}
	for _, from := range []byte{1, 1, 2, 2, 3} {
		if got := come(from); !strings.HasPrefix(got, "frames from") {
			t.Errorf("%d.0.2.1 gets %q", from, got)
		}
	}
	for _, from := range []byte{1, 2} {
		if got := come(from); !strings.Contains(got, "too many connections") {
			t.Errorf("a third connection of %d.0.2.1 gets %q", from, got)
		}
	}
	if s := d.Stats(); s.Accepted != 5 || s.AddressFull != 2 || s.Conns != 5 || s.Addresses != 3 {
		t.Errorf("%+v", s)
	}
}

// A PROXY header is required from the networks in Config.Proxies, and refused from all others.
func TestProxiesAreKnown(t *testing.T) {
	d, addr := echo(t, Config{Proxies: []netip.Prefix{netip.MustParsePrefix("127.3.0.0/16")}})
	for i, c := range []struct{ from, says, answer string }{
		{"127.0.0.1", string(overIPv4), "not taken from this address"},
		{"127.0.0.1", "PROXY TCP4 192.0.2.1 192.0.2.2 1 2\r\n", "not taken from this address"},
		{"127.3.0.1", "PROXY TCP4 192.0.2.1 192.0.2.2 1\r\n", "malformed"},
		{"127.3.0.1", "GET / HTTP/1.1\r\n\r\n", "must begin with a header"},
		{"127.3.0.1", "\x00\x00\x00\x00", "must begin with a header"},
		{"127.3.0.1", string(header(0x21, 0x12, make([]byte, 12)...)), "malformed"},
		{"127.3.0.1", string(append(slices.Clone(overIPv4), overIPv4...)), "not taken from this address"},
	} {
		conn := dialFrom(t, c.from, addr)
		io.WriteString(conn, c.says)
		if got, err := io.ReadAll(conn); err != nil || !strings.Contains(string(got), c.answer) {
			t.Errorf("%s says %q and gets %q, %v", c.from, c.says, got, err)
		}
		if s := d.Stats(); s.ProxiesRefused != uint64(i+1) {
			t.Errorf("%+v", s)
		}
	}
}

// Stalled TLS handshakes hold a limited share of the memory, and do not delay clients from other addresses.
func TestHalfHandshakes(t *testing.T) {
	server, client := credentials(t)
	d, addr := echo(t, Config{TLS: server, Memory: 4 * handshakeMemory, Handshake: time.Minute})
	var half []net.Conn
	for _, from := range []string{"127.1.0.1", "127.1.0.1", "127.1.0.2"} { // each address may use half of the memory that the others leave
		c := dialFrom(t, from, addr)
		c.Write([]byte("\x16\x03\x01\x3f\x00\x01"))
		half = append(half, c)
	}
	for d.Stats().Unread < 3*handshakeMemory {
		time.Sleep(time.Millisecond)
	}
	greedy := dialFrom(t, "127.1.0.1", addr)
	greedy.Write([]byte("\x16\x03\x01\x3f\x00\x01"))
	if got, err := io.ReadAll(greedy); err != nil || !bytes.Equal(got, []byte{0x15, 3, 1, 0, 2, 2, internalError}) {
		t.Errorf("one more gets %q, %v", got, err)
	}
	half[2].Close()
	for d.Stats().Unread > 2*handshakeMemory {
		time.Sleep(time.Millisecond)
	}
	honest := tls.Client(dialFrom(t, "127.1.0.3", addr), client)
	honest.Write([]byte{0})
	if _, err := honest.Read(make([]byte, 1)); err != nil {
		t.Error("somebody honest:", err)
	}
	if s := d.Stats(); s.Handshakes != 1 || s.UnreadRefused != 1 {
		t.Errorf("%+v", s)
	}
	for _, c := range half {
		c.Close()
	}
}

func TestHandshakesEnd(t *testing.T) { synctest.Test(t, testHandshakesEnd) }

func testHandshakesEnd(t *testing.T) {
	server, client := credentials(t)
	client.InsecureSkipVerify = true // the certificate is not yet valid on synctest's clock
	d, connect := pipeDoor(t, Config{TLS: server, MaxConns: 10, Handshake: time.Second})
	half := connect("\x16\x03\x01\x3f\x00\x01")
	if got, err := io.ReadAll(half); err != nil || len(got) == 0 || got[0] != 0x15 {
		t.Errorf("half a handshake ends with %q, %v", got, err)
	}
	silent := tls.Client(connect(""), client)
	if err := silent.Handshake(); err != nil {
		t.Fatal(err)
	}
	if got, err := io.ReadAll(silent); err != nil || len(got) > 0 {
		t.Errorf("who says nothing inside is told %q, %v", got, err)
	}
	synctest.Wait()
	if s := d.Stats(); s.Silent != 2 || s.Handshakes != 1 {
		t.Errorf("%+v", s)
	}
}

func TestFailedHandshakesAreCounted(t *testing.T) {
	server, _ := credentials(t)
	d, addr := echo(t, Config{TLS: server, Handshake: time.Minute})
	distrustful := tls.Client(dialFrom(t, "127.0.0.1", addr), &tls.Config{ServerName: "localhost"})
	if err := distrustful.Handshake(); err == nil {
		t.Error("an unknown authority is trusted")
	}
	old := tls.Client(dialFrom(t, "127.0.0.1", addr), &tls.Config{ServerName: "localhost", MinVersion: tls.VersionTLS10, MaxVersion: tls.VersionTLS11})
	if err := old.Handshake(); err == nil || !strings.Contains(err.Error(), "protocol version") {
		t.Error("an old version is told", err)
	}
	for d.Stats().HandshakesFailed < 2 {
		time.Sleep(time.Millisecond)
	}
}

// A refused TLS client gets the reason inside TLS, up to the rate limit on such handshakes.
func TestRefusedOverTLS(t *testing.T) {
	server, client := credentials(t)
	now := time.Unix(1000, 0)
	d, addr := echo(t, Config{TLS: server, MaxConns: 1, Now: func() time.Time { return now }})
	first := dialFrom(t, "127.0.0.1", addr)
	first.Write([]byte{0})
	first.Read(make([]byte, 1))
	for i := range courtesy + 1 {
		raw := dialFrom(t, "127.0.0.1", addr)
		c := tls.Client(raw, client)
		_, err := c.Write([]byte{0})
		if i == courtesy {
			if err == nil || !strings.Contains(err.Error(), "internal error") {
				t.Error("one too many:", err)
			}
		} else if err != nil {
			t.Fatal(err)
		} else if got := code(t, c); got != wirepb.Code_SERVER_FULL {
			t.Fatal("told", got)
		}
		raw.Close()
	}
	if s := d.Stats(); s.Full != courtesy+1 || s.Accepted != 1 {
		t.Errorf("%+v", s)
	}
}

func TestTLSOnly(t *testing.T) {
	server, client := credentials(t)
	const page = "https://play.example"
	_, addr := echo(t, Config{TLS: server, TLSOnly: true, Origins: []string{page}})
	plain := dialFrom(t, "127.0.0.1", addr)
	plain.Write([]byte("\x00"))
	if got, err := io.ReadAll(plain); err != nil || !strings.Contains(string(got), "requires TLS") {
		t.Errorf("%q, %v", got, err)
	}
	web := &http.Client{
		Transport:     &http.Transport{DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	r, err := web.Get("http://" + addr + "/a%2Fb/c?d=%0d%0ae")
	if err != nil {
		t.Fatal(err)
	}
	r.Body.Close()
	if to := r.Header.Get("Location"); r.StatusCode != 307 || to != "https://"+addr+"/a%2Fb/c?d=%0d%0ae" {
		t.Error(r.Status, to)
	}
	if r, err = web.Post("http://"+addr+"/login", "", strings.NewReader("secret")); err != nil {
		t.Fatal(err)
	}
	r.Body.Close()
	if r.StatusCode != 400 || r.Header.Get("Location") != "" { // no redirect, or the client would keep sending such requests in clear text first
		t.Error(r.Status)
	}
	for method, status := range map[string]int{"GET": 307, "OPTIONS": 204, "POST": 400} {
		request, _ := http.NewRequest(method, "http://"+addr+"/login", nil)
		request.Header.Set("Origin", page)
		r, err = web.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		r.Body.Close()
		if r.StatusCode != status || r.Header.Get("Access-Control-Allow-Origin") != page {
			t.Errorf("a page's %s gets %s, %v", method, r.Status, r.Header)
		}
	}
	c := tls.Client(dialFrom(t, "127.0.0.1", addr), client)
	c.Write([]byte{0})
	if _, err := c.Read(make([]byte, 1)); err != nil {
		t.Error(err)
	}
}

// Closing must not block on a client that does not read, because the caller may hold locks.
func TestNobodyWaitsForTheDeaf(t *testing.T) {
	server, client := credentials(t)
	client.InsecureSkipVerify = true // the certificate is not yet valid on synctest's clock
	for _, ways := range []string{"close", "half", "while writing"} {
		synctest.Test(t, func(t *testing.T) {
			ours, theirs := net.Pipe()
			b := &below{Conn: theirs}
			s := &secured{Conn: tls.Server(b, server), below: b}
			var reading sync.WaitGroup
			reading.Go(func() { tls.Client(ours, client).Read(make([]byte, 1)) })
			s.Write([]byte("x"))
			reading.Wait()
			began := time.Now()
			var writing sync.WaitGroup
			if ways == "while writing" {
				writing.Go(func() { s.Write([]byte("nobody reads this")) })
				synctest.Wait()
			}
			if ways == "half" {
				s.CloseWrite()
			}
			s.Close()
			writing.Wait()
			if d := time.Since(began); d > 0 {
				t.Errorf("%s took %v", ways, d)
			}
			if _, err := s.Write([]byte("x")); !errors.Is(err, net.ErrClosed) {
				t.Error(err)
			}
			ours.Close()
		})
	}
}

package front

import (
	"context"
	"crypto/tls"
	"net"
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// In fake time each signature takes a quarter of a second, so 20 fit into the handshake timeout, and 60 clients arrive at once.
func TestSignedHandshakesComplete(t *testing.T) {
	t.Run("prompt ClientHello", func(t *testing.T) { storm(t, 0) })
	t.Run("delayed ClientHello", func(t *testing.T) { storm(t, time.Millisecond) })
}

func storm(t *testing.T, delay time.Duration) {
	server, client := credentials(t)
	client.InsecureSkipVerify = true // the certificate is not yet valid on synctest's clock
	synctest.Test(t, func(t *testing.T) {
		const clients = 60
		var signed atomic.Uint64
		slow := &tls.Config{GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
			signed.Add(1)
			time.Sleep(250 * time.Millisecond)
			cfg, err := server.GetConfigForClient(hello)
			cfg = cfg.Clone()
			cfg.SessionTicketsDisabled = true // net.Pipe is unbuffered, so writing a ticket would block
			return cfg, err
		}}
		d, err := New(Config{Listener: &brokenListener{}, MaxConns: 4 * clients, Serve: func(net.Conn, *Visit) {}, TLS: slow})
		if err != nil {
			t.Fatal(err)
		}
		d.cpuSlots.free = 1
		ctx, cancel := context.WithTimeout(t.Context(), d.cfg.Handshake)
		defer cancel()
		var all sync.WaitGroup
		for range clients {
			ours, theirs := net.Pipe()
			visit, _ := d.enter(&net.TCPAddr{})
			all.Go(func() {
				time.Sleep(delay)
				tls.Client(ours, client).Handshake()
			})
			all.Go(func() {
				defer theirs.Close()
				d.shake(ctx, theirs, visit)
			})
		}
		all.Wait()
		if done := d.Stats().Handshakes; done < 15 || 10*done < 9*signed.Load() {
			t.Errorf("%d handshakes were signed and %d completed", signed.Load(), done)
		}
		if d.cpuSlots.free != 1 || len(d.window) != 0 {
			t.Errorf("%d places are free and %d tokens of the window are taken", d.cpuSlots.free, len(d.window))
		}
	})
}

// Handshakes beyond the capacity of Door.window wait instead of exhausting memory, and stalled ones soon stop counting against it.
func TestHandshakeWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, err := New(Config{Listener: &brokenListener{}, MaxConns: 1, Serve: func(net.Conn, *Visit) {}, Memory: 2 * minWindow * handshakeMemory})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), d.cfg.Handshake)
		defer cancel()
		began := time.Now()
		for i := range minWindow + 1 {
			end, ok := d.begin(ctx)
			if want := time.Duration(i/minWindow) * time.Second; !ok || time.Since(began) != want {
				t.Fatalf("handshake %d: started %v after %v, want %v", i, ok, time.Since(began), want)
			}
			defer end()
			d.cpuSlots.give()
		}
	})
}

func TestProxyV1(t *testing.T) {
	for line, want := range map[string]string{
		"PROXY TCP4 192.0.2.1 192.0.2.2 65535 443\r\n":      "192.0.2.1:65535",
		"PROXY TCP6 2001:db8::1 ::1 1 2\r\n":                "[2001:db8::1]:1",
		"PROXY TCP6 ::ffff:192.0.2.1 ::1 1 2\r\n":           "192.0.2.1:1",
		"PROXY UNKNOWN\r\n":                                 netip.AddrPort{}.String(),
		"PROXY UNKNOWN ::1 ::1 1 2\r\n":                     netip.AddrPort{}.String(),
		"PROXY TCP4 192.0.2.1 192.0.2.2 65536 443\r\n":      "",
		"PROXY TCP4 ::1 ::1 1 2\r\n":                        "",
		"PROXY UDP4 192.0.2.1 192.0.2.2 1 2\r\n":            "",
		"PROXY TCP4 192.0.2.1 192.0.2.2 1 2\n":              "",
		"PROXY UNKNOWN " + strings.Repeat("a", 92) + "\r\n": "",
	} {
		in := strings.NewReader(line + "rest")
		got, err := readProxyV1(in)
		if (err != nil) != (want == "") || err == nil && (got.from.String() != want || in.Len() != len("rest")) {
			t.Errorf("%q: %v, %v with %d bytes left; want %q", line, got.from, err, in.Len(), want)
		}
	}
}

func FuzzProxyV1(f *testing.F) {
	f.Add(textHeader + "rest")
	f.Fuzz(func(t *testing.T, text string) {
		in := strings.NewReader(text)
		got, err := readProxyV1(in)
		if read := len(text) - in.Len(); read > maxProxyV1 || err == nil && (read != strings.Index(text, "\r\n")+2 || got.from.IsValid() != got.to.IsValid()) {
			t.Errorf("read %d bytes: %+v, %v", read, got, err)
		}
	})
}

// The native frame protocol has no forwarding header, so such a connection from an HTTP proxy gets the limits of the proxy's address.
func TestFramesFromAnHTTPProxy(t *testing.T) {
	cfg := Config{HTTPProxies: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}}
	cfg.Limits.Conns = 1
	_, addr := echo(t, cfg)
	for _, want := range []string{"frames from", "too many connections"} {
		c := dialFrom(t, "127.0.0.1", addr)
		c.Write([]byte{0})
		answer := make([]byte, 100)
		if n, err := c.Read(answer); err != nil || !strings.Contains(string(answer[:n]), want) {
			t.Errorf("%q, %v; want %q", answer[:n], err, want)
		}
	}
}

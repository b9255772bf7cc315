package httpapi

import (
	"bufio"
	"context"
	"crypto/ed25519"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/gateway/conn/limit"
	"teahouse/gateway/front"
	"teahouse/gateway/session"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire/wirepb"
)

var proxies = []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32"), netip.MustParsePrefix("10.0.0.0/8")}

func TestClientHop(t *testing.T) {
	for _, c := range []struct{ pinned, headers, want string }{
		{"", "", "127.0.0.1  "},
		{"", "X-Forwarded-Proto: https", "127.0.0.1 https "},
		{"", "X-Forwarded-For: 192.0.2.1\nX-Forwarded-Proto: https\nX-Forwarded-Host: a:8", "192.0.2.1 https a:8"},
		{"", "X-Forwarded-For: 6.6.6.6, 192.0.2.1\nX-Forwarded-Proto: https, http", "192.0.2.1 http "},
		{"", "X-Forwarded-For: 6.6.6.6\nX-Forwarded-For: 192.0.2.1:99, 10.0.0.2\nX-Forwarded-Proto: https", "192.0.2.1 https "},
		{"", "X-Forwarded-For: 192.0.2.1, 10.0.0.2\nX-Forwarded-Proto: https, http", "192.0.2.1 https "},
		{"", "X-Forwarded-For: 10.0.0.3, 10.0.0.2", "10.0.0.3  "},
		{"", "X-Forwarded-For: 6.6.6.6, unknown, 10.0.0.2", "10.0.0.2  "},
		{"", "X-Forwarded-For: ::ffff:192.0.2.1,", "192.0.2.1  "},
		{"", "X-Forwarded-For: 2001:db8::1\nForwarded: for=6.6.6.6", "2001:db8::1  "},
		{"", `Forwarded: for="6.6.6.6, For="[2001:db8::1]:4711";proto=https;host="a:8"`, "2001:db8::1 https a:8"},
		{"", "Forwarded: for=6.6.6.6, for=_hidden;proto=https", "127.0.0.1 https "},
		{HeaderForwarded, "X-Forwarded-For: 6.6.6.6\nForwarded: for=192.0.2.1", "192.0.2.1  "},
		{HeaderXForwardedFor, "Forwarded: for=6.6.6.6", "127.0.0.1  "},
	} {
		h := http.Header{}
		for line := range strings.Lines(c.headers) {
			name, value, _ := strings.Cut(strings.TrimSpace(line), ": ")
			h.Add(name, value)
		}
		s := &Server{cfg: Config{ForwardedHeader: c.pinned, Now: time.Now, Logger: slog.New(slog.DiscardHandler)}}
		got := clientHop(s.hops(h), proxies[0].Addr(), proxies)
		if text := fmt.Sprintf("%s %s %s", got.addr, got.proto, got.host); text != c.want {
			t.Errorf("%q with --forwarded-header=%s: %q, want %q", c.headers, c.pinned, text, c.want)
		}
	}
}

// Whatever forwarding headers a client forges, its address is the one that the proxy appends.
func FuzzForgedHops(f *testing.F) {
	f.Add(`for="[::1`)
	f.Add("10.0.0.1,,")
	f.Fuzz(func(t *testing.T, forged string) {
		h := http.Header{"X-Forwarded-For": {forged + ", 192.0.2.1"}, "Forwarded": {forged + ", for=192.0.2.1"}}
		for _, hops := range [][]hop{xForwardedHops(h), forwardedHops(h)} {
			if got := clientHop(hops, proxies[0].Addr(), proxies).addr; got.String() != "192.0.2.1" {
				t.Errorf("the client is %v", got)
			}
		}
	})
}

// behindProxy starts a Server behind a real front.Door that trusts the test as an HTTP proxy. WebSockets stay open until their client
// closes them.
func behindProxy(t *testing.T, limits limit.Limits, edit func(*Config)) (*world, *front.Door, <-chan session.Via) {
	t.Helper()
	_, secret, _ := ed25519.GenerateKey(nil)
	signer, err := token.NewSigner(secret)
	if err != nil {
		t.Fatal(err)
	}
	w, sockets := &world{t: t, nodes: &nodes{signer: signer, ended: map[uint64]bool{}}}, make(chan session.Via, 8)
	cfg := Config{Upstream: w.nodes, Logins: w.nodes, Verifier: signer.Verifier(), Proxies: proxies, Socket: func(c net.Conn, from Visitor, via session.Via) {
		sockets <- via
		io.Copy(io.Discard, c)
		c.Close()
		from.Leave()
	}}
	edit(&cfg)
	if w.api, err = New(cfg); err != nil {
		t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	w.addr = ln.Addr().String()
	frozen := time.Now()
	door, err := front.New(front.Config{
		Listener: ln, MaxConns: 100, Limits: limits, HTTPProxies: cfg.Proxies, TLSOnly: cfg.TLSOnly, Handshake: time.Minute, Logger: cfg.Logger,
		Trust: []netip.Prefix{netip.MustParsePrefix("198.51.100.0/24")}, Now: func() time.Time { return frozen },
		Serve: func(net.Conn, *front.Visit) {}, HTTP: func(c net.Conn, v *front.Visit) { w.api.Serve(c, v) },
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { w.api.Run(ctx) })
	running.Go(func() { door.Run(ctx) })
	t.Cleanup(func() {
		ln.Close()
		cancel()
		running.Wait()
		if s := door.Stats(); s.Conns != 0 || s.Unread != 0 {
			t.Errorf("left behind: %+v", s)
		}
	})
	return w, door, sockets
}

// keepAlive returns a function that sends requests over one connection.
func (w *world) keepAlive() func(head string) said {
	conn, err := net.Dial("tcp", w.addr)
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(func() { conn.Close() })
	conn.SetDeadline(time.Now().Add(time.Minute))
	answers := bufio.NewReader(conn)
	return func(head string) said {
		io.WriteString(conn, head+"\r\nHost: x\r\n\r\n")
		return w.answer("POST", answers)
	}
}

func TestOneProxyConnectionCarriesManyClients(t *testing.T) {
	one := limit.Rate{PerSecond: 1, Burst: 1}
	w, _, _ := behindProxy(t, limit.Limits{Conns: 1, New: one, Logins: one}, func(*Config) {})
	ask := w.keepAlive()
	for _, c := range []struct {
		client, proto string
		status        int
	}{
		{"192.0.2.1", "https", 200}, {"192.0.2.2", "http", 200}, {"198.51.100.1", "https", 200}, {"198.51.100.1", "http", 200},
		{"192.0.2.1", "https", 429}, {"192.0.2.3", "https", 200},
	} {
		got := ask("POST /api/v1/auth/guest HTTP/1.1\r\nX-Forwarded-For: " + c.client + "\r\nX-Forwarded-Proto: " + c.proto)
		if got.status != c.status {
			t.Fatalf("%+v: %d %s", c, got.status, got.body)
		}
		if c.status != 200 {
			continue
		}
		if cookie := got.cookie(t); cookie.Secure != (c.proto == "https") || (cookie.Name == secureCookie) != cookie.Secure {
			t.Errorf("%+v: cookie %s, secure %v", c, cookie.Name, cookie.Secure)
		}
		want := session.Origin(&net.TCPAddr{IP: net.ParseIP(c.client)})
		if strings.HasPrefix(c.client, "198.") {
			want = 0
		}
		if got := w.nodes.last(); got.Origin != want || got.OriginLimited != (want != 0) {
			t.Errorf("%+v: the nodes get %v, want origin %d", c, got, want)
		}
	}
}

func TestSocketsBehindAProxy(t *testing.T) {
	w, _, sockets := behindProxy(t, limit.Limits{Conns: 1}, func(*Config) {})
	open := func(client string) int {
		return w.keepAlive()("GET /ws HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n" +
			"Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Protocol: teahouse.v1\r\nCookie: " + secureCookie + "=token\r\n" +
			"Origin: https://play.example:8443\r\nX-Forwarded-Host: play.example:8443\r\nX-Forwarded-Proto: https\r\nX-Forwarded-For: " + client).status
	}
	if got := open("192.0.2.1"); got != 101 {
		t.Fatal(got)
	}
	if via := <-sockets; via.Token != "token" || via.Client.String() != "192.0.2.1:0" {
		t.Errorf("the session gets %+v", via)
	}
	if same, other := open("192.0.2.1"), open("192.0.2.2"); same != 429 || other != 101 {
		t.Errorf("a second socket of the client: %d; one of another client: %d", same, other)
	}
}

func TestUntrustedForwardingHeaders(t *testing.T) {
	w, _, _ := behindProxy(t, limit.Limits{Logins: limit.Rate{PerSecond: 1, Burst: 1}}, func(c *Config) { c.Proxies = proxies[1:] })
	if w.ask("POST", "/api/v1/auth/guest", "", "X-Forwarded-For", "192.0.2.1", "X-Forwarded-Proto", "https").cookie(t).Secure {
		t.Error("an untrusted peer chose the scheme")
	}
	if got := w.ask("POST", "/api/v1/auth/guest", "", "X-Forwarded-For", "192.0.2.2"); got.status != 429 {
		t.Errorf("an untrusted peer chose its address: %d", got.status)
	}
}

func TestTLSOnlyBehindAProxy(t *testing.T) {
	w, _, _ := behindProxy(t, limit.Limits{}, func(c *Config) { c.TLSOnly = true })
	if live, ready := w.ask("GET", "/livez", "").status, w.ask("GET", "/readyz", "", "X-Forwarded-Proto", "http").status; live != 200 || ready != 200 {
		t.Errorf("health checks in clear text: %d, %d", live, ready)
	}
	if got := w.ask("GET", "/version", "", "X-Forwarded-Proto", "https"); got.status != 200 {
		t.Errorf("over HTTPS: %d", got.status)
	}
	if got := w.ask("GET", "/version", "", "X-Forwarded-Proto", "http"); got.status != 307 || got.header.Get("Location") != "https://"+w.addr+"/version" {
		t.Errorf("in clear text: %d %v", got.status, got.header)
	}
	if got := w.ask("POST", "/api/v1/auth/guest", ""); got.status != 400 || w.nodes.count() != 0 {
		t.Errorf("a login in clear text: %d", got.status)
	}
}

func TestSharedForwardedAddress(t *testing.T) {
	for forwarded, want := range map[[2]string]string{
		{"", ""}: "127.0.0.1",
		{"192.0.2.1, 203.0.113.9", "192.0.2.2, 203.0.113.9"}: "203.0.113.9",
		{"192.0.2.1", "192.0.2.2"}:                           "",
		{"198.51.100.1", "198.51.100.1"}:                     "", // no warning for a trusted address, which is exempt from limits
	} {
		var logged strings.Builder
		w, _, _ := behindProxy(t, limit.Limits{}, func(c *Config) { c.Logger = slog.New(slog.NewTextHandler(&logged, nil)) })
		ask := w.keepAlive()
		for i := range 45 {
			ask("GET /readyz HTTP/1.1")
			ask("POST /api/v1/auth/guest HTTP/1.1\r\nX-Forwarded-For: " + forwarded[i%2])
		}
		if log := logged.String(); strings.Count(log, "share one forwarded address") != min(len(want), 1) || !strings.Contains(log, want) {
			t.Errorf("%q: %s", forwarded, log)
		}
	}
}

func TestIdleTimeout(t *testing.T) {
	for set, want := range map[time.Duration]time.Duration{0: 15 * time.Second, 620 * time.Second: 620 * time.Second} {
		if w, _, _ := behindProxy(t, limit.Limits{}, func(c *Config) { c.IdleTimeout = set }); w.api.http.IdleTimeout != want {
			t.Errorf("%v gives %v", set, w.api.http.IdleTimeout)
		}
	}
}

func TestLongHeadersTakeMemory(t *testing.T) {
	w, door, _ := behindProxy(t, limit.Limits{}, func(*Config) {})
	ask := w.keepAlive()
	for _, c := range []struct{ bytes, held int }{{10 << 10, connRoom}, {10 << 10, connRoom}, {30 << 10, connRoom + longHeaderRoom}} {
		if got := ask("GET /livez HTTP/1.1\r\nCookie: sso=" + strings.Repeat("a", c.bytes)); got.status != 200 || door.Stats().Unread != c.held {
			t.Errorf("%+v: %d, %d bytes are held", c, got.status, door.Stats().Unread)
		}
	}
}

func TestProxyCredentialsAreIgnored(t *testing.T) {
	w := newWorld(t, nil)
	cookie := "sso=" + strings.Repeat("a", 24<<10) + `; odd={"a": 1}; ` + w.login()
	for _, theirs := range []string{"Basic YTpi", "Bearer eyJhbGciOiJSUzI1NiJ9.e30.c2ln", "Negotiate YII", "Bearer"} {
		if got := w.ask("POST", "/api/v1/auth/resume", "", "Cookie", cookie, "Authorization", theirs); got.status != 200 {
			t.Errorf("a resume with %q: %d %s", theirs, got.status, got.body)
		}
		if got := w.ask("POST", "/api/v1/auth/resume", "", "Sec-Fetch-Site", "same-origin", "Authorization", theirs).problem(t).Code; got != "NOT_LOGGED_IN" {
			t.Errorf("a first visit with %q: %s", theirs, got)
		}
		w.nodes.answer(refusedByNodes)
		if w.ask("POST", "/api/v1/auth/register", "", "Authorization", theirs); w.nodes.last().Method != "auth.register" {
			t.Errorf("a registration with %q does not reach the nodes", theirs)
		}
		if w.ask("POST", "/api/v1/auth/register", "", "Authorization", theirs, "Cookie", cookie); w.nodes.last().Player != player {
			t.Errorf("a guest that registers with %q loses its player", theirs)
		}
		w.nodes.answer(nil)
	}
}

var refusedByNodes = &linkpb.Response{Code: wirepb.Code_BUSY}

func TestChunkedBodies(t *testing.T) {
	w := newWorld(t, nil)
	const hidden = "POST /api/v1/auth/guest HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n"
	for name, status := range map[string]int{"Ann": 200, strings.Repeat("a", maxBody): 413} {
		conn, err := net.Dial("tcp", w.addr)
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		fmt.Fprintf(conn, "POST /api/v1/auth/guest HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n"+
			"9\r\n{\"name\":\"\r\n%x\r\n%s\"}\r\n0\r\n\r\n%s", len(name)+2, name, hidden)
		answers := bufio.NewReader(conn)
		if got := w.answer("POST", answers); got.status != status || status == 200 && !strings.Contains(got.body, name) {
			t.Errorf("a name of %d bytes: %d %s", len(name), got.status, got.body)
		}
		if rest, _ := io.ReadAll(answers); len(rest) > 0 {
			t.Errorf("a request behind a chunked body is answered: %.100s", rest)
		}
	}
}

func TestOriginRejectionsExplain(t *testing.T) {
	w := newWorld(t, nil)
	const page = "https://play.example:8443"
	for _, got := range []said{
		w.ask("POST", "/api/v1/auth/guest", "", "Origin", page), w.ask("OPTIONS", "/api/v1/auth/guest", "", "Origin", page),
		w.ask("GET", "/ws", "", "Origin", page), w.ask("GET", "/ws?origin="+page, ""),
	} {
		for _, want := range []string{page, w.addr, "--origin", "Host"} {
			if got.status != 403 || !strings.Contains(got.problem(t).Detail, want) {
				t.Errorf("%d %s lacks %q", got.status, got.body, want)
			}
		}
	}
	if log := w.log.String(); strings.Count(log, "level=WARN") != 1 || !strings.Contains(log, "--origin") || !strings.Contains(log, page) {
		t.Errorf("want one warning with the fix: %s", log)
	}
}

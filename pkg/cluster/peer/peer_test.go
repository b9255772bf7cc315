package peer

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/pkg/cluster/versions"
)

var speak = Protocol{Name: "talk", Versions: versions.Range{Min: 2, Max: 4}}

func authority(t *testing.T, cluster string) *Authority {
	t.Helper()
	a, err := NewAuthority(cluster)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// as makes the configuration of one process.
func as(t *testing.T, a *Authority, role, name string) Config {
	t.Helper()
	b, err := a.Issue(role, name, Life)
	if err != nil {
		t.Fatal(err)
	}
	creds, err := b.Credentials()
	if err != nil {
		t.Fatal(err)
	}
	return Config{Credentials: creds}
}

func transport(t *testing.T, cfg Config) *Transport {
	t.Helper()
	tr, err := New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return tr
}

// serve runs a Port that answers each peer with one byte, until the test ends.
func serve(t *testing.T, tr *Transport, protocols ...Protocol) *Port {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	port := tr.Port(ln)
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- port.Run(ctx) }()
	for _, p := range protocols {
		l := port.Listen(p)
		go func() {
			for {
				c, err := l.Accept()
				if err != nil {
					return
				}
				io.WriteString(c, p.Name[:1])
				io.Copy(io.Discard, c)
				c.Close()
			}
		}()
	}
	t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	return port
}

func TestHandshake(t *testing.T) {
	ours, theirs := authority(t, "ours"), authority(t, "theirs")
	namesake := authority(t, "ours") // a different CA with the same cluster id
	for _, test := range []struct {
		name   string
		dialer Config
		change func(acceptor *Config, p *Protocol, want *Target)
		want   error
		says   []string // parts of the dialer's error
	}{
		{name: "a gateway and a node", dialer: as(t, ours, RoleGateway, "g")},
		{name: "as wanted", dialer: as(t, ours, RoleNode, "n1"), change: func(_ *Config, _ *Protocol, want *Target) {
			*want = Target{RoleNode, "n2", "n2-disk"}
		}},
		{name: "an older dialer", dialer: as(t, ours, RoleGateway, "g"), change: func(_ *Config, p *Protocol, _ *Target) { p.Versions = versions.Range{Min: 1, Max: 3} }},
		{name: "another cluster", dialer: as(t, theirs, RoleNode, "n1"), want: ErrStranger, says: []string{"teahouse://ours/node/n2", "cluster theirs"}},
		{name: "a forged authority", dialer: as(t, namesake, RoleNode, "n1"), want: ErrStranger, says: []string{"teahouse://ours/node/n2"}},
		{name: "another name", dialer: as(t, ours, RoleNode, "n1"), change: func(_ *Config, _ *Protocol, want *Target) { want.Name = "n3" },
			want: ErrRefused, says: []string{"n2-disk", "not n3"}},
		{name: "another role", dialer: as(t, ours, RoleNode, "n1"), change: func(_ *Config, _ *Protocol, want *Target) { want.Role = RoleRegistry },
			want: ErrRefused, says: []string{"node/n2", "expected registry"}},
		{name: "another disk", dialer: as(t, ours, RoleNode, "n1"), change: func(_ *Config, _ *Protocol, want *Target) { want.Server = "n2-old" },
			want: ErrRefused, says: []string{"n2-disk", "not n2-old"}},
		{name: "itself", dialer: as(t, ours, RoleNode, "n2"), want: ErrRefused, says: []string{"same name"}},
		{name: "no version in common", dialer: as(t, ours, RoleNode, "n1"), change: func(_ *Config, p *Protocol, _ *Target) { p.Versions = versions.Range{Min: 5, Max: 6} },
			want: ErrRefused, says: []string{"2 to 4", "5 to 6", "talk"}},
		{name: "another protocol", dialer: as(t, ours, RoleNode, "n1"), change: func(_ *Config, p *Protocol, _ *Target) { p.Name = "sing" },
			want: ErrRefused, says: []string{"sing"}},
		{name: "not admitted", dialer: as(t, ours, RoleNode, "n1"), change: func(a *Config, _ *Protocol, _ *Target) {
			a.Admit = func(p Peer) error { return errors.New("no place for " + p.Name) }
		}, want: ErrRefused, says: []string{"no place for n1"}},
		{name: "an old folder", dialer: as(t, ours, RoleNode, "n1"), change: func(a *Config, _ *Protocol, _ *Target) {
			a.Admit = func(Peer) error { return ErrOutdated }
		}, want: ErrOutdated},
	} {
		t.Run(test.name, func(t *testing.T) {
			p, want := speak, Target{}
			cfg := as(t, ours, RoleNode, "n2")
			cfg.Server, cfg.Boot = "n2-disk", 7
			if test.change != nil {
				test.change(&cfg, &p, &want)
			}
			port := serve(t, transport(t, cfg), speak)
			c, err := transport(t, test.dialer).Dial(t.Context(), p, port.Addr().String(), want)
			if !errors.Is(err, test.want) {
				t.Fatalf("error %v, want %v", err, test.want)
			}
			for _, part := range test.says {
				if !strings.Contains(err.Error(), part) {
					t.Errorf("%q does not say %q", err, part)
				}
			}
			if err != nil {
				return
			}
			defer c.Close()
			if got, err := io.ReadAll(io.LimitReader(c, 1)); err != nil || string(got) != "t" {
				t.Errorf("read %q, %v", got, err)
			}
			if c.Peer.Identity != (Identity{"ours", RoleNode, "n2"}) || c.Peer.Server != "n2-disk" || c.Peer.Boot != 7 || c.Peer.Version != min(p.Versions.Max, 4) {
				t.Errorf("the peer is %+v", c.Peer)
			}
		})
	}
}

// A node that claims another node's Raft server id is refused.
func TestServerOfAnother(t *testing.T) {
	a := authority(t, "ours")
	port := serve(t, transport(t, as(t, a, RoleNode, "n2")), speak)
	for server, ok := range map[string]bool{"n1-0f": true, "": true, "n2-0f": false, "n1": false, "n1-": false, "n1-x-0f": false} {
		cfg := as(t, a, RoleNode, "n1")
		cfg.Server = server
		c, err := transport(t, cfg).Dial(t.Context(), speak, port.Addr().String(), Target{})
		if (err == nil) != ok {
			t.Errorf("server %q: %v", server, err)
		}
		if err == nil {
			c.Close()
		}
	}
}

func TestExpired(t *testing.T) {
	a := authority(t, "ours")
	b, err := a.Issue(RoleNode, "n1", -time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := b.Credentials(); err == nil || !strings.Contains(err.Error(), "expired") {
		t.Errorf("an expired certificate is taken: %v", err)
	}
}

// A connection without certificates works only if neither side uses them.
func TestWithoutCertificates(t *testing.T) {
	plain := func(cluster, name string) Config { return Config{Claim: Identity{cluster, RoleNode, name}} }
	port := serve(t, transport(t, plain("ours", "n2")), speak)
	c, err := transport(t, plain("ours", "n1")).Dial(t.Context(), speak, port.Addr().String(), Target{Name: "n2"})
	if err != nil {
		t.Fatal(err)
	}
	c.Close()
	if _, err := transport(t, plain("theirs", "n1")).Dial(t.Context(), speak, port.Addr().String(), Target{}); !errors.Is(err, ErrRefused) {
		t.Errorf("another cluster: %v", err)
	}
	a := authority(t, "ours")
	if _, err := transport(t, as(t, a, RoleNode, "n1")).Dial(t.Context(), speak, port.Addr().String(), Target{}); err == nil {
		t.Error("a process with a certificate talks to one without")
	}
	proven := serve(t, transport(t, as(t, a, RoleNode, "n2")), speak)
	if _, err := transport(t, plain("ours", "n1")).Dial(t.Context(), speak, proven.Addr().String(), Target{}); err == nil {
		t.Error("a process without a certificate is heard")
	}
}

// Dial's error keeps its cause, so that callers can distinguish a dead process from a slow one.
func TestNobodyThere(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ln.Close()
	_, err = transport(t, as(t, authority(t, "ours"), RoleNode, "n1")).Dial(t.Context(), speak, ln.Addr().String(), Target{})
	if !errors.Is(err, syscall.ECONNREFUSED) {
		t.Error(err)
	}
}

// Peers can still connect while the port is full of idle unauthenticated connections.
func TestSilentStrangers(t *testing.T) {
	a := authority(t, "ours")
	port := serve(t, transport(t, as(t, a, RoleNode, "n2")), speak)
	first, err := transport(t, as(t, a, RoleNode, "n0")).Dial(t.Context(), speak, port.Addr().String(), Target{})
	if err != nil {
		t.Fatal(err)
	}
	defer first.Close()
	for range 2 * maxUnproven {
		nc, err := net.Dial("tcp", port.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer nc.Close()
	}
	for _, name := range []string{"n1", "n3", "n4"} {
		c, err := transport(t, as(t, a, RoleNode, name)).Dial(t.Context(), speak, port.Addr().String(), Target{Name: "n2"})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		c.Close()
	}
	for port.Stats().Accepted != 4 { // Dial may return before the port has counted the connection
		runtime.Gosched()
	}
	if s := port.Stats(); s.Crowded < maxUnproven || s.Refused != 0 {
		t.Errorf("%+v", s)
	}
}

// Revoking a certificate closes its connections and refuses new ones, in both directions. Another certificate of that process still works.
func TestRevoked(t *testing.T) {
	a := authority(t, "ours")
	acceptor := transport(t, as(t, a, RoleNode, "n2"))
	port := serve(t, acceptor, speak)
	stolen, renewed := transport(t, as(t, a, RoleNode, "n1")), transport(t, as(t, a, RoleNode, "n1"))
	dial := func(tr *Transport) (*Conn, error) { return tr.Dial(t.Context(), speak, port.Addr().String(), Target{}) }
	c, err := dial(stolen)
	if err != nil {
		t.Fatal(err)
	}
	good, err := dial(renewed)
	if err != nil {
		t.Fatal(err)
	}
	defer good.Close()
	serial := stolen.cfg.Credentials.current().cert.Leaf.SerialNumber.Text(16)
	s, err := stolen.cfg.Credentials.Sign("test", nil)
	if err != nil {
		t.Fatal(err)
	}
	acceptor.Revoke([]string{serial})
	if _, err := io.ReadAll(c); err != nil { // returns once the peer has closed the connection
		t.Error(err)
	}
	if _, err := dial(stolen); !errors.Is(err, ErrRefused) || !strings.Contains(err.Error(), "revoked") {
		t.Errorf("a new connection: %v", err)
	}
	if _, err := acceptor.cfg.Credentials.Check("test", nil, s); !errors.Is(err, ErrStranger) {
		t.Errorf("a signature: %v", err)
	}
	if again, err := dial(renewed); err != nil {
		t.Error(err)
	} else {
		again.Close()
	}
	renewed.Revoke([]string{acceptor.cfg.Credentials.current().cert.Leaf.SerialNumber.Text(16)})
	if _, err := dial(renewed); !errors.Is(err, ErrStranger) {
		t.Errorf("the dialer believes a revoked acceptor: %v", err)
	}
	acceptor.Revoke(nil)
	// All connections are closed by now, but the acceptor forgets each one only after it has read the EOF.
	kept := func() int {
		acceptor.live.mu.Lock()
		defer acceptor.live.mu.Unlock()
		return len(acceptor.live.conns)
	}
	for deadline := time.Now().Add(time.Minute); kept() > 0; runtime.Gosched() {
		if time.Now().After(deadline) {
			t.Fatalf("%d connections are kept in sight", kept())
		}
	}
}

// FuzzHandshake checks that arbitrary bytes from an unauthenticated client neither pass the handshake nor cause a panic.
func FuzzHandshake(f *testing.F) {
	a, err := NewAuthority("ours")
	if err != nil {
		f.Fatal(err)
	}
	b, err := a.Issue(RoleNode, "n2", Life)
	if err != nil {
		f.Fatal(err)
	}
	creds, err := b.Credentials()
	if err != nil {
		f.Fatal(err)
	}
	proven, err := New(Config{Credentials: creds})
	if err != nil {
		f.Fatal(err)
	}
	f.Add([]byte("GET / HTTP/1.1\r\n\r\n"))
	f.Add([]byte{0, 6, 10, 4, 't', 'a', 'l', 'k'})
	f.Add([]byte{22, 3, 1, 0, 5, 1, 0, 0, 1, 3})
	f.Fuzz(func(t *testing.T, said []byte) {
		if _, _, err := proven.secure(t.Context(), script{in: bytes.NewReader(said)}, tls.Server); err == nil {
			t.Error("a stranger got through")
		}
		// After TLS, an authenticated peer can send an arbitrary Hello. That must not let it assume another identity.
		who := Peer{Identity: Identity{"ours", RoleNode, "n1"}}
		c, err := proven.answer(script{in: bytes.NewReader(said)}, who, func(name string) (Protocol, bool) { return speak, name == speak.Name })
		if err == nil && (c.Peer.Identity != who.Identity || c.Peer.Server != "" && !OwnsServer("n1", c.Peer.Server)) {
			t.Errorf("a peer became %+v", c.Peer)
		}
	})
}

// script is a connection that returns fixed bytes and discards writes.
type script struct {
	net.Conn
	in *bytes.Reader
}

func (s script) Read(p []byte) (int, error)  { return s.in.Read(p) }
func (s script) Write(p []byte) (int, error) { return len(p), nil }
func (s script) Close() error                { return nil }
func (s script) RemoteAddr() net.Addr        { return &net.TCPAddr{} }

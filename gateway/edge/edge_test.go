package edge

import (
	"context"
	"crypto/ed25519"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"go.uber.org/goleak"
	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/limit"
	"teahouse/gateway/front/certs"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/process/status"
	"teahouse/pkg/wire/wirepb"
	"teahouse/registry"
)

func TestMain(m *testing.M) {
	if file := os.Getenv(recording); file != "" {
		if err := record(file); err != nil {
			panic(err)
		}
		os.Exit(0)
	}
	goleak.VerifyTestMain(m)
}

var (
	table = game.MakeTableID(1, 1)
)

// fakeNode is a node that leads every group. It has one table, at which each move produces one event.
type fakeNode struct {
	t      *testing.T
	name   string
	addr   string
	term   uint64
	signer *token.Signer
	stop   context.CancelFunc
	done   chan struct{}
	gone   chan *linkpb.SessionClosed

	mu     sync.Mutex // needed because several gateways may call the node concurrently
	whole  bool       // the node is the only member, and each guest login gets a different player id
	epoch  uint64
	events []string // the table's events so far
	seat   *linkpb.Push
}

func startNode(t *testing.T, name string, term uint64, signer *token.Signer) *fakeNode {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	n := &fakeNode{
		t: t, name: name, addr: ln.Addr().String(), term: term, signer: signer, stop: cancel,
		done: make(chan struct{}), gone: make(chan *linkpb.SessionClosed, 16), epoch: term * 100,
	}
	cfg := link.Config{Transport: peertest.Transport(t, peer.RoleNode, name), DeadAfter: 5 * time.Second}
	go func() {
		defer close(n.done)
		peertest.Serve(ctx, cfg.Transport, ln, func(ctx context.Context, port *peer.Port) error {
			return link.Serve(ctx, port, cfg, link.Handler{
				Up: func(c *link.Conn) {
					for group := range uint32(2) {
						c.SendAnnounce(&linkpb.Announce{Group: group, Term: term})
					}
					if n.isWhole() {
						c.SendMembers(&linkpb.Members{Number: 1, Shards: 1, Members: []*linkpb.Member{{Name: name, Weight: 1}}})
					}
				},
				Request:       n.request,
				SessionClosed: func(_ *link.Conn, m *linkpb.SessionClosed) { n.gone <- m },
			})
		})
	}()
	t.Cleanup(n.kill)
	return n
}

func (n *fakeNode) isWhole() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.whole
}

func (n *fakeNode) kill() {
	n.stop()
	<-n.done
}

func (n *fakeNode) request(c *link.Conn, r *linkpb.Request) {
	n.mu.Lock()
	defer n.mu.Unlock()
	var reply proto.Message
	var missed []uint64
	switch r.Method {
	case "auth.guest", "auth.resume":
		n.epoch++
		player := uint64(42)
		if n.whole {
			player = n.epoch
		}
		text, err := n.signer.For("test").Sign(token.Claims{Player: player}, time.Now())
		if err != nil {
			n.t.Error(err)
		}
		reply = &wirepb.LoginReply{Player: player, Epoch: n.epoch, Token: text}
	case link.MethodNodes:
		if c.Peer().Role != peer.RoleAdmin {
			n.t.Errorf("%s asks for what is the operator's", c.Peer())
		}
		if !strings.HasPrefix(r.Asker, "127.0.0.1:") {
			n.t.Errorf("%q stands behind it", r.Asker)
		}
		reply = &linkpb.NodesReply{Members: &linkpb.Members{Members: []*linkpb.Member{{Name: n.name}}}}
	case "table.attach":
		m := &wirepb.AttachRequest{}
		if err := proto.Unmarshal(r.Payload, m); err != nil {
			n.t.Error(err)
		}
		n.seat = &linkpb.Push{Session: r.Session, Epoch: r.Epoch, Kind: wirepb.Push_EVENT, Table: r.Table}
		reply = &wirepb.AttachReply{NextNumber: uint64(len(n.events)) + 1}
		for i := m.LastEvent; i < uint64(len(n.events)); i++ {
			missed = append(missed, i+1)
		}
	case "table.move":
		m := &wirepb.MoveRequest{}
		if err := proto.Unmarshal(r.Payload, m); err != nil {
			n.t.Error(err)
		}
		if m.Number == uint64(len(n.events))+1 {
			n.events = append(n.events, string(m.Move))
			missed = []uint64{m.Number}
		}
		reply = &wirepb.MoveReply{NextNumber: m.Number + 1}
	}
	payload, err := proto.Marshal(reply)
	if err != nil {
		n.t.Error(err)
	}
	c.Respond(r.Id, &linkpb.Response{Payload: payload})
	for _, number := range missed {
		event := &wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: []byte(n.events[number-1])}}
		p := proto.CloneOf(n.seat)
		if p.Payload, err = proto.Marshal(event); err != nil {
			n.t.Error(err)
		}
		p.Number = number
		c.SendPush(p)
	}
}

// fakeRegistry is a registry in memory.
type fakeRegistry struct {
	registered chan registry.Instance
	left       chan string
	away       error // error that deregistering returns

	mu      sync.Mutex
	current registry.Snapshot
	changed chan struct{} // closed and replaced by show
}

func newFakeRegistry() *fakeRegistry {
	return &fakeRegistry{registered: make(chan registry.Instance, 1), left: make(chan string, 1), changed: make(chan struct{})}
}

func (b *fakeRegistry) show(nodes ...*fakeNode) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.current = registry.Snapshot{}
	for _, n := range nodes {
		b.current.Instances = append(b.current.Instances, registry.Instance{
			ID: n.name, Name: n.name, Role: registry.RoleNode, LinkAddr: n.addr,
		})
	}
	close(b.changed)
	b.changed = make(chan struct{})
}

func (b *fakeRegistry) Watch(ctx context.Context, _ string) (<-chan registry.Snapshot, error) {
	out := make(chan registry.Snapshot)
	go func() {
		defer close(out)
		for {
			b.mu.Lock()
			s, changed := b.current, b.changed
			b.mu.Unlock()
			select {
			case out <- s:
			case <-ctx.Done():
				return
			}
			select {
			case <-changed:
			case <-ctx.Done():
				return
			}
		}
	}()
	return out, nil
}

func (b *fakeRegistry) Register(_ context.Context, i registry.Instance) (registry.Registration, error) {
	select {
	case b.registered <- i:
	default: // drop a repeated registration, which only updates the gateway's metadata
	}
	return registration{b, i.ID}, i.Validate()
}

func (b *fakeRegistry) Close() error { return nil }

type registration struct {
	b  *fakeRegistry
	id string
}

func (r registration) Close(context.Context) error {
	r.b.left <- r.id
	return r.b.away
}

func receive[T any](t *testing.T, from <-chan T) T {
	t.Helper()
	select {
	case v := <-from:
		return v
	case <-time.After(time.Minute):
		t.Fatal("nothing came")
		panic("unreachable")
	}
}

func newSigner(t testing.TB) *token.Signer {
	t.Helper()
	_, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	signer, err := token.NewSigner(key)
	if err != nil {
		t.Fatal(err)
	}
	return signer
}

// A real gateway runs from start to shutdown: a move survives the leader's death without a reconnect, and the client is notified of the
// shutdown.
func TestAGatewayFromBirthToFarewell(t *testing.T) {
	signer := newSigner(t)
	reg := newFakeRegistry()
	a := startNode(t, "node-a", 1, signer)
	reg.show(a)
	ready := make(chan map[string]string, 1)
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() {
		ended <- Run(ctx, Config{
			Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Listen: "127.0.0.1:0", ReusePort: true, Registry: reg, Verifier: signer.Verifier(),
			Drain: time.Second, Status: status.Config{Listen: "127.0.0.1:0"}, Ready: func(a map[string]string) { ready <- a },
		})
	}()
	defer cancel()
	addresses := receive(t, ready)
	addr := addresses["client"]
	if i := receive(t, reg.registered); i.Role != registry.RoleGateway || i.Meta["clients"] != addr {
		t.Fatalf("registered as %v", i)
	}

	patience, enough := context.WithTimeout(context.Background(), time.Minute)
	defer enough()
	if s := askStatus(t, addresses["status"]); s.Gateway != "gateway-1" || s.Process.Goroutines == 0 || s.Clients.Sessions != 0 {
		t.Errorf("the status is %+v", s)
	}

	byes := make(chan wirepb.Code, 4)
	c, err := client.Dial(patience, client.Config{Addr: addr, Hooks: client.Hooks{Received: func(e *wirepb.Envelope) {
		if e.GetBye() != nil {
			byes <- e.GetBye().Code
		}
	}}})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	tab, err := c.Attach(patience, table)
	if err != nil {
		t.Fatal(err)
	}
	play := func(move string, number uint64) {
		t.Helper()
		if n, err := tab.Move(patience, number, []byte(move)); err != nil || n != number {
			t.Fatalf("move %d: %v", n, err)
		}
		if e, err := tab.Receive(patience); err != nil || e.Number != number || string(e.Event.GetGame()) != move {
			t.Fatalf("received %v %v", e, err)
		}
	}
	play("one", 1)
	play("two", 2)

	// The leader died before it could push "three"; another node has it in its log.
	events := append(a.events, "three")
	a.kill()
	b := startNode(t, "node-b", 2, signer)
	b.events = events
	reg.show(b)
	if e, err := tab.Receive(patience); err != nil || e.Number != 3 {
		t.Fatalf("received %v %v", e, err)
	}
	if n, err := tab.Move(patience, 3, []byte("three")); err != nil || n != 3 {
		t.Fatalf("a repeated move %d: %v", n, err)
	}
	play("four", 4)
	if s := c.Stats(); s.Disconnects != 0 {
		t.Fatalf("the client noticed: %+v", s)
	}

	peers := askStatus(t, addresses["status"]).Peers
	if !slices.ContainsFunc(peers, func(p link.Contact) bool { return p.Name == "node-b" && p.Linked && p.SinceMS >= 0 }) {
		t.Errorf("the status shows the nodes %+v", peers)
	}

	other, err := client.Dial(patience, client.Config{Addr: addr, Token: c.Token()})
	if err != nil {
		t.Fatal(err)
	}
	if code := receive(t, byes); code != wirepb.Code_SUPERSEDED {
		t.Fatalf("the older session was told %v", code)
	}
	if m := receive(t, b.gone); m.Table != uint64(table) || m.Player != 42 {
		t.Fatalf("the table was told %v", m)
	}
	cancel()
	if err := receive(t, ended); err != nil {
		t.Fatal(err)
	}
	other.Close()
	if id := receive(t, reg.left); id != "gateway-1" {
		t.Fatalf("%s left the registry", id)
	}
}

func TestConfigIsChecked(t *testing.T) {
	signer := newSigner(t)
	reg := newFakeRegistry()
	good := Config{Listen: "127.0.0.1:0", Transport: peertest.Transport(t, peer.RoleGateway, "g"), Registry: reg, Verifier: signer.Verifier()}
	for name, change := range map[string]func(*Config){
		"no registry":       func(c *Config) { c.Registry = nil },
		"no verifier":       func(c *Config) { c.Verifier = nil },
		"no transport":      func(c *Config) { c.Transport = nil },
		"a node's":          func(c *Config) { c.Transport = peertest.Transport(t, peer.RoleNode, "n") },
		"small outbound":    func(c *Config) { c.MaxOutbound = 1 },
		"bad bound":         func(c *Config) { c.MaxConns = -1 },
		"bad time":          func(c *Config) { c.CallTimeout = -1 },
		"only TLS":          func(c *Config) { c.TLSOnly = true },
		"long drain":        func(c *Config) { c.Drain = 2 * time.Hour },
		"admin without":     func(c *Config) { c.Admin.Listen = "127.0.0.1:0" },
		"a gateway's admin": func(c *Config) { c.Admin = Admin{Listen: "127.0.0.1:0", Transport: c.Transport} },
		"bad admin": func(c *Config) {
			c.Admin = Admin{Listen: "nowhere", Transport: peertest.Transport(t, peer.RoleAdmin, "o")}
		},
		"bad address": func(c *Config) { c.Listen = "nowhere" },
	} {
		cfg := good
		change(&cfg)
		if _, err := New(t.Context(), cfg); err == nil {
			t.Errorf("%s is accepted", name)
		}
	}
	e, err := New(t.Context(), good)
	if err != nil {
		t.Fatal(err)
	}
	e.ln.Close()
}

// Changed limits reach the running gateway. A newer change replaces one that has not been read yet.
func TestAdjust(t *testing.T) {
	var running Flags
	running.Add(pflag.NewFlagSet("", pflag.ContinueOnError))
	for _, args := range [][]string{
		{"--address-conns", "3"},
		{"--trust", "10.0.0.0/8", "--trust", "192.0.2.1", "--address-new", "5:6", "--client-calls", "7:8"},
	} {
		now := pflag.NewFlagSet("", pflag.ContinueOnError)
		new(Flags).Add(now)
		if err := now.Parse(args); err != nil {
			t.Fatal(err)
		}
		if live, err := running.Adjust(now); err != nil || !slices.Contains(live, "trust") || slices.Contains(live, "listen") {
			t.Fatalf("it follows %q, %v", live, err)
		}
	}
	got := receive(t, running.cfg.Adjusted)
	if len(got.Trust) != 2 || got.Trust[0].String() != "10.0.0.0/8" || got.Addresses != (limit.Limits{New: limit.Rate{PerSecond: 5, Burst: 6}}) || got.Calls != (limit.Rate{PerSecond: 7, Burst: 8}) {
		t.Errorf("it brings %+v", got)
	}
}

func TestFlags(t *testing.T) {
	dir := t.TempDir()
	if err := token.GenerateKeyFiles(dir); err != nil {
		t.Fatal(err)
	}
	authority, err := peer.NewAuthority("test")
	if err != nil {
		t.Fatal(err)
	}
	bundle, err := authority.Issue(peer.RoleGateway, "gateway-1", peer.Life)
	if err != nil {
		t.Fatal(err)
	}
	certs, open := filepath.Join(dir, "certs"), filepath.Join(dir, "open")
	if err := errors.Join(bundle.Write(certs), bundle.Write(open), os.Chmod(filepath.Join(open, "tls.key"), 0o644)); err != nil {
		t.Fatal(err)
	}
	public := filepath.Join(dir, token.PublicFile)
	parse := func(args ...string) (Config, io.Closer, error) {
		t.Helper()
		var flags Flags
		fs := pflag.NewFlagSet("", pflag.ContinueOnError)
		flags.Add(fs)
		if err := fs.Parse(append([]string{"--registry", "r:1"}, args...)); err != nil {
			t.Fatal(err)
		}
		return flags.Config(slog.New(slog.DiscardHandler))
	}
	cfg, closer, err := parse("--listen", "127.0.0.1:7777", "--certs", certs, "--token-public-file", public)
	if err != nil {
		t.Fatal(err)
	}
	defer closer.Close()
	limits := []string{"--trust", "10.1.2.3/8", "--trust", "192.0.2.1", "--address-new", "5:6", "--client-calls", "7:8", "--login-timeout", "3s", "--max-unread", "9",
		"--certs", certs, "--token-public-file", public}
	if c, r, err := parse(limits...); err != nil {
		t.Error(err)
	} else if r.Close(); len(c.Trust) != 2 || c.Trust[0].String() != "10.0.0.0/8" || c.Trust[1].String() != "192.0.2.1/32" ||
		c.Addresses.New != (limit.Rate{PerSecond: 5, Burst: 6}) || c.Calls != (limit.Rate{PerSecond: 7, Burst: 8}) || c.Limits.Login != 3*time.Second || c.MaxUnread != 9 {
		t.Errorf("the limits are %+v", c)
	}
	for text, want := range map[string]time.Duration{"0": -1, "3s": 3 * time.Second} {
		if c, r, err := parse("--certs", certs, "--token-public-file", public, "--drain", text); err != nil || c.Drain != want {
			t.Errorf("--drain %s is %v, %v", text, c.Drain, err)
		} else {
			r.Close()
		}
	}
	if _, _, err := parse("--certs", certs, "--token-public-file", public, "--drain", "-1s"); err == nil {
		t.Error("--drain -1s is taken")
	}
	if cfg.Drain != 10*time.Second || cfg.Listen != "127.0.0.1:7777" || cfg.Transport.Self().Name != "gateway-1" || cfg.Verifier == nil || cfg.Registry == nil {
		t.Fatalf("%+v", cfg.Listen)
	}
	for _, c := range []struct {
		certs, public, registry string
		says                    string
	}{
		{"", public, "r:1", "--certs is missing"},
		{certs, "", "r:1", "--token-public-file is missing"},
		{filepath.Join(dir, "none"), public, "r:1", "keygen"},
		{certs, filepath.Join(dir, "none"), "r:1", "keygen"},
		{open, public, "r:1", "chmod 600"},
		{certs, filepath.Join(dir, token.SecretFile), "r:1", "expected only PEM blocks"},
		{certs, public, "teahouse://r:1", "--registry-token-file"},
		{certs, public, "nowhere", "want host:port"},
		{certs, public, "r:port", "want host:port"},
		{certs, public, "ftp://r:1", "http, https or unix"},
	} {
		_, closer, err := parse("--certs", c.certs, "--token-public-file", c.public, "--registry", c.registry)
		if err == nil {
			closer.Close()
		}
		if err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

// Each --tls-cert needs a --tls-key, and incomplete TLS settings are rejected with a helpful error.
func TestTLSFlags(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "tls")
	if err := certs.Local(dir, "localhost"); err != nil {
		t.Fatal(err)
	}
	pair, tickets := certs.LocalPair(dir), filepath.Join(dir, "tickets")
	if err := certs.AddTicketKey(tickets); err != nil {
		t.Fatal(err)
	}
	cert, key := "--tls-cert="+pair.Cert, "--tls-key="+pair.Key
	domain := "--domain=play.test"
	for _, c := range []struct {
		args []string
		says string // text expected in the error; "" = the flags are valid
		has  int    // expected number of certificates
	}{
		{nil, "", 0},
		{[]string{cert, key}, "", 1},
		{[]string{cert, key, cert, key, "--tls-tickets=" + tickets, "--tls-client-ca=" + certs.LocalAuthority(dir), "--tls-client-required", "--tls-only"}, "", 2},
		{[]string{cert}, "each certificate needs one key", 0},
		{[]string{cert, key, key}, "each certificate needs one key", 0},
		{[]string{"--tls-only"}, "no TLS without", 0},
		{[]string{"--tls-tickets=" + tickets}, "no TLS without", 0},
		{[]string{"--tls-cert=" + pair.Key, key}, "certificate", 0},
		{[]string{"--acme-email=me@play.test"}, "without --domain", 0},
		{[]string{domain, "--domain=https://play.test"}, "is not a domain name", 0},
		{[]string{domain, "--domain=*.play.test"}, "not a single domain", 0},
		{[]string{domain, "--domain=localhost"}, "is not a domain name", 0},
		{[]string{domain, "--domain=192.0.2.1"}, "is not a domain name", 0},
		{[]string{domain, "--acme-challenge=dns-01"}, "unknown ACME challenge", 0},
		{[]string{domain, "--acme-directory=http://acme.test/dir"}, "must be an https", 0},
		{[]string{domain, "--acme-email=me"}, "not an email address", 0},
		{[]string{domain, "--acme-ca=" + tickets}, "has no certificate", 0},
	} {
		var f Flags
		fs := pflag.NewFlagSet("", pflag.ContinueOnError)
		f.Add(fs)
		if err := fs.Parse(append(c.args, "--proxy-from", "10.1.2.3/8", "--proxy-from", "::1")); err != nil {
			t.Fatal(err)
		}
		keeper, err := f.keeper(nil)
		if (err == nil) != (c.says == "") || err != nil && !strings.Contains(err.Error(), c.says) {
			t.Errorf("%v: %v, want %q", c.args, err, c.says)
		}
		if err == nil && (keeper != nil) != (c.has > 0) || keeper != nil && len(keeper.Status().Certificates) != c.has {
			t.Errorf("%v: %+v", c.args, keeper)
		}
		if len(f.cfg.Proxies) != 2 || f.cfg.Proxies[0].String() != "10.0.0.0/8" {
			t.Errorf("proxies are %v", f.cfg.Proxies)
		}
	}
}

func askStatus(t *testing.T, addr string) (s Status) {
	t.Helper()
	defer http.DefaultClient.CloseIdleConnections()
	if err := (status.Client{}).Read(t.Context(), addr, &s); err != nil {
		t.Fatal(err)
	}
	return s
}

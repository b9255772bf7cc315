package embedded_test

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/registry"
	"teahouse/registry/consul"
	"teahouse/registry/embedded"
	"teahouse/registry/registrytest"
)

func node(id string) registry.Instance {
	return registry.Instance{ID: id, Name: id, Role: registry.RoleNode, LinkAddr: "127.0.0.1:7801"}
}

// awaitIDs reads until a snapshot has exactly these ids.
func awaitIDs(t testing.TB, ch <-chan registry.Snapshot, ids ...string) {
	t.Helper()
	timeout := time.After(30 * time.Second)
	for {
		select {
		case s, ok := <-ch:
			if !ok {
				t.Fatal("watch ended")
			}
			if slices.EqualFunc(s.Instances, ids, func(i registry.Instance, id string) bool { return i.ID == id }) {
				return
			}
		case <-timeout:
			t.Fatalf("no snapshot with %v", ids)
		}
	}
}

func mustWatch(t testing.TB, r registry.Registry) <-chan registry.Snapshot {
	t.Helper()
	ch, err := r.Watch(t.Context(), registry.RoleNode)
	if err != nil {
		t.Fatal(err)
	}
	return ch
}

func mustRegister(t testing.TB, r registry.Registry, i registry.Instance) registry.Registration {
	t.Helper()
	reg, err := r.Register(t.Context(), i)
	if err != nil {
		t.Fatal(err)
	}
	return reg
}

// A restarted server knows no instance, and they all register again.
func TestRestart(t *testing.T) {
	first := start(t, embedded.Config{})
	quick := consul.Config{TTL: 300 * time.Millisecond, BackoffMax: 100 * time.Millisecond}
	r := first.client(t, "n1", quick)
	old := mustWatch(t, r)
	mustRegister(t, r, node("n1"))
	awaitIDs(t, old, "n1")

	if err := first.Close(); err != nil {
		t.Fatal(err)
	}
	second := open(t, first, embedded.Config{Addr: first.Addr()})
	awaitIDs(t, mustWatch(t, second.client(t, "reader", quick)), "n1")
	mustRegister(t, second.client(t, "n2", quick), node("n2"))
	awaitIDs(t, old, "n1", "n2")
	if got := second.Stats().Instances; got != 2 {
		t.Errorf("%d instances, want 2", got)
	}
}

// A process starts without its registry and is found once there is one.
func TestRegistryStartsLater(t *testing.T) {
	early := start(t, embedded.Config{})
	if err := early.Close(); err != nil {
		t.Fatal(err)
	}
	r := early.client(t, "n1", consul.Config{TTL: 300 * time.Millisecond, BackoffMax: 100 * time.Millisecond})
	ch := mustWatch(t, r)
	mustRegister(t, r, node("n1"))
	open(t, early, embedded.Config{Addr: early.Addr()})
	awaitIDs(t, ch, "n1")
}

// unstarted is a server whose Run is up to the test.
func unstarted(t *testing.T) house {
	t.Helper()
	h := house{ids: new(registrytest.Identities), cluster: "ours"}
	who := peer.Identity{Cluster: h.cluster, Role: peer.RoleRegistry, Name: "registry"}
	var err error
	if h.Server, err = embedded.New(embedded.Config{Token: token, Transport: h.ids.Transport(t, who)}); err != nil {
		t.Fatal(err)
	}
	return h
}

func TestCloseBeforeRun(t *testing.T) {
	server := unstarted(t)
	for range 2 {
		if err := server.Close(); err != nil {
			t.Fatal(err)
		}
	}
	if err := server.Run(t.Context()); err != nil {
		t.Errorf("run: %v", err)
	}
	if err := server.Close(); err != nil {
		t.Fatal(err)
	}
	if conn, err := net.Dial("tcp", server.Addr()); err == nil {
		_ = conn.Close()
		t.Error("still listens")
	}
}

func TestRunTwice(t *testing.T) {
	server := start(t, embedded.Config{})
	awaitIDs(t, mustWatch(t, server.client(t, "n1", consul.Config{}))) // it runs
	if err := server.Run(t.Context()); err == nil {
		t.Error("a second Run returned no error")
	}
}

func TestRunEndsWithContext(t *testing.T) {
	server := unstarted(t)
	ctx, cancel := context.WithCancel(t.Context())
	result := make(chan error, 1)
	go func() { result <- server.Run(ctx) }()
	awaitIDs(t, mustWatch(t, server.client(t, "n1", consul.Config{}))) // it serves
	cancel()
	if err := <-result; err != nil {
		t.Errorf("run: %v", err)
	}
	if err := server.Close(); err != nil {
		t.Errorf("close: %v", err)
	}
}

func TestDefaultAddrIsLoopback(t *testing.T) {
	host, _, err := net.SplitHostPort(start(t, embedded.Config{}).Addr())
	if err != nil || !net.ParseIP(host).IsLoopback() {
		t.Errorf("listens on %q, %v", host, err)
	}
}

func TestConfigOutOfRange(t *testing.T) {
	transport := new(registrytest.Identities).Transport(t, peer.Identity{Cluster: "ours", Role: peer.RoleRegistry, Name: "registry"})
	for _, cfg := range []embedded.Config{
		{Token: token}, {Transport: transport},
		{Token: token, Transport: transport, MaxInstances: -1},
		{Token: token, Transport: transport, MaxWatches: -1},
		{Token: token, Transport: transport, MaxConns: -1},
		{Token: token, Transport: transport, MaxBody: -1},
		{Token: token, Transport: transport, Addr: "no port"},
	} {
		if server, err := embedded.New(cfg); err == nil {
			_ = server.Close()
			t.Errorf("%+v was accepted", cfg)
		}
	}
}

// send makes one request of node a without the client, which would never send it. A header that is "" is left out.
func send(t *testing.T, server house, method, path, body string, header ...string) (status int) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), method, "http://x"+path, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("X-Consul-Token", token)
	for i := 0; i < len(header); i += 2 {
		req.Header.Set(header[i], header[i+1])
	}
	req.Close = true
	resp, err := server.transport(t, peer.RoleNode, "a").RoundTrip(req)
	if err != nil {
		t.Fatal(err)
	}
	_ = resp.Body.Close()
	return resp.StatusCode
}

// service is a registration of node a, with more fields.
func service(id, more string) string {
	return fmt.Sprintf(`{"ID":%q,"Name":"x-node","Meta":{"teahouse-name":"a"}%s}`, id, more)
}

func TestBadRequests(t *testing.T) {
	server := start(t, embedded.Config{MaxBody: 512, MaxInstances: 1})
	const register = "/v1/agent/service/register"
	if got := send(t, server, "PUT", register, service("a", `,"Check":{"TTL":"1m"}`)); got != 200 {
		t.Fatalf("a valid registration: status %d", got)
	}
	for _, test := range []struct {
		name, method, path, body string
		want                     int
	}{
		{"too long", "PUT", register, `{"Name":"` + strings.Repeat("a", 600) + `"}`, 413},
		{"garbage", "PUT", register, "\x00{", 400},
		{"empty", "PUT", register, "", 400},
		{"no name", "PUT", register, "{}", 400},
		{"long name", "PUT", register, `{"Name":"` + strings.Repeat("a", 300) + `"}`, 400},
		{"no ttl", "PUT", register, `{"Name":"a","Check":{}}`, 400},
		{"negative ttl", "PUT", register, `{"Name":"a","Check":{"TTL":"-1s"}}`, 400},
		{"endless ttl", "PUT", register, `{"Name":"a","Check":{"TTL":"25h"}}`, 400},
		{"bad status", "PUT", register, `{"Name":"a","Check":{"TTL":"1s","Status":"fine"}}`, 400},
		{"bad grace", "PUT", register, `{"Name":"a","Check":{"TTL":"1s","DeregisterCriticalServiceAfter":"soon"}}`, 400},
		{"two checks", "PUT", register, `{"Name":"a","Checks":[{"TTL":"1s"}]}`, 400},
		{"full", "PUT", register, service("b", ""), 429},
		{"wrong method", "POST", register, `{"Name":"a"}`, 405},
		{"unknown path", "GET", "/v1/kv/secret", "", 404},
		{"unknown service", "PUT", "/v1/agent/service/deregister/x", "", 404},
		{"unknown check", "PUT", "/v1/agent/check/update/x", `{"Status":"passing"}`, 404},
		{"update to nonsense", "PUT", "/v1/agent/check/update/service:a", `{"Status":"fine"}`, 400},
		{"index is no number", "GET", "/v1/health/service/a?index=x", "", 400},
		{"wait is no time", "GET", "/v1/health/service/a?index=1&wait=x", "", 400},
		{"negative wait", "GET", "/v1/health/service/a?index=1&wait=-1s", "", 400},
	} {
		if got := send(t, server, test.method, test.path, test.body); got != test.want {
			t.Errorf("%s: status %d, want %d", test.name, got, test.want)
		}
	}
	stats := server.Stats()
	if stats.Instances != 1 || stats.RefusedInstances != 1 || stats.RefusedBodies != 3 {
		t.Errorf("stats %+v", stats)
	}
}

// TestWhoMayWrite lets each process register itself, a few times, and touch nothing of others.
func TestWhoMayWrite(t *testing.T) {
	server := start(t, embedded.Config{MaxInstances: 100})
	put := func(role, name, path, body string) int {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), "PUT", "http://x/v1/agent/"+path, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("X-Consul-Token", token)
		req.Close = true
		resp, err := server.transport(t, role, name).RoundTrip(req)
		if err != nil {
			t.Fatal(err)
		}
		_ = resp.Body.Close()
		return resp.StatusCode
	}
	const register, passing = "service/register", `{"Status":"passing"}`
	entry := func(id, service, name string) string {
		return fmt.Sprintf(`{"ID":%q,"Name":%q,"Meta":{"teahouse-name":%q},"Check":{"TTL":"1m","Status":"passing"}}`, id, service, name)
	}
	for _, step := range []struct {
		name, role, by, path, body string
		want                       int
	}{
		{"a node itself", "node", "n1", register, entry("x.n1", "x-node", "n1"), 200},
		{"another node for it", "node", "n2", register, entry("x.n1", "x-node", "n1"), 403},
		{"a gateway as a node", "gateway", "n1", register, entry("x.n1", "x-node", "n1"), 403},
		{"a node as a gateway", "node", "n1", register, entry("x.n1", "x-gateway", "n1"), 403},
		{"an operator", "admin", "n1", register, entry("x.n1", "x-admin", "n1"), 403},
		{"nobody's name", "node", "n1", register, `{"ID":"x.n1","Name":"x-node"}`, 403},
		{"heartbeat of another", "node", "n2", "check/update/service:x.n1", passing, 404},
		{"end of another", "node", "n2", "service/deregister/x.n1", "", 404},
		{"another takes its ID", "gateway", "g1", register, entry("x.n1", "x-gateway", "g1"), 200},
		{"its own heartbeat, after that", "node", "n1", "check/update/service:x.n1", passing, 200},
		{"its second", "node", "n1", register, entry("x.2", "x-node", "n1"), 200},
		{"its third", "node", "n1", register, entry("x.3", "x-node", "n1"), 200},
		{"its fourth", "node", "n1", register, entry("x.4", "x-node", "n1"), 200},
		{"its fifth", "node", "n1", register, entry("x.5", "x-node", "n1"), 429},
		{"its first once more", "node", "n1", register, entry("x.n1", "x-node", "n1"), 200},
		{"others meanwhile", "node", "n2", register, entry("x.n2", "x-node", "n2"), 200},
		{"its own end", "node", "n1", "service/deregister/x.n1", "", 200},
	} {
		if got := put(step.role, step.by, step.path, step.body); got != step.want {
			t.Errorf("%s: status %d, want %d", step.name, got, step.want)
		}
	}
	if s := server.Stats(); s.Instances != 5 || s.RefusedRequests != 5 || s.RefusedInstances != 1 {
		t.Errorf("%+v", s)
	}
}

// TestWhoMayAsk wants the token, and nothing that a web page would send.
func TestWhoMayAsk(t *testing.T) {
	server := start(t, embedded.Config{})
	for _, test := range []struct {
		name   string
		header []string
		want   int
	}{
		{"as the client does", nil, 200},
		{"no token", []string{"X-Consul-Token", ""}, 403},
		{"another token", []string{"X-Consul-Token", "b token"}, 403},
		{"the beginning of the token", []string{"X-Consul-Token", "a toke"}, 403},
		{"a web page", []string{"Origin", "https://example.com"}, 403},
		{"a file that is a web page", []string{"Origin", "null"}, 403},
	} {
		if got := send(t, server, "GET", "/v1/health/service/a", "", test.header...); got != test.want {
			t.Errorf("%s: status %d, want %d", test.name, got, test.want)
		}
	}
	// The transport always names the same host, so this one speaks HTTP itself.
	conn := server.dial(t, "a")
	fmt.Fprintf(conn, "GET /v1/health/service/a HTTP/1.1\r\nHost: rebound.example.com\r\nX-Consul-Token: %s\r\n\r\n", token)
	resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		t.Fatal(err)
	}
	_ = resp.Body.Close()
	if resp.StatusCode != 403 {
		t.Errorf("another host: status %d", resp.StatusCode)
	}
}

// TestStrangers get no answer: without a certificate, with that of another cluster, and where somebody else than the registry
// answers, the client sends no token.
func TestStrangers(t *testing.T) {
	server := start(t, embedded.Config{})
	plain := &http.Transport{}
	defer plain.CloseIdleConnections()
	req, err := http.NewRequestWithContext(t.Context(), "GET", "http://"+server.Addr()+"/v1/health/service/a", nil)
	if err != nil {
		t.Fatal(err)
	}
	if resp, err := plain.RoundTrip(req); err == nil {
		_ = resp.Body.Close()
		t.Errorf("plain HTTP gets %s", resp.Status)
	}
	other := house{Server: server.Server, ids: new(registrytest.Identities), cluster: server.cluster}
	if resp, err := other.transport(t, peer.RoleNode, "n1").RoundTrip(req); !errors.Is(err, peer.ErrStranger) {
		t.Errorf("a forged certificate: %v %v", resp, err)
	}

	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	port := server.ids.Transport(t, peer.Identity{Cluster: server.cluster, Role: peer.RoleGateway, Name: "g1"}).Port(ln)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- port.Run(ctx) }()
	defer func() { cancel(); <-ended }()
	impostor := embedded.Transport(server.ids.Transport(t, peer.Identity{Cluster: server.cluster, Role: peer.RoleNode, Name: "n1"}), ln.Addr().String())
	if resp, err := impostor.RoundTrip(req); !errors.Is(err, peer.ErrRefused) {
		t.Errorf("a gateway in the registry's place: %v %v", resp, err)
	}
}

func TestTooManyWatches(t *testing.T) {
	server := start(t, embedded.Config{MaxWatches: 1})
	// An index from the future is answered at once; the current one, 1, blocks.
	if got := send(t, server, "GET", "/v1/health/service/a?index=7&wait=10m", ""); got != 200 {
		t.Fatalf("index from the future: status %d", got)
	}
	waits := make(chan int, 1)
	go func() { waits <- send(t, server, "GET", "/v1/health/service/a?index=1&wait=10m", "") }()
	for server.Stats().Watches == 0 {
		select {
		case status := <-waits:
			t.Fatalf("the first query did not wait: status %d", status)
		case <-time.After(time.Millisecond):
		}
	}
	if got := send(t, server, "GET", "/v1/health/service/a?index=1&wait=10m", ""); got != 429 {
		t.Errorf("the second: status %d, want 429", got)
	}
	if got := server.Stats().RefusedWatches; got != 1 {
		t.Errorf("%d refused watches, want 1", got)
	}
	if err := server.Close(); err != nil { // ends the blocked query
		t.Fatal(err)
	}
	if got := <-waits; got != 503 {
		t.Errorf("at the end: status %d, want 503", got)
	}
}

// dial opens a connection of a node that has proved who it is.
func (h house) dial(t *testing.T, name string) net.Conn {
	t.Helper()
	who := peer.Identity{Cluster: h.cluster, Role: peer.RoleNode, Name: name}
	conn, err := h.ids.Transport(t, who).Dial(t.Context(), embedded.Protocol(), h.Addr(), peer.Target{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return conn
}

// TestTooManyConnections bounds those of a process, and of all.
func TestTooManyConnections(t *testing.T) {
	server := start(t, embedded.Config{MaxConns: embedded.MaxOwnedConns + 1})
	serves := func(conn net.Conn) bool {
		if _, err := conn.Write([]byte("GET / HTTP/1.1\r\nHost: x\r\n\r\n")); err != nil {
			return false
		}
		_ = conn.SetReadDeadline(time.Now().Add(30 * time.Second))
		n, err := conn.Read(make([]byte, 1))
		if isTimeout(err) {
			t.Error("neither served nor closed")
		}
		return n == 1
	}
	var first net.Conn
	for i := range embedded.MaxOwnedConns {
		conn := server.dial(t, "greedy")
		if !serves(conn) {
			t.Fatalf("connection %d is closed", i+1)
		}
		first = conn
	}
	if serves(server.dial(t, "greedy")) {
		t.Error("one process has more connections than it may")
	}
	if !serves(server.dial(t, "modest")) {
		t.Error("another process gets none")
	}
	if serves(server.dial(t, "late")) {
		t.Error("there are more than there may be in all")
	}
	if s := server.Stats(); s.RefusedConns != 2 || s.Conns != embedded.MaxOwnedConns+1 {
		t.Errorf("%+v", s)
	}
	first.Close()
	for server.Stats().Conns > embedded.MaxOwnedConns { // the server hears of it
		time.Sleep(time.Millisecond)
	}
	if !serves(server.dial(t, "late")) {
		t.Error("no connection although there is room again")
	}
}

func isTimeout(err error) bool {
	netErr, ok := err.(net.Error)
	return ok && netErr.Timeout()
}

// A silent client does not delay the end.
func TestCloseWithSilentConnection(t *testing.T) {
	server := start(t, embedded.Config{})
	conn, err := net.Dial("tcp", server.Addr())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	began := time.Now()
	if err := server.Close(); err != nil {
		t.Fatal(err)
	}
	if took := time.Since(began); took > 5*time.Second {
		t.Errorf("closing took %v", took)
	}
}

func FuzzRegister(f *testing.F) {
	f.Add([]byte(`{"ID":"n1","Name":"x-node","Meta":{"teahouse-name":"n1"},"Check":{"CheckID":"ttl:n1","TTL":"5s","Status":"passing"}}`))
	f.Add([]byte(`{"Name":"a","Meta":{"k":"v"},"Checks":null}`))
	f.Add([]byte("null"))
	server := embedded.NewBare(embedded.Config{MaxInstances: 2, MaxBody: 4096})
	handler := server.As(peer.Identity{Cluster: "ours", Role: peer.RoleNode, Name: "n1"})
	f.Fuzz(func(t *testing.T, body []byte) {
		status := serve(handler, "PUT", "/v1/agent/service/register", body)
		if !slices.Contains([]int{200, 400, 403, 413, 429}, status) {
			t.Errorf("status %d", status)
		}
		if status := serve(handler, "GET", "/v1/health/service/a", nil); status != 200 {
			t.Errorf("afterwards: status %d", status)
		}
	})
}

// The time from a registration to its arrival at a watcher, both over real connections.
func BenchmarkWatchLatency(b *testing.B) {
	r := start(b, embedded.Config{}).client(b, "n1", consul.Config{})
	ch := mustWatch(b, r)
	awaitIDs(b, ch)
	n := 0
	for b.Loop() {
		n++
		i := node("n1")
		i.Meta = map[string]string{"n": fmt.Sprint(n)}
		reg := mustRegister(b, r, i)
		awaitIDs(b, ch, "n1")
		if err := reg.Close(b.Context()); err != nil {
			b.Fatal(err)
		}
		awaitIDs(b, ch)
	}
}

func serve(handler http.Handler, method, path string, body []byte) int {
	w := httptest.NewRecorder()
	handler.ServeHTTP(w, httptest.NewRequest(method, path, bytes.NewReader(body)))
	return w.Code
}

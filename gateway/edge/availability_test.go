package edge

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"testing"
	"time"

	"teahouse/gateway/conn/availability"
	"teahouse/gateway/conn/limit"
	"teahouse/gateway/fleet"
	"teahouse/gateway/front"
	"teahouse/gateway/front/certs"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/process/status"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
	"teahouse/registry"
)

var thisHost = []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}

// startReady runs a gateway until stop or the end of the test, which also waits for it to exit.
func startReady(t *testing.T, cfg Config) (e *Edge, stop func(), reg *fakeRegistry) {
	signer, reg := newSigner(t), newFakeRegistry()
	node := startNode(t, "node-a", 1, signer)
	node.mu.Lock()
	node.whole = true
	node.mu.Unlock()
	reg.show(node)
	cfg.Transport, cfg.Registry, cfg.Verifier = peertest.Transport(t, peer.RoleGateway, "gateway-1"), reg, signer.Verifier()
	cfg.Listen, cfg.Status, cfg.Drain = "127.0.0.1:0", status.Config{Listen: "127.0.0.1:0"}, time.Hour
	ctx, stop := context.WithCancel(t.Context())
	e, err := New(ctx, cfg)
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- e.Run(ctx) }()
	t.Cleanup(func() {
		if err := receive(t, ended); err != nil {
			t.Error(err)
		}
	})
	receive(t, reg.registered)
	return e, stop, reg
}

// awaitChecks waits for the statuses of /livez, /readyz, /servez and /acceptz, and returns the last body. prefix precedes each request.
func awaitChecks(t *testing.T, addr, prefix, want string) string {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); ; {
		var got []int
		var body []byte
		for _, path := range []string{"/livez", "/readyz", "/servez", "/acceptz"} {
			time.Sleep(2 * time.Millisecond)
			conn, err := net.Dial("tcp", addr)
			if err != nil {
				t.Fatal(err)
			}
			conn.SetDeadline(deadline)
			fmt.Fprintf(conn, "%sGET %s HTTP/1.0\r\n\r\n", prefix, path)
			resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
			if err != nil {
				t.Fatalf("waiting for %s, got %v: %v", want, got, err)
			}
			got = append(got, resp.StatusCode)
			body, _ = io.ReadAll(resp.Body)
			conn.Close()
		}
		if fmt.Sprint(got) == want {
			return string(body)
		}
	}
}

const allPass = "[200 200 200 200]"

func TestFullGatewayPassesAllChecksButOne(t *testing.T) {
	for name, cfg := range map[string]Config{
		"slots":  {MaxConns: 1, Trust: thisHost},
		"memory": {MaxUnread: 1 << 20, Trust: thisHost},
	} {
		t.Run(name, func(t *testing.T) {
			e, _, _ := startReady(t, cfg)
			awaitChecks(t, e.Addr(), "", allPass)
			client := e.door.Readmit(front.Pass{})
			for !client.Hold(cfg.MaxUnread) {
				time.Sleep(time.Millisecond) // the connection of the last health check still holds some memory
			}
			awaitChecks(t, e.Addr(), "", "[200 200 200 404]")
			if why := awaitChecks(t, e.page.Addr(), "", "[200 200 200 404]"); !strings.Contains(why, "--max-conns") {
				t.Errorf("the status port says %q", why)
			}
			if meta := e.advertise(); meta[fleet.Accepting] != "false" {
				t.Errorf("other gateways read %v", meta)
			}
			client.Leave()
			awaitChecks(t, e.Addr(), "", allPass)
		})
	}
}

func TestChecksPassTheConnectionLimitOfTheirAddress(t *testing.T) {
	for _, proxies := range [][]netip.Prefix{nil, thisHost} {
		e, _, _ := startReady(t, Config{Addresses: limit.Limits{Conns: 1}, TrustedProxies: proxies})
		defer e.door.Readmit(front.Pass{Home: thisHost[0].Addr()}).Leave()
		awaitChecks(t, e.Addr(), "", allPass)
	}
}

func TestLeavingGatewayAnswersItsProxyWhileItHasClients(t *testing.T) {
	const header = "PROXY UNKNOWN\r\n"
	e, stop, reg := startReady(t, Config{Proxies: thisHost, Trust: thisHost})
	awaitChecks(t, e.Addr(), header, allPass)
	defer e.door.Readmit(front.Pass{}).Leave()
	stop()
	receive(t, reg.left)
	awaitChecks(t, e.Addr(), header, "[200 503 503 404]")

	newcomer := must(net.Dial("tcp", e.Addr()))
	defer newcomer.Close()
	io.WriteString(newcomer, header)
	newcomer.Write(must(wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})))
	got := must(wire.ParseEnvelope(must(wire.NewReader(newcomer, 1<<10, 1<<10).Next())))
	if bye := got.GetBye(); bye.GetCode() != wirepb.Code_SHUTTING_DOWN || !bye.GetReconnect() {
		t.Errorf("a new client got %v", got)
	}
}

func TestOnlyADrainThatCanBeSuspendedIsStandby(t *testing.T) {
	const drained = availability.Drained
	got := []string{accepting(0, false), accepting(drained, false), accepting(drained, true), accepting(drained|availability.Full, false)}
	if fmt.Sprint(got) != "[true standby false false]" {
		t.Error(got)
	}
}

func TestExpiredCertificateCountsOnlyBesideAValidOne(t *testing.T) {
	now := time.Unix(1000, 0)
	for name, c := range map[string]struct {
		own   time.Time
		peers []string
		want  bool
	}{
		"valid":                 {time.Unix(1001, 0), []string{"2000"}, false},
		"the only gateway":      {time.Unix(999, 0), nil, false},
		"shared":                {time.Unix(999, 0), []string{"999"}, false},
		"beside an old release": {time.Unix(999, 0), []string{""}, false},
		"one peer has renewed":  {time.Unix(999, 0), []string{"999", "2000"}, true},
		"not yet issued":        {time.Time{}, []string{"2000"}, true},
	} {
		var peers []registry.Instance
		for _, until := range c.peers {
			peers = append(peers, registry.Instance{Meta: map[string]string{fleet.Certificate: until}})
		}
		if got := fleet.ExpiredAlone(c.own, peers, now); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

func TestGatewayWithoutTLSComparesNoCertificates(t *testing.T) {
	var e Edge
	e.compareCertificates([]registry.Instance{{Meta: map[string]string{fleet.Certificate: "99999999999"}}})
	if state := e.state.Load(); state != 0 {
		t.Error(state.Reasons())
	}
}

func TestGatewayThatHasReachedNoNodeAnswersChecks(t *testing.T) {
	e, err := New(t.Context(), Config{
		Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Registry: newFakeRegistry(), Verifier: newSigner(t).Verifier(), Listen: "127.0.0.1:0",
	})
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- e.Run(t.Context()) }()
	t.Cleanup(func() { receive(t, ended) })
	awaitChecks(t, e.Addr(), "", "[200 503 503 404]")
}

func TestGatewayThatAwaitsItsFirstCertificateHasNoExpiry(t *testing.T) {
	e := Edge{cfg: Config{TLS: new(certs.Keeper)}}
	if until := e.certificateExpiry(); !until.IsZero() {
		t.Error(until)
	}
}

func TestPagesCanReadEveryRefusal(t *testing.T) {
	const page = "https://play.example"
	oneEach := limit.Limits{Conns: 1}
	for name, c := range map[string]struct {
		cfg    Config
		status int
	}{
		"slots":           {Config{MaxConns: 1, Trust: thisHost}, 503},
		"memory":          {Config{MaxUnread: 1 << 20, Trust: thisHost}, 503},
		"address":         {Config{Addresses: oneEach}, 429},
		"behind a proxy":  {Config{Addresses: oneEach, TrustedProxies: thisHost}, 429},
		"no PROXY header": {Config{Proxies: thisHost}, 400},
	} {
		t.Run(name, func(t *testing.T) {
			c.cfg.Origins = []string{"https://Play.Example:443/"}
			e, _, _ := startReady(t, c.cfg)
			client := e.door.Readmit(front.Pass{Home: thisHost[0].Addr()})
			defer client.Leave()
			client.Hold(c.cfg.MaxUnread)
			ask := func(method, origin string) *http.Response {
				conn := must(net.Dial("tcp", e.Addr()))
				defer conn.Close()
				fmt.Fprintf(conn, "%s /api/v1/auth/guest HTTP/1.1\r\nHost: x\r\nOrigin: %s\r\n\r\n", method, origin)
				return must(http.ReadResponse(bufio.NewReader(conn), nil))
			}
			if r := ask("OPTIONS", page); r.StatusCode != 204 || r.Header.Get("Access-Control-Allow-Origin") != page || r.Header.Get("Access-Control-Allow-Headers") == "" {
				t.Errorf("the preflight gets %d, %v", r.StatusCode, r.Header)
			}
			if r := ask("POST", page); r.StatusCode != c.status || r.Header.Get("Access-Control-Allow-Origin") != page || r.Header.Get("Retry-After") == "" {
				t.Errorf("the request gets %d, %v", r.StatusCode, r.Header)
			}
			if r := ask("OPTIONS", "https://other.example"); r.StatusCode != c.status || r.Header.Get("Access-Control-Allow-Origin") != "" {
				t.Errorf("another origin gets %d, %v", r.StatusCode, r.Header)
			}
		})
	}
}

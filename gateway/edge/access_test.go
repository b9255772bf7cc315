package edge

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/limit"
	"teahouse/gateway/front/certs"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client/endpoint"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

type accessLine struct {
	operator.Connection
	Player string
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func readAccessLog(file string) (lines []accessLine) {
	for text := range bytes.Lines(must(os.ReadFile(file))) {
		var line accessLine
		if json.Unmarshal(text, &line) == nil {
			lines = append(lines, line)
		}
	}
	return lines
}

// logged is a running gateway with an access log. A test must call expect for every line of the log.
type logged struct {
	*Edge
	t       *testing.T
	ca      string
	stop    context.CancelFunc
	lines   int
	reasons map[string]uint64
}

func startLogged(t *testing.T, cfg Config) *logged {
	dir, signer, reg := filepath.Join(t.TempDir(), "tls"), newSigner(t), newFakeRegistry()
	must(0, certs.Local(dir, "127.0.0.1"))
	node := startNode(t, "node-a", 1, signer)
	node.begin()
	reg.show(node)
	cfg.TLS = must(certs.Load(certs.Config{Pairs: []certs.Pair{certs.LocalPair(dir)}}))
	cfg.Transport, cfg.Registry, cfg.Verifier = peertest.Transport(t, peer.RoleGateway, "g"), reg, signer.Verifier()
	cfg.Listen, cfg.Drain, cfg.AccessLog, cfg.LogFormat = "127.0.0.1:0", -1, filepath.Join(dir, "access.log"), "json"
	ctx, stop := context.WithCancel(t.Context())
	g := &logged{Edge: must(New(ctx, cfg)), t: t, ca: certs.LocalAuthority(dir), stop: stop, reasons: map[string]uint64{}}
	ended := make(chan error, 1)
	go func() { ended <- g.Run(ctx) }()
	receive(t, reg.registered)
	t.Cleanup(func() {
		must(0, receive(t, ended))
		if extra := readAccessLog(cfg.AccessLog)[g.lines:]; len(extra) > 0 {
			t.Errorf("unexpected lines: %+v", extra)
		}
		if bytes.Contains(must(os.ReadFile(cfg.AccessLog)), []byte("SECRET")) {
			t.Error("the log has a token")
		}
		for reason, n := range g.Stats().Access.Closed {
			if n != g.reasons[reason] {
				t.Errorf("%s: counted %d, logged %d", reason, n, g.reasons[reason])
			}
		}
	})
	return g
}

// expect waits for the next log line, and compares it with want, which has the form "transport closed_by reason".
func (g *logged) expect(want string) accessLine {
	g.t.Helper()
	for deadline := time.Now().Add(time.Minute); len(readAccessLog(g.cfg.AccessLog)) == g.lines; time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			g.t.Fatalf("no line for %q", want)
		}
	}
	line := readAccessLog(g.cfg.AccessLog)[g.lines]
	g.lines++
	g.reasons[line.Reason]++
	if line.Transport+" "+line.ClosedBy+" "+line.Reason != want {
		g.t.Errorf("got %+v, want %q", line, want)
	}
	return line
}

func (g *logged) dial(text string) *net.TCPConn {
	conn := must(net.Dial("tcp", g.Addr()))
	g.t.Cleanup(func() { conn.Close() })
	conn.SetDeadline(time.Now().Add(time.Minute))
	must(io.WriteString(conn, text))
	return conn.(*net.TCPConn)
}

func readToEnd(conn net.Conn) uint64 {
	defer conn.Close()
	n, _ := io.Copy(io.Discard, conn)
	return uint64(n)
}

var (
	helloFrame = must(wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}}))
	guestFrame = must(wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: "auth.guest"}}}))
	loopback   = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
)

func (g *logged) login(scheme string, raw net.Conn) (conn net.Conn, player uint64) {
	url := scheme + "://" + g.Addr()
	if scheme == "tls" || scheme == "wss" {
		url += "?ca=" + g.ca
	}
	conn = must(must(endpoint.New(url, endpoint.Config{TCP: func(context.Context, string) (net.Conn, error) { return raw, nil }})).Dial(g.t.Context()))
	must(conn.Write(helloFrame))
	must(conn.Write(guestFrame))
	for in := wire.NewReader(conn, 1<<20, 4096); ; {
		if r := must(wire.ParseEnvelope(must(in.Next()))).GetReply(); r != nil {
			reply := new(wirepb.LoginReply)
			must(0, proto.Unmarshal(r.Payload, reply))
			return conn, reply.Player
		}
	}
}

func (g *logged) ask(player uint64) *linkpb.GatewayConnections {
	r := g.listConnections(&linkpb.Request{Method: link.MethodConnections, Payload: must(proto.Marshal(&linkpb.ListConnections{Player: player}))})
	answer := new(linkpb.GatewayConnections)
	must(0, proto.Unmarshal(r.Payload, answer))
	return answer
}

func TestAccessLogOfSessions(t *testing.T) {
	t.Parallel()
	unknownCall := must(wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1 << 63, Method: "SECRET"}}}))
	for _, engine := range []string{"", EngineStd} {
		for scheme, calls := range map[string]uint64{"tcp": 1, "tls": 1, "ws": 2, "wss": 2} {
			t.Run(engine+scheme, func(t *testing.T) {
				g := startLogged(t, Config{Engine: engine, Trust: loopback, MaxOutbound: 1 << 10, Limits: wire.Limits{MaxFrame: 1 << 10}})
				raw := g.dial("")
				_, player := g.login(scheme, raw)
				if open := g.ask(player).Connections; len(open) != 1 || open[0].ClosedUnixMs != 0 {
					t.Errorf("while it is open: %v", open)
				}
				raw.CloseWrite()
				line := g.expect(scheme + " peer closed")
				if line.Player != fmt.Sprint(player) || line.Client != raw.LocalAddr().String() || line.Calls != calls || line.BytesOut < 100 {
					t.Errorf("%+v", line)
				}
				if calls == 1 && line.BytesIn != uint64(len(helloFrame)+len(guestFrame)) {
					t.Errorf("%d bytes in", line.BytesIn)
				}

				raw = g.dial("")
				g.login(scheme, raw)
				raw.SetLinger(0)
				raw.Close()
				g.expect(scheme + " peer reset")
				if past := g.ask(player).Connections; len(past) != 1 || past[0].Reason != "closed" {
					t.Errorf("after it has closed: %v", past)
				}

				conn, _ := g.login(scheme, g.dial(""))
				conn.Write(helloFrame)
				readToEnd(conn)
				g.expect(scheme + " gateway protocol_error")

				raw = g.dial("")
				conn, _ = g.login(scheme, raw)
				for g.hub.Stats().Byes[wirepb.Code_TOO_SLOW] == 0 {
					if _, err := conn.Write(bytes.Repeat(unknownCall, 100)); err != nil {
						break
					}
				}
				raw.Close()
				g.expect(scheme + " gateway not_reading")

				conn, _ = g.login(scheme, g.dial(""))
				g.stop()
				readToEnd(conn)
				g.expect(scheme + " gateway drained")
			})
		}
	}
}

func TestAccessLogWithoutLogin(t *testing.T) {
	t.Parallel()
	const (
		get    = "GET /version?token=SECRET HTTP/1.1\r\nHost: h\r\nCookie: teahouse=SECRET\r\nX-Forwarded-For: 192.0.2.9\r\n"
		check  = "GET /acceptz HTTP/1.1\r\nHost: h\r\n\r\n"
		header = "PROXY TCP4 192.0.2.7 192.0.2.1 777 80\r\n"
	)
	exchange := func(g *logged, text, want string) accessLine {
		t.Helper()
		readToEnd(g.dial(text))
		return g.expect(want)
	}
	from := func(line accessLine, want string) {
		t.Helper()
		if line.Client != want || line.Player != "" {
			t.Errorf("got %+v, want a visitor from %s", line, want)
		}
	}
	g := startLogged(t, Config{HTTPIdleTimeout: time.Millisecond})
	g.dial("").Close()
	g.expect("unknown peer closed")
	exchange(g, "\xffSECRET", "unknown gateway protocol_error")
	exchange(g, "SECRET\r\n\r\n", "http gateway protocol_error")
	exchange(g, check, "http gateway health_check")
	exchange(g, "GET /livez HTTP/1.0\r\n\r\n", "http gateway health_check")
	exchange(g, "GET /version HTTP/1.1\r\nHost: x\r\n\r\nGET /readyz HTTP/1.0\r\n\r\n", "http gateway http_done")
	exchange(g, get+"Connection: close\r\n\r\n", "http gateway http_done")
	out := readToEnd(g.dial(get + "\r\n"))
	if line := g.expect("http gateway http_done"); line.Detail != "idle timeout" || line.Calls != 1 || line.BytesIn != uint64(len(get)+2) || line.BytesOut != out {
		t.Errorf("%+v", line)
	}
	g.dial(get).CloseWrite()
	g.expect("http peer closed")
	raw := g.dial("")
	tls.Client(raw, &tls.Config{ServerName: "wrong.example", MaxVersion: tls.VersionTLS12}).Handshake()
	readToEnd(raw)
	g.expect("tls peer tls_failed")

	g = startLogged(t, Config{Limits: wire.Limits{Handshake: time.Millisecond}})
	exchange(g, "", "unknown gateway handshake_timeout")

	g = startLogged(t, Config{TLSOnly: true})
	exchange(g, get+"\r\n", "http gateway http_done")
	exchange(g, "POST / HTTP/1.0\r\n\r\n", "http gateway protocol_error")
	exchange(g, check, "http gateway health_check")

	g = startLogged(t, Config{MaxUnread: 1})
	exchange(g, get+"\r\n", "http gateway full")

	g = startLogged(t, Config{TrustedProxies: loopback, Addresses: limit.Limits{Requests: limit.Rate{PerSecond: 1, Burst: 1}}})
	from(exchange(g, strings.Repeat(get+"X-Forwarded-Proto: https\r\n\r\n", 20), "https gateway rate_limited"), "192.0.2.9")

	for want, cfg := range map[string]Config{"full": {MaxConns: 1}, "rate_limited": {Addresses: limit.Limits{Conns: 1}}} {
		cfg.Proxies = loopback
		g = startLogged(t, cfg)
		raw = g.dial(header)
		g.login("tcp", raw)
		from(exchange(g, header+string(helloFrame), "tcp gateway "+want), "192.0.2.7:777")
		exchange(g, header+check, "http gateway health_check")
		if answer := g.ask(1); (answer.FullUnixMs != 0) != (want == "full") || answer.Clients != 1 {
			t.Errorf("%s: %v", want, answer)
		}
		raw.CloseWrite()
		g.expect("tcp peer closed")
	}
}

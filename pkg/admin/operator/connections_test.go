package operator

import (
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/wire/wirepb"
)

// The coordinator has forgotten the player, and only two of five gateways answer.
func TestWhyAsksAllGateways(t *testing.T) {
	t.Parallel()
	respond := func(c *link.Conn, req *linkpb.Request, m proto.Message) {
		payload, _ := proto.Marshal(m)
		c.Respond(req.Id, &linkpb.Response{Payload: payload})
	}
	node := link.Config{Transport: peertest.Transport(t, peer.RoleNode, "node-1"), Contacts: new(link.Contacts), DeadAfter: time.Minute}
	port, served, changed := peertest.Port(t, node.Transport, "127.0.0.1:0"), make(chan error, 1), make(chan bool, 64)
	go func() {
		served <- link.Serve(t.Context(), port, node, link.Handler{
			Up: func(*link.Conn) { changed <- true }, Down: func(*link.Conn, error) { changed <- true },
			Request: func(c *link.Conn, req *linkpb.Request) {
				if req.Method == link.MethodWhy {
					c.Respond(req.Id, &linkpb.Response{Code: wirepb.Code_NOT_FOUND})
					return
				}
				node.Contacts.ListConnections(req.Payload, func(r *linkpb.ListConnectionsReply) { respond(c, req, r) })
			},
		})
	}()
	t.Cleanup(func() { <-served })
	closedAt := func(times ...int64) func(*link.Conn, *linkpb.Request) {
		answer := new(linkpb.GatewayConnections)
		for _, at := range times {
			answer.Connections = append(answer.Connections, &linkpb.ClientConnection{ClosedUnixMs: at})
		}
		return func(c *link.Conn, req *linkpb.Request) { respond(c, req, answer) }
	}
	for name, handle := range map[string]func(*link.Conn, *linkpb.Request){
		"a": closedAt(1, 2, 3, 4, 20), "b": closedAt(5, 6, 7, 8, 9, 0), "frozen": func(*link.Conn, *linkpb.Request) {}, "refusing": nil, "stopped": nil,
	} {
		cfg := link.Config{Transport: peertest.Transport(t, peer.RoleGateway, name), DeadAfter: time.Minute}
		c, err := link.Dial(t.Context(), cfg, port.Addr().String(), peer.Target{Role: peer.RoleNode}, link.Handler{Request: handle})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		<-changed
		if name == "stopped" {
			c.Close()
			<-changed
		}
	}
	l := &Links{Transport: peertest.Transport(t, peer.RoleAdmin, "operator"), Addresses: func() map[string]string { return map[string]string{"node-1": port.Addr().String()} }}
	w, err := l.Why(t.Context(), 7)
	if err != nil {
		t.Fatal(err)
	}
	order := ""
	for _, c := range w.Connections.Recent {
		order += c.Gateway
	}
	want := []string{"frozen did not answer: timed out", "refusing did not answer: UNKNOWN_METHOD", "stopped did not answer: stopped or unreachable for"}
	if w.Player != 7 || order != "babbbbbaaa" || !slices.EqualFunc(w.Connections.Missing, want, strings.HasPrefix) || w.Connections.Hints != nil {
		t.Errorf("%s: %+v", order, w.Connections)
	}
	l.Addresses = func() map[string]string { return nil }
	if got := l.connections(t.Context(), 7, ""); !slices.Equal(got.Missing, []string{"no gateway could be asked: no node is known"}) {
		t.Errorf("without nodes: %+v", got)
	}
}

func TestGatewayCutOffFromSomeNodes(t *testing.T) {
	now := time.UnixMilli(1 << 40)
	cut := &linkpb.GatewayConnections{Gateway: "g", Failed: "unreachable"}
	full := &linkpb.GatewayConnections{Gateway: "g", FullUnixMs: 1<<40 - 3000, FullDetail: "no slot", Clients: 9, MaxClients: 10}
	answers := make(gatewayAnswers)
	for _, g := range []*linkpb.GatewayConnections{cut, full, full, cut} {
		answers.merge(&linkpb.ListConnectionsReply{Gateways: []*linkpb.GatewayConnections{g}})
	}
	want := []string{"g was full 3s ago and refused a client (no slot); it now has 9 of 10 connections"}
	if got := answers.summary(now); got.Missing != nil || !slices.Equal(got.Hints, want) || answers.summary(now.Add(fullHintFor)).Hints != nil {
		t.Errorf("%+v", got)
	}
	if got := fullHint(&linkpb.GatewayConnections{Gateway: "g", Clients: 2, MaxClients: 2}, now); got != "g is full: it has 2 of 2 connections" {
		t.Errorf("without a refusal: %q", got)
	}
}

func TestHints(t *testing.T) {
	idle := func(by string, times ...int64) (recent []Connection) {
		for _, ms := range times {
			recent = append(recent, Connection{ClosedBy: by, IdleMS: ms})
		}
		return recent
	}
	for _, c := range []struct {
		recent []Connection
		want   string
	}{
		{idle("peer", 5100, 900, 5000, 5500), "after 5.0s without traffic"},
		{idle("peer", 5000, 5000, 5600), ""},
		{idle("peer", 0, 0, 0), ""},
		{idle("gateway", 5000, 5000, 5000), ""},
		{[]Connection{{SilentMS: 2000, UnansweredMS: 7000}}, "answered no Ping for 7s"},
		{[]Connection{{SilentMS: 30_000, UnansweredMS: 30_100}}, ""},
	} {
		if got := idleTimeoutHint(c.recent) + notReadingHint(c.recent); !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%+v: got %q, want %q", c.recent, got, c.want)
		}
	}
}

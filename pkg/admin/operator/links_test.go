package operator

import (
	"context"
	"errors"
	"path/filepath"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestInsist(t *testing.T) {
	for _, c := range []struct{ insist, question, note time.Duration }{
		{0, 0, Timeout},
		{time.Second, time.Second, Timeout},
		{time.Minute, time.Minute, time.Minute},
	} {
		synctest.Test(t, func(t *testing.T) {
			asked := 0
			l := &Links{Insist: c.insist, Addresses: func() map[string]string { asked++; return nil }}
			takes := func(want time.Duration, ask func() error) {
				t.Helper()
				began := time.Now()
				asked = 0
				if err := ask(); !errors.Is(err, ErrNoLeader) || time.Since(began) != want || asked < int(want/againAfter) {
					t.Errorf("%v: asked %d times in %v, want %v: %v", c.insist, asked, time.Since(began), want, err)
				}
			}
			takes(c.question, func() error { return l.Rebuild(t.Context()) })
			takes(c.note, func() error { return l.Note(t.Context(), "x") })
		})
	}
}

// node-1 closes the link on each request without answering, and node-2 answers with a given code.
func TestALostAnswerIsOutcomeUnknown(t *testing.T) {
	var code, repeated atomic.Int32
	addresses := make(map[string]string)
	for name, handle := range map[string]func(*link.Conn, *linkpb.Request){
		"node-1": func(c *link.Conn, _ *linkpb.Request) { go c.Close() },
		"node-2": func(c *link.Conn, req *linkpb.Request) {
			repeated.Add(1)
			c.Respond(req.Id, &linkpb.Response{Code: wirepb.Code(code.Load())})
		},
	} {
		transport := peertest.Transport(t, peer.RoleNode, name)
		port, served := peertest.Port(t, transport, "127.0.0.1:0"), make(chan error, 1)
		addresses[name] = port.Addr().String()
		go func() {
			served <- link.Serve(t.Context(), port, link.Config{Transport: transport}, link.Handler{Request: handle})
		}()
		t.Cleanup(func() { <-served })
	}
	transport := peertest.Transport(t, peer.RoleAdmin, "operator")
	rebuild := (*Links).Rebuild
	query := func(l *Links, ctx context.Context) error { _, err := l.Queues(ctx, nil, false); return err }
	announce := func(l *Links, ctx context.Context) error {
		_, err := l.Announce(ctx, &linkpb.Announcement{En: "once"})
		return err
	}
	for name, c := range map[string]struct {
		ask             func(*Links, context.Context) error
		code            wirepb.Code
		failed, unknown bool
		repeated        int32
	}{
		"no leader":    {rebuild, wirepb.Code_NOT_LEADER, true, true, 1},
		"refused":      {rebuild, wirepb.Code_NOT_FOUND, true, true, 1},
		"repeated":     {rebuild, wirepb.Code_OK, false, false, 1},
		"query":        {query, wirepb.Code_NOT_LEADER, true, false, 1},
		"announcement": {announce, wirepb.Code_OK, true, true, 0},
	} {
		code.Store(int32(c.code))
		err := c.ask(&Links{Transport: transport, Addresses: func() map[string]string { return addresses }}, t.Context())
		if n := repeated.Swap(0); (err != nil) != c.failed || errors.Is(err, game.ErrOutcomeUnknown) != c.unknown || n != c.repeated {
			t.Errorf("%s: repeated %d times: %v", name, n, err)
		}
	}
}

// The node closes the links of a revoked certificate before it answers.
func TestRevokingTheCertificateOfTheLink(t *testing.T) {
	ca := must(peer.NewAuthority("test"))
	issue := func(role, dir string) *peer.Credentials {
		dir = filepath.Join(dir, role)
		if err := must(ca.Issue(role, role+"-1", time.Hour)).Write(dir); err != nil {
			t.Fatal(err)
		}
		return must(peer.Load(dir, nil))
	}
	for _, outcome := range []string{"renewed", "locked out", "not applied"} {
		own := issue(peer.RoleAdmin, t.TempDir())
		l := &Links{Transport: must(peer.New(peer.Config{Credentials: own}))}
		renewed := must(peer.New(peer.Config{Credentials: issue(peer.RoleAdmin, t.TempDir())}))
		node := must(peer.New(peer.Config{Credentials: issue(peer.RoleNode, t.TempDir())}))
		port, served := peertest.Port(t, node, "127.0.0.1:0"), make(chan error, 1)
		var requests atomic.Int32
		go func() {
			served <- link.Serve(t.Context(), port, link.Config{Transport: node}, link.Handler{Request: func(c *link.Conn, req *linkpb.Request) {
				switch {
				case outcome == "not applied":
					go c.Close()
				case requests.Add(1) == 1:
					go node.Revoke([]string{own.Serial()})
				default:
					c.Respond(req.Id, new(linkpb.Response))
				}
			}})
		}()
		t.Cleanup(func() { <-served })
		l.Addresses = func() map[string]string {
			if outcome == "renewed" && requests.Load() > 0 {
				l.Transport = renewed
			}
			return map[string]string{"node-1": port.Addr().String()}
		}
		stop := l.Share()
		err := l.Revoke(t.Context(), own.Serial(), own.Until())
		stop()
		if unknown := outcome == "not applied"; (err != nil) != unknown || errors.Is(err, game.ErrOutcomeUnknown) != unknown {
			t.Errorf("%s: %v", outcome, err)
		}
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

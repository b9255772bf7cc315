package operator

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/game"
)

// testNode counts its links. It answers every request at once, except announcements, which it hands to the test.
type testNode struct {
	links  *Links
	opened atomic.Int32
	closed chan struct{}
	held   chan func()
	stop   func()
}

func newTestNode(t *testing.T) *testNode {
	n := &testNode{closed: make(chan struct{}, 100), held: make(chan func(), 1)}
	transport := peertest.Transport(t, peer.RoleNode, "node-1")
	port := peertest.Port(t, transport, "127.0.0.1:0")
	ctx, cancel := context.WithCancel(t.Context())
	var serving sync.WaitGroup
	serving.Go(func() {
		link.Serve(ctx, port, link.Config{Transport: transport}, link.Handler{
			Up:   func(*link.Conn) { n.opened.Add(1) },
			Down: func(*link.Conn, error) { n.closed <- struct{}{} },
			Request: func(c *link.Conn, req *linkpb.Request) {
				answer := func() { c.Respond(req.Id, new(linkpb.Response)) }
				if req.Method == link.MethodAnnounce {
					n.held <- answer
					return
				}
				answer()
			},
		})
	})
	n.stop = func() {
		cancel()
		serving.Wait()
	}
	t.Cleanup(n.stop)
	addresses := map[string]string{"node-1": port.Addr().String()}
	n.links = &Links{Transport: peertest.Transport(t, peer.RoleAdmin, "operator"), Addresses: func() map[string]string { return addresses }}
	return n
}

func (n *testNode) rebuild(t *testing.T) {
	t.Helper()
	if err := n.links.Rebuild(t.Context()); err != nil {
		t.Error(err)
	}
}

// current returns the link that takes new calls.
func (n *testNode) current() *sharedLink {
	s := &n.links.shared
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.byAddr[n.links.Addresses()["node-1"]]
}

func TestCallsShareALink(t *testing.T) {
	n := newTestNode(t)
	stop := n.links.Share()
	const callers, each = 8, 10
	var calls sync.WaitGroup
	for range callers {
		calls.Go(func() {
			for range each {
				n.rebuild(t)
			}
		})
	}
	calls.Wait()
	stop()
	opened := n.opened.Load()
	if opened >= callers { // allow a few: on a stalling machine a link can look dead and be replaced
		t.Errorf("%d calls opened %d links", callers*each, opened)
	}
	n.rebuild(t) // after stop, a call opens its own link
	for range opened + 1 {
		<-n.closed
	}
}

func TestExpiredLinkFinishesItsCalls(t *testing.T) {
	n := newTestNode(t)
	defer n.links.Share()()
	announced := make(chan error)
	go func() {
		_, err := n.links.Announce(t.Context(), &linkpb.Announcement{En: "once"})
		announced <- err
	}()
	answer := <-n.held
	first := n.current()
	first.expiry.Reset(0)
	for n.current() == first {
		n.rebuild(t)
	}
	answer()
	if err := <-announced; err != nil {
		t.Error(err)
	}
	<-n.closed
}

func TestEndedLinkLeavesNoDoubt(t *testing.T) {
	n := newTestNode(t)
	defer n.links.Share()()
	n.rebuild(t)
	n.current().conn.Close()
	n.rebuild(t)
	n.stop()
	<-n.current().conn.Done()
	if err := n.links.Rebuild(t.Context()); !errors.Is(err, ErrNoLeader) || errors.Is(err, game.ErrOutcomeUnknown) {
		t.Errorf("a change for a node that has stopped: %v", err)
	}
}

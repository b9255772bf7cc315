package edge

import (
	"context"
	"net/netip"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/client"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
)

// While a node answers nothing, the logins beyond the limit wait in the gateway. Afterwards all succeed.
func TestACrowdWaitsAtTheGateway(t *testing.T) {
	const crowd = 300
	signer, reg := newSigner(t), newFakeRegistry()
	node := startNode(t, "node-a", 1, signer)
	node.mu.Lock()
	node.whole = true
	node.mu.Unlock()
	reg.show(node)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	e, err := New(ctx, Config{
		Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Listen: "127.0.0.1:0", Registry: reg, Verifier: signer.Verifier(),
		Trust: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")},
	})
	if err != nil {
		t.Fatal(err)
	}
	running.Go(func() { e.Run(ctx) })
	receive(t, reg.registered)

	node.mu.Lock()
	var clients sync.WaitGroup
	for range crowd {
		clients.Go(func() {
			c, err := client.Dial(ctx, client.Config{Addr: e.Addr()})
			if err != nil {
				t.Error(err)
				return
			}
			c.Close()
		})
	}
	for e.Stats().Admission.Waiting == 0 && ctx.Err() == nil {
		time.Sleep(time.Millisecond)
	}
	node.mu.Unlock()
	clients.Wait()
	if s := e.Stats().Admission; s.Delayed == 0 || s.Waiting != 0 {
		t.Errorf("%+v", s)
	}
}

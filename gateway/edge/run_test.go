package edge

import (
	"context"
	"errors"
	"testing"

	"teahouse/gateway/edge/handover"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
)

// Shutdown succeeds even if the registry is unreachable.
func TestEndsWithoutRegistry(t *testing.T) {
	signer, reg := newSigner(t), newFakeRegistry()
	reg.show(startNode(t, "node-a", 1, signer))
	reg.away = errors.New("connection refused")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		ended <- Run(ctx, Config{
			Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Listen: "127.0.0.1:0", Registry: reg, Verifier: signer.Verifier(), Drain: -1,
		})
	}()
	receive(t, reg.registered)
	cancel()
	receive(t, reg.left)
	if err := receive(t, ended); err != nil {
		t.Error(err)
	}
}

func TestShutdownAwaitsARestartInProgress(t *testing.T) {
	restarted := make(chan *handover.Next, 1)
	restarted <- nil // the restart has failed
	endSuccessor(nil, restarted)
	if len(restarted) > 0 {
		t.Error("a successor would have outlived the shutdown")
	}
}

// Package peertest provides transports and ports for tests of the protocols between a cluster's processes: on loopback, without
// certificates.
//
//	node := peertest.Transport(t, peer.RoleNode, "node-1")
//	port := peertest.Port(t, node, "127.0.0.1:0")
//
// Only tests import it.
package peertest

import (
	"context"
	"errors"
	"net"
	"testing"

	"teahouse/pkg/cluster/peer"
)

// Cluster is the id of the cluster that all test processes belong to.
const Cluster = "test"

// Transport returns the transport of one test process.
func Transport(t testing.TB, role, name string) *peer.Transport {
	t.Helper()
	tr, err := peer.New(peer.Config{Claim: peer.Identity{Cluster: Cluster, Role: role, Name: name}})
	if err != nil {
		t.Fatal(err)
	}
	return tr
}

// Port runs the process's port at addr until the test ends.
func Port(t testing.TB, tr *peer.Transport, addr string) *peer.Port {
	t.Helper()
	ln, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	port := tr.Port(ln)
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- port.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	return port
}

// Serve runs a port on ln, and serve on it, until ctx ends.
func Serve(ctx context.Context, tr *peer.Transport, ln net.Listener, serve func(context.Context, *peer.Port) error) error {
	port := tr.Port(ln)
	ended := make(chan error, 1)
	go func() { ended <- port.Run(ctx) }()
	err := serve(ctx, port)
	return errors.Join(err, <-ended)
}

package signed_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process/daemon"
	"teahouse/registry"
	"teahouse/registry/consul"
	"teahouse/registry/embedded"
	"teahouse/registry/registrytest"
	"teahouse/registry/signed"
)

// TestContractOnEmbedded runs the registry contract tests with signed entries, on one embedded registry per cluster.
func TestContractOnEmbedded(t *testing.T) {
	ids := new(registrytest.Identities)
	var mu sync.Mutex
	addrs := make(map[string]string) // guarded by mu; by cluster
	registrytest.Run(t, func(_ *testing.T, who peer.Identity) registry.Registry {
		mu.Lock()
		defer mu.Unlock()
		if addrs[who.Cluster] == "" {
			server, err := embedded.New(embedded.Config{
				Token:     "token",
				Transport: ids.Transport(t, peer.Identity{Cluster: who.Cluster, Role: peer.RoleRegistry, Name: "registry"}),
			})
			if err != nil {
				t.Fatal(err)
			}
			ended := make(chan error, 1)
			go func() { ended <- server.Run(context.Background()) }()
			t.Cleanup(func() {
				if err := errors.Join(server.Close(), <-ended); err != nil {
					t.Error(err)
				}
			})
			addrs[who.Cluster] = server.Addr()
		}
		addr := addrs[who.Cluster]
		return on(t, ids.Of(t, who), consul.Config{
			Addr: addr, Token: "token", Transport: embedded.Transport(ids.Transport(t, who), addr),
			Cluster: who.Cluster, TTL: time.Second, DeregisterAfter: 100 * time.Millisecond,
		})
	})
}

// TestContractOnConsul runs the registry contract tests on a real Consul agent, which all clusters share.
func TestContractOnConsul(t *testing.T) {
	agent, err := daemon.StartConsul(t.Context(), t.TempDir(), "127.0.0.1:0")
	if errors.Is(err, daemon.ErrNotInstalled) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(agent.Kill)
	ids := new(registrytest.Identities)
	registrytest.Run(t, func(t *testing.T, who peer.Identity) registry.Registry {
		return on(t, ids.Of(t, who), consul.Config{Addr: agent.Addr(), Cluster: who.Cluster, TTL: time.Second})
	})
}

func on(t *testing.T, creds *peer.Credentials, cfg consul.Config) registry.Registry {
	next, err := consul.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	r, err := signed.New(signed.Config{Registry: next, Credentials: creds})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

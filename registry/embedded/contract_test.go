package embedded_test

import (
	"context"
	"net/http"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"teahouse/pkg/cluster/peer"
	"teahouse/registry"
	"teahouse/registry/consul"
	"teahouse/registry/embedded"
	"teahouse/registry/registrytest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const token = "a token"

// house is a cluster with its registry.
type house struct {
	*embedded.Server
	ids     *registrytest.Identities
	cluster string
}

// start runs a server until the test ends.
func start(t testing.TB, cfg embedded.Config) house {
	t.Helper()
	return open(t, house{ids: new(registrytest.Identities), cluster: "ours"}, cfg)
}

// open runs a server of the same cluster.
func open(t testing.TB, h house, cfg embedded.Config) house {
	t.Helper()
	cfg.Token = token
	cfg.Transport = h.ids.Transport(t, peer.Identity{Cluster: h.cluster, Role: peer.RoleRegistry, Name: "registry"})
	var err error
	if h.Server, err = embedded.New(cfg); err != nil {
		t.Fatal(err)
	}
	result := make(chan error, 1)
	go func() { result <- h.Run(context.Background()) }()
	t.Cleanup(func() {
		if err := h.Close(); err != nil {
			t.Errorf("close: %v", err)
		}
		if err := <-result; err != nil {
			t.Errorf("run: %v", err)
		}
	})
	return h
}

// transport carries the requests of a process to the server.
func (h house) transport(t testing.TB, role, name string) http.RoundTripper {
	t.Helper()
	return embedded.Transport(h.ids.Transport(t, peer.Identity{Cluster: h.cluster, Role: role, Name: name}), h.Addr())
}

// client is that of a node.
func (h house) client(t testing.TB, name string, cfg consul.Config) *consul.Registry {
	t.Helper()
	cfg.Addr, cfg.Token, cfg.Transport = h.Addr(), token, h.transport(t, peer.RoleNode, name)
	return client(t, cfg)
}

func client(t testing.TB, cfg consul.Config) *consul.Registry {
	t.Helper()
	r, err := consul.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = r.Close() })
	return r
}

func TestContract(t *testing.T) {
	var mu sync.Mutex
	houses := make(map[string]house) // guarded by mu; by cluster
	registrytest.Run(t, func(_ *testing.T, who peer.Identity) registry.Registry {
		mu.Lock()
		defer mu.Unlock()
		h, ok := houses[who.Cluster]
		if !ok {
			h = open(t, house{ids: new(registrytest.Identities), cluster: who.Cluster}, embedded.Config{})
			houses[who.Cluster] = h
		}
		return client(t, consul.Config{
			Addr: h.Addr(), Token: token, Cluster: who.Cluster, Transport: h.transport(t, who.Role, who.Name),
			TTL: time.Second, DeregisterAfter: 100 * time.Millisecond,
		})
	})
}

package attack

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/consul/api"

	"teahouse/pkg/cluster/peer"
	"teahouse/registry"
	"teahouse/registry/consul"
	"teahouse/registry/embedded"
	"teahouse/registry/registrytest"
	"teahouse/registry/signed"
)

// agent is a fake Consul agent without authentication.
type agent struct {
	mu       sync.Mutex
	services map[string]*api.AgentServiceRegistration // guarded by mu; by ID
	index    uint64                                   // guarded by mu
	changed  chan struct{}                            // guarded by mu; closed when index moves
}

func startAgent(t *testing.T) (addr string) {
	a := &agent{services: make(map[string]*api.AgentServiceRegistration), index: 1, changed: make(chan struct{})}
	mux := http.NewServeMux()
	mux.HandleFunc("PUT "+pathRegister, func(w http.ResponseWriter, r *http.Request) {
		s := new(api.AgentServiceRegistration)
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<20)).Decode(s); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		a.mu.Lock()
		defer a.mu.Unlock()
		a.services[s.ID] = s
		a.index++
		close(a.changed)
		a.changed = make(chan struct{})
	})
	mux.HandleFunc("PUT /v1/agent/check/update/{id}", func(http.ResponseWriter, *http.Request) {})
	mux.HandleFunc("GET /v1/catalog/services", func(w http.ResponseWriter, _ *http.Request) {
		a.mu.Lock()
		defer a.mu.Unlock()
		names := make(map[string][]string)
		for _, s := range a.services {
			names[s.Name] = []string{}
		}
		json.NewEncoder(w).Encode(names)
	})
	mux.HandleFunc("GET "+pathHealth+"{name}", func(w http.ResponseWriter, r *http.Request) {
		a.mu.Lock()
		defer a.mu.Unlock()
		if changed := a.changed; r.FormValue("index") == fmt.Sprint(a.index) {
			a.mu.Unlock()
			select {
			case <-changed:
			case <-r.Context().Done():
			}
			a.mu.Lock()
		}
		list := []*api.ServiceEntry{}
		for _, id := range slices.Sorted(maps.Keys(a.services)) {
			if s := a.services[id]; s.Name == r.PathValue("name") {
				list = append(list, &api.ServiceEntry{Service: &api.AgentService{ID: s.ID, Service: s.Name, Meta: s.Meta, Address: s.Address, Port: s.Port}})
			}
		}
		w.Header().Set("X-Consul-Index", fmt.Sprint(a.index))
		json.NewEncoder(w).Encode(list)
	})
	server := httptest.NewServer(mux)
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	return server.Listener.Addr().String()
}

// startEmbedded runs the embedded registry, and returns how processes reach it.
func startEmbedded(t *testing.T, ids *registrytest.Identities) (addr string, client func(peer.Identity) consul.Config) {
	server, err := embedded.New(embedded.Config{Token: "token", Transport: ids.Transport(t, peer.Identity{Cluster: "ours", Role: peer.RoleRegistry, Name: "registry"})})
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
	return server.Addr(), func(who peer.Identity) consul.Config {
		return consul.Config{Addr: server.Addr(), Token: "token", Transport: embedded.Transport(ids.Transport(t, who), server.Addr())}
	}
}

// forward starts a TCP proxy to the registry for the attackers, and counts the bytes that they send.
func forward(t *testing.T, target string) (addr string, sent *atomic.Int64) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	sent = new(atomic.Int64)
	var serving sync.WaitGroup
	serving.Go(func() {
		for {
			in, err := ln.Accept()
			if err != nil {
				return
			}
			out, err := net.Dial("tcp", target)
			if err != nil {
				in.Close()
				continue
			}
			pass := func(to, from net.Conn, n *atomic.Int64) {
				defer to.Close()
				defer from.Close()
				buf := make([]byte, 32<<10)
				for {
					k, err := from.Read(buf)
					n.Add(int64(k))
					if _, failed := to.Write(buf[:k]); err != nil || failed != nil {
						return
					}
				}
			}
			serving.Go(func() { pass(out, in, sent) })
			serving.Go(func() { pass(in, out, new(atomic.Int64)) })
		}
	})
	t.Cleanup(func() {
		ln.Close()
		serving.Wait()
	})
	return ln.Addr().String(), sent
}

// During each attack, a series of gateways look up the nodes. Each must find only the genuine node, at its real address.
func TestRegistryUnderAttack(t *testing.T) {
	t.Parallel()
	genuine := registry.Instance{ID: "node-1", Name: "node-1", Role: registry.RoleNode, LinkAddr: "127.0.0.1:7801", Server: "node-1-disk", Boot: 1}
	for _, a := range Registry() {
		for _, kind := range []string{"embedded", "agent"} {
			t.Run(a.Name+"/"+kind, func(t *testing.T) {
				ids := new(registrytest.Identities)
				var addr string
				var client func(peer.Identity) consul.Config
				if kind == "embedded" {
					addr, client = startEmbedded(t, ids)
				} else {
					addr = startAgent(t)
					client = func(peer.Identity) consul.Config { return consul.Config{Addr: addr} }
				}
				join := func(role, name string) *signed.Registry {
					who := peer.Identity{Cluster: "ours", Role: role, Name: name}
					next, err := consul.New(client(who))
					if err != nil {
						t.Fatal(err)
					}
					r, err := signed.New(signed.Config{Registry: next, Credentials: ids.Of(t, who)})
					if err != nil {
						t.Fatal(err)
					}
					return r
				}
				node := join(peer.RoleNode, "node-1")
				defer node.Close()
				if _, err := node.Register(t.Context(), genuine); err != nil {
					t.Fatal(err)
				}
				door, sent := forward(t, addr)
				ctx, stop := context.WithCancel(t.Context())
				result := make(chan Seen, 1)
				// An attack's first bytes may be only a probe, so the test also waits for the attack to report a connection.
				var underway atomic.Bool
				watch := func(s Seen) bool {
					underway.Store(s.Opened > 0)
					return false
				}
				go func() {
					seen, err := a.Run(ctx, Target{Addr: door, Size: 3, Enough: watch})
					if err != nil {
						t.Error(err)
					}
					result <- seen
				}()
				defer stop()
				// Only a gateway that looks up the nodes after a forged registration sees it, so repeat until one has.
				believed := func(s signed.Stats) bool { return kind == "agent" && a.Name == "names" && s.Foreign == 0 }
				patience := time.After(time.Minute)
				for n, more := 0, true; n < 20 || more; n++ {
					gateway := join(peer.RoleGateway, fmt.Sprintf("gateway-%d", n))
					snapshots, err := gateway.Watch(t.Context(), registry.RoleNode)
					if err != nil {
						t.Fatal(err)
					}
					select {
					case s := <-snapshots:
						if len(s.Instances) != 1 || !s.Instances[0].Equal(genuine) {
							t.Errorf("gateway %d is told %+v", n, s.Instances)
						}
					case <-patience:
						t.Fatalf("gateway %d is told nothing", n)
					}
					more = !underway.Load() || sent.Load() == 0 || believed(gateway.Stats())
					gateway.Close()
				}
				stop()
				seen := <-result
				if seen.Caught != 0 || seen.Opened == 0 || kind == "embedded" && seen.Answered != 0 {
					t.Errorf("%+v", seen)
				}
			})
		}
	}
}

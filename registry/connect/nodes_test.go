package connect

import (
	"context"
	"errors"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/simnet"
	"teahouse/registry"
	"teahouse/registry/registrytest"
)

func TestSeeds(t *testing.T) {
	for seed, want := range map[string]string{
		"10.0.0.1": "10.0.0.1:7701", "10.0.0.1:80": "10.0.0.1:80", "fd00::1": "[fd00::1]:7701", "[fd00::1]": "[fd00::1]:7701", "[fd00::1]:80": "[fd00::1]:80",
		"": "", ":7701": "", "10.0.0.1:": "", "10.0.0.1:0": "", "10.0.0.1:70000": "", "https://10.0.0.1": "", "10.0.0.0/8": "", "a b": "", "me@host": "",
	} {
		cfg := Config{Seeds: []string{seed}}
		if err := cfg.CheckSeeds(); (err == nil) != (want != "") {
			t.Errorf("%q: %v", seed, err)
		}
		if want == "" {
			continue
		}
		if got, err := cfg.Candidates(t.Context(), "c"); !slices.Equal(got, []string{want}) {
			t.Errorf("%q: %v, %v", seed, got, err)
		}
	}
}

func TestCandidatesIncludeTheLastKnownNodes(t *testing.T) {
	cfg := Config{Addr: Scheme + DefaultListen, Known: filepath.Join(t.TempDir(), "known.json")}
	if _, err := cfg.Candidates(t.Context(), "c"); err == nil || !strings.Contains(err.Error(), "add --join") {
		t.Errorf("without any: %v", err)
	}
	if err := os.WriteFile(cfg.Known, []byte(`[{"Name":"a","LinkAddr":"10.0.0.1:7701"},{"Name":"b","LinkAddr":"10.0.0.2:7701","Unlisted":true}]`), 0o600); err != nil {
		t.Fatal(err)
	}
	cfg.Seeds = []string{"10.0.0.2"}
	if got, err := cfg.Candidates(t.Context(), "c"); !slices.Equal(got, []string{"10.0.0.2:7701", "10.0.0.1:7701"}) {
		t.Errorf("%v, %v", got, err)
	}
}

func TestCandidatesFromConsul(t *testing.T) {
	agent := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("X-Consul-Index", "1")
		if r.URL.Path != "/v1/health/service/teahouse-c-node" || r.Header.Get("X-Consul-Token") != "acl" {
			io.WriteString(w, "[]")
			return
		}
		io.WriteString(w, `[{"Service":{"ID":"teahouse-c.a","Address":"10.0.0.5","Port":7701,"Meta":{"teahouse-name":"a"}}}]`)
	}))
	defer agent.Close()
	cfg := Config{Addr: agent.URL, TokenFile: filepath.Join(t.TempDir(), "token")}
	if err := os.WriteFile(cfg.TokenFile, []byte("acl\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := cfg.Candidates(t.Context(), "C"); !slices.Equal(got, []string{"10.0.0.5:7701"}) {
		t.Errorf("%v, %v", got, err)
	}
	if _, err := cfg.Candidates(t.Context(), "OTHER"); err == nil || !strings.Contains(err.Error(), "lists no node of cluster OTHER") {
		t.Errorf("another cluster: %v", err)
	}
	stopped, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := cfg.Candidates(stopped, "C"); err == nil || !strings.Contains(err.Error(), "cannot be reached") {
		t.Errorf("no answer: %v", err)
	}

	// Only the embedded registry's token is for gateways.
	for addr, want := range map[string]string{agent.URL: "", Scheme + DefaultListen: "acl"} {
		cfg.Addr = addr
		if got, err := cfg.EmbeddedToken(); got != want || err != nil || cfg.Chosen() != addr {
			t.Errorf("%s: %q, %v", addr, got, err)
		}
	}
	none := Config{Addr: Scheme + DefaultListen}
	if token, err := none.EmbeddedToken(); token != "" || err != nil || none.Chosen() != "" {
		t.Errorf("without a registry: %q, %v", token, err)
	}
}

func TestCommandsFollowTheNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network, ids := simnet.New(1), new(registrytest.Identities)
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		process := func(role, name string, seeds ...string) (Config, *simnet.Process) {
			host := network.Start(name)
			return Config{Addr: Scheme + DefaultListen, Seeds: seeds, Connect: host.Dial, Credentials: ids.Of(t, peer.Identity{Cluster: "c", Role: role, Name: name})}, host
		}
		first := network.Start("a").Addr(7701)
		start := func(name, known string) *simnet.Process {
			cfg, host := process(peer.RoleNode, name, first)
			cfg.Known = known
			reg, err := Open(cfg)
			if err != nil {
				t.Fatal(err)
			}
			context.AfterFunc(ctx, func() { reg.Close() })
			transport, _ := peer.New(peer.Config{Credentials: cfg.Credentials})
			ln, _ := host.Listen(host.Addr(7701))
			port := transport.Port(ln)
			go port.Run(ctx)
			_, watching := reg.Watch(ctx, registry.RoleNode)
			_, err = reg.Register(ctx, registry.Instance{ID: name, Name: name, Role: registry.RoleNode, LinkAddr: host.Addr(7701)})
			if err := errors.Join(err, watching, Serve(reg, port)); err != nil {
				t.Fatal(err)
			}
			return host
		}
		operator, _ := process(peer.RoleAdmin, "operator", first)
		if _, err := FollowNodes(ctx, operator); err == nil || !strings.Contains(err.Error(), "no node of cluster c answers at "+first) {
			t.Errorf("before any node runs: %v", err)
		}

		embedded := operator
		embedded.Addr, embedded.TokenFile = Scheme+first, filepath.Join(t.TempDir(), "token")
		os.WriteFile(embedded.TokenFile, []byte("token"), 0o600)
		if _, err := FollowNodes(ctx, embedded); err == nil || !strings.Contains(err.Error(), "the registry at "+embedded.Addr) {
			t.Errorf("a registry that is down: %v", err)
		}

		operator.Seeds, operator.Known = nil, filepath.Join(t.TempDir(), "known.json")
		a := start("a", operator.Known)
		time.Sleep(time.Second)
		began := time.Now()
		nodes, err := FollowNodes(ctx, operator)
		if err != nil || len(nodes()) != 1 || time.Since(began) > time.Second {
			t.Fatalf("after %v: %v", time.Since(began), err)
		}
		b := start("b", "")
		time.Sleep(time.Second)
		want := map[string]string{"a": first, "b": b.Addr(7701)}
		if !maps.Equal(nodes(), want) {
			t.Errorf("after a node has joined: %v", nodes())
		}

		a.Kill()
		b.Kill()
		began = time.Now()
		if nodes, err := FollowNodes(ctx, operator); err != nil || !maps.Equal(nodes(), want) || time.Since(began) != lookupWithin {
			t.Errorf("without a registry, after %v: %v", time.Since(began), err)
		}
	})
}

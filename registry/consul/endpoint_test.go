package consul_test

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/consul/api"

	"teahouse/pkg/process/daemon"
	"teahouse/registry"
	"teahouse/registry/consul"
)

// aclAgent is a real Consul that denies by default.
type aclAgent struct {
	*testing.T
	addr string
	root *api.Client
}

func startACLAgent(t *testing.T) aclAgent {
	program, err := exec.LookPath(cmp.Or(os.Getenv("TEAHOUSE_CONSUL"), "consul"))
	if err != nil {
		t.Skip("Consul is not installed")
	}
	a, wrapper := aclAgent{T: t}, filepath.Join(t.TempDir(), "consul")
	// Consul 1.11 renamed master to initial_management, and accepts both.
	const acl = `acl { enabled = true, default_policy = "deny", tokens { master = "root", agent = "root" } }`
	a.must(os.WriteFile(wrapper, fmt.Appendf(nil, "#!/bin/sh\nexec %q \"$@\" -hcl '%s'\n", program, acl), 0o700))
	t.Setenv("TEAHOUSE_CONSUL", wrapper)
	agent, err := daemon.StartConsul(t.Context(), t.TempDir(), "127.0.0.1:0")
	a.must(err)
	t.Cleanup(agent.Kill)
	a.addr = agent.Addr()
	a.root, err = api.NewClient(&api.Config{Address: a.addr, Token: "root"})
	a.must(err)
	a.await("<nil>", func() string { _, _, err := a.root.ACL().PolicyList(nil); return fmt.Sprint(err) })
	return a
}

func (a aclAgent) must(err error) {
	a.Helper()
	if err != nil {
		a.Fatal(err)
	}
}

func (a aclAgent) await(want string, got func() string) {
	a.Helper()
	for began := time.Now(); got() != want; time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > time.Minute {
			a.Fatalf("got %q, want %q", got(), want)
		}
	}
}

func (a aclAgent) open(cluster, rules string, log *slog.Logger) *consul.Registry {
	policy, _, err := a.root.ACL().PolicyCreate(&api.ACLPolicy{Name: cluster, Rules: rules}, nil)
	a.must(err)
	token, _, err := a.root.ACL().TokenCreate(&api.ACLToken{Policies: []*api.ACLLink{{ID: policy.ID}}}, nil)
	a.must(err)
	r, err := consul.New(consul.Config{Addr: a.addr, Cluster: cluster, Token: token.SecretID, TTL: 500 * time.Millisecond, Logger: log})
	a.must(err)
	a.Cleanup(func() { r.Close() })
	return r
}

// lists waits until Consul lists the service with the addresses and check statuses in want.
func (a aclAgent) lists(service, want string) {
	a.Helper()
	a.await(want, func() (got string) {
		entries, _, err := a.root.Health().Service(service, "", false, nil)
		a.must(err)
		for _, e := range entries {
			got += fmt.Sprintf("%s:%d %s", cmp.Or(e.Service.Address, e.Node.Address), e.Service.Port, e.Checks.AggregatedStatus())
		}
		return got
	})
}

// cancelOnWrite ends a context with the first log line.
type cancelOnWrite struct {
	bytes.Buffer
	cancel func()
}

func (w *cancelOnWrite) Write(p []byte) (int, error) {
	defer w.cancel()
	return w.Buffer.Write(p)
}

func TestPublish(t *testing.T) {
	a := startACLAgent(t)
	playbook, err := os.ReadFile("../../deploy/ansible/tasks/consul.yml")
	a.must(err)
	shipped := a.open("teahouse-a", string(regexp.MustCompile(`'(service_prefix "teahouse-".*?)'`).FindSubmatch(playbook)[1]), nil)
	var unready atomic.Value
	publish := func(listen string) (stop func() func(context.Context)) {
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan func(context.Context), 1)
		go func() {
			done <- shipped.Publish(ctx, "gateway-1", netip.MustParseAddrPort(listen), func() string { return unready.Load().(string) })
		}()
		return func() func(context.Context) { cancel(); return <-done }
	}
	const service = "teahouse-a-clients"
	unready.Store("starting")
	stop := publish("[::]:7700")
	a.lists(service, "127.0.0.1:7700 critical")
	unready.Store("")
	a.lists(service, "127.0.0.1:7700 passing")
	a.must(a.root.Agent().ServiceDeregister(service + ".gateway-1")) // the agent forgets the service, as it would in a restart
	unready.Store("drained")
	a.lists(service, "127.0.0.1:7700 critical")

	a.must(a.root.Agent().EnableServiceMaintenance(service+".gateway-1", ""))
	stop() // stop without withdrawing the entry, as in a hot restart
	unready.Store("")
	stop = publish("127.0.0.2:443")
	a.lists(service, "127.0.0.2:443 maintenance")
	a.must(a.root.Agent().DisableServiceMaintenance(service + ".gateway-1"))
	a.lists(service, "127.0.0.2:443 passing")
	withdraw := stop() // the updates stop, as if the gateway had hung, so the check expires
	a.lists(service, "127.0.0.2:443 critical")
	withdraw(t.Context())
	a.lists(service, "")

	// A token for only the services of release 0.6.0 cannot publish the address, but can still register the gateway.
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	log := &cancelOnWrite{cancel: cancel}
	narrow := a.open("teahouse-b", `service "teahouse-b-gateway" { policy = "write" } node_prefix "" { policy = "read" }`, slog.New(slog.NewTextHandler(log, nil)))
	narrow.Publish(ctx, "gateway-1", netip.MustParseAddrPort("[::]:7700"), func() string { return "" })
	if !strings.Contains(log.String(), "lacks service:write") || narrow.Problem() != "" {
		t.Errorf("problem %q, log: %s", narrow.Problem(), log)
	}
	_, err = narrow.Register(t.Context(), registry.Instance{ID: "gateway-1", Name: "gateway-1", Role: registry.RoleGateway})
	a.must(err)
	a.lists("teahouse-b-gateway", "127.0.0.1:0 passing")
}

func TestPublishRetriesSoonAfterATransientDenial(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Second) // shorter than deniedPause, which must not apply here
	defer cancel()
	var updates atomic.Int32
	agent := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path, "/v1/agent/check/update/") {
			return
		}
		switch updates.Add(1) {
		case 2:
			http.Error(w, "ACL not found", http.StatusForbidden)
		case 3:
			cancel()
		}
	}))
	defer agent.Close()
	r, err := consul.New(consul.Config{Addr: agent.URL, TTL: 500 * time.Millisecond})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	r.Publish(ctx, "gateway-1", netip.MustParseAddrPort("127.0.0.1:7700"), func() string { return "" })
	if updates.Load() < 3 {
		t.Error("the check was not updated after the denial")
	}
}

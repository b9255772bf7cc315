package consul_test

import (
	"errors"
	"log/slog"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/consul/api"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process/daemon"
	"teahouse/registry"
	"teahouse/registry/consul"
	"teahouse/registry/registrytest"
)

// TestContractOnConsul runs the suite on a real agent, which it starts.
func TestContractOnConsul(t *testing.T) {
	agent, err := daemon.StartConsul(t.Context(), t.TempDir(), "127.0.0.1:0")
	if errors.Is(err, daemon.ErrNotInstalled) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(agent.Kill)
	t.Run("omitted", func(t *testing.T) { testOmitted(t, agent.Addr()) })
	registrytest.Run(t, func(t *testing.T, who peer.Identity) registry.Registry {
		r, err := consul.New(consul.Config{Addr: agent.Addr(), Cluster: who.Cluster, TTL: time.Second})
		if err != nil {
			t.Fatal(err)
		}
		return r
	})
}

// testOmitted checks that a process names each reason for which Consul omits it, and that it is listed again afterwards.
func testOmitted(t *testing.T, addr string) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	operator, err := api.NewClient(&api.Config{Address: addr})
	must(err)
	agent := operator.Agent()
	log, err := os.CreateTemp(t.TempDir(), "log")
	must(err)
	defer log.Close()
	reg, err := consul.New(consul.Config{Addr: addr, Cluster: "omitted", Logger: slog.New(slog.NewTextHandler(log, nil)), TTL: time.Second, Wait: time.Second})
	must(err)
	defer reg.Close()
	_, err = reg.Register(t.Context(), registry.Instance{ID: "n1", Name: "n1", Role: registry.RoleNode})
	must(err)
	snapshots, err := reg.Watch(t.Context(), registry.RoleNode)
	must(err)
	var last registry.Snapshot
	await := func(problem string, instances int) {
		t.Helper()
		deadline := time.After(time.Minute)
		for reg.Problem() != problem || len(last.Instances) != instances {
			select {
			case last = <-snapshots:
			case <-time.After(10 * time.Millisecond):
			case <-deadline:
				t.Fatalf("problem %q with %d instances, want %q with %d", reg.Problem(), len(last.Instances), problem, instances)
			}
		}
	}
	await("", 1)

	must(agent.EnableNodeMaintenance("new kernel"))
	await("maintenance", 0)
	must(agent.DisableNodeMaintenance())
	await("", 1)

	must(agent.EnableServiceMaintenance("omitted.n1", ""))
	await("maintenance", 0)
	_, err = reg.Register(t.Context(), registry.Instance{ID: "n1", Name: "n1", Role: registry.RoleNode}) // as after the agent's restart
	must(err)
	status, _, err := agent.AgentHealthServiceByID("omitted.n1")
	if err != nil || status != api.HealthMaint && status != api.HealthCritical {
		t.Errorf("registered again, the service is %s: %v", status, err)
	}
	must(agent.DisableServiceMaintenance("omitted.n1"))
	await("", 1)
	logged, err := os.ReadFile(log.Name())
	must(err)
	if !strings.Contains(string(logged), "service_id=omitted.n1") {
		t.Errorf("the log lacks the service id:\n%s", logged)
	}

	must(agent.CheckRegister(&api.AgentCheckRegistration{Name: "disk", AgentServiceCheck: api.AgentServiceCheck{TTL: "1h", Status: api.HealthWarning}}))
	await("unhealthy", 0)
	must(agent.CheckDeregister("disk"))
	await("", 1)
}

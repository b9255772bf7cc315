package systest

import (
	"context"
	"path/filepath"
	"strings"
	"testing"

	"github.com/hashicorp/consul/api"

	"teahouse/bench/load/swarm"
	"teahouse/deploy/cluster"
	"teahouse/pkg/admin"
	"teahouse/pkg/admin/cli"
)

// TestDrainGateway drains one of two gateways on a shared port under play, and follows it in Consul through restarts and the
// death of the other.
func TestDrainGateway(t *testing.T) {
	slow(t)
	t.Parallel()
	agent := startConsul(t, t.TempDir(), freeAddress(t))
	stateFile := filepath.Join(t.TempDir(), "state.json")
	local := start(t, cluster.Config{Nodes: 1, Gateways: 2, State: stateFile, Registry: agent.Addr()})
	c := lossy{t, local, ""}
	links := operate(t, c.state())
	run := func(line string) string {
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		var out strings.Builder
		cmd := cli.New(func(context.Context) (admin.Cluster, error) { return links, nil })
		cmd.SilenceUsage = true
		cmd.SetArgs(strings.Fields(line))
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		_ = cmd.ExecuteContext(ctx) // the error is in out
		return out.String()
	}
	says := func(line, want string) {
		t.Helper()
		eventually(t, "admin "+line+" to say "+want, func() bool { return strings.Contains(run(line), want) })
	}
	inConsul := func(want string) {
		t.Helper()
		eventually(t, "Consul to offer only "+want, func() bool { return readyInConsul(t, agent.Addr()) == want })
	}
	crowd := startSwarm(t, swarm.Config{State: stateFile, Players: 12, Pace: leisure})
	says("members", "to node-1")
	says("check gateway-1", "the other gateways have room")
	says("gateway check gateway-2", "is safe to drain")

	const drained, other = "gateway-1", "gateway-2"
	says("gateway drain --wait "+drained, drained+" is drained")
	if out := run("gateway drain " + other); !strings.Contains(out, "--force drains it anyway") {
		t.Fatalf("the last gateway: %s", out)
	}
	says("check "+other, "is not safe to stop")
	inConsul(other)
	crowd.plays(t)

	if err := local.Restart(t.Context(), drained); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the drain after a hot restart", func() bool { return gatewayStatus(t, local, drained).Drained })
	c.kill(drained)
	c.start(drained)
	eventually(t, "the drain after a restart", func() bool { return gatewayStatus(t, local, drained).Drained })

	c.kill(other)
	says("gateway list", "drain suspended")
	inConsul(drained)
	crowd.plays(t)
	says("gateway drain --force "+drained, "is draining")
	inConsul("")
	says("gateway undrain "+drained, "is not drained")
	inConsul(drained)
	says("audit", "gateway drain gateway-1 --force")
	says("audit", "gateway undrain gateway-1")
	crowd.audited(t)
}

// readyInConsul names the gateways whose client address passes its check.
func readyInConsul(t *testing.T, addr string) (names string) {
	client, err := api.NewClient(&api.Config{Address: addr})
	if err != nil {
		t.Fatal(err)
	}
	checks, _, err := client.Health().State(api.HealthPassing, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, check := range checks {
		_, name, _ := strings.Cut(check.ServiceID, "-clients.")
		names += name
	}
	return names
}

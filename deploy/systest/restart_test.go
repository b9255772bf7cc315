package systest

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/bench/chaos/restart"
	"teahouse/bench/load/swarm"
	"teahouse/deploy/cluster"
	"teahouse/gateway/edge"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/versions"
)

// TestRestart hot-restarts a gateway ten times while clients have messages in flight. No connection closes, no message is lost or
// duplicated, and descriptors, goroutines and memory stay near those of the first process.
func TestRestart(t *testing.T) {
	slow(t)
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	start(t, cluster.Config{Nodes: 3, Echo: true, State: state})
	r, err := restart.Run(t.Context(), restart.Config{State: state, Gateway: "gateway-1", Connections: 300, Rate: 600, Times: 10, Quiet: time.Second, Say: t.Logf})
	if err != nil {
		t.Fatal(err)
	}
	if r.Unanswered > 0 || len(r.TookMS) != 10 || r.RoundTrips < 1000 {
		t.Errorf("%+v", r)
	}
	first := r.Processes[0]
	for _, p := range r.Processes[1:] {
		if p.PID == first.PID || p.Descriptors > first.Descriptors+10 || p.Goroutines > first.Goroutines+10 || p.ResidentKB > first.ResidentKB*3/2 {
			t.Errorf("%+v is now %+v", first, p)
		}
	}
}

// TestRestartUnderPlay hot-restarts a gateway during play: no player is disconnected, and the audit is clean.
func TestRestartUnderPlay(t *testing.T) {
	slow(t)
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	c := start(t, cluster.Config{Nodes: 3, State: state})
	crowd := startCrowd(t, state)
	for range 4 {
		if err := c.Restart(t.Context(), "gateway-1"); err != nil {
			t.Fatal(err)
		}
		crowd.plays(t)
	}
	if sum := crowd.audited(t); sum.Disconnects != 0 {
		t.Errorf("%d disconnects", sum.Disconnects)
	}
}

// Clients whose connections cannot be handed over in a hot restart get time to reconnect, which does not count as a disconnect.
func TestRestartWithoutPassingOn(t *testing.T) {
	slow(t)
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	c := start(t, cluster.Config{Nodes: 3, Engine: edge.EngineStd, Drain: cluster.MaxDrain, State: state})
	crowd := startLeisurely(t, state)
	now, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	player, err := client.Dial(t.Context(), client.Config{Addr: now.Address})
	if err != nil {
		t.Fatal(err)
	}
	defer player.Close()
	if err := c.Restart(t.Context(), "gateway-1"); err != nil {
		t.Fatal(err)
	}
	eventually(t, "all clients to come", func() bool { return gatewayStatus(t, c, "gateway-1").Clients.Sessions >= 40 })
	eventually(t, "the old process's close reasons", func() bool { return gatewayStatus(t, c, "gateway-1").Access.Closed["drained"] > 40 })
	eventually(t, "the player's connections from both processes", func() bool {
		w, err := operate(t, now).Why(t.Context(), player.Player())
		if err != nil {
			return false
		}
		recent := w.Connections.Recent
		return len(recent) == 2 && recent[0].Closed.IsZero() && recent[1].Reason == "drained"
	})
	crowd.plays(t)
	if sum := crowd.audited(t); sum.Disconnects != 0 || sum.Departures < 40 {
		t.Errorf("%d disconnects, %d have changed as planned", sum.Disconnects, sum.Departures)
	}
}

// TestRestartOfAKilledGateway kills the old process, the new one, or both at each step of a hot restart, and requests a shutdown at each
// of the old process's steps. The result is never worse than a gateway crash: all clients reconnect without loss, and no process is left
// over.
func TestRestartOfAKilledGateway(t *testing.T) {
	slow(t)
	t.Parallel()
	state, data := filepath.Join(t.TempDir(), "state.json"), t.TempDir()
	c := start(t, cluster.Config{Nodes: 3, Data: data, Respawn: true, State: state})
	crowd := startSwarm(t, swarm.Config{State: state, Players: 24, Pace: 60 * time.Millisecond})
	halts := filepath.Join(data, "halts")
	if err := os.Mkdir(halts, 0o700); err != nil {
		t.Fatal(err)
	}
	const one, both, end = int(syscall.SIGKILL), -int(syscall.SIGKILL), int(syscall.SIGTERM)
	halt := func(signal int, at ...string) {
		t.Helper()
		t.Log(signal, "at", strings.Join(at, " and "))
		for _, step := range at {
			if err := os.WriteFile(filepath.Join(halts, step), strconv.AppendInt(nil, int64(signal), 10), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		asked := time.Time{}
		eventually(t, "the step", func() bool {
			if time.Since(asked) > 2*time.Second { // signal again: the previous restart may still have been in progress
				asked = time.Now()
				c.Kill(t.Context(), "gateway-1", syscall.SIGUSR2) // fails while the gateway is down
			}
			left, err := os.ReadDir(halts)
			return err == nil && len(left) < len(at)
		})
		for _, step := range at { // remove the triggers that no process lived to reach
			os.Remove(filepath.Join(halts, step))
		}
		crowd.plays(t)
	}
	old := []string{"old started", "old ready", "old open", "old group", "old passed", "old closed", "old told", "old done"}
	for _, step := range append(old, "new ready", "new open", "new group", "new adopted", "new done") {
		halt(one, step)
		halt(both, step)
	}
	for _, step := range old {
		halt(end, step)
	}
	for _, at := range [][]string{{"old started", "new ready"}, {"old group", "new done"}, {"old passed", "new adopted"}, {"new adopted", "old closed"}} {
		halt(one, at...)
	}
	crowd.audited(t)
	eventually(t, "the end of all processes but one", func() bool { return len(gateways(t, data)) == 1 })
}

// gateways are the processes that keep a cluster's gateway log open.
func gateways(t *testing.T, data string) (pids []string) {
	t.Helper()
	all, err := filepath.Glob("/proc/[0-9]*/fd/2")
	if err != nil {
		t.Fatal(err)
	}
	for _, fd := range all {
		if log, err := os.Readlink(fd); err == nil && log == filepath.Join(data, "logs", "gateway-1.log") {
			pids = append(pids, strings.Split(fd, "/")[2])
		}
	}
	return pids
}

// TestRestartThatFails: if the new binary cannot serve, the old process keeps running and logs the reason.
func TestRestartThatFails(t *testing.T) {
	slow(t)
	t.Parallel()
	state, data := filepath.Join(t.TempDir(), "state.json"), t.TempDir()
	c := start(t, cluster.Config{Nodes: 1, Data: data, State: state})
	before, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	keys := cluster.Keys(data)
	if err := os.Rename(keys.TokenPublic(), keys.TokenPublic()+".away"); err != nil {
		t.Fatal(err)
	}
	if err := c.Kill(t.Context(), "gateway-1", syscall.SIGUSR2); err != nil {
		t.Fatal(err)
	}
	log, err := os.Open(filepath.Join(data, "logs", "gateway-1.log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	said := ""
	eventually(t, "the reason", func() bool {
		more, err := io.ReadAll(log)
		said += string(more)
		return err == nil && strings.Contains(said, "no restart") && strings.Contains(said, filepath.Base(keys.TokenPublic()))
	})
	if err := os.Rename(keys.TokenPublic()+".away", keys.TokenPublic()); err != nil {
		t.Fatal(err)
	}
	now, err := c.State(t.Context())
	if err != nil || now.Processes[len(now.Processes)-1].PID != before.Processes[len(before.Processes)-1].PID {
		t.Errorf("%v: %+v", err, now.Processes)
	}
	if err := c.Restart(t.Context(), "gateway-1"); err != nil {
		t.Error(err)
	}
}

// TestRollingUpgrade restarts all nodes and gateways from another build during play: no player is disconnected, and the audit is clean.
func TestRollingUpgrade(t *testing.T) {
	slow(t)
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	c := start(t, cluster.Config{Nodes: 3, Gateways: 2, State: state})
	crowd := startCrowd(t, state)
	if err := c.Upgrade(t.Context(), "/bin/true", func(string) {}); err == nil {
		t.Error("/bin/true is taken for a build")
	}
	older := writeProgram(t, "older", fmt.Sprintf("#!/bin/sh\necho '{\"max_level\": %d}'\n", versions.Levels().Max-1)) // its answer to the probe
	if err := c.Upgrade(t.Context(), older, func(what string) { t.Error(what) }); err == nil || !strings.Contains(err.Error(), "does not support the cluster's level") {
		t.Errorf("a rollback below the cluster's level: %v", err)
	}
	this, err := os.Executable()
	must(t, err)
	next := writeProgram(t, "next", contents(this))
	if err := c.Upgrade(t.Context(), next, func(what string) { t.Log(what) }); err != nil {
		t.Fatal(err)
	}
	crowd.plays(t)
	runs(t, c, next)
	if sum := crowd.audited(t); sum.Disconnects != 0 {
		t.Errorf("%d disconnects", sum.Disconnects)
	}
}

// TestUpgradeUnderAutoscaling upgrades a cluster that is shrinking. The node that the autoscaler has stopped stays down, the others
// restart, and the cluster then shrinks further.
func TestUpgradeUnderAutoscaling(t *testing.T) {
	slow(t)
	t.Parallel()
	c := start(t, cluster.Config{Nodes: 5, Autoscale: cluster.Range{Min: 3, Max: 5}, ShrinkAfter: 5 * time.Second, GiveUpAfter: 10 * time.Second})
	runs := func(name string) bool {
		state, err := c.State(t.Context())
		must(t, err)
		return slices.ContainsFunc(state.Processes, func(p cluster.Process) bool { return p.Name == name && p.PID != 0 })
	}
	eventually(t, "node-5 to stop", func() bool { return !runs("node-5") })
	var said strings.Builder
	must(t, c.Upgrade(t.Context(), "", func(what string) { said.WriteString(what + "\n") }))
	if strings.Contains(said.String(), "node-5 restarted") || !strings.Contains(said.String(), "node-3 restarted") {
		t.Error(said.String())
	}
	eventually(t, "node-4 to stop", func() bool { return !runs("node-4") })
}

// The rollout must not start a crashed node whose successor runs, because the cluster would then exceed its range.
func TestUpgradeLeavesAReplacedNodeDown(t *testing.T) {
	slow(t)
	t.Parallel()
	c := start(t, cluster.Config{Autoscale: cluster.Range{Min: 3, Max: 3}})
	must(t, c.Kill(t.Context(), "node-2", syscall.SIGKILL))
	state, err := c.State(t.Context())
	must(t, err)
	links, err := state.Operator()
	must(t, err)
	eventually(t, "node-4 to replace node-2", func() bool {
		now, err := links.Nodes(t.Context(), nil)
		dead, member := now.Find("node-2")
		return err == nil && member && dead.Keeps == 0 && !dead.Votes && now.AtRest()
	})
	var said strings.Builder
	must(t, c.Upgrade(t.Context(), "", func(what string) { said.WriteString(what + "\n") }))
	if strings.Contains(said.String(), "node-2 restarted") || !strings.Contains(said.String(), "node-4 restarted") {
		t.Error(said.String())
	}
}

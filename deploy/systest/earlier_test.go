package systest

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/pkg/cluster/versions"
)

// TestUpgradeOfAnEarlierBuild does a rolling upgrade from the last release to this build during play, on either kind of database. The
// release's supervisor keeps running, and its gateways hand their clients over. No client is disconnected and the audit is clean, as is
// the release's own audit after the cluster version is raised.
func TestUpgradeOfAnEarlierBuild(t *testing.T) {
	slow(t)
	t.Parallel()
	bin := t.TempDir()
	lastRelease(t).build(t, bin, "./deploy/local", "./bench")
	t.Run("SQLite", func(t *testing.T) { upgradeEarlierBuild(t, bin) })
	t.Run("MariaDB", func(t *testing.T) { upgradeEarlierBuild(t, bin, "--db", needMariaDB(t).DSN("teahouse")) })
}

// upgradeEarlierBuild starts a cluster with the programs in bin, and upgrades it.
func upgradeEarlierBuild(t *testing.T, bin string, flags ...string) {
	dir := t.TempDir()
	must(t, os.Link(filepath.Join(bin, "local"), filepath.Join(dir, "local")))
	c, state := startEarlierBuild(t, dir, append(flags, "--nodes", "3", "--gateways", "2")...)
	crowd := startCrowd(t, state)
	this, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Upgrade(t.Context(), this, func(what string) { t.Log(what) }); err != nil {
		t.Fatal(err)
	}
	crowd.plays(t)
	runs(t, c, this)
	if sum := crowd.audited(t); sum.Disconnects != 0 {
		t.Errorf("%d disconnects", sum.Disconnects)
	}

	refusesRollbackAfterRaise(t, c, filepath.Join(dir, "local"))
	runs(t, c, this)
	for _, mode := range []string{"xuezhan", "gomoku"} {
		swarm := exec.CommandContext(t.Context(), filepath.Join(bin, "bench"), "swarm", "--state", state, "--mode", mode, "--players", "8", "--duration", "1s", "--pace", "2ms")
		if out, err := swarm.CombinedOutput(); err != nil {
			t.Errorf("the release's swarm in the mode %s: %v\n%s", mode, err, out)
		}
	}
}

// refusesRollbackAfterRaise raises a cluster from the highest level of an earlier program to this build's, and checks that it then
// refuses that program. It does nothing if both have the same highest level.
func refusesRollbackAfterRaise(t *testing.T, c *cluster.Client, earlier string) {
	t.Helper()
	_, now := ready(t, c)
	raised := false
	eventually(t, "this build's level", func() bool {
		level, err := operate(t, now).Level(t.Context(), 0, nil, false)
		if err == nil && level.Level < versions.Levels().Max {
			raised = true
			_, err = operate(t, now).Level(t.Context(), level.Level+1, nil, false)
			t.Log("raising the level:", err)
		}
		return level.Level == versions.Levels().Max
	})
	if !raised {
		return
	}
	err := c.Upgrade(t.Context(), earlier, func(what string) { t.Error(what) })
	if err == nil || !strings.Contains(err.Error(), "nothing was restarted") {
		t.Errorf("a rollback after the raise: %v", err)
	}
}

// TestRunningClusterBelowTheBaseLevelIsRefused tries a rolling upgrade of a cluster that release 0.9.0 runs at level 15. The first node
// stops and names the remedy. The cluster goes on at its level with that release, and after the remedy the upgrade works.
func TestRunningClusterBelowTheBaseLevelIsRefused(t *testing.T) {
	slow(t)
	t.Parallel()
	f := unpackFixture(t, release{name: "0.3.0"}.fixture()) // the last one that has only built-in games
	dir, all := filepath.Dir(f.data), releases(t)
	all[slices.IndexFunc(all, func(r release) bool { return r.name == "0.9.0" })].build(t, dir, "./deploy/local")
	c, state := startEarlierBuild(t, dir, "--nodes", "3")
	l := lossy{t, c, f.data}
	raise := func(level uint32) {
		eventually(t, "the raise", func() bool {
			_, err := operate(t, l.state()).Level(t.Context(), level, nil, false)
			return err == nil
		})
	}
	upgrade := func(program string) error { return c.Upgrade(t.Context(), program, func(what string) { t.Log(what) }) }
	this, err := os.Executable()
	must(t, err)
	raise(versions.BaseLevel - 1)
	crowd := startCrowd(t, state)

	if err := upgrade(this); err == nil || !strings.Contains(l.log("node-1"), "run `admin level raise` until the level is 16") {
		t.Fatalf("the upgrade gives %v, and node-1 says:\n%s", err, l.log("node-1"))
	}
	crowd.plays(t)
	must(t, upgrade(filepath.Join(dir, "local")))
	for name, s := range l.statuses() {
		if s.Level != versions.BaseLevel-1 {
			t.Errorf("%s runs at level %d", name, s.Level)
		}
	}

	raise(versions.BaseLevel)
	must(t, upgrade(this))
	crowd.plays(t)
	crowd.audited(t)
	refusesRollbackAfterRaise(t, c, filepath.Join(dir, "local"))
}

// build compiles programs of the release into dir, and returns the directory of its source.
func (r release) build(t *testing.T, dir string, programs ...string) (source string) {
	t.Helper()
	needHistory(t, r.commit)
	source = t.TempDir()
	unpackCommit(t, r.commit, source)
	compileOnce(t, r.name, source, dir, programs...)
	return source
}

// unpackCommit writes the files of a commit into dir: all of them, or those below paths.
func unpackCommit(t *testing.T, commit, dir string, paths ...string) {
	t.Helper()
	unpack := exec.Command("bash", "-euo", "pipefail", "-c", `git -C "$(git rev-parse --show-toplevel)" archive "${@:2}" | tar -x -C "$1"`, "unpack", dir, commit)
	unpack.Args = append(unpack.Args, paths...)
	if out, err := unpack.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
}

// startEarlierBuild runs the program local in dir until the test ends, and returns a client and the state file.
func startEarlierBuild(t *testing.T, dir string, flags ...string) (c *cluster.Client, state string) {
	t.Helper()
	state = filepath.Join(dir, "state.json")
	ctx, cancel := context.WithCancel(context.Background())
	earlier := exec.CommandContext(ctx, filepath.Join(dir, "local"), "--listen", "127.0.0.1:0", "--state", state, "--data", filepath.Join(dir, "data"))
	earlier.Args = append(earlier.Args, flags...)
	earlier.Cancel = func() error { return earlier.Process.Signal(syscall.SIGTERM) }
	var said bytes.Buffer
	earlier.Stdout, earlier.Stderr = &said, &said
	if err := earlier.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cancel()
		if earlier.Wait(); t.Failed() {
			t.Logf("the earlier build said:\n%s", &said)
		}
		complaints(t, filepath.Join(dir, "data"))
	})
	c = await(t, state)
	if err := c.AwaitHealthy(t.Context()); err != nil {
		t.Fatal(err)
	}
	return c, state
}

// runs checks that nodes and gateways run a program.
func runs(t *testing.T, c *cluster.Client, program string) {
	t.Helper()
	now, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range now.Processes {
		if from, err := os.Readlink(filepath.Join("/proc", strconv.Itoa(p.PID), "exe")); (p.Role == "node" || p.Role == "gateway") && (err != nil || from != program) {
			t.Errorf("%s runs %s, %v", p.Name, from, err)
		}
	}
}

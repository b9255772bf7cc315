package systest

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	nodecmd "teahouse/node/program"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game/gamepipe"
	"teahouse/pkg/process"
	"teahouse/pkg/process/daemon"
)

// superviseArgument makes the test binary a supervisor, for tests that kill it.
const superviseArgument = "supervise"

// TestMain lets the test binary be every process of a cluster.
func TestMain(m *testing.M) {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	var err error
	switch {
	case filepath.Base(os.Args[0]) == nodeProgram, len(os.Args) > 1 && os.Args[1] == "check-matches":
		process.Main(nodecmd.Command(ownGames()...))
	case len(os.Args) == 2 && os.Args[1] == cluster.RoleArgument:
		err = cluster.RunRole(ctx, os.Stdin, os.Stdout, ownGames()...)
	case len(os.Args) == 2 && os.Args[1] == cluster.GamesArgument:
		err = gamepipe.Serve(os.Stdin, os.Stdout, nil)
	case len(os.Args) == 3 && os.Args[1] == superviseArgument:
		err = supervise(ctx, os.Args[2])
	case len(os.Args) >= 4 && os.Args[1] == terminalArgument:
		err = playInTerminal(ctx, os.Args[2], os.Args[3], os.Args[4:]...)
	case len(os.Args) == 5 && os.Args[1] == chaosArgument:
		err = breakNetwork(ctx, os.Args[2], os.Args[3], os.Args[4])
	default:
		stop() // restore the default signal handling, so that Ctrl-C ends the tests
		// Dummy credentials for nodes that archive to an S3 server. They are set here because t.Setenv rules out parallel tests.
		os.Setenv("AWS_ACCESS_KEY_ID", "key")
		os.Setenv("AWS_SECRET_ACCESS_KEY", "secret")
		m.Run()
		err = os.RemoveAll(built.dir)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// supervise runs the cluster that config, a cluster.Config in JSON, describes.
func supervise(ctx context.Context, config string) error {
	cfg := cluster.Config{Executable: os.Args[0], Output: os.Stdout}
	if err := json.Unmarshal([]byte(config), &struct {
		*cluster.Config
		Executable, Output any // shadow these fields, so that decoding does not overwrite them
	}{Config: &cfg}); err != nil {
		return err
	}
	sup, err := cluster.New(cfg)
	if err != nil {
		return err
	}
	return sup.Run(ctx)
}

// supervisor starts a process that supervises a cluster, and returns once
// everything runs. It ends with the test at the latest.
func supervisor(t *testing.T, cfg cluster.Config) *exec.Cmd {
	t.Helper()
	executable, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	config, err := json.Marshal(cfg)
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(executable, superviseArgument, string(config))
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cmd.Process.Signal(syscall.SIGTERM)
		cmd.Wait()
	})
	if _, err := out.Read(make([]byte, 64)); err != nil { // the supervisor prints its banner once the cluster is up
		t.Fatal(err)
	}
	return cmd
}

// ready returns a context that limits the test's duration, and the cluster's current state.
func ready(t *testing.T, c *cluster.Client) (context.Context, cluster.State) {
	t.Helper()
	state, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	t.Cleanup(cancel)
	return ctx, state
}

// four logs in four players and seats them at one table.
func four(t *testing.T, ctx context.Context, addr string, answers *atomic.Int64) ([]player, []*client.Table) {
	t.Helper()
	var players []player
	tables := make([]*client.Table, 4)
	for range tables {
		players = append(players, join(t, addr, answers))
	}
	var all sync.WaitGroup
	for i, p := range players {
		all.Go(func() {
			table, err := p.sit(ctx, "")
			if err != nil {
				t.Error(err)
			}
			tables[i] = table
		})
	}
	if all.Wait(); t.Failed() {
		t.FailNow()
	}
	return players, tables
}

// start runs a cluster until the test ends and returns a client for it.
func start(t *testing.T, cfg cluster.Config) *cluster.Client {
	t.Helper()
	executable, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cfg.Executable = cmp.Or(cfg.Executable, executable)
	if cfg.State == "" {
		cfg.State = filepath.Join(t.TempDir(), "state.json")
	}
	if cfg.Listen == "" {
		cfg.Listen = "127.0.0.1:0"
	}
	sup, err := cluster.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- sup.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			t.Errorf("cluster: %v", err)
		}
	})
	client := await(t, cfg.State)
	if now, err := cluster.ReadState(cfg.State); err == nil {
		t.Cleanup(func() { complaints(t, now.Data) })
	}
	wait, stop := context.WithTimeout(t.Context(), patience)
	defer stop()
	if err := client.AwaitHealthy(wait); err != nil {
		t.Fatal(err)
	}
	return client
}

// complaints prints each process's last warnings if the test has failed, because the logs are deleted when it ends.
func complaints(t *testing.T, data string) {
	if !t.Failed() {
		return
	}
	logs, _ := filepath.Glob(filepath.Join(data, "logs", "*.log"))
	for _, log := range logs {
		if lines := regexp.MustCompile(`.* level=(WARN|ERROR) .*`).FindAllString(contents(log), -1); len(lines) > 0 {
			t.Logf("%s:\n%s", filepath.Base(log), strings.Join(lines[max(0, len(lines)-12):], "\n"))
		}
	}
}

// freeAddress reserves a free address until the test ends.
func freeAddress(t testing.TB) string {
	t.Helper()
	var ports daemon.Ports
	t.Cleanup(ports.Close)
	addr, err := ports.Free("127.0.0.1")
	if err != nil {
		t.Fatal(err)
	}
	return addr
}

// operate returns an operator's client for the cluster.
func operate(t testing.TB, state cluster.State) *operator.Links {
	t.Helper()
	links, err := state.Operator()
	if err != nil {
		t.Fatal(err)
	}
	links.Insist = patience // an election may come at any time
	return links
}

// patience is the timeout for anything that must happen. It is long enough for an overloaded machine; only a failing test waits it out.
const patience = 3 * time.Minute

// slow skips the test unless TEAHOUSE_SLOW is set.
func slow(t *testing.T) {
	t.Helper()
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
}

// slowOrRace is like slow, but does not skip the test under the race detector.
func slowOrRace(t *testing.T) {
	t.Helper()
	if info, _ := debug.ReadBuildInfo(); !slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		slow(t)
	}
}

// warnings returns a logger that writes warnings, such as an audit's findings, to the test's output.
func warnings(t *testing.T) *slog.Logger {
	return slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))
}

// await waits for a state file.
func await(t *testing.T, state string) *cluster.Client {
	t.Helper()
	var client *cluster.Client
	eventually(t, "the state file", func() bool {
		c, err := cluster.Open(state)
		client = c
		return err == nil
	})
	client.Insist = patience
	return client
}

// eventually polls until holds is true, because other processes send the test no events. It backs off to leave them CPU time.
func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	deadline := time.NewTimer(patience)
	defer deadline.Stop()
	for pause := 10 * time.Millisecond; !holds(); pause = min(pause+pause/4, 150*time.Millisecond) {
		select {
		case <-deadline.C:
			t.Fatalf("waited %v for %s", patience, what)
		case <-time.After(pause):
		}
	}
}

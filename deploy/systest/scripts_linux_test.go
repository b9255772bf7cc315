package systest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"teahouse/bench/chaos/failover"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/deploy/internal/checkout"
	"teahouse/node/host"
)

// Each example passes the audit of bench failover while a leader and its workers are killed.
func TestScriptedFailover(t *testing.T) {
	slow(t)
	t.Parallel()
	for _, example := range []struct{ interpreter, script string }{{"node", "quiz.js"}, {"python3", "quiz.py"}, {"node", "boardgame.js"}} {
		t.Run(example.script, func(t *testing.T) {
			dir := scriptExamples(t, example.interpreter)
			state := filepath.Join(t.TempDir(), "state.json")
			scripts := host.Scripts{
				Commands: []string{fmt.Sprintf("%s '%s'", example.interpreter, filepath.Join(dir, example.script))},
				Workers:  2, Timeout: 30 * time.Second,
			}
			c := start(t, cluster.Config{Nodes: 3, State: state, Scripts: scripts})
			f, err := failover.New(failover.Config{
				State: state, Role: failover.Leader, Tries: 1, Players: 36, Pace: 100 * time.Millisecond,
				Play: swarm.Play{Mode: "quiz"}, Heal: patience, Logger: warnings(t),
			})
			if err != nil {
				t.Fatal(err)
			}

			ctx, stop := context.WithCancel(t.Context())
			var killer sync.WaitGroup
			killer.Go(func() { killWorkers(ctx, state, scripts.Workers) })
			r, err := f.Run(t.Context())
			stop()
			killer.Wait()
			if err != nil || !r.Held() || len(r.Tries) != 1 || r.Tries[0].Hands == 0 {
				t.Fatalf("%+v, %v", r.Tries, err)
			}

			var killed uint64
			for name, status := range (lossy{t, c, ""}).statuses() {
				if killed += status.Scripts[0].Restarts["signal"]; status.Scripts[0].Failures != 0 {
					t.Errorf("%s counts killed workers as failures of tables: %+v", name, status.Scripts[0])
				}
			}
			if killed == 0 {
				t.Error("no worker was killed")
			}
			t.Logf("%d moves, at least %d workers killed", r.Tries[0].Moves, killed)
		})
	}
}

// scriptExamples returns a copy of deploy/example/scripts, with the npm packages if the interpreter is Node.js.
func scriptExamples(t *testing.T, interpreter string) string {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	if _, err := exec.LookPath(interpreter); err != nil {
		t.Skipf("SKIPPED: this example is NOT tested: %v", err)
	}
	dir := t.TempDir()
	for _, file := range checkout.Files(t, "../..", "", "deploy/example/scripts") {
		if filepath.Dir(file) == "deploy/example/scripts" { // a source archive may have a user's directories there
			must(os.WriteFile(filepath.Join(dir, filepath.Base(file)), []byte(contents("../../"+file)), 0o644))
		}
	}
	if interpreter != "node" {
		return dir
	}
	web, err := filepath.Abs("../../gateway/web")
	must(err)
	if _, err := os.Stat(web + "/node_modules/boardgame.io"); err != nil {
		t.Skip("SKIPPED: this example is NOT tested without npm ci in gateway/web")
	}
	kit := dir + "/node_modules/teahouse-client"
	if out, err := exec.Command("node", web+"/kit/build.js", kit+"/dist").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	must(os.WriteFile(kit+"/package.json", []byte(contents(web+"/kit/package.json")), 0o600))
	for _, name := range []string{"/node_modules/boardgame.io", "/node_modules/ws"} {
		must(os.Symlink(web+name, dir+name))
	}
	return dir
}

// killWorkers kills all script workers of a node each time that its pool is full again and has had 20 more requests, until ctx ends.
func killWorkers(ctx context.Context, stateFile string, workers int) {
	last := make(map[int]uint64) // requests at the previous kill, by the node's pid
	for ; ctx.Err() == nil; time.Sleep(300 * time.Millisecond) {
		state, err := cluster.ReadState(stateFile)
		if err != nil {
			continue
		}
		statuses := state.Statuses(ctx)
		for _, p := range state.Processes {
			pools := statuses[p.Name].Scripts
			if len(pools) == 0 || pools[0].Workers < workers || pools[0].Requests < last[p.PID]+20 {
				continue
			}
			last[p.PID] = pools[0].Requests
			lists, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", p.PID))
			for _, list := range lists {
				for child := range strings.FieldsSeq(contents(list)) {
					if pid, err := strconv.Atoi(child); err == nil && strings.Contains(contents("/proc/"+child+"/environ"), "TEAHOUSE_WORKER=1") {
						_ = syscall.Kill(pid, syscall.SIGKILL) // it may have ended with its node
					}
				}
			}
		}
	}
}

// The draw-and-guess example's player script draws and guesses while a leader is killed, and the audit checks all of its signals.
func TestPlayerScriptFailover(t *testing.T) {
	slow(t)
	t.Parallel()
	dir, state := scriptExamples(t, "node"), filepath.Join(t.TempDir(), "state.json")
	for _, name := range []string{"main.js", "rules.js", "player.js"} {
		text, err := os.ReadFile("../example/draw/" + name)
		must(t, err)
		must(t, os.WriteFile(filepath.Join(dir, name), text, 0o600))
	}
	queues := filepath.Join(dir, "draw.json")
	must(t, os.WriteFile(queues, []byte(`{"queues": [{"name": "bench", "open_seats": false, "start_after": "1s",
		"modes": [{"name": "draw", "game": "draw", "rules": {"seconds": 5}}]}]}`), 0o600))
	start(t, cluster.Config{Nodes: 3, State: state, Queues: queues, Scripts: host.Scripts{
		Commands: []string{fmt.Sprintf("node '%s/main.js'", dir)}, Workers: 1, Timeout: 30 * time.Second,
	}})
	f, err := failover.New(failover.Config{
		State: state, Role: failover.Leader, Tries: 1, Players: 32, Pace: time.Second,
		Play: swarm.Play{Player: fmt.Sprintf("node '%s/player.js'", dir)}, Heal: patience, Logger: warnings(t),
	})
	must(t, err)
	r, err := f.Run(t.Context())
	if err != nil || !r.Held() || len(r.Tries) != 1 || r.Tries[0].Moves == 0 || r.Signals.DelayMS.Max == 0 || r.Tries[0].Audit.Skipped&report.CheckAudience != 0 {
		t.Fatalf("%+v, %v", r.Tries, err)
	}
}

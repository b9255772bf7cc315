package systest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
)

// pythonOutdated is a script whose worker sends the game description of library release 0.5.0.
const pythonOutdated = `
import json, teahouse_worker
describe = teahouse_worker._description
teahouse_worker._description = lambda *args: json.dumps({**json.loads(describe(*args)), "check": False})
class Once(teahouse_worker.Game):
    name, min_seats, max_seats = "once", 2, 2
    def setup(self, table): return {"over": False}
    def active(self, state, seat): return seat == 0
    def moves(self, state, seat): return [1]
    def move(self, table, state, seat, move): state["over"] = True
    def view(self, state, seat): return state
    def result(self, state): return [0, 0] if state["over"] else None
teahouse_worker.serve(Once())
`

func TestTheConsoleWarnsOfAnOutdatedLibrary(t *testing.T) {
	slow(t)
	t.Parallel()
	script := filepath.Join(scriptExamples(t, "python3"), "once.py")
	must(t, os.WriteFile(script, []byte(pythonOutdated), 0o600))
	console, err := os.Create(filepath.Join(t.TempDir(), "console"))
	must(t, err)
	t.Cleanup(func() { console.Close() })
	start(t, cluster.Config{
		Nodes: 1, Output: console,
		Scripts: host.Scripts{Watch: true, Workers: 1, Timeout: 30 * time.Second, Commands: []string{fmt.Sprintf("python3 '%s'", script)}},
	})
	eventually(t, "the warning", func() bool {
		return strings.Contains(contents(console.Name()), "once: warning: the worker library is outdated")
	})
}

package systest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/deploy/systest/internal/duel"
	"teahouse/node/host"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/client"
)

// breakableDuel runs duel.py, but dies and cannot start while a file beside it is named after its node's process id. It dies of a signal,
// because an exit would count as a failure of the request in progress.
const breakableDuel = `
import os, pathlib, runpy, signal, threading, time
here = pathlib.Path(__file__).parent
broken = here / str(os.getppid())
def watch():
    while not broken.exists():
        time.sleep(0.1)
    os.kill(os.getpid(), signal.SIGKILL)
if broken.exists():
    os._exit(1)
threading.Thread(target=watch, daemon=True).start()
runpy.run_path(str(here / "duel.py"), run_name="__main__")
`

// First one node's workers stop starting. Then all nodes restart with another game in place of the one that the queues offer.
func TestGameUnavailable(t *testing.T) {
	slow(t)
	t.Parallel()
	dir, data := scriptExamples(t, "python3"), t.TempDir()
	script := filepath.Join(dir, "breakable.py")
	must(t, os.WriteFile(script, []byte(breakableDuel), 0o600))
	scripts := host.Scripts{Commands: []string{fmt.Sprintf("python3 '%s'", script)}, Workers: 1, Timeout: 30 * time.Second}
	l := lossy{t, start(t, cluster.Config{Nodes: 3, Data: data, Scripts: scripts, BotsAfter: time.Second}), data}
	reported := func(text string) bool {
		result, err := operate(t, l.state()).Health(t.Context())
		return err == nil && slices.ContainsFunc(result.Problems, func(p health.Problem) bool {
			return p.Runbook == health.GameUnavailable && strings.Contains(strings.Join(p.Where, ", ")+": "+p.What, text)
		})
	}
	logged := func(text string) bool { return strings.Contains(l.log("node-1")+l.log("node-2")+l.log("node-3"), text) }

	crowd := duel.Start(t, 6, client.Config{Addr: l.state().Address})
	eventually(t, "the first round", func() bool { return crowd.Rounds() > 0 })
	broken := filepath.Join(dir, fmt.Sprint(l.pid("node-2")))
	must(t, os.WriteFile(broken, nil, 0o600))
	before := crowd.Rounds()
	eventually(t, "further rounds", func() bool { return crowd.Rounds() > before+5 || t.Failed() || logged("table voided") })
	crowd.Audit(l.state().Database)
	if t.Failed() || logged("table voided") {
		t.Fatal("play has not continued on the nodes that have workers")
	}
	eventually(t, "the report of the workers", func() bool { return reported("node-2: cannot start a worker of duel") })
	must(t, os.Remove(broken))
	eventually(t, "the end of the report", func() bool { return !reported("") })
	eventually(t, "the return of a leadership", func() bool {
		return slices.ContainsFunc(l.status("node-2").Replicas, func(g host.GroupStatus) bool { return g.Serving })
	})

	must(t, l.Kill(t.Context(), cluster.Everything, syscall.SIGKILL))
	must(t, os.Rename(filepath.Join(dir, "quiz.py"), script))
	must(t, l.Start(t.Context(), cluster.Everything))
	eventually(t, "the warning of the new game", func() bool { return logged("no queue offers this game") })
	eventually(t, "the report of the old game", func() bool { return reported("lacks duel, which a queue offers") })
}

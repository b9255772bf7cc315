package systest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/wire/wirepb"
)

// pythonRace is the template of a game script. Each release fills in the class members that it adds or replaces.
const pythonRace = `
import os
from teahouse_worker import *
class Race(Game):
    name, min_seats = "race", 2
    def setup(self, table): return {"pile": 0}
    def active(self, state, seat): return state["pile"] %% 2 == seat
    def moves(self, state, seat): return [1, 2]
    def move(self, table, state, seat, move):
        if move not in self.moves(state, seat): raise Reject("illegal")
        state["pile"] += 1
    def extra(self): return 0
    def view(self, state, seat): return {"pile": state["pile"], "extra": self.extra()}
    def result(self, state): return [1, 0] if state["pile"] >= 6 else None
    %s
serve(Race(), api=2)`

// TestScriptReleases deploys a release under an open match. Either that succeeds, or it fails with the match paused, and the first
// release is put back. The match is then played to its end.
func TestScriptReleases(t *testing.T) {
	slow(t)
	t.Parallel()
	const varying = `def extra(self): return [list(set("abcdefgh")), os.getpid()]`
	const nodeClock = `def extra(self): return os.getppid()` // stands in for a date: equal in a node's workers, different after a restart
	for name, c := range map[string]struct {
		nodes       int
		first, next string
		reason      string // expected reason for pausing the match
	}{
		"another form of moves": {1, "", `def moves(self, state, seat): return [{"add": 1}]`, "rejects every stored move"},
		"a renamed game":        {1, "", `name = "sprint"`, "does not have"},
		"views vary by process": {3, varying, varying + "\n    version = 2", ""},
		"the same script":       {1, nodeClock, nodeClock, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			data, script := t.TempDir(), filepath.Join(scriptExamples(t, "python3"), "race.py")
			install := func(members string) { must(t, os.WriteFile(script, fmt.Appendf(nil, pythonRace, members), 0o600)) }
			install(c.first)
			command := fmt.Sprintf("python3 '%s'", script)
			scripts := host.Scripts{Commands: []string{command}, Workers: 1, Timeout: 30 * time.Second}
			r := newRestoring(t, cluster.Config{Nodes: c.nodes, Gateways: 1, Data: data, Scripts: scripts})
			upgrade := func() error {
				err := r.Upgrade(r.ctx, "", func(string) {})
				_, r.state = ready(t, r.Client) // the nodes have new ports
				return err
			}
			ada := r.player("Ada", "")
			m := r.open("race", 1, ada, r.player("Gus", ""))
			r.play(m, 2)
			r.awaitCheckpoints()

			install(c.next)
			safe := c.reason == ""
			out, err := exec.CommandContext(r.ctx, alias(t, nodeProgram), "check-matches",
				"--db", "sqlite:"+filepath.Join(data, "teahouse.db"), "--game", command, "--game-timeout", "30s").CombinedOutput()
			if (err == nil) != safe || !strings.Contains(string(out), c.reason) || strings.Contains(string(out), "1 unchecked") != safe {
				t.Errorf("check-matches: %v\n%s", err, out)
			}
			if err := upgrade(); (err == nil) != safe || !safe && !strings.Contains(err.Error(), "of race") {
				t.Fatalf("the rollout: %v", err)
			}
			if !safe {
				eventually(t, "the reason of the pause", func() bool { return strings.Contains(r.admin("games"), c.reason) })
				if got := r.listed(ada, m); got.GetState() != wirepb.Match_PAUSED {
					t.Errorf("after the failed rollout, the match is %v", got)
				}
				install(c.first)
				r.must(upgrade())
			}
			r.finish(m)
		})
	}
}

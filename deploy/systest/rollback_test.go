package systest

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

// The executables with versions 1 and 2 of the Go game "once".
const onceFirst, onceSecond = "once-1", "once-2"

// once is a game that ends with the first move of seat 0, as do onceScripts.
func once(version uint32) game.Game {
	type state struct{ Over bool }
	return typed.New(typed.Game[state, int, state]{
		Name: "once", Version: version, MinSeats: 2,
		Setup:  func(typed.Table) state { return state{} },
		Active: func(_ *state, seat int) bool { return seat == 0 },
		Move:   func(_ typed.Table, s *state, _, _ int) error { s.Over = true; return nil },
		Moves:  func(*state, int) []int { return []int{1} },
		View:   func(s *state, _ int) state { return *s },
		Result: func(s *state) ([]int64, bool) { return []int64{1, 0}, s.Over },
	})
}

// onceScripts are formats that take a name and a version.
var onceScripts = map[string]string{
	"python3": `
from teahouse_worker import Game, serve
class Once(Game):
    name, version, min_seats = %q, %d, 2
    def setup(self, table): return {"over": False}
    def active(self, state, seat): return seat == 0
    def moves(self, state, seat): return [1]
    def move(self, table, state, seat, move): state["over"] = True
    def view(self, state, seat): return state
    def result(self, state): return [1, 0] if state["over"] else None
serve(Once(), api=2)`,
	"node": `
import { serve } from "teahouse-client/worker";
serve({
  name: %q, version: %d, minSeats: 2, setup: () => ({ over: false }), active: (_, seat) => seat === 0, moves: () => [1],
  move(_, state) { state.over = true; }, view: (state) => state, result: (state) => state.over && [1, 0],
}, { api: 2 });`,
}

// TestRollbackEndsNoGame deploys a release without the version of a live table. Three nodes wait for the table, and one refuses.
func TestRollbackEndsNoGame(t *testing.T) {
	slow(t)
	t.Parallel()
	for name, c := range map[string]struct {
		nodes       int
		interpreter string // "" = a Go game
		next        string // the name of the script's game in the next release
	}{
		"Go":                      {3, "", ""},
		"Python, removed":         {3, "python3", "other"},
		"JavaScript, on one node": {1, "node", "once"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cfg := cluster.Config{Nodes: c.nodes, Gateways: 1, Data: t.TempDir(), Queues: filepath.Join(t.TempDir(), "queues.json")}
			must(t, os.WriteFile(cfg.Queues, []byte(`{"queues": [{"name": "once", "hands": [1], "turn_limit": "1h", "modes": [{"name": "once", "game": "once"}]}]}`), 0o600))
			next, install := "", func(string, int) {}
			if c.interpreter == "" {
				cfg.Executable, next = alias(t, onceSecond), alias(t, onceFirst)
			} else {
				script := filepath.Join(scriptExamples(t, c.interpreter), "once."+map[string]string{"node": "js", "python3": "py"}[c.interpreter])
				install = func(name string, version int) {
					must(t, os.WriteFile(script, fmt.Appendf(nil, onceScripts[c.interpreter], name, version), 0o600))
				}
				cfg.Scripts = host.Scripts{Commands: []string{fmt.Sprintf("%s '%s'", c.interpreter, script)}, Workers: 1, Timeout: 30 * time.Second}
			}
			install("once", 2)
			r := newRestoring(t, cfg)
			p := &venue{ctx: r.ctx, state: r.state}
			open := func() []*client.Table {
				players, _ := p.guests(t, 2)
				p.queue(t, "once", "once", players...)
				tables, _ := p.sit(t, players...)
				return tables
			}
			played, ended := open(), open()
			finish := func() {
				wantOnce(t, r, played, "")
				if got := r.admin("end-table", "--game", "once", "--version", "2", "--reason", "why"); got != "live tables ended: 1\n" {
					t.Errorf("end-table: %s", got)
				}
				wantOnce(t, r, ended, "why")
			}
			if c.interpreter != "" {
				install("no name", 2) // the script does not start
				err := r.Upgrade(r.ctx, next, func(text string) { t.Error(text) })
				if err == nil || !strings.Contains(err.Error(), "nothing was restarted") {
					t.Fatalf("the upgrade to a broken script: %v", err)
				}
			}
			install(c.next, 1)
			must(t, os.WriteFile(cfg.Queues, []byte(`{"queues": [{"name": "q", "modes": [{"name": "gomoku", "game": "gomoku"}]}]}`), 0o600))

			if c.nodes == 1 {
				const refusal = `cannot play the live tables of "once" version 2 (2 open)`
				check := exec.CommandContext(r.ctx, alias(t, nodeProgram), "check-tables", "--game", cfg.Scripts.Commands[0], "--game-timeout", "30s")
				check.Stdin = strings.NewReader(r.admin("games", "--json"))
				if out, err := check.CombinedOutput(); err == nil || !strings.Contains(string(out), refusal) {
					t.Errorf("check-tables: %v\n%s", err, out)
				}
				if err := r.Upgrade(r.ctx, next, func(string) {}); err == nil || !strings.Contains(err.Error(), refusal) ||
					!strings.Contains(err.Error(), "maintenance on --in 0s") {
					t.Fatalf("the rollback: %v", err)
				}
				finish()
				r.must(r.Upgrade(r.ctx, next, func(string) {}))
				return
			}
			waited := false
			r.must(r.Upgrade(r.ctx, next, func(text string) {
				if waited || !strings.Contains(text, "node-1 cannot play the live tables of once version 2") {
					return
				}
				waited = true
				wantRolloutHeld(t, r)
				finish()
			}))
			if !waited {
				t.Error("the rollback has not waited")
			}
		})
	}
}

// wantRolloutHeld expects that every deploy tool would wait after node-1.
func wantRolloutHeld(t *testing.T, r *restoring) {
	state, err := r.State(r.ctx)
	must(t, err)
	r.state = state
	first := slices.IndexFunc(state.Processes, func(p cluster.Process) bool { return p.Name == "node-1" })
	answer, err := http.Get("http://" + state.Processes[first].Addresses["status"] + "/readyz")
	must(t, err)
	answer.Body.Close()
	if answer.StatusCode == http.StatusOK {
		t.Error("node-1 is ready")
	}
	eventually(t, "the stop check to name the tables", func() bool {
		check, _ := operate(t, state).Check(r.ctx, "node-2")
		return strings.Contains(strings.Join(check.Stops, ""), "node-1 cannot play the live tables of once version 2")
	})
}

// wantOnce expects a round of "once" that is voided for a reason, or else plays it to its result.
func wantOnce(t *testing.T, r *restoring, tables []*client.Table, reason string) {
	first := slices.MinFunc(tables, func(a, b *client.Table) int { return a.Seat() - b.Seat() })
	for {
		e, err := first.Receive(r.ctx)
		must(t, err)
		if e.Event.GetPrompt() != nil && reason == "" {
			_, err = first.Move(r.ctx, e.Number, []byte("1"))
			must(t, err)
		}
		if end := e.Event.GetRoundEnded(); end != nil {
			if end.Voided != (reason != "") || end.Reason != reason {
				t.Errorf("the round has ended with %v", end)
			}
			return
		}
	}
}

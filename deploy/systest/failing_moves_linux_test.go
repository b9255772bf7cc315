package systest

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// In these games seat 0 moves, and loses by "lose". Its other listed moves fail. After "break", no move works.
var brittleScripts = map[string]string{
	"python3": `
import os
from teahouse_worker import Game, serve
class Brittle(Game):
    name, min_seats, hands, limit_ms = "brittle", 2, 1, 600_000
    def setup(self, table): return {"last": ""}
    def active(self, s, seat): return seat == 0
    def moves(self, s, seat): return ["lose", "throw", "exit", "view", "large", "break"]
    def move(self, table, s, seat, move):
        if move == "throw" or s["last"] == "break": raise ValueError("slipped")
        if move == "exit": os._exit(1)
        s["last"] = "x" * 300_000 if move == "large" else move
    def view(self, s, seat): return {"n": 1 // (s["last"] != "view")}
    def result(self, s): return [0, 1] if s["last"] == "lose" else None
serve(Brittle())
`,
	"node": `
import { serve } from "teahouse-client/worker";
serve({
  name: "brittle", minSeats: 2, hands: 1, limitMs: 600000,
  setup: () => ({ last: "" }),
  active: (s, seat) => seat === 0,
  moves: () => ["lose", "throw", "exit", "view", "large", "break"],
  move(table, s, seat, move) {
    if (move === "throw" || s.last === "break") throw new Error("slipped");
    if (move === "exit") process.exit(1);
    s.last = move === "large" ? "x".repeat(300000) : move;
  },
  view: (s) => ({ n: s.last === "view" ? s.no.such : 1 }),
  result: (s) => (s.last === "lose" ? [0, 1] : null),
});
`,
}

// node/shard tests the same rule for Go games, and with clocks and hangs.
func TestFailingMovesOfScripts(t *testing.T) {
	slow(t)
	t.Parallel()
	for interpreter, file := range map[string]string{"python3": "brittle.py", "node": "brittle.mjs"} {
		t.Run(interpreter, func(t *testing.T) {
			t.Parallel()
			script := filepath.Join(scriptExamples(t, interpreter), file)
			must(t, os.WriteFile(script, []byte(brittleScripts[interpreter]), 0o600))
			p := startVenue(t, cluster.Config{
				Data: t.TempDir(), State: filepath.Join(t.TempDir(), "state.json"),
				Scripts: host.Scripts{Workers: 1, Timeout: 30 * time.Second, Commands: []string{fmt.Sprintf("%s '%s'", interpreter, script)}},
			})
			// play opens a table and makes the moves, of which all but "lose" and "break" must be refused.
			play := func(match bool, moves ...string) (*inbox, game.TableID) {
				all, ids := p.inboxes(t, 2)
				opened, err := p.shop.OpenTable(p.ctx, operator.TableOrder{Key: ids[0], Game: "brittle", Players: ids, Correspondence: match})
				must(t, err)
				var at *client.Table
				var prompt uint64
				if match {
					p.row(t, all[0], uint64(opened.Table), wirepb.Match_OPEN)
					var view *wirepb.TableView
					at, view = p.visit(t, all[0], uint64(opened.Table))
					prompt = view.GetPrompt().GetNumber()
				} else {
					tables, _ := p.sit(t, player{Client: all[0].Client}, player{Client: all[1].Client})
					at = tables[0]
				}
				for _, move := range moves {
					for prompt == 0 {
						e, err := at.Receive(p.ctx)
						must(t, err)
						if e.Event.GetPrompt() != nil {
							prompt = e.Number
						}
					}
					_, err := at.Move(p.ctx, prompt, fmt.Appendf(nil, "%q", move))
					if move == "lose" || move == "break" {
						must(t, err)
						prompt = 0
					} else if game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_INTERNAL {
						t.Fatalf("%s gets %v", move, err)
					}
				}
				return all[0], opened.Table
			}
			awaitEvent := func(event string, id game.TableID) {
				eventually(t, event, func() bool { _, sent := p.events.Load(fmt.Sprint(event, " ", uint64(id))); return sent })
			}
			for _, match := range []bool{false, true} {
				_, id := play(match, "throw", "throw", "throw", "view", "large", "exit", "lose")
				awaitEvent("round.ended", id)
			}
			_, id := play(false, "break", "throw")
			awaitEvent("round.voided", id)
			awaitProblem := func(runbook, text string) {
				eventually(t, runbook+" with "+text, func() bool {
					result, err := operate(t, p.state).Health(p.ctx)
					return err == nil && slices.ContainsFunc(result.Problems, func(p health.Problem) bool {
						return p.Runbook == runbook && strings.Contains(p.What, text)
					})
				})
			}
			awaitProblem(health.TableBroken, fmt.Sprint(id))
			stuck, id := play(true, "break", "throw")
			p.row(t, stuck, uint64(id), wirepb.Match_PAUSED)
			awaitProblem(health.GameFailed, "Error: slipped")
		})
	}
}

package scripttest

import (
	"fmt"
	"strings"
	"testing"

	"teahouse/node/shard/scriptpool"
)

func TestReport(t *testing.T) {
	const script = `
import json, teahouse_worker
from teahouse_worker import *
class Once(Game):
    name, min_seats, max_seats = "once", 2, 2
    def setup(self, table): return {"over": False}
    def active(self, state, seat): return seat == 0
    def moves(self, state, seat): return [1]
    def move(self, table, state, seat, move): state["over"] = True
    def view(self, state, seat): return state
    def result(self, state): return [0, 0] if state["over"] else None
    def after_hand(self, table, state, ending): pass
%s
serve(Once(), api=2)`
	const outdated = `
describe = teahouse_worker._description
teahouse_worker._description = lambda *args: json.dumps({**json.loads(describe(*args)), "check": False})`
	for _, c := range []struct{ change, want, never string }{
		{"", "a round was not over", "library"},
		{"Once.open_seats = True", "once: ok\n", "not over"},
		{"Once.hands = 1", "once: ok\n", "not over"},
		{"Once.after_hand = lambda self, table, state, ending: Outcome(carry=1 / state['over'])", `{"reason":"resignation","seats":[`, "for seat"},
		{"Once.move = lambda self, table, state, seat, move: 1 / 0", "move for seat 0", "the ending"},
		{"Once.after_hand = lambda self, table, state, ending: Outcome(carry=7) if table.hand == 1 else {7: None}[table.carried]", "once: ok", "KeyError"},
		{outdated, scriptpool.OutdatedLibrary + "\nonce: ok, but see the warnings", "exceptions"},
	} {
		var out strings.Builder
		err := Run(t.Context(), worker(t, "python3", "-c", fmt.Sprintf(script, c.change)), Config{Hands: 4}, &out)
		if got := fmt.Sprint(out.String(), err); !strings.Contains(got, c.want) || strings.Contains(got, c.never) {
			t.Errorf("%s\n got %s\nwant %q without %q", c.change, got, c.want, c.never)
		}
	}
}

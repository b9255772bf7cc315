package scripttest

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"

	"teahouse/pkg/gamecase"
)

const counting = `
from teahouse_worker import *
class Counting(Game):
    name, min_seats, max_seats = "counting", 2, 3
    def setup(self, table): return {"sum": 0, "seats": table.seats}
    def active(self, state, seat): return state["sum"] %% state["seats"] == seat
    def move(self, table, state, seat, move): state["sum"] += move
    def view(self, state, seat): return state
    def result(self, state): return [0] * state["seats"] if state["sum"] > 5 else None
    %s
serve(Counting())`

func TestRunFindsMistakes(t *testing.T) {
	const listed = "def moves(self, state, seat): return [1, 2]\n    "
	lamps := func(fill string) string { // its change fails unless it gets the key and an int
		return "inventory = Inventory({'lamps': 5}, lambda own, n: {'lamps': range(own['lamps'])[n]}" + fill + ")"
	}
	for _, c := range []struct {
		members string
		cfg     Config
		want    string // text expected in the output or the error
	}{
		{listed, Config{}, "counting: ok"},
		{listed + "hands, teams, max_seats, limit_ms, options = 4 / 2, [[0.0], [1.0]], 2.0, 1e4, [Option('n', 2.0, 1.0, 3.0)]", Config{}, "counting: ok"},
		{listed + "def result(self, state): return [4 / 2] * state['seats'] if state['sum'] > 5 else None", Config{}, "counting: ok"},
		{listed + "def result(self, state): return [1 / 2] * state['seats'] if state['sum'] > 5 else None", Config{}, "result must return"},
		{listed + "def stage(self, state): return 2 / 2\n    def prompt(self, state, seat): return Prompt(limit_ms=5e3)", Config{}, "counting: ok"},
		{listed + lamps(", fill=True"), Config{Inventories: []string{"{}"}, Requests: []string{"4.0"}}, "counting: ok"},
		{listed + lamps(""), Config{Inventories: []string{"{}"}, Requests: []string{"4"}}, "counting: ok"},
		{"", Config{}, "--move"},
		{"partial_moves = True\n    def moves(self, state, seat): return []", Config{}, "moves returns an empty list"},
		{"partial_moves, move_shape = True, int\n    def moves(self, state, seat): return []", Config{Moves: []string{"1"}}, "counting: ok"},
		{"def moves(self, state, seat): return [1] * (state['sum'] % 2 == seat)\n    def active(self, state, seat): return True", Config{}, "counting: ok"},
		{listed + "def carry(self, table, state): return 1 / 0", Config{}, "counting: carry or roundOver/round_over failed"},
		{"", Config{Moves: []string{"1"}}, "warning: the game accepts the junk true"},
		{"def move(self, table, state, seat, move): state['sum'] += len(move + '')", Config{Moves: []string{`"a"`}}, "warning: the game fails on the junk"},
		{"move_shape = int", Config{Moves: []string{"1"}}, "counting: ok"},
		{"move_shape = int", Config{Moves: []string{`"1"`}}, "move must be of the type integer"},
		{"move_shape = list[int]", Config{}, `"move_shape" needs int`},
		{"move_shape = {'bid': [int, str]}", Config{}, `move_shape: "bid": an array must have one item`},
		{"", Config{Moves: []string{"one"}}, `--move "one" is not JSON`},
		{"", Config{Requests: []string{"{buy}"}}, `--request "{buy}" is not JSON`},
		{listed + "def hand(self): pass\n    def turn(self): pass\n    SIZE = width = 3", Config{}, "counting: ok"},
		{listed + "def view(self, state, seat): import time; return {'now': time.time_ns()}", Config{}, `warning: a view does not follow from the state alone: its field "now"`},
		{listed + "def view(self, state, seat): return {'left': list(set('abcdefgh'))}", Config{}, `its field "left" differs only in order`},
		{listed + "max_players = 4", Config{}, `"max_players" is not a setting`},
		{listed + "limit = 5", Config{}, `did you mean "limit_ms"`},
		{listed + "def on_timeout(self): pass", Config{}, `did you mean "timeout"`},
		{listed + `hands = "two"`, Config{}, `"hands" needs an int`},
		{listed + `increment_ms = "two"`, Config{}, "the setting increment_ms cannot hold this string, want a whole number"},
		{listed + "increment_ms = 5", Config{}, "an increment needs a reserve"},
		{listed + "def move(self, table, state, seat, move): raise Reject('no')", Config{}, "a listed move of seat 0 is rejected"},
		{listed + "def move(self, table, state, seat, move): return False", Config{}, "raise Reject"},
		{listed + "def resign(self, table, state, seat): print('\\x1b[2J'); 1 / 0", Config{}, "ZeroDivisionError"},
		{listed + "def timeout(self, table, state, seat): pass", Config{}, "timeouts do not end the hand"},
		{listed + "def finished(self, state, seat): return state['sum'] > 5", Config{}, "hand 2 of a round with 2 seats: seat 0 was finished"},
		{listed + "def finished(self, state, seat): return state['sum'] > 5\n    hands = 1", Config{}, "counting: ok"},
		{listed + "def finished(self, state, seat): return state['sum'] > 5\n    open_seats = True", Config{}, "counting: ok"},
		{listed + "def carry(self, table, state): return (table.carried or '') + 'x' * 5000", Config{}, "the carried value has 20002 bytes"},
		{listed + "def round_over(self, table, state): return 1 / (table.hand - 9) > 0", Config{}, "hand 9 of a round with 2 seats"},
		{listed + "open_seats = True\n    def carry(self, table, state): return [(table.carried or table.totals)[s] for s in range(table.seats)]", Config{}, "after players have come or gone"},
		{listed + "draw_offers = True\n    def carry(self, table, state): return table.hand", Config{}, "same carried value again"},
		{"def moves(self, state, seat): return [1] if seat else []", Config{Moves: []string{"1"}}, "has no legal move"},
		{listed + "def validate(self, table):\n        if not table.data: raise Reject('no map')", Config{}, "every setup was refused"},
		{listed + "def validate(self, table):\n        if not table.data: raise Reject('no map')", Config{Data: "[1]"}, "counting: ok"},
	} {
		if strings.Contains(c.want, "do not end") && os.Getenv("TEAHOUSE_SLOW") == "" { // it takes thousands of calls
			continue
		}
		var out strings.Builder
		c.cfg.Hands = 8
		err := Run(t.Context(), worker(t, "python3", "-c", fmt.Sprintf(counting, c.members)), c.cfg, &out)
		warned := strings.Contains(out.String(), "ok, but see the warnings")
		passes := c.want == "counting: ok"
		if got := fmt.Sprint(out.String(), err); !strings.Contains(got, c.want) || (err == nil && !warned) != passes || strings.Contains(got, "\x1b") {
			t.Errorf("%s\n got %s\nwant %s", c.members, got, c.want)
		}
	}
}

func TestRunPrintsAStackOnce(t *testing.T) {
	var out strings.Builder
	err := Run(t.Context(), worker(t, "python3", "-c", fmt.Sprintf(counting, "print('loading'.upper(), flush=True); 1 / 0")), Config{Hands: 4}, &out)
	got := fmt.Sprint(out.String(), err)
	if err == nil || strings.Count(got, "Traceback") != 1 || strings.Count(got, "LOADING") != 1 {
		t.Errorf("a script that does not load gives:\n%s", got)
	}
}

func TestRunChecksInventories(t *testing.T) {
	const rules = `def moves(self, state, seat): return [1, 2]
    def after_hand(self, table, state, ending):
        assert table.origin == "queue" and "coins" in table.players[1].inventory
        return Outcome(changes=%s)
    inventory = %s`
	const coins, wallet = `[{"add": {"coins": 1}}] + [None] * (table.seats - 1)`, `Inventory({"coins": 0}, lambda own, request: request)`
	for _, c := range []struct {
		changes, inventory string
		cfg                Config
		want               string
	}{
		{coins, wallet, Config{}, "pass some requests with --request"},
		{coins, wallet, Config{Inventories: []string{`{"coins": "many"}`}}, `of seat 0 does not fit: the value of "coins"`},
		{coins, wallet, Config{Requests: []string{`{"coins": "many"}`}}, `"coins" must be a number`},
		{coins, wallet, Config{Inventories: []string{`{"coins": 1}`, "{}"}}, "pass some requests with --request"},
		{coins, wallet, Config{Inventories: []string{"[]"}}, "--inventory: an inventory must be a JSON object"},
		{coins, wallet, Config{Requests: []string{"1"}}, "inventory.change must return the new inventory"},
		{coins, `Inventory({"coins": 0})`, Config{Requests: []string{"1"}}, "has no change function"},
		{coins, `Inventory({"a": "x" * 4096})`, Config{}, "the initial inventory: the inventory has 4104 bytes"},
		{"[None]", wallet, Config{}, "a change or None for each of 2 seats"},
		{coins, "None", Config{Requests: []string{"1"}}, "need a game that declares an inventory"},
	} {
		var out strings.Builder
		c.cfg.Hands = 4
		source := strings.Replace(fmt.Sprintf(counting, fmt.Sprintf(rules, c.changes, c.inventory)), "Counting())", "Counting(), api=2)", 1)
		err := Run(t.Context(), worker(t, "python3", "-c", source), c.cfg, &out)
		if got := fmt.Sprint(out.String(), err); !strings.Contains(got, c.want) || (err == nil) != strings.HasPrefix(c.want, "pass") {
			t.Errorf("%s, %s, %+v\n got %s\nwant %s", c.changes, c.inventory, c.cfg, got, c.want)
		}
	}
}

// The order of simultaneous timeouts, the default bot's moves and the script's random numbers all follow from the seed.
func TestRunReplaysCases(t *testing.T) {
	pool := worker(t, "python3", "-c", `
from teahouse_worker import *
class Noting(Game):
    name, min_seats, max_seats = "noting", 8, 8
    def setup(self, table): return {"notes": []}
    def active(self, state, seat): return all(note[0] != seat for note in state["notes"])
    def moves(self, state, seat): return list(range(100))
    def move(self, table, state, seat, move): state["notes"].append([seat, move, table.random.randrange(1000)])
    def view(self, state, seat): return {}
    def result(self, state): return [0] * 8 if len(state["notes"]) == 8 else None
serve(Noting())`)
	script, err := Watch(t.Context(), pool)
	if err != nil {
		t.Fatal(err)
	}
	defer script.Close()
	games, err := script.Games(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	c := gamecase.Case{Game: "noting", Seats: 8, Seed: "a", Steps: []gamecase.Step{{Op: gamecase.Timeout, Seats: []int{0, 1, 2, 3, 4, 5, 6}}}}
	setup, err := c.Setup(games[0])
	if err != nil {
		t.Fatal(err)
	}
	h, err := gamecase.Deal(games[0], setup)
	if err == nil {
		_, err = c.Steps[0].Apply(h)
	}
	if err != nil {
		t.Fatal(err)
	}
	c.State = gamecase.State(h)
	if move, err := h.(*hand).BotMove(7); err != nil || move == nil || h.Prompt(7).Serial == 0 {
		t.Errorf("the bot's move is %q, %v, and the prompt after it %+v", move, err, h.Prompt(7))
	}

	dir := t.TempDir()
	test := func(name, want string, fails bool) {
		t.Helper()
		if _, err := c.Save(dir, name); err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		if err := Run(t.Context(), pool, Config{Hands: 4, Cases: dir}, &out); (err != nil) != fails || !strings.Contains(out.String(), want) {
			t.Errorf("%s: got %v\n%s", name, err, &out)
		}
	}
	test("same", "same.case.json: ok", false)
	c.Seed = "b"
	test("reseeded", "reseeded.case.json: FAILED: state.notes[0]", true)
	if err := Run(t.Context(), pool, Config{Hands: 4, Cases: dir + "/missing"}, io.Discard); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a missing directory gives %v", err)
	}
}

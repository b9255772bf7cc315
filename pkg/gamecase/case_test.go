package gamecase_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"teahouse/pkg/base/textfile/textfiletest"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/gamecase"
)

type state struct {
	Sum  int64          `json:"sum"`
	Last map[string]int `json:"last"`
}

// adding is a game in which two seats add numbers in any order, until the sum is 10 or more.
func adding() game.Game {
	return typed.New(typed.Game[state, int64, state]{
		Name: "adding", MinSeats: 2,
		Options: []game.Option{typed.Number("start", 0, -5, 5)},
		Setup:   func(t typed.Table) state { return state{Sum: int64(t.Int("start"))} },
		Active:  func(*state, int) bool { return true },
		Move: func(t typed.Table, s *state, seat int, n int64) error {
			if n == 13 {
				panic("unlucky")
			}
			s.Sum, s.Last = s.Sum+n, map[string]int{"seat": seat, "ms": int(t.Elapsed.Milliseconds())}
			return nil
		},
		Timeout:   func(_ typed.Table, s *state, _ int) { s.Sum++ },
		View:      func(s *state, _ int) state { return *s },
		Result:    func(s *state) ([]int64, bool) { return []int64{s.Sum % 1000, 0}, s.Sum >= 10 },
		Carry:     func(t typed.Table, _ *state) any { return []any{t.Hand, t.Carried} },
		RoundOver: func(t typed.Table, _ *state) bool { return t.Totals[0] >= 100 },
	})
}

const (
	head  = `{"game": "adding", "seats": 2, "seed": "茶", `
	won   = `"steps": [{"op": "move", "seat": 0, "move": 10}]`
	steps = `"steps": [{"op": "timeout", "seats": [0, 1]}, {"op": "move", "seat": 1, "move": 3, "elapsed_ms": 70}]`
)

func read(t testing.TB, text string) (*gamecase.Case, error) {
	path := filepath.Join(t.TempDir(), "a.case.json")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return gamecase.Read(path)
}

var samples = map[string]string{ // the file, and a part of its error
	head + steps + `}`: "",
	head + won + `, "carry": [1, null], "round_over": false}`:                                             "",
	head + won + `, "hand": 3, "totals": [90, 0], "carried": "x", "carry": [3, "x"], "round_over": true}`: "",
	head + won + `, "carry": [2, null]}`:                                                                  "carry[0] is 1",
	head + won + `, "round_over": true}`:                                                                  "round_over is false",
	head + `"carry": 1}`:                                                                                  "the hand is not over",
	head + `"totals": [1]}`:                                                                               "totals has 1 values for 2 seats",
	head + `"hand": 10001}`:                                                                               "hand is 10001",

	head + steps + `, "state": {"sum": 5.0, "last": {"seat": 1, "ms": 70}}}`:                                     "",
	head + steps + `, "options": {"start": 5}, "state": {"sum": 10}, "scores": [10, 0]}`:                         "",
	head + steps + `, "state": {"sum": 6}}`:                                                                      "state.sum is 5, and the case expects 6",
	head + steps + `, "state": {"total": 5}}`:                                                                    "state.total is absent, and the case expects 5",
	head + steps + `, "state": {"last": {"seat": 1}}}`:                                                           "state.last.ms is 70, and the case expects absent",
	head + steps + `, "state": {"last": null}}`:                                                                  "and the case expects null",
	head + steps + `, "scores": [5, 0]}`:                                                                         "the hand is not over",
	head + steps + `, "options": {"start": 5}, "scores": [0, 10]}`:                                               "the scores are [10 0]",
	head + steps + `, "options": {"strat": 5}}`:                                                                  "options: ",
	head + `"steps": [{"op": "move", "seat": 0, "move": 13}]}`:                                                   "step 1, seat 0 plays 13: panic: unlucky",
	head + `"steps": [{"op": "move", "seat": 0, "move": "x"}]}`:                                                  "step 1, seat 0 plays \"x\": MOVE_MALFORMED",
	head + `"steps": [{"op": "move", "seat": 0, "move": 10}, {"op": "resign", "seat": 0}]}`:                      "step 2, seat 0 resigns: the hand is already over",
	head + `"steps": [{"op": "expire"}]}`:                                                                        "no timed phase",
	head + `"steps": [{"op": "move", "move": 1}]}`:                                                               `step 1: "move" takes the fields [op, seat, move], and this step has [op, move]`,
	head + `"steps": [{"op": "timeout", "seat": 1}]}`:                                                            `takes the fields [op, seats]`,
	head + `"steps": [{"op": "timeout", "seats": [1, 1]}]}`:                                                      "seat 1 is given twice",
	head + `"steps": [{"op": "resign", "seat": 2}]}`:                                                             "there is no seat 2",
	head + `"steps": [{"op": "pass"}]}`:                                                                          `op is "pass"`,
	head + `"steps": [{"op": "move", "seat": 0, "move": 1, "elapsed_ms": -1}]}`:                                  "elapsed_ms is -1",
	head + "\n" + `"moves": []}`:                                                                                 `a.case.json: line 2: unknown field "moves"`,
	head + `"dealer": 2}`:                                                                                        "dealer is 2",
	head + `"seat_data": [1]}`:                                                                                   "seat_data has 1 values for 2 seats",
	`{"game": "adding", "seats": 2}`:                                                                             `required field "seed" is missing`,
	`{"game": "adding", "seats": 3, "seed": ""}`:                                                                 "seats is 3, and adding has 2 to 2",
	head + `"steps": [{"op": "move", "seat": 0, "move": 9007199254740993}], "state": {"sum": 9007199254740992}}`: "state.sum is 9007199254740993",
}

func TestReadAndReplay(t *testing.T) {
	for text, want := range samples {
		c, err := read(t, text)
		if err == nil {
			err = c.Replay(adding())
		}
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s\n got %v\nwant %s", text, err, want)
		}
	}
}

func TestSaveNeverOverwritesOrLeavesItsDirectory(t *testing.T) {
	c, err := read(t, head+steps+`, "state": {"note":"<b>"}}`)
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), gamecase.Dir)
	path, err := c.Save(dir, "first")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"first", "", "../first", "a/b", "a\u202eb", ".hidden", strings.Repeat("a", 65)} {
		if path, err := (&gamecase.Case{Game: "other", Seats: 1}).Save(dir, name); err == nil {
			t.Errorf("the name %q has written %s", name, path)
		}
	}
	if all, err := gamecase.Files(dir); err != nil || !reflect.DeepEqual(all, []string{path}) {
		t.Errorf("the files are %v, %v", all, err)
	}
	for _, name := range []string{"平局", "café", "cafe\u0301-2", "बराबरी"} {
		if path, err := c.Save(t.TempDir(), name); err != nil || filepath.Base(path) != name+".case.json" {
			t.Errorf("the name %q gives %s, %v", name, path, err)
		}
	}
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	textfiletest.Check(t, string(text), c, gamecase.Read)
}

func FuzzCase(f *testing.F) {
	for text := range samples {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		c, err := read(t, text)
		if err != nil {
			return
		}
		if err := c.Replay(adding()); err != nil && strings.Contains(err.Error(), ": panic: runtime error") {
			t.Fatal(err)
		}
		path, err := c.Save(t.TempDir(), "again")
		if err != nil {
			t.Fatal(err)
		}
		again, err := gamecase.Read(path)
		if err != nil || !reflect.DeepEqual(decoded(c), decoded(again)) {
			t.Fatalf("saving has changed %+v to %+v: %v", c, again, err)
		}
	})
}

func decoded(c *gamecase.Case) (value any) {
	text, _ := json.Marshal(c)
	_ = json.Unmarshal(text, &value)
	return value
}

package typed_test

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/gametest"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/game/typed/typedtest"
)

type climb struct {
	Turn, Sum int
	Seen      map[int]int `json:",omitempty"` // stands for a new field
}

type climbing = typed.Game[climb, int, any]

func release(version uint32, change func(*climbing)) game.Game {
	def := climbing{
		Name: "climb", MinSeats: 2, Version: version,
		Setup:  func(typed.Table) climb { return climb{} },
		Active: func(s *climb, seat int) bool { return s.Turn%2 == seat },
		Moves:  func(*climb, int) []int { return []int{1, 2} },
		Move: func(t typed.Table, s *climb, _, move int) error {
			s.Turn, s.Sum = s.Turn+1, s.Sum+move+t.Rand.IntN(2)
			return nil
		},
		View:   func(s *climb, _ int) any { return map[string]int{"turn": s.Turn} },
		Result: func(s *climb) ([]int64, bool) { return []int64{int64(s.Sum), 0}, s.Turn == 6 },
	}
	change(&def)
	return typed.New(def)
}

func TestRecordedHandsFindIncompatibleChanges(t *testing.T) {
	dir := t.TempDir()
	first := release(1, func(*climbing) {})
	if gametest.Replay(first, dir) == nil {
		t.Error("a directory without recordings passes")
	}
	typedtest.Compatible(t, first, dir)
	before := func(f func(typed.Table, *climb)) func(*climbing) {
		return func(def *climbing) {
			move := def.Move
			def.Options = []game.Option{typed.Bool("double", false)}
			def.Move = func(t typed.Table, s *climb, seat, m int) error { f(t, s); return move(t, s, seat, m) }
		}
	}
	field := before(func(_ typed.Table, s *climb) { s.Seen = map[int]int{s.Turn: 1} })
	for name, c := range map[string]struct {
		version uint32
		change  func(*climbing)
		says    string
	}{
		"a field and an option": {2, field, ""},
		"a time limit":          {2, func(d *climbing) { d.Limit = time.Hour }, ""},
		"a rule for new tables": {2, before(func(t typed.Table, s *climb) {
			if t.Bool("double") || t.Version >= 2 {
				s.Sum++
			}
		}), ""},
		"the same version":      {1, field, "raise the game's version"},
		"a rule for all tables": {2, before(func(_ typed.Table, s *climb) { s.Sum++ }), "snapshot.state.Sum was"},
		"another random draw":   {2, before(func(t typed.Table, _ *climb) { t.Rand.Int() }), "tables of version 1"},
		"a field that only Setup fills": {2, func(d *climbing) {
			before(func(_ typed.Table, s *climb) { s.Seen[0]++ })(d)
			d.Setup = func(typed.Table) climb { return climb{Seen: map[int]int{0: 0}} }
		}, "continuing from the state that version 1 saved"},
		"another legal move": {2, func(d *climbing) { d.Moves = func(*climb, int) []int { return []int{1, 2, 3} } }, "3 listed moves"},
		"a rejected move":    {2, func(d *climbing) { d.Move = func(typed.Table, *climb, int, int) error { return errors.New("no") } }, "rejected"},
		"a timeout":          {2, func(d *climbing) { d.Timeout = func(_ typed.Table, s *climb, _ int) { s.Turn++ } }, "tables of version 1"},
		"a resignation":      {2, func(d *climbing) { d.Resign = func(_ typed.Table, s *climb, _ int) { s.Turn = 6 } }, "resignation"},
		"a renamed view":     {2, func(d *climbing) { d.View = func(s *climb, _ int) any { return map[string]int{"n": s.Turn} } }, "view.turn"},
		"other seats":        {2, func(d *climbing) { d.MinSeats = 3 }, "2 seats, want 3"},
		"another scoring":    {2, func(d *climbing) { d.Scoring = game.Ranks }, "scoring"},
	} {
		if err := gametest.Replay(release(c.version, c.change), dir); (err == nil) != (c.says == "") || err != nil && !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v, want %q", name, err, c.says)
		}
	}
	for name, snapshot := range map[string]string{"renamed": `{"Turn":0,"Total":0}`, "retyped": `{"Turn":0,"Sum":"0"}`} {
		for version := range uint32(2) {
			changed := typed.New(typed.Game[json.RawMessage, int, any]{
				Name: "climb", MinSeats: 2, Version: version + 1,
				Setup:  func(typed.Table) json.RawMessage { return []byte(snapshot) },
				Active: func(_ *json.RawMessage, seat int) bool { return seat == 0 },
				Moves:  func(*json.RawMessage, int) []int { return []int{1, 2} },
				Move:   func(typed.Table, *json.RawMessage, int, int) error { return nil },
				View:   func(*json.RawMessage, int) any { return map[string]int{"turn": 0} },
				Result: func(*json.RawMessage) ([]int64, bool) { return nil, false },
			})
			if err := gametest.Replay(changed, dir); err == nil || !strings.Contains(err.Error(), "add a field instead") || strings.Contains(err.Error(), "raise") {
				t.Errorf("a %s field in version %d: %v", name, version+1, err)
			}
		}
	}
	if err := os.Truncate(filepath.Join(dir, "climb.v1.json.gz"), 100); err != nil {
		t.Fatal(err)
	}
	if err := gametest.Replay(first, dir); err == nil || !strings.Contains(err.Error(), "not a recording") {
		t.Errorf("a truncated file: %v", err)
	}
}

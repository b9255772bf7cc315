package table_test

import (
	"errors"
	"fmt"
	"testing"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

// runner runs a trial's tasks, and reports a panic as a worker would.
func (r fixtureRound) runner() table.Runner {
	return func(task *script.Task) (result script.Result, err error) {
		defer func() {
			if recover() != nil {
				err = script.ErrException
			}
		}()
		return task.Run(r.Context(), r.worker)
	}
}

// unconcludable returns a fixture that fails to conclude its hands.
func (f fixture) unconcludable() fixture {
	f.afterHand = func(int) []int64 { panic("no places") }
	return f
}

func TestTrialOfAMove(t *testing.T) {
	fixture{scores: []int64{1, 0}, active: []int{0}}.unconcludable().inBothForms(t, "", func(t *testing.T, f fixture) {
		r := f.open(t, versions.TrueResults.Level(), &linkpb.CreateTable{})
		trial, position := r.table.Trial(), r.table.Position()
		try := func(seat int, move string) error {
			s := r.table.Message().Seats[seat]
			_, err := trial.Move(r.runner(), from(s, &tablepb.Move{Prompt: s.Prompt.GetNumber(), Move: asJSON(move)}), r.now)
			return err
		}
		if err := try(0, "pass"); err != nil {
			t.Errorf("a move that works: %v", err)
		}
		if err := try(0, "end"); !errors.Is(err, script.ErrException) || script.Costly(err) {
			t.Errorf("a move whose hand cannot be concluded: %v", err)
		}
		if _, rejected := errors.AsType[*game.Error](try(1, "pass")); !rejected {
			t.Error("a move out of turn is not rejected")
		}
		if r.table.Position() != position || !trial.Unplayed {
			t.Error("the trials have changed the table")
		}
		if r.play("0:pass"); r.table.Trial().Unplayed {
			t.Error("the round is unplayed after a move")
		}
	})
}

func TestMovesForAnAwaitedSeat(t *testing.T) {
	for _, noBot := range []bool{false, true} {
		fixture{scores: []int64{1, 0, 0, 0}, active: []int{0, 1, 2}, noBot: noBot}.inBothForms(t, fmt.Sprint("no bot ", noBot), func(t *testing.T, f fixture) {
			r := f.open(t, versions.TrueResults.Level(), &linkpb.CreateTable{})
			r.play("0:a 0:b 1:c 1:d 2:draw")
			trial := r.table.Trial()
			if trial.Awaited(4) != nil || trial.Awaited(5) != nil {
				t.Error("a seat without a prompt, or a stranger, is awaited")
			}
			for player, latest := range map[uint64]string{1: `["d" "b"]`, 2: `["d"]`, 3: `["d"]`} {
				a, offered := trial.Awaited(player), `["end"]`
				if f.scripted || noBot {
					offered = `[]`
				}
				if fmt.Sprintf("%s", a.Latest) != latest || fmt.Sprintf("%s", a.Offered) != offered || (a.Bot != nil) != f.scripted || a.Full {
					t.Errorf("player %d: %+v, want the latest moves %s and the offered ones %s", player, a, latest, offered)
				}
				a.Move.Move = asJSON("pass")
				if _, err := trial.Move(r.runner(), &tablepb.Command{Body: &tablepb.Command_Move{Move: a.Move}}, r.now); err != nil {
					t.Errorf("player %d cannot move: %v", player, err)
				}
			}
		})
	}
}

// These games fail only once a hand ends.
func TestRepeatPlaysANewHand(t *testing.T) {
	scores := []int64{1, 0, 0}
	for _, c := range []struct {
		name        string
		fixture     fixture
		seats       []*linkpb.Seat
		first, then string
		fails       bool
	}{
		{"no move ends the hand", fixture{scores: scores}, nil, "pass", "pass", false},
		{"a later move ends it", fixture{scores: scores}, nil, "pass", "end", true},
		{"a phase follows the last move", fixture{scores: scores, pause: true}, nil, "end", "pass", true},
		{"a bot moves", fixture{scores: scores, active: []int{2}}, withBot(), "pass", "end", true},
	} {
		c.fixture.unconcludable().inBothForms(t, c.name, func(t *testing.T, f fixture) {
			r := f.open(t, versions.TrueResults.Level(), &linkpb.CreateTable{Seats: c.seats})
			accepted, err := r.table.Trial().Repeat(r.runner(), asJSON(c.first), asJSON(c.then), r.now)
			if !accepted || errors.Is(err, script.ErrFailed) != c.fails {
				t.Errorf("accepted = %t: %v", accepted, err)
			}
		})
	}
}

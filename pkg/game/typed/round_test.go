package typed_test

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/gametest"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/game/typed/typedtest"
)

// remembering is the climbing game, in which each hand starts from the last one's sum.
func remembering(version uint32, change func(*climbing)) game.Game {
	return release(version, func(d *climbing) {
		d.Setup = func(t typed.Table) climb { return climb{Sum: len(t.Carried)} }
		d.Carry = func(_ typed.Table, s *climb) any { return strings.Repeat("x", s.Sum) }
		d.RoundOver = func(t typed.Table, _ *climb) bool { return t.Totals[0] >= 100 }
		change(d)
	})
}

func TestRoundsKeepTheContract(t *testing.T) { typedtest.Run(t, remembering(1, func(*climbing) {})) }

func TestRecordedHandsFindChangesOfAfterHand(t *testing.T) {
	answering := func(version uint32, o typed.Outcome) game.Game {
		return release(version, func(d *climbing) {
			d.AfterHand = func(typed.Table, *climb, game.Ending) typed.Outcome { return o }
		})
	}
	dir := t.TempDir()
	typedtest.Compatible(t, answering(1, typed.Outcome{Carry: 1}), dir)
	for says, o := range map[string]typed.Outcome{
		"the carried value was": {Carry: 2}, "the round ends": {Carry: 1, RoundOver: true}, "places [2 1]": {Carry: 1, Places: []int64{5, 3}},
	} {
		if err := gametest.Replay(answering(2, o), dir); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("got %v, want %q", err, says)
		}
	}
}

func TestAfterHandMustBeDeterministic(t *testing.T) {
	var calls atomic.Int64
	g := release(1, func(d *climbing) {
		d.AfterHand = func(typed.Table, *climb, game.Ending) typed.Outcome { return typed.Outcome{Carry: calls.Add(1)} }
	})
	promises := gametest.Promises()
	rounds := promises[slices.IndexFunc(promises, func(p gametest.Promise) bool { return p.Name == "rounds" })]
	if err := rounds.Check(g, gametest.Config{}); err == nil || !strings.Contains(err.Error(), "the end of the hand is") {
		t.Errorf("got %v", err)
	}
}

func TestRecordedHandsFindChangesOfTheRound(t *testing.T) {
	dir := t.TempDir()
	typedtest.Compatible(t, remembering(1, func(*climbing) {}), dir)
	for says, change := range map[string]func(*climbing){
		"the carried value was": func(d *climbing) { d.Carry = func(typed.Table, *climb) any { return 1 } },
		"the round ends":        func(d *climbing) { d.RoundOver = func(typed.Table, *climb) bool { return true } },
		"seat 1 is finished":    func(d *climbing) { d.Finished = func(_ *climb, seat int) bool { return seat == 1 } },
		"state.Sum was":         func(d *climbing) { d.Setup = func(typed.Table) climb { return climb{} } },
		"no increment": func(d *climbing) {
			move := d.Move
			d.Move = func(t typed.Table, s *climb, seat, m int) error {
				t.NoIncrement()
				return move(t, s, seat, m)
			}
		},
	} {
		if err := gametest.Replay(remembering(2, change), dir); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("got %v, want %q", err, says)
		}
	}
}

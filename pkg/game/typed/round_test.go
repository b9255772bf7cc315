package typed_test

import (
	"strings"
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

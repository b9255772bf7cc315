package clock

import (
	"testing"
	"time"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
)

func TestLengthOfAPhaseInAMatch(t *testing.T) {
	const turn, own = 72 * time.Hour, 20 * time.Second
	for name, c := range map[string]struct {
		hidden bool
		prompt game.Prompt
		want   time.Duration
	}{
		"a prompt":                       {false, game.Prompt{Serial: 1}, turn},
		"a pause":                        {false, game.Prompt{}, own},
		"hidden clocks, a secret prompt": {true, game.Prompt{Serial: 1, Secret: true}, turn},
		"hidden clocks, no prompt":       {true, game.Prompt{}, turn},
	} {
		clock := newClock(&tablepb.Clock{Declared: true, Correspondence: true, TurnMs: Milliseconds(turn), HiddenClocks: c.hidden})
		clock.Step([]game.Prompt{{}, c.prompt, {}}, game.Phase{Serial: 1, Limit: own}, false, start)
		if got := time.Duration(clock.Phase.end()-start) * time.Millisecond; got != c.want {
			t.Errorf("%s: the phase lasts %v, want %v", name, got, c.want)
		}
	}
}

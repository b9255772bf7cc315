package swarm

import (
	"strings"
	"testing"

	"teahouse/pkg/wire/wirepb"
)

// Only a finished hand's record tells whether the game is a script, which no binary has.
func TestBinaryIsAskedForOnlyAfterAHand(t *testing.T) {
	s := unconnected(t, Config{Players: 1})
	for hands, asks := range []bool{false, true} {
		l := &lane{mode: &wirepb.ModeInfo{Game: "nap"}}
		l.audited.HandsFinished = hands
		if not := strings.Join(s.ownNotAudited(l), "; "); strings.Contains(not, "--binary") != asks {
			t.Errorf("after %d hands: %s", hands, not)
		}
	}
}

package typedtest

import (
	"os"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/gametest"
)

// Compatible checks that g can continue the tables of its earlier versions. It records hands of g's version in dir, unless dir
// has them, and replays the hands of all versions there. Commit the files. examples are as in Run.
func Compatible(t *testing.T, g game.Game, dir string, examples ...any) {
	t.Helper()
	file, err := gametest.Record(g, config(t, g, examples), dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := gametest.Replay(g, dir); err != nil {
		t.Error(err)
		if file != "" { // discard the new recording, because this version still has to be fixed
			_ = os.Remove(file)
		}
	} else if file != "" {
		t.Logf("recorded %s; commit it", file)
	}
}

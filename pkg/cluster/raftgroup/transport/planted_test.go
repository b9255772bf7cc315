//go:build planted

package transport

import (
	"testing"
	"time"

	"teahouse/pkg/base/planted"
)

func TestPlantedTransfer(t *testing.T) {
	defer planted.Choose(planted.None)
	planted.Choose(planted.ClosedInTransfer)
	if longest := silenceInTransfer(t); longest < 4*timeout {
		t.Errorf("without word of progress the link is silent for %v only", longest)
	}
}

func TestPlantedWallClock(t *testing.T) {
	defer planted.Choose(planted.None)
	for bug, closes := range map[planted.Bug]bool{planted.None: true, planted.WallClock: false} {
		planted.Choose(bug)
		if closesStuckLink(t, func() { planted.SetClockBack(time.Hour) }) != closes {
			t.Errorf("bug %d, and a clock that is set back: a dead link is closed: %v", bug, !closes)
		}
		planted.SetClockBack(0)
	}
}

package plan

import "testing"

func TestPauseIsPlannedFromTheClustersPart(t *testing.T) {
	for parts, want := range map[[2]float64]float64{{20, 50}: 80, {0, 50}: 370, {20, 0}: 370} {
		c := Costs{Small: Trial{Players: 3000, PauseMS: 30, ClusterPauseMS: parts[0]}, Large: Trial{Players: 6000, PauseMS: 200, ClusterPauseMS: parts[1]}}
		if got := c.pause(3000); got != want {
			t.Errorf("with %v ms in the two trials: %v ms, want %v", parts, got, want)
		}
	}
}

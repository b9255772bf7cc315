package plan

import "testing"

func TestPauseIsPlannedFromTheClustersPart(t *testing.T) {
	for want, small := range map[float64]float64{80: 20, 370: 0} {
		c := Costs{Small: Trial{Players: 3000, PauseMS: 30, ClusterPauseMS: small}, Large: Trial{Players: 6000, PauseMS: 200, ClusterPauseMS: 50}}
		if got := c.pause(3000); got != want {
			t.Errorf("with %v ms in the small trial: %v ms, want %v", small, got, want)
		}
	}
}

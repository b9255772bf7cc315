package plan

import (
	"encoding/json"
	"math"
	"testing"
	"time"
)

func TestPauseIsPlannedFromTheClustersPart(t *testing.T) {
	for parts, want := range map[[2]float64]float64{{20, 50}: 80, {0, 50}: 370, {20, 0}: 370} {
		c := Costs{Small: Trial{Players: 3000, PauseMS: 30, ClusterPauseMS: parts[0]}, Large: Trial{Players: 6000, PauseMS: 200, ClusterPauseMS: parts[1]}}
		if got := c.pause(3000, 300); got != want {
			t.Errorf("with %v ms in the two trials: %v ms, want %v", parts, got, want)
		}
	}
}

func TestPauseOfASingleTrial(t *testing.T) {
	trial := Trial{Players: 6000, PauseMS: 200}
	for _, costs := range []Costs{{Large: trial}, {Small: trial, Large: trial}} {
		if got := costs.pause(3000, 300); got != 200 {
			t.Errorf("%v ms", got)
		}
	}
}

// Players alone are never estimated to cause a longer pause than the large trial had with as many.
func TestPauseByPlayersStaysWithinTheLargeTrial(t *testing.T) {
	wantByLargePause := map[float64]map[float64]float64{
		50: {1000: 10, 1500: 20, 2000: 30, 2500: 40, 3000: 50, 4000: 70},
		20: {1000: 10, 1500: 15, 2000: 20, 2500: 35, 3000: 50, 4000: 80},
	}
	for largePause, wants := range wantByLargePause {
		c := Costs{
			Small: Trial{Players: 3000, MovesPerS: 300, PauseMS: 10},
			Large: Trial{Players: 6000, MovesPerS: 600, PauseMS: largePause},
			crowd: Trial{Players: 9000, PauseMS: 50},
		}
		for players, want := range wants {
			if got := c.pause(players, 1); math.Abs(got-want) > 0.01 {
				t.Errorf("large trial of %v ms, %v players: %v ms, want %v", largePause, players, got, want)
			}
		}
	}
}

// The plan for a measured load gives the measured pause.
func TestPausePassesThroughTheBenchmarks(t *testing.T) {
	var runs struct{ Small, Large, Crowd Trial }
	if err := json.Unmarshal(figures, &runs); err != nil {
		t.Fatal(err)
	}
	runs.Crowd.MovesPerS = runs.Large.MovesPerS / 2 // any rate below the large run's
	for _, run := range []Trial{runs.Small, runs.Large, runs.Crowd} {
		pace := time.Duration(float64(run.Players) / run.MovesPerS * float64(time.Second))
		p, err := Make(Known(), Load{Players: run.Players, Pace: pace, Cores: 64, Use: 0.5})
		if err != nil || p.Nodes != nodes || math.Abs(p.PauseMS-run.ClusterPauseMS) > 0.01 {
			t.Errorf("%d players on %d nodes: %v ms, measured %v ms: %v", run.Players, p.Nodes, p.PauseMS, run.ClusterPauseMS, err)
		}
	}
}

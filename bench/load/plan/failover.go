package plan

import (
	"encoding/json"

	"teahouse/bench/report"
)

// Trial is a load test on three nodes, in which each node is killed and restarted. Its CPU times include the idle load.
type Trial struct {
	Players       int     `json:"players"`
	MovesPerS     float64 `json:"moves_per_s"`
	NodesMoveUS   float64 `json:"nodes_us_per_move"`
	GatewayMoveUS float64 `json:"gateway_us_per_move"`
	PauseMS       float64 `json:"pause_ms"` // median over the kills of the longest wait of any player
	// ClusterPauseMS is PauseMS without the load generator's own lag; 0 = not measured.
	ClusterPauseMS float64 `json:"cluster_pause_ms,omitempty"`
}

// knownCrowd returns the built-in trial with the most players. They move more slowly than those of Costs.Large.
func knownCrowd() Trial {
	var runs struct {
		Crowd Trial `json:"crowd"`
	}
	if err := json.Unmarshal(figures, &runs); err != nil {
		panic(err) // embedded data, which a test parses
	}
	return runs.Crowd
}

// pause estimates the failover pause in milliseconds for a node with this many players and moves per second, or returns 0. Both
// lengthen it, so it is the longer of two estimates: from the moves through Large, and from the players through the crowd. Costs
// without trials use the built-in ones.
func (c Costs) pause(players, movesPerS float64) float64 {
	if c.Large.PauseMS <= 0 {
		c = Known()
	}
	if c.crowd.PauseMS <= 0 {
		return pauseOnLine(c.Small, c.Large, playersOf, players)
	}
	movesOf := func(t Trial) float64 { return t.MovesPerS }
	return max(pauseOnLine(c.Small, c.Large, movesOf, movesPerS), c.pauseByPlayers(players))
}

// pauseByPlayers follows the line from Small to the crowd. If Large had a shorter pause than that line gives, it bends through Large.
func (c Costs) pauseByPlayers(players float64) float64 {
	large := playersOf(c.Large) / nodes
	measured := pauseOnLine(c.Small, c.Large, playersOf, large)
	switch {
	case pauseOnLine(c.Small, c.crowd, playersOf, large) <= measured:
		return pauseOnLine(c.Small, c.crowd, playersOf, players)
	case players <= large:
		return pauseOnLine(c.Small, c.Large, playersOf, players)
	}
	return pauseOnLine(c.Large, c.crowd, playersOf, players)
}

func playersOf(t Trial) float64 { return float64(t.Players) }

// pauseOnLine returns the pause at one node's load, on the line through two trials. It uses the cluster's part of their pauses if both have it.
func pauseOnLine(low, high Trial, loadOf func(Trial) float64, load float64) float64 {
	from, to := low.PauseMS, high.PauseMS
	if low.ClusterPauseMS > 0 && high.ClusterPauseMS > 0 {
		from, to = low.ClusterPauseMS, high.ClusterPauseMS
	}
	more := (loadOf(high) - loadOf(low)) / nodes
	if from <= 0 || more <= 0 {
		return to
	}
	slope := max(0, to-from) / more
	return from + slope*max(0, load-loadOf(low)/nodes)
}

func (p Plan) pauseRow() [3]string {
	if p.PauseMS == 0 {
		return [3]string{"failover pause", "not measured", "run bench failover"}
	}
	return [3]string{"failover pause", report.Number(p.PauseMS) + " ms", "after a kill or a planned transfer; a silent host adds about 420 ms"}
}

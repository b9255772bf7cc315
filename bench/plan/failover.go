package plan

import "teahouse/bench/report"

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

// pause estimates the failover pause in milliseconds for a shard with this many players, or returns 0. It uses the cluster's part of the
// pauses if both trials have it. Costs without trials use the built-in ones.
func (c Costs) pause(players float64) float64 {
	if c.Large.PauseMS <= 0 {
		c = Known()
	}
	small, large := c.Small.PauseMS, c.Large.PauseMS
	if c.Small.ClusterPauseMS > 0 && c.Large.ClusterPauseMS > 0 {
		small, large = c.Small.ClusterPauseMS, c.Large.ClusterPauseMS
	}
	more := float64(c.Large.Players-c.Small.Players) / nodes
	if small <= 0 || more <= 0 {
		return large
	}
	slope := max(0, large-small) / more
	return small + slope*max(0, players-float64(c.Small.Players)/nodes)
}

func (p Plan) pauseRow() [3]string {
	if p.PauseMS == 0 {
		return [3]string{"failover pause", "not measured", "run bench failover"}
	}
	return [3]string{"failover pause", report.Number(p.PauseMS) + " ms", "after a kill or a planned transfer; a silent host adds about 420 ms"}
}

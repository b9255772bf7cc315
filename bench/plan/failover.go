package plan

import "teahouse/bench/report"

// Trial is a load test on three nodes, in which each node is killed and restarted. Its CPU times include the idle load.
type Trial struct {
	Players       int     `json:"players"`
	MovesPerS     float64 `json:"moves_per_s"`
	NodesMoveUS   float64 `json:"nodes_us_per_move"`
	GatewayMoveUS float64 `json:"gateway_us_per_move"`
	PauseMS       float64 `json:"pause_ms"` // median over the kills of the longest wait of any player
}

// pause estimates the failover pause in milliseconds for a shard with this many players, or returns 0. Costs without trials use the
// built-in ones.
func (c Costs) pause(players float64) float64 {
	if c.Large.PauseMS <= 0 {
		c = Known()
	}
	more := float64(c.Large.Players-c.Small.Players) / nodes
	if c.Small.PauseMS <= 0 || more <= 0 {
		return c.Large.PauseMS
	}
	slope := max(0, c.Large.PauseMS-c.Small.PauseMS) / more
	return c.Small.PauseMS + slope*max(0, players-float64(c.Small.Players)/nodes)
}

func (p Plan) pauseRow() [3]string {
	if p.PauseMS == 0 {
		return [3]string{"failover pause", "not measured", "run bench failover"}
	}
	return [3]string{"failover pause", report.Number(p.PauseMS) + " ms", "after a kill or a planned transfer; a silent host adds about 420 ms"}
}

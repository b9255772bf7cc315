package plan

// Batched are the nodes' costs at a higher load than that of Costs, where more moves share each Raft round.
type Batched struct {
	Players     int     `json:"players"`
	MovesPerS   float64 `json:"moves_per_s"`
	NodesMoveUS float64 `json:"nodes_us_per_move"`
	RaftBytes   float64 `json:"raft_bytes_per_move"`
	LogBytes    float64 `json:"log_bytes_per_move"`
	Syncs       float64 `json:"log_syncs_per_move"`
}

// curve is a node's cost per second as a function of its share of the move rate. Up to the lower measured rate, each move
// costs the average at that rate. Further moves join batches that exist already, and cost only the marginal amount.
type curve struct{ rate, average, marginal float64 }

// curve fits the costs per move at the two measured loads. The marginal cost is a difference of noisy figures, so it is kept
// above a fraction, floor, of the average at the higher load. Without a second load, the cost is linear.
func (c Costs) curve(light, heavy, heavyRate, floor float64) curve {
	k := curve{rate: c.MovesPerS / nodes, average: light, marginal: light}
	if more := heavyRate - c.MovesPerS; more > 0 && heavy > 0 {
		k.marginal = max(floor*heavy, (heavy*heavyRate-light*c.MovesPerS)/more)
	}
	return k
}

// nodeCPU is in cores, without the idle load. Its higher load is the large run, if there is one.
func (c Costs) nodeCPU() curve {
	if c.Large.MovesPerS > 0 && !c.ownTotals() {
		return c.curve(c.NodesMoveUS/1e6, c.Large.NodesMoveUS/1e6, c.Large.MovesPerS, 0.5)
	}
	return c.curve(c.NodesMoveUS/1e6, c.Batched.NodesMoveUS/1e6, c.Batched.MovesPerS, 0.5)
}

// gatewayMoveUS is from the large run too, if there is one.
func (c Costs) gatewayMoveUS() float64 {
	if c.Large.GatewayMoveUS > 0 && !c.ownTotals() {
		return c.Large.GatewayMoveUS
	}
	return c.GatewayMoveUS
}

// ownTotals reports whether the CPU times are those of a capacity search.
func (c Costs) ownTotals() bool { return c.found != nil && c.found.hasTotals() }

func (k curve) at(rate float64) float64 {
	return min(rate, k.rate)*k.average + max(0, rate-k.rate)*k.marginal
}

// rateFor is the inverse of at.
func (k curve) rateFor(cost float64) float64 {
	if knee := k.rate * k.average; cost > knee {
		return k.rate + (cost-knee)/k.marginal
	}
	return cost / k.average
}

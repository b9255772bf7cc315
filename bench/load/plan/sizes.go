package plan

import (
	"fmt"

	"teahouse/pkg/game/budget"
)

// garbage is the memory that a process holds for each byte that it uses.
const garbage = 2

// sizes is what a game's state and views add to the measured costs.
type sizes struct {
	tableBytes                        float64 // memory of a table on all its replicas
	gatewayBytes, raftBytes, logBytes float64 // per move
}

func (l Load) checkSizes() error {
	if l.StateBytes < 0 || l.StateBytes > budget.State || l.ViewBytes < 0 || l.ViewBytes > budget.View {
		return fmt.Errorf("plan: --state-bytes must be from 0 to %d, and --view-bytes from 0 to %d", budget.State, budget.View)
	}
	return nil
}

// sizes estimates the extra costs of the game's state and views, as in the capacity guide's section "Your game".
func (l Load) sizes(movesPerHand float64) sizes {
	const seats = 4
	state, views := float64(l.StateBytes), seats*float64(l.ViewBytes)
	logged := (state + views) / movesPerHand
	return sizes{
		tableBytes:   replicas * garbage * (state + 2*views),
		gatewayBytes: 2 * views,
		raftBytes:    (replicas - 1) * logged,
		logBytes:     replicas * logged,
	}
}

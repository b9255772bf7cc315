package coordinator

import (
	"context"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
)

// tellRecalled delivers the notices of new tables and challenges to players for whom the coordinator knows no session.
func (c *Coordinator) tellRecalled(done *state.Effects) {
	if c.cfg.Tell == nil {
		return
	}
	for player, m := range done.Unreached {
		c.cfg.Tell(player, m)
	}
}

// namesToRecall returns the names of players (0 = a bot), so that a command can seat them even if the coordinator has forgotten them.
// It calls Config.Identify only for players that are forgotten, and may then block.
func (c *Coordinator) namesToRecall(ctx context.Context, players []uint64) ([]string, error) {
	if c.cfg.Identify == nil {
		return nil, nil
	}
	names := make([]string, len(players))
	for i, id := range players {
		player := game.PlayerID(id)
		names[i] = c.Who(player).Name
		if player == 0 || names[i] != "" {
			continue
		}
		found, err := c.cfg.Identify(ctx, []game.PlayerID{player})
		if err != nil {
			return nil, err
		}
		names[i] = found[player]
	}
	return names, nil
}

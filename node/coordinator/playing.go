package coordinator

import (
	"strconv"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// playing answers AT_TABLE if a table holds a player's inventory in a game. A replaced leader may not know that table, so the answer
// follows a command that changes nothing.
func (c call) playing(m *linkpb.Inventory) error {
	player, err := strconv.ParseUint(m.Player, 10, 64)
	if err != nil {
		return game.Errorf(wirepb.Code_BAD_REQUEST, "no player")
	}
	nothing := &coordpb.Command{Body: &coordpb.Command_Binding{Binding: &coordpb.Binding{}}}
	c.put(c.request(nothing, func(*Coordinator, request, state.Result) *linkpb.Response {
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.state.InventoryHeld(game.PlayerID(player), m.Game) {
			return &linkpb.Response{Code: wirepb.Code_AT_TABLE}
		}
		return &linkpb.Response{}
	}))
	return nil
}

// readSpending reads a shard's report that a game's hands spend from inventories.
func (c call) readSpending(m *coordpb.Spending) (*coordpb.Command, error) {
	return &coordpb.Command{Body: &coordpb.Command_Spending{Spending: &coordpb.Spending{Game: m.Game, Version: m.Version}}}, nil
}

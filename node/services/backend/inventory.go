package backend

import (
	"context"
	"strconv"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func (s *Service) readInventory(ctx context.Context, m *linkpb.Inventory) (*linkpb.Inventory, error) {
	player, err := s.ownerOf(ctx, m)
	if err != nil {
		return nil, err
	}
	return inventoryReply(s.node.Inventories.Read(ctx, player, m.Game))
}

func (s *Service) writeInventory(ctx context.Context, m *linkpb.Inventory) (*linkpb.Inventory, error) {
	player, err := s.ownerOf(ctx, m)
	if err != nil {
		return nil, err
	}
	return inventoryReply(s.node.Inventories.Write(ctx, player, m.Game, m.Json, m.Version))
}

// ownerOf resolves the player of a backend's call about an inventory.
func (s *Service) ownerOf(ctx context.Context, m *linkpb.Inventory) (game.PlayerID, error) {
	if s.node.Inventories == nil {
		return 0, game.Errorf(wirepb.Code_UNKNOWN_METHOD, "this node has no inventories")
	}
	player, err := s.playerOf(ctx, m.Player)
	if err == nil && player == 0 {
		err = badRequest("a bot has no stored inventory")
	}
	return game.PlayerID(player), err
}

func inventoryReply(v store.StoredInventory, err error) (*linkpb.Inventory, error) {
	return &linkpb.Inventory{Player: strconv.FormatUint(uint64(v.Player), 10), Game: v.Game, Json: v.JSON, Version: v.Version}, err
}

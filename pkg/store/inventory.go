package store

import (
	"context"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// ErrInventoryChanged refuses a write that names another version than the current one.
var ErrInventoryChanged = game.Errorf(wirepb.Code_INVENTORY_CHANGED, "the inventory no longer has this version; read it again")

// StoredInventory is a player's inventory in one game, as the database has it.
type StoredInventory struct {
	Player   game.PlayerID
	Game     string
	JSON     []byte   // nil = none is stored
	Version  string   // changes with every write, every read by a table and every restore
	Requests []uint64 // identifies the player's last accepted requests, oldest first
	// Credit marks a write as a backend's. A guest with such an inventory never expires.
	Credit bool
}

// Inventories gives tables their players' inventories. Results.Settle applies HandResult.InventoryChanges to them.
type Inventories interface {
	// SeatInventories returns the players' inventories for a table. It stores initial for those who have none, and gives
	// each a new version.
	SeatInventories(ctx context.Context, game string, players []game.PlayerID, initial []byte) (map[game.PlayerID][]byte, error)
}

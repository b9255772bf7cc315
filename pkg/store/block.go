package store

import "teahouse/pkg/game"

// Block says that Player has blocked Other.
type Block struct{ Player, Other game.PlayerID }

// Reversed returns the block of Player by Other.
func (b Block) Reversed() Block { return Block{Player: b.Other, Other: b.Player} }

// FirstBlock precedes all blocks in a store, which orders ids as signed numbers.
var FirstBlock = Block{Player: 1 << 63}

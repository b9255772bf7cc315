package game

// Block says that Player has blocked Other.
type Block struct{ Player, Other PlayerID }

// FirstBlock precedes all blocks in a store, which orders ids as signed numbers.
var FirstBlock = Block{Player: 1 << 63}

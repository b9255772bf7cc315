// Package tablegame adapts Sichuan mahjong to a table: it implements game.Game on top of pkg/mahjong,
// and exchanges mahjongpb messages with the seats.
//
//	g, err := tablegame.New(tablegame.Config{})
//	rules, err := g.Rules([]byte(`{"mode":"xuezhan"}`))
//	hand, err := g.Deal(game.Setup{Rules: rules, Seed: seed, Dealer: 0})
//	step, err := hand.Move(seat, move) // a mahjongpb.Move
//
// It adds time limits, error codes and encoding, but no rules. A seat sees only what mahjong's
// Event.For, Hand.View and Hand.Prompt return. Audit verifies that independently, for tests and tools.
//
// Like the engine it is pure: no clock, no goroutine, no randomness, and equal inputs give equal
// bytes. Packages that choose games (a node's host, tools) import it; clients need only mahjongpb.
package tablegame

// Package game defines what a game implements, and the ids, error codes, options and policies that a game uses.
//
//	var g game.Game = …            // e.g. Sichuan mahjong
//	hand, err := g.Deal(game.Setup{Rules: rules, Seed: seed, Dealer: 0})
//	step, err := hand.Move(2, payload)
//
// Most games are shorter with package typed, which builds a Game from a few functions.
package game

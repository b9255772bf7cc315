// Package gametest is a contract test suite for games. It plays seeded random hands, and checks the guarantees that
// package game documents for tables, clients and bots.
//
//	func TestContract(t *testing.T) {
//		gametest.Run(t, mygame.New(), gametest.Config{
//			Legal: legal,                // answers to a prompt that the hand must accept
//			Twins: twins,                // pairs of hands that a viewer must not tell apart; or Open: true
//			OptionsFile: "options.json", // the catalogue for clients in other languages
//		})
//	}
//
// Each guarantee is a Promise and runs as a subtest of its name (Promises lists them), so -run
// 'TestContract/snapshots' runs one of them. All randomness derives from a hand's number, so failures are reproducible.
// With TEAHOUSE_SLOW=1 the suite plays many more hands.
//
// The suite cannot know what a game hides; Config.Twins tells it. It can find violations, but cannot prove a game
// correct. Only tests and package typedtest import it.
package gametest

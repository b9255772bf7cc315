// Package rulebook parses rule sets against a game's catalogue of options, and displays them:
//
//	rules, err := g.Rules([]byte(`{"cap":6}`)) // or the rules of a table, or of a queue's mode
//	sheet, err := rulebook.Read(g.Options(), rules)
//	err = sheet.Write(os.Stdout, game.English) // what differs from the default, then everything
//
// A game whose catalogue fully describes its rules can implement Rules with a call of Complete. JSON
// exports the catalogue for clients in other languages.
//
// The package is pure and depends on no particular game. Any package may import it.
package rulebook

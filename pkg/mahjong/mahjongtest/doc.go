// Package mahjongtest makes pairs of hands that one viewer must not be able to tell apart: two
// deals that differ only in tiles that are hidden from the viewer, with the inputs for each.
//
//	inputs := mahjongtest.Play(rules, deal, rng)
//	pair, err := mahjongtest.NewPair(rules, deal, inputs, viewer, rng)
//	for _, step := range pair.Steps {
//		// apply step[0] to a hand of pair.Deals[0] and step[1] to one of
//		// pair.Deals[1]: the viewer's events and views must be equal
//	}
//
// The tiles that may differ are derived from the engine's unprojected events, independently of the
// engine's own rules about what each seat sees. Only tests import the package.
package mahjongtest

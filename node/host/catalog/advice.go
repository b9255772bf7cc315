package catalog

import (
	"fmt"
	"slices"

	"teahouse/node/coordinator/state"
	"teahouse/node/shard/guard"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
)

// AdviseAuthor logs each game in own whose correspondence matches end for all players when one of three or more drops out.
// notice, if not nil, gets the same advice for a terminal, but only if one of the queues offers such matches of the game.
func (c Games) AdviseAuthor(own []game.Game, queues []state.Queue, notice func(string)) {
	const advice = "a correspondence match of three or more ends, with that seat last, when a player resigns or is late outside a timed phase"
	for _, g := range own {
		if g.Seats() < 3 || !game.TraitsOf(g).NoTimeout || c.resigns(g) {
			continue
		}
		c.Logger.Info("this game has neither a timeout nor a resign function, so "+advice, "game", g.Name())
		if notice != nil && offersMatches(queues, g.Name()) {
			notice(fmt.Sprintf("The game %q has neither a timeout nor a resign function, so %s.", g.Name(), advice))
		}
	}
}

func offersMatches(queues []state.Queue, name string) bool {
	return slices.ContainsFunc(queues, func(q state.Queue) bool {
		return q.Timers.Correspondence && slices.ContainsFunc(q.Modes, func(m state.Mode) bool { return m.Game == name })
	})
}

// resigns reports whether a game's rules react to a resignation. For a game that implements game.Hand itself, it has to deal a hand.
func (c Games) resigns(g game.Game) (reacts bool) {
	if declared, ok := g.(interface{ Resigns() bool }); ok {
		return declared.Resigns()
	}
	guarded := c.All[g.Name()]
	_ = panics.Try(func() error { // a game that cannot deal without setup data counts as not reacting
		rules, err := guard.Rules(guarded, nil)
		if err != nil {
			return err
		}
		hand, err := guarded.Deal(game.Setup{Rules: rules, Version: g.Version()})
		_, reacts = hand.(game.Resigner)
		return err
	})
	return reacts
}

// Package catalog derives a new cluster's queues from a node's games, and checks the rules and setups of queues and rooms.
package catalog

import (
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/home"
	"teahouse/node/shard/guard"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// Games is a node's games. It is safe for concurrent use once its fields are set.
type Games struct {
	All      map[string]game.Game
	Disabled []string // built-in games that start no new table; their running tables and replays still work
	Logger   *slog.Logger
}

// Queues returns the queues of a new cluster from the file at path. With an empty path, it returns the default queues of the built-in
// games and of the games in own.
func (c Games) Queues(path string, own []game.Game, botsAfter time.Duration) ([]state.Queue, error) {
	if path != "" {
		file, err := textfile.Read(path, state.MaxQueueFile)
		if err != nil {
			return nil, fmt.Errorf("host: --queues: %w", err)
		}
		remedy := ""
		queues, err := state.ReadQueues(file, func(m *state.Mode) error {
			if c.All[m.Game] == nil {
				remedy = "; add the game, or remove its modes from this file. A cluster that exists keeps its queues, and starts without --queues too"
			}
			return c.Complete(m)
		})
		if err != nil {
			return nil, fmt.Errorf("host: %s: %w%s", path, err, remedy)
		}
		return queues, nil
	}
	queues := state.WithCorrespondence(state.WithGames(state.DefaultQueues(), own))
	for i := range queues {
		queues[i].Modes = slices.DeleteFunc(queues[i].Modes, func(m state.Mode) bool { return slices.Contains(c.Disabled, m.Game) })
	}
	queues = slices.DeleteFunc(queues, func(q state.Queue) bool { return len(q.Modes) == 0 })
	if len(queues) == 0 {
		return nil, errors.New("host: --disable leaves no game to play")
	}
	for i := range queues {
		q := &queues[i]
		if q.BotsAfter > 0 {
			q.BotsAfter = botsAfter
		}
		for j := range q.Modes {
			if err := c.Complete(&q.Modes[j]); err != nil {
				return nil, fmt.Errorf("host: queue %q: %w", q.Name, err)
			}
		}
	}
	return queues, nil
}

// Complete expands a mode's rules to the full set, so that players and tables see all of them. It also fills in the seats, version, risk
// and traits from the game.
func (c Games) Complete(m *state.Mode) error {
	g := c.All[m.Game]
	if g == nil || slices.Contains(c.Disabled, m.Game) {
		return fmt.Errorf("mode %q: no game %q", m.Name, m.Game)
	}
	if owner := c.ownerOf(m.RatingPool); owner != "" && owner != m.Game {
		return fmt.Errorf("mode %q: %q is a rating of the game %q; choose another name", m.Name, m.RatingPool, owner)
	}
	rules, err := guard.Rules(g, []byte(m.Rules))
	if err != nil {
		return fmt.Errorf("mode %q: %w", m.Name, err)
	}
	m.Rules, m.Seats, m.Version, m.Floor = string(rules), g.Seats(), g.Version(), 1
	if r, ok := g.(game.Risky); ok {
		if err := panics.Try(func() error { m.Floor = r.Risk(rules); return nil }); err != nil {
			return fmt.Errorf("mode %q: %w", m.Name, err)
		}
	}
	m.SetTraits(game.TraitsOf(g))
	return nil
}

// ownerOf returns the game that has a rating pool of this name without any queue naming it, or "".
func (c Games) ownerOf(pool string) string {
	if c.All[pool] != nil {
		return pool
	}
	for _, q := range state.DefaultQueues() {
		for _, m := range q.Modes {
			if m.Name == pool { // the modes of a built-in game are named after its pools
				return m.Game
			}
		}
	}
	return ""
}

// Play applies a room's rule overrides to a game, and returns the full rules and the number of seats.
func (c Games) Play(name string, overrides []byte) (rules []byte, seats int, err error) {
	g := c.Game(name)
	if g == nil || slices.Contains(c.Disabled, name) {
		return nil, 0, fmt.Errorf("no game %.64q", name)
	}
	rules, err = guard.Rules(g, overrides)
	if _, failed := errors.AsType[*panics.Panic](err); failed { // the stack is for the operator
		c.Logger.Error("game failed to read a room's rules", "game", name, "error", err)
		err = errors.New("the game failed to read these rules")
	}
	return rules, g.Seats(), err
}

// Game returns the current build of a game, or nil. A script's build changes when it is reloaded.
func (c Games) Game(name string) game.Game {
	if g, is := c.All[name].(*script.Game); is {
		return g.Current()
	}
	return c.All[name]
}

// Mode returns the mode whose ratings count at a table, or the game's name if the game is missing or panics.
func (c Games) Mode(name string, rules []byte) string {
	mode := name
	if g := c.All[name]; g != nil {
		_ = panics.Try(func() error { mode = game.ModeOf(g, rules); return nil }) // settlement reports the fault
	}
	return mode
}

// Validate has a game check the setup of a private table, in a pool because a script needs its worker.
func (c Games) Validate(pool home.Pool, name string, s game.Setup, done func(error)) {
	v, is := c.Game(name).(game.Validator)
	if !is {
		done(game.ErrNoValidation)
		return
	}
	full := pool.Submit(func() {
		err := panics.Try(func() error { return v.Validate(s) })
		if _, failed := errors.AsType[*panics.Panic](err); failed { // the stack is for the operator
			c.Logger.Error("game failed to validate a table's setup", "game", name, "error", err)
			err = errors.New("the game failed to check these settings")
		}
		done(err)
	})
	if full != nil {
		done(game.Errorf(wirepb.Code_BUSY, "%v", full))
	}
}

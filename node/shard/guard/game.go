package guard

import (
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
)

// guarded wraps a game. The game's constant properties are read once, so asking for them cannot fail.
type guarded struct {
	inner game.Game
	limit time.Duration // time limit of a hand's calls

	name    string
	version uint32
	seats   int
	limits  []game.Limit
	traits  game.Traits

	// The numbers of abandoned calls that are still running, by kind of call.
	reading, validating, changing, thinking, helping atomic.Int32
}

// Wrap returns g with a time limit on its methods and those of its hands. The result implements game.Adviser, game.Reviewer and
// game.Reader only if g does. The error reports a game that fails to describe itself.
func Wrap(g game.Game) (game.Game, error) { return WrapWithin(g, Limit) }

// WrapWithin is Wrap with a longer limit for dealing, restoring and playing a hand. It ignores a limit below Limit.
func WrapWithin(g game.Game, limit time.Duration) (game.Game, error) {
	w := &guarded{inner: g, limit: max(limit, Limit)}
	err := panics.Try(func() error {
		must("reading the game's properties", Limit, nil, func() {
			w.name, w.version, w.seats, w.limits, w.traits = g.Name(), g.Version(), g.Seats(), g.Limits(), game.TraitsOf(g)
		})
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("game %T %w", g, err)
	}
	_, advises := g.(game.Adviser)
	_, reviews := g.(game.Reviewer)
	_, reads := g.(game.Reader)
	a, v, r := adviser{w}, reviewer{w}, reader{w}
	switch {
	case advises && reviews && reads:
		return struct {
			*guarded
			adviser
			reviewer
			reader
		}{w, a, v, r}, nil
	case advises && reviews:
		return struct {
			*guarded
			adviser
			reviewer
		}{w, a, v}, nil
	case advises && reads:
		return struct {
			*guarded
			adviser
			reader
		}{w, a, r}, nil
	case reviews && reads:
		return struct {
			*guarded
			reviewer
			reader
		}{w, v, r}, nil
	case advises:
		return struct {
			*guarded
			adviser
		}{w, a}, nil
	case reviews:
		return struct {
			*guarded
			reviewer
		}{w, v}, nil
	case reads:
		return struct {
			*guarded
			reader
		}{w, r}, nil
	}
	return w, nil
}

type wrapper interface{ self() *guarded }

func (g *guarded) self() *guarded { return g }

// Wrapped reports whether g is a result of Wrap.
func Wrapped(g game.Game) bool {
	_, is := g.(wrapper)
	return is
}

// Rules calls g.Rules with a player's overrides and turns a panic or a hang into a *panics.Panic. It refuses while
// several earlier calls still hang, so that players cannot pile them up.
func Rules(g game.Game, overrides []byte) (rules []byte, err error) {
	if w, is := g.(wrapper); is && w.self().reading.Load() >= maxAbandoned {
		return nil, errAbandoned("Rules")
	}
	err = panics.Try(func() (err error) {
		rules, err = g.Rules(overrides)
		return err
	})
	return rules, err
}

func errAbandoned(method string) error {
	return fmt.Errorf("the game's %s is disabled on this node: %d earlier calls have not returned", method, maxAbandoned)
}

// work runs a method within WorkerLimit, and refuses while maxAbandoned earlier calls still hang. It is for methods whose caller
// can do without the result.
func work[T any](method string, abandoned *atomic.Int32, f func() (T, error)) (v T, err error) {
	if abandoned.Load() >= maxAbandoned {
		return v, errAbandoned(method)
	}
	var result T
	var failed error
	must(method, WorkerLimit, abandoned, func() { result, failed = f() })
	return result, failed
}

func (g *guarded) Name() string         { return g.name }
func (g *guarded) Version() uint32      { return g.version }
func (g *guarded) Seats() int           { return g.seats }
func (g *guarded) Limits() []game.Limit { return slices.Clone(g.limits) }
func (g *guarded) Traits() game.Traits  { return g.traits }

func (g *guarded) Rules(overrides []byte) ([]byte, error) {
	var rules []byte
	var err error
	must("Rules", Limit, &g.reading, func() { rules, err = g.inner.Rules(overrides) })
	return rules, err
}

func (g *guarded) Options() game.Catalogue {
	var c game.Catalogue
	must("Options", Limit, nil, func() { c = g.inner.Options() })
	return c
}

// Validate implements game.Validator.
func (g *guarded) Validate(s game.Setup) error {
	v, is := g.inner.(game.Validator)
	if !is {
		return game.ErrNoValidation
	}
	if g.validating.Load() >= maxAbandoned {
		return errAbandoned("Validate")
	}
	var err error
	must("Validate", Limit, &g.validating, func() { err = v.Validate(s) })
	return err
}

// ChangeInventory implements game.InventoryChanger.
func (g *guarded) ChangeInventory(inventory, request []byte) ([]byte, error) {
	c, is := g.inner.(game.InventoryChanger)
	if !is {
		return nil, errors.ErrUnsupported
	}
	return work("ChangeInventory", &g.changing, func() ([]byte, error) { return c.ChangeInventory(inventory, request) })
}

// Mode implements game.Varied.
func (g *guarded) Mode(rules []byte) string {
	mode := g.name
	if v, is := g.inner.(game.Varied); is {
		must("Mode", Limit, nil, func() { mode = v.Mode(rules) })
	}
	return mode
}

// Risk implements game.Risky; 1 is the risk of a game that states none.
func (g *guarded) Risk(rules []byte) uint32 {
	risk := uint32(1)
	if r, is := g.inner.(game.Risky); is {
		must("Risk", Limit, nil, func() { risk = r.Risk(rules) })
	}
	return risk
}

func (g *guarded) Deal(s game.Setup) (game.Hand, error) {
	return begin("Deal", g.limit, func() (game.Hand, error) { return g.inner.Deal(s) })
}

func (g *guarded) Restore(snapshot []byte) (game.Hand, error) {
	return begin("Restore", g.limit, func() (game.Hand, error) { return g.inner.Restore(snapshot) })
}

func (g *guarded) Think(rules, view, prompt []byte, s game.Strength) ([]byte, error) {
	return work("Think", &g.thinking, func() ([]byte, error) { return g.inner.Think(rules, view, prompt, s) })
}

// Follow has no time limit, because only clients call it.
func (g *guarded) Follow(seat int, rules, view []byte) (game.Follower, error) {
	return g.inner.Follow(seat, rules, view)
}

type (
	adviser  struct{ g *guarded }
	reviewer struct{ g *guarded }
	reader   struct{ g *guarded }
)

func (a adviser) Advise(rules, view, prompt []byte) ([]byte, error) {
	return work("Advise", &a.g.helping, func() ([]byte, error) { return a.g.inner.(game.Adviser).Advise(rules, view, prompt) })
}

func (r reviewer) Review(rules, view, prompt, move []byte) (game.Review, error) {
	return work("Review", &r.g.helping, func() (game.Review, error) { return r.g.inner.(game.Reviewer).Review(rules, view, prompt, move) })
}

func (r reader) Read(record []byte) (game.Recorded, error) {
	return work("Read", &r.g.helping, func() (game.Recorded, error) { return r.g.inner.(game.Reader).Read(record) })
}

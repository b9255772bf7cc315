package table

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// The replicas of a table may run different builds of a third-party Go game. From cluster level 11 on, the leader therefore
// pins such a table: the log holds the rules and traits that each replica would otherwise take from its own build.

// Pinned reports whether a replica can follow the table without its game.
func (t *terms) Pinned() bool { return t.timing.GetPinned() != nil }

// Pin completes the creation of a checked table from the leader's build, or says why that build cannot play it.
func Pin(g game.Game, c *tablepb.Create) error {
	traits := game.TraitsOf(g)
	p := &tablepb.Pinned{Scoring: traits.Scoring.Wire(), Json: traits.JSON}
	rules, err := fit(g, p, c.Spec.GetGameVersion(), sizeOf(c.Timing, len(c.Spec.GetSeats())), c.Spec.GetRules())
	if err != nil {
		return err
	}
	// If Mode fails, the settlement calls it again and reports the fault.
	_ = panics.Try(func() error { p.Mode = []byte(game.ModeOf(g, rules)); return nil })
	c.Spec.Rules, c.Timing.Pinned = rules, p
	// Store the turn limit with the table: a typed game has one limit for all its versions, so another build's may differ.
	if limits, own := g.Limits(), c.Timing.GetClock(); traits.JSON && len(limits) == 1 && own != nil && own.TurnMs == 0 {
		own.TurnMs = clock.Milliseconds(limits[0].Limit)
		own.NoTurnLimit = own.NoTurnLimit || own.Declared && own.TurnMs == 0
	}
	return nil
}

// AdaptRules completes rules that another version of g has accepted. It drops the options that g does not have.
func AdaptRules(g game.Game, stored []byte) (rules []byte, err error) {
	err = panics.Try(func() (err error) {
		var given map[string]json.RawMessage
		if rules, err = g.Rules(stored); err == nil || json.Unmarshal(stored, &given) != nil {
			return err
		}
		known := make(map[string]json.RawMessage)
		for _, group := range g.Options().Groups {
			for _, o := range group.Options {
				if value, ok := given[o.Key]; ok {
					known[o.Key] = value
				}
			}
		}
		if rules, err = json.Marshal(known); err == nil {
			rules, err = g.Rules(rules)
		}
		return err
	})
	return rules, err
}

var errNoGame = errors.New("this build does not have the game")

// fit returns a pinned table's rules as g reads them, or says why g, which may be nil, cannot play the table.
func fit(g game.Game, p *tablepb.Pinned, version uint32, seats int, stored []byte) ([]byte, error) {
	switch g.(type) {
	case nil, standIn, *script.Game:
		return nil, errNoGame
	}
	switch traits := game.TraitsOf(g); {
	case version > g.Version():
		return nil, fmt.Errorf("this build has version %d of the game", g.Version())
	case seats < traits.MinSeats || seats > g.Seats():
		return nil, fmt.Errorf("%d seats, and this build plays with %d to %d", seats, traits.MinSeats, g.Seats())
	case traits.Scoring.Wire() != p.GetScoring() || traits.JSON != p.GetJson():
		return nil, errors.New("this build has another scoring or payload format")
	}
	return AdaptRules(g, stored)
}

// sizeOf returns the most seats that a table's game must be able to play with, given the seats that it has now.
func sizeOf(t *tablepb.Timing, seats int) int {
	return max(seats, int(t.GetRounds().GetOpen().GetChairs()))
}

// binding is a table's game on this replica.
type binding struct {
	game  game.Game
	rules []byte // the rules, adapted to this build of the game
	lacks error  // why game is a stand-in; nil = it is the real one
}

// bind calls fit, and substitutes a standIn if g cannot play the table.
func bind(g game.Game, p *tablepb.Pinned, name string, version uint32, seats int, stored []byte) binding {
	rules, err := fit(g, p, version, seats, stored)
	if err == nil {
		return binding{game: g, rules: rules}
	}
	s := standIn{name: name, version: version, seats: seats, pinned: p, build: buildOf(g)}
	return binding{s, stored, fmt.Errorf("cannot play version %d of %s: %w", max(version, 1), name, err)}
}

// bindNew finds the game of a new table, and the rules to store. hang and err are those of readRules.
func bindNew(g game.Game, c *tablepb.Create) (b binding, stored []byte, hang *panics.Hang, err error) {
	spec := c.GetSpec()
	if p := c.GetTiming().GetPinned(); p != nil {
		return bind(g, p, spec.GetGame(), spec.GetGameVersion(), sizeOf(c.GetTiming(), len(spec.GetSeats())), spec.GetRules()), spec.GetRules(), nil, nil
	}
	stored, hang, err = readRules(g, spec.GetRules())
	return binding{game: g, rules: stored}, stored, hang, err
}

// bindStored finds the game of a table in a snapshot, a command or an archive. An archive needs the real game, not a stand-in.
func bindStored(m *tablepb.Table, games func(name string) (game.Game, bool)) (binding, error) {
	var g game.Game
	if len(m.GetScript()) > 0 {
		g = storedScript(m, games)
	} else if own, ok := games(m.GetGame()); ok {
		g = own
	}
	p := m.GetTiming().GetPinned()
	switch {
	case g != nil && g.Name() != m.GetGame(), g == nil && p == nil:
		return binding{}, fmt.Errorf("game %q is not known", m.GetGame())
	case p == nil:
		return binding{game: g, rules: m.GetRules()}, nil
	case m.GetQuarantine().GetFollowing(): // the open hand is lost, whatever this build can play
		g = standIn{build: buildOf(g)}
	}
	b := bind(g, p, m.GetGame(), m.GetGameVersion(), sizeOf(m.GetTiming(), len(m.GetSeats())), m.GetRules())
	if b.lacks != nil && len(m.GetSecret()) == 0 {
		return b, game.Errorf(wirepb.Code_NOT_FOUND, "this server cannot replay version %d of %s", max(m.GetGameVersion(), 1), m.GetGame())
	}
	return b, nil
}

// storedScript returns the game that a scripted table describes, or nil.
func storedScript(m *tablepb.Table, games func(name string) (game.Game, bool)) game.Game {
	if games != nil {
		own, _ := games(m.GetGame())
		if g, is := own.(*script.Game); is && bytes.Equal(g.Encoded(), m.GetScript()) { // the usual case, which needs no decoding
			return g
		}
	}
	if g, err := script.Decode(m.GetScript()); err == nil {
		return g
	}
	return nil
}

// buildOf returns the newest version of a table's game in this binary; 0 = the binary lacks the game.
func buildOf(g game.Game) uint32 {
	switch g := g.(type) {
	case nil:
		return 0
	case standIn:
		return g.build
	}
	return g.Version()
}

// mode returns the name of the game variant (game.ModeOf) under which the table's hands are settled.
func (rs *results) mode() string {
	if mode := rs.timing.GetPinned().GetMode(); len(mode) > 0 {
		return string(mode)
	}
	return game.ModeOf(rs.game, rs.rules)
}

// standIn describes a pinned table's game well enough to settle and release the table. It plays no hand.
type standIn struct {
	name           string
	version, build uint32
	seats          int
	pinned         *tablepb.Pinned
}

func (s standIn) Name() string    { return s.name }
func (s standIn) Version() uint32 { return max(s.version, 1) }
func (s standIn) Seats() int      { return s.seats }

func (s standIn) Traits() game.Traits {
	return game.Traits{MinSeats: 1, Scoring: game.Scoring(s.pinned.GetScoring()), JSON: s.pinned.GetJson()}
}

func (standIn) Limits() []game.Limit                                  { return nil }
func (standIn) Options() game.Catalogue                               { return game.Catalogue{} }
func (standIn) Rules(stored []byte) ([]byte, error)                   { return slices.Clone(stored), nil }
func (standIn) Deal(game.Setup) (game.Hand, error)                    { return nil, errNoGame }
func (standIn) Restore([]byte) (game.Hand, error)                     { return nil, errNoGame }
func (standIn) Think(_, _, _ []byte, _ game.Strength) ([]byte, error) { return nil, errNoGame }
func (standIn) Follow(int, []byte, []byte) (game.Follower, error)     { return nil, errNoGame }

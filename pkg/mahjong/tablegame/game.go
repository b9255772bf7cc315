package tablegame

import (
	"encoding/json"
	"fmt"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/notation"
	"teahouse/pkg/wire/wirepb"
)

// Name is the game's id on the wire and in stored hands.
const Name = "mahjong"

// Config holds the settings outside the game's rules. All replicas of a table and all tools that
// replay its hands must use the same limits.
type Config struct {
	// The time to answer a prompt: defaults 15 s, 10 s, 15 s and 8 s. Claim is for discards and
	// bu-gangs.
	Swap, Void, Turn, Claim time.Duration
	// Forced is how long a locked hand (one that has won and plays on) shows a drawn tile that it can only discard.
	// The seat gets no prompt for that discard. Default 700 ms.
	Forced time.Duration

	// Observe, if not nil, gets every event before it is projected, with all hidden tiles: only for
	// audits of replayed hands. A Game with it is not safe for concurrent use.
	Observe func(mahjong.Event)
	// Scenario, if not nil, fixes the rules and the wall of every hand; the table's dealer gets the scenario dealer's tiles.
	// It is only for client tests. Such a deal fails a client's fairness check.
	Scenario *notation.Scenario
}

func (c Config) withDefaults() (Config, error) {
	for _, v := range []struct {
		name  string
		limit *time.Duration
		value time.Duration
	}{
		{"Swap", &c.Swap, 15 * time.Second},
		{"Void", &c.Void, 10 * time.Second},
		{"Turn", &c.Turn, 15 * time.Second},
		{"Claim", &c.Claim, 8 * time.Second},
		{"Forced", &c.Forced, 700 * time.Millisecond},
	} {
		if *v.limit < 0 {
			return c, fmt.Errorf("tablegame: %s is below zero", v.name)
		}
		if *v.limit == 0 {
			*v.limit = v.value
		}
	}
	return c, nil
}

// limit is the time to answer a prompt of kind k.
func (c *Config) limit(k mahjong.PromptKind) time.Duration {
	switch k {
	case mahjong.PromptSwap:
		return c.Swap
	case mahjong.PromptVoid:
		return c.Void
	case mahjong.PromptTurn:
		return c.Turn
	}
	return c.Claim
}

// secret reports whether others must not learn which seat has this prompt. That holds for claims and, from version 6 on, for
// a locked hand's choices, where the prompt would reveal what the hand can do with a hidden tile.
func secret(p *mahjong.Prompt, version uint32) bool {
	return p.Kind == mahjong.PromptClaim || p.Kind == mahjong.PromptRob || p.Locked && version >= 6
}

// sichuan implements game.Game.
type sichuan struct {
	cfg     Config
	players players
	read    ruleSets
}

func New(cfg Config) (game.Game, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	return &sichuan{cfg: cfg}, nil
}

func (*sichuan) Name() string { return Name }

// Limits implements game.Game.
func (g *sichuan) Limits() []game.Limit {
	var limits []game.Limit
	for _, k := range []mahjong.PromptKind{
		mahjong.PromptSwap, mahjong.PromptVoid, mahjong.PromptTurn, mahjong.PromptClaim, mahjong.PromptRob,
	} {
		limits = append(limits, game.Limit{Question: k.String(), Limit: g.cfg.limit(k), Secret: secret(&mahjong.Prompt{Kind: k}, newest)})
	}
	return append(limits, game.Limit{Question: "locked turn", Limit: g.cfg.Turn, Secret: true})
}

func (*sichuan) Seats() int { return mahjong.Seats }

// Traits implements game.Described.
func (*sichuan) Traits() game.Traits { return game.Traits{LegalTimeout: true, Policy: &policy} }

// policy leaves the players' clocks visible. They reveal nothing, because secret prompts use no reserve time.
var policy = game.Policy{
	Title: "Sichuan mahjong", Help: "Give up one suit, then complete four sets and a pair, or seven pairs. Play goes on after the first win.",
	Absence:      game.AbsenceAutoPlay, // three players must not wait for one
	BotStrengths: game.Strengths(),
	OpenReplays:  true,
}

// newest is the current version; see Version.
const newest = 6

// Version returns the game version. Each version added the following:
//
//	2  the option gang_ready
//	3  seats receive tile kinds instead of IDs, and prompts without the view
//	4  the options transfer_all, menqing_zimo and jiangqidui
//	5  prompts with previews
//	6  a locked hand's choices are secret prompts; a balance that totals lift above the maximum is capped
//	   instead of failing the deal
//
// An option that is off is not serialized, so a table of an earlier version can have replicas that do
// not know the option.
func (*sichuan) Version() uint32 { return newest }

func (g *sichuan) Rules(overrides []byte) ([]byte, error) {
	rules, err := g.read.of(overrides)
	if err != nil {
		return nil, game.Errorf(wirepb.Code_RULES_INVALID, "%v", err)
	}
	return json.Marshal(rules)
}

func (g *sichuan) Deal(s game.Setup) (game.Hand, error) {
	rules, err := g.read.of(s.Rules)
	if err != nil {
		return nil, game.Errorf(wirepb.Code_RULES_INVALID, "%v", err)
	}
	if s.Version > newest {
		return nil, fmt.Errorf("tablegame: version %d, this binary knows up to %d", s.Version, newest)
	}
	for seat, total := range s.Totals {
		if seat < mahjong.Seats {
			rules.Balances[seat] = max(0, rules.Balances[seat]+int(total))
			if s.Version >= 6 {
				rules.Balances[seat] = min(rules.Balances[seat], mahjong.MaxBalance)
			}
		}
	}
	deal := mahjong.DealFromSeed(s.Seed, s.Dealer)
	if stacked := g.cfg.Scenario; stacked != nil {
		rules, deal.Wall, deal.SwapDir = stacked.Rules, stacked.Deal.Wall, stacked.Deal.SwapDir
	}
	if s.Wall != nil {
		if deal, err = decodeWall(s.Wall, s.Dealer); err != nil {
			return nil, err
		}
	}
	played, err := mahjong.New(rules, deal)
	if err != nil {
		return nil, fmt.Errorf("tablegame: %w", err)
	}
	if g.cfg.Observe != nil {
		g.cfg.Observe(played.Opening())
	}
	return g.wrap(played, s.Version), nil
}

// marked is added to the hand's game version to form a snapshot's first byte. Snapshots before version 6 lack that byte, and
// start with the engine's format version, which is below marked.
const marked = 0x80

func (g *sichuan) Restore(snapshot []byte) (game.Hand, error) {
	var version uint32
	if len(snapshot) > 0 && snapshot[0] >= marked {
		if version, snapshot = uint32(snapshot[0]-marked), snapshot[1:]; version < 6 || version > newest {
			return nil, fmt.Errorf("tablegame: version %d, this binary knows up to %d", version, newest)
		}
	}
	played := new(mahjong.Hand)
	if err := played.UnmarshalBinary(snapshot); err != nil {
		return nil, fmt.Errorf("tablegame: %w", err)
	}
	return g.wrap(played, version), nil
}

func (g *sichuan) wrap(played *mahjong.Hand, version uint32) *hand {
	return &hand{cfg: &g.cfg, played: played, version: version}
}

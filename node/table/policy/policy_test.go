package policy

import (
	"testing"
	"time"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

func TestLateRule(t *testing.T) {
	const timeout, forfeit, resign = tablepb.Clock_LATE_TIMEOUT, tablepb.Clock_LATE_FORFEIT, tablepb.Clock_LATE_RESIGN
	bot := Game{Traits: game.Traits{JSON: true, NoTimeout: true}}
	chess := Game{ChessClock: true, Traits: game.Traits{JSON: true, NoTimeout: true, Reserve: new(time.Minute), Policy: &game.Policy{Increment: time.Second}}}
	bank := &linkpb.Timers{NoTurnLimit: true, ReserveMs: new(uint32(9))}
	for name, c := range map[string]struct {
		game        Game
		over        *linkpb.Timers
		want, at040 tablepb.Clock_Late
	}{
		"a turn limit":                {bot, nil, timeout, 0},
		"a set chess clock":           {bot, bank, forfeit, 0},
		"a declared chess clock":      {chess, nil, forfeit, 0},
		"a chess clock with a delay":  {chess, &linkpb.Timers{TurnMs: 9}, forfeit, 0},
		"a replaced chess clock":      {chess, &linkpb.Timers{TurnMs: 9, IncrementMs: new(uint32(0))}, timeout, 0},
		"a timeout that is a rule":    {Game{}, bank, timeout, 0},
		"a game that cannot forfeit":  {Game{Traits: game.Traits{NoTimeout: true}}, bank, resign, 0},
		"a match":                     {bot, &linkpb.Timers{Correspondence: true}, resign, resign},
		"a match with a timeout rule": {Game{}, &linkpb.Timers{Correspondence: true}, timeout, 0},
	} {
		timing := &tablepb.Timing{Clock: &tablepb.Clock{}}
		Resolve(timing, c.game, &linkpb.CreateTable{Timers: c.over}, versions.BaseLevel)
		if got := Of(timing, c.game.Traits).Late; got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
		timing.Clock.Late = 0 // release 0.4.0 stored no rule
		if got := Of(timing, c.game.Traits).Late; got != c.at040 {
			t.Errorf("%s without a stored rule: %v, want %v", name, got, c.at040)
		}
	}
}

func TestCheck(t *testing.T) {
	const day = 24 * time.Hour
	for _, c := range []struct {
		over    Overrides
		untimed bool
		want    string
	}{
		{Overrides{TurnLimit: day, Reserve: new(time.Duration(0)), Increment: new(time.Millisecond)}, false, ""},
		{Overrides{TurnLimit: 14 * day, Correspondence: true}, false, ""},
		{Overrides{TurnLimit: day + 1}, false, "turn_limit: 24h0m0.000000001s: want 1ms to 24h"},
		{Overrides{Reserve: new(15 * day), Correspondence: true}, false, "reserve: 360h0m0s: want 1ms to 14d"},
		{Overrides{Increment: new(-time.Second)}, false, "increment: -1s: want 1ms to 24h"},
		{Overrides{AutoPlayAfter: 1001}, false, "auto_play_after: 1001: want 1 to 1000 timeouts"},
		{Overrides{Reserve: new(time.Duration(0))}, true, "reserve: not allowed with untimed"},
		{Overrides{Correspondence: true}, true, "untimed: not allowed with correspondence"},
		{Overrides{Correspondence: true, NoAutoPlay: true}, false, "auto_play: not allowed with correspondence"},
	} {
		got := ""
		if p := c.over.Check(c.untimed); p != nil {
			got = p.Error()
		}
		if got != c.want {
			t.Errorf("%+v: %q, want %q", c.over, got, c.want)
		}
	}
}

func TestBotsCountAtTheirDeclaredStrength(t *testing.T) {
	for _, c := range []struct {
		declared   []game.Strength
		node, want game.Strength
	}{
		{nil, game.Strong, game.Strong},
		{game.Strengths(), game.Middle, game.Middle},
		{[]game.Strength{game.Weak, game.Middle}, game.Strong, game.Middle},
		{[]game.Strength{game.Strong, game.Weak}, game.Middle, game.Weak},
	} {
		timing := &tablepb.Timing{Clock: &tablepb.Clock{Strength: uint32(c.node)}}
		Resolve(timing, Game{Traits: game.Traits{Policy: &game.Policy{BotStrengths: c.declared}}}, &linkpb.CreateTable{}, versions.BaseLevel)
		if game.Strength(timing.Clock.Strength) != c.want || timing.Rounds.UnratedBots != (c.declared == nil) {
			t.Errorf("%+v: %v", c, timing)
		}
	}
}

func TestRatedTableWaits(t *testing.T) {
	g := Game{Traits: game.Traits{Policy: &game.Policy{Absence: game.AbsenceAutoPlay, RatedWaits: true}}}
	for name, c := range map[string]struct {
		spec *linkpb.CreateTable
		want AutoPlay
	}{
		"rated":     {&linkpb.CreateTable{}, OnRequest},
		"auto_play": {&linkpb.CreateTable{Timers: &linkpb.Timers{Auto: true}}, WhenAbsent},
		"unrated":   {&linkpb.CreateTable{Unrated: true}, WhenAbsent},
		"untimed":   {&linkpb.CreateTable{Untimed: true}, WhenAbsent},
	} {
		timing := &tablepb.Timing{Clock: &tablepb.Clock{}}
		Resolve(timing, g, c.spec, versions.BaseLevel)
		if b := Of(timing, g.Traits); b.AutoPlay != c.want || !b.TracksPresence {
			t.Errorf("%s: %+v", name, b)
		}
	}
}

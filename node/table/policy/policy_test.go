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
		for level, want := range map[versions.Feature]tablepb.Clock_Late{versions.LateRules: c.want, versions.Policies: c.at040} {
			timing := &tablepb.Timing{Clock: &tablepb.Clock{}}
			Resolve(timing, c.game, &linkpb.CreateTable{Timers: c.over}, level.Level())
			if got := Of(timing, c.game.Traits).Late; got != want {
				t.Errorf("%s at level %d: %v, want %v", name, level, got, want)
			}
			if level == versions.Policies && timing.Clock.Late != 0 {
				t.Errorf("%s: level %d stores a rule that release 0.4.0 cannot read", name, level)
			}
		}
	}
}

func TestNeeds(t *testing.T) {
	for _, c := range []struct {
		spec *linkpb.CreateTable
		game Game
		want uint32
	}{
		{&linkpb.CreateTable{}, Game{Seats: 8, Traits: game.Traits{MinSeats: 8, Scoring: game.ZeroSum}}, 1},
		{&linkpb.CreateTable{Untimed: true}, Game{}, 2},
		{&linkpb.CreateTable{Untimed: true, Unrated: true}, Game{}, 6},
		{&linkpb.CreateTable{Seats: []*linkpb.Seat{{Rating: 1}}}, Game{}, 7},
		{&linkpb.CreateTable{WatchS: 1, Conceal: new(false)}, Game{}, 8},
		{&linkpb.CreateTable{Timers: &linkpb.Timers{}}, Game{}, 10},
		{&linkpb.CreateTable{}, Game{Seats: 9, Traits: game.Traits{MinSeats: 9}}, 10},
		{&linkpb.CreateTable{}, Game{Traits: game.Traits{Scoring: game.Points}}, 10},
		{&linkpb.CreateTable{}, Game{Scripted: true}, 10},
		{&linkpb.CreateTable{Seats: []*linkpb.Seat{{Team: 1}}}, Game{Scripted: true}, 11},
		{&linkpb.CreateTable{Timers: &linkpb.Timers{IncrementMs: new(uint32(0))}}, Game{}, 11},
		{&linkpb.CreateTable{Timers: &linkpb.Timers{Correspondence: true}}, Game{}, 11},
	} {
		if got, what := Needs(c.spec, c.game); got.Level() != c.want {
			t.Errorf("%v with %+v: %s needs level %d, want %d", c.spec, c.game, what, got, c.want)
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
		level      uint32
		node, want game.Strength
	}{
		{nil, 14, game.Strong, game.Strong},
		{game.Strengths(), 14, game.Middle, game.Middle},
		{[]game.Strength{game.Weak, game.Middle}, 14, game.Strong, game.Middle},
		{[]game.Strength{game.Strong, game.Weak}, 14, game.Middle, game.Weak},
		{[]game.Strength{game.Weak}, 13, game.Strong, game.Strong},
	} {
		timing := &tablepb.Timing{Clock: &tablepb.Clock{Strength: uint32(c.node)}}
		Resolve(timing, Game{Traits: game.Traits{Policy: &game.Policy{BotStrengths: c.declared}}}, &linkpb.CreateTable{}, c.level)
		if game.Strength(timing.Clock.Strength) != c.want || timing.Rounds.UnratedBots != (c.declared == nil) {
			t.Errorf("%+v: %v", c, timing)
		}
	}
}

func TestRatedTableWaits(t *testing.T) {
	g := Game{Traits: game.Traits{Policy: &game.Policy{Absence: game.AbsenceAutoPlay, RatedWaits: true}}}
	for name, c := range map[string]struct {
		spec  *linkpb.CreateTable
		level versions.Feature
		want  AutoPlay
	}{
		"rated":     {&linkpb.CreateTable{}, versions.Returns, OnRequest},
		"auto_play": {&linkpb.CreateTable{Timers: &linkpb.Timers{Auto: true}}, versions.Returns, WhenAbsent},
		"unrated":   {&linkpb.CreateTable{Unrated: true}, versions.Returns, WhenAbsent},
		"untimed":   {&linkpb.CreateTable{Untimed: true}, versions.Returns, WhenAbsent},
		"level 12":  {&linkpb.CreateTable{}, versions.Growth, WhenAbsent},
	} {
		timing := &tablepb.Timing{Clock: &tablepb.Clock{}}
		Resolve(timing, g, c.spec, c.level.Level())
		if b := Of(timing, g.Traits); b.AutoPlay != c.want || b.TracksPresence != (c.level == versions.Returns) {
			t.Errorf("%s: %+v", name, b)
		}
	}
}

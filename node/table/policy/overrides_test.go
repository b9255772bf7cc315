package policy

import (
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestEachConflictNamesItsSetting(t *testing.T) {
	for _, c := range []struct {
		over Overrides
		want string
	}{
		{Overrides{OpenSeats: new(true), CloseAfter: time.Minute, AutoPlayAfter: 2, AutoPlayDelay: new(time.Second)}, ""},
		{Overrides{OpenSeats: new(false), Correspondence: true, Increment: new(time.Second)}, ""},
		{Overrides{NoAutoPlay: true}, ""},
		{Overrides{OpenSeats: new(true), Correspondence: true}, "open_seats"},
		{Overrides{OpenSeats: new(false), CloseAfter: time.Minute}, "close_after"},
		{Overrides{NoAutoPlay: true, AutoPlayAfter: 2}, "auto_play_after"},
		{Overrides{TurnLimit: time.Microsecond}, "turn_limit"},
	} {
		got := ""
		if p := c.over.Check(false); p != nil {
			got = p.Setting
		}
		if got != c.want {
			t.Errorf("%+v: the problem is with %q, want %q", c.over, got, c.want)
		}
	}
	if p := (Overrides{}).Check(true); p != nil {
		t.Errorf("an untimed table without overrides: %v", p)
	}
}

func TestTurnLimitOfZeroNeedsAReserve(t *testing.T) {
	for _, c := range []struct {
		over  Overrides
		limit time.Duration
		ends  string // expected end of the problem's text; "" = no problem
	}{
		{Overrides{}, time.Second, ""},
		{Overrides{Reserve: new(time.Minute)}, 0, ""},
		{Overrides{Reserve: new(time.Duration(0))}, 0, "set untimed"},
		{Overrides{Correspondence: true}, 0, "needs a reserve"},
	} {
		p := c.over.SetTurnLimit(c.limit)
		if (p == nil) != (c.ends == "") || p != nil && !strings.HasSuffix(p.Text, c.ends) || c.over.TurnLimit != c.limit || c.over.NoTurnLimit != (c.limit == 0) {
			t.Errorf("%+v: %v", c, p)
		}
	}
}

func TestMessageHasOnlyWhatItsLevelKnows(t *testing.T) {
	over := Overrides{Increment: new(time.Second), OpenSeats: new(true)}
	for level, want := range map[versions.Feature]*linkpb.Timers{
		versions.OpenGames:  nil,
		versions.Policies:   {IncrementMs: new(uint32(1000))},
		versions.OpenTables: {IncrementMs: new(uint32(1000)), OpenSeats: new(true)},
	} {
		if got := over.Message(level.Level()); !proto.Equal(got, want) {
			t.Errorf("level %d: %v, want %v", level, got, want)
		}
	}
}

func TestResolveCombinesNodeGameAndOverrides(t *testing.T) {
	g := Game{Guarded: true, Traits: game.Traits{Policy: &game.Policy{NoSpectators: true, Increment: time.Second}}}
	got := &tablepb.Timing{DesertedMs: 5, Clock: &tablepb.Clock{}}
	Resolve(got, g, &linkpb.CreateTable{Timers: &linkpb.Timers{TurnMs: 7, ReserveMs: new(uint32(8)), AutoMs: new(uint32(9))}}, versions.BaseLevel)
	want := &tablepb.Timing{
		DesertedMs: 5, AutoMs: 9, Checked: true, Budgeted: true, Unwatched: true,
		Clock:  &tablepb.Clock{Declared: true, TurnMs: 7, ReserveMs: 8, IncrementMs: 1000, NoAuto: true, TimeCredit: true, Late: tablepb.Clock_LATE_TIMEOUT},
		Rounds: &tablepb.Rounds{Endings: true, TracksPresence: true, FairResults: true, UnratedBots: true, JudgesQuitters: true, Leavers: true},
	}
	if !proto.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func resolved(g Game, spec *linkpb.CreateTable) (*tablepb.Timing, *Behaviour) {
	timing := &tablepb.Timing{AttachMs: 5, DesertedMs: 5, Clock: &tablepb.Clock{ReserveMs: 5}}
	Resolve(timing, g, spec, versions.Levels().Max)
	return timing, Of(timing, g.Traits)
}

func TestBehaviourOfEachKindOfTable(t *testing.T) {
	noBots := Game{Traits: game.Traits{NoBots: true}}
	timers := func(t *linkpb.Timers) *linkpb.CreateTable { return &linkpb.CreateTable{Timers: t} }
	for name, c := range map[string]struct {
		game  Game
		spec  *linkpb.CreateTable
		holds func(*Behaviour) bool
	}{
		"plain": {Game{}, timers(nil), func(b *Behaviour) bool {
			return b.AutoPlay == WhenAbsent && b.DesertAfter == 5 && b.BarsLeavers && b.ShowsClocks && b.ShowsPresence && b.FullContract &&
				b.HasBank(true) && b.HasBank(false) && !b.Overrides(game.Prompt{Secret: true}) && b.Overrides(game.Prompt{})
		}},
		"untimed": {Game{}, &linkpb.CreateTable{Untimed: true, Timers: &linkpb.Timers{IncrementMs: new(uint32(9))}}, func(b *Behaviour) bool {
			return b.Unrated && !b.ShowsClocks && b.Increment == 0
		}},
		"an increment":         {Game{}, timers(&linkpb.Timers{IncrementMs: new(uint32(9))}), func(b *Behaviour) bool { return b.Increment == 9 && b.AutoPlay == OnRequest && b.DesertAfter == 0 }},
		"asked for auto-play":  {Game{}, timers(&linkpb.Timers{IncrementMs: new(uint32(9)), AutoAfter: 3}), func(b *Behaviour) bool { return b.AutoPlay == WhenAbsent }},
		"the same without bot": {noBots, timers(&linkpb.Timers{Auto: true}), func(b *Behaviour) bool { return b.AutoPlay == OnRequest }},
		"timeouts forfeit":     {Game{Traits: game.Traits{Forfeits: true}}, timers(nil), func(b *Behaviour) bool { return b.AutoPlayWaits && b.AutoPlay == OnRequest }},
		"JSON":                 {Game{Traits: game.Traits{JSON: true}}, timers(nil), func(b *Behaviour) bool { return b.WholeViews && b.Overrides(game.Prompt{Secret: true}) }},
		"open":                 {Game{}, &linkpb.CreateTable{Open: &linkpb.OpenSeats{}}, func(b *Behaviour) bool { return b.Unrated && !b.BarsLeavers && b.DesertAfter == 0 }},
		"a match": {Game{}, timers(&linkpb.Timers{Correspondence: true, TurnMs: 86_400_000, NoTurnLimit: true}), func(b *Behaviour) bool {
			return b.Sleeps && b.NoStandIn && b.AutoPlay == Never && b.MaxMissed == 90 && b.Reserve == 0 && !b.BankOnly && b.Turn == 86_400_000
		}},
	} {
		if _, b := resolved(c.game, c.spec); !c.holds(b) {
			t.Errorf("%s: %+v", name, b)
		}
	}
	old, prompt := Of(&tablepb.Timing{}, game.Traits{}), game.Prompt{Optional: true}
	if old.Admit(&prompt); prompt.Optional || old.HasBank(false) || old.Announces {
		t.Errorf("a table of level 1 has %+v, and admits %+v", old, prompt)
	}
}

func TestStoredMatchMustBeTimed(t *testing.T) {
	timing, _ := resolved(Game{}, &linkpb.CreateTable{Timers: &linkpb.Timers{Correspondence: true}})
	if err := CheckStored(timing); err != nil || timing.AttachMs != 0 || MatchTurn(nil) != timing.Clock.TurnMs || MatchTurn(&linkpb.Timers{NoTurnLimit: true}) != 0 {
		t.Errorf("a match is stored as %v: %v", timing, err)
	}
	for _, c := range []*tablepb.Clock{{}, {TurnMs: 1, Untimed: true}, {TurnMs: 1, ReserveMs: 1 << 31}} {
		if err := CheckStored(&tablepb.Timing{Clock: c}); err != nil {
			t.Errorf("a live table with %v: %v", c, err)
		}
		c.Correspondence = true
		if CheckStored(&tablepb.Timing{Clock: c}) == nil {
			t.Errorf("a match with %v is accepted", c)
		}
	}
}

func TestRoundHands(t *testing.T) {
	const fallback = 4
	for _, c := range []struct {
		declared    *game.Policy
		open        bool
		asked, want uint32 // want 0 = refused
	}{
		{nil, false, 0, fallback}, {nil, false, 17, 0}, {nil, true, 17, 17}, {nil, true, 0, game.MaxRoundHands},
		{&game.Policy{EndsRound: true}, false, 0, game.MaxRoundHands}, {&game.Policy{EndsRound: true, Hands: 20}, false, 0, 20},
	} {
		got, err := RoundHands(c.declared, c.open, c.asked, fallback)
		if got != c.want || (game.CodeOf(err, 0) == wirepb.Code_HANDS_UNKNOWN) != (c.want == 0) {
			t.Errorf("%+v: %d hands, %v", c, got, err)
		}
	}
	for p, want := range map[*game.Policy]bool{{}: false, {Carries: true}: true, {EndsRound: true}: true, {OpenSeats: true}: true} {
		if NeedsRounds(p) != want {
			t.Errorf("%+v needs the wrong level", p)
		}
	}
}

func TestNextRoundKeepsPartnersTogether(t *testing.T) {
	for name, c := range map[string]struct {
		teams  []uint32
		chosen bool
		seats  string
		dealer uint32
	}{
		"no teams":        {nil, false, "bcda", 0},
		"across":          {[]uint32{1, 2, 1, 2}, false, "bcda", 0},
		"side by side":    {[]uint32{1, 1, 2, 2}, false, "cdab", 0},
		"one against all": {[]uint32{1, 2, 2, 2}, false, "abcd", 1},
		"chosen seats":    {nil, true, "abcd", 1},
	} {
		if seats, dealer := NextRound([]byte("abcd"), c.teams, 0, c.chosen); !slices.Equal(seats, []byte(c.seats)) || dealer != c.dealer {
			t.Errorf("%s: %s with dealer %d", name, seats, dealer)
		}
	}
}

package shard

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/gomoku"
)

type declaring struct {
	game.Game
	traits game.Traits
}

func (g declaring) Traits() game.Traits { return g.traits }

func TestPolicy(t *testing.T) {
	type clock = tablepb.Clock
	type timers = linkpb.Timers
	chess := game.Traits{Reserve: new(time.Minute), Policy: &game.Policy{Increment: 2 * time.Second}}
	for name, c := range map[string]struct {
		traits game.Traits
		timers *timers
		want   *clock
	}{
		"nothing declared":          {game.Traits{}, nil, &clock{ReserveMs: 5000}},
		"no bot":                    {game.Traits{NoBots: true}, nil, &clock{ReserveMs: 5000, NoAuto: true}},
		"no bot, auto-play asked":   {game.Traits{NoBots: true}, &timers{Auto: true}, &clock{ReserveMs: 5000, NoAuto: true}},
		"chess clock":               {chess, nil, &clock{ReserveMs: 60_000, IncrementMs: 2000, NoAuto: true}},
		"chess clock, auto-play":    {chess, &timers{Auto: true}, &clock{ReserveMs: 60_000, IncrementMs: 2000}},
		"overridden with zeros":     {chess, &timers{ReserveMs: new(uint32(0)), IncrementMs: new(uint32(0)), TurnMs: 9}, &clock{TurnMs: 9}},
		"only a reserve":            {game.Traits{}, &timers{NoTurnLimit: true, ReserveMs: new(uint32(7))}, &clock{NoTurnLimit: true, ReserveMs: 7}},
		"waits with hidden clocks":  {game.Traits{Policy: &game.Policy{Absence: game.AbsenceWait, HiddenClocks: true}}, nil, &clock{ReserveMs: 5000, NoAuto: true, HiddenClocks: true}},
		"correspondence":            {chess, &timers{Correspondence: true, NoTurnLimit: true}, &clock{Correspondence: true, TurnMs: 259_200_000, NoAuto: true}},
		"auto-play, but turned off": {game.TraitsOf(gomoku.New()), &timers{NoAuto: true}, &clock{ReserveMs: 5000, NoAuto: true}},
	} {
		cfg := Config{
			Games: map[string]game.Game{"g": declaring{gomoku.New(), c.traits}}, Level: func() uint32 { return versions.BaseLevel },
			DefaultQueue: QueueConfig{Reserve: 5 * time.Second},
		}
		c.want.Declared = true
		got := cfg.timing(&linkpb.CreateTable{Game: "g", Timers: c.timers}).Clock
		got.Late, got.Strength, got.TimeCredit = 0, 0, false // package policy tests these
		if !proto.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

func TestGameWithoutSpectators(t *testing.T) {
	g := declaring{gomoku.New(), game.Traits{Policy: &game.Policy{NoSpectators: true}}}
	cfg := Config{Games: map[string]game.Game{"g": g}, Level: func() uint32 { return versions.BaseLevel }}
	declared, admitted := cfg.timing(&linkpb.CreateTable{Game: "g"}), cfg.timing(&linkpb.CreateTable{Game: "g", Timers: &linkpb.Timers{Spectators: new(true)}})
	if !declared.Unwatched || admitted.Unwatched {
		t.Errorf("unwatched is %t as declared, and %t with the override", declared.Unwatched, admitted.Unwatched)
	}
}

func TestGameWithoutALimitPerMoveHasAChessClock(t *testing.T) {
	for limit, want := range map[time.Duration]bool{0: true, time.Second: false} {
		g := typed.New(typed.Game[int, int, struct{}]{
			Name: "g", MinSeats: 2, Limit: limit, Reserve: time.Minute, Increment: time.Second,
			Setup:  func(typed.Table) int { return 0 },
			Active: func(*int, int) bool { return true },
			Move:   func(typed.Table, *int, int, int) error { return nil },
			View:   func(*int, int) struct{} { return struct{}{} },
			Result: func(*int) ([]int64, bool) { return nil, false },
		})
		if got := describeGame(g).ChessClock; got != want {
			t.Errorf("with a limit of %v: %t", limit, got)
		}
	}
}

package policy

import (
	"cmp"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

func TestPrivateReplaysAreStoredFromTheirLevelOn(t *testing.T) {
	for _, c := range []struct {
		declared *game.Policy
		level    versions.Feature
		want     bool
	}{
		{nil, versions.PrivateReplays, true},
		{&game.Policy{PerfectInformation: true}, versions.PrivateReplays, true},
		{&game.Policy{OpenReplays: true}, versions.PrivateReplays, false},
		{nil, versions.Leavers, false},
	} {
		timing := &tablepb.Timing{Clock: &tablepb.Clock{}}
		Resolve(timing, Game{Traits: game.Traits{Policy: c.declared}}, &linkpb.CreateTable{}, c.level.Level())
		if timing.Rounds.PrivateReplays != c.want {
			t.Errorf("%+v at level %d: %v", c.declared, c.level, timing.Rounds)
		}
	}
}

func TestRounds(t *testing.T) {
	board := Game{Traits: game.Traits{MinSeats: 2, NoBots: true, Policy: &game.Policy{PerfectInformation: true}}}
	for name, c := range map[string]struct {
		game Game
		spec *linkpb.CreateTable
		want *tablepb.Rounds
	}{
		"hidden state":          {Game{}, &linkpb.CreateTable{Timers: &linkpb.Timers{Aborts: new(true)}}, &tablepb.Rounds{}},
		"a board game":          {board, &linkpb.CreateTable{Stake: 1}, &tablepb.Rounds{Aborts: true}},
		"a stake":               {board, &linkpb.CreateTable{Stake: 2}, &tablepb.Rounds{}},
		"a backend":             {board, &linkpb.CreateTable{Key: "k"}, &tablepb.Rounds{}},
		"a backend that allows": {board, &linkpb.CreateTable{Key: "k", Timers: &linkpb.Timers{Aborts: new(true)}}, &tablepb.Rounds{Aborts: true}},
		"an open table": {board, &linkpb.CreateTable{Open: &linkpb.OpenSeats{Chairs: 4, Bots: 3}}, &tablepb.Rounds{
			OpenEnded: true, Open: &linkpb.OpenSeats{Chairs: 4, MinSeats: 2, CloseAfterMs: 120_000},
		}},
	} {
		if got := rounds(c.game, cmp.Or(c.game.Policy, &game.Policy{}), c.spec); !proto.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

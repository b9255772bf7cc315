package storetest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/game"
)

// testStandings: each hand updates the standings, and Changed lists an affected player until Shown acknowledges the change.
func testStandings(t *testing.T, open Opener) {
	s, ctx := open(), t.Context()
	const day = 24 * time.Hour
	today := int(finished.Unix() / int64(day/time.Second))
	table := uint64(0)
	even := false // if set, play makes all scores 0
	play := func(mode string, at time.Time, last, practice bool) {
		t.Helper()
		table++
		r := result(game.MakeTableID(1, table), 1, 1, 2, 0, 3)
		if even {
			clear(r.Scores)
		}
		r.Mode, r.Finished, r.Last, r.Practice, r.Bots = mode, at, last, practice, game.Strong
		if last {
			r.Totals = r.Scores
		}
		mustSettle(t, s, r)
		mustSettle(t, s, r)
	}
	play("a", finished.Add(-40*day), false, false)
	play("a", finished.Add(-day), true, false)
	play("a", finished, false, false)
	play("a", finished.Add(time.Second), false, false)
	play("b", finished.Add(time.Minute), true, false)
	play("b", finished.Add(time.Hour), false, true)

	changed, err := s.Changed(ctx, 2)
	if err != nil || len(changed) != 2 || changed[0].Player != 1 || changed[1].Player != 2 {
		t.Fatalf("changed %+v, %v", changed, err)
	}
	play("b", finished.Add(time.Minute), false, false) // changes the players again between Changed and Shown
	even = true
	play("b", finished.Add(2*time.Minute), false, false) // a score of 0 keeps the time at which the total was reached
	even = false
	if err := s.Shown(ctx, changed); err != nil {
		t.Fatal(err)
	}
	if changed, err = s.Changed(ctx, 9); err != nil || len(changed) != 3 {
		t.Errorf("who plays while he is shown is forgotten: %+v, %v", changed, err)
	}
	if err := s.Shown(ctx, changed[1:]); err != nil {
		t.Fatal(err)
	}
	if changed, err = s.Changed(ctx, 9); err != nil || len(changed) != 1 || changed[0].Player != 1 {
		t.Errorf("left: %+v, %v", changed, err)
	}

	all, err := open().Standings(ctx, []game.PlayerID{1, 99}, today-1)
	if err != nil || len(all) != 1 || all[0].Player != 1 {
		t.Fatalf("standings %+v, %v", all, err)
	}
	var got []string
	for _, g := range all[0].Gains {
		got = append(got, fmt.Sprintf("%q %d %d %v", g.Mode, max(g.Day-today, -9), g.Score, g.Reached.Sub(finished)))
	}
	for _, k := range all[0].Skills {
		got = append(got, fmt.Sprintf("%q %v %v", k.Mode, k.Rating > newcomer, k.Reached.Sub(finished)))
	}
	slices.Sort(got)
	want := []string{
		`"" -9 36 1m0s`, `"" true 1m0s`, `"a" -1 6 -24h0m0s`, `"a" -9 24 1s`, `"a" 0 12 1s`, `"a" true -24h0m0s`,
		`"b" -9 12 1m0s`, `"b" 0 12 1m0s`, `"b" true 1m0s`,
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%q, want\n%q", got, want)
	}

	players, err := s.Ranked(ctx, 1, 1)
	if err != nil || !slices.Equal(players, []game.PlayerID{2}) {
		t.Errorf("ranked %v, %v", players, err)
	}
	names, err := s.Names(ctx, []game.PlayerID{2, 99})
	if err != nil || len(names) != 1 || names[2] != "player 2" {
		t.Errorf("names %v, %v", names, err)
	}
}

// testLoadTestStandings: a load test's hand is settled in full, but the simulated clients get no leaderboard standing. Other players do.
func testLoadTestStandings(t *testing.T, open Opener) {
	s := open()
	r := result(game.MakeTableID(1, 1), 1, 1, 2, 0, 3)
	r.Names[0], r.Names[1] = game.LoadTestName(7, 1), game.LoadTestName(7, 2)
	mustSettle(t, s, r)
	if p, err := s.Profile(t.Context(), 1); err != nil || p.Hands != 1 || p.Score != r.Scores[0] {
		t.Errorf("profile %+v, %v", p, err)
	}
	if all, err := s.Standings(t.Context(), []game.PlayerID{1, 2, 3}, 0); err != nil || len(all) != 1 || all[0].Player != 3 {
		t.Errorf("standings %+v, %v; want only that of player 3", all, err)
	}
}

package gormstore_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/rating"
	"teahouse/pkg/store"
)

// testStandings: each hand updates the standings, and Changed lists an affected player until Shown acknowledges the change.
func testStandings(t *testing.T, open handles) {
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

	changed, err := s.Standings.Changed(ctx, 2)
	if err != nil || len(changed) != 2 || changed[0].Player != 1 || changed[1].Player != 2 {
		t.Fatalf("changed %+v, %v", changed, err)
	}
	play("b", finished.Add(time.Minute), false, false) // changes the players again between Changed and Shown
	even = true
	play("b", finished.Add(2*time.Minute), false, false) // a score of 0 keeps the time at which the total was reached
	even = false
	if err := s.Standings.Shown(ctx, changed); err != nil {
		t.Fatal(err)
	}
	if changed, err = s.Standings.Changed(ctx, 9); err != nil || len(changed) != 3 {
		t.Errorf("who plays while he is shown is forgotten: %+v, %v", changed, err)
	}
	if err := s.Standings.Shown(ctx, changed[1:]); err != nil {
		t.Fatal(err)
	}
	if changed, err = s.Standings.Changed(ctx, 9); err != nil || len(changed) != 1 || changed[0].Player != 1 {
		t.Errorf("left: %+v, %v", changed, err)
	}

	all, err := open().Standings.Standings(ctx, []game.PlayerID{1, 99}, today-1)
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

	players, err := s.Standings.Ranked(ctx, 1, 1)
	if err != nil || !slices.Equal(players, []game.PlayerID{2}) {
		t.Errorf("ranked %v, %v", players, err)
	}
	names, err := s.Standings.Names(ctx, []game.PlayerID{2, 99})
	if err != nil || len(names) != 1 || names[2] != "player 2" {
		t.Errorf("names %v, %v", names, err)
	}
}

// testLoadTestStandings: a load test's hand is stored once. It counts for the test's guests if they are among themselves, and never
// for another player.
func testLoadTestStandings(t *testing.T, open handles) {
	s := open()
	for i, c := range []struct {
		queue         string
		guests        int // how many of the three players are a load test's
		hands, listed int // of each player, and in all
	}{
		{store.LoadTestQueue, 3, 1, 0}, {store.LoadTestQueue, 2, 0, 0}, {store.LoadTestQueue, 0, 0, 0},
		{"standard", 3, 1, 0}, {"standard", 1, 0, 0}, {"standard", 0, 1, 3},
	} {
		first := game.PlayerID(10*i + 1)
		players := []game.PlayerID{first, first + 1, first + 2}
		r := result(game.MakeTableID(1, uint64(i+1)), 1, players[0], players[1], players[2], 0)
		r.Queue, r.Last, r.Totals = c.queue, true, r.Scores
		for seat := range c.guests {
			r.Names[seat] = store.LoadTestName(7, seat)
		}
		mustSettle(t, s, r)
		mustSettle(t, s, r)
		for seat, id := range players {
			p, err := s.Results.Profile(t.Context(), id)
			if errors.Is(err, store.ErrNotFound) && c.hands == 0 {
				continue
			}
			rated := p.Rating != rating.Newcomer().Shown()
			if err != nil || p.Hands != uint64(c.hands) || p.Score != int64(c.hands)*r.Scores[seat] || rated != (c.hands > 0) {
				t.Errorf("%+v: seat %d has the profile %+v, %v", c, seat, p, err)
			}
		}
		if all, err := s.Standings.Standings(t.Context(), players, 0); err != nil || len(all) != c.listed {
			t.Errorf("%+v: standings %+v, %v", c, all, err)
		}
		if _, err := s.Results.Archive(t.Context(), r.Key, first); err != nil {
			t.Errorf("%+v: the record: %v", c, err)
		}
	}
}

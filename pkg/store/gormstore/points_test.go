package gormstore_test

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func TestPoints(t *testing.T) { testPoints(t, "sqlite:"+filepath.Join(t.TempDir(), "points.db")) }

func testPoints(t *testing.T, dsn string) {
	opener(t, dsn) // migrates
	db := open(t, dsn)
	now := time.Unix(1_000_000, 0)
	has := func(id game.PlayerID, least, want int64) {
		t.Helper()
		if got, err := db.Results.Points(t.Context(), id, least, now); err != nil || got != want {
			t.Errorf("player %d has %d, %v, want %d", id, got, err, want)
		}
		all, err := db.Results.Profiles(t.Context(), []game.PlayerID{id, 99})
		if p, played := all[id]; err != nil || len(all) > 1 || played && p.Points != want || !played && want != game.StartPoints {
			t.Errorf("in a batch player %d has %+v, %v, want %d", id, all, err, want)
		}
	}
	hand := uint32(0)
	plays := func(score int64, practice bool) {
		t.Helper()
		hand++
		err := db.Results.Settle(t.Context(), store.HandResult{
			Key: store.HandKey{Cluster: "c", Table: 1, Hand: hand}, Players: []game.PlayerID{7, 8}, Names: []string{"", ""},
			Scores: []int64{score, -score}, Finished: now, Practice: practice,
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	has(7, 51, game.StartPoints)
	has(7, 5000, game.StartPoints) // no refill, because refills never exceed the starting points
	plays(-960, false)
	plays(-999, true)
	has(7, 40, 40)
	has(8, 51, 1960)
	has(7, 51, game.StartPoints)
	plays(-2000, false)
	now = now.Add(game.RefillEvery - 1)
	has(7, 51, -1000)
	now = now.Add(1)
	has(7, 51, game.StartPoints)
	plays(3, false)
	has(7, 51, game.StartPoints+3)
	if p, err := db.Results.Profile(t.Context(), 7); err != nil || p.Points != game.StartPoints+3 || p.Score != -2957 {
		t.Errorf("the profile is %+v, %v", p, err)
	}
}

// A hand counts for the calendar day in the configured time zone, not in UTC.
func TestDaysOfAZone(t *testing.T) {
	dsn := sqliteDSN(t)
	if err := open(t, dsn).Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	s, err := gormstore.Open(t.Context(), gormstore.Config{DSN: dsn, TimeZone: time.FixedZone("Shanghai", 8*60*60)})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	evening := time.Date(2026, 12, 22, 20, 0, 0, 0, time.UTC) // 04:00 on the next day in the store's time zone
	err = s.Results.Settle(t.Context(), store.HandResult{
		Key: store.HandKey{Cluster: "c", Table: game.MakeTableID(1, 1), Hand: 1}, Players: []game.PlayerID{1, 2}, Names: []string{"a", "b"},
		Scores: []int64{3, -3}, Finished: evening, Mode: "m",
	})
	if err != nil {
		t.Fatal(err)
	}
	standings, err := s.Standings.Standings(t.Context(), []game.PlayerID{1}, 1)
	want := int(evening.Unix()/86400) + 1
	if err != nil || len(standings) != 1 || !slices.ContainsFunc(standings[0].Gains, func(g store.Gain) bool { return g.Day == want }) {
		t.Errorf("%+v, %v; want a gain on day %d", standings, err, want)
	}
}

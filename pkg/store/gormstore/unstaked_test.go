package gormstore_test

import (
	"path/filepath"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/rating"
	"teahouse/pkg/store"
)

// The scores of unstaked hands add to a player's total score but not to the balance, and places decide the ratings.
func TestUnstakedScores(t *testing.T) {
	dsn := "sqlite:" + filepath.Join(t.TempDir(), "unstaked.db")
	opener(t, dsn) // migrates
	db := open(t, dsn)
	for i, r := range []store.HandResult{
		{Scores: []int64{-30, 30}},
		{Scores: []int64{5, 2}, Unstaked: true},
		{Scores: []int64{4, 0}, Unstaked: true, Last: true, Totals: []int64{9, 2}, Places: []int{2, 1}},
	} {
		r.Key, r.Players, r.Names = store.HandKey{Cluster: "c", Table: 1, Hand: uint32(i + 1)}, []game.PlayerID{7, 8}, []string{"", ""}
		r.Finished = time.Unix(1_000_000, 0)
		for range 2 {
			if err := db.Results.Settle(t.Context(), r); err != nil {
				t.Fatal(err)
			}
		}
	}
	all, err := db.Results.Profiles(t.Context(), []game.PlayerID{7, 8})
	if a, b := all[7], all[8]; err != nil || a.Score != -21 || a.Points != 970 || b.Score != 32 || b.Points != 1030 || a.Rating >= b.Rating {
		t.Fatalf("%+v, %v", all, err)
	}
}

func TestRatingsByModeAndTeam(t *testing.T) {
	dsn := "sqlite:" + filepath.Join(t.TempDir(), "ratings.db")
	opener(t, dsn) // migrates
	db, players := open(t, dsn), []game.PlayerID{1, 2, 3, 4}
	if err := db.Results.Settle(t.Context(), store.HandResult{
		Key: store.HandKey{Cluster: "c", Table: 1, Hand: 1}, Mode: "bridge", Players: players, Names: make([]string, 4), Last: true, Unstaked: true,
		Scores: []int64{9, 3, 0, 3}, Totals: []int64{9, 3, 0, 3}, Places: []int{1, 3, 1, 3}, Teams: []int{1, 2, 1, 2},
	}); err != nil {
		t.Fatal(err)
	}
	duel := rating.Round([]rating.Rating{rating.Newcomer(), rating.Newcomer()}, []int64{1, 0})
	all, err := db.Results.Ratings(t.Context(), players)
	for seat, id := range players {
		if want := duel[seat%2].Shown(); err != nil || all[id]["bridge"] != want || len(all[id]) != 2 {
			t.Errorf("seat %d has %v, %v; want %d in bridge and overall", seat, all[id], err, want)
		}
	}
}

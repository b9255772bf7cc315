package gormstore_test

import (
	"path/filepath"
	"testing"
	"time"

	"teahouse/pkg/game"
)

// Points count as score but not as balance, and places decide the ratings.
func TestUnstakedScores(t *testing.T) {
	dsn := "sqlite:" + filepath.Join(t.TempDir(), "unstaked.db")
	opener(t, dsn) // migrates
	store := open(t, dsn)
	for i, r := range []game.HandResult{
		{Scores: []int64{-30, 30}},
		{Scores: []int64{5, 2}, Unstaked: true},
		{Scores: []int64{4, 0}, Unstaked: true, Last: true, Totals: []int64{9, 2}, Places: []int{2, 1}},
	} {
		r.Key, r.Players, r.Names = game.HandKey{Cluster: "c", Table: 1, Hand: uint32(i + 1)}, []game.PlayerID{7, 8}, []string{"", ""}
		r.Finished = time.Unix(1_000_000, 0)
		for range 2 {
			if err := store.Settle(t.Context(), r); err != nil {
				t.Fatal(err)
			}
		}
	}
	all, err := store.Profiles(t.Context(), []game.PlayerID{7, 8})
	if a, b := all[7], all[8]; err != nil || a.Score != -21 || a.Points != 970 || b.Score != 32 || b.Points != 1030 || a.Rating >= b.Rating {
		t.Fatalf("%+v, %v", all, err)
	}
}

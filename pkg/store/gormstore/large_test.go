package gormstore_test

import (
	"bytes"
	"sync"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/store"
)

// Hands that are settled together exceed the server's default packet, and their bytes would double if they were escaped.
func testLargestRecords(t *testing.T, dsn string) {
	s, record := open(t, dsn), bytes.Repeat([]byte{0, '\''}, budget.Record/2)
	if err := s.Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	var all sync.WaitGroup
	for table := range uint64(3) {
		all.Go(func() {
			key := store.HandKey{Cluster: "c", Table: game.MakeTableID(1, table+1), Hand: 1}
			r := store.HandResult{Key: key, Players: []game.PlayerID{1}, Names: []string{"a"}, Scores: []int64{0}, Archive: record, Last: true, Practice: true}
			if err := s.Results.Settle(t.Context(), r); err != nil {
				t.Error(err)
			}
			if got, err := s.Results.Archive(t.Context(), key, 1); err != nil || !bytes.Equal(got, record) {
				t.Errorf("read %d bytes: %v", len(got), err)
			}
		})
	}
	all.Wait()

	c := store.Checkpoint{Match: 1, Table: 1, Changes: 1, State: bytes.Repeat(record, 3)} // an open hand and two unsettled ones
	if _, err := s.Matches.SaveMatches(t.Context(), "c", []store.Checkpoint{c}, nil); err != nil {
		t.Error(err)
	}
	if got, err := s.Matches.Checkpoint(t.Context(), "c", 1); err != nil || !bytes.Equal(got.State, c.State) {
		t.Errorf("read %d bytes of the checkpoint: %v", len(got.State), err)
	}
}

package gormstore

import (
	"path/filepath"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// A shard runs a fenced match to its end, and neither players nor backends learn of it.
func TestFencedTableLeavesNoTrace(t *testing.T) {
	s, ctx := openSettling(t, filepath.Join(t.TempDir(), "t.db")), t.Context()
	s.Webhooks.EnableWebhooks()
	hand := handAt(1, 1)
	id := hand.Key.Table
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check(s.Matches.FenceTable(ctx, "c", id, true))
	check(s.Matches.FenceTable(ctx, "c", id, true))
	_, err := s.Matches.SaveMatches(ctx, "c", []store.Checkpoint{{Match: id, Table: id, Changes: 1, State: []byte{1}}}, []store.Turn{{Match: id, Table: id, Player: 1}})
	check(err)
	open, err := s.Matches.OpenMatches(ctx, "c", 0, 10)
	check(err)
	if err := s.Results.Settle(ctx, hand); game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_TABLE_GONE {
		t.Errorf("settling its hand: %v", err)
	}
	check(s.Results.VoidRound(ctx, store.VoidedRound{Cluster: "c", Table: id, BackendKey: "k"}))
	check(s.Matches.FinishMatch(ctx, "c", store.MatchResult{Match: id, Ended: time.Now(), Players: []game.PlayerID{1}}))
	results, err := s.Matches.UnseenMatches(ctx, 1, 10)
	check(err)
	events, err := s.Webhooks.DueWebhooks(ctx, time.Now().Add(time.Hour), 10)
	check(err)
	if len(open)+len(results)+len(events) != 0 {
		t.Errorf("checkpoints %v, results %v, webhooks %v", open, results, events)
	}
}

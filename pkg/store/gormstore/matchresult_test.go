package gormstore_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func TestPastMatches(t *testing.T) { testPastMatches(t, sqliteDSN(t)) }

func testPastMatches(t *testing.T, dsn string) {
	ctx, s, now := t.Context(), open(t, dsn), time.UnixMilli(1_700_000_000_000)
	must(t, s.Schema.Migrate(ctx))
	board, err := proto.Marshal(&wirepb.TableView{FinalView: []byte("the board")})
	must(t, err)
	for id, hours := range map[game.TableID]time.Duration{1: 3, 2: 2, 3: 2, 4: 2, 5: 1} {
		must(t, s.Matches.FinishMatch(ctx, "c", store.MatchResult{Match: id, Ended: now.Add(hours * time.Hour), Players: matchPlayers, View: board}))
	}
	must(t, s.Matches.FinishMatch(ctx, "c", store.MatchResult{Match: 6, Ended: now.Add(4 * time.Hour), Players: []game.PlayerID{2, 9}}))
	for _, player := range matchPlayers {
		must(t, s.Matches.SeeMatch(ctx, player, 3))
	}

	for before, want := range map[game.TableID][]game.TableID{0: {1, 4}, 4: {3, 2}, 2: {5}, 5: nil, 6: nil} {
		page, err := s.Matches.PastMatches(ctx, 1, before, 2)
		var got []game.TableID
		for _, r := range page {
			got = append(got, r.Match)
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("the page after match %d is %v, %v; want %v", before, got, err, want)
		}
	}
	if r, err := s.Matches.PastMatch(ctx, 1, 3); err != nil || !slices.Equal(r.View, board) {
		t.Errorf("a result that all have seen is %v, %v", r, err)
	}
	for _, stranger := range []game.PlayerID{0, 9} {
		if r, err := s.Matches.PastMatch(ctx, stranger, 3); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("player %d reads %v, %v", stranger, r, err)
		}
	}

	_, err = s.Retention.Expire(ctx, store.Expiry{What: store.OldMatches, Before: now.Add(time.Hour + time.Second), Limit: 10, Term: 1})
	must(t, err)
	if r, err := s.Matches.PastMatch(ctx, 1, 5); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("an expired result is %v, %v", r, err)
	}
}

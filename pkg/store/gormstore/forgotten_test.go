package gormstore_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func TestForgotten(t *testing.T) { testForgotten(t, sqliteDSN(t)) }

// testForgotten covers the revocations and guests that the database stores so that the coordinator can forget them.
func testForgotten(t *testing.T, dsn string) {
	s := open(t, dsn)
	must(t, s.Schema.Migrate(t.Context()))
	t.Run("Revocations", func(t *testing.T) { testRevocations(t, s) })
	t.Run("Guests", func(t *testing.T) { testGuests(t, s) })
}

func testRevocations(t *testing.T, s *gormstore.Store) {
	ctx := t.Context()
	list := []token.Revocation{
		{Number: 1, Player: 1, Family: 10, All: true, Until: 1000},
		{Number: 2, Player: 1, Family: 20, Until: 3000},
		{Number: 3, Player: 2, Family: 30, All: true, Until: 3000, Ban: token.Ban{EndsUnixMs: token.Indefinite, Restorable: true}},
		{Number: 4, Player: 2, Until: 3000, Ban: token.Ban{Lift: true}},
	}
	for _, batch := range [][]token.Revocation{list[:2], list[2:], list[:2]} { // the last batch is a late duplicate from a former leader
		must(t, s.Accounts.SaveRevocations(ctx, "saved", batch))
	}
	must(t, s.Marks.RaiseMark(ctx, "other", 9))
	must(t, s.Marks.SaveMarks(ctx, map[string]int64{"a:set": 5, "a:high": 5, "ab:other": 5}, map[string]int64{"a:low": 1}))
	must(t, s.Marks.SaveMarks(ctx, map[string]int64{"a:set": -2}, map[string]int64{"a:high": 2, "a:low": 2}))
	if got, err := s.Marks.Marks(ctx, "a:"); fmt.Sprint(got) != "map[a:high:5 a:low:2 a:set:-2]" || err != nil {
		t.Errorf("marks: %v, %v", got, err)
	}
	for name, want := range map[string]int64{"saved": 4, "other": 9, "none": 0} {
		if got, err := s.Marks.Mark(ctx, name); got != want || err != nil {
			t.Errorf("mark %s: %d, %v", name, got, err)
		}
	}
	expect := func(player game.PlayerID, want ...uint64) {
		t.Helper()
		if got, err := s.Accounts.RevokedFamilies(ctx, player, []uint64{9, 10, 11, 20, 21}); !slices.Equal(got, want) || err != nil {
			t.Errorf("player %d: %v, %v, want %v", player, got, err, want)
		}
	}
	expect(1, 9, 10, 20)
	expect(2)
	_, err := s.Retention.Expire(ctx, store.Expiry{What: store.OldRevocations, Before: time.UnixMilli(2000), Limit: 10})
	must(t, err)
	expect(1, 20)
}

func testGuests(t *testing.T, s *gormstore.Store) {
	ctx, then := t.Context(), time.Unix(1_700_000_000, 0)
	later := then.AddDate(0, 0, 100)
	hand := handOf(1)
	hand.Players, hand.Names, hand.Finished = []game.PlayerID{11, 12, 0, 0}, []string{"Mei", "Gone", "", ""}, then
	must(t, s.Results.Settle(ctx, hand))
	hand.Key.Hand, hand.Names[0] = 2, "guest-11"
	must(t, s.Results.Settle(ctx, hand))
	visitors := map[game.PlayerID]string{11: "Mei", 12: "Gone", 13: "小明", 14: "Rude", 15: "Private"}
	must(t, s.Accounts.SaveVisits(ctx, visitors, then))
	must(t, s.ReplaceName(ctx, 14, "Rude", "player-1", nil))
	must(t, s.Accounts.Register(ctx, store.Account{Player: 15, Name: "Ann", Key: "ann", Created: then}))
	must(t, s.Accounts.Delete(ctx, 15, "deleted"))
	delete(visitors, 12)
	must(t, s.Accounts.SaveVisits(ctx, visitors, later))
	for _, what := range []string{store.OldVisits, store.OldGuests} {
		_, err := s.Retention.Expire(ctx, store.Expiry{What: what, Before: later.AddDate(0, 0, -32), Limit: 10})
		must(t, err)
	}
	names, err := s.Standings.Names(ctx, []game.PlayerID{11, 12, 13, 14, 15})
	if want := (map[game.PlayerID]string{11: "Mei", 13: "小明", 14: "player-1"}); !maps.Equal(names, want) || err != nil {
		t.Errorf("names: %v, %v", names, err)
	}
	if p, err := s.Results.Profile(ctx, 11); p.Hands != 2 || err != nil {
		t.Errorf("a guest who visits without playing: %+v, %v", p, err)
	}
	if found, err := s.Moderation.SearchPlayers(ctx, "小", "小", 10); len(found) != 1 || found[0].Player != 13 || err != nil {
		t.Errorf("search: %+v, %v", found, err)
	}
}

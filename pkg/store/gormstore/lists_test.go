package gormstore_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

func TestWholeLists(t *testing.T) { testWholeLists(t, sqliteDSN(t)) }

// testWholeLists has more rows than one statement returns, in the lists that callers take as complete.
func testWholeLists(t *testing.T, dsn string) {
	ctx, s, db := t.Context(), open(t, dsn), look(t, dsn)
	must(t, s.Schema.Migrate(ctx))

	t.Run("Mutes", func(t *testing.T) {
		insertRows(t, db, "mutes", 6, "%[1]d, %[1]d * 1000")
		var all []game.PlayerID
		for after, pages := game.PlayerID(0), 0; after != 0 || pages == 0; pages++ {
			players, next, err := s.Chat.MutedAfter(ctx, time.Unix(3, 0), after, 2)
			must(t, err)
			all, after = append(all, players...), next
		}
		if !slices.Equal(all, []game.PlayerID{4, 5, 6}) {
			t.Errorf("muted: %v", all)
		}
	})

	t.Run("OwnMessages", func(t *testing.T) {
		const columns = "chat_lines (low, high, number, player, name, text, emote, at_ms, say_key, hidden)"
		insertRows(t, db, columns, 1500, "7, 8, %[1]d, 7, '', '', 0, 1, 2 * %[1]d, 0") // private ones
		insertRows(t, db, columns, 4, "0, 0, %[1]d, 7, '', '', 0, 1, 800 * %[1]d + 1, 0")
		first, next, err := s.Chat.Said(ctx, 7, 0, 3)
		must(t, err)
		second, last, err := s.Chat.Said(ctx, 7, next, 3)
		if err != nil || len(first) != 3 || first[2].Number != 3 || len(second) != 1 || second[0].Number != 4 || last != 0 {
			t.Errorf("%+v, then %+v and %d, %v", first, second, last, err)
		}
	})

	t.Run("Buckets", func(t *testing.T) {
		insertRows(t, db, "buckets (name, owner, quota, keep_ms, used, made_ms)", 1001, "'b%d', '', 0, 0, 0, 0")
		insertRows(t, db, "bucket_keys", 1001, "'k%d', '', '', 0, 0")
		buckets, err := s.Buckets.Buckets(ctx)
		keys, keysErr := s.Buckets.BucketKeys(ctx)
		if err := errors.Join(err, keysErr); err != nil || len(buckets) != 1001 || len(keys) != 1001 {
			t.Errorf("%d buckets and %d keys, %v", len(buckets), len(keys), err)
		}
	})

	t.Run("Ladder", func(t *testing.T) {
		insertRows(t, db, "rungs", 4, "%[1]d, 1, '', '', '[]', 1, 1, %[1]d, 1")
		must(t, s.Accounts.Register(ctx, store.Account{Player: 4, Name: "Cheat", Key: "cheat", Banned: true}))
		if best, err := s.Ladder.Rungs(ctx, 2); err != nil || len(best) != 2 || best[0].Player != 3 || best[1].Player != 2 {
			t.Errorf("a banned bot takes a place: %+v, %v", best, err)
		}
	})

	t.Run("Search", func(t *testing.T) {
		must(t, errors.Join(s.Accounts.Register(ctx, store.Account{Player: 11, Name: "Kim", Key: "kim"}), s.Accounts.Register(ctx, store.Account{Player: 12, Name: "Kiwi", Key: "kiwi"})))
		insertRows(t, db, "names", 20, "'kim%d', 11, 1")
		insertRows(t, db, "players (player, name, score, hands)", 20, "100 + %[1]d, 'Leo%[1]d', 0, 1")
		insertRows(t, db, "guests", 20, "200 + %[1]d, 'Mia%[1]d', 0")
		must(t, errors.Join(s.Accounts.SaveVisits(ctx, map[game.PlayerID]string{300: "leo", 301: "mia"}, time.Now()), s.Accounts.Ban(ctx, store.Ban{Player: 302, Name: "Kid"})))
		for prefix, want := range map[string][]game.PlayerID{"ki": {11, 12}, "leo": {300, 101}, "mia": {301, 201}, "kid": nil} {
			found, err := s.Moderation.SearchPlayers(ctx, prefix, prefix, 2)
			if err != nil || !slices.EqualFunc(found, want, func(l store.Listing, p game.PlayerID) bool { return l.Player == p }) {
				t.Errorf("%q finds %+v, %v; want %v", prefix, found, err, want)
			}
		}
	})
}

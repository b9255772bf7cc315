package gormstore_test

import (
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func TestModeration(t *testing.T) { testModeration(t, sqliteDSN(t)) }

// moderated has one settled hand of a banned account and three guests.
func moderated(t *testing.T, dsn string) (*gormstore.Store, store.HandResult) {
	s, ctx, now := open(t, dsn), t.Context(), time.Unix(1_700_000_000, 0).UTC()
	must(t, s.Schema.Migrate(ctx))
	hand := handOf(5)
	hand.Names, hand.Totals, hand.Mode, hand.Finished = []string{"Bob", "bo_x", "Bonny", "小明"}, hand.Scores, "xuezhan", now
	must(t, s.Accounts.Register(ctx, store.Account{Player: 1, Name: "Bob", Key: "bob", Created: now, Banned: true}))
	must(t, s.Results.Settle(ctx, hand))
	return s, hand
}

func testModeration(t *testing.T, dsn string) {
	s, hand := moderated(t, dsn)
	ctx, now, table := t.Context(), hand.Finished, hand.Key.Table

	t.Run("Search", func(t *testing.T) {
		for prefix, want := range map[string][]game.PlayerID{"bo": {1, 2, 3}, "bo_": {2}, "%": nil, "小": {4}, "ob": nil} {
			found, err := s.Moderation.SearchPlayers(ctx, prefix, prefix, 10)
			must(t, err)
			var got []game.PlayerID
			for _, p := range found {
				if got = append(got, p.Player); p.Account != (p.Player == 1) || p.Banned != p.Account || p.Name != hand.Names[p.Player-1] {
					t.Errorf("%q finds %+v", prefix, p)
				}
			}
			if slices.Sort(got); !slices.Equal(got, want) {
				t.Errorf("%q finds %v, want %v", prefix, got, want)
			}
		}
		must(t, s.Accounts.Register(ctx, store.Account{Player: 77, Name: "Bonny Two", Key: "bonny two", Created: now}))
		if found, err := s.Moderation.SearchPlayers(ctx, "bonny", "bonny", 1); err != nil || len(found) != 1 || found[0].Player != 3 {
			t.Errorf("a longer name displaces the whole one: %+v, %v", found, err)
		}
		seats, err := s.Moderation.TableResults(ctx, "c", table)
		if err != nil || len(seats) != 4 || seats[3] != (store.SeatResult{Hand: 5, Player: 4, Name: "小明", Score: 3, Finished: now}) {
			t.Errorf("results: %+v, %v", seats, err)
		}
	})

	t.Run("Sanctions", func(t *testing.T) {
		for _, d := range [][2]string{{"mute 1 --for 1h0m0s", "OK"}, {"ban 12", "OK"}, {"ban 1", "UNAVAILABLE"}, {"unmute 1", "OK"}} {
			must(t, s.Audit.Note(ctx, store.Deed{Cluster: "c", At: now, Who: "op", What: d[0], Outcome: d[1]}))
		}
		if all, err := s.Moderation.Sanctions(ctx, "c", 1, 10); err != nil || len(all) != 2 || all[0].What != "unmute 1" || all[1].What != "mute 1 --for 1h0m0s" {
			t.Errorf("%+v, %v", all, err)
		}
		end := now.Add(time.Hour)
		must(t, s.Chat.Mute(ctx, 1, end))
		for at, want := range map[time.Time]time.Time{now: end, end: {}} {
			if until, err := s.Chat.MutedUntil(ctx, 1, at); err != nil || !until.Equal(want) {
				t.Errorf("at %v muted until %v, %v", at, until, err)
			}
		}
	})

	t.Run("Inbox", func(t *testing.T) {
		lines := []store.Line{{Number: 70, Player: 3, Name: "Bonny", Text: "hello"}, {Number: 90, Player: 2, Name: "bo_x", Text: "rude"}}
		for _, number := range []uint64{70, 80} { // the reporter's own message, and one that does not exist
			if err := s.Chat.ComplainNearby(ctx, store.NearbyComplaint{By: 3, Room: 7, Number: number, Lines: lines}); !errors.Is(err, store.ErrNotFound) {
				t.Errorf("message %d: %v", number, err)
			}
		}
		_, err := s.Chat.Say(ctx, []store.Line{{Player: 2, Text: "spam", At: now, Key: 1}})
		must(t, errors.Join(err,
			s.Chat.Complain(ctx, store.Complaint{By: 3, Number: 1, At: now}),
			s.Chat.ComplainNearby(ctx, store.NearbyComplaint{By: 3, Room: 7, Number: 90, Lines: lines, At: now.Add(time.Second)}),
			s.Chat.ComplainNearby(ctx, store.NearbyComplaint{By: 3, Table: table, Number: 90, Lines: lines, At: now.Add(time.Second)}),
			s.Moderation.Report(ctx, store.Report{Cluster: "c", Table: table, By: 3, About: 4, Text: "slow", At: now.Add(time.Minute)}),
		))
		list := func(q store.CaseQuery, want ...store.CaseKind) (all []store.Case) {
			t.Helper()
			for q.Limit = 2; ; {
				page, next, err := s.Moderation.Cases(ctx, q)
				must(t, err)
				if all, q.Before = append(all, page...), next; next.IsZero() {
					break
				}
			}
			if !slices.EqualFunc(all, want, func(c store.Case, k store.CaseKind) bool { return c.Kind == k }) {
				t.Fatalf("%+v, want %v", all, want)
			}
			return all
		}
		all := list(store.CaseQuery{}, store.CasePlay, store.CaseTable, store.CaseRoom, store.CaseLobby)
		if c := all[1]; c.Table != table || c.About != 2 || len(c.Lines) != 2 || c.Lines[1].Text != "rude" || all[2].Room != 7 {
			t.Errorf("%+v, %+v", c, all[2])
		}
		for _, c := range []store.Case{all[0], all[2], all[2]} {
			must(t, s.Moderation.Resolve(ctx, c.ID, "已禁言", now))
		}
		list(store.CaseQuery{}, store.CaseTable, store.CaseLobby)
		if c := list(store.CaseQuery{Resolved: true}, store.CasePlay, store.CaseRoom)[1]; c.Resolution != "已禁言" || !c.Resolved.Equal(now) {
			t.Errorf("%+v", c)
		}
		list(store.CaseQuery{About: 2}, store.CaseTable, store.CaseRoom, store.CaseLobby)
		must(t, s.Moderation.Resolve(ctx, all[0].ID, "", time.Time{}))
		list(store.CaseQuery{Resolved: true}, store.CaseRoom)
		for _, id := range []string{"", "chat:1:2:3", all[1].ID + "x"} {
			if err := s.Moderation.Resolve(ctx, id, "", now); !errors.Is(err, store.ErrNotFound) {
				t.Errorf("resolving %q: %v", id, err)
			}
		}
	})
}

func TestEnforcement(t *testing.T) { testEnforcement(t, sqliteDSN(t)) }

func testEnforcement(t *testing.T, dsn string) {
	s, hand := moderated(t, dsn)
	ctx, now := t.Context(), hand.Finished
	_, err := s.Chat.Say(ctx, []store.Line{{Player: 2, Text: "spam", At: now, Key: 1}})
	must(t, errors.Join(err, s.Moderation.Report(ctx, store.Report{Cluster: "c", Table: hand.Key.Table, By: 3, About: 4, At: now})))

	t.Run("AuditKeepsItsPast", func(t *testing.T) {
		const batches, each = 11, 1000
		for range batches {
			must(t, s.Audit.Note(ctx, slices.Repeat([]store.Deed{{Cluster: "batches", At: now}}, each)...))
		}
		kept, err := s.Audit.Noted(ctx, "batches", 0, 2*batches*each)
		if len(kept) != batches*each || err != nil {
			t.Errorf("%d entries are kept, %v", len(kept), err)
		}
	})

	t.Run("Bans", func(t *testing.T) {
		ranked := func(want int) {
			t.Helper()
			all, err := s.Standings.Standings(ctx, hand.Players, 0)
			hidden, hiddenErr := s.Links.Hidden(ctx, hand.Players)
			if must(t, errors.Join(err, hiddenErr)); len(all) != want || len(hidden) != 4-want {
				t.Errorf("%d ranked and %d hidden, want %d ranked", len(all), len(hidden), want)
			}
		}
		ranked(3) // Bob has no row in bans, like an account that an earlier release has banned
		ban := store.Ban{Player: 2, Name: "bo_x", Guest: true, Until: now.Add(time.Hour)}
		must(t, errors.Join(s.Accounts.Ban(ctx, ban), s.Accounts.Ban(ctx, store.Ban{Player: 9, Name: "Newcomer", Guest: true})))
		ranked(2)
		if got, err := s.Accounts.BanOf(ctx, 2); err != nil || got != ban {
			t.Errorf("%+v, %v", got, err)
		}
		must(t, s.Accounts.SaveVisits(ctx, map[game.PlayerID]string{10: "Visitor"}, now))
		players := append([]game.PlayerID{9, 10, 11}, hand.Players...)
		names, banned, err := s.Accounts.Identities(ctx, players)
		wantNames, namesErr := s.Standings.Names(ctx, players)
		must(t, errors.Join(err, namesErr))
		for _, id := range players {
			a, _ := s.Accounts.Account(ctx, id)
			wantBanned := a.Banned || id == 2 || id == 9
			if names[id] != wantNames[id] || banned[id] != wantBanned {
				t.Errorf("player %d is %q, banned: %t; want %q, %t", id, names[id], banned[id], wantNames[id], wantBanned)
			}
		}
		if found, err := s.Moderation.SearchPlayers(ctx, "new", "new", 10); err != nil || len(found) != 1 || !found[0].Banned {
			t.Errorf("a banned guest without a hand: %+v, %v", found, err)
		}
		if said, err := s.Chat.Say(ctx, []store.Line{{Player: 2, Text: "late", At: now, Key: 2}}); err != nil || said[0].Number != 0 {
			t.Errorf("a banned guest posts: %+v, %v", said, err)
		}
		for at, want := range map[time.Time][]game.PlayerID{now: nil, ban.Until: {2}} {
			if due, err := s.Accounts.ExpiredBans(ctx, at, 10); err != nil || !slices.Equal(due, want) {
				t.Errorf("expired at %v: %v, %v", at, due, err)
			}
		}
		must(t, s.Accounts.Unban(ctx, 2))
		ranked(3)
	})

	t.Run("ChatLimit", func(t *testing.T) {
		for limit, want := range map[store.ChatLimit][]game.PlayerID{store.ChatForEveryone: {1, 2, 9}, 1: {1, 2}, 2: {1}, store.ChatForAccounts: {1}} {
			must(t, s.Chat.SetChatLimit(ctx, limit))
			got, admitted, err := s.Chat.ChatLimit(ctx, 1, 2, 9)
			if slices.Sort(admitted); err != nil || got != limit || !slices.Equal(admitted, want) {
				t.Errorf("limit %d: %d admits %v, %v", limit, got, admitted, err)
			}
		}
	})

	t.Run("Takedowns", func(t *testing.T) {
		began := time.Now().Truncate(time.Millisecond)
		_, err := s.Chat.Say(ctx, []store.Line{{Player: 3, Name: "Bonny", Text: "stays", At: now, Key: 1}, {Player: 3, Text: "goes", At: now, Key: 2}})
		must(t, errors.Join(err, s.Chat.RemoveMessage(ctx, 3), s.ReplaceName(ctx, 3, "Bonny", "player-3", nil)))
		if n, err := s.RemoveMessages(ctx, 2); n != 1 || err != nil {
			t.Errorf("%d removed, %v", n, err)
		}
		if lines, _, err := s.Chat.Lines(ctx, 2, 0, 0, 0, 10); err != nil || len(lines) != 1 || lines[0].Text != "stays" || lines[0].Name != "player-3" {
			t.Errorf("%+v, %v", lines, err)
		}
		hand.Key.Hand++ // the seat still has the withdrawn name
		must(t, s.Results.Settle(ctx, hand))
		names, err := s.Standings.Names(ctx, hand.Players)
		seats, seatsErr := s.Links.Called(ctx, hand.Key)
		if must(t, errors.Join(err, seatsErr)); names[3] != "player-3" || seats[3] != "player-3" || seats[2] != "bo_x" {
			t.Errorf("after a late settlement: %v, %v", names, seats)
		}

		rename := func(name string) error {
			_, err := s.Accounts.Change(ctx, 1, now, func(a *store.Account) error { a.Name, a.Key = name, name; return nil })
			return err
		}
		must(t, errors.Join(rename("player-1"), s.ReplaceName(ctx, 1, "Bob", "player-1", []string{"bob"})))
		if a, err := s.Accounts.Named(ctx, "bob"); err != nil || a.Name != "player-1" || !errors.Is(rename("bob"), store.ErrNameTaken) {
			t.Errorf("a withdrawn name must log in, and must not be taken again: %+v, %v", a, err)
		}

		a, err := s.People.Announce(ctx, store.Announcement{En: "typo", At: now})
		must(t, errors.Join(err, s.People.RemoveAnnouncement(ctx, a.ID)))
		if err := s.People.RemoveAnnouncement(ctx, a.ID); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("removed twice: %v", err)
		}

		recorded, err := s.Moderation.Takedowns(ctx, began)
		must(t, err)
		got := make(map[store.Takedown]bool)
		for _, takedown := range recorded {
			if takedown.At.Before(began) || takedown.At.After(time.Now()) {
				t.Errorf("%+v is not from this test", takedown)
			}
			got[store.Takedown{Kind: takedown.Kind, ID: takedown.ID}] = true
		}
		want := map[store.Takedown]bool{
			{Kind: store.LobbyMessageTakenDown, ID: 3}: true, {Kind: store.MessagesTakenDown, ID: 2}: true,
			{Kind: store.NameTakenDown, ID: 3}: true, {Kind: store.NameTakenDown, ID: 1}: true, {Kind: store.AnnouncementTakenDown, ID: a.ID}: true,
		}
		if !maps.Equal(got, want) {
			t.Errorf("the takedowns are %v, want %v", got, want)
		}
		if later, err := s.Moderation.Takedowns(ctx, time.Now().Add(time.Second)); err != nil || len(later) != 0 {
			t.Errorf("the later takedowns are %v, %v", later, err)
		}
	})

	t.Run("Evidence", func(t *testing.T) {
		open, _, err := s.Moderation.Cases(ctx, store.CaseQuery{About: 4, Limit: 1})
		must(t, err)
		for _, want := range []int64{0, 2} { // while the report is open, and after it
			if out, err := s.Retention.Expire(ctx, store.Expiry{What: store.OldArchives, Before: now.Add(time.Hour), Limit: 10}); err != nil || out.Gone != want {
				t.Errorf("%+v, %v; want %d records expired", out, err, want)
			}
			must(t, s.Moderation.Resolve(ctx, open[0].ID, "", now))
		}
	})
}

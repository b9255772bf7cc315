package gormstore_test

import (
	"errors"
	"fmt"
	"reflect"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// testRetention lets a hundred days pass. Expired data is deleted in batches, repetition is harmless, and other players' data stays.
func testRetention(t *testing.T, open handles) {
	const day = 24 * time.Hour
	s, ctx := open(), t.Context()
	late := finished.Add(100 * day)
	play := func(n uint64, at time.Time, players ...game.PlayerID) store.HandResult {
		r := result(game.MakeTableID(1, n), 1, players...)
		r.Finished, r.Last, r.Totals = at, true, r.Scores
		mustSettle(t, s, r)
		return r
	}
	// 1 has an account, 2 is known to the coordinator, 3 has played recently, and 4 and 5 have left. 5 has a friend request.
	old := play(1, finished, 1, 2, 3, 4)
	play(2, finished, 1, 2, 3, 5)
	recent := play(3, late, 1, 3, 0, 0)
	account := someone(1, "Ann")
	account.Logins = []store.Login{{Family: 7, Since: finished}, {Family: 8, Since: late}}
	_, _, asked := s.People.Ask(ctx, 5, 1, 10, finished)
	_, said := s.Chat.Say(ctx, []store.Line{{Player: 4, Text: "old", At: finished, Key: 1}, {Player: 4, Text: "same moment", At: finished, Key: 2}, {Player: 3, Text: "new", At: late, Key: 3}})
	_, gone := s.People.Announce(ctx, store.Announcement{En: "old", At: finished, Until: finished.Add(day)})
	_, stays := s.People.Announce(ctx, store.Announcement{En: "for good", At: finished})
	err := errors.Join(
		s.Accounts.Register(ctx, account), asked, said, gone, stays, s.Chat.Mute(ctx, 4, finished), s.Chat.Mute(ctx, 3, late.Add(day)),
		s.Moderation.Report(ctx, store.Report{Cluster: "c1", By: 1, About: 3, At: finished}), s.Moderation.Report(ctx, store.Report{Cluster: "c1", By: 2, About: 3, At: late}),
		s.Audit.Note(ctx, store.Deed{Cluster: "c1", At: finished}), s.Audit.Note(ctx, store.Deed{Cluster: "c1", At: late}),
		s.Chat.Complain(ctx, store.Complaint{By: 1, Number: 1, At: finished}), s.Chat.Complain(ctx, store.Complaint{By: 1, Number: 3, At: late}),
	)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.Accounts.Change(ctx, 1, finished.Add(-store.NameKept), func(a *store.Account) error { a.Name, a.Key = "Bo", "bo"; return nil }); err != nil {
		t.Fatal(err)
	}
	changed, err := s.Standings.Changed(ctx, 9)
	if err := errors.Join(err, s.Standings.Shown(ctx, changed)); err != nil {
		t.Fatal(err)
	}
	seen := func() (all []any) {
		for _, player := range []game.PlayerID{1, 2, 3} {
			p, err := s.Results.Profile(ctx, player)
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, p)
		}
		standings, err := s.Standings.Standings(ctx, []game.PlayerID{1, 2, 3}, int(late.Unix()/int64(day/time.Second))-40)
		if err != nil {
			t.Fatal(err)
		}
		return append(all, standings)
	}
	before := seen()
	want := map[string]int64{
		store.OldArchives: 2, store.OldHands: 2, store.OldDays: 5, store.OldGuests: 2, store.OldLogins: 1, store.OldNames: 1, store.OldDeeds: 1,
		store.OldReports: 1, store.OldLines: 2, store.OldComplaints: 1, store.OldMutes: 1, store.OldAnnouncements: 1,
	}
	// Hands expire last, after their archives.
	order := []string{
		store.OldArchives, store.OldDays, store.OldGuests, store.OldLogins, store.OldNames, store.OldDeeds, store.OldReports, store.OldComplaints, store.OldLines,
		store.OldMutes, store.OldAnnouncements, store.OldHands,
	}
	if len(order) != len(want) {
		t.Fatal("the test forgets something")
	}
	for _, what := range order {
		for i, n := range []int64{want[what], want[what], 0} {
			e := store.Expiry{What: what, Before: late.Add(-50 * day), Limit: 1, DryRun: i == 0, Known: func(id game.PlayerID) bool { return id == 2 }}
			if got := expire(t, s.Retention, e); got != n {
				t.Errorf("%s, time %d: %d go, want %d", what, i, got, n)
			}
		}
	}
	if after := seen(); !reflect.DeepEqual(after, before) {
		t.Errorf("others have %+v, had %+v", after, before)
	}

	left, _, err := s.Chat.Lines(ctx, 1, 0, 0, 0, 9)
	if err != nil || len(left) != 1 || left[0].Text != "new" || left[0].Number != 3 {
		t.Errorf("lines %+v, %v", left, err)
	}
	for what, got := range map[string]any{
		"archive of an old hand": second(s.Results.Archive(ctx, old.Key, 1)), "guest": second(s.Results.Profile(ctx, 4)), "guest with friends": second(s.Results.Profile(ctx, 5)),
	} {
		if err, _ := got.(error); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("%s is there: %v", what, err)
		}
	}
	friends, err1 := s.People.Friends(ctx, 1)
	_, err2 := s.Results.Archive(ctx, recent.Key, 1)
	hands, err3 := s.Results.Hands(ctx, 1, 0, 9)
	a, err4 := s.Accounts.Account(ctx, 1)
	deeds, err5 := s.Audit.Noted(ctx, "c1", 0, 9)
	reports, err6 := s.Moderation.Reported(ctx, 3)
	news, err7 := s.People.News(ctx, finished, 9)
	got := fmt.Sprint(len(friends), len(hands), a.Logins, len(deeds), len(reports), len(news), errors.Join(err1, err2, err3, err4, err5, err6, err7))
	if wanted := fmt.Sprint(0, 1, account.Logins[1:], 1, 1, 1, nil); got != wanted {
		t.Errorf("left: %s, want %s", got, wanted)
	}
	// The deleted guests are queued for removal from the leaderboards.
	if changed, err := s.Standings.Changed(ctx, 9); err != nil || !reflect.DeepEqual(changed, []store.Changed{{Player: 4}, {Player: 5}}) {
		t.Errorf("changed: %+v, %v", changed, err)
	}
	if err := s.Accounts.Register(ctx, someone(8, "Ann")); err != nil {
		t.Errorf("a name that was kept back: %v", err)
	}
}

func second[A, B any](_ A, b B) B { return b }

// A replaced leader can delete nothing, and an unknown kind of data is never deleted.
func testReplaced(t *testing.T, open handles) {
	s, other, ctx := open(), open(), t.Context()
	if err := s.Audit.Note(ctx, store.Deed{Cluster: "c1", At: finished}); err != nil {
		t.Fatal(err)
	}
	e := store.Expiry{What: store.OldDeeds, Before: finished.Add(time.Hour), Limit: 9, Term: 3}
	if err := errors.Join(s.Retention.Reign(ctx, 3), other.Retention.Reign(ctx, 4)); err != nil {
		t.Fatal(err)
	}
	_, err := s.Retention.Expire(ctx, e)
	wantError(t, "an old term deletes", err, store.ErrReplaced)
	wantError(t, "an old term again", s.Retention.Reign(ctx, 3), store.ErrReplaced)
	if deeds, err := s.Audit.Noted(ctx, "c1", 0, 9); err != nil || len(deeds) != 1 {
		t.Errorf("left: %+v, %v", deeds, err)
	}
	e.Term = 4
	if out, err := other.Retention.Expire(ctx, e); err != nil || out.Gone != 1 {
		t.Errorf("the new one: %+v, %v", out, err)
	}
	if e.What = "players"; second(s.Retention.Expire(ctx, e)) == nil {
		t.Error("players are deleted")
	}
}

// expire runs all batches, and returns the number of deleted items.
func expire(t *testing.T, s store.Retention, e store.Expiry) (n int64) {
	t.Helper()
	for e.Term = 5; ; {
		out, err := s.Expire(t.Context(), e)
		if err != nil {
			t.Fatalf("%s: %v", e.What, err)
		}
		if n += out.Gone; !out.More {
			return n
		}
		e.After = out.After
	}
}

// A conversation expires once both players are inactive and its messages are gone. It can then start again.
func testOldTalks(t *testing.T, open handles) {
	s, ctx, late := open(), t.Context(), finished.Add(time.Hour)
	whisper := func(from, to game.PlayerID, at time.Time) uint64 {
		l, _, err := s.Chat.Whisper(ctx, store.Line{Player: from, To: to, Text: "hi", At: at, Key: uint64(at.Unix())})
		if err != nil {
			t.Fatal(err)
		}
		return l.Number
	}
	whisper(2, 1, finished)
	whisper(1, 3, finished)
	if err := errors.Join(s.People.Block(ctx, 1, 3, true, 9, late), second(s.Chat.Say(ctx, []store.Line{{Player: 1, Text: "hi", At: finished}}))); err != nil {
		t.Fatal(err)
	}
	whisper(3, 1, late) // 1 has blocked 3, so only 3's side of the conversation records this
	talks := store.Expiry{What: store.OldTalks, Before: late, Limit: 1}
	if n := expire(t, s.Retention, talks); n != 0 {
		t.Errorf("%d talks go that have lines", n)
	}
	expire(t, s.Retention, store.Expiry{What: store.OldLines, Before: late.Add(time.Hour), Limit: 9})
	for i, want := range []int64{1, 1, 0} {
		talks.DryRun = i == 0
		if n := expire(t, s.Retention, talks); n != want {
			t.Errorf("time %d: %d go, want %d", i, n, want)
		}
	}
	for player, want := range map[game.PlayerID]int{1: 1, 2: 0, 3: 1} {
		if left, err := s.Chat.Talks(ctx, player, store.Talk{}, 9); err != nil || len(left) != want {
			t.Errorf("player %d has %+v, %v", player, left, err)
		}
	}
	if _, last, err := s.Chat.Lines(ctx, 1, 0, 0, 0, 9); err != nil || last != 1 {
		t.Errorf("the lobby is at %d, %v", last, err)
	}
	if err := s.People.Block(ctx, 1, 3, false, 9, late); err != nil {
		t.Fatal(err)
	}
	if anew, on := whisper(1, 2, late), whisper(1, 3, late); anew != 1 || on != 3 {
		t.Errorf("the talks go on with %d and %d", anew, on)
	}
}

// An account with very many messages is still deleted at once, and its name is erased in batches.
func testErasure(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	lines := []store.Line{{Player: 2, Name: "Bo", At: finished}}
	for i := range uint64(1100) {
		lines = append(lines, store.Line{Player: 1, Name: "Ann", At: finished, Key: 1<<63 - 550 + i}) // clients may choose any key
	}
	if err := errors.Join(s.Accounts.Register(ctx, someone(1, "Ann")), second(s.Chat.Say(ctx, lines)), s.Accounts.Delete(ctx, 1, "deleted")); err != nil {
		t.Fatal(err)
	}
	named := func() map[string]int {
		all, _, err := s.Chat.Lines(ctx, 2, 0, 0, 0, len(lines))
		if err != nil {
			t.Fatal(err)
		}
		names := make(map[string]int)
		for _, l := range all {
			names[l.Name]++
		}
		return names
	}
	if names := named(); names["deleted"] < 1000 {
		t.Errorf("at once: %v", names)
	}
	for i, want := range []int64{1, 1, 0} {
		if n := expire(t, s.Retention, store.Expiry{What: store.OldAccounts, Limit: 300, DryRun: i == 0}); n != want {
			t.Errorf("time %d: %d are done, want %d", i, n, want)
		}
	}
	if names := named(); names["deleted"] != 1100 || names["Bo"] != 1 {
		t.Errorf("in the end: %v", names)
	}
}

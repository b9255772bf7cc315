package gormstore_test

import (
	"errors"
	"slices"
	"sync"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Writes that were under way when an account was deleted bring nothing back, even after retention has run.
func testLateWrites(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	hand := result(game.MakeTableID(1, 1), 1, 7, 8, 9, 10)
	hand.Last = true
	if err := errors.Join(s.Accounts.Register(ctx, someone(7, "Ann")), s.Accounts.Register(ctx, someone(8, "Renamed")), s.Accounts.Delete(ctx, 7, "deleted")); err != nil {
		t.Fatal(err)
	}
	expire(t, s.Retention, store.Expiry{What: store.OldAccounts, Limit: 300})
	_, _, asks := s.People.Ask(ctx, 7, 8, 100, finished)
	_, _, asked := s.People.Ask(ctx, 9, 7, 100, finished)
	whispered, _, err := s.Chat.Whisper(ctx, store.Line{Player: 7, To: 8, Name: "Ann", At: finished, Key: 2})
	if err := errors.Join(err, asks, asked, s.Results.Settle(ctx, hand), second(s.Chat.Say(ctx, []store.Line{{Player: 7, Name: "Ann", At: finished, Key: 1}})),
		s.People.Block(ctx, 7, 10, true, 100, finished), s.People.Block(ctx, 10, 7, true, 100, finished), s.Links.Hide(ctx, 7, false)); err != nil {
		t.Fatal(err)
	}
	names, namesErr := s.Standings.Names(ctx, []game.PlayerID{7, 8, 9})
	seats, seatsErr := s.Links.Called(ctx, hand.Key)
	profile, profileErr := s.Results.Profile(ctx, 7)
	lines, _, linesErr := s.Chat.Lines(ctx, 8, 0, 0, 0, 10)
	if err := errors.Join(namesErr, seatsErr, profileErr, linesErr); err != nil || len(lines) != 1 {
		t.Fatal(lines, err)
	}
	for where, name := range map[string]string{"leaderboard": names[7], "hand": seats[7], "profile": profile.Name, "lobby": lines[0].Name, "whisper": whispered.Name} {
		if name != "deleted" {
			t.Errorf("the %s shows %q", where, name)
		}
	}
	if profile.Hands != 1 || names[8] != "Renamed" || names[9] != "player 9" {
		t.Errorf("profile %+v, names %v", profile, names)
	}
	for _, p := range []game.PlayerID{7, 8, 9, 10} {
		friends, friendsErr := s.People.Friends(ctx, p)
		blocked, blockedErr := s.People.Blocked(ctx, p)
		if err := errors.Join(friendsErr, blockedErr); err != nil || len(friends)+len(blocked) > 0 {
			t.Errorf("player %d has friends %v and blocks %v, %v", p, friends, blocked, err)
		}
	}
	if hidden, err := s.Links.Hidden(ctx, []game.PlayerID{7}); err != nil || len(hidden) != 1 {
		t.Errorf("hidden: %v, %v", hidden, err)
	}
	_, _, err = s.Links.Share(ctx, store.Link{Token: "late", Key: hand.Key, Player: 7, Made: finished}, 10)
	wantError(t, "a late link", err, store.ErrNotFound)
	wantError(t, "a late daily hand", second(s.Dailies.Begin(ctx, store.Attempt{Day: 20000, Player: 7, State: []byte{1}})), store.ErrNotFound)
	wantError(t, "a late registration", s.Accounts.Register(ctx, someone(7, "Ann")), store.ErrHasAccount)
}

// Whichever of a settlement and a deletion commits first, the name is gone.
func testDeleteAndSettleAtOnce(t *testing.T, open handles) {
	s, other, ctx := open(), open(), t.Context()
	for p := game.PlayerID(1); p <= 10; p++ {
		hand := result(game.MakeTableID(1, 1), uint32(p), p, 101, 102, 103)
		if err := s.Accounts.Register(ctx, someone(p, "Ann")); err != nil {
			t.Fatal(err)
		}
		var both sync.WaitGroup
		var settled, deleted error
		both.Go(func() { settled = s.Results.Settle(ctx, hand) })
		both.Go(func() { deleted = other.Accounts.Delete(ctx, p, "deleted") })
		both.Wait()
		names, namesErr := s.Standings.Names(ctx, []game.PlayerID{p})
		seats, seatsErr := s.Links.Called(ctx, hand.Key)
		if err := errors.Join(settled, deleted, namesErr, seatsErr); err != nil || names[p] != "deleted" || seats[p] != "deleted" {
			t.Fatalf("the leaderboard shows %q, the hand %q, %v", names[p], seats[p], err)
		}
	}
}

// Chat reports keep no name of a deleted account, whether it reported, was reported or only spoke nearby.
func testDeletedInReports(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	names := map[game.PlayerID]string{1: `An"n`, 2: "Bob", 3: "Cai", 12: "Dee"}
	for _, p := range []game.PlayerID{1, 2, 3, 12} {
		said := store.Line{Player: p, Name: names[p], Text: `"Player":1,"Name":"x"`, At: finished, Key: 1}
		if err := errors.Join(s.Accounts.Register(ctx, someone(p, names[p])), second(s.Chat.Say(ctx, []store.Line{said}))); err != nil {
			t.Fatal(err)
		}
	}
	check := func(about game.PlayerID, want ...string) {
		t.Helper()
		all, err := s.Chat.Complaints(ctx, about, 10)
		if err != nil || len(all) != 1 {
			t.Fatal(all, err)
		}
		var got []string
		for _, l := range all[0].Lines {
			if got = append(got, l.Name); l.Text != `"Player":1,"Name":"x"` {
				t.Errorf("text %q", l.Text)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("the report about %d has the names %q, want %q", about, got, want)
		}
	}
	if err := errors.Join(s.Chat.Complain(ctx, store.Complaint{By: 12, Number: 1, At: finished}), s.Chat.Complain(ctx, store.Complaint{By: 1, Number: 2, At: finished}),
		s.Accounts.Delete(ctx, 1, "deleted"), s.Chat.Complain(ctx, store.Complaint{By: 1, Number: 3, At: finished})); err != nil {
		t.Fatal(err)
	}
	check(1, "deleted", "", "", "Dee")
	check(2, "deleted", "Bob", "", "")
	check(3, "deleted", "", "Cai", "")
}

// A lookup by a non-ASCII key, which no stored key can match, finds nothing. It must not be a database failure, which callers would retry.
func testNonASCIIKeys(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	const key = "茶😀"
	wantError(t, "a link", second(s.Links.Linked(ctx, key)), store.ErrNotFound)
	wantError(t, "revoking a link", s.Links.Unshare(ctx, 1, key), nil)
	wantError(t, "a bucket", s.Buckets.DropBucket(ctx, key), store.ErrNotFound)
	wantError(t, "an access key", s.Buckets.DropBucketKey(ctx, key), store.ErrNotFound)
}

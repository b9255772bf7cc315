package gormstore_test

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func wantFriends(t *testing.T, s *gormstore.Store, player game.PlayerID, want ...store.Friendship) {
	t.Helper()
	if got, err := s.People.Friends(t.Context(), player); err != nil || !slices.Equal(got, want) {
		t.Errorf("friends of %d: %v, %v; want %v", player, got, err, want)
	}
	var accepted []game.PlayerID
	for _, f := range want {
		if f.State == store.Friends {
			accepted = append(accepted, f.Player)
		}
	}
	if got, err := s.People.FriendsOf(t.Context(), []game.PlayerID{1, 2, player}); err != nil || !slices.Equal(got[player], accepted) {
		t.Errorf("friends of %d, read in bulk: %v, %v; want %v", player, got[player], err, accepted)
	}
}

func ask(t *testing.T, s *gormstore.Store, player, other game.PlayerID, state store.FriendState, fresh bool) {
	t.Helper()
	got, news, err := s.People.Ask(t.Context(), player, other, 20, finished)
	if err != nil || got != state || news != fresh {
		t.Errorf("%d asks %d: %v, fresh %v, %v; want %v, %v", player, other, got, news, err, state, fresh)
	}
}

func drop(t *testing.T, s *gormstore.Store, player, other game.PlayerID) {
	t.Helper()
	if err := s.People.Drop(t.Context(), player, other); err != nil {
		t.Fatal(err)
	}
}

func testFriends(t *testing.T, open handles) {
	s := open()
	const a, b, c = 5, 2, 9
	ask(t, s, a, b, store.AskedFriend, true)
	ask(t, s, a, b, store.AskedFriend, false)
	ask(t, s, c, a, store.AskedFriend, true)
	wantFriends(t, s, a, store.Friendship{Player: b, State: store.AskedFriend}, store.Friendship{Player: c, State: store.AsksFriend})
	wantFriends(t, s, b, store.Friendship{Player: a, State: store.AsksFriend})
	ask(t, s, b, a, store.Friends, true)
	ask(t, s, a, b, store.Friends, false)
	wantFriends(t, s, b, store.Friendship{Player: a, State: store.Friends})

	drop(t, s, a, c) // declined, and the sender is not told
	wantFriends(t, s, c, store.Friendship{Player: a, State: store.AskedFriend})
	ask(t, s, c, a, store.AskedFriend, false)
	wantFriends(t, s, a, store.Friendship{Player: b, State: store.Friends})
	drop(t, s, c, a)
	wantFriends(t, s, c)

	drop(t, s, b, a)
	drop(t, s, b, a)
	drop(t, s, b, b)
	wantFriends(t, s, a)
	wantFriends(t, s, b)
	for _, other := range []game.PlayerID{0, a} {
		if _, _, err := s.People.Ask(t.Context(), a, other, 20, finished); err == nil {
			t.Errorf("%d asks %d", a, other)
		}
	}
}

func testFriendsFull(t *testing.T, open handles) {
	s := open()
	for other := range game.PlayerID(20) {
		ask(t, s, 1, 100+other, store.AskedFriend, true)
	}
	ask(t, s, 1, 119, store.AskedFriend, false)
	ask(t, s, 119, 1, store.Friends, true) // accepting needs no extra room

	// At the limit, a new request withdraws the oldest sent one, because players cannot list their sent requests.
	ask(t, s, 1, 200, store.AskedFriend, true)
	wantFriends(t, s, 100)
	for other := range game.PlayerID(18) {
		ask(t, s, 101+other, 1, store.Friends, true)
	}
	ask(t, s, 200, 1, store.Friends, true)
	if friends, err := s.People.Friends(t.Context(), 1); err != nil || len(friends) != 20 {
		t.Errorf("%d friends, %v", len(friends), err)
	}
	if _, _, err := s.People.Ask(t.Context(), 1, 201, 20, finished); !errors.Is(err, store.ErrFull) {
		t.Errorf("one too many: %v", err)
	}

	// Incoming requests fill at most a quarter of the list, and senders are not told when it is full.
	for other := range game.PlayerID(8) {
		ask(t, s, 300+other, 2, store.AskedFriend, other < 5)
	}
	if friends, err := s.People.Friends(t.Context(), 2); err != nil || len(friends) != 5 {
		t.Errorf("%v, %v", friends, err)
	}
}

// Two players repeatedly ask each other at the same time. Both end up as friends.
func testFriendsAtOnce(t *testing.T, open handles) {
	s := open()
	for round := range game.PlayerID(8) {
		a, b := 2*round+1, 2*round+2
		var both sync.WaitGroup
		for _, p := range [][2]game.PlayerID{{a, b}, {b, a}} {
			both.Go(func() {
				if _, _, err := s.People.Ask(t.Context(), p[0], p[1], 20, finished); err != nil {
					t.Error(err)
				}
			})
		}
		both.Wait()
		wantFriends(t, s, a, store.Friendship{Player: b, State: store.Friends})
		wantFriends(t, s, b, store.Friendship{Player: a, State: store.Friends})
	}
}

func testBlocks(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	block := func(player, other game.PlayerID, on bool) {
		t.Helper()
		if err := s.People.Block(ctx, player, other, on, 2, finished); err != nil {
			t.Fatal(err)
		}
	}
	ask(t, s, 1, 2, store.AskedFriend, true)
	ask(t, s, 2, 1, store.Friends, true)
	block(1, 2, true)
	block(1, 2, true)
	wantFriends(t, s, 1)
	wantFriends(t, s, 2)
	ask(t, s, 2, 1, store.AskedFriend, false)
	if _, _, err := s.People.Ask(ctx, 1, 2, 9, finished); !errors.Is(err, store.ErrBlocked) {
		t.Errorf("a request to a blocked player: %v", err)
	}
	wantFriends(t, s, 1)
	wantFriends(t, s, 2, store.Friendship{Player: 1, State: store.AskedFriend})

	block(1, 3, true)
	if err := s.People.Block(ctx, 1, 4, true, 2, finished); !errors.Is(err, store.ErrFull) {
		t.Errorf("one too many: %v", err)
	}
	if got, err := s.People.Blocked(ctx, 1); err != nil || fmt.Sprint(got) != "[2 3]" {
		t.Errorf("blocked: %v, %v", got, err)
	}
	block(5, 1, true)
	block(6, 1, true)
	for after, want := range map[store.Block]string{store.FirstBlock: "[{1 2} {1 3}]", {Player: 1, Other: 2}: "[{1 3} {5 1}]", {Player: 6, Other: 1}: "[]"} {
		if got, err := s.People.BlocksAfter(ctx, after, 2); err != nil || fmt.Sprint(got) != want {
			t.Errorf("after %v: %v, %v", after, got, err)
		}
	}
	block(1, 2, false)
	ask(t, s, 1, 2, store.Friends, true) // 2's earlier request is still open
	if err := s.People.Block(ctx, 1, 1, true, 9, finished); err == nil {
		t.Error("1 blocks himself")
	}
}

func testForgottenPeople(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	account := store.Account{Player: 1, Name: "gone", Key: "gone", Created: finished}
	if err := s.Accounts.Register(ctx, account); err != nil {
		t.Fatal(err)
	}
	ask(t, s, 1, 2, store.AskedFriend, true)
	ask(t, s, 2, 1, store.Friends, true)
	ask(t, s, 2, 3, store.AskedFriend, true)
	for _, p := range [][2]game.PlayerID{{1, 4}, {4, 1}, {4, 5}} {
		if err := s.People.Block(ctx, p[0], p[1], true, 9, finished); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := s.Chat.Say(ctx, []store.Line{line(1, 0, 1, "a"), line(2, 0, 1, "b")}); err != nil {
		t.Fatal(err)
	}
	if names, err := s.Standings.Names(ctx, []game.PlayerID{1, 2}); err != nil || len(names) != 1 || names[1] != "gone" {
		t.Errorf("names: %v, %v", names, err)
	}
	if err := s.Accounts.Delete(ctx, 1, "deleted"); err != nil {
		t.Fatal(err)
	}
	wantFriends(t, s, 1)
	wantFriends(t, s, 2, store.Friendship{Player: 3, State: store.AskedFriend})
	if got, err := s.People.Blocked(ctx, 4); err != nil || fmt.Sprint(got) != "[5]" {
		t.Errorf("blocked: %v, %v", got, err)
	}
	lines, _, err := s.Chat.Lines(ctx, 2, 0, 0, 0, 9)
	if err != nil || len(lines) != 2 || lines[0].Name != "deleted" || lines[1].Name != "player 2" {
		t.Errorf("%+v, %v", lines, err)
	}
}

func testNews(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	first := store.Announcement{En: "tea is ready", Zh: "茶好了", At: finished, AtLogin: true}
	second := store.Announcement{En: "short", At: finished, Until: finished.Add(time.Minute)}
	for _, a := range []*store.Announcement{&first, &second} {
		var err error
		if *a, err = s.People.Announce(ctx, *a); err != nil || a.ID == 0 {
			t.Fatalf("%+v, %v", a, err)
		}
	}
	for _, c := range []struct {
		after time.Duration
		limit int
		want  []store.Announcement
	}{
		{0, 9, []store.Announcement{second, first}},
		{0, 1, []store.Announcement{second}},
		{time.Minute, 9, []store.Announcement{first}},
	} {
		if got, err := s.People.News(ctx, finished.Add(c.after), c.limit); err != nil || !slices.Equal(got, c.want) {
			t.Errorf("after %v: %+v, %v", c.after, got, err)
		}
	}
}

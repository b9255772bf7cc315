package gormstore_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// testLinks: a seated player may share a hand once its round is over, and the hand is kept while it has a link.
func testLinks(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	play := func(n uint64, last bool) store.HandResult {
		r := result(game.MakeTableID(1, n), 1, 1, 2, 3, 4)
		r.Last = last
		mustSettle(t, s, r)
		return r
	}
	old, other, running := play(1, true), play(2, true), play(3, false)
	had := 0
	share := func(token string, key store.HandKey, player game.PlayerID, late time.Duration) (l store.Link, err error) {
		l, had, err = s.Links.Share(ctx, store.Link{Token: token, Key: key, Player: player, Made: finished.Add(late)}, 2)
		return l, err
	}
	first, err := share("aB", old.Key, 1, 0)
	if err != nil || first.Token != "aB" {
		t.Fatal(first, err)
	}
	if again, err := share("zz", old.Key, 1, time.Second); err != nil || again != first {
		t.Errorf("shared again: %+v, %v", again, err)
	}
	if got, err := s.Links.Linked(ctx, "aB"); err != nil || got != first {
		t.Errorf("the link leads to %+v, %v", got, err)
	}
	_, err = share("x", old.Key, 9, 0)
	wantError(t, "a stranger's", err, store.ErrNotFound)
	_, err = share("x", running.Key, 1, 0)
	wantError(t, "a running round's", err, store.ErrNotOver)
	_, err = s.Links.Linked(ctx, "Ab")
	wantError(t, "another token", err, store.ErrNotFound)

	// A hand with a share link does not expire until the link is removed.
	expire := func(what string) int64 {
		out, err := s.Retention.Expire(ctx, store.Expiry{What: what, Before: finished.Add(time.Hour), Limit: 9, Term: 1})
		if err != nil {
			t.Fatal(err)
		}
		return out.Gone
	}
	if a, h := expire(store.OldArchives), expire(store.OldHands); a != 2 || h != 2 {
		t.Errorf("%d records and %d hands have gone, want 2 of 3", a, h)
	}
	if _, err := s.Results.Archive(ctx, old.Key, 1); err != nil {
		t.Errorf("a linked hand: %v", err)
	}
	_, err = share("x", other.Key, 1, 0)
	wantError(t, "a hand that is gone", err, store.ErrNotFound)
	if err := errors.Join(s.Links.Unshare(ctx, 2, "aB"), s.Links.Unshare(ctx, 1, "unknown")); err != nil {
		t.Error(err)
	}
	if _, err := s.Links.Linked(ctx, "aB"); err != nil {
		t.Errorf("somebody else has ended the link: %v", err)
	}
	if err := s.Links.Unshare(ctx, 1, "aB"); err != nil {
		t.Error(err)
	}
	_, err = s.Links.Linked(ctx, "aB")
	wantError(t, "an ended link", err, store.ErrNotFound)
	if a, h := expire(store.OldArchives), expire(store.OldHands); a != 1 || h != 1 {
		t.Errorf("without the link %d records and %d hands go, want 1", a, h)
	}

	// At the limit, the oldest link is dropped.
	for n := range 3 {
		r := play(uint64(10+n), true)
		if _, err := share(fmt.Sprint("t", n), r.Key, 3, time.Duration(n)*time.Second); err != nil || had != n+1 {
			t.Fatal(had, err)
		}
	}
	if all, err := s.Links.Links(ctx, 3); err != nil || len(all) != 2 || all[0].Token != "t2" || all[1].Key.Table != game.MakeTableID(1, 11) {
		t.Errorf("his links are %+v, %v", all, err)
	}
	_, err = s.Links.Linked(ctx, "t0")
	wantError(t, "the oldest of three links", err, store.ErrNotFound)
	_, err1 := s.Links.Linked(ctx, "t1")
	if err := errors.Join(err1, s.Links.Hide(ctx, 3, true), s.Links.Hide(ctx, 3, true), s.Links.Hide(ctx, 4, true), s.Links.Hide(ctx, 4, false)); err != nil {
		t.Error(err)
	}
	if hidden, err := s.Links.Hidden(ctx, []game.PlayerID{1, 3, 4}); err != nil || !slices.Equal(hidden, []game.PlayerID{3}) {
		t.Errorf("hidden: %v, %v", hidden, err)
	}
	// Deleting an account removes its links, and its name from other players' links.
	if err := errors.Join(s.Accounts.Register(ctx, someone(2, "Bo")), second(share("mine", store.HandKey{Cluster: "c1", Table: game.MakeTableID(1, 10), Hand: 1}, 2, 0)), s.Accounts.Delete(ctx, 2, "gone")); err != nil {
		t.Fatal(err)
	}
	_, err = s.Links.Linked(ctx, "mine")
	wantError(t, "a deleted account's", err, store.ErrNotFound)
	if hidden, err := s.Links.Hidden(ctx, []game.PlayerID{2}); err != nil || len(hidden) != 1 {
		t.Errorf("a deleted account is named: %v, %v", hidden, err)
	}
	if names, err := s.Links.Called(ctx, store.HandKey{Cluster: "c1", Table: game.MakeTableID(1, 10), Hand: 1}); err != nil || names[2] != "gone" || names[3] == "" || names[3] == "gone" {
		t.Errorf("who sat with him reads %v, %v", names, err)
	}
}

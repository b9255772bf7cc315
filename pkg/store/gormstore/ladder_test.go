package gormstore_test

import (
	"errors"
	"fmt"
	"reflect"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// testLadder: the bot ladder stores only the first of two answers to a prompt, and Rungs lists the ranked bots that are not banned.
func testLadder(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	for id := game.PlayerID(1); id <= 5; id++ {
		a := someone(id, fmt.Sprint("bot-", id))
		a.Banned = id == 3
		first := store.Rung{Player: id, Turn: 1, Hand: []byte("a"), Mean: 9}
		next := store.Rung{Player: id, Turn: 2, Seed: [32]byte{7}, Hand: []byte("b"), Leads: []int64{-3, 3}, Deals: 2, Sure: -int64(id), Ranked: id != 4}
		wantError(t, "without an account", s.Ladder.Climb(ctx, first), store.ErrNotFound)
		if err := errors.Join(s.Accounts.Register(ctx, a), s.Ladder.Climb(ctx, first), s.Ladder.Climb(ctx, next)); err != nil {
			t.Fatal(err)
		}
		wantError(t, "a second beginning", s.Ladder.Climb(ctx, first), store.ErrReplaced)
		first.Turn = 2
		wantError(t, "a second answer", s.Ladder.Climb(ctx, first), store.ErrReplaced)
		if got, err := s.Ladder.Rung(ctx, id); err != nil || !reflect.DeepEqual(got, next) {
			t.Errorf("%+v, %v; want %+v", got, err, next)
		}
	}
	if err := s.Accounts.Delete(ctx, 5, "deleted"); err != nil {
		t.Fatal(err)
	}
	wantError(t, "a deleted bot", second(s.Ladder.Rung(ctx, 5)), store.ErrNotFound)
	want := []store.Rung{{Player: 1, Turn: 2, Deals: 2, Sure: -1, Ranked: true}, {Player: 2, Turn: 2, Deals: 2, Sure: -2, Ranked: true}}
	if got, err := s.Ladder.Rungs(ctx, 100); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%+v, %v; want %+v", got, err, want)
	}
}

package gormstore_test

import (
	"fmt"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// testUploadedHands: an uploaded hand is stored like a played one, but affects no standing and is visible only to its uploader.
func testUploadedHands(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	played := result(game.MakeTableID(1, 1), 1, 1, 2, 3, 4)
	mustSettle(t, s, played)
	before, err := s.Results.Profile(ctx, 1)
	if err != nil {
		t.Fatal(err)
	}
	upload := func(n uint64, late time.Duration) (store.HandKey, error) {
		r := result(game.UploadedTable(n), 1, 1)
		r.Finished = finished.Add(late)
		return r.Key, s.Results.Upload(ctx, r, 3, 2)
	}
	var keys []store.HandKey
	for n := range uint64(3) {
		key, err := upload(n, time.Duration(n)*time.Second)
		if err != nil {
			t.Fatal(err)
		}
		if keys = append(keys, key); n == 0 {
			if _, _, err := s.Links.Share(ctx, store.Link{Token: "up", Key: key, Player: 1, Made: finished}, 9); err != nil {
				t.Error("an uploaded hand cannot be shared:", err)
			}
		}
	}
	if _, err := upload(2, 3*time.Second); err != nil {
		t.Error("the same again:", err)
	}
	_, err = upload(3, 4*time.Second)
	wantError(t, "the fourth in an hour", err, store.ErrTooOften)
	if after, err := s.Results.Profile(ctx, 1); err != nil || after != before {
		t.Errorf("the uploader stands at %+v, %v, before at %+v", after, err, before)
	}
	if _, err := s.Results.Archive(ctx, keys[0], 1); err != nil {
		t.Error(err)
	}
	_, err = s.Results.Archive(ctx, keys[0], 2)
	wantError(t, "somebody else's", err, store.ErrNotFound)
	if hands, err := s.Results.Hands(ctx, 2, 0, 9); err != nil || len(hands) != 1 {
		t.Errorf("another player has %v, %v", hands, err)
	}

	// Two hours later, two more are accepted. Older uploads are dropped, but not one that has a share link, nor played hands.
	for n := range uint64(2) {
		if _, err := upload(10+n, 2*time.Hour); err != nil {
			t.Fatal(err)
		}
	}
	hands, err := s.Results.Hands(ctx, 1, 0, 9)
	got := ""
	for _, h := range hands {
		got += fmt.Sprint(h.Table, " ")
	}
	if want := fmt.Sprint(game.UploadedTable(11), " ", game.UploadedTable(10), " ", keys[0].Table, " ", played.Key.Table, " "); err != nil || got != want {
		t.Errorf("left are %s, %v, want %s", got, err, want)
	}
}

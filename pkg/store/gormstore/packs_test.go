package gormstore_test

import (
	"errors"
	"reflect"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// testPacks moves hand records from the database into packs (objects that hold many records), in batches and amid other activity.
func testPacks(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	var results []store.HandResult
	for n := range 5 {
		r := result(game.MakeTableID(1, uint64(n+1)), 1, 1, 2, 3, 4)
		r.Last, r.Finished = true, finished.Add(time.Duration(n)*time.Hour)
		mustSettle(t, s, r)
		results = append(results, r)
	}
	waiting, err := s.Packs.Unpacked(ctx, 9)
	if err != nil || len(waiting) != 5 || !waiting[0].Finished.Equal(finished) || waiting[0].ID >= waiting[1].ID {
		t.Fatalf("waiting: %+v, %v", waiting, err)
	}
	if first, err := s.Packs.Unpacked(ctx, 2); err != nil || !reflect.DeepEqual(first, waiting[:2]) {
		t.Errorf("the first two: %+v, %v", first, err)
	}
	ids := []uint64{waiting[0].ID, waiting[1].ID, 1 << 60}
	records, err := s.Packs.Records(ctx, ids)
	if err != nil || len(records) != 2 || string(records[ids[1]]) != string(results[1].Archive) {
		t.Fatalf("records %v, %v", records, err)
	}

	one := store.Pack{Object: [32]byte{9}, Size: 77, Place: "folder:/x", Made: finished}
	at := []store.InPack{{ID: ids[0], Start: 0, Length: 10}, {ID: ids[1], Start: 10, Length: 20}, {ID: ids[2], Start: 30, Length: 1}}
	if err := s.Packs.Packed(ctx, 7, one, at); err != nil {
		t.Fatal(err)
	}
	// Packing the same records again, as after a lost reply, changes nothing.
	two := store.Pack{Object: [32]byte{3}, Size: 78, Place: "folder:/x", Made: finished}
	if err := s.Packs.Packed(ctx, 7, two, at[:1]); err != nil {
		t.Fatal(err)
	}
	if left, err := s.Packs.Unpacked(ctx, 9); err != nil || !reflect.DeepEqual(left, waiting[2:]) {
		t.Errorf("left: %+v, %v", left, err)
	}
	if records, err := s.Packs.Records(ctx, ids); err != nil || len(records) != 0 {
		t.Errorf("the database still has %v, %v", records, err)
	}
	if _, err := s.Results.Archive(ctx, results[0].Key, 1); err == nil || errors.Is(err, store.ErrNotFound) {
		t.Errorf("an archive in a pack that cannot be read: %v", err)
	}
	if _, err := s.Results.Archive(ctx, results[2].Key, 1); err != nil {
		t.Errorf("an archive that waits: %v", err)
	}

	one.Used = true
	if list, err := s.Packs.Packs(ctx, [32]byte{}, 9); err != nil || !reflect.DeepEqual(list, []store.Pack{two, one}) {
		t.Errorf("packs %+v, %v", list, err)
	}
	if list, err := s.Packs.Packs(ctx, two.Object, 1); err != nil || !reflect.DeepEqual(list, []store.Pack{one}) {
		t.Errorf("packs behind the first: %+v, %v", list, err)
	}
	if err := s.Packs.Forget(ctx, 7, one.Object); err == nil {
		t.Error("a pack that is used was forgotten")
	}
	if err := errors.Join(s.Packs.Forget(ctx, 7, two.Object), s.Packs.Forget(ctx, 7, two.Object)); err != nil {
		t.Error(err)
	}
	// Once its hands have expired, the pack is unused.
	if _, err := s.Retention.Expire(ctx, store.Expiry{What: store.OldArchives, Before: finished.Add(2 * time.Hour), Limit: 9, Term: 7}); err != nil {
		t.Error(err)
	}
	one.Used = false
	if list, err := s.Packs.Packs(ctx, [32]byte{}, 9); err != nil || !reflect.DeepEqual(list, []store.Pack{one}) {
		t.Errorf("packs %+v, %v", list, err)
	}

	// A replaced leader can neither add nor forget a pack.
	if err := s.Retention.Reign(ctx, 8); err != nil {
		t.Fatal(err)
	}
	wantError(t, "an old term packs", s.Packs.Packed(ctx, 7, store.Pack{Object: [32]byte{4}}, nil), store.ErrReplaced)
	wantError(t, "an old term forgets", s.Packs.Forget(ctx, 7, one.Object), store.ErrReplaced)
	if list, err := s.Packs.Packs(ctx, [32]byte{}, 9); err != nil || len(list) != 1 {
		t.Errorf("packs %+v, %v", list, err)
	}
}

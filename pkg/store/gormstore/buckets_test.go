package gormstore_test

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func piece(n, size int) store.Piece {
	return store.Piece{Object: [32]byte{byte(n), 1}, Number: n % 10, Size: int64(size)}
}

// putObject stores an object in one part of one piece, as node/storage/buckets does.
func putObject(t *testing.T, s *gormstore.Store, b store.Bucket, name string, p store.Piece) store.Object {
	t.Helper()
	o, part, err := s.Buckets.Reserve(t.Context(), store.Object{Bucket: b.ID, Name: name, At: finished, Ends: finished.Add(time.Hour)}, store.Part{Number: 1, At: finished}, p)
	if err != nil {
		t.Fatal(err)
	}
	o.Size, o.Tag, o.Headers, o.Upload, o.Ends = p.Size, "tag", map[string]string{"Content-Type": "text/plain"}, 0, time.Time{}
	if err := s.Buckets.Publish(t.Context(), o, []uint64{part.ID}, finished); err != nil {
		t.Fatal(err)
	}
	return o
}

func named(all []store.Bucket, err error) func(name string) (store.Bucket, error) {
	return func(name string) (store.Bucket, error) {
		i := slices.IndexFunc(all, func(b store.Bucket) bool { return b.Name == name })
		if err != nil || i < 0 {
			return store.Bucket{}, errors.Join(err, store.ErrNotFound)
		}
		return all[i], nil
	}
}

func bucketOf(t *testing.T, s *gormstore.Store, name string, quota int64) store.Bucket {
	t.Helper()
	initial := store.Bucket{Name: name, Owner: "films", Keep: time.Hour, Made: finished}
	if err := s.Buckets.ChangeBucket(t.Context(), initial, store.BucketChange{Quota: &quota}); err != nil {
		t.Fatal(err)
	}
	b, err := named(s.Buckets.Buckets(t.Context()))(name)
	if err != nil || b.Owner != "films" || b.Quota != quota || b.Keep != time.Hour || !b.Made.Equal(finished) {
		t.Fatalf("%+v, %v", b, err)
	}
	return b
}

func wantUsed(t *testing.T, s *gormstore.Store, name string, want int64) {
	t.Helper()
	if b, err := named(s.Buckets.Buckets(t.Context()))(name); err != nil || b.Used != want {
		t.Errorf("%s has %d bytes, %v, want %d", name, b.Used, err, want)
	}
}

func testBuckets(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	defer testConditionalBuckets(t, s) // last, because the checks below count all buckets and pieces
	b := bucketOf(t, s, "clips", 100)
	bucketOf(t, s, "other", 0)
	if all, err := s.Buckets.Buckets(ctx); err != nil || len(all) != 2 || all[0] != b {
		t.Errorf("%+v, %v", all, err)
	}
	key := store.BucketKey{Access: "A", Secret: "hush", Owner: "films", ReadsOnly: true, Made: finished}
	if err := s.Buckets.AddBucketKey(ctx, key); err != nil {
		t.Fatal(err)
	}
	if all, err := s.Buckets.BucketKeys(ctx); err != nil || !reflect.DeepEqual(all, []store.BucketKey{key}) {
		t.Errorf("%+v, %v", all, err)
	}
	wantError(t, "a key twice", s.Buckets.DropBucketKey(ctx, "A"), nil)
	wantError(t, "a key that is gone", s.Buckets.DropBucketKey(ctx, "A"), store.ErrNotFound)

	one := putObject(t, s, b, "a/ä", piece(1, 40))
	if got, err := s.Buckets.Object(ctx, b.ID, "a/ä"); err != nil || !reflect.DeepEqual(got, one) {
		t.Errorf("%+v, %v; want %+v", got, err, one)
	}
	two := putObject(t, s, b, "a/b", piece(2, 30))
	putObject(t, s, b, "a\xff", piece(3, 1))
	for _, c := range []struct {
		prefix, from string
		want         int
	}{{"", "", 3}, {"a/", "", 2}, {"a/", "a/c", 1}, {"a/b", "a", 1}, {"b", "", 0}, {"a\xff", "", 1}, {"", "b", 0}, {"a\uFFFD", "", 0}, {"a\xfe", "", 0}} {
		if list, err := s.Buckets.Objects(ctx, b.ID, c.prefix, c.from, 9); err != nil || len(list) != c.want {
			t.Errorf("%q from %q: %+v, %v", c.prefix, c.from, list, err)
		}
	}
	_, _, err := s.Buckets.Reserve(ctx, store.Object{Bucket: b.ID, Name: "more", Ends: finished}, store.Part{Number: 1}, piece(4, 31))
	wantError(t, "more than the quota", err, store.ErrQuota)
	wantUsed(t, s, "clips", 71)

	// Publishing under a name replaces the previous object, whose bytes count until they are deleted.
	three := putObject(t, s, b, "a/b", piece(5, 10))
	wantUsed(t, s, "clips", 81)
	if pieces, err := s.Buckets.Pieces(ctx, three.ID); err != nil || !reflect.DeepEqual(pieces, []store.Piece{piece(5, 10)}) {
		t.Errorf("%+v, %v", pieces, err)
	}
	ended, err := s.Buckets.EndedObjects(ctx, finished, 9)
	if err != nil || len(ended) != 1 || ended[0].ID != two.ID || !ended[0].Gone {
		t.Fatalf("%+v, %v", ended, err)
	}
	if pieces, kept, err := s.Buckets.KnownPieces(ctx, [32]byte{1, 1}, 2); err != nil || len(pieces) != 2 || pieces[0].Object != piece(2, 0).Object || !reflect.DeepEqual(kept, []bool{false, true}) {
		t.Errorf("%+v, %v, %v", pieces, kept, err)
	}
	wantError(t, "pieces of what is not gone", s.Buckets.ForgetPieces(ctx, three.ID, []store.Piece{piece(5, 10)}), store.ErrNotFound)
	wantError(t, "pieces", s.Buckets.ForgetPieces(ctx, two.ID, []store.Piece{piece(2, 30)}), nil)
	wantError(t, "pieces twice", s.Buckets.ForgetPieces(ctx, two.ID, []store.Piece{piece(2, 30)}), store.ErrNotFound)
	wantUsed(t, s, "clips", 51)

	wantError(t, "a bucket with objects", s.Buckets.DropBucket(ctx, "clips"), store.ErrNotEmpty)
	wantError(t, "a bucket", s.Buckets.DropBucket(ctx, "other"), nil)
	wantError(t, "no bucket", s.Buckets.DropBucket(ctx, "other"), store.ErrNotFound)
	wantError(t, "an object", s.Buckets.Remove(ctx, one, finished), nil)
	_, err = s.Buckets.Object(ctx, b.ID, "a/ä")
	wantError(t, "a removed object", err, store.ErrNotFound)

	for _, change := range []store.BucketChange{{}, {Quota: new(int64(0))}, {Keep: new(time.Minute)}, {Owner: new("radio")}} {
		wantError(t, "a change", s.Buckets.ChangeBucket(ctx, store.Bucket{Name: "clips", Owner: "stale", Quota: 7}, change), nil)
		b = change.Apply(b)
		if got, err := named(s.Buckets.Buckets(ctx))("clips"); err != nil || got.Owner != b.Owner || got.Quota != b.Quota || got.Keep != b.Keep {
			t.Errorf("%+v, %v; want %+v", got, err, b)
		}
	}
}

func testUploads(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	b := bucketOf(t, s, "clips", 0)
	up, err := s.Buckets.OpenUpload(ctx, store.Object{Bucket: b.ID, Name: "film", At: finished, Ends: finished.Add(time.Hour)})
	if err != nil {
		t.Fatal(err)
	}
	part := func(number, from int) store.Part {
		t.Helper()
		own, p := store.Object{Bucket: b.ID, Name: up.Name, Ends: finished}, store.Part{Number: number, At: finished}
		for i := range 2 {
			var err error
			if own, p, err = s.Buckets.Reserve(ctx, own, p, piece(from+i, 5)); err != nil {
				t.Fatal(err)
			}
		}
		p.Size, p.Sum = 10, []byte{byte(from)}
		if err := s.Buckets.FinishPart(ctx, up, p, finished); err != nil {
			t.Fatal(err)
		}
		wantError(t, "a part whose answer was lost", s.Buckets.Remove(ctx, own, finished), nil)
		p.Object = up.ID
		return p
	}
	two, old, left := part(2, 10), part(1, 20), part(3, 30)
	one := part(1, 40)
	if _, _, err := s.Buckets.Reserve(ctx, up, store.Part{Number: 9, At: finished}, piece(50, 5)); err != nil { // an upload that never finishes
		t.Fatal(err)
	}
	if all, err := s.Buckets.Parts(ctx, up.ID); err != nil || !reflect.DeepEqual(all, []store.Part{one, two, left}) {
		t.Errorf("%+v, %v", all, err)
	}
	if got, err := s.Buckets.OpenedUpload(ctx, b.ID, up.Upload); err != nil || got.ID != up.ID {
		t.Errorf("%+v, %v", got, err)
	}
	if all, err := s.Buckets.OpenedUploads(ctx, b.ID, "fi", 0, 9); err != nil || len(all) != 1 || all[0].Upload != up.Upload {
		t.Errorf("%+v, %v", all, err)
	}
	up.Size, up.Tag = 20, "x-2"
	wantError(t, "a part that was replaced", s.Buckets.Publish(ctx, up, []uint64{old.ID, two.ID}, finished), store.ErrNotFound)
	up.Ends = time.Time{}
	wantError(t, "an upload", s.Buckets.Publish(ctx, up, []uint64{one.ID, two.ID}, finished), nil)
	wantError(t, "who has given it up, or did not hear that it is finished", s.Buckets.Remove(ctx, up, finished), nil)
	if got, err := s.Buckets.Object(ctx, b.ID, "film"); err != nil || got.ID != up.ID {
		t.Errorf("a finished upload was taken for one that was given up: %+v, %v", got, err)
	}
	wantError(t, "an upload twice", s.Buckets.Publish(ctx, up, []uint64{one.ID, two.ID}, finished), store.ErrNotFound)
	pieces, err := s.Buckets.Pieces(ctx, up.ID)
	if want := []store.Piece{piece(40, 5), piece(41, 5), piece(10, 5), piece(11, 5)}; err != nil || !reflect.DeepEqual(pieces, want) {
		t.Errorf("%+v, %v", pieces, err)
	}
	_, _, err = s.Buckets.Reserve(ctx, up, store.Part{Number: 4}, piece(60, 5))
	wantError(t, "a part of what is finished", err, store.ErrNotFound)
	wantUsed(t, s, "clips", 20)
	ended, err := s.Buckets.EndedObjects(ctx, finished, 9)
	if err != nil || len(ended) != 2 {
		t.Fatalf("%+v, %v", ended, err)
	}
	for _, o := range ended {
		pieces, err := s.Buckets.Pieces(ctx, o.ID)
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range pieces {
			wantError(t, "a piece", s.Buckets.ForgetPieces(ctx, o.ID, []store.Piece{p}), nil)
		}
	}
	wantUsed(t, s, "clips", 20)
}

// patiently retries a call that timed out on a slow disk.
func patiently(t *testing.T, do func() error) {
	for try := 1; ; try++ {
		if err := do(); err == nil {
			return
		} else if try == 20 {
			t.Error(err)
			return
		}
	}
}

// testPublishAtOnce publishes many objects under one name concurrently. One keeps the name, and the others are marked for deletion.
func testPublishAtOnce(t *testing.T, open handles) {
	b := bucketOf(t, open(), "clips", 0)
	var mu sync.Mutex
	next := 0
	together(open, func(worker int, s *gormstore.Store) {
		for range 2 {
			mu.Lock()
			next++
			p := store.Piece{Object: [32]byte{byte(next), 7}, Size: 3}
			mu.Unlock()
			var o store.Object
			var part store.Part
			patiently(t, func() (err error) {
				o, part, err = s.Buckets.Reserve(t.Context(), store.Object{Bucket: b.ID, Name: "one", At: finished, Ends: finished.Add(time.Hour)}, store.Part{Number: 1}, p)
				return err
			})
			o.Tag, o.Ends = fmt.Sprint(worker), time.Time{}
			patiently(t, func() error { return s.Buckets.Publish(t.Context(), o, []uint64{part.ID}, finished) })
		}
	})
	s := open()
	list, err := s.Buckets.Objects(t.Context(), b.ID, "", "", 99)
	ended, ending := s.Buckets.EndedObjects(t.Context(), finished, 999)
	if err != nil || ending != nil || len(list) != 1 || len(ended) != next-1 {
		t.Errorf("%d objects, %d of %d are gone, %v, %v", len(list), len(ended), next, err, ending)
	}
	wantUsed(t, s, "clips", int64(3*next))
}

// beginAndStop interrupts a clip of player 7 after one piece.
func beginAndStop(t *testing.T, s *gormstore.Store, b store.Bucket, p store.Piece) error {
	ctx, most := t.Context(), store.Allowance{Prefix: store.ClipsOf(7), Objects: 2, Bytes: 35}
	o, err := s.Buckets.OpenWithin(ctx, store.Object{Bucket: b.ID, Name: most.Prefix + "half", Size: 25, At: finished, Ends: finished}, most)
	if err != nil {
		return err
	}
	_, _, err = s.Buckets.Reserve(ctx, o, store.Part{Number: 1, At: finished}, p)
	wantError(t, "a renewal", s.Buckets.RenewUpload(ctx, o.ID, finished.Add(time.Hour)), nil)
	if ended, err := s.Buckets.EndedUploads(ctx, finished, 9); err != nil || len(ended) != 0 {
		t.Error("a renewed upload has expired")
	}
	return errors.Join(err, s.Buckets.Remove(ctx, o, finished), s.Buckets.Remove(ctx, o, finished), s.Buckets.RenewUpload(ctx, o.ID, finished.Add(time.Hour)))
}

// forgetEnded does the database's part of a sweep.
func forgetEnded(t *testing.T, s *gormstore.Store) {
	ended, err := s.Buckets.EndedObjects(t.Context(), finished, 9)
	wantError(t, "ended objects", err, nil)
	for _, o := range ended {
		pieces, err := s.Buckets.Pieces(t.Context(), o.ID)
		wantError(t, "their pieces", errors.Join(err, s.Buckets.ForgetPieces(t.Context(), o.ID, pieces)), nil)
	}
}

// testClips: concurrent uploads stay within the player's allowance, and deleting the account expires the clips.
func testClips(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	b := bucketOf(t, s, store.ClipsBucket, 100)
	own := putObject(t, s, b, store.ClipsOf(7)+"a", piece(1, 10))
	putObject(t, s, b, store.ClipsOf(77)+"a", piece(2, 10))
	begin := func(size int64) error {
		o := store.Object{Bucket: b.ID, Name: store.ClipsOf(7) + "b", Size: size, At: finished, Ends: finished.Add(time.Hour)}
		_, err := s.Buckets.OpenWithin(ctx, o, store.Allowance{Prefix: store.ClipsOf(7), Objects: 4, Bytes: 35})
		return err
	}
	for n, size := range []int{70, 70, 51} { // 191 bytes exceed five allowances by 16
		wantError(t, "an upload after interrupted ones", beginAndStop(t, s, b, piece(10+n, size)), nil)
		wantUsed(t, s, store.ClipsBucket, 20)
	}
	wantError(t, "too many interrupted uploads", begin(10), store.ErrAllowance)
	forgetEnded(t, s)
	wantUsed(t, s, store.ClipsBucket, 20)

	var all sync.WaitGroup
	var begun atomic.Int32
	for range 5 {
		all.Go(func() {
			if err := begin(10); err == nil {
				begun.Add(1)
			} else if !errors.Is(err, store.ErrAllowance) {
				t.Error(err)
			}
		})
	}
	if all.Wait(); begun.Load() != 2 {
		t.Errorf("%d uploads have begun, want 2", begun.Load())
	}
	wantError(t, "the fourth", begin(1), nil)
	wantError(t, "the fifth", begin(1), store.ErrAllowance)
	wantError(t, "more than the bucket has", begin(81), store.ErrQuota)

	late, part, err := s.Buckets.Reserve(ctx, store.Object{Bucket: b.ID, Name: store.ClipsOf(7) + "late", At: finished, Ends: finished.Add(time.Hour)}, store.Part{Number: 1, At: finished}, piece(3, 1))
	if err := errors.Join(err, s.Accounts.Register(ctx, someone(7, "Ann")), s.Accounts.Delete(ctx, 7, "deleted")); err != nil {
		t.Fatal(err)
	}
	wantError(t, "an upload that outlasts its account", s.Buckets.Publish(ctx, late, []uint64{part.ID}, finished), store.ErrNotFound)
	if ended, err := s.Buckets.EndedObjects(ctx, finished, 9); err != nil || len(ended) != 1 || ended[0].ID != own.ID {
		t.Errorf("with the account have ended %+v, %v", ended, err)
	}
}

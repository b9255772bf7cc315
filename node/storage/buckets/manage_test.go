package buckets_test

import (
	"testing"
	"time"

	"teahouse/pkg/store"
)

// onlyBucket returns the world's one bucket.
func (w *world) onlyBucket() store.Bucket {
	w.Helper()
	all, err := w.names.Buckets.Buckets(w.Context())
	if err != nil || len(all) != 1 {
		w.Fatalf("%+v, %v", all, err)
	}
	return all[0]
}

func TestSetChangesOnlyWhatIsGiven(t *testing.T) {
	w := newWorld(t, 0)
	for _, c := range []struct {
		change store.BucketChange
		owner  string
		quota  int64
		keep   time.Duration
	}{
		{store.BucketChange{Owner: new("ann"), Quota: new(int64(5))}, "ann", 5, 0},
		{store.BucketChange{Keep: new(time.Hour)}, "ann", 5, time.Hour},
		{store.BucketChange{Owner: new("bob")}, "bob", 5, time.Hour},
		{store.BucketChange{}, "bob", 5, time.Hour},
		{store.BucketChange{Quota: new(int64(0))}, "bob", 0, time.Hour},
		{store.BucketChange{Keep: new(time.Duration(0))}, "bob", 0, 0},
	} {
		err := w.operator().Change(t.Context(), "films", c.change)
		if b := w.onlyBucket(); err != nil || b.Owner != c.owner || b.Quota != c.quota || b.Keep != c.keep {
			t.Errorf("%+v, %v; want %+v", b, err, c)
		}
	}
}

func TestSetKeepsTheDefaultsOfClips(t *testing.T) {
	w := newWorld(t, 0)
	for _, body := range []string{`{"quota":1}`, `{"owner":""}`, `{"owner":"a","keep":3600}`, `{"owner":"a","quota":-1}`, `{"owner":"a","qouta":1}`} {
		if got := w.ask("PATCH", "/manage/buckets/films", body, nil); got != 400 {
			t.Errorf("%s: status %d", body, got)
		}
	}
	w.ask("PUT", "/manage/buckets/"+store.ClipsBucket, `{"quota":9000}`, nil)
	w.clips(201, "7", "POST", "?title=a", mp4)
	if b := w.onlyBucket(); b.Owner != "teahouse" || b.Quota != 9000 || b.Keep != 7*24*time.Hour {
		t.Errorf("%+v", b)
	}
}

package buckets_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"teahouse/pkg/admin/operator"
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

// operatorOfEarlierNode manages buckets through a node that, like those of release 0.9.0, has no PATCH and resets what a PUT lacks.
func (w *world) operatorOfEarlierNode() operator.Buckets {
	return operator.Buckets{Ask: func(r *http.Request) (*http.Response, error) {
		switch r.Method {
		case http.MethodPatch:
			r.Method = http.MethodTrace
		case http.MethodPut:
			b := store.Bucket{Name: "films"}
			if err := json.NewDecoder(r.Body).Decode(&b); err != nil {
				return nil, err
			}
			return httptest.NewRecorder().Result(), w.names.Buckets.ChangeBucket(r.Context(), b, store.BucketChange{Owner: &b.Owner, Quota: &b.Quota, Keep: &b.Keep})
		}
		return w.operator().Ask(r)
	}}
}

func TestSetChangesOnlyWhatIsGiven(t *testing.T) {
	for name, of := range map[string]func(*world) operator.Buckets{"current": (*world).operator, "earlier": (*world).operatorOfEarlierNode} {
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
			err := of(w).Change(t.Context(), "films", c.change)
			if b := w.onlyBucket(); err != nil || b.Owner != c.owner || b.Quota != c.quota || b.Keep != c.keep {
				t.Errorf("%s node: %+v, %v; want %+v", name, b, err, c)
			}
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

package buckets

import (
	"context"
	"errors"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
)

// DisableCache spares other tests the wait after each change.
func (s *Server) DisableCache() { s.book.fresh = 0 }

// slowNames has at most one bucket. Its reads return what was true when they began.
type slowNames struct {
	otherNames
	delay  time.Duration
	bucket atomic.Pointer[store.Bucket]
	reads  atomic.Int64
	down   atomic.Bool
}

type otherNames = store.Buckets

func (n *slowNames) BucketKeys(context.Context) ([]store.BucketKey, error) {
	if n.reads.Add(1); n.down.Load() {
		return nil, errors.New("down")
	}
	return nil, nil
}

func (n *slowNames) Buckets(context.Context) (all []store.Bucket, _ error) {
	if b := n.bucket.Load(); b != nil {
		all = append(all, *b)
	}
	time.Sleep(n.delay)
	return all, nil
}

func (n *slowNames) ChangeBucket(_ context.Context, b store.Bucket, c store.BucketChange) error {
	n.bucket.Store(new(c.Apply(b)))
	return nil
}

func (n *slowNames) DropBucket(context.Context, string) error { n.bucket.Store(nil); return nil }

func TestAcknowledgedChangesApplyOnEveryNode(t *testing.T) {
	for _, delay := range []time.Duration{time.Millisecond, 3 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			names := &slowNames{delay: delay}
			cfg := Config{Names: names, Objects: struct{ blobstore.Store }{}, Leads: func() (uint64, bool) { return 0, false }}
			asked, _ := New(cfg)
			other, _ := New(cfg)
			for _, c := range [][2]string{{"PUT", "ann"}, {"PUT", "bob"}, {"DELETE", ""}, {"PUT", "cy"}} {
				time.Sleep(time.Minute)
				time.AfterFunc(delay*9/10, func() { other.look(t.Context(), "", "films") }) // just before a PUT commits
				w := httptest.NewRecorder()
				asked.Serve(true).ServeHTTP(w, httptest.NewRequest(c[0], "/manage/buckets/films", strings.NewReader(`{"owner":"`+c[1]+`"}`)))
				if _, _, in, _, err := other.look(t.Context(), "", "films"); w.Code != 200 || err != nil || in.Owner != c[1] {
					t.Errorf("delay %v, %v: status %d, the other node sees %+v, %v", delay, c, w.Code, in, err)
				}
			}
			time.Sleep(time.Minute)
			names.down.Store(true)
			names.reads.Store(0)
			for range 100 {
				_, _, _, cached, _ := other.look(t.Context(), "", "films")
				if _, _, _, _, err := other.look(t.Context(), "", "unknown"); !cached || !errors.Is(err, errUnavailable) || names.reads.Load() != 1 {
					t.Fatalf("without the database: cached %v, %v, %d reads", cached, err, names.reads.Load())
				}
			}
		})
	}
}

func (n *slowNames) Objects(context.Context, uint64, string, string, int) ([]store.Object, error) {
	return nil, nil
}

// The first request of a player creates the bucket of clips, in which a moderator may look next.
func TestClipsBucketExistsOnEveryNodeAfterItsFirstUse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cfg := Config{Names: &slowNames{}, Objects: struct{ blobstore.Store }{}, Leads: func() (uint64, bool) { return 0, false }}
		asked, _ := New(cfg)
		other, _ := New(cfg)
		other.look(t.Context(), "", store.ClipsBucket)
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", game.ClipsPath, nil)
		r.Header.Set(passage.Asker, "7")
		asked.Serve(false).ServeHTTP(w, r)
		time.Sleep(time.Nanosecond)
		for i, node := range []*Server{asked, other} {
			if _, _, _, exists, err := node.look(t.Context(), "", store.ClipsBucket); w.Code != 200 || !exists {
				t.Errorf("status %d, node %d: bucket exists %v, %v", w.Code, i, exists, err)
			}
		}
	})
}

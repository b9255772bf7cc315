package buckets_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"teahouse/node/storage/buckets"
	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/folder"
	"teahouse/pkg/store/gormstore"
)

// onePiece is the part of an upload that has been stored when its sender stops.
const onePiece = 4<<20 + 16

// sendHalf serves a request that announces 8 MiB, and whose body ends like rest after 5 MiB.
func sendHalf(s *buckets.Server, w http.ResponseWriter, method, target string, rest io.Reader) {
	r := httptest.NewRequest(method, target, io.MultiReader(strings.NewReader(mp4), bytes.NewReader(make([]byte, 5<<20)), rest))
	r.ContentLength = 8 << 20
	r.Header.Set(passage.Asker, "7")
	s.Serve(method == http.MethodPut).ServeHTTP(w, r)
}

// stalledConn is a connection that delivers nothing until its read deadline has passed.
type stalledConn struct {
	*httptest.ResponseRecorder
	cut chan struct{}
}

func newStalledConn() stalledConn { return stalledConn{httptest.NewRecorder(), make(chan struct{})} }

func (c stalledConn) SetReadDeadline(at time.Time) error {
	if !at.After(time.Now()) {
		close(c.cut)
	}
	return nil
}

func (c stalledConn) Read([]byte) (int, error) {
	<-c.cut
	return 0, io.ErrUnexpectedEOF
}

func (w *world) wantUsed(when string, want int64) {
	w.Helper()
	if got := w.onlyBucket().Used; got != want {
		w.Errorf("%s, the bucket has %d bytes, want %d", when, got, want)
	}
}

func TestInterruptedUploadsReturnTheirQuota(t *testing.T) {
	w := newWorld(t, 0)
	w.bucket(store.ClipsBucket, "ann", `,"quota":9000000`)
	_, key := w.client("ann", "")
	c := caller{w, key}
	upload := c.begin("/" + store.ClipsBucket + "/parts")
	c.expect("200", "PUT", upload+"&partNumber=1", "a part that is sent again")
	c.expect("200", "PUT", upload+"&partNumber=1", "four")
	for _, r := range [][2]string{{"PUT", "/" + store.ClipsBucket + "/whole"}, {"PUT", upload + "&partNumber=1"}, {"POST", "/clips/?title=a"}} {
		conn := newStalledConn()
		sendHalf(w.server, conn, r[0], r[1], iotest.ErrReader(io.ErrUnexpectedEOF))
		if conn.Code != http.StatusBadRequest {
			t.Errorf("%s: %d %s", r, conn.Code, conn.Body)
		}
		w.wantUsed("after half of "+r[1], 4+16)
	}
	c.expect("404", "HEAD", "/"+store.ClipsBucket+"/whole", "")
	c.expect("204", "DELETE", upload, "")
	w.wantUsed("after an abort", 0)
	w.sweepAfter(61)
	w.wantUsed("after the sweep", 0)
	if left := w.objects.Usage(); left.Objects != 0 {
		t.Errorf("%+v is left", left)
	}
}

// cutOff is a node's database, which the node can lose.
type cutOff struct {
	*gormstore.BucketStore
	lost atomic.Bool
}

func (c *cutOff) RenewUpload(ctx context.Context, id uint64, ends time.Time) error {
	if c.lost.Load() {
		return errors.New("no database")
	}
	return c.BucketStore.RenewUpload(ctx, id, ends)
}

// undeletable is an object store with a node down.
type undeletable struct{ *folder.Store }

func (undeletable) Delete(context.Context, blobstore.ID) error { return errors.New("a node is down") }

func TestUploadOfAFailedProcessReturnsItsQuota(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newStores(t, 0)
		names, leads := &cutOff{BucketStore: w.names.Buckets}, func() (uint64, bool) { return 1, true }
		behind := func() time.Time { return time.Now().Add(-2 * time.Minute) }
		receiver, _ := buckets.New(buckets.Config{Names: names, Objects: w.objects, Leads: leads, Now: behind})
		leader, _ := buckets.New(buckets.Config{Names: w.names.Buckets, Objects: undeletable{w.objects}, Leads: leads})
		go leader.Run(t.Context())

		frozenGateway := newStalledConn()
		sendHalf(receiver, frozenGateway, "POST", "/clips/?title=a", frozenGateway)
		w.wantUsed("after a gateway has frozen", 0)

		slowClient := newStalledConn()
		defer close(slowClient.cut)
		go sendHalf(receiver, slowClient, "PUT", "/"+store.ClipsBucket+"/slow", slowClient)
		time.Sleep(3 * time.Minute)
		w.wantUsed("during a slow upload", onePiece)
		names.lost.Store(true)
		time.Sleep(40 * time.Second)
		w.wantUsed("after its node has failed", 0)
	})
}

package s3_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/blobstoretest"
	"teahouse/pkg/store/blobstore/s3"
)

// server starts a fake S3 server with one bucket. While away is set, it fails every request.
func server(t *testing.T, away *atomic.Bool) (endpoint string) {
	isolate(t)
	t.Setenv("AWS_ACCESS_KEY_ID", "key")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "secret")
	backend := s3mem.New()
	if err := backend.CreateBucket("hands"); err != nil {
		t.Fatal(err)
	}
	handler := gofakes3.New(backend).Server()
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if away.Load() {
			http.Error(w, "out for lunch", http.StatusServiceUnavailable)
			return
		}
		handler.ServeHTTP(w, r)
	}))
	t.Cleanup(s.Close)
	return s.URL
}

func open(t *testing.T, address, room string) *s3.Store {
	t.Helper()
	s, err := s3.Open(address, room)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestContract(t *testing.T) {
	blobstoretest.Run(t, func(t *testing.T) blobstore.Store {
		return open(t, "s3://hands/a/b?endpoint="+server(t, new(atomic.Bool)), "c")
	})
}

// Stores with different key prefixes (rooms) in one bucket are isolated, so that one's cleanup cannot delete another's objects.
func TestRooms(t *testing.T) {
	var away atomic.Bool
	address := "s3://hands?endpoint=" + server(t, &away)
	one, other := open(t, address, "one"), open(t, address, "other")
	id := blobstoretest.Put(t, one, []byte("mine"))
	if list, err := other.List(t.Context(), blobstore.ID{}, 9); err != nil || len(list) != 0 {
		t.Errorf("another room has %d objects, %v", len(list), err)
	}
	if _, err := other.Head(t.Context(), id); !errors.Is(err, blobstore.ErrNotFound) {
		t.Errorf("another room's object: %v", err)
	}
	// An outage must not be reported as a missing object.
	away.Store(true)
	_, head := one.Head(t.Context(), id)
	_, get := one.Get(t.Context(), id, 0, -1)
	_, list := one.List(t.Context(), blobstore.ID{}, 9)
	for what, err := range map[string]error{"head": head, "get": get, "list": list, "delete": one.Delete(t.Context(), id)} {
		if err == nil || errors.Is(err, blobstore.ErrNotFound) {
			t.Errorf("%s while the server is away: %v", what, err)
		}
	}
}

func TestAddresses(t *testing.T) {
	for _, address := range []string{
		"", "s3://", "http://hands", "s3://key:secret@hands", "s3://hands?endpoint=minio:9000", "s3://hands?endpoint=http://minio/path", "s3://hands?end=1", "s3://hands?endpoint=ftp://minio",
	} {
		if _, err := s3.Open(address, ""); err == nil {
			t.Errorf("%q was taken", address)
		}
	}
}

func TestWhichFailuresAreTemporary(t *testing.T) {
	isolate(t)
	t.Setenv("AWS_ACCESS_KEY_ID", "key")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "secret")
	const hangsUp = 0
	for _, c := range []struct {
		status    int
		body      string
		temporary bool
	}{
		{http.StatusServiceUnavailable, "", true},
		{http.StatusTooManyRequests, "", true},
		{http.StatusRequestTimeout, "", true},
		{http.StatusBadRequest, "<Error><Code>RequestTimeout</Code></Error>", true},
		{hangsUp, "", true},
		{http.StatusOK, "", true}, // the body is cut off
		{http.StatusOK, "not the object", false},
		{http.StatusForbidden, "", false},
		{http.StatusNotFound, "", false},
	} {
		service := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if c.status == hangsUp {
				panic(http.ErrAbortHandler)
			}
			if c.status == http.StatusOK {
				w.Header().Set("Content-Length", fmt.Sprint(max(len(c.body), 1)))
				w.Header().Set("Last-Modified", "Mon, 02 Jan 2006 15:04:05 GMT")
			}
			w.WriteHeader(c.status)
			fmt.Fprint(w, c.body)
		}))
		body, err := open(t, "s3://hands?region=r&endpoint="+service.URL, "c").Get(t.Context(), blobstore.ID{}, 0, -1)
		if err == nil {
			_, err = io.ReadAll(body)
			body.Close()
		}
		if err == nil || s3.Temporary(err) != c.temporary {
			t.Errorf("%+v: %v", c, err)
		}
		service.Close()
	}
}

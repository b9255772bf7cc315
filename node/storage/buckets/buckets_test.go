package buckets_test

import (
	"bytes"
	"encoding/json"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"teahouse/node/storage/buckets"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/folder"
	"teahouse/pkg/store/gormstore"
)

// world is a server with a database and an object store, and what its clients need.
type world struct {
	*testing.T
	server  *buckets.Server
	names   *gormstore.Store
	objects *folder.Store
	addr    string
	manage  string
	ahead   atomic.Int64 // seconds by which the server's clock is ahead
}

// newStores returns a world without a server.
func newStores(t *testing.T, quota int64) *world {
	t.Helper()
	w := &world{T: t}
	var err error
	if w.objects, err = folder.Open(folder.Config{Dir: filepath.Join(t.TempDir(), "objects"), Quota: quota}); err != nil {
		t.Fatal(err)
	}
	if w.names, err = gormstore.Open(t.Context(), gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "names.db")}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { w.names.Close() })
	if err := w.names.Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	return w
}

func newWorld(t *testing.T, quota int64) *world {
	t.Helper()
	w := newStores(t, quota)
	var err error
	w.server, err = buckets.New(buckets.Config{
		Names: w.names.Buckets, Objects: w.objects, Leads: func() (uint64, bool) { return 1, true },
		Now: func() time.Time { return time.Now().Add(time.Duration(w.ahead.Load()) * time.Second) },
	})
	if err != nil {
		t.Fatal(err)
	}
	w.server.DisableCache()
	clients, operators := httptest.NewServer(w.server.Serve(false)), httptest.NewServer(w.server.Serve(true))
	t.Cleanup(clients.Close)
	t.Cleanup(operators.Close)
	w.addr, w.manage = clients.Listener.Addr().String(), operators.URL
	return w
}

// ask sends an operator's management request, and returns the HTTP status.
func (w *world) ask(verb, path, body string, out any) int {
	w.Helper()
	req, err := http.NewRequestWithContext(w.Context(), verb, w.manage+path, strings.NewReader(body))
	if err != nil {
		w.Fatal(err)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		w.Fatal(err)
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		w.Fatal(err)
	}
	if out != nil && resp.StatusCode == http.StatusOK {
		if err := json.Unmarshal(text, out); err != nil {
			w.Fatalf("%s: %v", text, err)
		}
	}
	return resp.StatusCode
}

func (w *world) bucket(name, owner, settings string) {
	w.Helper()
	if got := w.ask("PUT", "/manage/buckets/"+name, `{"owner":"`+owner+`"`+settings+`}`, nil); got != 200 {
		w.Fatalf("bucket %s: %d", name, got)
	}
}

// client creates an access key for owner, and returns an S3 client that uses it.
func (w *world) client(owner, settings string) (*minio.Client, store.BucketKey) {
	w.Helper()
	var key store.BucketKey
	if got := w.ask("POST", "/manage/keys", `{"owner":"`+owner+`"`+settings+`}`, &key); got != 200 || key.Secret == "" {
		w.Fatalf("a key for %s: %d", owner, got)
	}
	c, err := minio.New(w.addr, &minio.Options{Creds: credentials.NewStaticV4(key.Access, key.Secret, ""), MaxRetries: 1})
	if err != nil {
		w.Fatal(err)
	}
	return c, key
}

func data(seed uint64, size int) []byte {
	b := make([]byte, size)
	rand.NewChaCha8([32]byte{byte(seed), byte(seed >> 8)}).Read(b)
	return b
}

func want(t *testing.T, what string, err error, code string) {
	t.Helper()
	if got := minio.ToErrorResponse(err).Code; got != code {
		t.Errorf("%s: %v, want %q", what, err, code)
	}
}

func read(t *testing.T, c *minio.Client, bucket, name string, opts minio.GetObjectOptions) ([]byte, minio.ObjectInfo, error) {
	t.Helper()
	o, err := c.GetObject(t.Context(), bucket, name, opts)
	if err != nil {
		return nil, minio.ObjectInfo{}, err
	}
	defer o.Close()
	b, err := io.ReadAll(o)
	if err != nil {
		return b, minio.ObjectInfo{}, err
	}
	info, err := o.Stat()
	return b, info, err
}

// TestClient runs common S3 operations through the MinIO client.
func TestClient(t *testing.T) {
	w := newWorld(t, 0)
	w.bucket("clips", "films", "")
	c, _ := w.client("films", "")
	ctx := t.Context()
	if there, err := c.BucketExists(ctx, "clips"); err != nil || !there {
		t.Fatal(there, err)
	}
	if all, err := c.ListBuckets(ctx); err != nil || len(all) != 1 || all[0].Name != "clips" {
		t.Errorf("buckets %+v, %v", all, err)
	}
	sizes := map[string]int{"empty": 0, "a/one": 1, "a/ä ö+%2F&=?;,:@.mp4": 100_000, "a/b/piece": 4 << 20, "pieces": 9<<20 + 3}
	for name, size := range sizes {
		sent := data(uint64(size), size)
		up, err := c.PutObject(ctx, "clips", name, bytes.NewReader(sent), int64(size), minio.PutObjectOptions{
			ContentType: "video/mp4", UserMetadata: map[string]string{"Who": "鸟"}, SendContentMd5: size%2 == 0, DisableMultipart: true,
		})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		got, info, err := read(t, c, "clips", name, minio.GetObjectOptions{})
		if err != nil || !bytes.Equal(got, sent) || info.ETag != up.ETag || info.ContentType != "video/mp4" || info.UserMetadata["Who"] != "鸟" {
			t.Errorf("%s: %d bytes, %+v, %v", name, len(got), info, err)
		}
	}
	var opts minio.GetObjectOptions
	if err := opts.SetRange(4<<20-5, 4<<20+5); err != nil {
		t.Fatal(err)
	}
	if got, _, err := read(t, c, "clips", "pieces", opts); err != nil || !bytes.Equal(got, data(9<<20+3, 9<<20+3)[4<<20-5:4<<20+6]) {
		t.Errorf("a range over two pieces: %d bytes, %v", len(got), err)
	}

	list := func(o minio.ListObjectsOptions) (names []string) {
		t.Helper()
		for found := range c.ListObjects(ctx, "clips", o) {
			if found.Err != nil {
				t.Fatal(found.Err)
			}
			names = append(names, found.Key)
		}
		return names
	}
	if got := list(minio.ListObjectsOptions{Recursive: true, MaxKeys: 2}); !slices.Equal(got, []string{"a/b/piece", "a/one", "a/ä ö+%2F&=?;,:@.mp4", "empty", "pieces"}) {
		t.Errorf("all: %q", got)
	}
	if got := list(minio.ListObjectsOptions{MaxKeys: 1}); !slices.Equal(got, []string{"a/", "empty", "pieces"}) {
		t.Errorf("as folders: %q", got)
	}
	if got := list(minio.ListObjectsOptions{Prefix: "a/"}); !slices.Equal(got, []string{"a/one", "a/ä ö+%2F&=?;,:@.mp4", "a/b/"}) {
		t.Errorf("a folder: %q", got)
	}

	link, err := c.PresignedGetObject(ctx, "clips", "a/one", time.Minute, nil)
	if err != nil {
		t.Fatal(err)
	}
	resp, err := http.Get(link.String())
	if err != nil {
		t.Fatal(err)
	}
	if got, err := io.ReadAll(resp.Body); err != nil || !bytes.Equal(got, data(1, 1)) {
		t.Errorf("a signed URL shows %x, %v", got, err)
	}
	resp.Body.Close()

	if err := c.RemoveObject(ctx, "clips", "a/one", minio.RemoveObjectOptions{}); err != nil {
		t.Error(err)
	}
	_, err = c.StatObject(ctx, "clips", "a/one", minio.StatObjectOptions{})
	want(t, "a deleted object", err, "NoSuchKey")
	gone := make(chan minio.ObjectInfo, len(sizes))
	for name := range sizes {
		gone <- minio.ObjectInfo{Key: name}
	}
	close(gone)
	for failed := range c.RemoveObjects(ctx, "clips", gone, minio.RemoveObjectsOptions{}) {
		t.Error(failed)
	}
	if got := list(minio.ListObjectsOptions{Recursive: true}); len(got) != 0 {
		t.Errorf("left: %q", got)
	}
	// The bytes of deleted objects are kept for the grace period, and then removed.
	if err := w.server.Sweep(ctx); err != nil || w.objects.Usage().Objects == 0 {
		t.Error("bytes went at once", err)
	}
	w.ahead.Store(3600)
	if err := w.server.Sweep(ctx); err != nil || w.objects.Usage().Objects != 0 {
		t.Errorf("%+v stay, %v", w.objects.Usage(), err)
	}
	var all []store.Bucket
	if w.ask("GET", "/manage/buckets", "", &all); len(all) != 1 || all[0].Used != 0 {
		t.Errorf("%+v", all)
	}
	if got := w.ask("DELETE", "/manage/buckets/clips", "", nil); got != 200 {
		t.Errorf("an empty bucket: %d", got)
	}
}

// TestParts interrupts a multipart upload and resumes it from a new client.
func TestParts(t *testing.T) {
	w := newWorld(t, 0)
	w.bucket("clips", "films", "")
	client, key := w.client("films", "")
	c := minio.Core{Client: client}
	ctx := t.Context()
	id, err := c.NewMultipartUpload(ctx, "clips", "film", minio.PutObjectOptions{ContentType: "video/mp4"})
	if err != nil {
		t.Fatal(err)
	}
	parts := [][]byte{data(1, 5<<20), data(2, 6<<20), data(3, 7)}
	put := func(n int, content []byte) {
		t.Helper()
		if _, err := c.PutObjectPart(ctx, "clips", "film", id, n, bytes.NewReader(content), int64(len(content)), minio.PutObjectPartOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	put(3, parts[2])
	put(1, parts[1])
	put(1, parts[0]) // replaces the wrong part 1

	again, err := minio.New(w.addr, &minio.Options{Creds: credentials.NewStaticV4(key.Access, key.Secret, "")})
	if err != nil {
		t.Fatal(err)
	}
	c = minio.Core{Client: again}
	open, err := c.ListMultipartUploads(ctx, "clips", "fi", "", "", "", 10)
	if err != nil || len(open.Uploads) != 1 || open.Uploads[0].UploadID != id {
		t.Fatalf("%+v, %v", open, err)
	}
	there, err := c.ListObjectParts(ctx, "clips", "film", id, 0, 1)
	if err != nil || len(there.ObjectParts) != 1 || !there.IsTruncated || there.ObjectParts[0].Size != 5<<20 {
		t.Fatalf("%+v, %v", there, err)
	}
	put(2, parts[1])
	if there, err = c.ListObjectParts(ctx, "clips", "film", id, 0, 10); err != nil || len(there.ObjectParts) != 3 {
		t.Fatalf("%+v, %v", there, err)
	}
	var all []minio.CompletePart
	for _, p := range there.ObjectParts {
		all = append(all, minio.CompletePart{PartNumber: p.PartNumber, ETag: p.ETag})
	}
	_, err = c.CompleteMultipartUpload(ctx, "clips", "film", id, []minio.CompletePart{all[1], all[0]}, minio.PutObjectOptions{})
	want(t, "parts in another order", err, "InvalidPartOrder")
	_, err = c.CompleteMultipartUpload(ctx, "clips", "film", id, []minio.CompletePart{{PartNumber: 1, ETag: all[1].ETag}}, minio.PutObjectOptions{})
	want(t, "another part", err, "InvalidPart")
	for range 2 { // the second call is the retry of a client that has missed the response
		if _, err := c.CompleteMultipartUpload(ctx, "clips", "film", id, all, minio.PutObjectOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	if got, info, err := read(t, client, "clips", "film", minio.GetObjectOptions{}); err != nil || !bytes.Equal(got, bytes.Join(parts, nil)) || info.ContentType != "video/mp4" {
		t.Errorf("%d bytes, %+v, %v", len(got), info, err)
	}
	if id, err = c.NewMultipartUpload(ctx, "clips", "other", minio.PutObjectOptions{}); err != nil {
		t.Fatal(err)
	}
	put2 := func() error {
		_, err := c.PutObjectPart(ctx, "clips", "other", id, 1, bytes.NewReader(parts[2]), 7, minio.PutObjectPartOptions{})
		return err
	}
	if err := put2(); err != nil {
		t.Fatal(err)
	}
	if err := c.AbortMultipartUpload(ctx, "clips", "other", id); err != nil {
		t.Fatal(err)
	}
	want(t, "a part of what was given up", put2(), "NoSuchUpload")

	// An upload that is never completed expires, and its bytes are removed.
	if _, err := c.NewMultipartUpload(ctx, "clips", "never", minio.PutObjectOptions{}); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		w.ahead.Add(8 * 24 * 3600)
		if err := w.server.Sweep(ctx); err != nil {
			t.Fatal(err)
		}
	}
	if got := w.objects.Usage().Objects; got != 2+2+1 {
		t.Errorf("%d pieces are left of one film", got)
	}
}

func TestBounds(t *testing.T) {
	w := newWorld(t, 8<<20)
	w.bucket("small", "films", `,"quota":100000,"keep":3600000000000`)
	w.bucket("large", "films", "")
	w.bucket("theirs", "others", "")
	c, _ := w.client("films", "")
	reader, _ := w.client("films", `,"reads_only":true`)
	ctx := t.Context()
	put := func(c *minio.Client, bucket, name string, size int) error {
		_, err := c.PutObject(ctx, bucket, name, bytes.NewReader(data(1, size)), int64(size), minio.PutObjectOptions{DisableMultipart: true})
		return err
	}
	want(t, "an object", put(c, "small", "a", 60_000), "")
	want(t, "more than the quota", put(c, "small", "b", 60_000), "QuotaExceeded")
	want(t, "more than the disk has", put(c, "large", "a", 9<<20), "StorageFull")
	want(t, "with a key that only reads", put(reader, "small", "a", 1), "AccessDenied")
	want(t, "another owner's bucket", put(c, "theirs", "a", 1), "AccessDenied")
	want(t, "no bucket", put(c, "nowhere", "a", 1), "NoSuchBucket")
	want(t, "a way out of the bucket", put(c, "small", "a/../../b", 1), "InvalidArgument")
	want(t, "a bucket of one's own", c.MakeBucket(ctx, "mine", minio.MakeBucketOptions{}), "AccessDenied")
	_, err := c.CopyObject(ctx, minio.CopyDestOptions{Bucket: "small", Object: "c"}, minio.CopySrcOptions{Bucket: "small", Object: "a"})
	want(t, "a copy above the quota", err, "QuotaExceeded")
	want(t, "what is not there", c.EnableVersioning(ctx, "small"), "NotImplemented")
	if got, _, err := read(t, reader, "small", "a", minio.GetObjectOptions{}); err != nil || len(got) != 60_000 {
		t.Errorf("%d bytes, %v", len(got), err)
	}
	// Sweeping removes the bytes of rejected uploads and of expired objects.
	w.ahead.Store(2 * 3600)
	for range 2 {
		if err := w.server.Sweep(ctx); err != nil {
			t.Fatal(err)
		}
		w.ahead.Add(3600)
	}
	if got := w.objects.Usage(); got.Objects != 0 {
		t.Errorf("%+v is left", got)
	}
}

var _ blobstore.Store = (*folder.Store)(nil)

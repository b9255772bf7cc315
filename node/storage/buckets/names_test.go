package buckets_test

import (
	"bytes"
	"maps"
	"net/http"
	"net/url"
	"testing"

	"github.com/minio/minio-go/v7"

	"teahouse/pkg/admin/operator"
)

// TestNames puts objects under names that look like something else, backs them up and restores them into another bucket.
func TestNames(t *testing.T) {
	w := newWorld(t, 0)
	w.bucket("clips", "films", "")
	w.bucket("copy", "films", "")
	c, _ := w.client("films", "")
	want := make(map[string]string)
	for _, name := range []string{"a", "a/", "a//", "a/b", "a//b", "/a", "ä 1+1=2%20?&#", ".teahouse-end", "x/.teahouse-end", "x/", "objects/clips/a", "TEAHOUSE.name"} {
		if _, err := c.PutObject(t.Context(), "clips", name, bytes.NewReader([]byte(name)), int64(len(name)), minio.PutObjectOptions{UserMetadata: map[string]string{"Of": "me"}}); err != nil {
			t.Fatalf("%q: %v", name, err)
		}
		want[name] = name
	}
	check := func(bucket string) {
		t.Helper()
		got := make(map[string]string)
		for o := range c.ListObjects(t.Context(), bucket, minio.ListObjectsOptions{Recursive: true}) {
			text, _, err := read(t, c, bucket, o.Key, minio.GetObjectOptions{})
			if err != nil || o.Err != nil {
				t.Errorf("%q: %v, %v", o.Key, err, o.Err)
			}
			got[o.Key] = string(text)
		}
		if !maps.Equal(got, want) {
			t.Errorf("%s has\n%q, want\n%q", bucket, got, want)
		}
	}
	check("clips")

	to, err := url.Parse(w.manage)
	if err != nil {
		t.Fatal(err)
	}
	admin := operator.Buckets{Ask: func(r *http.Request) (*http.Response, error) {
		r.URL.Host = to.Host
		return http.DefaultTransport.RoundTrip(r)
	}}
	var tape bytes.Buffer
	if done, err := admin.Backup(t.Context(), "clips", &tape); err != nil || done.Objects != len(want) {
		t.Errorf("%+v, %v", done, err)
	}
	if done, err := admin.Restore(t.Context(), "copy", &tape); err != nil || done.Objects != len(want) {
		t.Errorf("%+v, %v", done, err)
	}
	check("copy")
}

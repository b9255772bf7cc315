package buckets_test

import (
	"archive/tar"
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"teahouse/pkg/admin/operator"
)

func (w *world) operator() operator.Buckets {
	return operator.Buckets{Ask: func(r *http.Request) (*http.Response, error) {
		r.URL.Host = strings.TrimPrefix(w.manage, "http://")
		return http.DefaultTransport.RoundTrip(r)
	}}
}

// upload stores an object in that many parts; 0 = with a single PUT.
func (c caller) upload(target, content string, parts int, headers ...string) {
	c.Helper()
	if parts == 0 {
		c.expect("200", "PUT", target, content, headers...)
		return
	}
	upload, all := c.begin(target, headers...), make([]string, parts)
	for i := range all {
		all[i] = content[len(content)*i/parts : len(content)*(i+1)/parts]
		c.expect("200", "PUT", fmt.Sprint(upload, "&partNumber=", i+1), all[i])
	}
	c.expect("200", "POST", upload, completion("", all...))
}

// contents returns each object's stored headers and a digest of its bytes, by key.
func (c caller) contents(bucket string) map[string]string {
	c.Helper()
	all := make(map[string]string)
	var list struct{ Contents []struct{ Key string } }
	if err := xml.Unmarshal(c.expect("200", "GET", "/"+bucket, "").Body.Bytes(), &list); err != nil {
		c.Fatal(err)
	}
	for _, o := range list.Contents {
		got := c.expect("200", "GET", "/"+bucket+"/"+url.PathEscape(o.Key), "")
		got.Header().Del("ETag")
		got.Header().Del("Last-Modified")
		all[o.Key] = fmt.Sprint(got.Header(), etag(got.Body.String()))
	}
	return all
}

// TestBackupRoundTrip backs up random buckets. A whole backup restores exactly; a damaged one is reported and changes no object.
func TestBackupRoundTrip(t *testing.T) {
	w := newWorld(t, 0)
	_, key := w.client("films", "")
	c, admin := caller{w, key}, w.operator()
	for seed := range uint64(2) {
		random := rand.New(rand.NewPCG(seed, 0))
		from, to := fmt.Sprint("from-", seed), fmt.Sprint("to-", seed)
		w.bucket(from, "films", "")
		w.bucket(to, "films", "")
		names := []string{"a", "dir/", "茶 +%.txt", strings.Repeat("long", 40)}
		for i, n := range random.Perm(len(names)) {
			size := []int{0, 1 + random.IntN(2000), 256 << 10, 256<<10 + 1 + random.IntN(50_000)}[i]
			c.upload("/"+from+"/"+url.PathEscape(names[n]), string(data(random.Uint64(), size)), (i+int(seed))%3,
				"X-Amz-Meta-Note", []string{"", "鸟=1"}[random.IntN(2)], "Content-Encoding", []string{"gzip", "br"}[n%2])
		}
		want := c.contents(from)
		var file bytes.Buffer
		saved, err := admin.Backup(t.Context(), from, &file)
		if err != nil || saved.Objects != len(names) {
			t.Fatalf("seed %d: %+v, %v", seed, saved, err)
		}
		whole := file.Bytes()
		restore := func(what string, backup []byte) error {
			t.Helper()
			done, err := admin.Restore(t.Context(), to, bytes.NewReader(backup))
			if got := c.contents(to); !maps.Equal(got, want) || err == nil && done != saved {
				t.Fatalf("seed %d, %s: %+v, %v\ngot  %q\nwant %q", seed, what, done, err, got, want)
			}
			return err
		}
		if err := restore("whole", whole); err != nil {
			t.Fatal(err)
		}
		if restore("truncated", whole[:random.IntN(len(whole)-1536)]) == nil {
			t.Errorf("seed %d: truncation was not reported", seed)
		}
		places := map[string]int{"format": bytes.Index(whole, []byte("TEAHOUSE.format"))}
		for _, text := range []string{"previous-sha256", "TEAHOUSE.Content-Encoding=", "TEAHOUSE.name=d", "path=l", "TEAHOUSE.objects"} {
			places[text] = bytes.LastIndex(whole, []byte(text)) + len(text) - 1
		}
		reader := bytes.NewReader(whole)
		for in := tar.NewReader(reader); ; {
			h, err := in.Next()
			if err != nil {
				break
			}
			if h.Size > 0 {
				places["content of "+h.Name] = len(whole) - reader.Len() + random.IntN(int(h.Size))
			}
		}
		for _, what := range slices.Sorted(maps.Keys(places)) {
			damaged := bytes.Clone(whole)
			damaged[places[what]] ^= 1 << random.IntN(8)
			if restore(what, damaged) == nil {
				t.Errorf("seed %d: damage in %s was not reported", seed, what)
			}
		}
	}
}

// TestBackupWithoutChecksums restores the format of release 0.2.0.
func TestBackupWithoutChecksums(t *testing.T) {
	w := newWorld(t, 0)
	_, key := w.client("films", "")
	c, admin := caller{w, key}, w.operator()
	w.bucket("old", "films", "")
	w.bucket("new", "films", "")
	var file bytes.Buffer
	out := tar.NewWriter(&file)
	entry := func(name, content, record, value string) {
		err := out.WriteHeader(&tar.Header{Name: name, Size: int64(len(content)), Format: tar.FormatPAX, PAXRecords: map[string]string{record: value}})
		if _, failed := io.WriteString(out, content); err != nil || failed != nil {
			t.Fatal(err, failed)
		}
	}
	for parts, content := range []string{"GOOD0", "GOOD1", "GOOD2", ""} {
		name := fmt.Sprint("object", parts)
		c.upload("/old/"+name, content, parts%3)
		entry(name, content, "TEAHOUSE.tag", c.do("HEAD", "/old/"+name, "").Header().Get("ETag"))
	}
	entry(".teahouse-end", "", "TEAHOUSE.objects", "4")
	if err := out.Close(); err != nil {
		t.Fatal(err)
	}
	want := c.contents("old")
	done, err := admin.Restore(t.Context(), "new", bytes.NewReader(file.Bytes()))
	if err != nil || done != (operator.Copied{Objects: 4, Bytes: 15, Unverified: 1}) || !maps.Equal(c.contents("new"), want) {
		t.Errorf("%+v, %v", done, err)
	}
	done, err = admin.Restore(t.Context(), "old", bytes.NewReader(bytes.ReplaceAll(file.Bytes(), []byte("GOOD"), []byte("EVIL"))))
	if err == nil || !strings.Contains(err.Error(), `["object0" "object1" "object2"]`) || done.Objects != 1 || !maps.Equal(c.contents("old"), want) {
		t.Errorf("a damaged backup: %+v, %v", done, err)
	}
}

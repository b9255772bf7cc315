package web

import (
	"compress/gzip"
	"embed"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/fstest"
)

func get(h http.Handler, method, path string, header ...string) *http.Response {
	r := httptest.NewRequest(method, path, nil)
	for i := 0; i < len(header); i += 2 {
		r.Header.Add(header[i], header[i+1])
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w.Result()
}

// body returns the content of a response, with gzip decoded.
func body(t *testing.T, r *http.Response) string {
	t.Helper()
	content := io.Reader(r.Body)
	if r.Header.Get("Content-Encoding") == "gzip" {
		var err error
		if content, err = gzip.NewReader(r.Body); err != nil {
			t.Fatal(err)
		}
	}
	b, err := io.ReadAll(content)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func small(t *testing.T) http.Handler {
	t.Helper()
	h, err := handler(fstest.MapFS{
		"index.html":         {Data: []byte("page")},
		"index.html.br":      {Data: []byte("page, br")},
		"assets/main-1.js":   {Data: []byte("script")},
		"assets/tile-2.png":  {Data: []byte("picture")},
		"assets/other-3.css": {Data: []byte("")},
	})
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func TestPaths(t *testing.T) {
	h := small(t)
	for _, c := range []struct {
		method, path string
		status       int
		cache, body  string
	}{
		{"GET", "/", 200, "no-cache", "page"},
		{"GET", "/index.html", 200, "no-cache", "page"},
		{"GET", "/table/17", 200, "no-cache", "page"},
		{"GET", "/assets/main-1.js", 200, "public, max-age=31536000, immutable", "script"},
		{"HEAD", "/assets/main-1.js", 200, "public, max-age=31536000, immutable", ""},
		{"GET", "/assets/main-0.js", 404, "", "404 page not found\n"},
		{"GET", "/index.html.br", 404, "", "404 page not found\n"},
		{"GET", "/../web.go", 404, "", "404 page not found\n"},
		{"POST", "/", 405, "", "only GET and HEAD\n"},
	} {
		r := get(h, c.method, c.path)
		if got := body(t, r); r.StatusCode != c.status || got != c.body || r.Header.Get("Cache-Control") != c.cache {
			t.Errorf("%s %s: %d %q, cached %q", c.method, c.path, r.StatusCode, got, r.Header.Get("Cache-Control"))
		}
	}
}

func TestEncodings(t *testing.T) {
	h := small(t)
	for _, c := range []struct{ path, accept, encoding, body string }{
		{"/", "", "", "page"},
		{"/", "gzip, deflate, br", "br", "page, br"},
		{"/", "gzip", "gzip", "page"},
		{"/", "br;q=0, gzip;q=0.5", "gzip", "page"},
		{"/", "BR ; q=0.1", "br", "page, br"},
		{"/", "br;q=0,gzip;q=0.0", "", "page"},
		{"/", "br;q=x", "", "page"},
		{"/", "identity, *;q=0, zstd", "", "page"},
		{"/assets/main-1.js", "gzip, br", "gzip", "script"},
		{"/assets/main-1.js", "br", "", "script"},
		{"/assets/other-3.css", "gzip", "gzip", ""},
	} {
		r := get(h, "GET", c.path, "Accept-Encoding", c.accept)
		if got := body(t, r); got != c.body || r.Header.Get("Content-Encoding") != c.encoding || r.Header.Get("Vary") != "Accept-Encoding" {
			t.Errorf("%+v: %q, %v", c, got, r.Header)
		}
	}
	if r := get(h, "GET", "/assets/tile-2.png", "Accept-Encoding", "gzip, br"); r.Header.Get("Content-Encoding") != "" {
		t.Errorf("a PNG is compressed again: %v", r.Header)
	}
}

func TestHeadGivesTheCompressedLength(t *testing.T) {
	h := small(t)
	head := get(h, "HEAD", "/assets/main-1.js", "Accept-Encoding", "gzip")
	sent, err := io.Copy(io.Discard, get(h, "GET", "/assets/main-1.js", "Accept-Encoding", "gzip").Body)
	if err != nil || head.ContentLength != sent {
		t.Errorf("HEAD announces %d bytes, and GET sends %d: %v", head.ContentLength, sent, err)
	}
}

// A request with the current ETag gets 304, and each encoding has its own ETag.
func TestNotModified(t *testing.T) {
	h := small(t)
	tag := get(h, "GET", "/", "Accept-Encoding", "br").Header.Get("ETag")
	for _, c := range []struct {
		accept, match string
		status        int
	}{
		{"br", tag, 304}, {"br", `"a", W/` + tag, 304}, {"br", "*", 304}, {"gzip", tag, 200}, {"", tag, 200}, {"br", `"a"`, 200},
	} {
		r := get(h, "GET", "/", "Accept-Encoding", c.accept, "If-None-Match", c.match)
		if got := body(t, r); r.StatusCode != c.status || (got == "") != (c.status == 304) {
			t.Errorf("%+v: %d %q", c, r.StatusCode, got)
		}
	}
}

func TestIncomplete(t *testing.T) {
	for name, files := range map[string]fstest.MapFS{
		"without a page": {"assets/a.js": {}},
		"unknown type":   {"index.html": {}, "program.exe": {}},
	} {
		if _, err := handler(files); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}
}

// TestBuilt checks the committed build: the page and its assets are served, and nothing is inline, which the gateway's
// Content-Security-Policy forbids.
func TestBuilt(t *testing.T) {
	for dir, files := range map[string]embed.FS{"dist": dist, "dashboard/dist": dashboard} {
		t.Run(dir, func(t *testing.T) { testBuilt(t, files, dir) })
	}
}

func testBuilt(t *testing.T, files embed.FS, dir string) {
	h := built(files, dir)
	page := body(t, get(h, "GET", "/"))
	named := 0
	for _, part := range strings.Split(page, `"`) {
		if strings.HasPrefix(part, "/assets/") {
			if named++; get(h, "GET", part).StatusCode != 200 {
				t.Errorf("the page names %s, which is not there", part)
			}
		}
	}
	if named == 0 || strings.Contains(page, "<script>") || strings.Contains(page, "<style") || strings.Contains(page, "style=") {
		t.Errorf("the page names %d assets: %s", named, page)
	}
}

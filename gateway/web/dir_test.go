package web

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

func TestDir(t *testing.T) {
	top := t.TempDir()
	dir := filepath.Join(top, "site")
	if _, err := Dir(top); err == nil || !strings.Contains(err.Error(), "index.html") {
		t.Errorf("a directory without index.html: %v", err)
	}
	files := fstest.MapFS{}
	for _, name := range []string{"outside.txt", "site/index.html", "site/app.js", "site/help/index.html", "site/img/a.svg", "site/.env", "site/.git/config", "site/.well-known/a.txt", "site/.well-known/.b"} {
		files[name] = &fstest.MapFile{Data: []byte(name)}
	}
	if err := os.CopyFS(top, files); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink("../outside.txt", filepath.Join(dir, "link.txt")); err != nil {
		t.Fatal(err)
	}
	h, err := Dir(dir)
	if err != nil {
		t.Fatal(err)
	}
	get := func(path, etag string) *httptest.ResponseRecorder {
		w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, path, nil)
		r.Header.Set("If-None-Match", etag)
		h.ServeHTTP(w, r)
		return w
	}
	for path, want := range map[string]string{
		"/": "site/index.html", "/room/123": "site/index.html", "/img/": "site/index.html", "/app.js": "site/app.js",
		"/help/": "site/help/index.html", "/.well-known/a.txt": "site/.well-known/a.txt",
		"/missing.js": "", "/.env": "", "/.git/config": "", "/.well-known/.b": "", "/link.txt": "", "/../outside.txt": "",
	} {
		if w := get(path, ""); want == "" && w.Code != http.StatusNotFound || want != "" && w.Body.String() != want {
			t.Errorf("%s: %d %q, want %q", path, w.Code, w.Body, want)
		}
	}
	if got := get("/help?a=1", "").Header().Get("Location"); got != "/help/?a=1" {
		t.Errorf("/help redirects to %q", got)
	}
	etag := get("/app.js", "").Header().Get("ETag")
	if w := get("/app.js", etag); w.Code != http.StatusNotModified {
		t.Errorf("an unchanged file: %d", w.Code)
	}
	if err := os.WriteFile(filepath.Join(dir, "app.js"), []byte("edited"), 0o600); err != nil {
		t.Fatal(err)
	}
	if w := get("/app.js", etag); w.Body.String() != "edited" || !strings.HasPrefix(w.Header().Get("Content-Type"), "text/javascript") {
		t.Errorf("an edited file: %d %q %v", w.Code, w.Body, w.Header())
	}
}

package web

import (
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"
)

// dirPolicy replaces the built-in client's content security policy, which would block inline scripts, WebAssembly and CDNs.
// A page can add a stricter one with a meta element.
const dirPolicy = "base-uri 'self'; frame-ancestors 'none'; object-src 'none'"

// Dir serves the files of a directory in place of the built-in client. It reads them on each request, so edits show on reload.
// A path without a file extension that names no file gets the top index.html. It serves no directory listings, no names that
// start with a dot except .well-known, and no symbolic links that lead out of the directory.
func Dir(dir string) (http.Handler, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	index, _, err := openFile(dir, "index.html")
	if err != nil {
		return nil, fmt.Errorf("%s must be a directory with an index.html: %w", dir, err)
	}
	index.Close()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name := path.Clean("/" + r.URL.Path)
		if strings.Contains(strings.TrimPrefix(name, "/.well-known/"), "/.") || strings.HasPrefix(name, "/.well-known/.") {
			http.NotFound(w, r)
			return
		}
		f, info, err := openFile(dir, "."+name)
		if err != nil {
			f, info, err = openFile(dir, path.Join("."+name, "index.html"))
			if err == nil && !strings.HasSuffix(r.URL.Path, "/") { // relative links in the page need the slash
				f.Close()
				to := *r.URL
				to.Path, to.RawPath = name+"/", ""
				http.Redirect(w, r, to.RequestURI(), http.StatusFound)
				return
			}
		}
		if err != nil && path.Ext(name) == "" {
			f, info, err = openFile(dir, "index.html")
		}
		if err != nil {
			http.NotFound(w, r)
			return
		}
		defer f.Close()
		h := w.Header()
		h.Set("Content-Security-Policy", dirPolicy)
		h.Set("Cache-Control", "no-cache")
		h.Set("ETag", fmt.Sprintf(`"%x-%x"`, info.ModTime().Format(time.RFC3339Nano), info.Size())) // Last-Modified has whole seconds only
		if kind, ok := types[path.Ext(info.Name())]; ok {
			h.Set("Content-Type", kind)
		}
		http.ServeContent(w, r, info.Name(), info.ModTime(), f)
	}), nil
}

// openFile opens a regular file inside dir. It resolves dir each time, because build tools delete and recreate it.
func openFile(dir, name string) (*os.File, fs.FileInfo, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, nil, err
	}
	defer root.Close()
	info, err := root.Stat(name)
	if err != nil {
		return nil, nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, nil, fmt.Errorf("%s is not a regular file", name)
	}
	f, err := root.Open(name)
	return f, info, err
}

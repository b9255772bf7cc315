package playground

import (
	"context"
	"crypto/subtle"
	"embed"
	"io/fs"
	"maps"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"teahouse/gateway/web"
)

// prefix is the path of the playground's own routes. All other paths serve the web client in the seats' iframes, as on a gateway.
const prefix = "/_playground/"

//go:embed page
var page embed.FS

func (p *Playground) handler(ctx context.Context, webDir string) (http.Handler, error) {
	files, err := fs.Sub(page, "page")
	if err != nil {
		return nil, err
	}
	builtIn := web.Handler()
	own := builtIn
	if webDir != "" {
		if own, err = web.Dir(webDir); err != nil {
			return nil, err
		}
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+prefix, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'")
		http.StripPrefix(prefix, http.FileServerFS(files)).ServeHTTP(w, r)
	})
	mux.Handle("GET "+prefix+"overview", p.private(func(w http.ResponseWriter, r *http.Request) { p.session.poll(w, r, webDir != "") }))
	mux.Handle("POST "+prefix+"command", p.private(func(w http.ResponseWriter, r *http.Request) { p.session.execute(ctx, w, r) }))
	mux.Handle("GET "+prefix+"ws", p.private(func(w http.ResponseWriter, r *http.Request) { p.session.socket(ctx, w, r) }))
	mux.Handle("GET "+prefix+"table", framed(builtIn))
	mux.Handle("GET /assets/", framed(builtIn, own)) // built-in names contain a hash, so they hide none of the author's files
	mux.Handle("GET /", framed(own, builtIn))
	return sameOrigin(mux), nil
}

// sameOrigin refuses other host names, which DNS rebinding would give a foreign page, and requests of other origins.
func sameOrigin(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name, _, _ := net.SplitHostPort(r.Host) // any port, for SSH forwarding
		origin := r.Header.Get("Origin")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		w.Header().Set("Cross-Origin-Resource-Policy", "same-origin")
		switch {
		case name != "127.0.0.1" && name != "localhost":
			http.Error(w, "the playground answers only at 127.0.0.1 and localhost", http.StatusForbidden)
		case origin != "" && origin != "http://"+r.Host:
			http.Error(w, "the playground does not answer other origins", http.StatusForbidden)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

// private requires the token. It is never a cookie, because browsers send those to every port of a host.
func (p *Playground) private(next http.HandlerFunc) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		token, given := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
		if !given {
			token = r.URL.Query().Get("token") // a WebSocket cannot set the header
		}
		if subtle.ConstantTimeCompare([]byte(token), []byte(p.token)) != 1 {
			respond(w, http.StatusUnauthorized, outcome{Error: "open the address that local has printed; its token changes with each start"})
			return
		}
		next(w, r)
	})
}

// framed serves a file of the first site that has it, and adds page/seat.js to HTML pages.
func framed(sites ...http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.Header.Get("Accept"), "text/html") { // injecting the script needs the whole page, uncompressed
			for _, header := range []string{"Accept-Encoding", "Range", "If-None-Match", "If-Modified-Since"} {
				r.Header.Del(header)
			}
		}
		for _, site := range sites {
			out := &frameWriter{ResponseWriter: w, header: w.Header().Clone()}
			if site.ServeHTTP(out, r); out.code == 0 {
				out.WriteHeader(http.StatusOK)
			}
			if out.code != http.StatusNotFound {
				return
			}
		}
		http.NotFound(w, r)
	})
}

var doctype = regexp.MustCompile(`(?i)<!doctype[^>]*>`)

// frameWriter passes on a site's response unless that is a 404.
type frameWriter struct {
	http.ResponseWriter
	header http.Header
	code   int
	inject bool // the script has yet to be written
}

func (w *frameWriter) Header() http.Header { return w.header }

func (w *frameWriter) WriteHeader(code int) {
	w.code = code
	if code == http.StatusNotFound {
		return
	}
	w.inject = code == http.StatusOK && strings.HasPrefix(w.header.Get("Content-Type"), "text/html") && w.header.Get("Content-Encoding") == ""
	if w.inject {
		w.header.Del("Content-Length")
	}
	w.header.Set("Content-Security-Policy", "frame-ancestors 'self'")
	maps.Copy(w.ResponseWriter.Header(), w.header)
	w.ResponseWriter.WriteHeader(code)
}

func (w *frameWriter) Write(b []byte) (int, error) {
	if w.code == 0 {
		w.WriteHeader(http.StatusOK)
	}
	if w.code == http.StatusNotFound {
		return len(b), nil
	}
	if !w.inject {
		return w.ResponseWriter.Write(b)
	}
	w.inject = false
	at := 0
	if found := doctype.FindIndex(b); found != nil { // anything before it would select quirks mode
		at = found[1]
	}
	_, err := w.ResponseWriter.Write(slices.Concat(b[:at], []byte(`<script src="`+prefix+`seat.js"></script>`), b[at:]))
	return len(b), err
}

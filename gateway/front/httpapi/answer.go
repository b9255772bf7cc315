package httpapi

import (
	"crypto/rand"
	_ "embed"
	"encoding/json"
	"io"
	"maps"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/front/cors"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// description is the API's OpenAPI 3.1 document, which deploy/protocol generates.
//
//go:embed openapi.json
var description []byte

// ask is one HTTP request with its response.
type ask struct {
	w    http.ResponseWriter
	r    *http.Request
	from *client
	id   string

	// The client's address and scheme, from the connection or as a trusted proxy reports them.
	addr  net.Addr
	https bool
	host  string // the Host that the client sent to the proxy; empty = not reported

	preflight bool // the request is the CORS preflight of an allowed origin
	broken    bool // the response was cut short, and must not look complete
}

// route holds the handlers of one path by HTTP method. HEAD uses the handler of GET.
type route map[string]func(*ask)

const prefix, socketPath = "/api/", "/ws"

// anyClip is the route of all individual clips.
const anyClip = game.ClipsPath + "ID"

// newRoutes returns all routes except those of the web client.
func (s *Server) newRoutes() map[string]route {
	all := map[string]route{
		"/livez":               {"GET": func(a *ask) { a.text(http.StatusOK, "live\n") }},
		"/readyz":              {"GET": s.ready},
		"/version":             {"GET": s.version},
		socketPath:             {"GET": s.socket},
		game.ClipsPath:         {"GET": s.clip, "POST": s.clip},
		anyClip:                {"GET": s.clip, "DELETE": s.clip},
		"/api/v1/openapi.json": {"GET": func(a *ask) { a.json(http.StatusOK, description) }},
	}
	for _, m := range wire.NewMethods().All() {
		if m.HTTP == (wire.Route{}) {
			continue
		}
		if all[m.HTTP.Path] == nil {
			all[m.HTTP.Path] = route{}
		}
		all[m.HTTP.Path][m.HTTP.Verb] = s.method(m)
	}
	return all
}

// answer handles one request. This is where untrusted bytes become calls.
func (s *Server) answer(w http.ResponseWriter, r *http.Request) {
	a := &ask{w: &counted{ResponseWriter: w, answers: &s.stats}, r: r, from: r.Context().Value(clientKey{}).(*client), id: rand.Text()}
	a.addr, a.https = a.from.RemoteAddr(), a.from.secure
	a.from.answering.Store(true)
	a.from.header.Store(0)
	defer a.from.answering.Store(false)
	s.stats.requests.Add(1)
	check, _ := requestedCheck(r)
	a.from.noteRequest(check.Path)
	a.secure()
	a.preflight = s.cfg.Origins.Allow(w.Header(), r) && r.Method == http.MethodOptions
	if r.ContentLength != 0 {
		// Without a deadline, a client that announces a body and never sends it would hold the connection forever.
		http.NewResponseController(w).SetReadDeadline(time.Now().Add(patience))
	}
	if len(r.TransferEncoding) > 0 {
		// A proxy may disagree about where a chunked body ends, so whatever follows it must not be read as a request.
		w.Header().Set("Connection", "close")
	}
	if s.cfg.Drained != nil && s.cfg.Drained() {
		w.Header().Set("Connection", "close")
	}
	err := panics.Try(func() error {
		if check.ForBalancers() && a.answerCheck() {
			return nil
		}
		if proxy, trusted := a.from.from.Proxy(); trusted {
			s.relayed(a, proxy)
			return nil
		}
		s.noteUntrustedProxy(a)
		s.serve(a)
		return nil
	})
	if err != nil {
		s.cfg.Logger.Error("a request failed", "request", a.id, "err", err)
		a.refuse(wirepb.Code_INTERNAL, "")
	}
	if a.broken {
		a.from.outcome.abort()
		panic(http.ErrAbortHandler)
	}
}

func (s *Server) serve(a *ask) {
	r := a.r
	reads := r.Method == http.MethodGet || r.Method == http.MethodHead
	switch {
	case !a.from.from.Request():
		a.from.record.End(access.Cause{Reason: access.RateLimited, Detail: "too many requests from this address"})
		a.turnAway(wirepb.Code_TOO_OFTEN, "too many requests from this address: wait a moment")
		return
	case strings.HasPrefix(r.URL.Path, forObjects) || signed(r):
		s.object(a)
		return
	case reads && hasBody(r):
		a.last()
		a.problem(http.StatusBadRequest, "a "+r.Method+" has no body")
		return
	case !reads && r.Method != http.MethodOptions && s.crossOrigin(a, r.Header):
		s.rejectOrigin(a, r.Header.Get("Origin"))
		return
	}
	verbs, known := s.routes[r.URL.Path]
	if !known && strings.HasPrefix(r.URL.Path, game.ClipsPath) {
		verbs, known = s.routes[anyClip]
	}
	if _, ok := appMethod(r.URL.Path); ok {
		verbs, known = s.routes[anyApp]
	}
	switch {
	case known:
		verb := r.Method
		if verb == http.MethodHead {
			verb = http.MethodGet
		}
		if h := verbs[verb]; h != nil {
			h(a)
			return
		}
		if a.preflight {
			a.permit(strings.Join(slices.Sorted(maps.Keys(verbs)), ", "))
			return
		}
		if h := (http.Header{"Origin": r.Header.Values("Origin")}); verb == http.MethodOptions && s.crossOrigin(a, h) {
			s.rejectOrigin(a, r.Header.Get("Origin")) // a preflight: the browser will not send the request itself
			return
		}
		a.allow(verbs)
	case a.preflight: // so that the page can read why its request fails
		a.permit(cors.AnyMethod)
	case strings.HasPrefix(r.URL.Path, prefix):
		a.refuse(wirepb.Code_UNKNOWN_METHOD, "no such route: "+r.URL.Path)
	case s.cfg.Page == nil:
		a.problem(http.StatusNotFound, "this gateway does not serve the web client")
	case !reads:
		a.allow(route{http.MethodGet: nil})
	default:
		s.cfg.Page.ServeHTTP(a.w, r)
	}
}

// permit answers a preflight.
func (a *ask) permit(methods string) {
	cors.Preflight(a.w.Header(), methods)
	a.w.WriteHeader(http.StatusNoContent)
}

// turnAway refuses a request for a limit, and closes the connection: reconnecting costs the client more than it costs the gateway.
// A page cannot read the response to a preflight, so that succeeds, and the request itself is refused next.
func (a *ask) turnAway(code wirepb.Code, detail string) {
	a.last()
	if a.preflight {
		a.permit(cors.AnyMethod)
		return
	}
	a.w.Header().Set("Retry-After", "1")
	a.refuse(code, detail)
}

// hasBody reports whether a request has a body that is not empty. It may consume the first byte.
func hasBody(r *http.Request) bool {
	if r.ContentLength >= 0 {
		return r.ContentLength > 0
	}
	_, err := io.ReadFull(r.Body, make([]byte, 1))
	return err != io.EOF
}

// secure sets the security headers of every response. Scripts and styles may come only from files, and connect only to this host.
func (a *ask) secure() {
	h := a.w.Header()
	h.Set("X-Request-Id", a.id)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Cross-Origin-Opener-Policy", "same-origin")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	connect := "'self'"
	if host := a.r.Host; plainHost(host) { // for browsers in which 'self' excludes WebSockets
		connect += " ws://" + host + " wss://" + host
	}
	h.Set("Content-Security-Policy", "default-src 'self'; connect-src "+connect+"; base-uri 'none'; form-action 'self'; frame-ancestors 'none'; object-src 'none'")
}

// plainHost reports whether a host is safe inside a Content-Security-Policy. net/http accepts characters that would end a directive.
func plainHost(host string) bool {
	return host != "" && !strings.ContainsFunc(host, func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune(".-:[]", r))
	})
}

func (s *Server) ready(a *ask) {
	if len(s.cfg.Missing()) > 0 { // only the status endpoint shows the reasons
		a.text(http.StatusServiceUnavailable, "not ready\n")
		return
	}
	a.text(http.StatusOK, "ready\n")
}

func (s *Server) version(a *ask) {
	body, err := json.Marshal(struct {
		Build    string `json:"build"`
		Protocol int    `json:"protocol"`
		Oldest   int    `json:"oldest_protocol"`
	}{s.cfg.Version, wire.Version, wire.MinVersion})
	if err != nil {
		panic(err) // cannot happen: a string and numbers always encode
	}
	a.json(http.StatusOK, body)
}

func (a *ask) text(status int, text string) {
	a.write(status, "text/plain; charset=utf-8", []byte(text))
}
func (a *ask) json(status int, body []byte) { a.write(status, "application/json", body) }

func (a *ask) write(status int, kind string, body []byte) {
	a.w.Header().Set("Content-Type", kind)
	a.w.Header().Set("Cache-Control", "no-store")
	limit, release := a.timeToSend(len(body))
	defer release()
	http.NewResponseController(a.w).SetWriteDeadline(time.Now().Add(limit))
	a.w.WriteHeader(status)
	a.w.Write(body)
}

// last closes the connection after this response. net/http first drains the request body, so last limits the time for that.
func (a *ask) last() {
	a.w.Header().Set("Connection", "close")
	http.NewResponseController(a.w).SetReadDeadline(time.Now().Add(grace))
}

func (a *ask) allow(verbs route) {
	var all []string
	for verb := range verbs {
		all = append(all, verb)
	}
	if slices.Contains(all, http.MethodGet) {
		all = append(all, http.MethodHead)
	}
	slices.Sort(all)
	a.w.Header().Set("Allow", strings.Join(all, ", "))
	a.problem(http.StatusMethodNotAllowed, "method not allowed: use "+strings.Join(all, " or "))
}

// counted is a ResponseWriter that counts responses by status.
type counted struct {
	http.ResponseWriter
	answers *counters
	said    bool
}

func (c *counted) WriteHeader(status int) {
	if !c.said && status != http.StatusEarlyHints {
		c.said = true
		c.answers.answers[min(max(status, 0), len(c.answers.answers)-1)].Add(1)
	}
	c.ResponseWriter.WriteHeader(status)
}

func (c *counted) Write(p []byte) (int, error) {
	if !c.said {
		c.WriteHeader(http.StatusOK)
	}
	return c.ResponseWriter.Write(p)
}

// ReadFrom lets io.Copy use the underlying writer's ReadFrom instead of allocating a buffer.
func (c *counted) ReadFrom(r io.Reader) (int64, error) {
	if !c.said {
		c.WriteHeader(http.StatusOK)
	}
	return io.Copy(c.ResponseWriter, r)
}

func (c *counted) Unwrap() http.ResponseWriter { return c.ResponseWriter }

package httpapi

import (
	"maps"
	"net/http"
	"slices"
	"strings"
)

// invite reports whether the request comes from one of Config.Origins, and if so adds the CORS headers.
func (s *Server) invite(a *ask) bool {
	if len(s.cfg.Origins) == 0 {
		return false
	}
	h, origin := a.w.Header(), a.r.Header.Get("Origin")
	h.Add("Vary", "Origin")
	if !slices.Contains(s.cfg.Origins, origin) {
		return false
	}
	h.Set("Access-Control-Allow-Origin", origin)
	h.Set("Access-Control-Allow-Credentials", "true")
	h.Set("Access-Control-Expose-Headers", "Retry-After, X-Request-Id, "+headerLive)
	return true
}

// preflight answers the CORS preflight that a browser sends before a request with JSON or a token.
func (a *ask) preflight(verbs route) {
	h := a.w.Header()
	h.Set("Access-Control-Allow-Methods", strings.Join(slices.Sorted(maps.Keys(verbs)), ", "))
	h.Set("Access-Control-Allow-Headers", "Authorization, Content-Type, Idempotency-Key")
	h.Set("Access-Control-Max-Age", "600")
	a.w.WriteHeader(http.StatusNoContent)
}

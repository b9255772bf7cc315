package httpapi

import (
	"fmt"
	"net/http"
)

// crossOrigin reports whether the headers show a page that is neither this gateway's own nor one of Config.Origins. The gateway's
// own host is the Host header, or the host that a trusted proxy reports.
func (s *Server) crossOrigin(a *ask, h http.Header) bool {
	rejects := func(host string) bool {
		return s.foreign.Check(&http.Request{Method: http.MethodPost, Host: host, URL: a.r.URL, Header: h}) != nil
	}
	return rejects(a.r.Host) && (a.host == "" || rejects(a.host))
}

// rejectOrigin refuses a cross-origin request. The response and a log warning say which setting would allow it.
func (s *Server) rejectOrigin(a *ask, origin string) {
	s.stats.foreign.Add(1)
	origin, host := fmt.Sprintf("%.100s", origin), fmt.Sprintf("%.100s", a.r.Host)
	if origin == "" || origin == "null" { // no setting can allow these
		a.problem(http.StatusForbidden, "cross-origin request rejected: the page does not state its origin")
		return
	}
	if s.warned.origin.due(s.cfg.Now()) {
		s.cfg.Logger.Warn("rejected a request from another origin; if the page is yours, make the proxy pass the Host header with its port, or add --origin",
			"origin", origin, "host", host)
	}
	a.problem(http.StatusForbidden, fmt.Sprintf("origin %q is not allowed on host %q. If the page belongs to this site, the operator must make the proxy "+
		"pass the Host header with its port (nginx: proxy_set_header Host $http_host), or add the origin to the gateway's --origin setting.", origin, host))
}

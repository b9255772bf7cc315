package attack

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// HTTP attacks count a server's 200 responses as Answered, and its 403 responses as Refused.
func TestAttacksOverHTTP(t *testing.T) {
	t.Parallel()
	for _, status := range []int{http.StatusOK, http.StatusForbidden} {
		server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.WriteHeader(status)
			io.WriteString(w, "{}")
		}))
		server.Config.MaxHeaderBytes = 1 << 20
		server.Start()
		for _, a := range append(HTTP(), Admin()...) {
			if strings.HasPrefix(a.Name, "slow-") || a.Name == "silent" || a.Name == "long-bodies" { // these may never complete a request
				continue
			}
			seen, err := a.Run(t.Context(), Target{Addr: server.Listener.Addr().String(), Size: 3, Enough: enough(t, func(s Seen) bool {
				return s.Answered+s.Refused["403 Forbidden"] >= 20
			})})
			if err != nil || (seen.Answered > 0) != (status == http.StatusOK) || (seen.Refused["403 Forbidden"] > 0) == (status == http.StatusOK) {
				t.Errorf("%s, answered %d: %+v, %v", a.Name, status, seen, err)
			}
		}
		server.Close()
	}
}

package httpapi

import (
	"net/http"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func TestPagesElsewhere(t *testing.T) {
	w := newWorld(t, func(c *Config) { c.Origins = []string{"https://play.example"} })
	for origin, invited := range map[string]bool{"https://play.example": true, "http://play.example": false, "https://play.example.evil": false, "null": false} {
		before := w.ask("OPTIONS", "/api/v1/auth/guest", "", "Origin", origin)
		read := w.ask("GET", "/api/v1/queues", "", "Origin", origin)
		if (before.status == http.StatusNoContent && before.header.Get("Access-Control-Allow-Methods") == "POST") != invited {
			t.Errorf("%s asks whether it may post: %d, %v", origin, before.status, before.header)
		}
		if allowed := read.header.Get("Access-Control-Allow-Origin"); invited && allowed != origin || !invited && allowed != "" {
			t.Errorf("%s reads: %v", origin, read.header)
		}
		if exposed := read.header.Get("Access-Control-Expose-Headers"); invited && exposed != "Retry-After, X-Request-Id, Teahouse-Live" {
			t.Errorf("%s may read the headers %q", origin, exposed)
		}
	}
}

func TestBusySaysWhenToComeBack(t *testing.T) {
	w := newWorld(t, nil)
	w.nodes.answer(&linkpb.Response{Code: wirepb.Code_BUSY})
	if r := w.ask("GET", "/api/v1/queues", ""); r.problem(t).Code != "BUSY" || r.header.Get("Retry-After") != "1" {
		t.Errorf("%d, %v", r.status, r.header)
	}
}

func TestLoginThatAdmissionRejectsIsBusy(t *testing.T) {
	w := newWorld(t, nil)
	w.nodes.answer(&linkpb.Response{Code: wirepb.Code_SERVER_FULL})
	if r := w.ask("POST", "/api/v1/auth/guest", "{}"); r.problem(t).Code != "BUSY" || r.header.Get("Retry-After") != "1" {
		t.Errorf("%s, %v", r.problem(t).Code, r.header)
	}
}

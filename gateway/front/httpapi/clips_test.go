package httpapi

import (
	"io"
	"strings"
	"testing"

	"teahouse/pkg/cluster/httpcall"
	"teahouse/pkg/cluster/passage"
)

// The gateway forwards clip requests with the authenticated player's id, whatever the client claims, and rejects unauthorized ones.
func TestClips(t *testing.T) {
	s := &store{status: 200, body: strings.NewReader(evil), length: int64(len(evil))}
	w := newWorld(t, func(cfg *Config) { cfg.Objects = s })
	guest := w.login()
	for what, c := range map[string]struct {
		got  said
		want int
	}{
		"a stranger":         {w.ask("GET", "/clips/8-A", "", passage.Asker, "8"), 401},
		"a guest's upload":   {w.ask("POST", "/clips/", "film", "Cookie", guest), 409},
		"a name of his own":  {w.ask("PUT", "/clips/7-A", "film", "Cookie", guest), 405},
		"a token that reads": {w.ask("DELETE", "/clips/7-A", "", "Authorization", "Bearer "+w.access()), 401},
		"a page elsewhere":   {w.ask("DELETE", "/clips/7-A", "", "Cookie", guest, "Origin", "https://evil.example"), 403},
	} {
		if c.got.status != c.want || len(s.asked) != 0 {
			t.Errorf("%s: %d %s, want %d; %d requests are passed on", what, c.got.status, c.got.body, c.want, len(s.asked))
		}
	}
	got := w.ask("GET", "/clips/8-A", "", "Cookie", guest, "Range", "bytes=5-", passage.Asker, "8", "Connection", passage.Asker)
	if got.body != evil || !strings.Contains(got.header.Get("Content-Security-Policy"), "sandbox") {
		t.Fatalf("%+v", got)
	}
	if h := s.asked[0].Header; h.Get(passage.Asker) != "7" || h.Get("Range") != "bytes=5-" || h.Get("Cookie") != "" {
		t.Errorf("nodes are told %v", h)
	}
	for code, err := range map[string]error{"UNAVAILABLE": io.EOF, "OUTCOME_UNKNOWN": httpcall.Lost(io.EOF)} {
		s.fails = err
		if got := w.ask("DELETE", "/clips/7-A", "", "Cookie", guest); !strings.Contains(got.body, code) {
			t.Errorf("after %v: %+v", err, got)
		}
	}
}

package cors

import (
	"net/http"
	"slices"
	"strings"
	"testing"
)

func TestSettingsMatchWhatBrowsersSend(t *testing.T) {
	for setting, want := range map[string]string{
		"https://play.example":          "https://play.example",
		" HTTPS://Play.Example:443/ ":   "https://play.example",
		"http://play.example:080":       "http://play.example",
		"http://play.example:443":       "http://play.example:443",
		"https://play.example:80":       "https://play.example:80",
		"https://play.example:":         "https://play.example",
		"https://茶馆.example":            "https://xn--cl1ay07b.example",
		"http://my_host:5173":           "http://my_host:5173",
		"https://r3---sn.example":       "https://r3---sn.example",
		"http://127.0.0.1:5173":         "http://127.0.0.1:5173",
		"http://[0:0:0:0:0:0:0:1]:5173": "http://[::1]:5173",
		"capacitor://localhost":         "capacitor://localhost",
	} {
		if got, err := Parse([]string{setting}); err != nil || !slices.Equal(got, Origins{want}) {
			t.Errorf("%q: %q, %v; want %q", setting, got, err, want)
		}
	}
}

func TestSettingsThatCannotMatchAreRefused(t *testing.T) {
	for want, settings := range map[string][]string{
		"wildcards":  {"*", "https://*.example", "http://localhost:*"},
		"look like":  {"", "null", "play.example", "localhost:5173", "//play.example", "https://a.example/game", "https://a.example?x", "https://a.example#x", "https://u@a.example", "https://a.example,https://b.example"},
		"of the pag": {"wss://play.example", "ws://play.example"},
		"65535":      {"http://play.example:65536"},
		"one origin": {"https://a.example,b.example"},
	} {
		for _, setting := range settings {
			if _, err := Parse([]string{setting}); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%q: %v, want %q", setting, err, want)
			}
		}
	}
}

func TestRefusalWithoutOriginsReadsNothing(t *testing.T) {
	const text = "GET / HTTP/1.0\r\n\r\n"
	request := strings.NewReader(text)
	if got := Origins(nil).Adapt(request, []byte("refusal")); string(got) != "refusal" || request.Len() != len(text) {
		t.Errorf("%q, with %d bytes unread", got, request.Len())
	}
}

func TestResponsesDoNotVaryWithoutOrigins(t *testing.T) {
	h := make(http.Header)
	if Origins(nil).Allow(h, new(http.Request)) || len(h) > 0 {
		t.Error(h)
	}
}

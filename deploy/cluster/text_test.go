package cluster

import (
	"strings"
	"testing"

	"teahouse/pkg/base/invocation"
)

func TestNoticesHaveRunnableCommands(t *testing.T) {
	var out strings.Builder
	s := &Supervisor{cfg: Config{State: "own.json", Output: &out}}
	s.notice("An admin can raise it:\n  admin level raise")
	if want := "An admin can raise it:\n  " + invocation.Local() + " --state own.json admin level raise\n"; out.String() != want {
		t.Errorf("got %q, want %q", &out, want)
	}
}

func TestPlayURL(t *testing.T) {
	for address, want := range map[string]string{
		"127.0.0.1:7700": "http://127.0.0.1:7700",
		"[::1]:80":       "http://[::1]:80",
		"tea.example:1":  "http://tea.example:1",
		"0.0.0.0:7700":   "http://localhost:7700",
		"[::]:7700":      "http://localhost:7700",
		":7700":          "http://localhost:7700",
	} {
		if got := playURL(address); got != want {
			t.Errorf("playURL(%q) = %s, want %s", address, got, want)
		}
	}
}

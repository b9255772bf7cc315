package cluster

import (
	"net"
	"os"
	"path/filepath"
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

// A hint without --state would start or stop the default cluster instead.
func TestHintsNameTheStateFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "my state.json")
	flag := " --state " + invocation.Quote(file)
	if _, err := ReadState(file); err == nil || !strings.HasSuffix(err.Error(), invocation.Local()+flag) {
		t.Errorf("without a cluster: %v", err)
	}
	control, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer control.Close()
	if err := (State{Supervisor: os.Getpid(), Control: control.Addr().String()}).write(file); err != nil {
		t.Fatal(err)
	}
	if _, err := New(Config{Executable: "unused", State: file}); err == nil || !strings.HasSuffix(err.Error(), " stop"+flag) {
		t.Errorf("beside a running cluster: %v", err)
	}
}

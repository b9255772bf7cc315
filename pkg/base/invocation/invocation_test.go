package invocation

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestCommand(t *testing.T) {
	const local, bench = "teahouse/deploy/local", "teahouse/bench"
	work, cache := "/tmp/go-build123/b001/exe/bench", "/cache/ab/"+strings.Repeat("ab", 32)+"-d/bench"
	for _, c := range []struct {
		name, typed, executable, main string
		files                         []string
		want                          string
	}{
		{"go run", work, work, bench, []string{"deploy/local/main.go"}, "go run ./deploy/local"},
		{"go run, cached", cache, cache, bench, []string{"deploy/local/main.go"}, "go run ./deploy/local"},
		{"go run in another module", work, work, bench, nil, "go run teahouse/deploy/local"},
		{"itself, renamed", "./cluster", "/opt/cluster", local, nil, "./cluster"},
		{"itself, built in a checkout", "bin/local", "/src/bin/local", local, []string{"deploy/local/main.go"}, "bin/local"},
		{"a path that needs quotes", "/Ann's files/local", "/Ann's files/local", local, nil, `'/Ann'\''s files/local'`},
		{"release in PATH", "teahouse-bench", "/opt/teahouse-bench", bench, []string{"/opt/teahouse-local"}, "teahouse-local"},
		{"unpacked release", "./teahouse-bench", "/opt/teahouse-bench", bench, []string{"/opt/teahouse-local", "./teahouse-local"}, "./teahouse-local"},
		{"linked release", "./link", "/opt/teahouse-bench", bench, []string{"/opt/teahouse-local"}, "/opt/teahouse-local"},
		{"go install", "bench", "/go/bin/bench", bench, []string{"/go/bin/local"}, "/go/bin/local"},
		{"installed alone", "./bench", "/opt/bench", bench, nil, "teahouse-local"},
	} {
		s := start{c.typed, c.executable, c.main, "", func(path string) bool { return slices.Contains(c.files, path) }}
		if got := s.command("deploy/local"); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// The same binary suggests "go run" only while it is in the go command's directory.
func TestInstalledBinary(t *testing.T) {
	if os.Getenv("INVOCATION_PRINT") != "" {
		os.Stdout.WriteString(Local() + "\n" + Bench() + "\n")
		return
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	binary, err := os.ReadFile(self)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	for path, want := range map[string]string{
		"release/teahouse-bench":   "teahouse-local\n./teahouse-bench\n",
		"go-build1/b001/exe/bench": "go run teahouse/deploy/local\ngo run teahouse/bench\n",
	} {
		path = filepath.Join(dir, path)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, binary, 0o700); err != nil {
			t.Fatal(err)
		}
		cmd := exec.CommandContext(t.Context(), "./"+filepath.Base(path), "-test.run=^TestInstalledBinary$")
		cmd.Dir, cmd.Env = filepath.Dir(path), append(os.Environ(), "PWD=", "INVOCATION_PRINT=1")
		if out, err := cmd.Output(); err != nil || !strings.HasPrefix(string(out), want) {
			t.Errorf("%s suggests %q (%v), want %q", path, out, err, want)
		}
	}
}

func TestGoRunInAnotherDirectory(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	if s := current(); s.changedTo != "" {
		t.Errorf("in the shell's directory: %q", s.changedTo)
	}
	t.Setenv("PWD", "/")
	s := current()
	s.executable = "/tmp/go-build1/b001/exe/local"
	if got := s.command("bench"); got != "go -C "+Quote(s.changedTo)+" run teahouse/bench" {
		t.Error(got)
	}
}

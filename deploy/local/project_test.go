package main

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"teahouse/deploy/local/internal/starter"
	"teahouse/pkg/process"
)

func TestFlagsOverrideTheProject(t *testing.T) {
	dir := t.TempDir()
	if _, err := starter.Create(starter.Config{Dir: dir, Language: "python"}); err != nil {
		t.Fatal(err)
	}
	root := command(new(process.Process))
	if err := root.ParseFlags([]string{"--web", "", "--game", "node other.js"}); err != nil {
		t.Fatal(err)
	}
	if err := useProject(root, dir); err != nil {
		t.Fatal(err)
	}
	games, _ := root.Flags().GetStringArray("game")
	if want := []string{"node other.js", "python3 " + filepath.Join(dir, "main.py")}; !slices.Equal(games, want) {
		t.Errorf("the games are %q, want %q", games, want)
	}
	if web := root.Flag("web").Value.String(); web != "" {
		t.Errorf("the page is %q, want the built-in one", web)
	}
	if _, err := os.Stat(root.Flag("queues").Value.String()); err != nil {
		t.Errorf("the queues: %v", err)
	}
}

func TestProjectTestChecksTheQueues(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
	dir := t.TempDir()
	if _, err := starter.Create(starter.Config{Dir: dir, Language: "python"}); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	test := func() error {
		out.Reset()
		cmd := withProjectFlag(testCommand())
		cmd.SetArgs([]string{"--project", dir, "--hands", "4"})
		cmd.SetOut(&out)
		cmd.SetErr(io.Discard)
		return cmd.ExecuteContext(t.Context())
	}
	if err := test(); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "queues.json")
	queues, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(strings.Replace(string(queues), `"name"`, `"bot_after": "5s", "name"`, 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := test(); err == nil || !strings.Contains(err.Error(), "bot_after") || strings.Contains(out.String(), ": ok") {
		t.Errorf("with a misspelt key: %v, after %q", err, &out)
	}
}

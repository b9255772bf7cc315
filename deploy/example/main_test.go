package main

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// The module is built outside the checkout, as yours would be. A cluster runs it, and the terminal client plays a round with two bots.
func TestRound(t *testing.T) {
	top, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	run := func(name string, args ...string) string {
		t.Helper()
		cmd := exec.Command(name, args...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
		}
		return string(out)
	}
	for _, name := range []string{"go.mod", "go.sum", "main.go", "queues.json", "dice", "four", "poker", "quiz", "play"} { // sources only, not a local cluster's data
		run("cp", "-r", filepath.Join(top, "deploy/example", name), ".")
	}
	run("go", "mod", "edit", "-replace", "teahouse="+top)
	run("go", "build", "-o", "bin/", ".", "./play", "teahouse/deploy/local")

	local := exec.Command("bin/local", "--binary", filepath.Join(dir, "bin/dice"), "--queues", "queues.json", "--data", "data", "--state", "state.json", "--listen", "127.0.0.1:0", "--nodes", "1")
	local.Dir, local.Stderr = dir, os.Stderr
	out, err := local.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := local.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		local.Process.Signal(syscall.SIGTERM)
		local.Wait()
	})
	address := ""
	for lines := bufio.NewScanner(out); address == "" && lines.Scan(); {
		address, _ = strings.CutPrefix(lines.Text(), "Play: http://")
		if !strings.HasPrefix(lines.Text(), "Play: ") {
			address = ""
		}
	}
	if address == "" {
		t.Fatal("the cluster has not begun")
	}

	playQuiz(t, address)

	player := exec.Command("bin/play", "--addr", address)
	player.Dir, player.Stdin = dir, strings.NewReader("lair\n99 9\nliar\n") // a typo, an impossible bid and a call; then a bot takes over
	said, err := player.CombinedOutput()
	if err != nil || !strings.Contains(string(said), "Your dice: [") || !strings.Contains(string(said), "Say two numbers") || !strings.Contains(string(said), "That cannot be said") || !strings.Contains(string(said), "The round is over.") {
		t.Errorf("%v: it says\n%s", err, said)
	}
}

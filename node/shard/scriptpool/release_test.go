package scriptpool

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestChecksumOfARelease(t *testing.T) {
	install := func(extra ...string) Command {
		dir := t.TempDir()
		for _, name := range append(extra, "main.py") {
			name = filepath.Join(dir, name)
			if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, nil, 0o600)); err != nil {
				t.Fatal(err)
			}
		}
		return Command{Args: []string{"python3", filepath.Join(dir, "main.py")}}
	}
	plain := install()
	first := checksumOf(plain)
	for name, counts := range map[string]bool{
		"lib/rules.py": true, "requirements.txt": true, "data/maps/one": true,
		"node.log": false, "old.json/log": false, ".own.json": false, "state.json": false, "data/teahouse.db": false, "data/__pycache__/a.pyc": false,
	} {
		if got := checksumOf(install(name)); got == 0 || (got != first) != counts {
			t.Errorf("with %s: %x, and without: %x", name, got, first)
		}
	}
	if checksumOf(Command{Env: []string{"LEVEL=hard"}, Args: plain.Args}) == first || checksumOf(Command{Args: append(plain.Args, "hard")}) == first {
		t.Error("the command's variables or arguments do not count")
	}
	if err := os.Truncate(plain.Args[1], 1); err != nil || checksumOf(plain) == first {
		t.Errorf("the content does not count: %v", err)
	}
	if err := os.Truncate(plain.Args[1], maxChecksummed+1); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{plain.Args, {"npm", "start"}, {"sh", "-c", "python3 main.py"}} {
		if got := checksumOf(Command{Args: args}); got != 0 {
			t.Errorf("%q has the checksum %x", args, got)
		}
	}
}

func TestHashSeedsOfWorkersAndTwins(t *testing.T) {
	f := running(t, nil)
	if reply, err := f.Call(t.Context(), request("env")); err != nil || reply.Release == 0 || !strings.Contains(string(reply.State), "PYTHONHASHSEED=0 ") {
		t.Errorf("%+v, %v", reply, err)
	}
	wantSeeds := func(seeds ...string) {
		t.Helper()
		replies := f.CallTwins(request("env"))
		if len(replies) != len(seeds) {
			t.Fatalf("%d replies", len(replies))
		}
		for i, seed := range seeds {
			if !strings.Contains(string(replies[i].State), "PYTHONHASHSEED="+seed) {
				t.Errorf("twin %d has %s", i, replies[i].State)
			}
		}
	}
	now, cancel := context.WithCancel(t.Context())
	cancel()
	wantSeeds("1", "2")
	wantSeeds("1", "2")
	f.expireTwins(now)
	wantSeeds("3", "4")
	f.expireTwins(now)
	f.save("a syntax error")
	wantSeeds()
	f.save(described)
	f.Close()
	wantSeeds()
	if len(f.processes) != 0 {
		t.Errorf("%d processes are left", len(f.processes))
	}
}

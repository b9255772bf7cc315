package systest

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/registry"
)

// copied copies a node's data directory, which must not be written to meanwhile.
func (l lossy) copied(name, to string) {
	l.Helper()
	folder := filepath.Join(l.data, to)
	err := os.CopyFS(folder, os.DirFS(filepath.Join(l.data, name)))
	if err == nil { // CopyFS creates files that other users can access, which nodes reject
		err = filepath.WalkDir(folder, func(path string, _ fs.DirEntry, err error) error {
			if err == nil {
				err = os.Chmod(path, 0o700)
			}
			return err
		})
	}
	if err != nil {
		l.Fatal(err)
	}
}

// TestOlderCopy replaces a node's data directory with an older copy. The copy lacks acknowledged writes, so the cluster rejects it, and
// the node rejoins under a new server id. A copy started beside the live node is not admitted.
func TestOlderCopy(t *testing.T) {
	slow(t)
	t.Parallel()
	const name = "node-2"
	state := filepath.Join(t.TempDir(), "state.json")
	l := lossy{T: t, data: t.TempDir()}
	l.Client = start(t, cluster.Config{Nodes: 3, Data: l.data, State: state, Sync: true})
	crowd := startCrowd(t, state)
	old := l.status(name).Server

	l.kill(name)
	l.copied(name, "older")
	l.copied(name, "beside")
	l.start(name)
	l.whole()
	crowd.plays(t)

	second := l.namesake(name, filepath.Join(l.data, "beside"))
	second.says(t, "two processes run on copies of one data folder")
	crowd.plays(t)
	if now := l.status(name).Server; now != old {
		t.Errorf("a copy beside %s made it %s", old, now)
	}
	second.end()
	l.whole()

	l.kill(name)
	l.start(name) // the node's start counter is now higher than the copy's
	l.whole()
	if err := l.Kill(t.Context(), name, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the end of "+name, func() bool { return l.pid(name) == 0 })
	l.move(name, "newest")
	l.move("older", name)
	l.start(name)
	l.replaced(name, old)
	l.whole()
	if !strings.Contains(l.log(name), "older copy") {
		t.Error("the node does not say why it begins anew")
	}
	crowd.plays(t)
	if sum := crowd.audited(t); sum.Disconnects != 0 {
		t.Errorf("%d disconnects", sum.Disconnects)
	}
}

// TestCopyBesidePaused starts a copy of a live node's data directory while the original, a peer and the registry are paused.
// The original keeps its server id and its registry entry, and the copy stays out even after the original has stopped.
func TestCopyBesidePaused(t *testing.T) {
	slow(t)
	t.Parallel()
	const name = "node-2"
	l := lossy{T: t, data: t.TempDir()}
	l.Client = start(t, cluster.Config{Nodes: 3, Data: l.data, State: filepath.Join(t.TempDir(), "state.json")})
	l.whole()
	now, server := l.state(), l.status(name).Server
	process := func(name string) cluster.Process {
		return now.Processes[slices.IndexFunc(now.Processes, func(p cluster.Process) bool { return p.Name == name })]
	}
	signal := func(sig syscall.Signal, names ...string) {
		for _, name := range names {
			if err := syscall.Kill(process(name).PID, sig); err != nil {
				t.Fatal(err)
			}
		}
	}
	signal(syscall.SIGSTOP, name, "node-1", "registry")
	l.copied(name, "copy")
	second := l.namesake(name, filepath.Join(l.data, "copy"))
	second.says(t, "may still be running at its previous address")
	signal(syscall.SIGCONT, "node-1", name, "registry")
	second.says(t, "this one is the copy")
	second.end()

	l.whole()
	if got := l.status(name).Server; got != server {
		t.Errorf("the original changed from %s to %s", server, got)
	}
	awaitRegistry(t, now, process("registry").Addresses["registry"], registry.RoleNode, "the original's entry", func(list []registry.Instance) bool {
		return slices.ContainsFunc(list, func(i registry.Instance) bool { return i.LinkAddr == process(name).Addresses["link"] })
	})

	l.kill(name)
	l.namesake(name, filepath.Join(l.data, "copy")).says(t, "this one is the copy")
	l.start(name)
	l.whole()
}

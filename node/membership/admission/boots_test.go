package admission

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"teahouse/pkg/cluster/peer"
)

func started(server string, boot uint64) peer.Peer { return peer.Peer{Server: server, Boot: boot} }

// TestBoots checks which processes are admitted under a known server id, also after a restart of this node.
func TestBoots(t *testing.T) {
	dir := t.TempDir()
	alive := false
	open := func() *Boots {
		t.Helper()
		b, err := openIn(dir, func(string, uint64) bool { return alive })
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	b := open()
	for _, step := range []struct {
		what  string
		peer  peer.Peer
		alive bool // another process of the same server is running
		want  error
	}{
		{"the first start", started("n-1", 3), false, nil},
		{"another connection of it", started("n-1", 3), false, nil},
		{"a copy that is started beside it", started("n-1", 4), true, peer.ErrRefused},
		{"one that has started as often", started("n-1", 3), true, peer.ErrRefused},
		{"the first one goes on", started("n-1", 3), false, nil},
		{"its next start", started("n-1", 4), false, nil},
		{"an older copy of its folder", started("n-1", 2), false, peer.ErrOutdated},
		{"and one that began as often as before", started("n-1", 3), false, peer.ErrOutdated},
		{"another server", started("n-2", 1), false, nil},
		{"a gateway, which has no data", started("", 0), true, nil},
	} {
		alive = step.alive
		if err := b.Admit(step.peer); !errors.Is(err, step.want) || (err == nil) != (step.want == nil) {
			t.Errorf("%s: %v, want %v", step.what, err, step.want)
		}
		b = open() // the admitted boot counts survive a restart
	}
	if err := b.Outdate("n-2"); err != nil {
		t.Fatal(err)
	}
	for boot := range uint64(4) {
		if err := open().Admit(started("n-2", boot)); !errors.Is(err, peer.ErrOutdated) {
			t.Errorf("start %d of a server that has lost data: %v", boot, err)
		}
	}
}

// At maxServers, new server ids are refused unless former members make room, and known ones are still admitted.
func TestBootsAreBounded(t *testing.T) {
	b, err := openIn(t.TempDir(), func(string, uint64) bool { return false })
	if err != nil {
		t.Fatal(err)
	}
	for i := range maxServers {
		b.newest[fmt.Sprint("n-", i)] = 1
	}
	if err := b.Admit(started("n-new", 1)); !errors.Is(err, peer.ErrRefused) {
		t.Errorf("one more: %v", err)
	}
	if err := b.Admit(started("n-7", 2)); err != nil {
		t.Errorf("one that is known: %v", err)
	}
	b.member = func(server string) bool { return server == "n-7" }
	if err := b.Admit(started("n-new", 1)); err != nil || len(b.newest) != 2 || b.newest["n-7"] != 2 {
		t.Errorf("after the others have left, %d are known: %v", len(b.newest), err)
	}
}

// If a boot count cannot be saved, the peer is neither admitted nor remembered.
func TestBootsAreSynced(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	b, err := openIn(dir, func(string, uint64) bool { return false })
	if err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	if err := b.Admit(started("n-1", 9)); err == nil {
		t.Error("admitted without a word on the disk")
	}
	if len(b.newest) != 0 {
		t.Errorf("remembered: %v", b.newest)
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, bootsFile), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := openIn(dir, nil); err == nil {
		t.Error("a damaged file is taken for an empty one")
	}
}

// A node that was paused has heard from no process lately. It must still refuse a copy, and keep accepting the original.
func TestPausedPeerRefusesCopy(t *testing.T) {
	b, err := openIn(t.TempDir(), func(string, uint64) bool { return false })
	if err != nil {
		t.Fatal(err)
	}
	running, probes := uint64(1), 0
	b.occupied = func(_ string, run uint64) bool { probes++; return run != running }
	for _, step := range []struct {
		what               string
		boot, run, running uint64
		refused            bool
		probes             int
	}{
		{"the original", 3, 1, 1, false, 0},
		{"a copy", 4, 2, 1, true, 1},
		{"a copy from before the last restart", 3, 3, 1, true, 2},
		{"the original again", 3, 1, 1, false, 2},
		{"its restart", 4, 4, 4, false, 3},
		{"another connection of it", 4, 4, 4, false, 3},
	} {
		running = step.running
		err := b.Admit(peer.Peer{Server: "n-1", Boot: step.boot, Run: step.run})
		if (err != nil) != step.refused || errors.Is(err, peer.ErrOutdated) || probes != step.probes {
			t.Errorf("%s: %v after %d probes", step.what, err, probes)
		}
	}
}

// openIn returns the Boots in dir, to which every server is a member.
func openIn(dir string, alive func(string, uint64) bool) (*Boots, error) {
	return OpenBoots(dir, alive, nil, func(string) bool { return true })
}

package raftstore

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
)

// A deleted data directory is fatal: its open files still accept writes, but that data would not survive a restart.
func TestFolderIsGone(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	var why error
	d, err := Open(dir, Config{Sync: true, Fatal: func(err error) { why = err }})
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	if _, err := d.Free(); err != nil || why != nil {
		t.Fatal(err, why)
	}
	if err := os.Rename(dir, dir+"-elsewhere"); err != nil {
		t.Fatal(err)
	}
	if _, err := d.Free(); err == nil || !errors.Is(why, fs.ErrNotExist) {
		t.Errorf("%v, and it ends for %v", err, why)
	}
}

func TestDiskOfAnotherCluster(t *testing.T) {
	dir := t.TempDir()
	open := func(cluster string) (*Disk, error) { return Open(dir, Config{Sync: true, Cluster: cluster}) }
	first, err := open("ours")
	if err != nil {
		t.Fatal(err)
	}
	id, boots := first.ID(), first.Boots()
	if err := first.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := open("theirs"); !errors.Is(err, ErrOtherCluster) {
		t.Errorf("opened for another cluster: %v", err)
	}
	again, err := open("ours")
	if err != nil {
		t.Fatal(err)
	}
	if again.ID() != id || again.Boots() != boots+1 || again.Cluster() != "ours" {
		t.Errorf("disk %s with %d boots of %q, it was %s with %d", again.ID(), again.Boots(), again.Cluster(), id, boots)
	}
	if first.ClosedCleanly() || !again.ClosedCleanly() {
		t.Errorf("closed cleanly: a new disk %v, a reopened one %v", first.ClosedCleanly(), again.ClosedCleanly())
	}
	syncs := again.Counters().Syncs
	if err := again.Probe(); err != nil || again.Counters().Syncs == syncs {
		t.Errorf("a probe does not sync: %v", err)
	}
	if err := again.Forsake("for a test"); err != nil {
		t.Fatal(err)
	}
	if err := again.Close(); err != nil {
		t.Fatal(err)
	}
	last, err := open("ours")
	if err != nil {
		t.Fatal(err)
	}
	defer last.Close()
	if fresh, why := last.Fresh(); last.ID() == id || !fresh || why != "for a test" {
		t.Errorf("a forsaken disk is %s again: %t %q", last.ID(), fresh, why)
	}
}

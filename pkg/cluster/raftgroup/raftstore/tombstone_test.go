package raftstore

import (
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/hashicorp/raft"
)

// TestForgetInterrupted: a crash leaves the whole replica or none of it.
func TestForgetInterrupted(t *testing.T) {
	dir := t.TempDir()
	d := mustOpenDisk(t, dir, Config{Sync: true})
	reopen := func() {
		if err := d.Close(); err != nil {
			t.Fatal(err)
		}
		d = mustOpenDisk(t, dir, Config{Sync: true})
	}
	defer func() { d.Close() }()
	end := buried(t, d)
	reopen()
	if fresh, why := d.Fresh(); fresh || len(d.Groups()) != 0 {
		t.Errorf("a new disk: %v (%s), with %v", fresh, why, d.Groups())
	}
	if found, _, err := d.log(1).Tombstone(); err != nil || found != end {
		t.Errorf("tombstone %+v, want %+v, %v", found, end, err)
	}
	// A replica that is created after the deletion must be kept.
	if _, _, err := d.Replica(1); err != nil {
		t.Fatal(err)
	}
	if reopen(); !slices.Equal(d.Groups(), []GroupID{1}) {
		t.Errorf("groups %v", d.Groups())
	}
}

// buried creates a half-deleted replica, whose log is gone but whose snapshots remain. It returns the tombstone.
func buried(t *testing.T, d *Disk) Tombstone {
	t.Helper()
	replica(t, d, 30)
	end, err := d.end(d.log(1))
	if err != nil || end.index != 30 {
		t.Fatalf("the replica ends at %+v, %v", end, err)
	}
	if err := d.log(1).bury(end); err != nil {
		t.Fatal(err)
	}
	return end
}

// TestStartAfterFailedForget: if the snapshots could not be deleted, a replica that starts does not use them.
func TestStartAfterFailedForget(t *testing.T) {
	d := mustOpenDisk(t, t.TempDir(), Config{})
	defer d.Close()
	end := buried(t, d)
	l, snaps, err := d.Replica(1)
	if err != nil {
		t.Fatal(err)
	}
	if left, err := snaps.List(); err != nil || len(left) > 0 || l.lastIndex() != 0 {
		t.Errorf("it begins with %d snapshots and %d entries, %v", len(left), l.lastIndex(), err)
	}
	if found, _, err := l.Tombstone(); err != nil || found != end {
		t.Errorf("tombstone %+v, want %+v, %v", found, end, err)
	}
}

// Forget frees the log's disk space without waiting for further writes.
func TestForgetFreesSpace(t *testing.T) {
	disk, err := Open(t.TempDir(), Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer disk.Close()
	data := make([]byte, 1<<20)
	rand.NewChaCha8([32]byte{}).Read(data) // incompressible
	for id := GroupID(1); id <= 2; id++ {
		if _, err := disk.snapshots(id); err != nil {
			t.Fatal(err)
		}
		for i := range uint64(16) {
			if err := disk.log(id).StoreLog(&raft.Log{Index: i + 1, Term: 1, Data: data}); err != nil {
				t.Fatal(err)
			}
		}
	}
	tables := func() int64 {
		m := disk.main.db.(pebbleDatabase).Metrics()
		return m.Total().TablesSize
	}
	if err := disk.main.db.(pebbleDatabase).Flush(); err != nil { // entries in memory take no table space
		t.Fatal(err)
	}
	if used := tables(); used < 32<<20 {
		t.Fatalf("two logs of 16 MB use %d MB before Forget", used>>20)
	}
	if err := disk.Forget(1); err != nil {
		t.Fatal(err)
	}
	deadline := time.Now().Add(testTimeout)
	for tables() > 20<<20 {
		if time.Now().After(deadline) {
			t.Fatalf("%d MB are used for 16", tables()>>20)
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// replica makes what a group leaves on a disk: a log, unless last is 0, and a snapshot up to entry 20.
func replica(t *testing.T, d *Disk, last uint64) {
	t.Helper()
	for i := range last {
		if err := d.log(1).StoreLog(entry(i+1, 10)); err != nil {
			t.Fatal(err)
		}
	}
	snaps, err := d.snapshots(1)
	if err != nil {
		t.Fatal(err)
	}
	sink, err := snaps.Create(raft.SnapshotVersionMax, 20, 3, raft.Configuration{}, 1, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := sink.Close(); err != nil {
		t.Fatal(err)
	}
}

// TestForgetOnFailingDisk: wherever the process ends within Forget, the replica is whole or gone.
func TestForgetOnFailingDisk(t *testing.T) {
	whole, gone := 0, 0
	for n, struck := int32(0), true; struck; n++ {
		var armed, fault atomic.Bool
		hits := afterSome(n, opOn("*.log", errorfs.OpFileWrite, errorfs.OpFileSync, errorfs.OpFileSyncData))
		var d *Disk
		writing := func() bool {
			p := &d.main.progress
			p.Lock()
			defer p.Unlock()
			return p.writing > 0
		}
		fs := errorfs.Wrap(vfs.Default, errorfs.InjectorFunc(func(op errorfs.Op) error {
			// Inject no fault while the store reclaims space: Pebble would panic here, whereas a real process would already have exited.
			if !armed.Load() || !writing() || !hits(op) {
				return nil
			}
			fault.Store(true)
			return errorfs.ErrInjected
		}))
		dir := t.TempDir()
		d, err := Open(dir, Config{Sync: true, Fatal: func(error) {}, FS: fs})
		if err != nil {
			t.Fatal(err)
		}
		replica(t, d, 30)
		armed.Store(true)
		err = d.Forget(1)
		struck = fault.Load()
		armed.Store(false)
		if err != nil && !struck {
			t.Fatal(err)
		}
		_ = d.Close() // it fails if the disk did

		d = mustOpenDisk(t, dir, Config{Sync: true})
		if fresh, why := d.Fresh(); fresh {
			t.Errorf("fault %d: a new disk: %s", n, why)
		}
		stone, found, err := d.log(1).Tombstone()
		if err != nil {
			t.Error(err)
		}
		switch ids, last := d.Groups(), d.log(1).lastIndex(); {
		case len(ids) == 1 && last == 30 && !found:
			whole++
			snaps, err := d.snapshots(1)
			if err != nil {
				t.Fatal(err)
			}
			if index, err := snaps.newestReadable(); index != 20 || err != nil {
				t.Errorf("fault %d: a snapshot up to %d, %v", n, index, err)
			}
		case len(ids) == 0 && last == 0 && stone == (Tombstone{term: entry(30, 0).Term, index: 30}):
			gone++
		default:
			t.Errorf("fault %d: groups %v, the log ends at %d, tombstone %+v", n, ids, last, stone)
		}
		if err := d.Close(); err != nil {
			t.Error(err)
		}
	}
	if whole == 0 || gone < 2 {
		t.Errorf("%d times whole, %d times gone", whole, gone)
	}
}

// The tombstone of a replica that has a snapshot and no entries records where the snapshot ends. Disk.Used stays true after
// the last replica is deleted.
func TestForgetOnlySnapshot(t *testing.T) {
	d := mustOpenDisk(t, t.TempDir(), Config{})
	defer d.Close()
	if d.Used() {
		t.Error("a new disk is used")
	}
	replica(t, d, 0)
	if err := d.Forget(1); err != nil {
		t.Fatal(err)
	}
	if stone, _, err := d.log(1).Tombstone(); err != nil || stone != (Tombstone{term: 3, index: 20}) {
		t.Errorf("tombstone %+v, %v", stone, err)
	}
	if len(d.Groups()) > 0 || !d.Used() {
		t.Errorf("groups %v, used: %v", d.Groups(), d.Used())
	}
}

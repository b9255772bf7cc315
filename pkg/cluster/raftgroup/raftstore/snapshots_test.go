package raftstore

import (
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/hashicorp/raft"
)

// No sync has more than snapshotSyncBytes to flush, however large the snapshot and its writes are.
func TestLargeSnapshotIsSyncedInSteps(t *testing.T) {
	d := mustOpenDisk(t, t.TempDir(), Config{})
	defer d.Close()
	snaps, err := d.snapshots(1)
	if err != nil {
		t.Fatal(err)
	}
	created, err := snaps.Create(raft.SnapshotVersionMax, 20, 3, raft.Configuration{}, 1, nil)
	if err != nil {
		t.Fatal(err)
	}
	sink := created.(*syncingSink)
	counted := &countingSink{SnapshotSink: sink.SnapshotSink}
	var syncedAt []int
	sync := sink.sync
	sink.SnapshotSink = counted
	sink.sync = func() error {
		syncedAt = append(syncedAt, counted.written)
		return sync()
	}
	data := bytes.Repeat([]byte("0123456"), snapshotSyncBytes/2)
	for _, part := range [][]byte{data[:10], data[10 : snapshotSyncBytes+1], data[snapshotSyncBytes+1:]} {
		if n, err := sink.Write(part); n != len(part) || err != nil {
			t.Fatalf("wrote %d of %d bytes: %v", n, len(part), err)
		}
	}
	if want := []int{snapshotSyncBytes, 2 * snapshotSyncBytes, 3 * snapshotSyncBytes}; !slices.Equal(syncedAt, want) {
		t.Errorf("synced after %v bytes, want %v", syncedAt, want)
	}
	if err := sink.Close(); err != nil {
		t.Fatal(err)
	}
	_, r, err := snaps.Open(sink.ID())
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	if got, err := io.ReadAll(r); err != nil || !bytes.Equal(got, data) {
		t.Errorf("read %d bytes that differ from the %d written: %v", len(got), len(data), err)
	}
}

func TestFailedSyncFailsSnapshot(t *testing.T) {
	broken := errors.New("input/output error")
	sink := &syncingSink{SnapshotSink: &raft.DiscardSnapshotSink{}, sync: func() error { return broken }}
	if n, err := sink.Write(make([]byte, 2*snapshotSyncBytes)); n != snapshotSyncBytes || !errors.Is(err, broken) {
		t.Errorf("wrote %d bytes: %v", n, err)
	}
}

// startSnapshot begins a snapshot of group 1 that has reached the disk in part.
func startSnapshot(t *testing.T, d *Disk, index uint64) *tidySink {
	t.Helper()
	snaps, err := d.snapshots(1)
	if err != nil {
		t.Fatal(err)
	}
	sink, err := snaps.Create(raft.SnapshotVersionMax, index, 3, raft.Configuration{}, 1, nil)
	if err == nil {
		_, err = sink.Write(make([]byte, 1<<16))
	}
	if err != nil {
		t.Fatal(err)
	}
	return sink.(*syncingSink).SnapshotSink.(*tidySink)
}

func TestOpenRemovesWhatAKillHasLeft(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data[1]")
	d := mustOpenDisk(t, dir, Config{})
	whole, halfDeleted := startSnapshot(t, d, 10), startSnapshot(t, d, 20)
	startSnapshot(t, d, 30)
	all, leftover := filepath.Dir(whole.dir), filepath.Join(dir, "view.json.1.tmp")
	err := errors.Join(whole.Close(), whole.Close(), halfDeleted.Close(), d.Close(),
		os.Remove(filepath.Join(all, halfDeleted.ID(), metaFile)), os.WriteFile(leftover, nil, 0o600))
	if err != nil {
		t.Fatal(err)
	}
	defer mustOpenDisk(t, dir, Config{}).Close()
	if left, err := os.ReadDir(all); len(left) != 1 || left[0].Name() != whole.ID() {
		t.Errorf("the snapshots are %v, %v; want only %s", left, err, whole.ID())
	}
	if _, err := os.Stat(leftover); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("%s: %v", leftover, err)
	}
}

// fullSink fails as raft's sink does when it cannot flush: without closing or removing anything.
type fullSink struct{ raft.SnapshotSink }

func (fullSink) Close() error  { return io.ErrShortWrite }
func (fullSink) Cancel() error { return io.ErrShortWrite }

func TestFailedSnapshotFreesItsSpace(t *testing.T) {
	d := mustOpenDisk(t, t.TempDir(), Config{})
	defer d.Close()
	for i, end := range []func(*tidySink) error{(*tidySink).Close, (*tidySink).Cancel} {
		sink := startSnapshot(t, d, uint64(i+1))
		open, err := os.Open(filepath.Join(sink.dir, stateFile))
		if err != nil {
			t.Fatal(err)
		}
		defer open.Close()
		sink.SnapshotSink = fullSink{sink.SnapshotSink}
		if err := end(sink); !errors.Is(err, io.ErrShortWrite) {
			t.Errorf("case %d: the error is %v", i, err)
		}
		left, _ := os.ReadDir(filepath.Dir(sink.dir))
		if held, _ := io.ReadAll(open); len(left) > 0 || len(held) > 0 {
			t.Errorf("case %d leaves %v, and %d bytes in the open file", i, left, len(held))
		}
	}
}

func TestLateFailureKeepsACompleteSnapshot(t *testing.T) {
	d := mustOpenDisk(t, t.TempDir(), Config{})
	defer d.Close()
	sink := startSnapshot(t, d, 10)
	if err := sink.SnapshotSink.Close(); err != nil {
		t.Fatal(err)
	}
	sink.end(errors.New("cannot delete an older snapshot"))
	snaps, _ := d.snapshots(1)
	if index, err := snaps.newestReadable(); index != 10 {
		t.Errorf("the newest snapshot is at %d, %v", index, err)
	}
}

type countingSink struct {
	raft.SnapshotSink
	written int
}

func (s *countingSink) Write(data []byte) (int, error) {
	s.written += len(data)
	return s.SnapshotSink.Write(data)
}

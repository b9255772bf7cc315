package store

import (
	"bytes"
	"errors"
	"io"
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

type countingSink struct {
	raft.SnapshotSink
	written int
}

func (s *countingSink) Write(data []byte) (int, error) {
	s.written += len(data)
	return s.SnapshotSink.Write(data)
}

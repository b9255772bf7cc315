package store

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"

	"teahouse/pkg/raftgroup/internal/hashicorp"

	"github.com/hashicorp/raft"
)

// snapshots is raft's file store, but its files are readable by their owner only.
type snapshots struct {
	*raft.FileSnapshotStore
	dir string
}

// snapshots returns the snapshot store of a group. Two snapshots are kept.
func (d *Disk) snapshots(id GroupID) (snapshots, error) {
	base := filepath.Join(d.dir, snapDir, strconv.FormatUint(uint64(id), 10))
	s := snapshots{dir: filepath.Join(base, "snapshots")} // raft's file store uses this name
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return s, err
	}
	var err error
	s.FileSnapshotStore, err = raft.NewFileSnapshotStoreWithLogger(base, 2, hashicorp.Logger(d.logger))
	return s, err
}

// Create starts a snapshot. Raft's file store creates its directory and files at once, and keeps them when it renames the
// directory, so their modes can be set here.
func (s snapshots) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration, ci uint64, t raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.FileSnapshotStore.Create(v, index, term, c, ci, t)
	if err != nil {
		return nil, err
	}
	dir := filepath.Join(s.dir, sink.ID()+".tmp")
	for name, mode := range map[string]os.FileMode{".": 0o700, "state.bin": 0o600, "meta.json": 0o600} {
		if err := os.Chmod(filepath.Join(dir, name), mode); err != nil {
			sink.Cancel()
			return nil, err
		}
	}
	return &syncingSink{SnapshotSink: sink, sync: func() error { return syncFile(filepath.Join(dir, "state.bin")) }}, nil
}

// snapshotSyncBytes is how much of a snapshot is written between two syncs.
const snapshotSyncBytes = 2 << 20

// syncingSink syncs a large snapshot in steps. The log's syncs wait behind a snapshot's, so a single one at the end would stall all
// groups of the node for a time that grows with the snapshot.
type syncingSink struct {
	raft.SnapshotSink
	sync     func() error
	unsynced int // bytes written since the last sync
}

func (s *syncingSink) Write(data []byte) (written int, err error) {
	for len(data) > 0 && err == nil {
		var n int
		n, err = s.SnapshotSink.Write(data[:min(len(data), snapshotSyncBytes-s.unsynced)])
		data = data[n:]
		written += n
		s.unsynced += n
		if err == nil && s.unsynced == snapshotSyncBytes {
			s.unsynced = 0
			err = s.sync()
		}
	}
	return written, err
}

func syncFile(name string) error {
	file, err := os.OpenFile(name, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	return errors.Join(file.Sync(), file.Close())
}

// Remove deletes a snapshot, even if its metadata is unreadable.
func (s snapshots) Remove(id string) error {
	return os.RemoveAll(filepath.Join(s.dir, id))
}

// newestReadable returns the index of the newest snapshot with a correct checksum, or 0.
func (s snapshots) newestReadable() (uint64, error) {
	metas, err := s.List()
	if err != nil {
		return 0, err
	}
	for _, m := range metas {
		if _, r, err := s.Open(m.ID); err == nil {
			r.Close()
			return m.Index, nil
		}
	}
	return 0, nil
}

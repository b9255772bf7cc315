package raftstore

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"teahouse/pkg/cluster/raftgroup/internal/hashicorp"

	"github.com/hashicorp/raft"
)

// The names that raft's file store uses.
const (
	storeDir   = "snapshots"
	stateFile  = "state.bin"
	metaFile   = "meta.json"
	unfinished = ".tmp" // the suffix of a snapshot's directory until it is complete
)

const keptSnapshots = 2

// snapshots is raft's file store, but its files are readable by their owner only.
type snapshots struct {
	*raft.FileSnapshotStore
	dir string
}

// snapshots returns the snapshot store of a group.
func (d *Disk) snapshots(id GroupID) (snapshots, error) {
	base := filepath.Join(d.dir, snapDir, strconv.FormatUint(uint64(id), 10))
	s := snapshots{dir: filepath.Join(base, storeDir)}
	if err := os.MkdirAll(s.dir, 0o700); err != nil {
		return s, err
	}
	var err error
	s.FileSnapshotStore, err = raft.NewFileSnapshotStoreWithLogger(base, keptSnapshots, hashicorp.Logger(d.logger))
	return s, err
}

// Create starts a snapshot. Raft's file store creates its directory and files at once, and keeps them when it renames the
// directory, so their modes can be set here.
func (s snapshots) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration, ci uint64, t raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.FileSnapshotStore.Create(v, index, term, c, ci, t)
	if err != nil {
		return nil, errors.Join(err, removeUnfinished(s.dir, fmt.Sprintf("%d-%d-*", term, index)))
	}
	dir := filepath.Join(s.dir, sink.ID()+unfinished)
	state, err := os.OpenFile(filepath.Join(dir, stateFile), os.O_WRONLY, 0)
	sink = &tidySink{SnapshotSink: sink, dir: dir, state: state}
	for name, mode := range map[string]os.FileMode{".": 0o700, stateFile: 0o600, metaFile: 0o600} {
		err = errors.Join(err, os.Chmod(filepath.Join(dir, name), mode))
	}
	if err != nil {
		sink.Cancel()
		return nil, err
	}
	return &syncingSink{SnapshotSink: sink, sync: state.Sync}, nil
}

// removeUnfinished removes those snapshots below dir that match a pattern, and whose writing or deletion was interrupted.
// Raft neither lists nor deletes them.
func removeUnfinished(dir, pattern string) error {
	names, err := fs.Glob(os.DirFS(dir), pattern)
	for _, name := range names {
		path := filepath.Join(dir, name)
		_, metaErr := os.Stat(filepath.Join(path, metaFile))
		if strings.HasSuffix(name, unfinished) || errors.Is(metaErr, fs.ErrNotExist) {
			err = errors.Join(err, os.RemoveAll(path))
		}
	}
	return err
}

// tidySink frees the space of a snapshot that has failed. On a full disk, Raft's sink leaves the directory, and keeps the file open.
type tidySink struct {
	raft.SnapshotSink
	dir   string
	state *os.File
}

func (s *tidySink) Close() error  { return s.end(s.SnapshotSink.Close()) }
func (s *tidySink) Cancel() error { return s.end(s.SnapshotSink.Cancel()) }

// end may run repeatedly, because Raft closes a sink that the state machine has closed already.
func (s *tidySink) end(failure error) error {
	defer s.state.Close()
	if failure == nil {
		return nil
	}
	// Close can also fail after it has put the snapshot in place.
	if _, err := os.Stat(strings.TrimSuffix(s.dir, unfinished)); errors.Is(err, fs.ErrNotExist) {
		return errors.Join(failure, s.state.Truncate(0), os.RemoveAll(s.dir))
	}
	return failure
}

// snapshotSyncBytes is how much of a snapshot is written between two syncs. The log's syncs wait behind each, so it must be short.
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

// Remove deletes a snapshot, even if its metadata is unreadable.
func (s snapshots) Remove(id string) error {
	return os.RemoveAll(filepath.Join(s.dir, id))
}

// newestReadable returns the index of the newest snapshot with a correct checksum, or 0. A file that the system does not let it read
// is an error. It cannot use List, which omits a snapshot whatever is wrong with its metadata.
func (s snapshots) newestReadable() (uint64, error) {
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return 0, err
	}
	var metas []raft.SnapshotMeta
	for _, e := range entries {
		if !e.IsDir() || strings.HasSuffix(e.Name(), unfinished) {
			continue
		}
		text, err := os.ReadFile(filepath.Join(s.dir, e.Name(), metaFile))
		if inaccessible(err) {
			return 0, err
		}
		var m raft.SnapshotMeta
		if json.Unmarshal(text, &m) == nil && m.Version >= raft.SnapshotVersionMin && m.Version <= raft.SnapshotVersionMax {
			metas = append(metas, m)
		}
	}
	slices.SortFunc(metas, func(a, b raft.SnapshotMeta) int {
		return cmp.Or(cmp.Compare(b.Term, a.Term), cmp.Compare(b.Index, a.Index))
	})
	for _, m := range metas[:min(len(metas), keptSnapshots)] { // raft restores no older one
		_, r, err := s.Open(m.ID)
		if inaccessible(err) {
			return 0, err
		}
		if err == nil {
			return m.Index, r.Close()
		}
	}
	return 0, nil
}

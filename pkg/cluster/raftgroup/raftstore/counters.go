package raftstore

import (
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/pkg/base/latency"
)

// Counters count the work of a disk since it was opened.
type Counters struct {
	Entries uint64 // log entries stored, for all groups
	Bytes   uint64 // written to the log store's files, including tables and manifests
	// Syncs counts syncs of the log store's files and directories that reach the file system. With the policy nosync, those
	// are only the syncs of the coordinator's log. Synced is how long they took.
	Syncs  uint64
	Synced latency.Snapshot
}

// Counters returns the disk's counters. It may be called at any time, also after Close.
func (d *Disk) Counters() Counters {
	c := &d.counters
	return Counters{Entries: c.entries.Load(), Bytes: c.bytes.Load(), Syncs: c.syncs.Load(), Synced: c.synced.Snapshot()}
}

type diskCounters struct {
	entries, bytes, syncs atomic.Uint64
	synced                latency.Histogram
	slow                  slowFS // nil outside simulations
}

// sync runs f, and counts and times it as a sync.
func (c *diskCounters) sync(f func() error) error {
	c.syncs.Add(1)
	began := time.Now()
	err := f()
	took := time.Since(began)
	if c.slow != nil {
		took += c.slow.SyncTakes()
	}
	c.synced.Observe(took)
	return err
}

// countFS counts written bytes and syncs. It is below noSyncFS, so it counts only syncs that reach the
// file system.
type countFS struct {
	vfs.FS
	to *diskCounters
}

func (fs countFS) file(f vfs.File, err error) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	return countFile{f, fs.to}, nil
}

func (fs countFS) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	return fs.file(fs.FS.Create(name, c))
}

func (fs countFS) OpenReadWrite(name string, c vfs.DiskWriteCategory, o ...vfs.OpenOption) (vfs.File, error) {
	return fs.file(fs.FS.OpenReadWrite(name, c, o...))
}

func (fs countFS) ReuseForWrite(oldname, newname string, c vfs.DiskWriteCategory) (vfs.File, error) {
	return fs.file(fs.FS.ReuseForWrite(oldname, newname, c))
}

func (fs countFS) OpenDir(name string) (vfs.File, error) { return fs.file(fs.FS.OpenDir(name)) }

func (fs countFS) Unwrap() vfs.FS { return fs.FS }

type countFile struct {
	vfs.File
	to *diskCounters
}

func (f countFile) Write(p []byte) (int, error) {
	n, err := f.File.Write(p)
	f.to.bytes.Add(uint64(n))
	return n, err
}

func (f countFile) WriteAt(p []byte, at int64) (int, error) {
	n, err := f.File.WriteAt(p, at)
	f.to.bytes.Add(uint64(n))
	return n, err
}

func (f countFile) Sync() error {
	return f.to.sync(f.File.Sync)
}

func (f countFile) SyncData() error {
	return f.to.sync(f.File.SyncData)
}

func (f countFile) SyncTo(length int64) (bool, error) {
	full, err := f.File.SyncTo(length)
	if full { // a partial SyncTo only starts the write-back, and is not a sync
		f.to.syncs.Add(1)
	}
	return full, err
}

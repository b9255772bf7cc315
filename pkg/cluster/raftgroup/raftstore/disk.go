package raftstore

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/hashicorp/raft"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
)

// A data directory holds:
//
//	LOCK             held while a process uses the directory
//	disk.json        identity
//	log/             the log store of all groups
//	log-coordinator/ the coordinator's own log store, if the directory was created without syncing
//	snap/<group>/    snapshots
//	lost-<id>/       the data of an earlier id; may be deleted
const (
	lockFile       = "LOCK"
	identityFile   = "disk.json"
	logDir         = "log"
	coordinatorDir = "log-coordinator"
	snapDir        = "snap"
	lostPrefix     = "lost-"
)

// identity is the content of disk.json.
type identity struct {
	ID    string `json:"id"`
	Split bool   `json:"split"`   // the coordinator has a store of its own
	Sync  bool   `json:"sync"`    // whether the last run synced its log writes
	Boot  string `json:"boot_id"` // kernel boot of the last run
	Clean bool   `json:"clean"`   // the last run closed the disk, and all its data is durable

	Boots   uint64 `json:"boots"`           // how often the disk was opened, this time included
	Lost    string `json:"lost,omitempty"`  // why the data must not be used; see Forsake
	Cluster string `json:"cluster"`         // id of the cluster that the data belongs to; "" = created by an earlier build
	Begun   uint64 `json:"begun,omitempty"` // log time at which the cluster was bootstrapped
}

// Disk is an open data directory: its identity and its log stores.
type Disk struct {
	dir    string
	fs     vfs.FS // the file system that the log stores use
	id     identity
	fresh  bool
	reason string
	clean  bool // the last run closed the disk
	logger *slog.Logger
	fatal  func(error) // Config.Fatal: ends the process after a disk failure
	lock   io.Closer

	main        *engine
	coordinator *engine            // == main unless id.Split
	extents     map[GroupID]extent // each group's range of log indexes, as Open found it
	counters    diskCounters

	mu   sync.Mutex
	logs map[GroupID]*Log // kept so that a group that is stopped and started again uses the same one
}

// Open opens or creates a data directory. If acknowledged data may have been lost (damage before the newest intact record, or an
// unclean reboot without syncing), the disk gets a new id and starts empty, and the old data is set aside. A server that lost
// data and kept its id could vote twice.
//
// Errors: ErrDiskPolicy, ErrOtherCluster. Others are for the operator (permissions, an I/O error, a second process on the directory,
// a full disk) and lose nothing. Open may already call Config.Fatal, if the log store cannot be written.
func Open(dir string, cfg Config) (_ *Disk, err error) {
	defer func() { err = withUser(err, dir) }()
	cfg = cfg.withDefaults()
	// The log holds the games' hidden state, so the directory must be closed to other users.
	if err := keyfile.Folder(dir); err != nil {
		return nil, fmt.Errorf("raftgroup: data directory: %w", err)
	}
	d := &Disk{dir: dir, fs: cfg.FS, logger: cfg.Logger, fatal: cfg.Fatal}
	d.counters.slow, _ = cfg.FS.(slowFS)
	if d.lock, err = lock(dir); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, d.closeStores(), d.lock.Close())
		}
	}()

	if err := checkAccess(dir, append([]string{identityFile, logDir, coordinatorDir, snapDir}, cfg.Others...)...); err != nil {
		return nil, err
	}
	// This precedes the first write, because the leftovers may have filled the disk.
	durable.Sweep(dir, "")
	if err := removeUnfinished(dir, snapDir+"/*/"+storeDir+"/*"); err != nil {
		return nil, fmt.Errorf("raftgroup: unfinished snapshot: %w", err)
	}

	boot := bootID()
	switch err := d.readIdentity(); {
	case errors.Is(err, fs.ErrNotExist):
		d.fresh, d.reason = true, "new directory"
	case errors.Is(err, keyfile.ErrUnsafe), inaccessible(err): // the data may be intact
		return nil, fmt.Errorf("raftgroup: data directory: %w", err)
	case err != nil:
		d.fresh, d.reason = true, fmt.Sprintf("damaged identity: %v", err)
	case d.id.Cluster != "" && cfg.Cluster != "" && d.id.Cluster != cfg.Cluster:
		return nil, fmt.Errorf("%w: %s belongs to cluster %s, this process to cluster %s", ErrOtherCluster, dir, d.id.Cluster, cfg.Cluster)
	case d.id.Lost != "":
		d.fresh, d.reason = true, d.id.Lost
	case !d.id.Sync && !d.id.Clean && (boot == "" || boot != d.id.Boot):
		d.fresh, d.reason = true, "unclean reboot while the log was not synced"
	case !cfg.Sync && !d.id.Split:
		return nil, ErrDiskPolicy
	}
	d.clean = !d.fresh && d.id.Clean
	if !d.fresh {
		err := d.openStores(cfg, boot)
		if err == nil {
			return d, nil
		}
		if !errors.Is(err, errDamaged) {
			return nil, err
		}
		d.fresh, d.reason = true, err.Error()
		if err := d.closeStores(); err != nil {
			d.logger.Warn("closing a damaged log store", "error", err)
		}
	}

	if err := d.setAside(); err != nil {
		return nil, err
	}
	d.logger.Info("disk gets a new id", "reason", d.reason, "old", d.id.ID)
	d.id = identity{ID: newDiskID(), Split: !cfg.Sync, Cluster: cfg.Cluster}
	if err := d.openStores(cfg, boot); err != nil {
		return nil, err
	}
	return d, nil
}

// ID is the random id of this disk: 16 hexadecimal digits. It is part of the
// server id and changes when the disk counts as lost.
func (d *Disk) ID() string { return d.id.ID }

// Boots returns how often the disk has been opened, including this time. Of two processes on copies of one directory, the one
// with the lower number has the older data.
func (d *Disk) Boots() uint64 { return d.id.Boots }

// Cluster returns the id of the cluster that the data belongs to, or "" if an earlier build created the directory without one.
func (d *Disk) Cluster() string { return d.id.Cluster }

// Begun returns the log time at which the cluster was bootstrapped, as passed to Adopt.
func (d *Disk) Begun() uint64 { return d.id.Begun }

// Adopt records the cluster that the data belongs to, and the log time at which that cluster was bootstrapped. The time is needed
// because a cluster that is bootstrapped again keeps its id.
func (d *Disk) Adopt(cluster string, begun uint64) error {
	d.id.Cluster, d.id.Begun = cluster, begun
	return d.writeIdentity()
}

// Forsake marks the disk as lost, because peers have seen newer data from it. The next Open sets the data aside and starts
// empty. The process must exit.
func (d *Disk) Forsake(reason string) error {
	d.id.Lost = reason
	return d.writeIdentity()
}

// Fresh reports whether Open created a new id, and why.
func (d *Disk) Fresh() (fresh bool, reason string) { return d.fresh, d.reason }

// ClosedCleanly reports whether the previous process closed the disk, and so did not crash.
func (d *Disk) ClosedCleanly() bool { return d.clean }

// Probe makes an empty write to each log store, so that StalledLately also describes an idle disk.
func (d *Disk) Probe() error {
	mark := func(b batch) error { return b.LogData(nil, nil) }
	if err := d.main.write(mark); err != nil || d.coordinator == d.main {
		return err
	}
	return d.coordinator.write(mark)
}

// Free returns the bytes available to this process on the directory's file system. If the directory is gone, it calls
// Config.Fatal: the disk has failed, although open files still accept writes.
func (d *Disk) Free() (uint64, error) {
	usage, err := d.fs.GetDiskUsage(d.dir)
	if errors.Is(err, fs.ErrNotExist) {
		d.fatal(fmt.Errorf("raftgroup: the data directory is missing: %w", err))
	}
	return usage.AvailBytes, err
}

// StalledFor returns for how long writes to a log store have been running without any of them finishing
// (of two stores, the longer time); 0 = no write is running.
func (d *Disk) StalledFor() time.Duration {
	return max(d.main.stalledFor(), d.coordinator.stalledFor())
}

// StalledLately is like StalledFor, but also covers a stall that ended within the last second.
func (d *Disk) StalledLately() time.Duration {
	return max(d.main.stalledLately(), d.coordinator.stalledLately())
}

// Close closes a disk that no Host owns. It makes all data durable, whatever the policy.
func (d *Disk) Close() error {
	failed := d.failed()
	err := d.closeStores()
	if err == nil && failed == nil {
		if !d.id.Sync {
			err = syncTree(filepath.Join(d.dir, logDir))
		}
		if err == nil {
			d.id.Clean = true
			err = d.writeIdentity()
		}
	}
	return errors.Join(err, failed, d.lock.Close())
}

func (d *Disk) failed() error {
	for _, s := range []*engine{d.main, d.coordinator} {
		if s == nil {
			continue
		}
		if failed := s.failed.Load(); failed != nil {
			return *failed
		}
	}
	return nil
}

func (d *Disk) closeStores() error {
	var errs []error
	for _, s := range []*engine{d.main, d.coordinator} {
		if s != nil {
			errs = append(errs, s.close())
		}
	}
	d.main, d.coordinator = nil, nil
	return errors.Join(errs...)
}

// openStores opens, or makes, the stores of the current identity and checks that their logs have no
// holes and fit the snapshots.
func (d *Disk) openStores(cfg Config, boot string) (err error) {
	if !d.fresh && !d.id.Sync && cfg.Sync {
		// The last run did not sync. From now on its data must be durable too.
		if err := syncTree(filepath.Join(d.dir, logDir)); err != nil {
			return err
		}
	}
	// Clean is cleared first, because the stores change from here on.
	d.id.Sync, d.id.Boot, d.id.Clean = cfg.Sync, boot, false
	d.id.Boots++
	fresh := d.fresh
	if !fresh {
		if err := d.writeIdentity(); err != nil {
			return err
		}
	}

	plain := privateFS{countFS{d.fs, &d.counters}}
	syncing := prefillFS{plain}
	var mainFS vfs.FS = syncing
	if !cfg.Sync {
		mainFS = noSyncFS{plain}
	}
	if d.main, err = openStore(mainFS, filepath.Join(d.dir, logDir), fresh, cfg.Fatal, cfg.Logger); err != nil {
		return err
	}
	d.main.slow = d.counters.slow
	if d.extents, err = d.main.scan(); err != nil {
		return err
	}
	d.coordinator = d.main
	if d.id.Split {
		if d.coordinator, err = openStore(syncing, filepath.Join(d.dir, coordinatorDir), fresh, cfg.Fatal, cfg.Logger); err != nil {
			return err
		}
		d.coordinator.slow = d.counters.slow
		extents, err := d.coordinator.scan()
		if err != nil {
			return err
		}
		if e, ok := extents[Coordinator]; ok {
			d.extents[Coordinator] = e
		}
	}
	if err := d.finishAllForgetting(); err != nil {
		return err
	}
	if err := d.checkSnapshots(); err != nil {
		return err
	}
	if fresh {
		// Write the identity last, because a directory without one counts as never used.
		return d.writeIdentity()
	}
	return nil
}

// checkSnapshots returns an error for a log that begins neither with entry 1 nor inside or right after
// a readable snapshot.
func (d *Disk) checkSnapshots() error {
	for id, e := range d.extents {
		if e.first <= 1 {
			continue
		}
		snaps, err := d.snapshots(id)
		if err != nil {
			return err
		}
		index, err := snaps.newestReadable()
		if err != nil {
			return err
		}
		if e.first > index+1 {
			return fmt.Errorf("%w: the log of group %d begins at %d, its snapshot ends at %d", errDamaged, id, e.first, index)
		}
	}
	return nil
}

// Replica returns a group's log and snapshot store for raft. It first completes any deletion that a crash interrupted.
func (d *Disk) Replica(id GroupID) (*Log, raft.SnapshotStore, error) {
	l := d.log(id)
	if err := d.finishForgetting(l); err != nil {
		return nil, nil, err
	}
	snaps, err := d.snapshots(id)
	if err != nil {
		return nil, nil, err
	}
	return l, snaps, l.dropStale(snaps)
}

// log returns the log of a group.
func (d *Disk) log(id GroupID) *Log {
	s := d.main
	if id == Coordinator {
		s = d.coordinator
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	l := d.logs[id]
	if l == nil {
		l = &Log{s: s, id: id, mu: make(slowMutex, 1), extent: d.extents[id], written: &d.counters.entries}
		if d.logs == nil {
			d.logs = make(map[GroupID]*Log)
		}
		d.logs[id] = l
	}
	return l
}

// setAside moves all state into a lost-<id> directory and deletes earlier ones.
func (d *Disk) setAside() error {
	entries, err := os.ReadDir(d.dir)
	if err != nil {
		return err
	}
	var state []string
	for _, e := range entries {
		switch name := e.Name(); {
		case name == logDir || name == coordinatorDir || name == snapDir || name == identityFile:
			state = append(state, name)
		case strings.HasPrefix(name, lostPrefix):
			if err := os.RemoveAll(filepath.Join(d.dir, name)); err != nil {
				return err
			}
		}
	}
	if len(state) == 0 {
		return nil
	}
	name := d.id.ID
	if name == "" {
		name = newDiskID()
	}
	to := filepath.Join(d.dir, lostPrefix+name)
	if err := os.MkdirAll(to, 0o700); err != nil {
		return err
	}
	for _, name := range state {
		if err := os.Rename(filepath.Join(d.dir, name), filepath.Join(to, name)); err != nil {
			return err
		}
	}
	return durable.SyncFile(d.dir)
}

func (d *Disk) readIdentity() error {
	b, err := keyfile.ReadPublic(filepath.Join(d.dir, identityFile), 64<<10)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(b, &d.id); err != nil {
		return err
	}
	if d.id.ID == "" {
		return errors.New("no id")
	}
	return nil
}

// writeIdentity replaces disk.json atomically and durably.
func (d *Disk) writeIdentity() error {
	b, err := json.MarshalIndent(d.id, "", "  ")
	if err != nil {
		return err
	}
	return durable.Replace(filepath.Join(d.dir, identityFile), b, 0o600)
}

// syncTree makes all files and directories below root durable.
func syncTree(root string) error {
	return filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		return durable.SyncFile(path)
	})
}

// bootID returns the kernel's id of the current boot; "" if the system has none.
func bootID() string {
	b, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(b))
}

func newDiskID() string {
	var b [8]byte
	rand.Read(b[:]) // never fails
	return hex.EncodeToString(b[:])
}

package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/folder"
	"teahouse/pkg/store/gormstore"
)

const (
	// DefaultDays is the usual Config.Days.
	DefaultDays = 7
	// mostRounds limits how often the database is copied for one backup.
	mostRounds = 3
)

// Config describes a backup.
type Config struct {
	Dir      string
	Database string // DSN
	Cluster  string // the ID that the database must have; "" = any
	Archive  Archive
	Data     []string  // the nodes' data directories on this machine
	Days     int       // for how many days with a backup one is kept
	MinFree  uint64    // bytes that objects leave free on Dir's file system
	Out      io.Writer // gets the report
}

// Take adds a backup to a directory, and then deletes the expired ones. If it cannot get every object, it keeps what it has as an
// incomplete backup, and fails.
func Take(ctx context.Context, cfg Config) error {
	if cfg.Days < 1 {
		return errors.New("--days must be at least 1")
	}
	if err := checkApart(cfg.Dir, cfg.Data); err != nil {
		return err
	}
	db, err := gormstore.Open(ctx, gormstore.Config{DSN: cfg.Database, Existing: true})
	if err != nil {
		return err
	}
	defer db.Close()
	lock, err := lockDirectory(cfg.Dir)
	if err != nil {
		return err
	}
	defer lock.Close()
	scratch := filepath.Join(cfg.Dir, ".unfinished")
	defer os.RemoveAll(scratch)
	blobs, err := folder.Open(folder.Config{Dir: filepath.Join(cfg.Dir, blobsDir), MinFree: cfg.MinFree})
	if err != nil {
		return err
	}
	t := &taking{Config: cfg, db: db, blobs: blobs, file: filepath.Join(scratch, "teahouse.db"), have: make(map[blobstore.ID]bool)}

	// The cluster may delete an object after the database was copied. The next copy then no longer needs it.
	var lacking outcome
	for range mostRounds {
		before := lacking.failed
		lacking, err = t.round(ctx)
		if err != nil {
			return err
		}
		failedTwice := slices.ContainsFunc(t.saved.Objects, func(id [32]byte) bool { return before[id] && lacking.failed[id] })
		if len(lacking.failed) == 0 || failedTwice {
			break
		}
	}
	made, err := t.publish(ctx, len(lacking.failed) == 0)
	if err != nil {
		return err
	}
	pruned := t.prune(ctx, made)
	if !made.whole {
		return errors.Join(fmt.Errorf("the backup is incomplete: %s has the database, but lacks %d of its %d objects, such as %w",
			made.file, len(lacking.failed), len(t.saved.Objects), lacking.why), pruned)
	}
	fmt.Fprintf(cfg.Out, "backed up the database and %d objects, %d of them new, to %s\n", len(t.saved.Objects), t.copied, made.file)
	return pruned
}

// lockDirectory creates a private directory, and keeps other backups out of it until the file is closed.
func lockDirectory(dir string) (*os.File, error) {
	if err := keyfile.Folder(dir); err != nil {
		return nil, err
	}
	lock, err := os.OpenFile(filepath.Join(dir, ".lock"), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		lock.Close()
		return nil, fmt.Errorf("another backup is writing to %s: %w", dir, err)
	}
	return lock, nil
}

// taking is a backup in progress.
type taking struct {
	Config
	db    *gormstore.Store
	blobs *folder.Store
	file  string // the copy of the database, until it gets its name

	at     time.Time
	saved  *gormstore.Saved
	have   map[blobstore.ID]bool // the objects that an earlier round has verified
	copied int
}

// round copies the database, and then the objects that it needs.
func (t *taking) round(ctx context.Context) (o outcome, err error) {
	scratch := filepath.Dir(t.file)
	if err := errors.Join(os.RemoveAll(scratch), os.Mkdir(scratch, 0o700)); err != nil {
		return o, err
	}
	t.at = time.Now()
	if err := t.db.Schema.Snapshot(ctx, t.file, t.Out); err != nil {
		return o, err
	}
	t.saved, err = gormstore.ReadSaved(ctx, t.file)
	if err != nil {
		return o, fmt.Errorf("cannot back up %s: %w", t.db.Location(), err)
	}
	if err := t.checkCluster(ctx); err != nil {
		return o, err
	}
	wanted := slices.DeleteFunc(slices.Clone(t.saved.Objects), func(id [32]byte) bool { return t.have[id] })
	o, err = t.Archive.each(ctx, wanted, func(ctx context.Context, from Archive, id blobstore.ID) (bool, error) {
		return transfer(ctx, from, t.blobs, id)
	})
	for _, id := range wanted {
		t.have[id] = !o.failed[id]
	}
	t.copied += o.copied
	return o, err
}

// checkCluster keeps the backups of another cluster, such as a new installation that is yet to be restored, from displacing the directory's.
func (t *taking) checkCluster(ctx context.Context) error {
	if t.Cluster != "" && t.saved.Cluster != t.Cluster {
		return fmt.Errorf("%s belongs to cluster %s, but the certificate to %s; check --db", t.db.Location(), t.saved.Cluster, t.Cluster)
	}
	all, err := entries(t.Dir)
	for _, e := range all {
		last, err := gormstore.ReadSaved(ctx, e.file)
		if err != nil { // prune reports it
			continue
		}
		refounded := t.saved.FoundedMs != 0 && t.saved.FoundedMs != last.FoundedMs
		if last.Cluster != t.saved.Cluster || refounded {
			return fmt.Errorf("%s holds the backups of another cluster or installation than %s; restore from there, or use another directory", t.Dir, t.db.Location())
		}
		break
	}
	return err
}

// publish checks the copy of the database, and gives it its name.
func (t *taking) publish(ctx context.Context, whole bool) (entry, error) {
	if err := t.saved.Check(ctx); err != nil {
		return entry{}, err
	}
	sum, err := checksum(t.file)
	if err != nil {
		return entry{}, err
	}
	made := newEntry(t.Dir, t.at, sum, whole)
	if err := os.Rename(t.file, made.file); err != nil {
		return entry{}, err
	}
	return made, durable.SyncFile(t.Dir)
}

// prune deletes the expired backups, and then the objects that no remaining one needs.
func (t *taking) prune(ctx context.Context, made entry) error {
	all, err := entries(t.Dir)
	if err != nil {
		return err
	}
	old := expired(all, t.Days)
	needed := make(map[blobstore.ID]bool)
	var unreadable error
	for _, e := range all {
		if e.file != made.file && slices.Contains(old, e) { // made is not the newest if the clock was set back
			if err := os.Remove(e.file); err != nil {
				return err
			}
			continue
		}
		saved, err := gormstore.ReadSaved(ctx, e.file)
		if err != nil {
			unreadable = fmt.Errorf("an earlier backup is unreadable, so no objects were deleted; delete that file: %w", err)
			continue
		}
		for _, id := range saved.Objects {
			needed[id] = true
		}
	}
	if err := errors.Join(unreadable, durable.SyncFile(t.Dir)); err != nil {
		return err
	}
	for after := (blobstore.ID{}); ; {
		page, err := t.blobs.List(ctx, after, 10_000)
		if err != nil || len(page) == 0 {
			return err
		}
		for _, object := range page {
			after = object.ID
			if needed[object.ID] {
				continue
			}
			if err := t.blobs.Delete(ctx, object.ID); err != nil {
				return err
			}
		}
	}
}

package gormstore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"teahouse/pkg/base/durable"
)

// Replacement puts a saved database in the place of another, and renews it.
type Replacement struct {
	// Used reports that the target has data. A MySQL database that is renewed, or half restored, does not count.
	Used bool

	saved *Saved
	dsn   string
	file  string // the target, if it is SQLite
	holds bool   // a MySQL target has a cluster
}

// NewReplacement checks that the saved database can replace the one at dsn. It changes nothing.
func NewReplacement(ctx context.Context, saved *Saved, dsn string) (*Replacement, error) {
	dsn, err := ResolveDSN(dsn)
	if err != nil {
		return nil, err
	}
	r := &Replacement{saved: saved, dsn: dsn}
	file, isSQLite := strings.CutPrefix(dsn, "sqlite:")
	if !isSQLite {
		return r, r.with(ctx, dsn, func(s *Store) error { return r.inspectMySQL(ctx, s) })
	}
	if saved.SQL {
		return nil, fmt.Errorf("%s is a dump of MySQL or MariaDB, and --db names a SQLite file", saved.File)
	}
	r.file = file
	target, err := os.Stat(file)
	if err != nil {
		return r, ignore(err, fs.ErrNotExist)
	}
	source, err := os.Stat(saved.File)
	if err == nil && os.SameFile(source, target) {
		return nil, fmt.Errorf("%s is both the backup and the database; restore from a copy", file)
	}
	r.Used = target.Size() > 0
	return r, err
}

// SQLiteFiles returns all files that the database of a resolved DSN may have. MySQL has none.
func SQLiteFiles(dsn string) []string {
	file, isSQLite := strings.CutPrefix(dsn, "sqlite:")
	if !isSQLite {
		return nil
	}
	return []string{file, file + "-wal", file + "-shm", file + "-journal", file + ".lock"}
}

// File returns the target's file, or "" for MySQL.
func (r *Replacement) File() string { return r.file }

func (r *Replacement) with(ctx context.Context, dsn string, f func(*Store) error) error {
	store, err := Open(ctx, Config{DSN: dsn})
	if err != nil {
		return err
	}
	return errors.Join(f(store), store.Close())
}

func (r *Replacement) inspectMySQL(ctx context.Context, s *Store) error {
	// There is no such table. The nodes' account could begin a restore, but not finish it.
	if _, err := s.sql.ExecContext(ctx, "DROP TABLE IF EXISTS teahouse_check_of_privileges"); err != nil {
		return fmt.Errorf("a restore needs the migration account or an administrator, and a writable server: %w", err)
	}
	var cluster, voters string
	err := s.sql.QueryRowContext(ctx, "SELECT cluster, voters FROM births").Scan(&cluster, &voters)
	switch {
	case errors.Is(err, sql.ErrNoRows), serverSaid(err, mysqlNoSuchTable):
		return (&copier{target: s}).checkEmpty(ctx)
	case err != nil, cluster == unfinishedCopy:
		return err
	}
	r.holds, r.Used = true, voters != nobody
	if _, err := schemaVersion(ctx, s.sql); err != nil {
		return fmt.Errorf("%s: %w, or restore into a new database", s.Location(), err)
	}
	return nil
}

// Cluster returns the ID of the database's cluster, also after Renew.
func (s *HistoryStore) Cluster(ctx context.Context) (cluster string, err error) {
	err = s.sql.QueryRowContext(ctx, "SELECT cluster FROM births").Scan(&cluster)
	if err != nil {
		return "", fmt.Errorf("found no cluster in %s: %w", s.Location(), err)
	}
	return cluster, checkCopyMark(cluster)
}

// CheckUnused fails if a node is running on the target. On MySQL it waits that long for one to answer.
func (r *Replacement) CheckUnused(ctx context.Context, wait time.Duration) error {
	if r.file != "" {
		store, err := openExclusive(ctx, r.dsn)
		if err == nil {
			return store.Close()
		}
		if errors.Is(err, errInUse) {
			return err
		}
		return nil // a missing or damaged file is the reason for a restore
	}
	if !r.holds {
		return nil
	}
	return r.with(ctx, r.dsn, func(s *Store) error {
		running, err := s.History.RollCall(ctx, wait)
		if running {
			return fmt.Errorf("a node is still running on %s; stop all nodes first", s.Location())
		}
		return err
	})
}

// Run replaces the target, after it has put the target's data into the directory aside. For a SQLite target, that must be on the target's
// file system. Nodes refuse the target until Run has finished, and it can be repeated after an interruption.
func (r *Replacement) Run(ctx context.Context, aside string, progress io.Writer) error {
	if err := os.MkdirAll(aside, 0o700); err != nil {
		return err
	}
	defer os.Remove(aside) // if it is empty
	scratch := filepath.Join(filepath.Dir(aside), ".restoring")
	if err := errors.Join(os.RemoveAll(scratch), os.Mkdir(scratch, 0o700)); err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	staged := filepath.Join(scratch, "restored.db")
	if !r.saved.SQL {
		if err := r.stage(ctx, staged); err != nil {
			return err
		}
	}
	if r.file != "" {
		return r.swap(staged, aside, progress)
	}
	return r.with(ctx, r.dsn, func(s *Store) error {
		if r.holds {
			previous, kept := filepath.Join(scratch, "previous.db"), filepath.Join(aside, "teahouse.db")
			if err := s.Schema.Snapshot(ctx, previous, io.Discard); err != nil {
				return fmt.Errorf("nothing was changed in the database, because it cannot be saved first; if it is damaged, restore into a new one: %w", err)
			}
			if err := errors.Join(os.Rename(previous, kept), durable.SyncFile(aside), durable.SyncFile(filepath.Dir(aside))); err != nil {
				return err
			}
			fmt.Fprintf(progress, "the previous database is in %s\n", kept)
			// Copy overwrites a target that has this mark.
			if _, err := s.sql.ExecContext(ctx, "UPDATE births SET cluster = ?, voters = 'restore'", unfinishedCopy); err != nil {
				return err
			}
		}
		if !r.saved.SQL {
			return Copy(ctx, "sqlite:"+staged, r.dsn, io.Discard)
		}
		if err := s.Schema.loadDump(ctx, r.saved.File); err != nil {
			return fmt.Errorf("%s: %w", r.saved.File, err)
		}
		if _, err := s.History.Renew(ctx, time.Now()); err != nil {
			return err
		}
		return s.Schema.Migrate(ctx) // which also empties the tables that the dump lacks
	})
}

// stage makes a renewed copy of the saved SQLite file.
func (r *Replacement) stage(ctx context.Context, staged string) error {
	in, err := os.Open(r.saved.File)
	if err != nil {
		return err
	}
	defer in.Close()
	err = durable.Put(staged, 0o600, os.Rename, func(w io.Writer) error {
		_, err := io.Copy(w, in)
		return err
	})
	if err != nil {
		return err
	}
	return r.with(ctx, "sqlite:"+staged, func(s *Store) error {
		_, err := s.History.Renew(ctx, time.Now())
		return err
	})
}

// swap moves the target's files aside, and the staged file into their place. The log goes first, or it would be applied to the new file.
func (r *Replacement) swap(staged, aside string, progress io.Writer) error {
	kept := filepath.Join(aside, filepath.Base(r.file))
	if err := ignore(os.Remove(r.file+"-shm"), fs.ErrNotExist); err != nil {
		return err
	}
	for _, suffix := range []string{"-wal", "-journal", ""} {
		err := os.Rename(r.file+suffix, kept+suffix)
		if err == nil && suffix == "" {
			fmt.Fprintf(progress, "the previous database is in %s\n", kept)
		}
		if ignore(err, fs.ErrNotExist) != nil {
			return err
		}
	}
	if err := durable.SyncFile(aside); err != nil {
		return err
	}
	if err := os.Rename(staged, r.file); err != nil {
		return err
	}
	return durable.SyncFile(filepath.Dir(r.file))
}

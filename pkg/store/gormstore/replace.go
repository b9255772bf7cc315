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

// unfinishedNote is the file that names the replaced database until a restore has finished. It is beside the directories with replaced
// data, and its name begins like theirs, so that it stays when a node's data is set aside.
const unfinishedNote = "before-restore-unfinished"

// Replacement puts a saved database in the place of another, carries the other's lasting changes over, and renews the result.
type Replacement struct {
	// Used reports that the target has data. A MySQL database that is renewed, or half restored, does not count.
	Used bool
	// UndoAll makes Run carry nothing over.
	UndoAll bool

	saved *Saved
	dsn   string
	file  string // the target, if it is SQLite
	holds bool   // a MySQL target has a cluster

	unfinished bool // a MySQL target has a part of a copy or restore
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
	case err != nil:
		return err
	case cluster == unfinishedCopy:
		r.unfinished = true
		return nil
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
// file system. Nodes refuse the target until Run has finished. After an interruption it can be repeated, with a directory beside that one.
func (r *Replacement) Run(ctx context.Context, aside string, progress io.Writer) error {
	if err := os.MkdirAll(aside, 0o700); err != nil {
		return err
	}
	defer os.Remove(aside) // if it is empty
	home := filepath.Dir(aside)
	scratch := filepath.Join(home, ".restoring")
	if err := errors.Join(os.RemoveAll(scratch), os.Mkdir(scratch, 0o700)); err != nil {
		return err
	}
	defer os.RemoveAll(scratch)
	replaced, err := r.secureReplaced(ctx, aside, scratch, progress)
	if err != nil {
		return err
	}
	report := "the restore replaces no database, so it has undone any deletions, bans, takedowns, password changes and revocations since the backup\n"
	if r.UndoAll {
		report = "as requested, the restore has also undone the deletions, bans, takedowns, password changes and revocations since the backup\n"
	}
	carry := func(s *Store) error {
		if replaced == "" || r.UndoAll {
			return nil
		}
		if err := s.Schema.Migrate(ctx); err != nil {
			return err
		}
		report, err = s.carryLasting(ctx, replaced, r.saved.Cluster)
		return err
	}
	if r.saved.SQL {
		err = r.with(ctx, r.dsn, func(s *Store) error { return r.loadDump(ctx, s, carry) })
	} else {
		err = r.loadFile(ctx, filepath.Join(scratch, "restored.db"), aside, carry, progress)
	}
	if err != nil {
		return err
	}
	fmt.Fprint(progress, report)
	return os.Remove(filepath.Join(home, unfinishedNote))
}

// secureReplaced returns the SQLite file with the data that the restore replaces, or "" if there is none. It notes where the
// file is kept, so that a restore that is repeated after an interruption finds it too.
func (r *Replacement) secureReplaced(ctx context.Context, aside, scratch string, progress io.Writer) (file string, err error) {
	home := filepath.Dir(aside)
	note := filepath.Join(home, unfinishedNote)
	noted, err := os.ReadFile(note)
	isRepeated := err == nil
	if ignore(err, fs.ErrNotExist) != nil {
		return "", err
	}
	holds := r.holds
	if r.file != "" {
		holds = holdsCluster(ctx, r.dsn)
	}
	var kept string // relative to home
	switch {
	case !holds && len(noted) > 0:
		return filepath.Join(home, string(noted)), ctx.Err()
	case r.unfinished && !isRepeated && !r.UndoAll:
		return "", fmt.Errorf("nothing was changed in the database: it holds an unfinished copy or restore that did not begin in %s. Repeat the restore "+
			"where it began, or add --undo-all to go without the deletions, bans, takedowns, password changes and revocations since the backup", home)
	case r.file != "" && r.Used:
		file, kept = r.file, filepath.Join(filepath.Base(aside), filepath.Base(r.file))
	case r.holds:
		kept = filepath.Join(filepath.Base(aside), "teahouse.db")
		file = filepath.Join(home, kept)
		if err := r.export(ctx, filepath.Join(scratch, "previous.db"), file); err != nil {
			return "", err
		}
		fmt.Fprintf(progress, "the previous database is in %s\n", file)
	}
	return file, durable.Replace(note, []byte(kept), 0o600)
}

// holdsCluster reports whether a SQLite file has a bootstrap record. It also moves the file's log into it.
func holdsCluster(ctx context.Context, dsn string) bool {
	store, err := openExclusive(ctx, dsn)
	if err != nil {
		return false
	}
	defer store.Close()
	holds, err := hasRows(ctx, store.sql, "births")
	return err == nil && holds
}

// export copies a MySQL target to the file kept, by way of another.
func (r *Replacement) export(ctx context.Context, unfinished, kept string) error {
	err := r.with(ctx, r.dsn, func(s *Store) error { return s.Schema.Snapshot(ctx, unfinished, io.Discard) })
	if err != nil {
		return fmt.Errorf("nothing was changed in the database, because it cannot be saved first; if it is damaged, restore into a new one: %w", err)
	}
	return errors.Join(os.Rename(unfinished, kept), durable.SyncFile(filepath.Dir(kept)))
}

// loadDump replaces a MySQL target with a dump in SQL.
func (r *Replacement) loadDump(ctx context.Context, s *Store, carry func(*Store) error) error {
	if err := s.Schema.loadDump(ctx, r.saved.File); err != nil {
		return fmt.Errorf("%s: %w", r.saved.File, err)
	}
	if err := s.Schema.Migrate(ctx); err != nil { // which also empties the tables that the dump lacks
		return err
	}
	if err := carry(s); err != nil {
		return err
	}
	if err := s.Schema.finishDump(ctx, r.saved.Cluster); err != nil {
		return err
	}
	_, err := s.History.Renew(ctx, time.Now())
	return err
}

// loadFile replaces the target with a saved SQLite file, which it prepares as the file staged.
func (r *Replacement) loadFile(ctx context.Context, staged, aside string, carry func(*Store) error, progress io.Writer) error {
	if err := r.stage(ctx, staged, carry); err != nil {
		return err
	}
	if r.file != "" {
		return r.swap(staged, aside, progress)
	}
	if r.holds {
		err := r.with(ctx, r.dsn, func(s *Store) error { // Copy overwrites a target that has this mark
			_, err := s.sql.ExecContext(ctx, "UPDATE births SET cluster = ?, voters = 'restore'", unfinishedCopy)
			return err
		})
		if err != nil {
			return err
		}
	}
	return Copy(ctx, "sqlite:"+staged, r.dsn, io.Discard)
}

// stage makes a renewed copy of the saved SQLite file.
func (r *Replacement) stage(ctx context.Context, staged string, carry func(*Store) error) error {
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
		if err := carry(s); err != nil {
			return err
		}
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

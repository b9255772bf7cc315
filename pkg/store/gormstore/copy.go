package gormstore

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"slices"
	"strings"

	"github.com/ncruces/go-sqlite3"
	"github.com/pressly/goose/v3"
)

// Copy moves the data of a SQLite database that no process has open into an empty MySQL database, and reports its progress. It
// migrates both, reads back every row, and then retires the source. Nodes refuse a retired source and an unfinished target, so at
// most one of the two is usable at any time. After an interruption, another call starts again.
func Copy(ctx context.Context, sourceDSN, targetDSN string, progress io.Writer) (err error) {
	source, err := openExclusive(ctx, sourceDSN)
	if err != nil {
		return fmt.Errorf("gormstore: copy: source: %w", err)
	}
	defer func() { err = errors.Join(err, source.Close()) }()
	if targetDSN, err = ResolveDSN(targetDSN); err != nil {
		return fmt.Errorf("gormstore: copy: target: %w", err)
	}
	if !strings.HasPrefix(targetDSN, "mysql:") {
		return errors.New("gormstore: copy: the target must be a MySQL or MariaDB database")
	}
	shown := &copyProgress{out: progress}
	warnings := slog.New(slog.NewTextHandler(shown, &slog.HandlerOptions{Level: slog.LevelWarn}))
	target, err := Open(ctx, Config{DSN: targetDSN, Logger: warnings})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, target.Close()) }()

	c := &copier{source: source, target: target, attempt: rand.Text(), progress: shown}
	c.progress.say("checking both databases")
	err = target.dialect.locked(ctx, target.sql, c.run) // nodes that start meanwhile, and other copies, wait for the migration lock
	if forbidden(err) {
		err = fmt.Errorf("use the migration account or an administrator for the target: %w", err)
	}
	if err != nil {
		return fmt.Errorf("gormstore: copy: %w", err)
	}
	return nil
}

// UndoCopy makes a SQLite database that Copy has retired usable again. The copy must not be used afterwards.
func UndoCopy(ctx context.Context, sourceDSN string) error {
	source, err := openExclusive(ctx, sourceDSN)
	if err != nil {
		return fmt.Errorf("gormstore: undo copy: %w", err)
	}
	attempt, err := sourceAttempt(ctx, source.sql)
	if attempt != "" {
		err = unmarkSource(ctx, source.sql, attempt)
	}
	if err = errors.Join(err, source.Close()); err != nil {
		return fmt.Errorf("gormstore: undo copy: %w", err)
	}
	return nil
}

// ResolveDSN returns the DSN that file:FILE holds, and any other unchanged.
func ResolveDSN(dsn string) (string, error) {
	if file, is := strings.CutPrefix(dsn, "file:"); is {
		return readDSN(file)
	}
	return dsn, nil
}

var errInUse = errors.New("stop the node first")

// openExclusive opens a SQLite database with one connection, which locks out all other processes until Close. The result serves
// migrations and plain SQL only.
func openExclusive(ctx context.Context, dsn string) (*Store, error) {
	dsn, err := ResolveDSN(dsn)
	if err != nil {
		return nil, err
	}
	path, isSQLite := strings.CutPrefix(dsn, "sqlite:")
	if !isSQLite {
		return nil, errors.New("expected a SQLite database, sqlite:FILE")
	}
	if _, err := os.Stat(path); err != nil {
		return nil, err
	}
	log := slog.New(slog.DiscardHandler)
	restrictSQLite(path, log)
	db, err := openSQLite(path, lockPoll, "locking_mode(EXCLUSIVE)", "synchronous(FULL)")
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(1)
	_, err = db.ExecContext(ctx, "BEGIN EXCLUSIVE; SELECT 1 FROM births; COMMIT")
	switch {
	case err == nil:
		return newStore(&connection{cfg: Config{Logger: log}, dialect: newSQLite(path), sql: db}), nil
	case errors.Is(err, sqlite3.BUSY):
		err = fmt.Errorf("another process has %s open; %w", path, errInUse)
	case errors.Is(err, sqlite3.ERROR), errors.Is(err, sqlite3.NOTADB):
		err = fmt.Errorf("%s is not a Teahouse database: %w", path, err)
	}
	return nil, errors.Join(err, db.Close())
}

// copier is one attempt to copy a database.
type copier struct {
	source, target *Store
	attempt        string
	progress       *copyProgress
}

func (c *copier) run(ctx context.Context) error {
	repeated, err := c.checkMarks(ctx)
	if err != nil {
		return err
	}
	if !repeated {
		if err := c.checkEmpty(ctx); err != nil {
			return err
		}
	}
	if err := c.prepareSource(ctx); err != nil {
		return fmt.Errorf("source: %w", err)
	}
	if err := c.prepareTarget(ctx, repeated); err != nil {
		return fmt.Errorf("target: %w", err)
	}
	if err := c.copyTables(ctx); err != nil {
		return fmt.Errorf("%w; the source has lost nothing, and the copy can be repeated", err)
	}
	c.progress.say("copied and verified %d rows; the source is retired, and nodes now need the new database", c.progress.total)
	return nil
}

// checkMarks reports whether the target holds an unfinished copy. It reopens a source that was retired just before that copy stopped.
func (c *copier) checkMarks(ctx context.Context) (repeated bool, err error) {
	unfinished, err := targetAttempt(ctx, c.target.sql)
	if err != nil {
		return false, err
	}
	switch retired, err := sourceAttempt(ctx, c.source.sql); {
	case err != nil || retired == "":
		return unfinished != "", err
	case retired != unfinished:
		return false, errCopied
	}
	return true, unmarkSource(ctx, c.source.sql, unfinished)
}

func (c *copier) checkEmpty(ctx context.Context) error {
	names, err := existing(ctx, c.target.sql)
	if err != nil {
		return err
	}
	for _, name := range names {
		used, err := hasRows(ctx, c.target.sql, name)
		if err != nil {
			return err
		}
		if used && name != goose.DefaultTablename {
			return fmt.Errorf("the target is not empty: table %q has rows; name a new database", name)
		}
	}
	return nil
}

func hasRows(ctx context.Context, db *sql.DB, table string) (has bool, err error) {
	err = db.QueryRowContext(ctx, "SELECT EXISTS (SELECT 1 FROM "+quoted(table)+")").Scan(&has)
	return has, err
}

// migrator returns the migrations of a database and its version, which must not be newer than this program.
func (s *SchemaStore) migrator(ctx context.Context) (*goose.Provider, int64, error) {
	provider, err := s.provider()
	if err != nil {
		return nil, 0, err
	}
	now, needed, err := provider.GetVersions(ctx)
	if err == nil && now > needed {
		err = fmt.Errorf("its schema has version %d, and this program knows only %d; use a newer release", now, needed)
	}
	return provider, now, err
}

func (c *copier) prepareSource(ctx context.Context) error {
	var verdict string
	if err := c.source.sql.QueryRowContext(ctx, "PRAGMA quick_check(1)").Scan(&verdict); err != nil {
		return err
	}
	if verdict != "ok" {
		return fmt.Errorf("the file is damaged; restore a backup: %q", verdict)
	}
	provider, _, err := c.source.Schema.migrator(ctx)
	if err == nil {
		_, err = provider.Up(ctx)
	}
	return err
}

// prepareTarget migrates the target. It marks it as an unfinished copy as soon as the first migration has created the table for the mark.
func (c *copier) prepareTarget(ctx context.Context, repeated bool) error {
	if err := c.target.Schema.completeVersionTable(ctx); err != nil {
		return err
	}
	provider, version, err := c.target.Schema.migrator(ctx)
	if err == nil && version == 0 {
		err = c.target.Schema.untilUnblocked(ctx, func() error {
			_, err := provider.UpByOne(ctx)
			return err
		})
	}
	if err != nil {
		return err
	}
	if err := markTarget(ctx, c.target.sql, c.attempt, repeated); err != nil {
		return err
	}
	c.progress.say("preparing the target's schema")
	return c.target.Schema.untilUnblocked(ctx, func() error {
		if _, err := provider.Up(ctx); err != nil {
			return err
		}
		return c.target.Schema.finishMigration(ctx)
	})
}

func (c *copier) copyTables(ctx context.Context) error {
	all, err := c.discover(ctx)
	if err != nil {
		return err
	}
	var births *tableCopy
	for _, t := range all {
		if t.name == "births" {
			births = t
		} else if err := t.replace(ctx, c.target); err != nil {
			return fmt.Errorf("table %s: %w", t.name, err)
		}
	}
	if births == nil {
		return errors.New("the target has no table births")
	}
	return c.switchOver(ctx, births)
}

// discover lists the tables that both databases have, and counts their rows.
func (c *copier) discover(ctx context.Context) (all []*tableCopy, err error) {
	names, err := sqliteTables(ctx, c.source.sql)
	if err != nil {
		return nil, err
	}
	there, err := existing(ctx, c.target.sql)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		if !slices.Contains(there, name) {
			if slices.ContainsFunc(tables(), func(t table) bool { return t.name == name }) {
				return nil, fmt.Errorf("the target has no table %s; name a new database", name)
			}
			c.progress.say("NOT copied: table %q does not belong to Teahouse; to copy it too, create it in the target first", name)
			continue
		}
		t, err := describeTable(ctx, c.source.sql, c.target.sql, name, c.progress)
		if err != nil {
			return nil, fmt.Errorf("table %s: %w", name, err)
		}
		c.progress.total += t.rows
		all = append(all, t)
	}
	return all, nil
}

// switchOver retires the source, and only then replaces the target's mark with the real bootstrap record.
func (c *copier) switchOver(ctx context.Context, births *tableCopy) error {
	tx, err := c.target.sql.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if _, err := tx.ExecContext(ctx, "DELETE FROM births"); err != nil {
		return err
	}
	if err := births.copy(ctx, tx, func(rows [][]any) error { return births.insert(ctx, tx, rows) }); err != nil {
		return fmt.Errorf("table births: %w", err)
	}
	if err := markSource(ctx, c.source.sql, c.attempt); err != nil {
		return err
	}
	return tx.Commit()
}

package gormstore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"slices"
	"strings"

	"github.com/pressly/goose/v3"

	"teahouse/pkg/base/durable"
)

// Snapshot writes the database, as it is at one moment, to a new SQLite file that only this user can read. Nodes may keep running, and
// their account is sufficient. A MySQL database becomes a SQLite file of the same schema version. After an error the file is useless.
func (s *SchemaStore) Snapshot(ctx context.Context, file string, notes io.Writer) error {
	created, err := os.OpenFile(file, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	if err := created.Close(); err != nil {
		return err
	}
	if s.Shared() {
		err = s.export(ctx, file, notes)
	} else { // not the backup API, which starts again after every write
		_, err = s.sql.ExecContext(ctx, "VACUUM INTO ?", file)
	}
	if err != nil {
		return fmt.Errorf("gormstore: cannot copy %s to %s: %w", s.Location(), file, err)
	}
	return durable.SyncFile(file)
}

// export is Snapshot for MySQL.
func (s *SchemaStore) export(ctx context.Context, file string, notes io.Writer) (err error) {
	conn, err := s.sql.Conn(ctx)
	if err != nil {
		return err
	}
	defer discard(conn)
	// The server waits while the file is written, which may take longer than abandonAfter.
	if _, err := conn.ExecContext(ctx, "SET wait_timeout = 600, net_write_timeout = 600"); err != nil {
		return err
	}
	from, err := conn.BeginTx(ctx, &sql.TxOptions{Isolation: sql.LevelRepeatableRead, ReadOnly: true})
	if err != nil {
		return err
	}
	defer from.Rollback()
	version, err := schemaVersion(ctx, from)
	if err != nil {
		return err
	}

	db, err := openSQLite(file, lockPoll, "journal_mode(MEMORY)", "synchronous(OFF)", "foreign_keys(0)")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close(), ignore(os.Remove(file+"-shm"), os.ErrNotExist)) }()
	db.SetMaxOpenConns(1)
	provider, err := newStore(&connection{cfg: Config{Logger: slog.New(slog.DiscardHandler)}, dialect: newSQLite(file), sql: db}).Schema.provider()
	if err != nil {
		return err
	}
	if _, err := provider.UpTo(ctx, version); err != nil {
		return err
	}
	names, err := sqliteTables(ctx, db)
	if err != nil {
		return err
	}
	for _, name := range names {
		if err := exportTable(ctx, from, db, name); err != nil {
			return fmt.Errorf("table %s: %w", name, err)
		}
	}
	there, err := existing(ctx, s.sql)
	for _, name := range there {
		if !slices.ContainsFunc(tables(), func(t table) bool { return t.name == name }) {
			fmt.Fprintf(notes, "NOT copied: table %q does not belong to Teahouse\n", name)
		}
	}
	return err
}

func sqliteTables(ctx context.Context, db *sql.DB) ([]string, error) {
	return column(ctx, db, "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*' AND name <> ? ORDER BY name", goose.DefaultTablename)
}

// rowQuerier is a database or a transaction.
type rowQuerier interface {
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

// schemaVersion reads the version of a database without writing to it. It refuses one that is newer than this program.
func schemaVersion(ctx context.Context, db rowQuerier) (version int64, err error) {
	if err := db.QueryRowContext(ctx, "SELECT MAX(version_id) FROM "+goose.DefaultTablename).Scan(&version); err != nil {
		return 0, err
	}
	files, err := migrations.ReadDir("migrations/sqlite")
	if err != nil {
		return 0, err
	}
	known, err := goose.NumericComponent(files[len(files)-1].Name())
	if err == nil && version > known {
		err = fmt.Errorf("its schema has version %d, and this program knows only %d; use a newer release", version, known)
	}
	return version, err
}

// exportTable copies a MySQL table into the empty SQLite table of the same name.
func exportTable(ctx context.Context, from *sql.Tx, to *sql.DB, name string) error {
	columns, err := column(ctx, to, "SELECT name FROM pragma_table_info(?) ORDER BY cid", name)
	if err != nil {
		return err
	}
	declared, err := column(ctx, to, "SELECT upper(type) FROM pragma_table_info(?) ORDER BY cid", name)
	if err != nil {
		return err
	}
	cells := make([]any, len(columns))
	for i, kind := range declared {
		switch kind {
		case "TEXT":
			cells[i] = new(sql.NullString)
		case "BLOB":
			cells[i] = new(sql.Null[[]byte])
		case "REAL":
			cells[i] = new(sql.NullFloat64)
		default:
			cells[i] = new(sql.NullInt64)
		}
	}
	tx, err := to.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	insert, err := tx.PrepareContext(ctx, "INSERT INTO "+quoted(name)+" VALUES (?"+strings.Repeat(",?", len(columns)-1)+")")
	if err != nil {
		return err
	}
	defer insert.Close()
	query, err := from.PrepareContext(ctx, "SELECT "+quotedList("", columns)+" FROM "+quoted(name)) // prepared, so that floats arrive exactly
	if err != nil {
		return err
	}
	defer query.Close()
	rows, err := query.QueryContext(ctx)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := rows.Scan(cells...); err != nil {
			return err
		}
		if _, err := insert.ExecContext(ctx, cells...); err != nil {
			return err
		}
	}
	if err := rows.Err(); err != nil {
		return err
	}
	return tx.Commit()
}

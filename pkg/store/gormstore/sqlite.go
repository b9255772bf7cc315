package gormstore

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/ncruces/go-sqlite3"
	sqlite "github.com/ncruces/go-sqlite3/driver" // without C
	"github.com/pressly/goose/v3"
	"gorm.io/gorm"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

//go:embed migrations
var migrations embed.FS

// newSQLite uses ncruces/go-sqlite3, because the usual driver and dialect add hundreds of megabytes to a user's first download.
func newSQLite(path string) *dialect {
	files, _ := fs.Sub(migrations, "migrations/sqlite") // fails only for an invalid path
	return &dialect{
		maxOpen:    4,
		goose:      goose.DialectSQLite3,
		migrations: files,
		writers:    make(chan struct{}, 1),
		retryable:  func(error) bool { return false }, // the busy timeout has already waited
		transient:  sqliteTransient,
		connect: func(cfg Config) (*sql.DB, error) {
			restrictSQLite(path, cfg.Logger)
			connector, err := sqliteConnector(path, cfg.Pool.LockTimeout, "journal_mode(WAL)", "synchronous(FULL)", "foreign_keys(1)")
			if err != nil {
				return nil, err
			}
			if cfg.Driver != nil {
				connector = cfg.Driver(connector)
			}
			return sql.OpenDB(connector), nil
		},
		gorm: func(db *sql.DB) gorm.Dialector { return sqliteDialector{db} },
		locked: func(ctx context.Context, _ *sql.DB, f func(context.Context) error) error {
			return sqliteLocked(ctx, path+".lock", f)
		},
	}
}

// sqliteTransient reports whether a call has waited in vain for the file's lock, or behind another call that waits for it.
func sqliteTransient(err error) bool {
	return errors.Is(err, sqlite3.BUSY) || errors.Is(err, context.DeadlineExceeded) || game.CodeOf(err, wirepb.Code_INTERNAL) == wirepb.Code_BUSY
}

// unlockedPause spaces the attempts of UntilUnlocked: SQLite refuses some locks without waiting for them.
const unlockedPause = 100 * time.Millisecond

// UntilUnlocked repeats f while another process holds the lock of a SQLite file, until ctx ends. f must be safe to repeat.
func (s *SchemaStore) UntilUnlocked(ctx context.Context, f func() error) error {
	for warned := false; ; warned = true {
		err := f()
		if !errors.Is(err, sqlite3.BUSY) {
			return err
		}
		if !warned {
			s.cfg.Logger.Warn("waiting for the database; another process has locked its file", "database", s.Location())
		}
		if !retry.Sleep(ctx, unlockedPause) {
			return fmt.Errorf("%w: %w", context.Cause(ctx), err)
		}
	}
}

// restrictSQLite makes a restored database private: sqlite3 creates its copies readable by all users. It leaves alone a file that is
// no database, since the path may be a mistake. openSQLite reports whatever remains unsafe.
func restrictSQLite(path string, log *slog.Logger) {
	const magic = "SQLite format 3\x00"
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() {
		return
	}
	file, err := os.Open(path)
	if err != nil {
		return
	}
	defer file.Close()
	if header, err := io.ReadAll(io.LimitReader(file, int64(len(magic)))); err != nil || string(header) != magic {
		return
	}
	for _, suffix := range []string{"", "-wal", "-shm", ".lock"} {
		if keyfile.Restrict(path + suffix) {
			log.Warn("other users could read a database file; it is now private", "file", path+suffix)
		}
	}
}

func openSQLite(path string, busy time.Duration, pragmas ...string) (*sql.DB, error) {
	connector, err := sqliteConnector(path, busy, pragmas...)
	if err != nil {
		return nil, err
	}
	return sql.OpenDB(connector), nil
}

// sqliteConnector names the file as a URI, so that no character of its path is taken for a parameter.
// Every transaction takes the write lock when it begins: one that reads first and writes later
// would fail at once if another writer came first, without waiting for the busy timeout. Durability
// is FULL, however SQLite was built: in WAL mode that is one fsync per commit.
func sqliteConnector(path string, busy time.Duration, pragmas ...string) (driver.Connector, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return nil, fmt.Errorf("gormstore: %w", err)
	}
	// SQLite would create a file that everybody may read, and archives hold tiles that are hidden
	// during their round. For the same reason one that is there must be open to nobody else.
	names := []string{path}
	if len(pragmas) > 0 { // WAL mode shares its index in a file beside it
		names = append(names, path+"-shm")
	}
	for _, name := range names {
		file, err := keyfile.OpenPrivate(name, os.O_CREATE|os.O_RDWR)
		if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrPermission) {
			return nil, fmt.Errorf("gormstore: %w; check that its directory exists and belongs to this user", err)
		}
		if err != nil {
			return nil, fmt.Errorf("gormstore: %w", err)
		}
		file.Close()
	}
	query := url.Values{
		"_txlock": {"immediate"},
		"modeof":  {path}, // of the write-ahead log
		"_pragma": append([]string{fmt.Sprintf("busy_timeout(%d)", busy.Milliseconds())}, pragmas...),
	}
	uri := url.URL{Scheme: "file", Path: filepath.ToSlash(path), RawQuery: strings.ReplaceAll(query.Encode(), "+", "%20")} // SQLite takes + for itself
	connector, err := new(sqlite.SQLite).OpenConnector(uri.String())
	if err != nil {
		return nil, fmt.Errorf("gormstore: %w", err)
	}
	return keepingConnector{connector}, nil
}

// sqliteLocked uses the write lock of a separate database, because schema changes and the change to
// WAL mode cannot run inside a transaction of the real one. The system frees the lock when the
// process dies.
func sqliteLocked(ctx context.Context, path string, f func(context.Context) error) error {
	db, err := openSQLite(path, lockPoll)
	if err != nil {
		return err
	}
	defer db.Close()
	tx, err := db.BeginTx(ctx, nil)
	for errors.Is(err, sqlite3.BUSY) && ctx.Err() == nil {
		tx, err = db.BeginTx(ctx, nil)
	}
	if err != nil {
		return fmt.Errorf("lock %s: %w", filepath.Base(path), cmp.Or(ctx.Err(), err))
	}
	defer tx.Rollback() // nothing to commit: only the lock matters
	return f(ctx)
}

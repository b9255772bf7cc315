// Package gormstore keeps results, player totals and the cluster's birth record in a SQL database
// through gorm: SQLite for one host, MySQL for several.
//
//	store, err := gormstore.Open(ctx, gormstore.Config{DSN: "sqlite:/var/lib/teahouse/teahouse.db"})
//	defer store.Close()
//	err = store.Migrate(ctx)
//	err = store.Settle(ctx, result) // game.Results
//
// It has no cache. With MySQL it follows a switchover of the primary. It retries only transactions
// that had no effect: a deadlock's victim, or one that met a demoted primary. Packages that choose technologies (a node's host, tools) may
// import it; all others use the contracts of pkg/game.
package gormstore

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/pressly/goose/v3"
	"gorm.io/gorm"
	gormlogger "gorm.io/gorm/logger"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

var (
	_ store.Results  = (*Store)(nil)
	_ store.Births   = (*Store)(nil)
	_ store.Deeds    = (*Store)(nil)
	_ store.Accounts = (*Store)(nil)
)

// ErrUnreachable means that the database is down, overloaded, locked or read-only, so that a later call may succeed. Open, Migrate, Born and Bear wrap it.
var ErrUnreachable = errors.New("database unreachable")

// Config says where the database is and sets bounds on its use.
type Config struct {
	// DSN is "sqlite:/path/file.db", "mysql://user:pass@host:port/db" or "mysql:user:pass@tcp(host:port)/db". It may hold a password,
	// so it appears in no log and no error; with "file:/path" it is read from a file of mode 0600, and
	// in no list of processes either. Changed MySQL credentials in that file, and changed TLS files, are reloaded.
	DSN string

	// Existing refuses a file of SQLite that is not there, instead of making it.
	Existing bool

	Pool Pool

	// TimeZone is the one in whose days results are counted; nil = UTC. All nodes need the same.
	TimeZone *time.Location

	// Packed reads an archive that has left the database; nil = nobody can here.
	Packed func(context.Context, store.Pack, store.InPack) ([]byte, error)

	// Driver wraps the driver of a SQLite database, so that a simulation can put a network in front of it. May be nil.
	Driver func(driver.Connector) driver.Connector

	// Inventory returns a game's current declaration, or nil. It completes the inventories of tables, settlements and InventoriesOf.
	// May be nil.
	Inventory func(name string) *game.Inventory

	// Logger gets retried transactions, migrations and skipped inventory changes; default none.
	Logger *slog.Logger
}

const (
	// connectWithin bounds the first connection, and each statement about the migration lock.
	connectWithin = 30 * time.Second
	// lockPoll is how long one attempt to take the migration lock waits.
	lockPoll = time.Second
)

// dialect is what differs between the databases.
type dialect struct {
	shared     bool     // several hosts may use one database
	primary    *primary // nil = there is no server
	maxOpen    int
	goose      goose.Dialect
	migrations fs.FS
	tx         *sql.TxOptions
	rowLocks   bool
	// writers, if not nil, has one token: the database allows one writer at a time, and queueing
	// here is cheaper and fairer than polling its file lock.
	writers chan struct{}
	// retryable reports whether the database rolled the transaction back and it may succeed when
	// run again.
	retryable func(error) bool
	// transient reports whether an error may go away without a change of configuration or data.
	transient func(error) bool
	connect   func(Config) (*sql.DB, error)
	gorm      func(*sql.DB) gorm.Dialector
	// locked runs f while no other process does so. It may use a connection of db besides those
	// that f uses.
	locked func(ctx context.Context, db *sql.DB, f func(context.Context) error) error
	// grant, if not nil, passes on the rights to what a migration has made.
	grant func(context.Context, *sql.DB) error
}

// Store is safe for concurrent use.
type Store struct {
	cfg     Config
	dialect *dialect
	db      *gorm.DB
	sql     *sql.DB

	// visitors has a token for each call that is no settlement: the connections beyond its capacity are settlement's.
	visitors                           chan struct{}
	settling                           chan struct{} // has a token for each transaction that settles hands
	unsettled                          queue
	waited, waitedMS, refused, queries atomic.Int64
	health                             health
	webhooks                           atomic.Bool                    // see EnableWebhooks
	turnsAfter                         atomic.Int64                   // see pendingTurns
	restores                           atomic.Pointer[store.Restores] // see Restores
	guard                              atomic.Pointer[Guard]          // nil = all calls may use the database
	skipped                            atomic.Pointer[skippedChange]  // the latest; nil = none

	stopFollowing context.CancelFunc // ends followCredentials; nil = it does not run
	following     sync.WaitGroup
}

// Open connects. It does not migrate. The error wraps ErrUnreachable if waiting may help.
func Open(ctx context.Context, cfg Config) (*Store, error) {
	kind, rest, _ := strings.Cut(cfg.DSN, ":")
	var dsnFile string
	if kind == "file" {
		dsnFile = rest
		var err error
		if cfg.DSN, err = readDSN(rest); err != nil {
			return nil, fmt.Errorf("gormstore: %w", err)
		}
		kind, rest, _ = strings.Cut(cfg.DSN, ":")
	}
	var d *dialect
	switch {
	case kind == "sqlite" && rest != "":
		if _, err := os.Stat(rest); cfg.Existing && err != nil {
			return nil, fmt.Errorf("gormstore: database file not found: %w", err)
		}
		d = newSQLite(rest)
	case kind == "mysql" && rest != "":
		d = newMySQL(rest)
	default:
		return nil, errors.New(`gormstore: the DSN must begin with "sqlite:", "mysql:" or "file:"`)
	}
	var err error
	if cfg.Pool, err = cfg.Pool.withDefaults(d); err != nil {
		return nil, err
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	db, err := d.connect(cfg)
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(cfg.Pool.MaxOpen)
	db.SetMaxIdleConns(cfg.Pool.MaxIdle)
	if d.shared { // SQLite's connections stay open: their lock tells Copy that a node is running
		db.SetConnMaxLifetime(cfg.Pool.MaxLifetime)
	}
	s := &Store{cfg: cfg, dialect: d, sql: db, visitors: make(chan struct{}, cfg.Pool.MaxOpen-max(1, cfg.Pool.MaxOpen/4)), settling: make(chan struct{}, 1)}
	connect := func(ctx context.Context) (err error) {
		ctx, cancel := context.WithTimeout(ctx, max(cfg.Pool.Timeout, connectWithin))
		defer cancel()
		if err := db.PingContext(ctx); err != nil {
			return err
		}
		s.db, err = gorm.Open(d.gorm(db), &gorm.Config{
			SkipDefaultTransaction: true,
			// Errors are returned; gorm's own log would show hidden tiles of archives.
			Logger: gormlogger.Discard,
		})
		if err != nil {
			return err
		}
		return s.count()
	}
	if d.shared {
		err = connect(ctx)
	} else { // the first connection may change SQLite's journal mode, so processes that start together take turns
		stop := s.reportProgress(ctx)
		err = d.locked(ctx, db, func(ctx context.Context) error {
			return s.UntilUnlocked(ctx, func() error { return connect(ctx) })
		})
		stop()
	}
	if err != nil {
		db.Close()
		return nil, fmt.Errorf("gormstore: open %s: %w%s", kind, s.unavailable(err), advice(err))
	}
	if d.primary != nil {
		following, stop := context.WithCancel(context.Background())
		s.stopFollowing = stop
		s.following.Go(func() { s.followCredentials(following, dsnFile) })
	}
	return s, nil
}

// advice says what to do about the usual reasons why a first connection fails.
func advice(err error) string {
	switch {
	case serverSaid(err, 3159):
		return "; turn TLS on in the DSN: ?ssl-ca=/path/ca.pem, or ?ssl-mode=VERIFY_IDENTITY for a public CA" + ifParameters
	case serverSaid(err, 1045):
		return "; check the user and password in the DSN, and whether the account requires TLS"
	case serverSaid(err, 1049):
		return "; create the database first"
	case serverSaid(err, 1193):
		return "; remove that parameter from the DSN"
	}
	return ""
}

// Close waits for running calls.
func (s *Store) Close() error {
	if s.stopFollowing != nil {
		s.stopFollowing()
		s.following.Wait()
	}
	return s.sql.Close()
}

// Shared reports whether processes on several hosts may use this database.
func (s *Store) Shared() bool { return s.dialect.shared }

// read runs f outside a transaction.
func (s *Store) read(ctx context.Context, f func(db *gorm.DB) error) error {
	ctx, cancel := context.WithTimeout(ctx, s.cfg.Pool.Timeout)
	defer cancel()
	return s.guarded(ctx, func(still func() error) error {
		leave, err := s.enter(ctx, s.visitors, s.cfg.Pool.Wait)
		if err != nil {
			return err
		}
		defer leave()
		err = f(s.db.WithContext(ctx))
		return cmp.Or(still(), err)
	})
}

// maxTries bounds the attempts for a deadlock's victim.
const maxTries = 8

// deadlockPause lets the other transactions finish. A victim that retries at once tends to lose again.
var deadlockPause = retry.Backoff{Min: 5 * time.Millisecond, Max: 50 * time.Millisecond}

// write runs f in a transaction that takes effect as a whole or not at all (see strictly). f runs again after a deadlock, so it must
// not read what an earlier run has assigned.
func (s *Store) write(ctx context.Context, f func(tx *gorm.DB) error) error {
	return s.guardedWrite(ctx, f, func(f func(tx *gorm.DB) error) error {
		leave, err := s.enter(ctx, s.visitors, s.cfg.Pool.Wait)
		if err != nil {
			return err
		}
		defer leave()
		err = s.transact(ctx, s.cfg.Pool.Wait, f)
		s.health.writes.note(err, lockedOrFull(err))
		return err
	})
}

// settle is write for what play waits for: it has connections of its own, and is not refused while there is time.
func (s *Store) settle(ctx context.Context, f func(tx *gorm.DB) error) error {
	return s.guardedWrite(ctx, f, func(f func(tx *gorm.DB) error) error {
		err := s.transact(ctx, s.cfg.Pool.Timeout, f)
		s.health.noteSettlement(err)
		return err
	})
}

// transact runs a transaction that writes.
func (s *Store) transact(ctx context.Context, wait time.Duration, f func(tx *gorm.DB) error) error {
	began := time.Now()
	err := s.inTransaction(ctx, wait, f)
	if err == nil {
		s.health.committed.Store(&began)
	}
	return err
}

// readPrimary runs f in a transaction, because a read outside one could reach a replica that lags. It does not wait behind clients'
// queries, and its success is no proof that writes work.
func (s *Store) readPrimary(ctx context.Context, f func(tx *gorm.DB) error) error {
	return s.inTransaction(ctx, s.cfg.Pool.Wait, f)
}

func (s *Store) inTransaction(ctx context.Context, wait time.Duration, f func(tx *gorm.DB) error) error {
	ctx, cancel := context.WithTimeout(ctx, s.cfg.Pool.Timeout)
	defer cancel()
	if w := s.dialect.writers; w != nil {
		leave, err := s.enter(ctx, w, wait)
		if err != nil {
			return err
		}
		defer leave()
	}
	for try := 1; ; try++ {
		err := s.db.WithContext(ctx).Transaction(strictly(f), s.dialect.tx)
		// The server was demoted during the transaction, or stands behind a proxy that hides that.
		demoted := try == 1 && refusedAsReadOnly(err) && !errors.Is(err, errReadOnly)
		stale := demoted || Denied(err) // a session keeps its privileges on the database even after a GRANT
		if p := s.dialect.primary; stale && p != nil {
			p.retire(p.generation.Load(), demoted)
		}
		if err == nil || try == maxTries || !demoted && !s.dialect.retryable(err) || ctx.Err() != nil {
			return err
		}
		s.cfg.Logger.DebugContext(ctx, "retrying transaction", "try", try, "err", err)
		if !retry.Sleep(ctx, deadlockPause.Jittered(try)) {
			return err
		}
	}
}

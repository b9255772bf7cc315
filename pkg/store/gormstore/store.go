// Package gormstore keeps results, player totals and the cluster's birth record in a SQL database
// through gorm: SQLite for one host, MySQL for several.
//
//	store, err := gormstore.Open(ctx, gormstore.Config{DSN: "sqlite:/var/lib/teahouse/teahouse.db"})
//	defer store.Close()
//	err = store.Schema.Migrate(ctx)
//	err = store.Results.Settle(ctx, result)
//
// It has no cache. With MySQL it follows a switchover of the primary. It retries only transactions
// that had no effect: a deadlock's victim, or one that met a demoted primary. Packages that choose technologies (a node's host, tools) may
// import it; all others use the contracts of pkg/store.
package gormstore

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"sync"
	"time"

	"gorm.io/gorm"
	gormlogger "gorm.io/gorm/logger"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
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

// Store is an open database, with a store for each subject. Its own methods are about the connection and its health.
// All are safe for concurrent use.
type Store struct {
	*connection

	Accounts    *AccountStore
	Audit       *AuditStore
	Buckets     *BucketStore
	Carryover   *CarryoverStore
	Chat        *ChatStore
	Dailies     *DailyStore
	History     *HistoryStore
	Inventories *InventoryStore
	Ladder      *LadderStore
	Links       *LinkStore
	Marks       *MarkStore
	Matches     *MatchStore
	Moderation  *ModerationStore
	Packs       *PackStore
	People      *PeopleStore
	Results     *ResultStore
	Retention   *RetentionStore
	Schema      *SchemaStore
	Standings   *StandingStore
	Webhooks    *WebhookStore

	stopFollowing context.CancelFunc // ends followCredentials; nil = it does not run
	following     sync.WaitGroup
}

// newStore creates the subject stores. One that writes another's rows in its own transaction gets that store.
func newStore(c *connection) *Store {
	s := &Store{connection: c}
	s.Accounts = &AccountStore{c}
	s.Audit = &AuditStore{c}
	s.Buckets = &BucketStore{c}
	s.Dailies = &DailyStore{c}
	s.Ladder = &LadderStore{c}
	s.Links = &LinkStore{c}
	s.Marks = &MarkStore{c}
	s.Moderation = &ModerationStore{c}
	s.Packs = &PackStore{c}
	s.People = &PeopleStore{c}
	s.Schema = &SchemaStore{c}
	s.Standings = &StandingStore{c}
	s.Carryover = &CarryoverStore{connection: c, marks: s.Marks}
	s.Retention = &RetentionStore{connection: c, accounts: s.Accounts}
	s.History = &HistoryStore{connection: c, marks: s.Marks, schema: s.Schema}
	s.Chat = &ChatStore{connection: c, history: s.History}
	s.Inventories = &InventoryStore{connection: c, history: s.History}
	s.Webhooks = &WebhookStore{connection: c, history: s.History, marks: s.Marks}
	s.Matches = &MatchStore{connection: c, chat: s.Chat, webhooks: s.Webhooks}
	s.Results = &ResultStore{connection: c, inventories: s.Inventories, packs: s.Packs, webhooks: s.Webhooks, settling: make(chan struct{}, 1)}
	return s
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
	s := newStore(&connection{cfg: cfg, dialect: d, sql: db, visitors: make(chan struct{}, cfg.Pool.MaxOpen-max(1, cfg.Pool.MaxOpen/4))})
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
		stop := s.Schema.reportProgress(ctx)
		err = d.locked(ctx, db, func(ctx context.Context) error {
			return s.Schema.UntilUnlocked(ctx, func() error { return connect(ctx) })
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

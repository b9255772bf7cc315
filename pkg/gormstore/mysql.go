package gormstore

import (
	"context"
	"crypto/sha1"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"
	"unicode"

	mysqldriver "github.com/go-sql-driver/mysql"
	"github.com/pressly/goose/v3"
	"gorm.io/driver/mysql"
	"gorm.io/gorm"
)

func newMySQL(dsn string) *dialect {
	files, _ := fs.Sub(migrations, "migrations/mysql") // fails only for an invalid path
	connector := new(primary)
	return &dialect{
		primary:    connector,
		shared:     true,
		maxOpen:    16,
		goose:      goose.DialectMySQL,
		migrations: files,
		// Read committed takes no gap locks in searches, so hands without a player in common do not
		// wait for each other.
		tx:        &sql.TxOptions{Isolation: sql.LevelReadCommitted},
		rowLocks:  true,
		retryable: mysqlRetryable,
		connect:   func(cfg Config) (*sql.DB, error) { return openMySQL(dsn, cfg, connector) },
		gorm: func(db *sql.DB) gorm.Dialector {
			// MariaDB's RETURNING returns the old row when an insert did nothing, which gorm counts
			// as inserted.
			return mysql.New(mysql.Config{Conn: db, DisableWithReturning: true})
		},
		locked: mysqlLocked,
		grant:  mysqlGrant,
	}
}

// mysqlSession sets what the store depends on. It runs last on each new connection, so it overrides the server's defaults, init_connect and the DSN.
const mysqlSession = "SET NAMES utf8mb4 COLLATE utf8mb4_general_ci, sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION', time_zone = '+00:00', " +
	"autocommit = 1, completion_type = 'NO_CHAIN', sql_safe_updates = 0, sql_select_limit = 18446744073709551615, sql_big_selects = 1, " +
	"sql_auto_is_null = 0, unique_checks = 1, foreign_key_checks = 1, innodb_lock_wait_timeout = %d"

func openMySQL(dsn string, cfg Config, p *primary) (*sql.DB, error) {
	c, err := parseMySQL(dsn)
	if err == nil {
		err = errors.Join(applyTLS(c), c.Apply(mysqldriver.Charset("utf8mb4", "utf8mb4_general_ci")))
	}
	if err != nil {
		return nil, fmt.Errorf("gormstore: %w", err)
	}
	if c.Timeout == 0 {
		c.Timeout = cfg.Pool.Timeout
	}
	c.ReadTimeout, c.WriteTimeout = 0, 0 // contexts bound calls; these would cut migrations short
	c.ClientFoundRows = false            // an insert that changed nothing must not count
	c.RejectReadOnly = false             // it would hide the cause; primary does its work
	c.ParseTime, c.Loc = true, time.UTC
	c.ColumnsWithAlias, c.MultiStatements, c.AllowAllFiles = false, false, false
	c.Logger = &mysqldriver.NopLogger{}
	p.session = fmt.Sprintf(mysqlSession, max(1, int(cfg.Pool.LockTimeout/time.Second)))
	if p.Connector, err = mysqldriver.NewConnector(c); err != nil {
		return nil, errors.New("gormstore: the DSN's parameters contradict each other")
	}
	return sql.OpenDB(p), nil
}

// asciiKey prepares a caller's text for comparison with an ASCII column. MySQL fails such a query for any other text, so that becomes NULL,
// which equals nothing.
func asciiKey(text string) sql.NullString {
	return sql.NullString{String: text, Valid: !strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII })}
}

// mysqlDeadlock is the server's error number for a deadlock's victim.
const mysqlDeadlock = 1213

func mysqlRetryable(err error) bool {
	var e *mysqldriver.MySQLError
	return errors.As(err, &e) && e.Number == mysqlDeadlock
}

// lockName is that of the migration lock. Names are server-wide and at most 64 characters long. All releases must agree on it.
func lockName(database string) string { return fmt.Sprintf("teahouse-%x", sha1.Sum([]byte(database))) }

// mysqlLocked holds a named lock on the server, which frees it when the connection breaks.
func mysqlLocked(ctx context.Context, db *sql.DB, f func(context.Context) error) error {
	conn, err := db.Conn(ctx)
	if err != nil {
		return err
	}
	defer conn.Close()
	defer conn.Raw(func(any) error { return driver.ErrBadConn }) // closes the connection, and so frees the lock
	// Each question is short, so that a silent server is noticed however long the migration takes.
	ask := func(ctx context.Context, into any, query string, args ...any) error {
		ctx, cancel := context.WithTimeout(ctx, connectWithin)
		defer cancel()
		return conn.QueryRowContext(ctx, query, args...).Scan(into)
	}
	var database string
	if err := ask(ctx, &database, "SELECT DATABASE()"); err != nil {
		return err
	}
	for got := (sql.NullInt64{}); got.Int64 != 1; {
		if err := ask(ctx, &got, "SELECT GET_LOCK(?, ?)", lockName(database), int(lockPoll/time.Second)); err != nil {
			return err
		}
	}
	// An idle connection would be closed by wait_timeout or a proxy, and a second process would then migrate too.
	locked, lose := context.WithCancelCause(ctx)
	defer lose(nil)
	defer every(lockPoll, func() {
		if err := ask(locked, new(int), "SELECT 1"); err != nil {
			lose(fmt.Errorf("lost the migration lock: %w", err))
		}
	})()
	if err = f(locked); err != nil && locked.Err() != nil {
		return context.Cause(locked)
	}
	return err
}

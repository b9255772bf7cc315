package gormstore

import (
	"context"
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
		transient: transient,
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
	"sql_auto_is_null = 0, unique_checks = 1, foreign_key_checks = 1, innodb_lock_wait_timeout = %d, " +
	"auto_increment_increment = 1, auto_increment_offset = 1, default_storage_engine = InnoDB, sql_quote_show_create = 1, " +
	"max_sort_length = 1024, lock_wait_timeout = %[1]d, wait_timeout = %[2]d, net_read_timeout = %[2]d, net_write_timeout = %[2]d" +
	" /*M! , max_statement_time = 0 */ /*!80000 , max_execution_time = 0 */" // MariaDB reads the first comment, MySQL the second

// mysqlIsolation covers reads outside transactions. MySQL and MariaDB have different names for its variable.
const mysqlIsolation = "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED"

// minPacket is the max_allowed_packet that the largest record needs. A session cannot raise it.
const minPacket = 16 << 20

func maxPacket(ctx context.Context, db *sql.DB) (size int, err error) {
	err = db.QueryRowContext(ctx, "SELECT @@max_allowed_packet").Scan(&size)
	return size, err
}

// checkPacket warns about a server that cannot store the largest hands.
func (s *SchemaStore) checkPacket(ctx context.Context) error {
	size, err := maxPacket(ctx, s.sql)
	if err != nil {
		return fmt.Errorf("gormstore: %w", err)
	}
	if size < minPacket {
		s.cfg.Logger.Warn("the database's max_allowed_packet is too small for the largest hands; raise it", "bytes", size, "needed", minPacket)
	}
	return nil
}

// abandonAfter is how long the server waits for a silent client, between statements or within one, before it closes the session and
// frees its locks. A machine that loses power closes no socket, and MySQL has no timeout for transactions alone. The pool closes idle
// connections after half of this time.
const abandonAfter = 10 * time.Second

func openMySQL(dsn string, cfg Config, p *primary) (*sql.DB, error) {
	first, err := loadCredentials(dsn, cfg.Pool.Timeout)
	if err != nil {
		return nil, fmt.Errorf("gormstore: %w", err)
	}
	p.credentials.Store(first)
	p.session = fmt.Sprintf(mysqlSession, max(1, int(cfg.Pool.LockTimeout/time.Second)), int(abandonAfter/time.Second))
	db := sql.OpenDB(p)
	p.shared.db, p.shared.maxIdle, p.shared.log = db, cfg.Pool.MaxIdle, cfg.Logger
	db.SetConnMaxIdleTime(abandonAfter / 2)
	return db, nil
}

// mysqlConnector reads the TLS files of c and overrides the driver options that the store depends on.
func mysqlConnector(c *mysqldriver.Config, dialTimeout time.Duration) (driver.Connector, error) {
	if err := errors.Join(applyTLS(c), c.Apply(mysqldriver.Charset("utf8mb4", "utf8mb4_general_ci"))); err != nil {
		return nil, err
	}
	if c.Timeout == 0 {
		c.Timeout = dialTimeout
	}
	c.ReadTimeout, c.WriteTimeout = 0, 0 // contexts bound calls; these would cut migrations short
	c.ClientFoundRows = false            // an insert that changed nothing must not count
	c.RejectReadOnly = false             // it would hide the cause; primary does its work
	c.ParseTime, c.Loc = true, time.UTC
	c.ColumnsWithAlias, c.MultiStatements, c.AllowAllFiles = false, false, false
	c.Logger = &mysqldriver.NopLogger{}
	connector, err := mysqldriver.NewConnector(c)
	if err != nil {
		return nil, errors.New("the DSN's parameters contradict each other")
	}
	return connector, nil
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

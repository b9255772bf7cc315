package gormstore_test

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"reflect"
	"strings"
	"testing"

	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// startMariaDB returns a server that lives as long as the test.
func startMariaDB(t *testing.T) *daemon.MariaDB {
	t.Helper()
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	server, err := daemon.StartMariaDB(t.Context(), t.TempDir())
	if errors.Is(err, daemon.ErrNotInstalled) {
		t.Skipf("SKIPPED: MySQL is NOT tested: %v", err)
	}
	must(t, err)
	t.Cleanup(server.Stop)
	must(t, server.Exec(t.Context(), "SET GLOBAL innodb_flush_log_at_trx_commit = 0"))
	return server
}

// textColumns lists the definitions of all text columns, and the default collation of their tables.
func (d database) textColumns(t *testing.T) [][]string {
	return d.strings(t, `SELECT table_name, table_collation, column_name, column_type, collation_name, is_nullable, column_default
		FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
		WHERE table_schema = DATABASE() AND collation_name IS NOT NULL ORDER BY table_name, ordinal_position`)
}

func TestServerDefaults(t *testing.T) {
	server := startMariaDB(t)
	must(t, server.Exec(t.Context(),
		"SET GLOBAL innodb_default_row_format = 'compact', default_storage_engine = 'MEMORY', auto_increment_increment = 7, auto_increment_offset = 3, "+
			"sql_quote_show_create = 0, max_allowed_packet = 4194304",
		"SET GLOBAL TRANSACTION ISOLATION LEVEL READ UNCOMMITTED",
		"CREATE DATABASE teahouse CHARACTER SET latin1"))
	dsn := server.DSN("teahouse")
	var log bytes.Buffer
	s, err := gormstore.Open(t.Context(), gormstore.Config{DSN: dsn, Logger: slog.New(slog.NewTextHandler(&log, nil))})
	must(t, err)
	must(t, errors.Join(s.Schema.Migrate(t.Context()), s.Close()))
	if !strings.Contains(log.String(), "max_allowed_packet") {
		t.Errorf("no warning about the small packet:\n%s", &log)
	}

	db := look(t, dsn)
	if other := db.strings(t, "SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE() AND engine <> 'InnoDB'"); len(other) > 0 {
		t.Errorf("not in InnoDB: %v", other)
	}
	s = open(t, dsn)
	must(t, errors.Join(s.Results.Settle(t.Context(), handOf(1)), s.Results.Settle(t.Context(), handOf(2))))
	if ids := fmt.Sprint(db.strings(t, "SELECT id FROM settlements")); ids != "[[1] [2]]" {
		t.Errorf("the hands have the ids %s", ids)
	}
	tx, err := db.Begin()
	must(t, err)
	_, err = tx.Exec("UPDATE players SET name = 'uncommitted'")
	must(t, err)
	if p, err := s.Results.Profile(t.Context(), 1); err != nil || p.Name == "uncommitted" {
		t.Errorf("read %+v, %v", p, err)
	}
	must(t, tx.Rollback())

	must(t, server.Exec(t.Context(), "CREATE DATABASE mixed"))
	t.Run("Collations", func(t *testing.T) { testCollations(t, server.DSN("mixed"), accounts(t, server.DSN("mixed"))) })
}

// testCollations mixes the collations of a migrated database, as a move between servers or an operator's CONVERT TO does.
func testCollations(t *testing.T, dsn string, by map[string]string) {
	ctx := t.Context()
	db, node := look(t, dsn), open(t, by[gormstore.Service])
	furnish(t, node)
	columns, rows := db.textColumns(t), db.rows(t)
	for table, collation := range map[string]string{
		"erasures": "utf8mb4_unicode_ci", "scores": "utf8mb4_unicode_520_ci", "players": "utf8mb4_bin", "names": "utf8mb4_general_ci", "accounts": "utf8mb4_unicode_ci",
	} {
		db.strings(t, "ALTER TABLE "+table+" CONVERT TO CHARACTER SET utf8mb4 COLLATE "+collation)
	}
	db.strings(t, "CREATE TABLE foreign_notes (note VARCHAR(9) PRIMARY KEY) ENGINE = InnoDB COLLATE utf8mb4_unicode_ci")
	foreign := db.strings(t, "SHOW CREATE TABLE foreign_notes")

	if err := node.Schema.Migrate(ctx); err == nil || !strings.Contains(err.Error(), "node database migrate") {
		t.Errorf("a node that may not repair the schema: %v", err)
	}
	must(t, errors.Join(open(t, by[gormstore.Migration]).Schema.Migrate(ctx), node.Schema.Migrate(ctx)))
	if got := db.strings(t, "SHOW CREATE TABLE foreign_notes"); !reflect.DeepEqual(got, foreign) {
		t.Errorf("another program's table was changed: %v", got)
	}
	db.strings(t, "DROP TABLE foreign_notes")
	if got := db.textColumns(t); !reflect.DeepEqual(got, columns) {
		t.Errorf("the repaired columns:\n%v\nwant\n%v", got, columns)
	}
	if !reflect.DeepEqual(db.rows(t), rows) {
		t.Error("the repair changed rows")
	}

	hand := handOf(6)
	hand.Names[0] = "Ann"
	must(t, node.Results.Settle(ctx, hand))
	must(t, node.Accounts.Register(ctx, store.Account{Player: 500, Name: "Bö", Key: "bö"})) // must not collide with the existing name "bo"
	if found, err := node.Moderation.SearchPlayers(ctx, "", "AN", 9); err != nil || len(found) == 0 {
		t.Errorf("a search in capitals: %v, %v", found, err)
	}
}

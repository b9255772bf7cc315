package gormstore_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/game/budget"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// onLine receives the progress of a copy.
type onLine func(line string)

func (f onLine) Write(p []byte) (int, error) { f(string(p)); return len(p), nil }

// inSQLite runs statements, closes the database again and returns its rows.
func inSQLite(t *testing.T, dsn string, statements ...string) map[string][][]string {
	t.Helper()
	db := look(t, dsn)
	defer db.Close()
	for _, statement := range statements {
		_, err := db.Exec(statement)
		must(t, err)
	}
	return comparableRows(t, db)
}

// comparableRows writes SQLite's booleans as MySQL does.
func comparableRows(t *testing.T, db database) map[string][][]string {
	all := db.rows(t)
	for _, rows := range all {
		for _, row := range rows {
			for i, value := range row {
				if number, is := map[string]string{"false": "0", "true": "1"}[value]; is {
					row[i] = number
				}
			}
		}
	}
	return all
}

// furnishedSQLite returns a closed database with rows in every table.
func furnishedSQLite(t *testing.T) string {
	dsn := sqliteDSN(t)
	s := open(t, dsn)
	must(t, s.Schema.Migrate(t.Context()))
	furnish(t, s)
	must(t, s.Close())
	return dsn
}

// start returns the error that a starting node gets from the database. If a node would refuse the database, Renew must fail too.
func start(t *testing.T, dsn string) error {
	t.Helper()
	s := open(t, dsn)
	defer s.Close()
	must(t, s.Schema.Migrate(t.Context()))
	_, err := s.History.Born(t.Context())
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		if _, renewed := s.History.Renew(t.Context(), time.Now()); renewed == nil {
			t.Errorf("renewed a database that a node refuses with %v", err)
		}
	}
	return err
}

func wantErrorText(t *testing.T, what string, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Fatalf("%s: %v, want %q", what, err, text)
	}
}

func TestCopyRefusesWrongSources(t *testing.T) {
	dir := t.TempDir()
	must(t, errors.Join(os.WriteFile(filepath.Join(dir, "empty"), nil, 0o600), os.WriteFile(filepath.Join(dir, "text"), []byte(strings.Repeat("notes\n", 99)), 0o600)))
	used := sqliteDSN(t)
	node := open(t, used)
	must(t, node.Schema.Migrate(t.Context()))
	for source, want := range map[string]string{
		"sqlite:" + dir + "/missing": "no such file",
		"sqlite:" + dir + "/empty":   "not a Teahouse database",
		"sqlite:" + dir + "/text":    "not a Teahouse database",
		"mysql://u:secret@db/x":      "expected a SQLite database",
		used:                         "stop the node",
	} {
		wantErrorText(t, source, gormstore.Copy(t.Context(), source, "", io.Discard), want)
	}
	must(t, errors.Join(node.Results.Settle(t.Context(), handOf(1)), node.Close()))
	wantErrorText(t, "into SQLite", gormstore.Copy(t.Context(), used, sqliteDSN(t), io.Discard), "must be a MySQL")
	must(t, gormstore.UndoCopy(t.Context(), used))
}

func TestCopy(t *testing.T) {
	server := startMariaDB(t)
	must(t, server.Exec(t.Context(), "CREATE DATABASE whole", "CREATE DATABASE faults", "CREATE DATABASE other"))
	t.Run("Whole", func(t *testing.T) { testCopy(t, server.DSN("whole"), accounts(t, server.DSN("whole"))) })
	t.Run("Faults", func(t *testing.T) { testCopyFaults(t, server.DSN("faults"), server.DSN("other")) })
	t.Run("Restores", func(t *testing.T) { testRestores(t, server) })
	t.Run("Lasting", func(t *testing.T) { testLastingInMySQL(t, server) })
	t.Run("KilledBeforeTheFirstMigration", func(t *testing.T) {
		for name, repeat := range map[string]func(dsn string) error{
			"copied":   func(dsn string) error { return gormstore.Copy(t.Context(), furnishedSQLite(t), dsn, io.Discard) },
			"migrated": func(dsn string) error { return open(t, dsn).Schema.MigrateTo(t.Context(), 1) },
		} {
			must(t, server.CreateDatabase(t.Context(), name))
			_, _, err := open(t, server.DSN(name)).Schema.Version(t.Context()) // creates the list of migrations
			must(t, err)
			must(t, server.Exec(t.Context(), "DELETE FROM "+name+".goose_db_version"))
			if err := repeat(server.DSN(name)); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
	})
	t.Run("SmallPackets", func(t *testing.T) {
		must(t, server.Exec(t.Context(), "CREATE DATABASE small", "SET GLOBAL max_allowed_packet = 262144"))
		source := furnishedSQLite(t)
		inSQLite(t, source, "UPDATE archives SET data = randomblob(300000)",
			`WITH RECURSIVE n(i) AS (SELECT 100 UNION ALL SELECT i + 1 FROM n WHERE i < 200) INSERT INTO checkpoint_parts SELECT i, 'c', 0, zeroblob(20000) FROM n`)
		wantErrorText(t, "a large row", gormstore.Copy(t.Context(), source, server.DSN("small"), io.Discard), "max_allowed_packet is 262144")
		inSQLite(t, source, "UPDATE archives SET data = randomblob(200000)")
		must(t, gormstore.Copy(t.Context(), source, server.DSN("small"), io.Discard))
	})
}

// testCopy copies every table with the migration account. The source has awkward values, the largest record, and a table larger than a packet.
func testCopy(t *testing.T, admin string, by map[string]string) {
	ctx, source := t.Context(), furnishedSQLite(t)
	want := inSQLite(t, source,
		`INSERT INTO players VALUES (-9223372036854775808, '2026-01-02T03:04:05.50Z', 0, -1, 9223372036854775807), (90, '2026-01-02T03:04:05Z', 0, 0, 0),
			(91, '😀 \''"%' || char(0) || ' ', 0, 0, 0), (92, '007', 0, 0, 0)`,
		`INSERT INTO skills VALUES (90, '血战', 0.1 + 0.2, 1e-300, 1, 1), (91, '', 25, -1.5, 1, 1)`,
		`INSERT INTO matches VALUES (90, 'c', 1, 1, 1, 1, 1, NULL, x'', x'00ff27c3')`,
		`WITH RECURSIVE n(i) AS (SELECT 100 UNION ALL SELECT i + 1 FROM n WHERE i < 5000) INSERT INTO players SELECT i, 'p' || i, 0, i, i FROM n`,
		`UPDATE sqlite_sequence SET seq = 700 WHERE name = 'settlements'`)
	db := look(t, source)
	db.strings(t, fmt.Sprintf("UPDATE archives SET data = randomblob(%d)", budget.Record))
	db.strings(t, "INSERT INTO checkpoint_parts SELECT player, 'c', 0, zeroblob(100000) FROM players WHERE player BETWEEN 1000 AND 1199")
	db.strings(t, "CREATE TABLE my_notes (note)")
	want["archives"] = db.strings(t, "SELECT * FROM archives")
	must(t, db.Close())

	var report strings.Builder
	must(t, gormstore.Copy(ctx, source, by[gormstore.Migration], &report))
	for _, text := range []string{`NOT copied: table "my_notes"`, "checkpoint_parts: 201 rows copied and verified", "100% births"} {
		if !strings.Contains(report.String(), text) {
			t.Errorf("the report lacks %q:\n%s", text, &report)
		}
	}
	target := look(t, admin)
	target.strings(t, "DELETE FROM checkpoint_parts WHERE match_id >= 1000 AND data = REPEAT(x'00', 100000)")
	for name, rows := range comparableRows(t, target) {
		if !reflect.DeepEqual(rows, want[name]) {
			t.Errorf("%s has %.300q, want %.300q", name, fmt.Sprint(rows), fmt.Sprint(want[name]))
		}
	}
	must(t, start(t, by[gormstore.Service]))
	if places, err := open(t, by[gormstore.Service]).Packs.ArchivePlaces(ctx); err != nil || fmt.Sprint(places) != "[folder]" {
		t.Errorf("the packs are in %q, %v", places, err)
	}
	must(t, open(t, by[gormstore.Service]).Results.Settle(ctx, handOf(6)))
	if id := target.strings(t, "SELECT MAX(id) FROM settlements")[0][0]; id != "701" {
		t.Errorf("the next hand has the id %s, which the source has used", id)
	}

	wantErrorText(t, "a node on the source", start(t, source), "was copied")
	wantErrorText(t, "a second copy", gormstore.Copy(ctx, source, admin, io.Discard), "was copied")
	must(t, gormstore.UndoCopy(ctx, source))
	must(t, start(t, source))
	wantErrorText(t, "a used target", gormstore.Copy(ctx, source, admin, io.Discard), "not empty")
	must(t, errors.Join(start(t, source), start(t, admin)))
}

// testCopyFaults fails one copy after the other into the same target, and then lets one finish.
func testCopyFaults(t *testing.T, target, other string) {
	ctx, source := t.Context(), furnishedSQLite(t)
	want, db := inSQLite(t, source), look(t, target)
	failed := func(what string, err error, text string) {
		t.Helper()
		wantErrorText(t, what, err, text)
		wantErrorText(t, what+": a node on the target", start(t, target), "unfinished copy")
		must(t, start(t, source))
		if !reflect.DeepEqual(inSQLite(t, source), want) {
			t.Errorf("%s: the source has changed", what)
		}
	}
	for _, at := range []string{"preparing", "accounts", "scores", "births"} {
		interrupted, cancel := context.WithCancel(ctx)
		err := gormstore.Copy(interrupted, source, target, onLine(func(line string) {
			if strings.Contains(line, at) {
				cancel()
			}
		}))
		cancel()
		failed("interrupted at "+at, err, "")
	}

	inSQLite(t, source, "INSERT INTO players VALUES (90, hex(zeroblob(200)), 0, 0, 0)")
	err := gormstore.Copy(ctx, source, target, io.Discard)
	inSQLite(t, source, "DELETE FROM players WHERE player = 90")
	failed("a name that is too long", err, "table players: the target refuses the row with player = 90")

	db.strings(t, "CREATE TRIGGER damage BEFORE INSERT ON accounts FOR EACH ROW SET NEW.name = UPPER(NEW.name)")
	failed("a changed value", gormstore.Copy(ctx, source, target, io.Discard), "table accounts: verification failed")
	db.strings(t, "DROP TRIGGER damage")

	// The connection breaks after the source is retired and before the target is released.
	err = gormstore.Copy(ctx, source, target, onLine(func(line string) {
		if strings.Contains(line, "births") {
			db.strings(t, "KILL "+db.strings(t, "SELECT trx_mysql_thread_id FROM information_schema.innodb_trx WHERE trx_rows_modified > 0")[0][0])
		}
	}))
	wantErrorText(t, "a lost commit", err, "can be repeated")
	wantErrorText(t, "a node on the source", start(t, source), "was copied")
	wantErrorText(t, "a node on the target", start(t, target), "unfinished copy")
	wantErrorText(t, "another target", gormstore.Copy(ctx, source, other, io.Discard), "was copied")

	must(t, gormstore.Copy(ctx, source, target, io.Discard))
	if got := comparableRows(t, db); !reflect.DeepEqual(got, want) {
		t.Errorf("the repeated copy has\n%v\nwant\n%v", got, want)
	}

	// The database of an earlier release, which no cluster has used.
	old := sqliteDSN(t)
	s := open(t, old)
	must(t, errors.Join(s.Schema.MigrateTo(ctx, 12), s.Close()))
	inSQLite(t, old, "INSERT INTO players VALUES (1, 'Ann', 0, 5, 1)")
	must(t, gormstore.Copy(ctx, old, other, io.Discard))
	if p, err := open(t, other).Results.Profile(ctx, 1); err != nil || p.Name != "Ann" || !errors.Is(start(t, other), store.ErrNotFound) {
		t.Errorf("%+v, %v", p, err)
	}
	wantErrorText(t, "a node on the source", start(t, old), "was copied")
	must(t, gormstore.UndoCopy(ctx, old))
	if err := start(t, old); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("after the undo: %v", err)
	}
}

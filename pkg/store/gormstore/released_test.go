package gormstore_test

import (
	"bytes"
	"compress/gzip"
	"errors"
	"flag"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

var recordDatabase = flag.String("record-database", "", "write this build's furnished databases as those of release `NAME`")

// The files in testdata are databases that a release has migrated and filled with furnish. They are never regenerated.

func TestReleasedDatabaseSQLite(t *testing.T) {
	if *recordDatabase != "" {
		file, err := os.ReadFile(strings.TrimPrefix(furnishedSQLite(t), "sqlite:"))
		must(t, err)
		writeReleased(t, ".db.gz", file)
	}
	eachReleased(t, ".db.gz", func(t *testing.T, _ string, file []byte) {
		dsn := sqliteDSN(t)
		must(t, os.WriteFile(strings.TrimPrefix(dsn, "sqlite:"), file, 0o600))
		opensWhole(t, dsn, func() string { return dsn })
	})
}

func TestReleasedDatabaseMariaDB(t *testing.T) {
	server := startMariaDB(t)
	if *recordDatabase != "" {
		must(t, server.CreateDatabase(t.Context(), "teahouse"))
		s := open(t, server.DSN("teahouse"))
		must(t, s.Schema.Migrate(t.Context()))
		furnish(t, s)
		dump, err := exec.Command("mariadb-dump", "--no-defaults", "--socket", server.Socket(), "--user=root", "--hex-blob", "--skip-comments", "teahouse").Output()
		must(t, err)
		writeReleased(t, ".sql.gz", dump)
	}
	eachReleased(t, ".sql.gz", func(t *testing.T, release string, dump []byte) {
		name := "teahouse" + strings.NewReplacer(".", "_", "-", "_").Replace(release)
		must(t, server.CreateDatabase(t.Context(), name))
		load := exec.Command("mariadb", "--no-defaults", "--socket", server.Socket(), "--user=root", name)
		load.Stdin, load.Stderr = bytes.NewReader(dump), t.Output()
		must(t, load.Run())
		opensWhole(t, server.DSN(name), func() string { return accounts(t, server.DSN(name))[gormstore.Service] })
	})
}

// opensWhole migrates a release's database. Every column must keep its values, and a node must be able to read and write with the DSN
// that forNodes returns. A migration that converts values on purpose needs an exception here, and a test of its own.
func opensWhole(t *testing.T, dsn string, forNodes func() string) {
	migrating := open(t, dsn) // first, because it creates SQLite's side files with private modes
	ctx, db := t.Context(), look(t, dsn)
	released := db.schema(t)
	delete(released, versions)
	before := db.rowsIn(t, released)
	must(t, migrating.Schema.Migrate(ctx))
	for table, rows := range db.rowsIn(t, released) {
		if len(rows) == 0 || !reflect.DeepEqual(rows, before[table]) {
			t.Errorf("%s has %q, and had %q", table, rows, before[table])
		}
	}

	s := open(t, forNodes())
	must(t, s.Schema.Migrate(ctx))
	birth, err := s.History.Born(ctx)
	if err != nil || birth.Cluster != "c" {
		t.Errorf("the database is of cluster %q, %v", birth.Cluster, err)
	}
	furnished, next := handOf(5), handOf(6)
	must(t, s.Results.Settle(ctx, next))
	for _, hand := range []store.HandResult{furnished, next} {
		record, _, err := s.Results.SeatArchive(ctx, hand.Key, hand.Players[0])
		if err != nil || !bytes.Equal(record, hand.Archive) {
			t.Errorf("hand %v has the record %q, %v; want %q", hand.Key, record, err, hand.Archive)
		}
	}
}

// rowsIn returns the rows of the tables and columns that a schema has.
func (d database) rowsIn(t *testing.T, s schema) map[string][][]string {
	all := make(map[string][][]string)
	for name, table := range s {
		var columns []string
		for _, c := range table.columns {
			columns = append(columns, "`"+c.name+"`")
		}
		all[name] = d.strings(t, "SELECT "+strings.Join(columns, ", ")+" FROM "+name)
		slices.SortFunc(all[name], slices.Compare)
	}
	return all
}

func eachReleased(t *testing.T, suffix string, test func(t *testing.T, release string, content []byte)) {
	files, err := filepath.Glob("testdata/*" + suffix)
	if err != nil || len(files) == 0 {
		t.Fatalf("no released databases: %v", err)
	}
	for _, file := range files {
		zipped, err := os.ReadFile(file)
		must(t, err)
		r, err := gzip.NewReader(bytes.NewReader(zipped))
		must(t, err)
		content, err := io.ReadAll(r)
		must(t, err)
		release := strings.TrimSuffix(filepath.Base(file), suffix)
		t.Run(release, func(t *testing.T) { test(t, release, content) })
	}
}

func writeReleased(t *testing.T, suffix string, content []byte) {
	var zipped bytes.Buffer
	w := gzip.NewWriter(&zipped)
	_, err := w.Write(content)
	must(t, errors.Join(err, w.Close()))
	must(t, os.WriteFile("testdata/"+*recordDatabase+suffix, zipped.Bytes(), 0o644))
}

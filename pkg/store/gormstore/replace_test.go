package gormstore_test

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// restoreFile restores a saved database, and returns the directory with what it has replaced.
func restoreFile(t *testing.T, file, dsn string) (aside string, err error) {
	t.Helper()
	saved, err := gormstore.ReadSaved(t.Context(), file)
	if err != nil {
		return "", err
	}
	r, err := gormstore.NewReplacement(t.Context(), saved, dsn)
	if err != nil {
		return "", err
	}
	r.UndoAll = true // each call has a new directory, as if on another machine
	aside = filepath.Join(t.TempDir(), "aside")
	return aside, r.Run(t.Context(), aside, io.Discard)
}

// testRestores takes awkward rows from SQLite through MariaDB, a snapshot and a dump in SQL, and finds them unchanged at each step.
func testRestores(t *testing.T, server *daemon.MariaDB) {
	ctx, dir, source := t.Context(), t.TempDir(), furnishedSQLite(t)
	want := inSQLite(t, source,
		`INSERT INTO players VALUES (-9223372036854775808, '2026-01-02T03:04:05.50Z', 0, -1, 9223372036854775807),
			(91, '😀 \''";' || char(10) || '-- ' || char(0), 0, 0, 0), (92, '007', 0, 0, 0), (93, '', 0, 0, 0)`,
		`INSERT INTO skills VALUES (90, '血战', 0.1 + 0.2, 1e-300, 1, 1)`,
		`INSERT INTO matches VALUES (90, 'c', 1, 1, 1, 1, 1, NULL, x'', x'00ff27c3')`)
	wantRows := func(what, dsn string) {
		t.Helper()
		got := inSQLite(t, dsn)
		for name := range want {
			if name != "births" && !reflect.DeepEqual(got[name], want[name]) {
				t.Errorf("%s: %s has %.300q, want %.300q", what, name, fmt.Sprint(got[name]), fmt.Sprint(want[name]))
			}
		}
		if err := start(t, dsn); !errors.Is(err, store.ErrNotFound) || !strings.Contains(err.Error(), "waits for its new nodes") {
			t.Errorf("%s: a node gets %v", what, err)
		}
	}
	must(t, server.Exec(ctx, "CREATE DATABASE restored", "CREATE DATABASE dumped"))
	admin := server.DSN("restored")
	by := accounts(t, admin)
	file := strings.TrimPrefix(source, "sqlite:")
	_, err := restoreFile(t, file, by[gormstore.Service])
	wantErrorText(t, "the nodes' account", err, "needs the migration account")
	_, err = restoreFile(t, file, by[gormstore.Migration])
	must(t, err)
	wantRows("into an empty database", admin)

	snapshot := filepath.Join(dir, "snapshot.db")
	must(t, open(t, by[gormstore.Service]).Schema.Snapshot(ctx, snapshot, io.Discard))
	const types = "SELECT typeof(name) FROM players UNION ALL SELECT typeof(final_view) || typeof(data) FROM matches, checkpoint_parts"
	back := sqliteDSN(t)
	_, err = restoreFile(t, snapshot, back)
	must(t, err)
	wantRows("back into SQLite", back)
	if got, want := look(t, back).strings(t, types), look(t, source).strings(t, types); !reflect.DeepEqual(got, want) {
		t.Errorf("the values have the types %v, want %v", got, want)
	}

	text := filepath.Join(dir, "1.sql")
	out, err := exec.CommandContext(ctx, "mariadb-dump", "--no-defaults", "--socket", server.Socket(), "--user=root", "--single-transaction", "--hex-blob",
		"--result-file="+text, "restored").CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for name, file := range map[string]string{"a snapshot": snapshot, "a dump": text} {
		must(t, server.Exec(ctx, "INSERT INTO restored.players VALUES (99, 'later', 0, 0, 0)"))
		aside, err := restoreFile(t, file, by[gormstore.Migration])
		must(t, err)
		wantRows(name+" over data", admin)
		if kept := look(t, "sqlite:"+filepath.Join(aside, "teahouse.db")).strings(t, "SELECT name FROM players WHERE player = 99"); len(kept) != 1 {
			t.Errorf("%s: the replaced database was saved with %v", name, kept)
		}
	}

	whole, err := os.ReadFile(text)
	must(t, err)
	for name, c := range map[string]struct{ text, says string }{
		"cut off":     {string(whole[:len(whole)*9/10]), "cut off"},
		"empty":       {"", "cut off"},
		"no cluster":  {strings.ReplaceAll(string(whole), "INSERT INTO `births`", "INSERT INTO `deaths`"), "holds no cluster"},
		"--databases": {"USE `other`;\n" + string(whole), "selects a database"},
		"refused":     {strings.ReplaceAll(string(whole), "INSERT INTO `skills`", "INSERT INTO `none`"), "doesn't exist"},
	} {
		file := filepath.Join(dir, "bad.sql")
		must(t, os.WriteFile(file, []byte(c.text), 0o600))
		_, err := restoreFile(t, file, server.DSN("dumped"))
		wantErrorText(t, name, err, c.says)
	}
	_, err = open(t, server.DSN("dumped")).History.Born(ctx)
	wantErrorText(t, "a node on a half-loaded dump", err, "unfinished")
	must(t, os.WriteFile(text, []byte("\uFEFF"+strings.ReplaceAll(string(whole), "\n", "\r\n")), 0o600))
	_, err = restoreFile(t, text, server.DSN("dumped"))
	must(t, err)
	wantRows("a repeated load", server.DSN("dumped"))

	// Both kinds of nightly backup of each release restore over a database of today's schema.
	for suffix, end := range map[string]string{".db.gz": "", ".sql.gz": "-- Dump completed\n"} { // the recorded dumps have no comments
		eachReleased(t, suffix, func(t *testing.T, _ string, content []byte) {
			file := filepath.Join(t.TempDir(), "1")
			must(t, os.WriteFile(file, append(content, end...), 0o600))
			_, err := restoreFile(t, file, by[gormstore.Migration])
			must(t, err)
			got := look(t, admin).strings(t, "SELECT COUNT(*) > 0, SUM(player = 91) FROM players")
			if now, needed, err := open(t, by[gormstore.Service]).Schema.Version(ctx); err != nil || now != needed || fmt.Sprint(got) != "[[1 0]]" {
				t.Errorf("schema %d, players %v, %v", now, got, err)
			}
		})
	}
}

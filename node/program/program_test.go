package program

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"teahouse/node/host"
	"teahouse/node/storage/backup"
	"teahouse/pkg/process"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func TestNoPasswordOnTheCommandLine(t *testing.T) {
	defer func(args []string) { os.Args = args }(os.Args)
	os.Args = []string{"node", "--db=mysql:me:oolong@tcp(db:3306)/teahouse"}
	cmd := Command()(new(process.Process))
	cmd.SilenceUsage, cmd.SilenceErrors = true, true
	if err := cmd.Execute(); err == nil || !strings.Contains(err.Error(), "file:FILE") || strings.Contains(err.Error(), "oolong") {
		t.Errorf("it says %v", err)
	}
}

func TestPrintConfigFailsOnAWrongValue(t *testing.T) {
	for keep, valid := range map[string]bool{"chat=3": true, "chats=3": false} {
		cmd := Command()(new(process.Process))
		cmd.SilenceUsage, cmd.SilenceErrors = true, true
		cmd.RunE = func(*cobra.Command, []string) error { return nil } // as --print-config replaces it
		cmd.SetArgs([]string{"--keep", keep})
		if err := cmd.Execute(); (err == nil) != valid {
			t.Errorf("--keep %s: %v", keep, err)
		}
	}
}

func TestRestoreCommand(t *testing.T) {
	ctx, data, backups := t.Context(), t.TempDir(), filepath.Join(t.TempDir(), "backups")
	dsn := "sqlite:" + filepath.Join(data, "teahouse.db")
	db, err := gormstore.Open(ctx, gormstore.Config{DSN: dsn})
	if err != nil {
		t.Fatal(err)
	}
	migrated := db.Schema.Migrate(ctx)
	_, err = db.History.Bear(ctx, store.Birth{Cluster: "c", Created: time.Now()})
	if err := errors.Join(migrated, err, db.Close(), backup.Take(ctx, backup.Config{Dir: backups, Database: dsn, Days: 1, Out: t.Output()})); err != nil {
		t.Fatal(err)
	}
	interrupted, cancel := context.WithCancel(ctx)
	cancel()
	for _, c := range []struct {
		ctx               context.Context
		data, flags, want string
		fails             bool
	}{
		{ctx, data, "--dry-run", "checked ", false},
		{ctx, data, "--dry-run --replace", "there is data in the database", false},
		{ctx, data, "", "add --replace", true},
		{ctx, backups, "--replace", "use separate directories", true},
		{interrupted, data, "--replace", "interrupted; run the command again", true},
	} {
		var out strings.Builder
		cmd := restoreCommand(new(process.Process), parsed(t, "--db "+dsn+" --data "+c.data))
		cmd.SilenceUsage = true
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		cmd.SetArgs(append(strings.Fields(c.flags), backups))
		if err := cmd.ExecuteContext(c.ctx); (err != nil) != c.fails || !strings.Contains(out.String(), c.want) {
			t.Errorf("%q into %s: %v: %s", c.flags, c.data, err, &out)
		}
	}
}

func TestRestoreLeavesTheDatabaseInTheDataDirectory(t *testing.T) {
	for _, dsn := range []string{"sqlite:DATA/x.db", "file:DATA/db.dsn"} {
		data := t.TempDir()
		if err := os.Chmod(data, 0o700); err != nil {
			t.Fatal(err)
		}
		files := map[string]string{"disk.json": "{}", "db.dsn": "sqlite:" + data + "/x.db\n", "x.db": "", "x.db-wal": "", "x.db-shm": "", "x.db-journal": "", "x.db.lock": ""}
		for name, text := range files {
			if err := os.WriteFile(filepath.Join(data, name), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		cmd := restoreCommand(new(process.Process), &joining{cfg: &host.Config{Database: strings.Replace(dsn, "DATA", data, 1), Data: data}, flags: new(pflag.FlagSet)})
		cmd.SetOut(t.Output())
		cmd.SetArgs([]string{"--only=data", "--replace"})
		if err := cmd.ExecuteContext(t.Context()); err != nil {
			t.Fatal(err)
		}
		for name := range files {
			_, err := os.Stat(filepath.Join(data, name))
			stays := strings.HasPrefix(name, "x.db") || strings.HasSuffix(dsn, name)
			if (err == nil) != stays {
				t.Errorf("--db %s: %s should stay: %v; got %v", dsn, name, stays, err)
			}
		}
	}
}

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

	"teahouse/node/backup"
	"teahouse/node/host"
	"teahouse/pkg/game"
	"teahouse/pkg/gormstore"
	"teahouse/pkg/process"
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
	migrated := db.Migrate(ctx)
	_, err = db.Bear(ctx, game.Birth{Cluster: "c", Created: time.Now()})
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
		cmd := restoreCommand(new(process.Process), &host.Config{Database: dsn, Data: c.data})
		cmd.SilenceUsage = true
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		cmd.SetArgs(append(strings.Fields(c.flags), backups))
		if err := cmd.ExecuteContext(c.ctx); (err != nil) != c.fails || !strings.Contains(out.String(), c.want) {
			t.Errorf("%q into %s: %v: %s", c.flags, c.data, err, &out)
		}
	}
}

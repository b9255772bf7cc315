package program

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/storage/backup"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/process"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func TestRestoreBringsBackTheSettingsAndNamesTheSecrets(t *testing.T) {
	ctx, dir := t.Context(), t.TempDir()
	backups, data, dsn := filepath.Join(dir, "backups"), filepath.Join(dir, "data"), "sqlite:"+filepath.Join(dir, "old.db")
	saved, err := proto.Marshal(&linkpb.StoredSettings{Settings: []*linkpb.Setting{
		{Name: "holds", Values: []string{"short"}, Stamp: 1}, {Name: "redis", Withheld: true, Stamp: 1},
	}})
	if err != nil {
		t.Fatal(err)
	}
	db, err := gormstore.Open(ctx, gormstore.Config{DSN: dsn})
	if err != nil {
		t.Fatal(err)
	}
	migrated := db.Schema.Migrate(ctx)
	_, err = db.History.Bear(ctx, store.Birth{Cluster: "c", Created: time.Now()})
	err = errors.Join(migrated, err, db.Carryover.SaveSettings(ctx, []byte("earlier")), db.Carryover.SaveSettings(ctx, saved))
	if rows, _ := db.Carryover.Carried(ctx, gormstore.CarriedKey{}, 10); len(rows) > 0 {
		t.Errorf("the coordinator's leader would delete %v", rows)
	}
	if err := errors.Join(err, db.Close(), backup.Take(ctx, backup.Config{Dir: backups, Database: dsn, Days: 1, Out: t.Output()})); err != nil {
		t.Fatal(err)
	}
	restore := func(args ...string) (out, holds string) {
		var text strings.Builder
		cmd := Command()(new(process.Process))
		if err := cmd.ParseFlags([]string{"--data", data, "--db", "sqlite:" + filepath.Join(dir, "new.db")}); err != nil {
			t.Fatal(err)
		}
		cmd.SetOut(&text)
		cmd.SetArgs(append([]string{"restore"}, args...))
		if err := cmd.ExecuteContext(ctx); err != nil {
			t.Fatal(err)
		}
		holds, _ = setting.Filled(cmd.Flags().Lookup("holds"))
		return text.String(), holds
	}
	if out, _ := restore(backups); !strings.Contains(out, "these flags again: --redis;") {
		t.Errorf("it prints:\n%s", out)
	}
	if err := os.WriteFile(filepath.Join(data, "disk.json"), []byte("{}"), 0o600); err != nil {
		t.Fatal(err)
	}
	restore("--only=data", "--replace")
	if _, holds := restore("--only=data", "--replace"); holds != "short" {
		t.Errorf("after restore --only data, the cluster's --holds is %q", holds)
	}
}

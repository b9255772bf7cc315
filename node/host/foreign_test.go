package host

import (
	"errors"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore/blobstoretest"
	"teahouse/pkg/store/blobstore/folder"
	"teahouse/pkg/store/gormstore"
)

func TestObjectsNeedTheirDatabase(t *testing.T) {
	ctx := t.Context()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	db, err := gormstore.Open(ctx, gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "t.db")})
	must(err)
	defer db.Close()
	must(db.Schema.Migrate(ctx))
	disk, err := raftstore.Open(filepath.Join(t.TempDir(), "data"), raftstore.Config{Cluster: "c"})
	must(err)
	defer disk.Close()
	objects, err := folder.Open(folder.Config{Dir: t.TempDir()})
	must(err)
	n := &node{store: db, disk: disk, ownObjects: objects, log: slog.New(slog.DiscardHandler)}
	must(n.refuseForeignObjects(ctx))

	blobstoretest.Put(t, objects, []byte("a replay"))
	if err := n.refuseForeignObjects(ctx); err == nil || !strings.Contains(err.Error(), "the database has no cluster") {
		t.Errorf("objects and an empty database: %v", err)
	}
	_, born := db.History.Bear(ctx, store.Birth{Cluster: "c", Created: time.Now(), Voters: []store.Server{{Name: "a"}}})
	_, renewed := db.History.Renew(ctx, time.Now())
	must(errors.Join(born, renewed))
	if err := n.refuseForeignObjects(ctx); err != nil {
		t.Errorf("a restore: %v", err)
	}
}

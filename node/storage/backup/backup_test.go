package backup

import (
	"bytes"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/folder"
	"teahouse/pkg/store/gormstore"
)

// machine has a node's data directory, with its database and objects, and a directory of backups.
type machine struct {
	*testing.T
	data, backups string
	archive       Archive
}

func blank(t *testing.T) *machine {
	dir := t.TempDir()
	m := &machine{T: t, data: filepath.Join(dir, "data"), backups: filepath.Join(dir, "backups")}
	m.archive = Archive{Dirs: []string{filepath.Join(m.data, "objects")}}
	return m
}

// founded returns a machine on which a cluster has stored these objects.
func founded(t *testing.T, cluster string, at time.Time, objects ...string) *machine {
	m := blank(t)
	m.must(os.Mkdir(m.data, 0o700))
	m.must(os.WriteFile(filepath.Join(m.data, "disk.json"), []byte("{}"), 0o600))
	db, err := gormstore.Open(t.Context(), gormstore.Config{DSN: m.dsn()})
	m.must(err)
	m.must(db.Schema.Migrate(t.Context()))
	_, err = db.History.Bear(t.Context(), store.Birth{Cluster: cluster, Created: at})
	m.must(errors.Join(err, db.Close()))
	for _, content := range objects {
		m.add(content)
	}
	return m
}

func (m *machine) must(err error) {
	m.Helper()
	if err != nil {
		m.Fatal(err)
	}
}

func (m *machine) refuses(err error, says string) {
	m.Helper()
	if err == nil || !strings.Contains(err.Error(), says) {
		m.Fatalf("got %v, want %q", err, says)
	}
}

func (m *machine) file() string { return filepath.Join(m.data, "teahouse.db") }
func (m *machine) dsn() string  { return "sqlite:" + m.file() }

func (m *machine) exec(statement string, args ...any) {
	db, err := sql.Open("sqlite3", "file:"+m.file()+"?_pragma=foreign_keys(0)")
	m.must(err)
	_, err = db.Exec(statement, args...)
	m.must(errors.Join(err, db.Close()))
}

func pathOf(dir, content string) string {
	id := blobstore.Sum([]byte(content)).String()
	return filepath.Join(dir, id[:2], id)
}

// add stores an object as a pack of replays.
func (m *machine) add(content string) {
	disk, err := folder.Open(folder.Config{Dir: m.archive.Dirs[0]})
	m.must(err)
	id := blobstore.Sum([]byte(content))
	m.must(disk.Put(m.Context(), id, int64(len(content)), strings.NewReader(content)))
	m.exec("INSERT INTO packs (object, size, place, made_ms) VALUES (?, 1, '', 1)", id[:])
	m.exec("INSERT INTO archives (settlement_id, data, pack) SELECT id, x'', id FROM packs WHERE object = ?", id[:])
}

// expire deletes an object with its rows.
func (m *machine) expire(content string) {
	id := blobstore.Sum([]byte(content))
	m.exec("DELETE FROM archives WHERE pack = (SELECT id FROM packs WHERE object = ?)", id[:])
	m.must(os.Remove(pathOf(m.archive.Dirs[0], content)))
}

func (m *machine) take(ctx context.Context) (string, error) {
	var out strings.Builder
	err := Take(ctx, Config{Dir: m.backups, Database: m.dsn(), Archive: m.archive, Days: 1, Out: &out})
	return out.String(), err
}

func (m *machine) wantTaken(says string) {
	m.Helper()
	out, err := m.take(m.Context())
	if m.must(err); !strings.Contains(out, says) {
		m.Fatalf("the backup says %q, want %q", out, says)
	}
}

func (m *machine) restore(path, objects string, t Target) error {
	b, err := Open(m.Context(), path, objects)
	if err != nil {
		return err
	}
	t.Database, t.Archive, t.Objects, t.Data, t.Out = m.dsn(), m.archive, true, []string{m.data}, io.Discard
	plan, err := NewPlan(m.Context(), b, t)
	if err != nil {
		return err
	}
	return plan.Run(m.Context())
}

// wantObjects checks that the database needs exactly these objects, and that the store has them.
func (m *machine) wantObjects(want ...string) {
	m.Helper()
	saved, err := gormstore.ReadSaved(m.Context(), m.file())
	m.must(err)
	var got []string
	for _, id := range saved.Objects {
		content, err := blobstore.Read(m.Context(), folder.Existing(m.archive.Dirs[0]), id, 100)
		m.must(err)
		got = append(got, string(content))
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		m.Fatalf("the objects are %q, want %q", got, want)
	}
}

// files returns the content of all files below dir, which must be private.
func (m *machine) files(dir string) map[string]string {
	m.Helper()
	all := make(map[string]string)
	m.must(filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		m.must(err)
		info, err := e.Info()
		if m.must(err); info.Mode()&0o077 != 0 {
			m.Errorf("%s has mode %v", path, info.Mode())
		}
		if !e.IsDir() {
			text, err := os.ReadFile(path)
			all[path] = string(text)
			return err
		}
		return nil
	}))
	return all
}

func (m *machine) newest() entry {
	all, err := entries(m.backups)
	m.must(err)
	return all[0]
}

func TestBackupsAreIncrementalAndExpire(t *testing.T) {
	t.Parallel()
	m := founded(t, "c", time.Now(), "a", "b")
	m.wantTaken("2 objects, 2 of them new")
	first := m.newest()
	m.expire("a")
	m.add("c")
	m.must(os.WriteFile(pathOf(filepath.Join(m.backups, blobsDir), "b"), []byte("rot!!"), 0o600))
	m.wantTaken("2 objects, 2 of them new") // the new one and the damaged one
	m.wantTaken("2 objects, 0 of them new")
	m.files(m.backups)

	older, newer := blank(t), blank(t)
	older.must(older.restore(first.file, "", Target{}))
	older.wantObjects("a", "b")
	m.must(os.Rename(first.file, newEntry(m.backups, first.at.AddDate(0, 0, -2), first.sum, true).file))
	m.wantTaken("0 of them new")
	if _, err := os.Stat(pathOf(filepath.Join(m.backups, blobsDir), "a")); err == nil {
		t.Error("an object has outlived the last backup that needed it")
	}
	newer.must(newer.restore(m.backups, "", Target{}))
	newer.wantObjects("b", "c")
}

func TestExpired(t *testing.T) {
	for all, want := range map[string]string{ // the day of each backup, newest first; ! marks an incomplete one
		"9 9 8 8 3 2":         "8 2",
		"9! 8! 7! 6! 5 4 3 2": "6! 2",
		"9! 9! 8":             "9!",
		"9 8! 7":              "8!",
	} {
		var list []entry
		for i, word := range strings.Fields(all) {
			list = append(list, entry{file: word, at: time.Date(2027, 1, int(word[0]-'0'), 23-i, 0, 0, 0, time.UTC), whole: len(word) == 1})
		}
		var got []string
		for _, e := range expired(list, 3) {
			got = append(got, e.file)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("of %s, %v expire; want %s", all, got, want)
		}
	}
}

func TestAFailedBackupHarmsNoEarlierOne(t *testing.T) {
	t.Parallel()
	m := founded(t, "c", time.Now(), "a")
	m.wantTaken("1 objects")
	whole, before := m.newest(), m.files(m.backups)
	m.add("b")
	m.must(os.Remove(pathOf(m.archive.Dirs[0], "b")))

	ctx, interrupt := context.WithCancel(t.Context())
	m.archive.Remote = func() (blobstore.Store, error) { interrupt(); return nil, ctx.Err() }
	_, err := m.take(ctx)
	m.refuses(err, "canceled")
	for _, other := range []*machine{founded(t, "d", time.Now()), founded(t, "c", time.Now().Add(time.Hour))} {
		other.backups = m.backups
		_, err := other.take(t.Context())
		m.refuses(err, "another cluster or installation")
	}
	lock, err := lockDirectory(m.backups)
	m.must(err)
	_, err = m.take(t.Context())
	m.refuses(err, "another backup is writing")
	m.must(lock.Close())
	if !maps.Equal(m.files(m.backups), before) {
		t.Fatal("failed backups have changed the directory")
	}

	m.archive.Remote = func() (blobstore.Store, error) { return nil, errors.New("the nodes are down") }
	_, err = m.take(t.Context())
	m.refuses(err, "lacks 1 of its 2 objects")
	m.refuses(err, "the nodes are down")
	next := blank(t)
	next.refuses(next.restore(m.backups, "", Target{}), whole.file)
	next.refuses(next.restore(m.newest().file, "", Target{}), "--accept-missing")
	next.must(next.restore(m.newest().file, "", Target{AcceptMissing: true}))
	next.must(next.restore(whole.file, "", Target{Replace: true}))
	next.wantObjects("a")
}

func TestAnObjectExpiresDuringTheBackup(t *testing.T) {
	t.Parallel()
	m := founded(t, "c", time.Now(), "a", "b")
	m.must(os.Remove(pathOf(m.archive.Dirs[0], "b")))
	m.archive.Remote = func() (blobstore.Store, error) {
		m.exec("DELETE FROM archives WHERE pack = 2")
		return folder.Existing(t.TempDir()), nil
	}
	m.wantTaken("1 objects, 1 of them new")
}

func TestARestoreChecksFirstAndDestroysNothing(t *testing.T) {
	t.Parallel()
	m := founded(t, "c", time.Now(), "a", "b")
	m.wantTaken("2 objects")
	m.expire("a")
	m.add("later")
	before := m.files(m.data)
	m.refuses(m.restore(m.backups, "", Target{}), "add --replace")
	for _, dir := range []string{m.data, filepath.Dir(m.data)} {
		m.refuses(Take(t.Context(), Config{Dir: dir, Database: m.dsn(), Data: []string{m.data}, Days: 1, Out: io.Discard}), "separate directories")
	}
	for file, says := range map[string]string{m.newest().file: "damaged or cut off", pathOf(filepath.Join(m.backups, blobsDir), "a"): "lacks 1 of its 2"} {
		intact, err := os.ReadFile(file)
		m.must(err)
		flipped := bytes.Clone(intact)
		flipped[len(flipped)/2] ^= 1
		for _, damaged := range [][]byte{flipped, intact[:len(intact)/2], nil} {
			m.must(os.WriteFile(file, damaged, 0o600))
			m.refuses(m.restore(m.backups, "", Target{Replace: true}), says)
		}
		m.must(os.WriteFile(file, intact, 0o600))
	}
	if !maps.Equal(m.files(m.data), before) {
		t.Fatal("refused restores have changed the data")
	}
	held, err := raftstore.Hold(m.data)
	m.must(err)
	m.refuses(m.restore(m.backups, "", Target{Replace: true}), "in use by another process")
	m.must(held.Close())
	node, err := gormstore.Open(t.Context(), gormstore.Config{DSN: m.dsn()})
	m.must(err)
	_, err = node.History.Born(t.Context())
	m.must(err)
	m.refuses(m.restore(m.backups, "", Target{Replace: true}), "stop the node")
	m.must(node.Close())

	m.must(m.restore(m.backups, "", Target{Replace: true}))
	m.wantObjects("a", "b")
	used, err := raftstore.Used(m.data)
	if m.must(err); used {
		t.Error("the node's old data is still in place")
	}
	copies, _ := filepath.Glob(filepath.Join(m.data, asidePrefix+"*", blobsDir))
	if len(copies) > 0 {
		t.Errorf("the restore has copied the store to %s", copies)
	}
	aside, _ := filepath.Glob(filepath.Join(m.data, asidePrefix+"*", "teahouse.db"))
	m.must(m.restore(aside[0], "", Target{Replace: true}))
	m.wantObjects("b", "later")
}

// A node that has moved to MySQL keeps its SQLite file, which has the name under which a restore saves MySQL.
func TestSettingAsideOverwritesNothing(t *testing.T) {
	t.Parallel()
	m := founded(t, "c", time.Now(), "a")
	m.wantTaken("1 objects")
	b, err := Open(t.Context(), m.backups, "")
	m.must(err)
	plan, err := NewPlan(t.Context(), b, Target{Database: m.dsn(), Archive: m.archive, Data: []string{m.data}, Replace: true, Out: io.Discard})
	m.must(err)
	plan.Database = "mysql://db/teahouse" // the replaced file now stands for MySQL, and the restored one for the retired file
	m.must(plan.Run(t.Context()))
	kept, _ := filepath.Glob(filepath.Join(m.data, asidePrefix+"*", "teahouse.db"))
	if len(kept) != 2 {
		t.Fatalf("of the replaced database and the node's file, it has kept %s", kept)
	}
	m.refuses(raftstore.Vacate(m.data, filepath.Dir(kept[0]), func(string) bool { return false }), "file exists")
}

func TestRestoringObjectsSparesTheDisk(t *testing.T) {
	t.Parallel()
	m, other := founded(t, "c", time.Now(), "lost", "other's"), founded(t, "c", time.Now(), "other's")
	m.wantTaken("2 objects")
	m.must(os.RemoveAll(m.archive.Dirs[0]))
	m.archive.Remote = func() (blobstore.Store, error) { return folder.Existing(other.archive.Dirs[0]), nil }
	b, err := Open(t.Context(), m.backups, "")
	m.must(err)
	plan, err := NewPlan(t.Context(), b, Target{Archive: m.archive, Objects: true, MinFree: 1 << 60, Out: io.Discard})
	m.must(err)
	m.refuses(plan.Run(t.Context()), "must stay free")
	plan.MinFree = 0
	m.must(plan.Run(t.Context()))
	got := slices.Collect(maps.Keys(m.files(m.archive.Dirs[0])))
	if !slices.Equal(got, []string{pathOf(m.archive.Dirs[0], "lost")}) {
		t.Errorf("the node has %s, want only the lost object", got)
	}
}

func TestOnlyTheRemoteStoreIsGivenUp(t *testing.T) {
	t.Parallel()
	m := founded(t, "c", time.Now(), "a")
	var asked atomic.Int32
	m.archive.Remote = func() (blobstore.Store, error) { asked.Add(1); return nil, errors.New("no certificate") }
	ids := make([][32]byte, 2*mostFailures) // absent
	here := blobstore.Sum([]byte("a"))
	o, err := m.archive.each(t.Context(), append(ids, here), func(ctx context.Context, from Archive, id blobstore.ID) (bool, error) {
		return false, from.first(func(s blobstore.Store) error { return verify(ctx, s, id) })
	})
	m.must(err)
	m.refuses(o.why, "no certificate")
	if o.failed[here] || asked.Load() > mostFailures+atOnce {
		t.Errorf("the local object failed: %v; the remote store was asked %d times", o.failed[here], asked.Load())
	}
}

func TestS3(t *testing.T) {
	t.Setenv("AWS_ACCESS_KEY_ID", "key")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "secret")
	m, backend := founded(t, "c", time.Now(), "a"), s3mem.New()
	m.must(backend.CreateBucket("hands"))
	defer func(pause retry.Backoff) { retryPause = pause }(retryPause)
	retryPause = retry.Backoff{Min: time.Microsecond, Max: time.Microsecond}
	var refusals, status, asked atomic.Int64 // the next requests with the method refused get the status; 0 cuts the response off
	var refused atomic.Value
	service := gofakes3.New(backend).Server()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked.Add(1)
		switch {
		case r.Method != refused.Load() || refusals.Add(-1) < 0:
			service.ServeHTTP(w, r)
		case status.Load() != 0:
			w.WriteHeader(int(status.Load()))
		case r.Method == http.MethodGet:
			w.Header().Set("Content-Length", "1")
			w.Header().Set("Last-Modified", time.Now().UTC().Format(http.TimeFormat))
		default:
			panic(http.ErrAbortHandler)
		}
	}))
	refuse := func(method string, code, times int64) {
		refused.Store(method)
		status.Store(code)
		refusals.Store(times)
		asked.Store(0)
	}
	defer server.Close()
	m.wantTaken("1 objects")

	next := blank(t)
	var err error
	next.archive, err = Locate("s3://hands?region=r&endpoint="+server.URL, "c", []string{next.data}, nil)
	next.must(err)
	refuse(http.MethodPut, http.StatusServiceUnavailable, mostTries-1)
	next.must(next.restore(m.backups, "", Target{}))
	for _, method := range []string{http.MethodHead, http.MethodGet} {
		for _, code := range []int64{0, http.StatusRequestTimeout, http.StatusTooManyRequests, http.StatusInternalServerError, http.StatusServiceUnavailable} {
			next.backups = filepath.Join(t.TempDir(), "backups")
			refuse(method, code, mostTries-1)
			next.wantTaken("1 objects, 1 of them new")
		}
	}

	const objects = 40
	for code, most := range map[int64]int64{http.StatusForbidden: objects, http.StatusServiceUnavailable: objects + 2*atOnce*mostTries} {
		refuse(http.MethodHead, code, 1<<30)
		o, err := next.archive.each(t.Context(), make([][32]byte, objects), func(ctx context.Context, from Archive, id blobstore.ID) (bool, error) {
			return false, from.first(func(s blobstore.Store) error { return verify(ctx, s, id) })
		})
		if next.must(err); o.why == nil || asked.Load() > most {
			t.Errorf("a service that always answers %d got %d requests: %v", code, asked.Load(), o.why)
		}
	}
}

// The nightly job of release 0.9.0 saved WEEKDAY.db, and the operator copied the objects, which a single server has below the cluster's ID.
func TestBackupOfRelease090(t *testing.T) {
	t.Parallel()
	m := founded(t, "c", time.Now(), "a")
	saved, objects := filepath.Join(t.TempDir(), "1.db"), t.TempDir()
	m.exec(fmt.Sprintf("VACUUM INTO '%s'", saved))
	m.must(os.Rename(m.archive.Dirs[0], filepath.Join(objects, "c")))
	next := blank(t)
	next.refuses(next.restore(filepath.Dir(saved), "", Target{}), "name the database's file")
	next.refuses(next.restore(saved, "", Target{}), "--objects")
	next.must(next.restore(saved, objects, Target{}))
	next.wantObjects("a")
	m.must(os.Truncate(saved, 8192))
	next.refuses(next.restore(saved, objects, Target{Replace: true}), "damaged")
}

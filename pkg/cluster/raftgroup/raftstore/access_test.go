package raftstore

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

const lastOfUsedDisk = 60

// usedDisk fills a directory with a log that needs its snapshot, and with files of other packages. It returns the disk's id.
func usedDisk(t *testing.T, dir string) string {
	d := mustOpenDisk(t, dir, Config{Sync: true})
	var err error
	for i := range uint64(lastOfUsedDisk) {
		err = errors.Join(err, d.log(1).StoreLog(entry(i+1, 100)))
		if i == lastOfUsedDisk/2 {
			err = errors.Join(err, flush(d))
		}
	}
	err = errors.Join(err, startSnapshot(t, d, 20).Close(), d.log(1).DeleteRange(1, 20), d.Close(), os.MkdirAll(dir+"/objects/00", 0o700),
		os.WriteFile(dir+"/objects/00/0012", []byte("object"), 0o600), os.WriteFile(dir+"/view.pb", []byte("view"), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	return d.ID()
}

// checkWhole requires that dir still is the disk that usedDisk has made.
func checkWhole(t *testing.T, dir, id, after string) {
	t.Helper()
	d := mustOpenDisk(t, dir, Config{Sync: true})
	defer d.Close()
	if last, _ := d.log(1).LastIndex(); d.ID() != id || last != lastOfUsedDisk {
		t.Fatalf("after %s, the disk is %s with a log up to %d; it was %s", after, d.ID(), last, id)
	}
}

// contents returns everything below dir, by path.
func contents(t *testing.T, dir string) map[string]string {
	all := make(map[string]string)
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		var text []byte
		if err == nil && !e.IsDir() {
			text, err = os.ReadFile(path)
		}
		all[path] = string(text)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestForbiddenFileChangesNothing(t *testing.T) {
	if os.Geteuid() == 0 { // root may read everything
		if err := syscall.Seteuid(65534); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { syscall.Seteuid(0) })
		t.Setenv("TMPDIR", "/tmp")
	}
	dir := filepath.Join(t.TempDir(), "data")
	id := usedDisk(t, dir)
	if err := errors.Join(os.Mkdir(dir+"/lost+found", 0), os.Chmod(dir+"/lost+found", 0o700)); err != nil {
		t.Fatal(err)
	}
	cfg, before := Config{Sync: true, Others: []string{"*.pb", "objects"}}, contents(t, dir)
	for path := range before {
		if path == dir+"/lost+found" {
			continue
		}
		info, err := os.Stat(path)
		if err := errors.Join(err, os.Chmod(path, 0)); err != nil {
			t.Fatal(err)
		}
		_, err = Open(dir, cfg)
		if said := fmt.Sprint(err); !strings.Contains(said, path+": permission denied") || !strings.Contains(said, fmt.Sprint("user ", os.Geteuid())) {
			t.Errorf("%s: %v", path, err)
		}
		if path == filepath.Join(dir, lockFile) {
			_, err := Hold(dir)
			if said := fmt.Sprint(err); !strings.Contains(said, fmt.Sprint("user ", os.Geteuid())) {
				t.Errorf("Hold: %v", err)
			}
		}
		if err := os.Chmod(path, info.Mode()); err != nil {
			t.Fatal(err)
		}
		if !maps.Equal(contents(t, dir), before) {
			t.Fatalf("%s: the directory has changed", path)
		}
	}
	if err := os.Chmod(dir+"/lost+found", 0); err != nil { // as on a mounted volume
		t.Fatal(err)
	}
	checkWhole(t, dir, id, "the permissions were corrected")
	if err := os.Remove(dir + "/lost+found"); err != nil {
		t.Fatal(err)
	}
}

// A directory in a file's place stands for any error that shows only when the file is read.
func TestUnreadableSnapshotKeepsTheDisk(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	id := usedDisk(t, dir)
	files, _ := filepath.Glob(dir + "/snap/1/snapshots/*/*")
	if len(files) != 2 {
		t.Fatal(files)
	}
	for _, file := range files {
		if err := errors.Join(os.Rename(file, file+".away"), os.Mkdir(file, 0o700)); err != nil {
			t.Fatal(err)
		}
		if _, err := Open(dir, Config{Sync: true}); !errors.Is(err, syscall.EISDIR) || !strings.Contains(err.Error(), file) {
			t.Fatalf("%s: %v", file, err)
		}
		if err := errors.Join(os.Remove(file), os.Rename(file+".away", file)); err != nil {
			t.Fatal(err)
		}
		checkWhole(t, dir, id, file)
	}
}

// Pebble must not take a read that fails for the end of a file, or for corruption.
func TestReadErrorKeepsTheDisk(t *testing.T) {
	original := filepath.Join(t.TempDir(), "data")
	id := usedDisk(t, original)
	for n := int32(1); ; n++ {
		var reads atomic.Int32
		var failed atomic.Value
		failing := errorfs.Wrap(vfs.Default, errorfs.InjectorFunc(func(op errorfs.Op) error {
			// Pebble's last listing is left out: if that fails, a goroutine that it has started may panic.
			if op.Kind.ReadOrWrite() != errorfs.OpIsRead || op.Kind == errorfs.OpList || reads.Add(1) != n {
				return nil
			}
			failed.Store(fmt.Sprintf("read %d (kind %d of %s)", n, op.Kind, op.Path))
			return &fs.PathError{Op: "read", Path: op.Path, Err: syscall.EIO}
		}))
		dir := crashed(t, original)
		d, err := Open(dir, Config{Sync: true, FS: noSyncFS{failing}, Fatal: func(error) {}})
		if err == nil {
			d.Close()
		}
		which, hit := failed.Load().(string)
		if !hit {
			return
		}
		if err != nil && !strings.Contains(err.Error(), "input/output error") {
			t.Errorf("%s: %v", which, err)
		}
		checkWhole(t, dir, id, which)
	}
}

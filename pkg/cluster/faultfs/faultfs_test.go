package faultfs

import (
	"errors"
	"path/filepath"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func create(t *testing.T, fs *FS) vfs.File {
	t.Helper()
	file, err := fs.Create(filepath.Join(t.TempDir(), "log"), vfs.WriteCategoryUnspecified)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })
	return file
}

// Each fault hits its own operations and no others. A stall ends after its time.
func TestFaults(t *testing.T) {
	type outcome struct {
		err  error
		took time.Duration
	}
	stalled := outcome{took: time.Second}
	for kind, want := range map[Kind]struct {
		write, sync outcome
		noSpace     bool
	}{
		None:  {},
		Error: {sync: outcome{err: syscall.EIO}},
		Stall: {write: stalled, sync: stalled},
		Full:  {write: outcome{err: syscall.ENOSPC}, noSpace: true},
		Low:   {noSpace: true},
	} {
		synctest.Test(t, func(t *testing.T) {
			fs := New()
			file := create(t, fs)
			check := func(name string, want outcome, operation func() error) {
				fs.Inject(Fault{Kind: kind, For: time.Second})
				began := time.Now()
				err := operation()
				if took := time.Since(began); !errors.Is(err, want.err) || took != want.took {
					t.Errorf("%s: %s gives %v after %v, want %v", kind, name, err, took, want)
				}
			}
			check("write", want.write, func() error { _, err := file.Write([]byte("x")); return err })
			check("sync", want.sync, file.Sync)
			check("stat", outcome{}, func() error { _, err := file.Stat(); return err })
			usage, err := fs.GetDiskUsage(t.TempDir())
			if err != nil || (usage.AvailBytes == 0) != want.noSpace {
				t.Errorf("%s: %d bytes are free, %v", kind, usage.AvailBytes, err)
			}
		})
	}
}

func TestFaultOutlastsTheOneThatItReplaces(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fs := New()
		file := create(t, fs)
		fs.Inject(Fault{Kind: Low, For: time.Second})
		fs.Inject(Fault{Kind: Error})
		time.Sleep(time.Hour)
		if err := file.Sync(); !errors.Is(err, syscall.EIO) {
			t.Errorf("a fault without an end has ended: %v", err)
		}
	})
}

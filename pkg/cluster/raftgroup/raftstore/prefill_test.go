package raftstore

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// A new or reused write-ahead log grows in steps of prefillStep rather than with each record, and keeps the data written.
func TestWriteAheadLogsGrowAhead(t *testing.T) {
	fs, dir := prefillFS{vfs.Default}, t.TempDir()
	first, second := filepath.Join(dir, "1"), filepath.Join(dir, "2")
	length := func(name string) int64 {
		info, err := os.Stat(name)
		if err != nil {
			t.Fatal(err)
		}
		return info.Size()
	}
	write := func(f vfs.File, record []byte, times int) {
		for range times {
			if n, err := f.Write(record); err != nil || n != len(record) {
				t.Fatal(n, err)
			}
		}
	}
	f, err := fs.Create(first, walCategory)
	if err != nil {
		t.Fatal(err)
	}
	record := bytes.Repeat([]byte{1}, 100)
	write(f, record, 500)
	if got := length(first); got != prefillStep {
		t.Errorf("%d bytes long", got)
	}
	write(f, bytes.Repeat([]byte{2}, prefillStep), 2) // more than one step at once
	if got := length(first); got != 3*prefillStep {
		t.Errorf("%d bytes long", got)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	if f, err = fs.ReuseForWrite(first, second, walCategory); err != nil {
		t.Fatal(err)
	}
	write(f, record, 500)
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	data, err := os.ReadFile(second)
	if err != nil {
		t.Fatal(err)
	}
	if len(data) != 3*prefillStep || !bytes.Equal(data[:50_000], bytes.Repeat([]byte{1}, 50_000)) || data[50_000] != 2 {
		t.Errorf("%d bytes, and not what was written", len(data))
	}
	table, err := fs.Create(filepath.Join(dir, "3"), "pebble-memtable-flush")
	if err != nil {
		t.Fatal(err)
	}
	write(table, record, 1)
	if err := table.Close(); err != nil || length(filepath.Join(dir, "3")) != 100 {
		t.Errorf("other files grow ahead, too (%v)", err)
	}
}

// A store opened with Sync prefills its write-ahead log.
func TestStoreGrowsAhead(t *testing.T) {
	dir := t.TempDir()
	disk, err := Open(dir, Config{Sync: true})
	if err != nil {
		t.Fatal(err)
	}
	defer disk.Close()
	if err := disk.log(1).SetUint64([]byte(currentTermKey), 1); err != nil {
		t.Fatal(err)
	}
	logs, err := filepath.Glob(filepath.Join(dir, logDir, "*.log"))
	if err != nil || len(logs) == 0 {
		t.Fatal(logs, err)
	}
	info, err := os.Stat(logs[len(logs)-1])
	if err != nil || info.Size() != prefillStep {
		t.Errorf("%v %v", info.Size(), err)
	}
}

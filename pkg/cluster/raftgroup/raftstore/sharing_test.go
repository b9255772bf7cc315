package raftstore

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

func TestAPatientWriteReturnsOnlyAfterASync(t *testing.T) {
	d := mustOpenDisk(t, t.TempDir(), Config{Sync: true})
	defer d.Close()
	patient, other, sharing := d.log(1), d.log(2), &d.main.sharing
	if err := other.StoreLog(entry(1, 1)); err != nil { // warm up, so that one-time file creation is not counted
		t.Fatal(err)
	}
	before := d.counters.syncs.Load()
	check := func(when string, err error) {
		t.Helper()
		now := d.counters.syncs.Load()
		if err != nil || now-before != 1 {
			t.Errorf("%s: %d syncs, %v", when, now-before, err)
		}
		before = now
	}
	check("no other writer", patient.StoreLogsAfter([]*raft.Log{entry(1, 1)}, func(<-chan struct{}) {}))

	done := make(chan error)
	go func() {
		done <- patient.StoreLogsAfter([]*raft.Log{entry(2, 1)}, func(synced <-chan struct{}) { <-synced })
	}()
	waits := func() bool {
		sharing.mu.Lock()
		defer sharing.mu.Unlock()
		return sharing.next != nil
	}
	for !waits() {
		time.Sleep(time.Millisecond)
	}
	if err := d.main.write(func(batch) error { return nil }); err != nil || !waits() {
		t.Fatalf("an empty write, which syncs nothing, has released the waiting one: %v", err)
	}
	if err := other.StoreLog(entry(2, 1)); err != nil {
		t.Fatal(err)
	}
	check("shared", <-done)
}

package host

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"teahouse/node/internal/duty"
	"teahouse/pkg/health"
)

func TestCheckBackups(t *testing.T) {
	now, dir := time.Now(), filepath.Join(t.TempDir(), "backups")
	old := now.Add(-backupWithin - time.Minute)
	want := func(what string, started time.Time, ok bool) {
		t.Helper()
		if err := checkBackups(dir, started, now); (err == nil) != ok {
			t.Errorf("%s: %v", what, err)
		}
	}
	write := func(name, text string, at time.Time) {
		file := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(file, []byte(text), 0o600), os.Chtimes(file, at, at)); err != nil {
			t.Fatal(err)
		}
	}
	want("a new installation", now, true)
	want("no first backup", old, false)
	write("3.db", "data", old)
	write("new.db", "data", now)
	write("4.db", "", now)
	want("an old, an unfinished and an empty backup", now, false)
	write("1.db", "data", now.Add(-25*time.Hour))
	want("yesterday's backup", old, true)
	dir = filepath.Join(dir, "1.db")
	want("not a directory", now, false)
}

func TestAnOutageExplainsItsJobs(t *testing.T) {
	for outage, want := range map[string]string{
		health.DiskLow:          "DiskLow JobFailingleaderboards JobFailingpacking",
		health.RedisDegraded:    "RedisDegraded JobFailingpacking",
		health.DatabaseDegraded: "DatabaseDegraded",
	} {
		var jobs duty.Ledger
		for _, j := range []duty.Job{duty.Packing, duty.Packing, duty.Leaderboards, duty.Leaderboards} {
			j.End(jobs.Attach(t.Context()), errors.New("down"))
		}
		c := health.Conditions{{Name: outage}}
		if observeJobs(&c, &jobs); names(c) != want {
			t.Errorf("%q, want %q", names(c), want)
		}
	}
}

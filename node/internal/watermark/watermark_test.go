package watermark

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// database is a fake Store that behaves as if the node wrote to it constantly.
type database struct {
	location string
	held     int64
	log      uint64
	err      error
}

func (d *database) Attend(context.Context) (uint64, error) { return d.log, d.err }

func (d *database) Location() string { return d.location }
func (d *database) Shared() bool     { return strings.HasPrefix(d.location, "mysql") }

func (d *database) Stamp(ctx context.Context, _ string, last int64, _ time.Time) (int64, error) {
	if err := errors.Join(d.err, ctx.Err()); err != nil {
		return 0, err
	}
	if d.held >= last {
		d.held += 1000
	}
	return d.held, nil
}

// runNode starts and stops a node, and returns what it has reported.
func runNode(t *testing.T, data, disk string, d *database) (behind string, err error) {
	w, err := Open(t.Context(), Config{Store: d, Data: data, Disk: disk, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		return "", err
	}
	stopped, stop := context.WithCancel(t.Context())
	stop()
	err = w.Run(stopped)
	return w.Behind(), err
}

func TestOlderDatabasesAtTheStart(t *testing.T) {
	for _, c := range []struct {
		newer, older string
		refused      bool
	}{
		{"mysql://a/t", "sqlite:/t.db", true},
		{"mysql://a/t", "mysql://a/t", false},
		{"sqlite:/t.db", "sqlite:/t.db", false},
		{"sqlite:/t.db", "mysql://a/t", false},
	} {
		data, newer := t.TempDir(), &database{location: c.newer}
		healthy := func(why, disk string, d *database) {
			t.Helper()
			if behind, err := runNode(t, data, disk, d); behind != "" || err != nil {
				t.Fatalf("%+v, %s: %q, %v", c, why, behind, err)
			}
		}
		healthy("first start", "a", newer)
		older := &database{location: c.older, held: newer.held}
		healthy("restart", "a", newer)
		want := regexp.MustCompile("^this node wrote to " + c.newer + ".*after 1970-01-01T00:00:01Z.*Only if that is gone.*renew")
		for range 2 {
			said, err := runNode(t, data, "a", older)
			if err != nil {
				said = err.Error()
			}
			if (err != nil) != c.refused || !want.MatchString(said) {
				t.Errorf("%+v: %q, %v", c, said, err)
			}
		}
		healthy("the newer database is back", "a", newer)
		older.held = newer.held
		healthy("the loss is accepted", "a", older)
		healthy("new data", "b", &database{location: c.older})
	}
}

func TestFailover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, log := &database{location: "mysql://a/t"}, new(strings.Builder)
		w, err := Open(t.Context(), Config{Store: d, Data: t.TempDir(), Disk: "a", Logger: slog.New(slog.NewTextHandler(log, nil))})
		if err != nil {
			t.Fatal(err)
		}
		for _, step := range []struct {
			change func()
			behind bool
		}{
			{func() {}, false},
			{func() { d.err = errors.New("down") }, false},
			{func() { d.err, d.held = nil, d.held-1 }, true},
			{func() { d.err = errors.New("down") }, true},
			{func() { d.err = nil }, true},
			{func() { d.held++ }, false},
		} {
			step.change()
			w.check(t.Context())
			if behind := w.Behind(); (behind != "") != step.behind {
				t.Fatalf("with %+v, Behind is %q", d, behind)
			}
		}
		if strings.Count(log.String(), "level=ERROR") != 1 {
			t.Errorf("the log has:\n%s", log)
		}
		before := d.held
		running, stop := context.WithTimeout(t.Context(), 5*stampEvery/2)
		defer stop()
		if err := w.Run(running); err != nil || d.held != before+4000 {
			t.Errorf("the stamp has risen by %d, %v; want four stamps", d.held-before, err)
		}
	})
}

func TestDamagedRecord(t *testing.T) {
	data := t.TempDir()
	if err := os.WriteFile(filepath.Join(data, fileName), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := runNode(t, data, "a", &database{}); err == nil || !strings.Contains(err.Error(), fileName) {
		t.Errorf("got %v", err)
	}
}

func TestUnwritableDirectory(t *testing.T) {
	data, log := filepath.Join(t.TempDir(), "missing"), new(strings.Builder)
	w, err := Open(t.Context(), Config{Store: &database{}, Data: data, Disk: "a", Logger: slog.New(slog.NewTextHandler(log, nil))})
	if err != nil {
		t.Fatal(err)
	}
	w.check(t.Context())
	w.check(t.Context())
	if strings.Count(log.String(), "level=WARN") != 1 || w.Behind() != "" {
		t.Errorf("Behind is %q, and the log has:\n%s", w.Behind(), log)
	}
}

func TestADatabaseFromBeforeTheLastRestoreCannotBeAccepted(t *testing.T) {
	accepted := &database{log: 4, held: time.Now().UnixMilli()}
	w, err := Open(t.Context(), Config{Store: accepted, Data: t.TempDir(), Disk: "a", Log: 5, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	w.check(t.Context())
	if !strings.Contains(w.Behind(), "before the cluster's last restore") {
		t.Errorf("Behind is %q", w.Behind())
	}
}

func TestRenewalUnderARunningNode(t *testing.T) {
	d, log := &database{log: 5}, new(strings.Builder)
	w, err := Open(t.Context(), Config{Store: d, Data: t.TempDir(), Disk: "a", Log: 5, Logger: slog.New(slog.NewTextHandler(log, nil))})
	if err != nil {
		t.Fatal(err)
	}
	w.check(t.Context())
	before := w.Behind()
	d.log++
	w.check(t.Context())
	w.check(t.Context())
	if before != "" || !strings.Contains(w.Behind(), "empty data directories") || strings.Count(log.String(), `ERROR msg="the database was renewed`) != 1 {
		t.Errorf("Behind was %q and is %q, and the log has:\n%s", before, w.Behind(), log)
	}
}

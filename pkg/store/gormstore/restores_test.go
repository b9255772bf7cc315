package gormstore_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	levels "teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// timeline is a SQLite database that can be dumped and restored.
type timeline struct {
	*gormstore.Store
	t     *testing.T
	file  string
	birth store.Birth
}

func newTimeline(t *testing.T, at time.Time) *timeline {
	l := &timeline{t: t, file: filepath.Join(t.TempDir(), "t.db")}
	l.Store = open(t, "sqlite:"+l.file)
	must(t, l.Schema.Migrate(t.Context()))
	l.bear(at)
	return l
}

func (l *timeline) bear(at time.Time) {
	var err error
	l.birth, err = l.History.Bear(l.t.Context(), store.Birth{Cluster: "c", Created: at, Voters: []store.Server{{Name: "a", Level: levels.Growth.Level()}}})
	must(l.t, err)
	l.Webhooks.StoreEvents(true)
}

// dump returns a copy that no node has opened yet.
func (l *timeline) dump() *timeline {
	copied := &timeline{t: l.t, file: filepath.Join(l.t.TempDir(), "t.db")}
	look(l.t, "sqlite:"+l.file).strings(l.t, "VACUUM INTO '"+copied.file+"'")
	must(l.t, os.Chmod(copied.file, 0o600))
	return copied
}

// restore starts a cluster from a copy of l.
func (l *timeline) restore(at time.Time) *timeline {
	next := l.dump()
	next.Store = open(l.t, "sqlite:"+next.file)
	_, err := next.History.Renew(l.t.Context(), at)
	must(l.t, err)
	next.bear(at)
	return next
}

func (l *timeline) finish(table game.TableID) store.Webhook {
	hand := handOf(5)
	hand.Key.Table, hand.Finished = table, time.Now()
	must(l.t, l.Results.Settle(l.t.Context(), hand))
	e, err := l.Webhooks.RoundEvent(l.t.Context(), table)
	must(l.t, err)
	return e
}

func TestLogTimeRisesWithEveryRestore(t *testing.T) {
	now := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC)
	first := newTimeline(t, now)
	waiting := first.restore(now) // a dump from between `database renew` and the start of the nodes
	renewed, err := waiting.History.Renew(t.Context(), now.Add(time.Second))
	must(t, err)
	cluster, err := waiting.History.Cluster(t.Context())
	if cluster != renewed {
		t.Errorf("the renewed database of %q belongs to %q", renewed, cluster)
	}
	must(t, err)
	running, dumps := first, []*timeline{first, waiting}
	for _, dump := range []int{0, 2, 3, 0, 1, 4, 0} {
		now = now.Add(time.Hour)
		reached := running.birth.Log + uint64(now.Sub(running.birth.Created).Milliseconds())
		running = dumps[dump].restore(now)
		if running.birth.Log <= reached || game.MakeTableID(1, running.birth.Log).Seq() != running.birth.Log {
			t.Errorf("dump %d starts at log time %d, after %d", dump, running.birth.Log, reached)
		}
		dumps = append(dumps, running)
	}
	if next := running.restore(now.AddDate(-5, 0, 0)); next.birth.Log <= running.birth.Log {
		t.Errorf("with a wrong clock, log time %d follows %d", next.birth.Log, running.birth.Log)
	}
}

func TestResultsAfterARestore(t *testing.T) {
	kept, reopened := game.MakeTableID(1, 1), game.MakeTableID(1, 2)
	first := newTimeline(t, time.Now().Add(-time.Hour))
	inDump := first.finish(kept)
	dump := first.dump()
	lost := first.finish(reopened)

	ids := []string{lost.ID}
	for i := range 2 {
		l := dump.restore(time.Now().Add(time.Duration(i) * time.Minute))
		r := l.History.Restores().Last()
		if !r.To.Equal(inDump.Stored) || !slices.Contains(r.Later, inDump.ID) || !r.Until.Before(inDump.Stored) {
			t.Errorf("the restore is %+v, of a dump that ends with %+v", r, inDump)
		}
		if _, err := l.History.Lost(t.Context(), reopened); err != nil {
			t.Errorf("a table from after the dump is not lost: %v", err)
		}
		if _, err := l.History.Lost(t.Context(), kept); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("a table in the dump is lost: %v", err)
		}
		if again := l.finish(kept); again.ID != inDump.ID || again.Generation != 0 {
			t.Errorf("a result in the dump has become %+v", again)
		}
		again := l.finish(reopened)
		if slices.Contains(ids, again.ID) || !slices.Contains(again.Supersedes, lost.ID) || again.Generation != r.Generation {
			t.Errorf("after %v, the result is %+v", ids, again)
		}
		ids = append(ids, again.ID)
		if fresh := l.finish(game.MakeTableID(1, r.Generation)); fresh.Supersedes != nil || fresh.Generation != r.Generation {
			t.Errorf("a new table's result is %+v", fresh)
		}
		_, err := l.Webhooks.DropWebhooks(t.Context(), time.Now(), 100)
		must(t, err)
		if due, err := l.Webhooks.DueWebhooks(t.Context(), time.Now(), 100); len(due) != 1 || due[0].Restores.Last().Generation != r.Generation {
			t.Errorf("a full backlog leaves %+v, %v; want the event of the restore", due, err)
		}
	}
}

func TestARestoreKeepsResultsWhoseEventsHaveExpired(t *testing.T) {
	l := newTimeline(t, time.Now().Add(-time.Hour))
	expired := l.finish(game.MakeTableID(1, 1))
	must(t, l.Webhooks.RecordWebhooks(t.Context(), time.Now(), []store.Webhook{expired})) // the hand's event stays
	if n, err := l.Webhooks.ExpireWebhooks(t.Context(), time.Now().Add(time.Hour), 100); n != 1 {
		t.Fatalf("%d events expired, %v", n, err)
	}
	if r := l.restore(time.Now()).History.Restores().Last(); r.Until.Before(expired.Stored) {
		t.Errorf("%+v omits %+v", r, expired)
	}
}

package systest

import (
	"context"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"teahouse/deploy/cluster"
	"teahouse/node/storage/packs"
	"teahouse/pkg/client"
	"teahouse/pkg/store/gormstore"
)

// playHand plays one hand with four clients, and returns a function that checks their histories.
func playHand(t *testing.T, ctx context.Context, addr string) (check func(*testing.T)) {
	t.Helper()
	var answers atomic.Int64
	var wg sync.WaitGroup
	players := make([]player, 4)
	tables, scores := make([]*client.Table, 4), make([][]int64, 4)
	for i := range players {
		players[i] = join(t, addr, &answers)
	}
	for i, p := range players {
		wg.Go(func() {
			var err error
			if tables[i], err = p.sit(ctx, ""); err == nil {
				scores[i], err = p.play(ctx, tables[i])
			}
			if err != nil {
				t.Error(err)
			}
		})
	}
	if wg.Wait(); t.Failed() {
		t.FailNow()
	}
	return func(t *testing.T) {
		t.Helper()
		for i, p := range players {
			if err := p.hands(ctx, tables[i].ID(), scores[i]); err != nil {
				t.Errorf("player %d: %v", i, err)
			}
		}
	}
}

// archives returns the archiver's statistics from the coordinator's leader.
func archives(t *testing.T, c *cluster.Client) (found packs.Stats) {
	t.Helper()
	state, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range state.Statuses(t.Context()) {
		if s.Packs.Waiting+int(s.Packs.Moved) > 0 {
			found = s.Packs
		}
	}
	return found
}

// TestOldArchivesMove starts on the databases of the first and the last release, and kills the node that is moving their hand records
// to the nodes' own store. Every hand must still arrive there, and replay. TestFixturesRead reads the other releases' databases.
func TestOldArchivesMove(t *testing.T) {
	slow(t)
	t.Parallel()
	list := releases(t)
	test := func(t *testing.T, file string) {
		f, began := unpackFixture(t, file), time.Now()
		l := lossy{t, start(t, cluster.Config{Nodes: 3, Data: f.data, Sync: true, KeepLog: 1 << 20, ArchiveAfter: time.Second, Executable: alias(t, withQuiz)}), f.data}
		k := newKeeper(l)
		eventually(t, "the first pack", func() bool { return archives(t, l.Client).Moved > 0 })
		victim := l.leads(0)
		l.kill(victim)
		l.start(victim)
		k.linked()

		store := f.store(t)
		old := func() (n int) {
			waiting, err := store.Packs.Unpacked(t.Context(), 1000)
			if err != nil {
				t.Fatal(err)
			}
			for _, w := range waiting {
				if w.Finished.Before(began) {
					n++
				}
			}
			return n
		}
		eventually(t, "the last one", func() bool { return old() == 0 })
		found, err := packs.New(packs.Config{Packs: store.Packs, Objects: k.Store, Leads: func() (uint64, bool) { return 0, false }})
		if err != nil {
			t.Fatal(err)
		}
		all, err := gormstore.Open(t.Context(), gormstore.Config{DSN: "sqlite:" + filepath.Join(f.data, "teahouse.db"), Packed: found.Read})
		if err != nil {
			t.Fatal(err)
		}
		defer all.Close()
		birth, err := all.History.Born(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		hands := settlements(t, all, birth.Cluster)
		for _, s := range hands {
			if err := replays(t, all, s); err != nil {
				t.Errorf("%v: %v", s.Key, err)
			}
		}
		t.Logf("%d hands; %d packs were read", len(hands), found.Stats().Read)
	}
	for _, r := range []release{list[0], list[len(list)-1]} {
		t.Run(r.name, func(t *testing.T) { test(t, r.fixture()) })
	}
}

// The archive store is down when a hand is settled. That causes only a backlog, and players can read the hand both before and after it
// moves out of the database.
func TestArchivesLeaveTheDatabase(t *testing.T) {
	slow(t)
	t.Parallel()
	var away atomic.Bool
	away.Store(true)
	backend := s3mem.New()
	if err := backend.CreateBucket("hands"); err != nil {
		t.Fatal(err)
	}
	bucket := gofakes3.New(backend).Server()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if away.Load() {
			http.Error(w, "out for lunch", http.StatusServiceUnavailable)
			return
		}
		bucket.ServeHTTP(w, r)
	}))
	defer server.Close()
	c := start(t, cluster.Config{Nodes: 3, Archive: "s3://hands?endpoint=" + server.URL, ArchiveAfter: time.Second})
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	state, err := c.State(ctx)
	if err != nil {
		t.Fatal(err)
	}
	check := playHand(t, ctx, state.Address)
	eventually(t, "a backlog", func() bool { s := archives(t, c); return s.Waiting == 1 && s.Failed > 0 })
	check(t)
	away.Store(false)
	eventually(t, "its end", func() bool { s := archives(t, c); return s.Waiting == 0 && s.Moved == 1 })
	check(t)
	away.Store(true)
	check(t) // the store is down again, but the earlier read has cached the pack
	t.Logf("%+v", archives(t, c))
}

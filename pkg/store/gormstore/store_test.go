package gormstore_test

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func TestMain(m *testing.M) {
	if dsn := os.Getenv(childDSN); dsn != "" {
		os.Exit(settleAsChild(dsn))
	}
	if dsn := os.Getenv(childDies); dsn != "" {
		os.Exit(dieWhileDeleting(dsn))
	}
	goleak.VerifyTestMain(m)
}

// patient has long timeouts, because concurrent writers wait for each other and the machine may be busy.
var patient = gormstore.Pool{Wait: time.Minute, LockTimeout: time.Minute, Timeout: 2 * time.Minute}

// open returns a handle that lives as long as the test.
func open(t *testing.T, dsn string) *gormstore.Store {
	t.Helper()
	s, err := gormstore.Open(t.Context(), gormstore.Config{DSN: dsn, Pool: patient})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	limitRoundTrips(t, s)
	must(t, s.BareWrite(func(query string) { t.Errorf("a write outside a transaction: %.200s", query) }))
	if !s.Shared() {
		checkPlans(t, s)
	}
	return s
}

// opener returns migrated handles on dsn.
func opener(t *testing.T, dsn string) handles {
	if err := open(t, dsn).Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	return func() *gormstore.Store { return open(t, dsn) }
}

func sqliteDSN(t *testing.T) string {
	return "sqlite:" + filepath.Join(t.TempDir(), "tea house?50%.db") // characters that are special in a URL must be taken literally
}

// migratedSQLite runs the migrations once, and returns a function that gives a test its own copy of the result.
func migratedSQLite(t *testing.T) func(*testing.T) string {
	original := sqliteDSN(t)
	s := open(t, original)
	must(t, errors.Join(s.Schema.Migrate(t.Context()), s.Close()))
	data, err := os.ReadFile(strings.TrimPrefix(original, "sqlite:"))
	must(t, err)
	return func(t *testing.T) string {
		dsn := sqliteDSN(t)
		must(t, os.WriteFile(strings.TrimPrefix(dsn, "sqlite:"), data, 0o600))
		return dsn
	}
}

func TestSQLite(t *testing.T) {
	migrated := migratedSQLite(t)
	runSuite(t, func(t *testing.T) handles { return opener(t, migrated(t)) })
	t.Run("MigrateAtOnce", func(t *testing.T) { testMigrateAtOnce(t, sqliteDSN(t)) })
	t.Run("Settlements", func(t *testing.T) { testSettlements(t, sqliteDSN(t)) })
	t.Run("Existing", func(t *testing.T) {
		file := filepath.Join(t.TempDir(), "typo.db")
		if _, err := gormstore.Open(t.Context(), gormstore.Config{DSN: "sqlite:" + file, Existing: true}); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("opened with %v", err)
		}
		if _, err := os.Stat(file); err == nil {
			t.Error("and made the file")
		}
	})
	t.Run("NotShared", func(t *testing.T) {
		if open(t, sqliteDSN(t)).Shared() {
			t.Error("a local file is reported as shared")
		}
	})
}

// The load test (bench/load/swarm) may audit a cluster of an earlier release, whose database it must not migrate.
func TestResultsInAReleasedSchema(t *testing.T) {
	ctx, s, hand := t.Context(), open(t, sqliteDSN(t)), handOf(1)
	must(t, s.Schema.Migrate(ctx))
	must(t, s.Results.Settle(ctx, hand))
	for _, version := range []int64{26, 22, 18} {
		must(t, s.Schema.MigrateTo(ctx, version))
		got, err := s.Results.TableSettlements(ctx, hand.Key.Cluster, hand.Key.Table)
		must(t, err)
		if len(got) != 1 || !slices.Equal(got[0].Players, hand.Players) || !slices.Equal(got[0].Scores, hand.Scores) {
			t.Errorf("schema %d: settlements %+v, want %+v", version, got, hand)
		}
		record, seat, err := s.Results.SeatArchive(ctx, hand.Key, hand.Players[3])
		must(t, err)
		if seat != 3 || !slices.Equal(record, hand.Archive) {
			t.Errorf("schema %d: seat %d and record %q, want 3 and %q", version, seat, record, hand.Archive)
		}
	}
}

// testMigrateAtOnce migrates an empty database concurrently, as the nodes of a new cluster do.
func testMigrateAtOnce(t *testing.T, dsn string) {
	start := make(chan struct{})
	var wg sync.WaitGroup
	for range 6 {
		wg.Go(func() {
			<-start
			s, err := gormstore.Open(t.Context(), gormstore.Config{DSN: dsn})
			if err != nil {
				t.Error(err)
				return
			}
			defer s.Close()
			if err := s.Schema.Migrate(t.Context()); err != nil {
				t.Error(err)
			}
			if _, err := s.History.Bear(t.Context(), store.Birth{Cluster: "c"}); err != nil {
				t.Error(err)
			}
		})
	}
	close(start)
	wg.Wait()
	if err := open(t, dsn).Schema.Migrate(t.Context()); err != nil {
		t.Errorf("once more: %v", err)
	}
}

func testSettlements(t *testing.T, dsn string) {
	s := open(t, dsn)
	if err := s.Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	for hand := uint32(1); hand <= 5; hand++ {
		if err := s.Results.Settle(t.Context(), handOf(hand)); err != nil {
			t.Fatal(err)
		}
	}
	var got []gormstore.Settlement
	for after := uint64(0); ; after = got[len(got)-1].ID {
		page, err := s.Results.Settlements(t.Context(), "c", after, 2)
		if err != nil {
			t.Fatal(err)
		}
		if len(page) == 0 {
			break
		}
		got = append(got, page...)
	}
	if len(got) != 5 {
		t.Fatalf("%d settlements, want 5", len(got))
	}
	for i, g := range got {
		want := handOf(uint32(i + 1))
		if g.Key != want.Key || g.Hash != want.Hash || g.Last != want.Last || len(g.Players) != 4 || g.Players[3] != 4 || g.Scores[3] != 3 {
			t.Errorf("settlement %+v, want %+v", g, want)
		}
	}
	other := handOf(1)
	other.Key.Table++
	if err := s.Results.Settle(t.Context(), other); err != nil {
		t.Fatal(err)
	}
	if own, err := s.Results.TableSettlements(t.Context(), "c", handOf(1).Key.Table); err != nil || !reflect.DeepEqual(own, got) {
		t.Errorf("the settlements of one table: %+v, %v; want %+v", own, err, got)
	}
}

// handOf is a small result of table 1-1.
func handOf(hand uint32) store.HandResult {
	return store.HandResult{
		Key:     store.HandKey{Cluster: "c", Table: game.MakeTableID(1, 1), Hand: hand},
		Hash:    [32]byte{byte(hand)},
		Players: []game.PlayerID{1, 2, 3, 4}, Names: make([]string, 4), Scores: []int64{-1, -1, -1, 3},
		Archive: []byte{1}, Last: hand == 5,
	}
}

func TestDSN(t *testing.T) {
	const password = "hun/ter2"
	for _, dsn := range []string{
		"", "sqlite:", "postgres://u:" + password + "@h/db", password,
		"mysql:u:" + password, "mysql:u:" + password + "@tcp(h:1)/%zz", "mysql:u:" + password + "@tcp(h:1)/db?timeout=" + password,
		"mysql:u:" + password + "@tcp(127.0.0.1:1)/db", // a closed port
	} {
		s, err := gormstore.Open(context.Background(), gormstore.Config{DSN: dsn})
		if err == nil {
			s.Close()
			t.Errorf("%q was opened", dsn)
		} else if strings.Contains(err.Error(), "ter2") {
			t.Errorf("the error shows the password: %v", err)
		}
	}
	for dsn, unreachable := range map[string]bool{
		"mysql:u@tcp(127.0.0.1:1)/db": true, "mysql:u@unix(/nowhere)/db": true, "sqlite:/nowhere/x.db": false,
		"mysql:u@tcp(" + hangsUp(t) + ")/db": true,
	} {
		if _, err := gormstore.Open(t.Context(), gormstore.Config{DSN: dsn}); errors.Is(err, gormstore.ErrUnreachable) != unreachable {
			t.Errorf("%s: %v, want out of reach: %t", dsn, err, unreachable)
		}
	}
	if _, err := gormstore.Open(t.Context(), gormstore.Config{DSN: sqliteDSN(t), Pool: gormstore.Pool{MaxOpen: -1}}); err == nil {
		t.Error("a negative bound was accepted")
	}
}

// hangsUp is an address where connections are closed at once, as by a load balancer without a
// server.
func hangsUp(t *testing.T) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go func() { // ends with the listener
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			c.Close()
		}
	}()
	return l.Addr().String()
}

// BenchmarkSettle settles hands of four of 200 players, one after the other.
func BenchmarkSettle(b *testing.B) {
	s, err := gormstore.Open(b.Context(), gormstore.Config{DSN: "sqlite:" + filepath.Join(b.TempDir(), "b.db")})
	if err != nil {
		b.Fatal(err)
	}
	defer s.Close()
	if err := s.Schema.Migrate(b.Context()); err != nil {
		b.Fatal(err)
	}
	archive := make([]byte, 16<<10) // about what a real hand has
	for n := uint32(1); b.Loop(); n++ {
		r := handOf(n)
		r.Archive = archive
		for seat := range r.Players {
			r.Players[seat] = game.PlayerID((int(n)*4+seat)%200 + 1)
		}
		if err := s.Results.Settle(b.Context(), r); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkSettleAtOnce settles hands of 2000 players, 32 at a time.
func BenchmarkSettleAtOnce(b *testing.B) {
	b.Run("SQLite", func(b *testing.B) { settleAtOnce(b, "sqlite:"+filepath.Join(b.TempDir(), "b.db")) })
	b.Run("MariaDB", func(b *testing.B) {
		server, err := daemon.StartMariaDB(b.Context(), b.TempDir())
		if errors.Is(err, daemon.ErrNotInstalled) {
			b.Skip(err)
		} else if err != nil {
			b.Fatal(err)
		}
		b.Cleanup(server.Stop)
		if err := server.CreateDatabase(b.Context(), "teahouse"); err != nil {
			b.Fatal(err)
		}
		settleAtOnce(b, server.DSN("teahouse"))
	})
}

func settleAtOnce(b *testing.B, dsn string) {
	s, err := gormstore.Open(b.Context(), gormstore.Config{DSN: dsn})
	if err != nil {
		b.Fatal(err)
	}
	defer s.Close()
	if err := s.Schema.Migrate(b.Context()); err != nil {
		b.Fatal(err)
	}
	archive := make([]byte, 4<<10) // about what a real hand has
	var last atomic.Uint32
	var work sync.WaitGroup
	b.ResetTimer()
	for range 32 {
		work.Go(func() {
			for n := last.Add(1); n <= uint32(b.N); n = last.Add(1) {
				r := handOf(n)
				r.Archive = archive
				for seat := range r.Players {
					r.Players[seat] = game.PlayerID((int(n)*4+seat)%2000 + 1)
				}
				if err := s.Results.Settle(b.Context(), r); err != nil {
					b.Error(err)
				}
			}
		})
	}
	work.Wait()
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "hands/s")
}

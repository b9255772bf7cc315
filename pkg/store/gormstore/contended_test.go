package gormstore_test

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"os"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// TestContendedMySQL shares a server with other programs, which hold its locks and connections.
func TestContendedMySQL(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	t.Parallel()
	server, err := daemon.StartMariaDB(t.Context(), t.TempDir())
	if errors.Is(err, daemon.ErrNotInstalled) {
		t.Skipf("SKIPPED: MySQL is NOT tested: %v", err)
	}
	must(t, err)
	t.Cleanup(server.Stop)
	fresh := func(name string) string {
		must(t, server.CreateDatabase(t.Context(), name))
		must(t, open(t, server.DSN(name)).Schema.Migrate(t.Context()))
		return server.DSN(name)
	}
	migrated, locked, limited, talks := fresh("migrated"), fresh("locked"), fresh("limited"), fresh("talks")
	interrupted, deadlocked := fresh("interrupted"), fresh("deadlocked")
	var all sync.WaitGroup // these mostly wait, so they need no slots of t.Parallel
	all.Go(func() { t.Run("WaitingMigration", func(t *testing.T) { testWaitingMigration(t, migrated) }) })
	all.Go(func() { t.Run("TableLock", func(t *testing.T) { testTableLock(t, locked) }) })
	all.Go(func() { t.Run("ConnectionLimit", func(t *testing.T) { testConnectionLimit(t, limited) }) })
	all.Go(func() { t.Run("RevivedConversation", func(t *testing.T) { testRevivedConversation(t, talks) }) })
	all.Go(func() { t.Run("Interrupted", func(t *testing.T) { testInterrupted(t, interrupted) }) })
	all.Go(func() { t.Run("Deadlock", func(t *testing.T) { testDeadlock(t, deadlocked) }) })
	all.Wait()
}

type logBuffer struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *logBuffer) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *logBuffer) has(text string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Contains(l.text.String(), text)
}

func openLogged(t *testing.T, dsn string, pool gormstore.Pool) (*gormstore.Store, *logBuffer) {
	log := new(logBuffer)
	s, err := gormstore.Open(t.Context(), gormstore.Config{DSN: dsn, Pool: pool, Logger: slog.New(slog.NewTextHandler(log, nil))})
	must(t, err)
	t.Cleanup(func() { s.Close() })
	return s, log
}

// session runs statements on a connection that stays open until end.
func session(t *testing.T, dsn string, statements ...string) (id string, end func()) {
	db := look(t, dsn)
	conn, err := db.Conn(t.Context())
	must(t, err)
	must(t, conn.QueryRowContext(t.Context(), "SELECT CONNECTION_ID()").Scan(&id))
	for _, statement := range statements {
		_, err := conn.ExecContext(t.Context(), statement)
		must(t, err)
	}
	return id, func() { must(t, errors.Join(conn.Close(), db.Close())) }
}

// testWaitingMigration keeps a report open on a table that each kind of schema change needs.
func testWaitingMigration(t *testing.T, dsn string) {
	ctx, db := t.Context(), look(t, dsn)
	for _, c := range []struct{ table, prepare, write string }{
		{"scores", "DELETE FROM goose_db_version WHERE version_id = 31", "UPDATE scores SET score = 0"},
		{"inventories", "DELETE FROM goose_db_version WHERE version_id = 32", "DELETE FROM inventories"},
		{"players", "ALTER TABLE players DEFAULT COLLATE utf8mb4_bin", "UPDATE players SET hands = 0"},
	} {
		db.strings(t, c.prepare)
		if c.table == "scores" {
			db.strings(t, "ALTER TABLE scores DROP COLUMN rating_after")
		}
		report, end := session(t, dsn, "BEGIN", "SELECT COUNT(*) FROM "+c.table)
		s, log := openLogged(t, dsn, gormstore.Pool{LockTimeout: time.Hour, Timeout: time.Minute})
		done := make(chan error, 1)
		go func() { done <- s.Schema.Migrate(ctx) }()
		eventually(t, "the log names the table", func() bool { return log.has(c.table) || log.has("00031") })
		if !log.has("session "+report+" of root") || len(done) > 0 {
			t.Errorf("%s: the migration has ended, or has not named session %s", c.table, report)
		}
		db.strings(t, c.write)
		end()
		must(t, <-done)
		must(t, s.Results.Settle(ctx, handOf(1)))
	}
}

// testDeadlock makes a registration the victim of a deadlock with a session that takes the same name.
func testDeadlock(t *testing.T, dsn string) {
	ctx, s, db := t.Context(), open(t, dsn), look(t, dsn)
	must(t, s.Results.Settle(ctx, handOf(1)))
	must(t, s.Accounts.SaveVisits(ctx, map[game.PlayerID]string{1: "Gus"}, time.Now()))
	other, err := db.BeginTx(ctx, nil)
	must(t, err)
	defer other.Rollback()
	_, err = other.Exec("INSERT INTO names SELECT CONCAT('name', seq), 9, 1 << 62 FROM seq_1_to_1000") // the larger transaction survives
	must(t, err)
	before, done := db.rows(t), make(chan error, 1)
	go func() { done <- s.Accounts.Register(ctx, store.Account{Player: 1, Name: "Name1", Key: "name1"}) }()
	eventually(t, "the registration waits for the name", func() bool {
		return len(db.strings(t, "SELECT id FROM information_schema.processlist WHERE db = DATABASE() AND info LIKE 'INSERT INTO `names`%'")) > 0
	})
	_, err = other.Exec("DELETE FROM accounts WHERE player = 1")
	must(t, errors.Join(err, other.Commit()))
	if err := <-done; !errors.Is(err, store.ErrNameTaken) {
		t.Errorf("the registration ends with %v", err)
	}
	db.strings(t, "DELETE FROM names WHERE player = 9")
	if after := db.rows(t); !reflect.DeepEqual(after, before) {
		t.Errorf("the refused registration leaves\n%q\nwant\n%q", after, before)
	}
}

func testTableLock(t *testing.T, dsn string) {
	ctx := t.Context()
	idle, _ := openLogged(t, dsn, gormstore.Pool{})
	busy, _ := openLogged(t, dsn, gormstore.Pool{})
	_, end := session(t, dsn, "LOCK TABLES marks READ, scores READ")
	write := func() {
		var both sync.WaitGroup
		both.Go(func() {
			idle.Attest(ctx, gormstore.Inquiry{}, func(gormstore.Evidence) gormstore.Attestation { return gormstore.Attestation{Node: "idle", Beacon: 1} })
		})
		both.Go(func() { busy.Results.Settle(ctx, handOf(1)) })
		both.Wait()
	}
	eventually(t, "both stores are blocked", func() bool {
		write()
		return problemOf(t, idle) == "blocked" && problemOf(t, busy) == "blocked"
	})
	if _, err := idle.Unwritable(); err == nil {
		t.Error("a store whose test writes fail is writable")
	}
	end()
	write()
	awaitProblem(t, idle, "")
	awaitProblem(t, busy, "")
}

// testRevivedConversation commits a conversation's new activity while retention waits for its rows.
func testRevivedConversation(t *testing.T, dsn string) {
	ctx, db := t.Context(), look(t, dsn)
	s, _ := openLogged(t, dsn, gormstore.Pool{LockTimeout: time.Minute, Timeout: time.Minute})
	db.strings(t, "INSERT INTO chat_talks VALUES (1, 2, 9, 0, 0, 1000), (2, 1, 9, 0, 0, 1000)")
	message, err := db.BeginTx(ctx, nil)
	must(t, err)
	_, err = message.ExecContext(ctx, "UPDATE chat_talks SET at_ms = 9000")
	must(t, err)
	done := make(chan error, 1)
	go func() {
		_, err := s.Retention.Expire(ctx, store.Expiry{What: store.OldTalks, Before: time.UnixMilli(5000), Limit: 10})
		done <- err
	}()
	const waiting = "SELECT id FROM information_schema.processlist WHERE db = 'talks' AND info LIKE '%chat_talks%' AND time > 0 AND id <> CONNECTION_ID()"
	eventually(t, "retention waits for the rows", func() bool { return len(db.strings(t, waiting)) > 0 })
	must(t, message.Commit())
	must(t, <-done)
	if sides := db.strings(t, "SELECT player FROM chat_talks"); len(sides) != 2 {
		t.Errorf("the conversation has the sides %v", sides)
	}
}

// testConnectionLimit gives a pool of 16 an account with 2 connections.
func testConnectionLimit(t *testing.T, dsn string) {
	ctx, root := t.Context(), look(t, dsn)
	root.strings(t, "CREATE USER few@localhost WITH MAX_USER_CONNECTIONS 2")
	root.strings(t, "GRANT ALL ON limited.* TO few@localhost")
	dsn = strings.Replace(dsn, "root@", "few@", 1)
	s, log := openLogged(t, dsn, gormstore.Pool{Wait: time.Minute, Timeout: time.Minute})
	must(t, s.ConnectionLimit())
	var calls sync.WaitGroup
	for player := range game.PlayerID(12) {
		calls.Go(func() {
			for range 20 {
				_, err := s.Results.Profiles(ctx, []game.PlayerID{player})
				if err := errors.Join(err, s.Links.Hide(ctx, 1+player, true), s.Results.Settle(ctx, handOf(1))); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	calls.Wait()
	if err := s.ConnectionLimit(); err == nil || !log.has("max_user_connections") || problemOf(t, s) != "" {
		t.Errorf("the limit is not named: %v; or the store is degraded: %+v", err, s.Stats())
	}
	must(t, s.Close())

	// A process without any connection has none to wait for.
	others := look(t, dsn)
	for range 2 {
		var conn *sql.Conn
		eventually(t, "a connection is free", func() (free bool) {
			var err error
			conn, err = others.Conn(ctx)
			return err == nil
		})
		defer conn.Close()
	}
	_, err := gormstore.Open(ctx, gormstore.Config{DSN: dsn})
	if !errors.Is(err, gormstore.ErrUnreachable) || errors.Is(err, context.DeadlineExceeded) || !strings.Contains(err.Error(), "has reached") {
		t.Errorf("opening without a free connection: %v", err)
	}
}

package gormstore_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func TestMySQL(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	server, err := daemon.StartMariaDB(t.Context(), t.TempDir())
	if errors.Is(err, daemon.ErrNotInstalled) {
		t.Skipf("SKIPPED: MySQL is NOT tested: %v", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Stop)
	var databases atomic.Int32
	fresh := func(t *testing.T) string {
		name := fmt.Sprintf("teahouse%d", databases.Add(1))
		if err := server.CreateDatabase(t.Context(), name); err != nil {
			t.Fatal(err)
		}
		return server.DSN(name)
	}
	// The suites connect with the service account, as nodes do.
	service := func(t *testing.T) string { return accounts(t, fresh(t))[gormstore.Service] }
	defer t.Run("Abandoned", abandon(t, fresh(t), fresh(t)))
	root := look(t, server.DSN(""))
	recorded(t, root)
	// Creating the tables and accounts takes longer than most of the contract's tests, so those share them.
	shared := fresh(t)
	sharedService := accounts(t, shared)[gormstore.Service]
	runSuite(t, func(t *testing.T) handles {
		empty(t, look(t, shared))
		return opener(t, sharedService)
	})
	t.Run("Settlements", func(t *testing.T) { testSettlements(t, service(t)) })
	t.Run("Points", func(t *testing.T) { testPoints(t, service(t)) })
	t.Run("Enforcement", func(t *testing.T) { testEnforcement(t, service(t)) })
	t.Run("Forgotten", func(t *testing.T) { testForgotten(t, service(t)) })
	t.Run("Inventories", func(t *testing.T) { testInventories(t, service(t)) })
	t.Run("MatchChat", func(t *testing.T) { testMatchChat(t, service(t)) })
	t.Run("PastMatches", func(t *testing.T) { testPastMatches(t, service(t)) })
	t.Run("History", func(t *testing.T) { testHistory(t, service(t)) })
	t.Run("LostStays", func(t *testing.T) { testLostStays(t, service(t)) })
	t.Run("Carryover", func(t *testing.T) { testCarryover(t, service(t)) })
	t.Run("RollCall", func(t *testing.T) { testRollCall(t, service(t)) })
	t.Run("RestoreSkipsNumbers", func(t *testing.T) { testRestoreSkipsNumbers(t, service(t)) })
	t.Run("Guard", func(t *testing.T) { testGuard(t, service(t)) })
	t.Run("Witnessed", func(t *testing.T) { testWitnessed(t, service(t)) })
	t.Run("Evidence", func(t *testing.T) { testEvidence(t, service(t)) })
	t.Run("Cleanups", func(t *testing.T) { testCleanups(t, service(t)) })
	t.Run("WholeLists", func(t *testing.T) { testWholeLists(t, service(t)) })
	t.Run("RoundTrips", func(t *testing.T) { testRoundTrips(t, service(t)) })
	asked := queries(t, root)
	t.Run("Explain", func(t *testing.T) { testExplain(t, crowd(t, fresh(t)), asked) })
	t.Run("Rights", func(t *testing.T) { testRights(t, asked) })
	t.Run("Moderation", func(t *testing.T) { testModeration(t, fresh(t)) })
	t.Run("Accounts", func(t *testing.T) { testDatabaseAccounts(t, fresh(t)) })
	t.Run("MigrateAtOnce", func(t *testing.T) { testMigrateAtOnce(t, fresh(t)) })
	t.Run("UpAndDown", func(t *testing.T) { testUpAndDown(t, fresh(t)) })
	t.Run("EarlierStays", func(t *testing.T) { testEarlierStays(t, fresh(t)) })
	t.Run("EarlierDumps", func(t *testing.T) { testEarlierDumps(t, fresh(t)) })
	t.Run("ArrivalDuringVoid", func(t *testing.T) { testArrivalDuringVoid(t, fresh(t)) })
	t.Run("Reference", func(t *testing.T) { testReference(t, fresh(t)) })
	t.Run("KilledWhileDeleting", func(t *testing.T) { testKilledWhileDeleting(t, service(t)) })
	t.Run("LargestRecords", func(t *testing.T) { testLargestRecords(t, fresh(t)) })
	t.Run("GivenUp", func(t *testing.T) { testGivenUp(t, fresh(t)) })
	t.Run("Unanswered", func(t *testing.T) { testUnanswered(t, fresh(t)) })
	t.Run("StatementLock", func(t *testing.T) { testStatementLock(t, fresh(t)) })
	t.Run("Shared", func(t *testing.T) {
		if !open(t, fresh(t)).Shared() {
			t.Error("a server is reported as not shared")
		}
	})
}

// accounts makes the accounts of an administrator's database, and returns their DSNs by role.
func accounts(t *testing.T, dsn string) map[string]string { return accountsAt(t, dsn, "localhost") }

func accountsAt(t *testing.T, dsn, host string) map[string]string {
	t.Helper()
	folder := t.TempDir()
	admin := open(t, dsn)
	for range 2 { // the second call must change nothing
		if err := admin.Schema.CreateAccounts(t.Context(), host, folder); err != nil {
			t.Fatal(err)
		}
	}
	all := make(map[string]string)
	for _, role := range []string{gormstore.Migration, gormstore.Service, gormstore.Reports} {
		all[role] = "file:" + filepath.Join(folder, role+".dsn")
	}
	return all
}

// testDatabaseAccounts checks that each account is denied the statements outside its role.
func testDatabaseAccounts(t *testing.T, dsn string) {
	by := accounts(t, dsn)
	furnish(t, open(t, by[gormstore.Service]))
	for _, try := range []struct {
		role, statement string
		allowed         bool
	}{
		{gormstore.Service, "DROP TABLE deeds", false},
		{gormstore.Service, "ALTER TABLE deeds ADD COLUMN x INT", false},
		{gormstore.Service, "CREATE TABLE x (x INT)", false},
		{gormstore.Service, "DELETE FROM births", false},
		{gormstore.Service, "UPDATE packs SET place = ''", false},
		{gormstore.Service, "DELETE FROM goose_db_version", false},
		{gormstore.Service, "SELECT * FROM mysql.user", false},
		{gormstore.Reports, "SELECT player, name FROM accounts", true},
		{gormstore.Reports, "SELECT * FROM settlements", true},
		{gormstore.Reports, "SELECT password FROM accounts", false},
		{gormstore.Reports, "SELECT * FROM archives", false},
		{gormstore.Reports, "DELETE FROM deeds", false},
		{gormstore.Migration, "SELECT * FROM mysql.user", false},
		{gormstore.Migration, "CREATE USER x", false},
	} {
		_, err := look(t, by[try.role]).Exec(try.statement)
		if (err == nil) != try.allowed || err != nil && !strings.Contains(err.Error(), "denied") {
			t.Errorf("%s: %s: %v", try.role, try.statement, err)
		}
	}
	testUpgrade(t, by)
}

// testUpgrade checks that the service account can use the new tables after the migration account has upgraded the schema.
func testUpgrade(t *testing.T, by map[string]string) {
	ctx := t.Context()
	migration, node := open(t, by[gormstore.Migration]), open(t, by[gormstore.Service])
	if err := migration.Schema.MigrateTo(ctx, 4); err != nil {
		t.Fatal(err)
	}
	if err := node.Schema.Migrate(ctx); err == nil || !strings.Contains(err.Error(), "node database migrate") {
		t.Errorf("a node with an old schema: %v", err)
	}
	if err := migration.Schema.Migrate(ctx); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(node.Schema.Migrate(ctx), node.Accounts.Register(ctx, store.Account{Player: 9, Name: "Cy", Key: "cy"})); err != nil {
		t.Error(err)
	}
}

// testGivenUp has callers give up at any moment of a settlement. No transaction stays open, whose locks would keep that hand from ever being settled.
func testGivenUp(t *testing.T, dsn string) {
	const tables, hands = 4, 60
	s := open(t, dsn)
	if err := s.Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	began := time.Now()
	if err := s.Results.Settle(t.Context(), handOf(1)); err != nil {
		t.Fatal(err)
	}
	lasts := time.Since(began)
	var all sync.WaitGroup
	for table := range uint64(tables) {
		all.Go(func() {
			for hand := range uint32(hands) {
				r := handOf(1 + hand)
				r.Key.Table, r.Players = game.MakeTableID(2, 1+table), []game.PlayerID{game.PlayerID(10 + table), 0, 0, 0}
				for range 3 {
					ctx, cancel := context.WithTimeout(t.Context(), rand.N(lasts))
					s.Results.Settle(ctx, r)
					cancel()
				}
				var err error
				for range 10 { // the server may need a while to learn that a connection is gone
					if err = s.Results.Settle(t.Context(), r); err == nil {
						break
					}
				}
				if err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	all.Wait()
	var counted int
	if err := look(t, dsn).QueryRow("SELECT SUM(hands) FROM players WHERE player >= 10").Scan(&counted); err != nil || counted != tables*hands {
		t.Errorf("%d of %d hands count, %v", counted, tables*hands, err)
	}
}

package gormstore_test

import (
	"context"
	"crypto/sha1"
	"errors"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"

	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// longName has the greatest length that MySQL allows.
var longName = ("teahouse_production_" + strings.Repeat("x", 64))[:64]

// TestHardenedMySQL runs the store and the manual's procedures on servers with a password policy, GTIDs and a private CA.
func TestHardenedMySQL(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	for name, version := range map[string]daemon.MySQLVersion{"8.4": daemon.MySQL84, "9": daemon.MySQL9} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			pair, err := daemon.StartMySQLPair(t.Context(), t.TempDir(), version)
			if errors.Is(err, daemon.ErrNotInstalled) {
				t.Skipf("SKIPPED: MySQL %s is NOT tested: %v", name, err)
			}
			must(t, err)
			t.Cleanup(pair.Stop)
			must(t, pair.Primary.CreateDatabase(t.Context(), longName))
			by := accountsAt(t, pair.URL(longName), "%")
			t.Run("Switchover", func(t *testing.T) { testSwitchover(t, pair, by[gormstore.Service]) })
			t.Run("Silent", func(t *testing.T) { testSilentPrimary(t, pair) })
			pair.Replica.Kill() // the remaining tests need no replica
			server := pair.Primary
			t.Run("TLS", func(t *testing.T) { testTLS(t, server) })
			t.Run("Lock", func(t *testing.T) { testLock(t, server) })
			t.Run("Errors", func(t *testing.T) { testErrors(t, server, by[gormstore.Service]) })
			must(t, server.Exec(t.Context(), "CREATE DATABASE settled", "CREATE DATABASE migrated"))
			defer t.Run("Abandoned", abandon(t, server.DSN("settled"), server.DSN("migrated")))
			t.Run("Rotation", func(t *testing.T) { testRotation(t, server) })
			// Creating the tables and accounts takes longer than most tests, so these share them.
			emptied := func(t *testing.T) string {
				empty(t, look(t, server.DSN(longName)))
				return by[gormstore.Service]
			}
			t.Run("Settings", func(t *testing.T) { emptied(t); testSettings(t, server) })
			t.Run("Dump", func(t *testing.T) { furnish(t, open(t, emptied(t))); testDump(t, server, version, by) })
			runSuite(t, func(t *testing.T) handles { return opener(t, emptied(t)) })
			t.Run("Settlements", func(t *testing.T) { testSettlements(t, emptied(t)) })
			t.Run("Cleanups", func(t *testing.T) { emptied(t); testCleanups(t, server.DSN(longName)) })
			t.Run("WholeLists", func(t *testing.T) { emptied(t); testWholeLists(t, server.DSN(longName)) })
			t.Run("RoundTrips", func(t *testing.T) { testRoundTrips(t, emptied(t)) })
			t.Run("Points", func(t *testing.T) { testPoints(t, emptied(t)) })
			t.Run("Copy", func(t *testing.T) { emptied(t); testCopy(t, server.DSN(longName), by) })
			t.Run("Collations", func(t *testing.T) { emptied(t); testCollations(t, server.DSN(longName), by) })
			t.Run("Upgrade", func(t *testing.T) { emptied(t); testUpgrade(t, by) })
			t.Run("PrintedGrants", func(t *testing.T) {
				for _, statement := range gormstore.Grants(longName, "192.0.2.1") {
					must(t, server.Exec(t.Context(), strings.Replace(statement, "…", server.Password, 1)))
				}
			})
		})
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// empty deletes what the migrations did not insert.
func empty(t *testing.T, db database) {
	for _, name := range db.tables(t) {
		if name != versions && len(db.strings(t, "SELECT 1 FROM "+name+" LIMIT 1")) > 0 {
			db.strings(t, "TRUNCATE "+name)
		}
	}
	db.Close()
}

func problemOf(t *testing.T, s *gormstore.Store) string {
	_, err := s.Probe(t.Context())
	problem, _ := s.Diagnose(err)
	return problem
}

func awaitProblem(t *testing.T, s *gormstore.Store, want string) {
	t.Helper()
	eventually(t, fmt.Sprintf("the problem is %q", want), func() bool { return problemOf(t, s) == want })
}

func testSwitchover(t *testing.T, pair *daemon.MySQLPair, service string) {
	// The second store connects as the administrator. read_only does not stop its writes, which would be lost on the old primary.
	stores := []*gormstore.Store{open(t, service), open(t, pair.URL(longName))}
	hands := uint32(0)
	settle := func() {
		t.Helper()
		for _, s := range stores {
			hands++
			hand := handOf(1)
			hand.Key.Table += game.TableID(hands)
			must(t, s.Results.Settle(t.Context(), hand))
		}
		if got, err := pair.Primary.Value(t.Context(), "SELECT COUNT(*) FROM "+longName+".settlements"); got != fmt.Sprint(hands) {
			t.Fatalf("the primary has %s of %d hands, %v", got, hands, err)
		}
	}
	settle()
	for i, fence := range []daemon.Fence{daemon.ReadOnly, daemon.SuperReadOnly} {
		must(t, pair.Primary.Exec(t.Context(), "SET GLOBAL "+string(fence)+" = ON"))
		for _, s := range stores {
			if s.Results.Settle(t.Context(), handOf(1)) == nil {
				t.Fatalf("settled on a server with %s", fence)
			}
			awaitProblem(t, s, "read-only")
			if _, err := s.Results.Profile(t.Context(), 1); err != nil {
				t.Errorf("a read without a primary: %v", err)
			}
		}
		must(t, pair.Switchover(t.Context(), fence))
		time.Sleep(time.Second) // connections to a read-only server expire after one second
		settle()
		for _, s := range stores {
			if awaitProblem(t, s, ""); s.Stats().Failovers != int64(i+1) {
				t.Errorf("after %d switchovers: %+v", i+1, s.Stats())
			}
		}
	}
}

// testSilentPrimary uses pair.Replica as a primary, and freezes it to simulate a power failure. It leaves that server frozen.
func testSilentPrimary(t *testing.T, pair *daemon.MySQLPair) {
	old := pair.Replica
	must(t, old.Exec(t.Context(), "STOP REPLICA", "SET GLOBAL read_only = OFF"))
	address, err := daemon.Forward(old.Addr)
	must(t, err)
	defer address.Close()
	s := open(t, strings.Replace(old.URL(longName), old.Addr, address.Addr(), 1))
	must(t, s.Results.Void(t.Context(), "c", 1))
	address.Point(pair.Primary.Addr)
	must(t, old.Signal(syscall.SIGSTOP))
	time.Sleep(100 * time.Millisecond) // until all its threads have stopped
	must(t, s.Results.Void(t.Context(), "c", 2))
}

func testTLS(t *testing.T, server *daemon.MySQL) {
	other, err := daemon.NewCertificate(t.TempDir())
	must(t, err)
	base, _, _ := strings.Cut(server.URL(longName), "?")
	for query, want := range map[string]string{
		"ssl-ca=" + server.CAFile:                    "",
		"ssl-mode=verify_ca&ssl-ca=" + server.CAFile: "",
		"ssl-mode=REQUIRED":                          "",
		"tls=skip-verify":                            "",
		"":                                           "TLS",
		"tls=true":                                   "ssl-ca",
		"ssl-ca=" + other.CAFile:                     "unknown authority",
		"ssl-mode=REQUIRED&ssl-ca=" + other.CAFile: "unknown authority",
		"tls=preferred&ssl-ca=" + server.CAFile:    "remove tls",
		"ssl-mode=VERIFY_CA":                       "needs ssl-ca",
		"ssl-mode=yes":                             "must be",
	} {
		s, err := gormstore.Open(t.Context(), gormstore.Config{DSN: base + "?" + query})
		if err == nil {
			s.Close()
		}
		if (err == nil) != (want == "") || err != nil && (!strings.Contains(err.Error(), want) || errors.Is(err, gormstore.ErrUnreachable)) {
			t.Errorf("%q: %v, want %q", query, err, want)
		}
	}
}

// testLock checks that Migrate waits for a migration lock that is held under the name that release 0.2.0 uses.
func testLock(t *testing.T, server *daemon.MySQL) {
	holder := look(t, server.DSN(longName))
	holder.SetMaxOpenConns(1)
	name := fmt.Sprintf("'teahouse-%x'", sha1.Sum([]byte(longName)))
	if _, err := holder.Exec("DO SHA1('')"); err == nil {
		name = "CONCAT('teahouse-', SHA1(DATABASE()))"
	}
	holder.strings(t, "SELECT GET_LOCK("+name+", 60)")
	s, done := open(t, server.URL(longName)), make(chan error, 1)
	go func() { done <- s.Schema.Migrate(t.Context()) }()
	select {
	case err := <-done:
		t.Fatalf("did not wait for the lock: %v", err)
	case <-time.After(1500 * time.Millisecond): // longer than one attempt
	}
	holder.Close()
	must(t, <-done)
}

func testErrors(t *testing.T, server *daemon.MySQL, service string) {
	// One connection more than this is reserved for administrators.
	root := look(t, server.DSN(""))
	root.SetMaxOpenConns(1)
	root.strings(t, "SET GLOBAL max_connections = 1")
	_, err := gormstore.Open(t.Context(), gormstore.Config{DSN: service})
	root.strings(t, "SET GLOBAL max_connections = 500")
	if !errors.Is(err, gormstore.ErrUnreachable) || !strings.Contains(err.Error(), "1040") {
		t.Errorf("too many connections: %v", err)
	}
	for _, dsn := range []string{server.URL("missing"), strings.Replace(server.URL(longName), server.Password, "wrong", 1)} {
		if _, err := gormstore.Open(t.Context(), gormstore.Config{DSN: dsn}); err == nil || errors.Is(err, gormstore.ErrUnreachable) {
			t.Errorf("a permanent error: %v", err)
		}
	}
	s := open(t, service)
	root.strings(t, fmt.Sprintf("RENAME TABLE %s.scores TO %[1]s.gone", longName))
	defer root.strings(t, fmt.Sprintf("RENAME TABLE %s.gone TO %[1]s.scores", longName))
	if s.Results.Settle(t.Context(), handOf(1)) == nil {
		t.Fatal("settled without a table")
	}
	awaitProblem(t, s, "rejected")
	if s.Results.Rehearse(t.Context(), handOf(1)) == nil {
		t.Error("a rehearsal has succeeded without a table")
	}
}

// testSettings gives the store a server and a DSN whose settings would break it.
func testSettings(t *testing.T, server *daemon.MySQL) {
	const hostile = "sql_mode = 'ANSI,NO_BACKSLASH_ESCAPES', sql_safe_updates = 1, completion_type = 'CHAIN', sql_select_limit = 1"
	must(t, server.Exec(t.Context(), "SET GLOBAL "+hostile))
	defer server.Exec(context.WithoutCancel(t.Context()), "SET GLOBAL "+regexp.MustCompile(`= ('.*?'|1)`).ReplaceAllString(hostile, "= DEFAULT"))
	s := open(t, server.URL(longName)+"&charset=utf8&collation=utf8_general_ci&AUTOCOMMIT=0&columnsWithAlias=true&clientFoundRows=true&readTimeout=1ns&character_set_results="+url.QueryEscape("'latin1'"))
	must(t, s.Schema.Migrate(t.Context()))
	hand := handOf(5)
	hand.Names[0], hand.Mode, hand.Queue = "Ann😀", "血战到底", "茶馆"
	for range 2 {
		must(t, s.Results.Settle(t.Context(), hand))
	}
	all, err := s.Results.Profiles(t.Context(), []game.PlayerID{1, 4, 99})
	if err != nil || len(all) != 2 || all[1].Name != "Ann😀" || all[1].Hands != 1 || all[4].Points != game.StartPoints+3 {
		t.Errorf("%+v, %v", all, err)
	}
}

// testDump runs the manual's commands.
func testDump(t *testing.T, server *daemon.MySQL, version daemon.MySQLVersion, by map[string]string) {
	program, err := version.Program("mysqldump")
	must(t, err)
	page, err := os.ReadFile("../../../deploy/docs/en/operating/mysql.md")
	must(t, err)
	commands := regexp.MustCompile(`(?m)^mysql(dump)? --.*`).FindAllString(string(page), -1)
	if len(commands) != 2 {
		t.Fatalf("the manual has the commands %q", commands)
	}
	dsn, err := os.ReadFile(strings.TrimPrefix(by[gormstore.Migration], "file:"))
	must(t, err)
	account, err := mysqldriver.ParseDSN(strings.TrimSpace(strings.TrimPrefix(string(dsn), "mysql:")))
	must(t, err)
	dir := t.TempDir()
	host, port, _ := strings.Cut(server.Addr, ":")
	must(t, os.WriteFile(filepath.Join(dir, "backup.cnf"), fmt.Appendf(nil, "[client]\nhost=%s\nport=%s\nuser=%s\npassword=%q\nssl-mode=VERIFY_IDENTITY\nssl-ca=%s\n",
		host, port, account.User, account.Passwd, server.CAFile), 0o600))
	run := func(command string) {
		cmd := exec.CommandContext(t.Context(), "sh", "-c", strings.Replace(command, " teahouse ", " "+longName+" ", 1))
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "PATH="+filepath.Dir(program)+":"+os.Getenv("PATH"))
		if out, err := cmd.CombinedOutput(); err != nil || len(out) > 0 {
			t.Fatalf("%s: %v\n%s", command, err, out)
		}
	}
	db := look(t, server.DSN(longName))
	before := db.rows(t)
	run(commands[0])
	db.strings(t, "DROP TABLE players")
	db.strings(t, "DELETE FROM archives")
	run(commands[1])
	if !reflect.DeepEqual(db.rows(t), before) {
		t.Error("the restored rows differ")
	}
	if _, err := open(t, by[gormstore.Service]).Results.Profile(t.Context(), 1); err != nil {
		t.Errorf("a node after the restore: %v", err)
	}

	// The node's own commands restore such a dump, and a snapshot.
	service, snapshot := open(t, by[gormstore.Service]), filepath.Join(dir, "snapshot.db")
	_, err = service.History.Bear(t.Context(), store.Birth{Cluster: "c"})
	must(t, err)
	run(commands[0])
	must(t, service.Schema.Snapshot(t.Context(), snapshot, t.Output()))
	for _, file := range []string{filepath.Join(dir, "teahouse.sql"), snapshot} {
		db.strings(t, "DELETE FROM players")
		_, err := restoreFile(t, file, by[gormstore.Migration])
		must(t, err)
		after := db.rows(t)
		if !reflect.DeepEqual(after["players"], before["players"]) || !reflect.DeepEqual(after["archives"], before["archives"]) {
			t.Errorf("the rows from %s differ", file)
		}
	}
}

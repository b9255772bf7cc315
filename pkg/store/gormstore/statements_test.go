package gormstore

import (
	"database/sql"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"
)

// oneConnection returns a single connection to the database at path, and a function that lists its cached statements.
func oneConnection(t *testing.T, path string) (*sql.Conn, func() []*keptStmt) {
	t.Helper()
	db, err := openSQLite(path, time.Second, "journal_mode(WAL)")
	if err != nil {
		t.Fatal(err)
	}
	conn, err := db.Conn(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		conn.Close()
		if err := db.Close(); err != nil { // Close fails if a prepared statement has leaked
			t.Error(err)
		}
	})
	return conn, func() (idle []*keptStmt) {
		conn.Raw(func(c any) error { idle = append(idle, c.(*keepingConn).idle...); return nil })
		return idle
	}
}

func number(t *testing.T, conn *sql.Conn, query string, arg int) (n int) {
	t.Helper()
	if err := conn.QueryRowContext(t.Context(), query, arg).Scan(&n); err != nil {
		t.Fatal(err)
	}
	return n
}

func TestStatementsAreKeptWithinABound(t *testing.T) {
	conn, idle := oneConnection(t, filepath.Join(t.TempDir(), "db"))
	const often = "SELECT ? * 2"
	number(t, conn, often, 0)
	first := idle()[0]
	for i := range 3 * maxStatements {
		if once, again := number(t, conn, fmt.Sprintf("SELECT ? + %d", i), 1), number(t, conn, often, i); once != i+1 || again != 2*i {
			t.Fatalf("round %d: %d and %d", i, once, again)
		}
	}
	if kept := idle(); len(kept) != maxStatements || kept[len(kept)-1] != first {
		t.Errorf("%d are kept, want %d with the one that was compiled first", len(kept), maxStatements)
	}
}

func TestStatementInUseIsNotShared(t *testing.T) {
	conn, _ := oneConnection(t, filepath.Join(t.TempDir(), "db"))
	const query = "SELECT column1 + ? FROM (VALUES (1), (2), (3))"
	number(t, conn, query, 0)
	rows, err := conn.QueryContext(t.Context(), query, 10)
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	sum := 0
	for n := 0; rows.Next() && rows.Scan(&n) == nil; {
		sum += n + number(t, conn, query, 100)
	}
	if want := 11 + 12 + 13 + 3*101; sum != want || rows.Err() != nil {
		t.Errorf("sum %d, want %d; %v", sum, want, rows.Err())
	}
}

// A cached statement that was only partly read, or has failed, must not pin its connection to an old snapshot of the database.
func TestKeptStatementSeesWhatOthersWrite(t *testing.T) {
	path := filepath.Join(t.TempDir(), "db")
	reader, _ := oneConnection(t, path)
	writer, _ := oneConnection(t, path)
	write := func(query string) {
		t.Helper()
		if _, err := writer.ExecContext(t.Context(), query); err != nil {
			t.Fatal(err)
		}
	}
	write("CREATE TABLE t (n INTEGER PRIMARY KEY); INSERT INTO t VALUES (1), (2)")
	const newest = "SELECT n FROM t WHERE n > ? ORDER BY n DESC"
	number(t, reader, newest, 0)
	if _, err := reader.ExecContext(t.Context(), "INSERT INTO t VALUES (?)", 1); err == nil {
		t.Fatal("a key was taken twice")
	}
	write("ALTER TABLE t ADD COLUMN more INTEGER; INSERT INTO t VALUES (3, 0)")
	if n := number(t, reader, "SELECT count(*) + ? FROM t", 0); n != 3 {
		t.Errorf("another statement counts %d rows", n)
	}
	if n := number(t, reader, newest, 0); n != 3 {
		t.Errorf("the newest is %d", n)
	}
}

func TestLimitIsWrittenOut(t *testing.T) {
	db, err := gorm.Open(sqliteDialector{}, &gorm.Config{DryRun: true, DisableAutomaticPing: true})
	if err != nil {
		t.Fatal(err)
	}
	for want, query := range map[string]*gorm.DB{
		"`players` LIMIT 0": db.Limit(0), "`players` LIMIT 5 OFFSET 7": db.Limit(5).Offset(7), "`players` LIMIT -1 OFFSET 7": db.Offset(7),
	} {
		if got := query.Find(new([]player)).Statement.SQL.String(); !strings.HasSuffix(got, want) {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

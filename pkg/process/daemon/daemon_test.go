package daemon

import (
	"context"
	"database/sql"
	"errors"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// TestMariaDBComesBack: what was committed before kill -9 is there after the
// next start.
func TestMariaDBComesBack(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", t.TempDir())
	others := filepath.Join(os.TempDir(), "#sql-temptable-1")
	if err := os.WriteFile(others, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	first := startMariaDB(t, dir)
	if _, err := os.Stat(others); err != nil {
		t.Errorf("the temporary table of another server: %v", err)
	}
	if err := first.CreateDatabase(t.Context(), "kept"); err != nil {
		t.Fatal(err)
	}
	query(t, first, "CREATE TABLE kept.rows (n INT)")
	query(t, first, "INSERT INTO kept.rows VALUES (7)")
	first.Kill()
	if err := first.Exec(t.Context(), "DO 0"); err == nil {
		t.Error("a killed server still answers")
	}
	second := startMariaDB(t, dir)
	if err := second.CreateDatabase(t.Context(), "kept"); err != nil {
		t.Errorf("once more: %v", err)
	}
	db, err := sql.Open("mysql", source(second.socket, "kept"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	var n int
	if err := db.QueryRowContext(t.Context(), "SELECT n FROM `rows`").Scan(&n); err != nil || n != 7 {
		t.Errorf("read %d, %v", n, err)
	}
}

func query(t *testing.T, db *MariaDB, statement string) {
	t.Helper()
	if err := db.Exec(t.Context(), statement); err != nil {
		t.Fatal(err)
	}
}

func startMariaDB(t *testing.T, dir string) *MariaDB {
	t.Helper()
	db, err := StartMariaDB(t.Context(), dir)
	if errors.Is(err, ErrNotInstalled) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(db.Stop)
	return db
}

func TestMariaDBErrors(t *testing.T) {
	if program, _ := findMariaDB(); program == "" {
		t.Skip(ErrNotInstalled)
	}
	if _, err := StartMariaDB(t.Context(), filepath.Join(t.TempDir(), strings.Repeat("x", maxSocket))); err == nil {
		t.Error("a socket path that is too long was accepted")
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := StartMariaDB(ctx, t.TempDir()); err == nil {
		t.Error("a match was made although nobody was waiting")
	}
}

// A Consul agent that restarts at the same address has lost its data.
func TestConsulForgets(t *testing.T) {
	dir := t.TempDir()
	addr := "127.0.0.1:0"
	for range 2 {
		c, err := StartConsul(t.Context(), dir, addr)
		if errors.Is(err, ErrNotInstalled) {
			t.Skip(err)
		}
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(c.Stop)
		if addr != "127.0.0.1:0" && c.Addr() != addr {
			t.Errorf("serves at %s, want %s", c.Addr(), addr)
		}
		addr = c.Addr()
		c.Kill()
	}
	l, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if _, err := StartConsul(t.Context(), dir, addr); err == nil {
		t.Error("accepted an address that is in use")
	}
}

// A reserved address stays free to bind, also repeatedly: no outgoing connection takes its port, and no other Ports can reserve it.
func TestPorts(t *testing.T) {
	var mine, others Ports
	defer mine.Close()
	defer others.Close()
	for range 20 {
		addr, err := mine.Free("127.0.0.1")
		if err != nil {
			t.Fatal(err)
		}
		if at := netip.MustParseAddrPort(addr); at.Port() < lowestPort || at.Port() >= highestPort || at.Port()%2 != 0 || !at.Addr().IsLoopback() {
			t.Errorf("%s", addr)
		}
		for _, again := range []string{addr, strings.TrimPrefix(addr, "127.0.0.1")} {
			if _, err := others.Keep(again); !errors.Is(err, syscall.EADDRINUSE) {
				t.Errorf("%s, which is kept: %v", again, err)
			}
		}
		l, err := net.Listen("tcp", addr)
		if err != nil {
			t.Fatal(err)
		}
		mine.Close()
		if _, err := others.Keep(addr); !errors.Is(err, syscall.EADDRINUSE) {
			t.Errorf("%s, where somebody listens: %v", addr, err)
		}
		l.Close()
		if _, err := others.Keep(addr); err != nil {
			t.Errorf("%s, which is given up: %v", addr, err)
		}
	}
	if addr, err := mine.Free("192.0.2.1"); err == nil { // not an address of this machine
		t.Errorf("%s", addr)
	}
}

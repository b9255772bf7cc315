package redisstore

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"

	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
)

func must(t *testing.T, err error) {
	t.Helper()
	if errors.Is(err, daemon.ErrNotInstalled) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func slow(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
}

func openWith(t *testing.T, cfg Config) *Store {
	t.Helper()
	cfg.Cluster = "c1"
	s, err := Open(cfg)
	must(t, err)
	t.Cleanup(func() { s.Close() })
	return s
}

// probe does one round of the monitor, and returns the problem that it reports.
func probe(t *testing.T, s *Store) string {
	if _, retired := inner(s).check(t.Context(), slog.New(slog.DiscardHandler)); retired != nil {
		retired.Close()
	}
	stats := s.Stats()
	if stats.Degraded != (stats.Problem != "") {
		t.Errorf("inconsistent stats: %+v", stats)
	}
	return stats.Problem
}

// await probes until the monitor reports want. On a slow machine a probe may time out first.
func await(t *testing.T, s *Store, want string) {
	t.Helper()
	for until := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		got := probe(t, s)
		if got == want {
			return
		}
		if got != unreachable && want != "" || time.Now().After(until) {
			t.Fatalf("problem = %q, want %q", got, want)
		}
	}
}

func patient(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	t.Cleanup(cancel)
	return ctx
}

func secretFile(t *testing.T, text string) string {
	file := filepath.Join(t.TempDir(), "secret")
	must(t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

// An open connection stays authenticated after a password rotation, so the monitor must notice the change from the password file.
func TestPasswordChangesUnderOpenConnections(t *testing.T) {
	server, file := miniredis.RunT(t), secretFile(t, "old")
	server.RequireAuth("old")
	s := openWith(t, Config{URL: "redis://" + server.Addr(), PasswordFile: file})
	await(t, s, "")
	must(t, os.WriteFile(file, []byte("new"), 0o600))
	await(t, s, "") // the server does not know the new password yet
	must(t, inner(s).client().Ping(t.Context()).Err())
	server.RequireAuth("new")
	await(t, s, "")
	for range 2 { // the second connection is a new one
		conn := inner(s).client().(*redis.Client).Conn()
		defer conn.Close()
		must(t, conn.Ping(t.Context()).Err())
	}
}

func TestSwitchover(t *testing.T) {
	slow(t)
	ctx := patient(t)
	pair, err := daemon.StartRedisPair(ctx, t.TempDir())
	must(t, err)
	t.Cleanup(pair.Stop)
	s := openWith(t, Config{URL: pair.URL, PasswordFile: pair.PasswordFile, Access: Access{CAFile: pair.CAFile}})
	must(t, s.Write(ctx, "", "m", nil))

	must(t, pair.Switchover(ctx))
	if got := probe(t, s); got != readOnly {
		t.Errorf("an idle node sees %q after a switchover", got)
	}
	must(t, s.Write(ctx, "m", "m", nil))
	await(t, s, "")

	// A call that meets the old primary makes the monitor replace the connections, too.
	must(t, pair.Switchover(ctx))
	if s.Write(ctx, "m", "m", nil) == nil || !inner(s).suspect.Load() {
		t.Error("a write to the old primary goes unnoticed")
	}
	await(t, s, "")
	must(t, s.Write(ctx, "m", "m", nil))
	if got := s.Stats(); got.Failovers != 2 || got.Dialled < 3 {
		t.Errorf("after two switchovers: %+v", got)
	}
}

// documentedACL returns the rules that the manual gives to the nodes' user on a data server or on a Sentinel.
func documentedACL(t *testing.T, user string) string {
	text, err := os.ReadFile("../../../deploy/docs/en/operating/mysql.md")
	must(t, err)
	for line := range strings.Lines(string(text)) {
		if rules, ok := strings.CutPrefix(strings.TrimSpace(line), "ACL SETUSER "+user+" "); ok {
			return "user " + user + " " + strings.Replace(rules, "PASSWORD", user+"-password", 1)
		}
	}
	t.Fatalf("the manual has no ACL for %s", user)
	return ""
}

func TestClusterWithTLSAndACL(t *testing.T) {
	slow(t)
	ctx := patient(t)
	certificate, err := daemon.NewCertificate(t.TempDir())
	must(t, err)
	_, bus, _ := strings.Cut(freeAddress(t), ":")
	node := daemon.Redis{Addr: freeAddress(t), Password: password, TLS: certificate}
	server, err := node.Start(ctx, t.TempDir(), "cluster-enabled yes", "cluster-port "+bus, documentedACL(t, "teahouse"))
	must(t, err)
	t.Cleanup(server.Kill)
	must(t, node.Await(ctx, "CLUSTER ADDSLOTSRANGE 0 16383", "OK"))
	must(t, node.Await(ctx, "CLUSTER INFO", "cluster_state:ok"))
	s := openWith(t, Config{URL: "rediss-cluster://teahouse@" + node.Addr, PasswordFile: secretFile(t, "teahouse-password"), Access: Access{CAFile: certificate.CAFile}})
	await(t, s, "")
	testBoards(t, s)
	testInspect(t, s)
}

// The documented ACLs suffice over mutual TLS, and each wrong setting is reported as permanent.
func TestSentinelWithTLSAndACL(t *testing.T) {
	ctx := patient(t)
	certificate, err := daemon.NewCertificate(t.TempDir())
	must(t, err)
	primary := daemon.Redis{Addr: freeAddress(t), Password: password, TLS: certificate}
	server, err := primary.Start(ctx, t.TempDir(), "tls-auth-clients yes", documentedACL(t, "teahouse"))
	must(t, err)
	t.Cleanup(server.Kill)
	sentinel := daemon.Redis{Addr: freeAddress(t), Password: password, TLS: certificate}
	watcher, err := sentinel.StartSentinel(ctx, t.TempDir(), documentedACL(t, "teahouse-sentinel"),
		"sentinel monitor boards "+strings.Replace(primary.Addr, ":", " ", 1)+" 1", "sentinel auth-pass boards "+password)
	must(t, err)
	t.Cleanup(watcher.Kill)
	good := Config{URL: "rediss-sentinel://boards@" + sentinel.Addr + "/1", PasswordFile: secretFile(t, "teahouse-password"), Access: Access{
		User: "teahouse", SentinelUser: "teahouse-sentinel", SentinelPasswordFile: secretFile(t, "teahouse-sentinel-password"),
		CAFile: certificate.CAFile, CertFile: certificate.CertFile, KeyFile: certificate.KeyFile,
	}}
	s := openWith(t, good)
	await(t, s, "")
	testBoards(t, s)
	testInspect(t, s)

	wrong := secretFile(t, "wrong")
	for name, c := range map[string]struct {
		change func(*Config)
		want   string
	}{
		"password":             {func(c *Config) { c.PasswordFile = wrong }, denied},
		"Sentinel password":    {func(c *Config) { c.Access.SentinelPasswordFile = wrong }, denied},
		"no Sentinel password": {func(c *Config) { c.Access.SentinelUser, c.Access.SentinelPasswordFile = "", "" }, denied},
		"unknown CA":           {func(c *Config) { c.Access.CAFile = "" }, badTLS},
		"server name":          {func(c *Config) { c.Access.ServerName = "redis.example" }, badTLS},
		"database":             {func(c *Config) { c.URL += "000" }, rejected},
	} {
		t.Run(name, func(t *testing.T) {
			cfg := good
			c.change(&cfg)
			await(t, openWith(t, cfg), c.want)
		})
	}
}

// The store switches to another Sentinel when both the primary and the Sentinel in use stop responding.
func TestSilentSentinel(t *testing.T) {
	slow(t)
	ctx := patient(t)
	var addrs []string
	var machines [2][]*daemon.Daemon
	for i := range machines {
		primary, sentinel := freeAddress(t), freeAddress(t)
		server, err := daemon.StartRedis(ctx, t.TempDir(), primary, password)
		must(t, err)
		t.Cleanup(server.Kill)
		watcher, err := daemon.StartSentinel(ctx, t.TempDir(), sentinel, "sentinel monitor boards "+strings.Replace(primary, ":", " ", 1)+" 1")
		must(t, err)
		t.Cleanup(watcher.Kill)
		addrs, machines[i] = append(addrs, sentinel), []*daemon.Daemon{server, watcher}
	}
	signal := func(machine int, s syscall.Signal) {
		for _, d := range machines[machine] {
			must(t, d.Signal(s))
		}
	}
	signal(1, syscall.SIGSTOP)
	s := open(t, "redis-sentinel://boards@"+strings.Join(addrs, ","))
	await(t, s, "")
	signal(0, syscall.SIGSTOP)
	signal(1, syscall.SIGCONT)
	await(t, s, unreachable)
	await(t, s, "")
}

func TestProblems(t *testing.T) {
	server := miniredis.RunT(t)
	file := secretFile(t, "old")
	s := openWith(t, Config{URL: "redis://" + server.Addr(), PasswordFile: file})
	server.RequireAuth("new")
	await(t, s, denied)
	must(t, os.WriteFile(file, []byte("new"), 0o600))
	await(t, s, "")
	for reply, want := range map[string]string{
		"LOADING Redis is loading the dataset in memory":         unreachable,
		"ERR max number of clients reached":                      unreachable,
		"OOM command not allowed when used memory > 'maxmemory'": full,
		"READONLY You can't write against a read only replica.":  readOnly,
		"NOPERM this user has no permissions":                    denied,
	} {
		server.SetError(reply)
		await(t, s, want)
		server.SetError("")
		await(t, s, "")
	}
	server.SetError("MISCONF Redis is configured to save RDB snapshots")
	s.Monitor(slog.New(slog.DiscardHandler))
	for ctx := patient(t); !s.Stats().Degraded; time.Sleep(time.Millisecond) {
		must(t, ctx.Err())
	}
}

func TestContradictorySettings(t *testing.T) {
	file := secretFile(t, "secret")
	for want, cfg := range map[string]Config{
		"does not use TLS":            {URL: "redis://localhost:1", Access: Access{CAFile: file}},
		"without ?tls=false":          {URL: "redis-cluster://h:1?tls=false", Access: Access{CAFile: file}},
		"turns it off":                {URL: "rediss://h:1?tls=false"},
		"other than tls=false":        {URL: "redis://h:1?tls=flase"},
		"no PEM certificate":          {URL: "rediss://h:1", Access: Access{CAFile: file}},
		"set together":                {URL: "rediss-cluster://h:1", Access: Access{CertFile: file}},
		"different users":             {URL: "redis://a@h:1", Access: Access{User: "b"}},
		"needs --redis-password-file": {URL: "redis://h:1", Access: Access{User: "b"}},
		"need a redis-sentinel://":    {URL: "redis://h:1", Access: Access{SentinelPasswordFile: file}},
		"query parameters":            {URL: "redis://h:1?password=hunter2"},
		"must not contain a password": {URL: "redis://a@b:hunter2@h:1"},
	} {
		cfg.Cluster = "c1"
		if _, err := Open(cfg); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("want %q, got %v", want, err)
		}
	}
}

// An empty token bucket gains one token per interval, however many attempts it has refused meanwhile.
func TestBucketRefills(t *testing.T) {
	server := miniredis.RunT(t)
	s := openWith(t, Config{URL: "redis://" + server.Addr()})
	for _, c := range []struct {
		after time.Duration
		want  int
	}{{0, 10}, {59 * time.Second, 0}, {time.Second, 1}, {3 * time.Minute, 3}, {time.Hour, 10}} {
		server.FastForward(c.after)
		got := 0
		for range 12 {
			ok, err := s.Take(t.Context(), "ann", 10, time.Minute)
			must(t, err)
			if ok {
				got++
			}
		}
		if got != c.want {
			t.Errorf("%v later: %d attempts allowed, want %d", c.after, got, c.want)
		}
	}
}

func TestInspectEmbedded(t *testing.T) {
	testInspect(t, openWith(t, Config{URL: "redis://" + miniredis.RunT(t).Addr()}))
}

func testInspect(t *testing.T, s *Store) {
	ctx := t.Context()
	for i, want := range []bool{true, false, true} {
		if i == 2 {
			must(t, s.Forget(ctx, "bo"))
		}
		if ok, err := s.Take(ctx, "bo", 1, time.Hour); err != nil || ok != want {
			t.Errorf("attempt %d: %v, %v", i, ok, err)
		}
	}
	var updates []store.BoardUpdate
	var all []game.PlayerID
	for p := range game.PlayerID(400) { // one large board, and more small ones than one call scans
		board := "large/"
		if p < 2*maxScans {
			board = fmt.Sprint("small/mode ", uint64(p))
		}
		updates, all = append(updates, store.BoardUpdate{Board: board, Player: p, Value: -int64(p)}), append(all, p)
	}
	must(t, s.Clear(ctx, "m"))
	must(t, s.Write(ctx, "m", "m", updates))
	entries, err := s.Entries(ctx, []game.PlayerID{399, 1000, 3})
	if want := []store.BoardUpdate{updates[399], updates[3]}; err != nil || !slices.Equal(entries, want) {
		t.Errorf("entries = %v, %v; want %v", entries, err, want)
	}
	must(t, inner(s).client().Del(ctx, inner(s).prefix+boardKey+"small/mode 0").Err())
	var found []game.PlayerID
	for cursor, first := "", true; first || cursor != ""; first = false {
		var players []game.PlayerID
		players, cursor, err = s.Members(ctx, cursor, 50)
		must(t, err)
		found = append(found, players...)
	}
	slices.Sort(found)
	if found = slices.Compact(found); !slices.Equal(found, all[1:]) {
		t.Errorf("the scan found %v", found)
	}
	if names, err := inner(s).boards(ctx); err != nil || slices.Contains(names, "small/mode 0") || len(names) != 2*maxScans {
		t.Errorf("boards after the scan: %v, %v", names, err)
	}
}

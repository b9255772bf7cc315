package redisstore

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/redis/go-redis/v9"
	"go.uber.org/goleak"

	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const password = "sesame"

func passwordFile(t testing.TB) string {
	file := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(file, []byte(password+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

func inner(s *Store) *connection { return s.commands.(*connection) }

func open(t testing.TB, url string) *Store {
	t.Helper()
	s, err := Open(Config{URL: url, PasswordFile: passwordFile(t), Cluster: "c1"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

func freeAddress(t testing.TB) string {
	t.Helper()
	var ports daemon.Ports
	t.Cleanup(ports.Close)
	addr, err := ports.Free("127.0.0.1")
	if err != nil {
		t.Fatal(err)
	}
	return addr
}

// startRedis runs a real server.
func startRedis(t testing.TB) (addr string) {
	t.Helper()
	addr = freeAddress(t)
	server, err := daemon.StartRedis(t.Context(), t.TempDir(), addr, password)
	if errors.Is(err, daemon.ErrNotInstalled) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Stop)
	return addr
}

func TestEmbedded(t *testing.T) {
	server := miniredis.RunT(t)
	server.RequireAuth(password)
	testBoards(t, open(t, "redis://"+server.Addr()))
}

func TestRedis(t *testing.T) { testBoards(t, open(t, "redis://"+startRedis(t)+"/3")) }

// The store works in Redis Cluster mode, which requires all keys of a call to be in one hash slot.
func TestRedisCluster(t *testing.T) {
	addr := freeAddress(t)
	bus := freeAddress(t)
	_, port, _ := strings.Cut(bus, ":")
	server, err := daemon.StartRedis(t.Context(), t.TempDir(), addr, password, "cluster-enabled yes", "cluster-port "+port)
	if errors.Is(err, daemon.ErrNotInstalled) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Stop)
	admin := redis.NewClient(&redis.Options{Addr: addr, Password: password})
	defer admin.Close()
	if err := admin.ClusterAddSlotsRange(t.Context(), 0, 16383).Err(); err != nil {
		t.Fatal(err)
	}
	for !strings.Contains(admin.ClusterInfo(t.Context()).Val(), "cluster_state:ok") {
		if t.Context().Err() != nil {
			t.Fatal("the cluster does not form")
		}
	}
	testBoards(t, open(t, "redis-cluster://"+addr))
}

func testBoards(t *testing.T, s *Store) {
	ctx := t.Context()
	at := time.Unix(1_800_000_000, 0)
	page := func(board string, player game.PlayerID, from, limit, around int64) (numbers []int64, players []game.PlayerID, p store.BoardPage) {
		t.Helper()
		p, err := s.Page(ctx, board, player, from, limit, around)
		if err != nil {
			t.Fatal(err)
		}
		for _, place := range p.Places {
			numbers, players = append(numbers, place.Number), append(players, place.Player)
		}
		return numbers, players, p
	}
	if mark, err := s.Mark(ctx); err != nil || mark != "" {
		t.Fatalf("an empty server has the mark %q, %v", mark, err)
	}
	if _, players, p := page("a/", 1, 1, 10, 0); len(players) != 0 || p.Players != 0 || p.Own.Number != 0 {
		t.Errorf("a board that is not there: %+v", p)
	}
	var updates []store.BoardUpdate
	for i := range 9 { // players tie in pairs (1 and 2, 3 and 4, …), and the second of each reached the value earlier
		updates = append(updates, store.BoardUpdate{Board: "a/", Player: game.PlayerID(i + 1), Value: int64(-(i / 2) * 1000), Reached: at.Add(-time.Duration(i) * time.Second)})
	}
	updates = append(updates, store.BoardUpdate{Board: "b/x", Player: 1<<64 - 1, Value: 1 << 40, Reached: at, Until: time.Now().Add(time.Hour)})
	if err := s.Write(ctx, "", "m1", updates); err != nil {
		t.Fatal(err)
	}
	if numbers, players, p := page("a/", 5, 3, 4, 0); !slices.Equal(numbers, []int64{3, 4, 5, 6}) || !slices.Equal(players, []game.PlayerID{4, 3, 6, 5}) ||
		p.Players != 9 || p.Own != (store.Place{Number: 6, Player: 5, Value: -2000}) || p.Places[0].Value != -1000 || p.Mark != "m1" || !slices.Equal(p.Boards, []string{"b/x", "a/"}) {
		t.Errorf("the third place to the sixth: %v %v %+v", numbers, players, p)
	}
	for around, want := range map[int64][]int64{1: {5, 6, 7}, 4: {2, 3, 4, 5, 6, 7, 8, 9}, 49: {1, 2, 3, 4, 5, 6, 7, 8, 9}} {
		if numbers, _, _ := page("a/", 5, 1, 10, around); !slices.Equal(numbers, want) {
			t.Errorf("%d around the sixth place: %v", around, numbers)
		}
	}
	if numbers, _, _ := page("a/", 77, 2, 2, 5); !slices.Equal(numbers, []int64{2, 3}) {
		t.Errorf("around who has no place: %v", numbers)
	}
	among, err := s.Among(ctx, "a/", []game.PlayerID{5, 77, 4})
	if want := []store.Place{{Number: 3, Player: 4, Value: -1000}, {Number: 6, Player: 5, Value: -2000}}; err != nil || !slices.Equal(among, want) {
		t.Errorf("among some are %+v, %v", among, err)
	}
	if _, players, p := page("b/x", 0, 1, 10, 0); !slices.Equal(players, []game.PlayerID{1<<64 - 1}) || p.Places[0].Value != 1<<40 {
		t.Errorf("large numbers: %+v", p)
	}

	// A write with a stale mark is rejected and changes nothing.
	lower := []store.BoardUpdate{{Board: "a/", Player: 2, Value: -9000, Reached: at}}
	if err := s.Write(ctx, "m0", "m2", lower); !errors.Is(err, store.ErrMark) {
		t.Errorf("another mark: %v", err)
	}
	if _, players, _ := page("a/", 0, 1, 1, 0); players[0] != 2 {
		t.Errorf("the first is %d", players[0])
	}
	if err := s.Write(ctx, "m1", "m2", lower); err != nil {
		t.Fatal(err)
	}
	if _, players, p := page("a/", 2, 1, 1, 0); players[0] != 1 || p.Own.Number != 9 {
		t.Errorf("after another write: %+v", p)
	}
	past := []store.BoardUpdate{{Board: "old/", Player: 1, Reached: at, Until: time.Now().Add(-time.Hour)}}
	if err := s.Write(ctx, "m2", "m3", past); err != nil {
		t.Fatal(err)
	}
	if _, players, p := page("old/", 1, 1, 1, 0); len(players) != 0 || len(p.Boards) != 2 || inner(s).client().ZCard(ctx, inner(s).prefix+namesKey).Val() != 2 {
		t.Errorf("a board whose time is over: %+v", p)
	}
	if err := s.Write(ctx, "m3", "m3", []store.BoardUpdate{{Player: 1, Gone: true}, {Player: 1<<64 - 1, Gone: true}}); err != nil {
		t.Fatal(err)
	}
	if _, players, p := page("a/", 1, 1, 2, 0); players[0] == 1 || p.Players != 8 || p.Own.Number != 0 {
		t.Errorf("after a player has gone: %+v", p)
	}
	if _, players, _ := page("b/x", 1, 1, 2, 0); len(players) != 0 {
		t.Errorf("gone from one board only: %v", players)
	}
	if err := s.Clear(ctx, "m4"); err != nil {
		t.Fatal(err)
	}
	if _, players, p := page("a/", 2, 1, 1, 0); len(players) != 0 || len(p.Boards) != 0 || p.Mark != "m4" {
		t.Errorf("after all was removed: %+v", p)
	}
}

func TestWeights(t *testing.T) {
	early, late := time.Unix(1_800_000_000, 0), time.Unix(1_800_000_001, 0)
	for _, value := range []int64{0, 1, -1, 1000, -1000, 500_000, -500_000} {
		if weigh(value, early) <= weigh(value, late) {
			t.Errorf("%d: who had it a second earlier does not stand before", value)
		}
	}
	for _, value := range []int64{0, -1, 1 << 30, -1 << 30, 1 << 50, -1 << 50} {
		for _, reached := range []time.Time{{}, early, time.Unix(1<<40, 0)} {
			if got := valueOf(weigh(value, reached)); got != value {
				t.Errorf("%d at %v comes back as %d", value, reached, got)
			}
		}
	}
}

func TestURLs(t *testing.T) {
	for url, want := range map[string]string{
		"redis://h:1":                     "[h:1]  0  false",
		"redis://me@h:1/2":                "[h:1]  2 me false",
		"redis-sentinel://boss@h:1,i:2/1": "[h:1 i:2] boss 1  false",
		"redis-cluster://h:1, i:2":        "[h:1 i:2]  0  true",
		"redis-cluster://h:1":             "[h:1]  0  true",
		"":                                "no URL",
		"redis://h":                       "HOST:PORT",
		"redis://me:secret@h:1":           "--redis-password-file",
		"redis://h:1,i:2":                 "several",
		"redis://h:1/x":                   "number",
		"redis-sentinel://h:1":            "master",
		"redis-cluster://h:1/1":           "one database",
		"http://h:1":                      "http",
	} {
		o, _, err := parse(url)
		if err != nil {
			if !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "secret") {
				t.Errorf("%s: %v", url, err)
			}
			continue
		}
		if got := fmt.Sprintln(o.Addrs, o.MasterName, o.DB, o.Username, o.IsClusterMode); got != want+"\n" {
			t.Errorf("%s: %q, want %q", url, got, want)
		}
	}
}

// Calls fail quickly while the server is down, and work again once it is back.
func TestAway(t *testing.T) {
	server := miniredis.RunT(t)
	server.RequireAuth(password)
	s := open(t, "redis://"+server.Addr())
	if err := s.Write(t.Context(), "", "m", nil); err != nil {
		t.Fatal(err)
	}
	addr := server.Addr()
	server.Close()
	if _, err := s.Mark(t.Context()); err == nil {
		t.Error("a dead server answers")
	}
	again := miniredis.NewMiniRedis()
	again.RequireAuth(password)
	if err := again.StartAddr(addr); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(again.Close)
	if mark, err := s.Mark(t.Context()); err != nil || mark != "" {
		t.Errorf("after it came back, empty: %q, %v", mark, err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := s.Page(ctx, "a/", 1, 1, 1, 0); err == nil {
		t.Error("a cancelled call succeeds")
	}
	stranger, err := Open(Config{URL: "redis://" + addr, Cluster: "c1"})
	if err != nil {
		t.Fatal(err)
	}
	defer stranger.Close()
	if _, err := stranger.Mark(t.Context()); err == nil {
		t.Error("it answers without the password")
	}
}

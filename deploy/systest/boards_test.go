package systest

import (
	"context"
	"errors"
	"maps"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// TestRedisOutage kills Redis, which empties it, and pauses it during play. Players are unaffected, and the leaderboards soon match the
// database again. It runs with both the embedded server and a real one.
func TestRedisOutage(t *testing.T) {
	t.Run("embedded", func(t *testing.T) { testRedisOutage(t, "") })
	t.Run("server", func(t *testing.T) {
		slow(t)
		addr := freeAddress(t)
		server, err := daemon.StartRedis(t.Context(), t.TempDir(), addr, "sesame")
		if errors.Is(err, daemon.ErrNotInstalled) {
			t.Skipf("SKIPPED: boards on a real Redis are NOT tested: %v", err)
		}
		if err != nil {
			t.Fatal(err)
		}
		server.Stop() // only an availability check; the cluster runs its own server
		testRedisOutage(t, cluster.Redis)
	})
}

func testRedisOutage(t *testing.T, redis string) {
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	l := lossy{t, start(t, cluster.Config{Nodes: 3, State: state, Redis: redis, Queues: rankedQueues(t)}), ""}
	now := l.state()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	shown, even := watchBoard(t, now)

	crowd := startRanked(t, state)
	eventually(t, "a board", func() bool { reply, err := shown(); return err == nil && len(reply.Lines) > 0 })
	refused := func() bool {
		_, err := shown()
		return game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_UNAVAILABLE
	}
	l.kill("redis")
	eventually(t, "boards that do not answer", refused)
	crowd.plays(t)
	l.start("redis")
	eventually(t, "boards after the server has lost all", func() bool { reply, err := shown(); return err == nil && len(reply.Lines) > 0 && !reply.Partial })

	if err := l.Kill(ctx, "redis", syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	eventually(t, "boards that hang", refused)
	crowd.plays(t)
	if err := l.Kill(ctx, "redis", syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}

	if sum := crowd.audited(t); sum.Disconnects != 0 {
		t.Errorf("%d disconnects", sum.Disconnects)
	}
	eventually(t, "boards that say what the database knows", even)
	l.kill("redis") // with play over, only a rebuild from the database can bring the players back
	l.start("redis")
	eventually(t, "leaderboards rebuilt without play", even)
	if err := operate(t, now).Rebuild(ctx); err != nil {
		t.Error(err)
	}
	eventually(t, "boards that an operator has had made anew", even)
}

// watchBoard logs in a client and returns two functions. The first fetches the points leaderboard, and the second reports whether
// that agrees with the database for every player.
func watchBoard(t *testing.T, now cluster.State) (shown func() (*wirepb.BoardReply, error), even func() bool) {
	store, err := gormstore.Open(t.Context(), gormstore.Config{DSN: now.Database})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	ctx := t.Context()
	p := join(t, now.Address, new(atomic.Int64))
	shown = func() (*wirepb.BoardReply, error) {
		reply := new(wirepb.BoardReply)
		return reply, p.Call(ctx, "board.show", 0, &wirepb.BoardRequest{Board: "points", Limit: 100}, reply)
	}
	even = func() bool {
		reply, err := shown()
		if err != nil || reply.Partial || len(reply.Lines) == 0 {
			return false
		}
		ids, err := store.Standings.Ranked(ctx, 0, 100)
		if err != nil {
			t.Fatal(err)
		}
		standings, err := store.Standings.Standings(ctx, ids, 0)
		if err != nil {
			t.Fatal(err)
		}
		want, got := make(map[game.PlayerID]int64), make(map[game.PlayerID]int64)
		for _, s := range standings {
			want[s.Player] = s.Gains[0].Score
		}
		for _, line := range reply.Lines {
			got[game.PlayerID(line.Player)] = line.Value
		}
		return maps.Equal(got, want)
	}
	return shown, even
}

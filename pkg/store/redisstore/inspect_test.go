package redisstore

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/alicebob/miniredis/v2/server"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

func TestEntriesCostOneCommandPerBoard(t *testing.T) {
	const boards, players = 20, 100
	redis := miniredis.RunT(t)
	s := openWith(t, Config{URL: "redis://" + redis.Addr()})
	var ids []game.PlayerID
	for p := range game.PlayerID(players) {
		ids = append(ids, p)
	}
	var want, updates []store.BoardUpdate
	for i := range boards {
		u := store.BoardUpdate{Board: fmt.Sprintf("board/%02d", i), Player: ids[3*i], Value: int64(i-1) << 40}
		want = append(want, u)
		u.Reached = time.Unix(lastSecond, 0) // the value 0 then has the Redis score 0, which must not read as an absent member
		updates = append(updates, u)
	}
	must(t, s.Write(t.Context(), "", "m", updates))
	check := func(server string) {
		t.Helper()
		if got, err := s.Entries(t.Context(), ids); err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: %v, %v; want %v", server, got, err, want)
		}
	}
	check("on a new connection")
	before := redis.CommandCount()
	check("with ZMSCORE")
	if sent := redis.CommandCount() - before; sent > boards+1 {
		t.Errorf("%d commands for %d players on %d boards", sent, players, boards)
	}
	redis.Server().SetPreHook(func(c *server.Peer, command string, _ ...string) bool {
		unknown := strings.EqualFold(command, "zmscore")
		if unknown {
			c.WriteError("ERR unknown command `zmscore`, with args beginning with: ")
		}
		return unknown
	})
	check("before Redis 6.2")
}

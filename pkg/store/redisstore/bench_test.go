package redisstore

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// BenchmarkBoard measures batched updates and reads of a leaderboard with a million players, on a real Redis server.
func BenchmarkBoard(b *testing.B) {
	const players, batch = 1_000_000, 500
	s := open(b, "redis://"+startRedis(b))
	ctx, random, write := b.Context(), rand.New(rand.NewPCG(1, 2)), 0
	put := func(b *testing.B, updates []store.BoardUpdate) {
		write++
		if err := s.Write(ctx, fmt.Sprint(write-1), fmt.Sprint(write), updates); err != nil {
			b.Fatal(err)
		}
	}
	update := func(player int) store.BoardUpdate {
		return store.BoardUpdate{Board: "rating/", Player: game.PlayerID(player + 1), Value: random.Int64N(3000), Reached: time.Unix(1_800_000_000+random.Int64N(1e6), 0)}
	}
	if err := s.Clear(ctx, "0"); err != nil {
		b.Fatal(err)
	}
	for from := 0; from < players; from += batch {
		var updates []store.BoardUpdate
		for i := range batch {
			updates = append(updates, update(from+i))
		}
		put(b, updates)
	}
	for _, n := range []int{1, batch} {
		b.Run(fmt.Sprintf("update=%d", n), func(b *testing.B) {
			for b.Loop() {
				var updates []store.BoardUpdate
				for range n {
					updates = append(updates, update(random.IntN(players)))
				}
				put(b, updates)
			}
		})
	}
	look := func(name string, limit, around int64) {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				page, err := s.Page(ctx, "rating/", game.PlayerID(random.IntN(players)+1), 1, limit, around)
				if err != nil || page.Players != players || len(page.Places) < 50 {
					b.Fatalf("%+v, %v", page, err)
				}
			}
		})
	}
	look("top=100", 100, 0)
	look("around=49", 1, 49)
}

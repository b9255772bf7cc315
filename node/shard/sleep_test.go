package shard

import (
	"bytes"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/policy"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
)

// wantDecoded checks how many tables each replica keeps as objects.
func (c *cluster) wantDecoded(want ...int) {
	c.t.Helper()
	synctest.Wait()
	var got []int
	for _, s := range c.shards {
		s.mu.Lock()
		got = append(got, len(slices.Collect(s.state.AllDecoded())))
		s.mu.Unlock()
	}
	if !slices.Equal(got, want) {
		c.t.Fatalf("the replicas have %v decoded tables, want %v", got, want)
	}
}

// leave ends a player's visit, and waits for the checkpoint.
func (c *cluster) leave(seq, player uint64) {
	c.shards[c.leading()].SessionClosed(&linkpb.SessionClosed{Table: uint64(tableID(seq)), Player: player, Epoch: 1, Session: player*100 + 1})
	time.Sleep(15 * time.Second)
}

// The second replica never encodes the match, and the third continues from a snapshot after each move.
func TestEncodedMatchesPlayLikeDecodedOnes(t *testing.T) {
	for name, c := range map[string]struct {
		game    func(*testing.T) game.Game
		players []uint64
		move    string
	}{
		"built-in": {func(*testing.T) game.Game { return tabletest.Game{} }, []uint64{1, 2, 3, 4}, "\x02"},
		"typed":    {func(t *testing.T) game.Game { return guarded(t, secondRelease(countMoves)) }, []uint64{1, 2}, "1"},
		"scripted": {func(t *testing.T) game.Game { return scriptOf(t, newTally(1)) }, []uint64{1, 2}, "1"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := c.game(t)
				s := shardOn(t, storetest.NewMatches(), g, g, g)
				defer s.close()
				s.beginMatch(g, c.players...)
				s.wantDecoded(0, 0, 0)
				s.shards[1].mu.Lock()
				s.shards[1].state.Table(tableID(1)).Watch()
				s.shards[1].mu.Unlock()
				for moves := 0; s.endings(1) == 0; moves++ {
					if moves == 200 {
						t.Fatal("the match does not end")
					}
					s.wantDecoded(0, 1, 0)
					s.equal()
					wantCompactRestores(t, s.shards[2])
					s.mu.Lock()
					err := s.shards[2].Restore(bytes.NewReader(dump(t, s.shards[2])))
					s.mu.Unlock()
					if err != nil {
						t.Fatal(err)
					}
					player := c.players[moves%len(c.players)]
					if s.visit(1, player).Prompt != nil {
						s.want(&linkpb.Response{Code: s.answer(1, player, c.move)}, wirepb.Code_OK)
					}
					s.leave(1, player)
				}
				s.equal()
				if settled, _ := s.results.count(); settled != 1 || s.shards[2].Status().Diverged != 0 {
					t.Errorf("%d hands are settled; status %+v", settled, s.shards[2].Status())
				}
			})
		})
	}
}

func TestReadsAndLeaderChangesCallNoGame(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls atomic.Int64
		g := buggyGame{bug: func(string) { calls.Add(1) }}
		s := &site{cluster: shardOn(t, storetest.NewMatches(), g, g)}
		defer s.close()
		s.create(matchSpec(1, time.Hour, 1, 2, 3, 4), false)
		time.Sleep(10 * time.Minute)
		calls.Store(0)
		s.lead(1)
		time.Sleep(time.Second)
		s.wantDeadline(1, 1, 50*time.Minute)
		s.want(s.call(link.MethodPeek, tableID(1), 0, 0, &linkpb.EndTable{}), wirepb.Code_OK)
		if live, games := s.shards[1].Live(5), s.shards[1].Games(); len(live) != 1 || len(live[0].Seats) != 4 || games[0].OpenTables != 1 {
			t.Errorf("the shard lists %v and %v", live, games)
		}
		s.equal()
		s.wantDecoded(0, 0)
		if calls.Load() != 0 {
			t.Errorf("%d calls of the game", calls.Load())
		}
	})
}

func TestSpectatorFollowsASleepingMatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 2, func(cfg *Config) { cfg.WatchDelay = time.Second })
		defer c.close()
		c.lead(0)
		c.beginMatch(tabletest.Game{}, 1, 2, 3, 4)
		shown := func() int {
			time.Sleep(3 * time.Second)
			var reply wirepb.WatchReply
			if err := proto.Unmarshal(c.call(link.MethodWatch, tableID(1), 0, 0, &linkpb.Watch{}).Payload, &reply); err != nil {
				t.Fatal(err)
			}
			return len(reply.GetWatched().GetItems())
		}
		before := shown()
		c.wantDecoded(1, 0)
		for player := uint64(1); player <= 4; player++ {
			if c.visit(1, player).Prompt != nil {
				c.answer(1, player, "\x02")
			}
		}
		if after := shown(); after <= before {
			t.Errorf("the spectator has %d items before the moves, and %d after", before, after)
		}
		c.lead(1)
		time.Sleep(time.Minute)
		c.wantDecoded(0, 0)
	})
}

// A match stays playable if its game cannot restore it, and a failure on one replica later harms no other.
func TestGameThatFailsToRestore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var broken atomic.Bool
		bug := func(always bool) game.Game {
			return guarded(t, buggyGame{bug: func(method string) {
				if fails := always || broken.Load(); fails && method == "Restore" {
					panic("broken")
				}
			}})
		}
		c := shardOn(t, storetest.NewMatches(), bug(true), bug(false))
		defer c.close()
		c.beginMatch(tabletest.Game{}, 1, 2, 3, 4)
		c.wantDecoded(1, 0)
		broken.Store(true)
		c.want(&linkpb.Response{Code: c.answer(1, 1, "\x02")}, wirepb.Code_OK)
		if c.shards[0].LacksScript() || !c.shards[1].LacksScript() {
			t.Error("the wrong replica avoids the leadership")
		}
	})
}

func TestMatchBytesAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, func(cfg *Config) { cfg.MaxMatchBytes = 4000 })
		defer c.close()
		c.lead(0)
		seq := uint64(1)
		for ; c.shards[0].Status().MatchBytes < 4000 && seq < 20; seq++ {
			c.create(matchSpec(seq, 0, 1, 2, 3, 4), false)
			time.Sleep(time.Minute)
		}
		for _, spec := range []*linkpb.CreateTable{
			matchSpec(seq, 0, 1, 2, 3, 4),
			{Table: uint64(tableID(seq + 1)), Reserves: &linkpb.Reservation{Transfer: 1, Count: 1}},
		} {
			if r := c.call(link.MethodCreate, 0, 0, 0, spec); seq < 4 || !strings.Contains(string(r.Payload), policy.ShardFull) {
				t.Fatalf("after %d matches: %v", seq-1, r)
			}
		}
		c.create(createTable(seq+2, "bench", ``, 1, 5, 6, 7, 8), false)
		for n := range seq - 1 {
			c.want(c.call(link.MethodAbort, tableID(n+1), 0, 0, &linkpb.EndTable{}), wirepb.Code_OK)
		}
		time.Sleep(10 * time.Minute)
		if st := c.shards[0].Status(); st.MatchBytes != 0 || st.Matches != 0 {
			t.Errorf("after their end: %+v", st)
		}
		c.create(matchSpec(seq+3, 0, 1, 2, 3, 4), false)
	})
}

// No entry visits many matches, no match times out before its added time has reached it, and the next leader finishes the sweep.
func TestOrdersReachMatchesInSteps(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const matches = 5 * ordersAtOnce
		var notices atomic.Int64
		s := &site{cluster: newCluster(t, 2, func(cfg *Config) {
			cfg.Notify = func(game.PlayerID, *wirepb.MatchChanged) { notices.Add(1) }
		})}
		defer s.close()
		s.lead(0)
		for seq := uint64(1); seq <= matches; seq++ {
			s.create(matchSpec(seq, time.Hour, 1, 2, 3, 4), false)
		}
		time.Sleep(10 * time.Minute)
		turns := notices.Swap(0)
		s.want(s.call(link.MethodAdoptClocks, 0, 0, 0, &linkpb.MatchClocks{Revision: 1, AddedMs: 3_600_000}), wirepb.Code_OK)
		s.wantDeadline(matches, 1, 110*time.Minute)
		s.wantDecoded(ordersAtOnce, ordersAtOnce)
		s.wantLeft(matches-1, 1, false, 110*time.Minute, dozed)
		wantCompactRestores(t, s.shards[1])
		s.lead(1)
		time.Sleep(time.Hour)
		s.wantDecoded(0, 0)
		for seq := uint64(1); seq <= matches; seq++ {
			s.wantDeadline(seq, 1, 50*time.Minute)
		}
		if got := notices.Swap(0); got < turns || turns == 0 { // the next leader repeats the unsaved ones
			t.Errorf("the players are told of %d of %d turns", got, turns)
		}

		s.want(s.call(link.MethodAdoptClocks, 0, 0, 0, &linkpb.MatchClocks{Revision: 3, AddedMs: 3_600_000}), wirepb.Code_OK)
		time.Sleep(time.Minute)
		if got := notices.Load(); got != turns {
			t.Errorf("after a pause that no match has seen, the players are told of %d of %d turns", got, turns)
		}
		s.equal()
	})
}

package shard

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// golf is a tally with afterHand. It carries a secret, ends the round after hand 2, and places seat 0 first.
type golf struct {
	*tally
	down *atomic.Bool // makes only Conclude requests fail
}

func (w golf) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	switch {
	case r.Op != script.Conclude:
		return w.tally.Call(ctx, r)
	case w.down.Load():
		return nil, script.ErrUnavailable
	}
	return &script.Reply{Carry: []byte(`"` + hiddenState + `"`), EndsRound: r.Hand == 2, Places: []int64{0, 9}}, nil
}

func golfCluster(t *testing.T) (*cluster, golf) {
	w := golf{newTally(1), new(atomic.Bool)}
	w.Describe().AfterHand = true
	c := newCluster(t, 2, func(cfg *Config) {
		g, err := script.New(w)
		if err != nil {
			t.Fatal(err)
		}
		cfg.Games = map[string]game.Game{"tiny": g}
	})
	c.lead(0)
	return c, w
}

func TestNewLeaderConcludesAHand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, w := golfCluster(t)
		defer c.close()
		w.down.Store(true)
		c.seatScripted(createTable(1, "bench", ``, 9, 1, 2))
		for number := uint64(1); number <= 2; number++ {
			for player := uint64(1); player <= 2; player++ {
				move := c.scriptedMove(player, number, strings.Repeat("1", int(player)))
				c.want(c.call("table.move", tableID(1), player, 1, move), wirepb.Code_OK)
			}
		}
		time.Sleep(time.Second)
		if len(c.results.all()) != 0 {
			t.Fatal("the hand is settled without its conclusion")
		}
		c.lead(1)
		w.down.Store(false)
		time.Sleep(time.Hour) // auto-play finishes the round
		c.equal()
		last := c.results.all()[store.HandKey{Cluster: "c", Table: tableID(1), Hand: 2}]
		if !last.Last || !slices.Equal(last.Places, []int{1, 2}) || last.RoundTotals[0] >= last.RoundTotals[1] {
			t.Errorf("the second hand is the last: %t, with the places %v and the totals %v", last.Last, last.Places, last.RoundTotals)
		}
		carried := slices.ContainsFunc(w.calls(), func(r script.Request) bool { return bytes.Contains(r.Carried, []byte(hiddenState)) })
		if leaked := bytes.Contains(last.Archive, []byte(hiddenState)); !carried || leaked {
			t.Errorf("the carried value has reached the script: %t, and the archive: %t", carried, leaked)
		}
	})
}

// ratedResults is a database that remembers ratings, but fails to read them once.
type ratedResults struct {
	store.Results
	reads *atomic.Int32
}

func (r ratedResults) RatingChanges(context.Context, store.HandKey) ([]*store.RatingChange, error) {
	if r.reads.Add(1) == 1 {
		return nil, context.DeadlineExceeded
	}
	return []*store.RatingChange{{Before: 1000, After: 1138}, {Before: 1000, After: 927}, {Before: 1000, After: 990}, nil}, nil
}

func TestResultHasTheSettledRatings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reads := new(atomic.Int32)
		var result atomic.Pointer[wirepb.RoundResult]
		c := newCluster(t, 2, func(cfg *Config) {
			ended := cfg.Ended
			cfg.Results = ratedResults{cfg.Results, reads}
			cfg.Ended = func(ctx context.Context, e *linkpb.TableEnded) error {
				result.Store(e.Result)
				return ended(ctx, e)
			}
		})
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "bench", ``, 2, 1, 2, 3, 4), false)
		// A round without a move or a resignation would be unrated.
		c.want(c.call("table.move", tableID(1), 1, 1, &wirepb.MoveRequest{Number: 1, Resign: true}), wirepb.Code_OK)
		time.Sleep(time.Hour) // auto-play finishes the round
		c.equal()
		var got int64
		if seats := result.Load().GetSeatResults(); seats != nil {
			got = seats[1].GetRating().GetAfter()
		}
		if got != 927 || reads.Load() != 2 {
			t.Errorf("the result is %v after %d reads", result.Load(), reads.Load())
		}
	})
}

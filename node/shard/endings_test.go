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

	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/versions"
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

func golfCluster(t *testing.T, level uint32) (*cluster, golf) {
	w := golf{newTally(1), new(atomic.Bool)}
	w.Describe().AfterHand = true
	c := newCluster(t, 2, func(cfg *Config) {
		g, err := script.New(w)
		if err != nil {
			t.Fatal(err)
		}
		cfg.Games, cfg.Level = map[string]game.Game{"tiny": g}, func() uint32 { return level }
	})
	c.lead(0)
	return c, w
}

func TestAfterHandNeedsItsLevel(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := golfCluster(t, versions.Growth.Level())
		defer c.close()
		r := c.createReply(c.call("cluster.create", 0, 0, 0, createTable(1, "bench", ``, 9, 1, 2)))
		if !r.Refused || !r.Permanent || !strings.Contains(r.Why, "level 13") {
			t.Errorf("the reply is %v", r)
		}
	})
}

func TestNewLeaderConcludesAHand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, w := golfCluster(t, versions.Endings.Level())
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
		last := c.results.all()[game.HandKey{Cluster: "c", Table: tableID(1), Hand: 2}]
		if !last.Last || !slices.Equal(last.Places, []int{1, 2}) || last.RoundTotals[0] >= last.RoundTotals[1] {
			t.Errorf("the second hand is the last: %t, with the places %v and the totals %v", last.Last, last.Places, last.RoundTotals)
		}
		carried := slices.ContainsFunc(w.calls(), func(r script.Request) bool { return bytes.Contains(r.Carried, []byte(hiddenState)) })
		if leaked := bytes.Contains(last.Archive, []byte(hiddenState)); !carried || leaked {
			t.Errorf("the carried value has reached the script: %t, and the archive: %t", carried, leaked)
		}
	})
}

package shard

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// lockedPlayer is the player whose inventory outboxes cannot read.
const lockedPlayer = 13

func (o *outboxes) SeatInventories(_ context.Context, _ string, players []game.PlayerID, initial []byte) (map[game.PlayerID][]byte, error) {
	if slices.Contains(players, lockedPlayer) {
		return nil, errors.New("a lock has timed out")
	}
	all := make(map[game.PlayerID][]byte)
	for _, p := range players {
		all[p] = initial
	}
	return all, nil
}

func TestOpenTablePlaysOnWithoutAnUnreadInventory(t *testing.T) {
	slowMove := typed.New(typed.Game[bool, string, struct{}]{
		Name: "fees", MinSeats: 1, MaxSeats: 4, Limit: 5 * time.Second, Inventory: &typed.Inventory{Initial: struct{}{}},
		Setup:   func(typed.Table) bool { return false },
		Active:  func(*bool, int) bool { return true },
		Move:    func(typed.Table, *bool, int, string) error { return nil },
		Timeout: func(_ typed.Table, over *bool, _ int) { *over = true },
		View:    func(*bool, int) struct{} { return struct{}{} },
		Result:  func(over *bool) ([]int64, bool) { return []int64{0}, *over },
	})
	synctest.Test(t, func(t *testing.T) {
		c, o := openCluster(t, slowMove)
		defer c.close()
		spec := openTable(11)
		spec.Game, spec.Open = "fees", &linkpb.OpenSeats{Chairs: 4}
		c.create(spec, false)
		c.attachTo1(11, wirepb.Code_OK)
		time.Sleep(time.Second)
		for seq, player := range []uint64{lockedPlayer, 12} {
			c.create(arrival(uint64(seq+2), player, player), false)
			c.attachTo1(player, wirepb.Code_OK)
		}
		c.want(c.call("table.leave", tableID(1), 11, 1, &wirepb.LeaveRequest{}), wirepb.Code_OK)
		c.lead(1)
		time.Sleep(time.Second)
		c.attachTo1(12, wirepb.Code_OK)
		time.Sleep(30 * time.Second)
		if second := c.results.all()[store.HandKey{Cluster: "c", Table: tableID(1), Hand: 2}]; !slices.Equal(second.Players, []game.PlayerID{12}) {
			t.Errorf("the second hand has the players %v, after %d settlements", second.Players, len(c.results.all()))
		}
		o.locked(func() {
			var unsettled []bool
			for _, e := range o.freed {
				if slices.Contains(e.Players, 11) {
					unsettled = append(unsettled, e.Unsettled)
				}
			}
			if !slices.Equal(unsettled, []bool{true, false}) {
				t.Errorf("the coordinator has got %v", o.freed)
			}
		})
	})
}

// The coordinator hears of a game's first spending hand, and again only if it was not reached.
func TestCoordinatorIsToldThatAGameSpends(t *testing.T) {
	shop := typed.New(typed.Game[*int64, int64, struct{}]{
		Name: "tiny", MinSeats: 1, Inventory: &typed.Inventory{Initial: map[string]int{"coins": 5}},
		Setup:  func(typed.Table) *int64 { return nil },
		Active: func(coins **int64, _ int) bool { return *coins == nil },
		Move:   func(_ typed.Table, coins **int64, _ int, move int64) error { *coins = &move; return nil },
		View:   func(**int64, int) struct{} { return struct{}{} },
		Result: func(coins **int64) ([]int64, bool) { return []int64{0}, *coins != nil },
		AfterHand: func(_ typed.Table, coins **int64, _ game.Ending) typed.Outcome {
			var change typed.InventoryChange
			_ = json.Unmarshal(fmt.Appendf(nil, `{"add":{"coins":%d}}`, **coins), &change)
			return typed.Outcome{Changes: []typed.InventoryChange{change}}
		},
	})
	synctest.Test(t, func(t *testing.T) {
		var told atomic.Int32
		c := newCluster(t, 1, func(cfg *Config) {
			cfg.Games, cfg.Inventories = map[string]game.Game{"tiny": shop}, new(outboxes)
			cfg.Spends = func(ctx context.Context, _ string, _ uint32) error {
				if told.Add(1) == 1 {
					<-ctx.Done()
				}
				return ctx.Err()
			}
		})
		defer c.close()
		c.lead(0)
		for i, hand := range []struct {
			coins string
			told  int32
		}{{"1", 0}, {"-1", 1}, {"-1", 2}, {"-1", 2}} {
			seq := uint64(i + 1)
			c.seatScripted(createTable(seq, "bench", ``, 1, seq))
			c.want(c.call("table.move", tableID(seq), seq, 1, c.scriptedMove(seq, 1, hand.coins)), wirepb.Code_OK)
			time.Sleep(2 * spendsTimeout)
			r := c.results.all()[store.HandKey{Cluster: "c", Table: tableID(seq), Hand: 1}]
			if read := fmt.Sprintf("%s", r.InventoriesRead); told.Load() != hand.told || read != `[{"coins":5}]` {
				t.Errorf("table %d has read %s, and the coordinator was told %d times", seq, read, told.Load())
			}
		}
	})
}

package shard

import (
	"context"
	"errors"
	"slices"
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

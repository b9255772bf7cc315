package home_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/runtime/home"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// One player cannot lock others out of bot computation, and all players together cannot occupy a whole worker pool.
func TestThinkers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		thinkers := home.NewThinkers()
		entered, refused := 0, map[game.PlayerID]int{}
		think := func(player game.PlayerID) {
			leave, err := thinkers.Enter(t.Context(), player)
			if err != nil {
				if game.CodeOf(err, 0) != wirepb.Code_BUSY {
					t.Error(err)
				}
				refused[player]++
				return
			}
			entered++
			time.Sleep(time.Second)
			leave()
		}
		for range 32 { // as many calls as one connection may have in flight
			go think(1)
			synctest.Wait()
		}
		for player := range game.PlayerID(20) {
			go think(2 + player)
			synctest.Wait()
		}
		if refused[1] != 30 || refused[2] != 0 || refused[21] != 1 {
			t.Errorf("refused: %v", refused)
		}
		time.Sleep(time.Minute)
		if synctest.Wait(); entered != 16 {
			t.Errorf("%d have had a turn, want 16", entered)
		}
		// A call that times out while waiting releases its slot.
		var leaves []func()
		late := game.PlayerID(100)
		enter := func() error {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			leave, err := thinkers.Enter(ctx, late)
			if err == nil {
				leaves = append(leaves, leave)
			}
			return err
		}
		for enter() == nil {
			late++
		}
		for range 3 {
			if enter() == nil {
				t.Error("there was no turn, and he has it")
			}
		}
		for _, leave := range leaves {
			leave()
		}
		if err := enter(); err != nil {
			t.Error(err)
		}
	})
}

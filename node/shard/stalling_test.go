package shard

import (
	"bytes"
	"context"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// careless throws if seat 0 plays its only ace again, where it should reject the move.
type careless struct{ *tally }

func (w careless) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	if string(r.Move) == `"ace"` && bytes.Contains(r.State, []byte("move0")) {
		return nil, script.ErrException
	}
	return w.tally.Call(ctx, r)
}

func TestRepeatedMoveStopsNoClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, err := script.New(careless{newTally(1)})
		if err != nil {
			t.Fatal(err)
		}
		c := newCluster(t, 1, func(cfg *Config) { cfg.Games = map[string]game.Game{"tiny": g} })
		defer c.close()
		c.lead(0)
		c.create(matchSpec(1, 10*time.Minute, 1, 2), false)
		time.Sleep(time.Second)
		if first, second := c.answer(1, 1, `"ace"`), c.answer(1, 1, `"ace"`); first != wirepb.Code_OK || second != wirepb.Code_INTERNAL {
			t.Fatalf("the moves get %v and %v", first, second)
		}
		time.Sleep(time.Minute)
		c.wantLeft(1, 1, false, 9*time.Minute, time.Second)
	})
}

// A player who resigns is freed only once a checkpoint has the resignation. Otherwise a restore from an older checkpoint would seat the
// player again, after the coordinator has freed them.
func TestResignationIsSavedBeforeTheRelease(t *testing.T) {
	g, err := script.New(newTally(1))
	if err != nil {
		t.Fatal(err)
	}
	inMailroom(t, g, func(t *testing.T, m *mailroom) {
		m.create(matchSpec(1, 0, 1, 2, 3), false)
		m.expect(3*time.Second, &m.steps, "save")
		m.failSaves(hang)
		v := m.visit(1, 2)
		m.want(m.call("table.move", tableID(1), 2, 1, &wirepb.MoveRequest{Number: v.NextNumber, Resign: true}), wirepb.Code_OK)
		m.expect(time.Minute, &m.steps, "")
		m.failSaves(nil)
		m.expect(time.Minute, &m.steps, "save, ended, save")
	})
}

package shard

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// No deadline passes at a held table, so it continues where it was once a leader has its script.
func TestWithdrawnScriptIsHeld(t *testing.T) {
	for _, older := range []*tally{newTally(1), nil} {
		synctest.Test(t, func(t *testing.T) {
			c := scriptCluster(t, newTally(2), older)
			defer c.close()
			m := createTable(1, "bench", ``, 1, 1, 2)
			m.GameVersion = 2
			c.seatScripted(m)
			c.lead(1)
			time.Sleep(withdrawnGrace - time.Minute)
			if able, lacking := c.shards[0].Withdrawn(), c.shards[1].Withdrawn(); able != "" || lacking != m.Game+" version 2 (1 open)" {
				t.Errorf("the replicas lack %q and %q", able, lacking)
			}
			c.lead(0)
			for number := uint64(1); number <= 2; number++ {
				for player := uint64(1); player <= 2; player++ {
					c.want(c.call("table.attach", tableID(1), player, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
					c.want(c.call("table.move", tableID(1), player, 1, c.scriptedMove(player, number, "5")), wirepb.Code_OK)
				}
			}
			time.Sleep(time.Minute)
			c.wantScores(1, 10, 10)
			if lacking := c.shards[1].Withdrawn(); lacking != "" {
				t.Errorf("after the round, the replica lacks %q", lacking)
			}
		})
	}
}

// All replicas of a Go game are rolled back at once. The operator ends one table, and puts the version back for the other.
func TestWithdrawnBuildIsHeld(t *testing.T) {
	v2 := secondRelease(countMoves)
	for _, older := range []game.Game{firstRelease(), nil} {
		rollouts(t, v2, func(t *testing.T, r *rollout) {
			r.open(1, 2, 1, `{}`)
			r.open(2, 2, 1, `{}`)
			r.play(1, 2)
			r.deploy(older, 0, 0, 1, 2)
			time.Sleep(withdrawnGrace - time.Minute)
			r.want(r.call(link.MethodAbort, tableID(2), 0, 0, &linkpb.EndTable{Reason: "why"}), wirepb.Code_OK)
			time.Sleep(time.Second)
			if v := r.view(2, 0); !v.Voided || v.Reason != "why" {
				t.Errorf("the ended table: %v", v)
			}
			for n, s := range r.shards {
				if live := s.Games()[0].Live; len(live) != 1 || live[0] != uint64(tableID(1)) || s.Withdrawn() == "" {
					t.Errorf("replica %d has the live tables %v, and lacks %q", n, live, s.Withdrawn())
				}
			}
			r.deploy(older, 1, 0, 1, 2)
			r.deploy(v2, 0, 0, 1, 2)
			r.play(1, 2)
			time.Sleep(time.Second)
			if v := r.view(1, 0); v.Voided || !v.Released {
				t.Errorf("the held table: %v", v)
			}
		})
	}
}

package shard

import (
	"time"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
)

// levelWide is the cluster level that allows seat ranges, points and ranks, a queue's own timers, and resigning.
const levelWide = versions.LevelOpen

// wide reports whether a new table needs levelWide.
func (c *Config) wide(spec *linkpb.CreateTable) bool {
	seats := len(spec.GetSeats())
	if spec.Timers != nil || seats > table.MaxSeats {
		return true
	}
	g := c.Games[spec.GetGame()]
	if g == nil {
		return false
	}
	t := game.TraitsOf(g)
	_, scripted := g.(*script.Game)
	return scripted || t.Scoring != game.ZeroSum || t.MinSeats != g.Seats()
}

// override replaces the node's times for a new table with those of its game, and both with those of its queue.
func (c *Config) override(t *tablepb.Timing, spec *linkpb.CreateTable) {
	if t.Clock == nil {
		return
	}
	if g := c.game(spec.GetGame()); g != nil {
		if reserve := game.TraitsOf(g).Reserve; reserve != nil {
			t.Clock.ReserveMs = uint32(*reserve / time.Millisecond)
		}
	}
	q := spec.Timers
	if q == nil {
		return
	}
	t.Clock.TurnMs, t.Clock.NoAuto, t.Clock.AutoAfter = q.TurnMs, q.NoAuto, q.AutoAfter
	if q.ReserveMs != nil {
		t.Clock.ReserveMs = *q.ReserveMs
	}
	if q.AutoMs != nil {
		t.AutoMs = *q.AutoMs
	}
}

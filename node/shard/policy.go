package shard

import (
	"time"

	"teahouse/node/shard/guard"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

// timing resolves the policy of a new table, however it was started. The table keeps the result for life.
func (c *Config) timing(spec *linkpb.CreateTable) *tablepb.Timing {
	ms := func(d time.Duration) uint32 { return uint32(d / time.Millisecond) }
	node := c.table(spec)
	t := &tablepb.Timing{
		AttachMs: ms(c.AttachWait), IntermissionMs: ms(node.Intermission), NonceMs: ms(node.Nonces), RetentionMs: ms(c.Retention),
		RecheckMs: recheckMS, AutoMs: ms(c.AutoDelay), DesertedMs: ms(node.Deserted),
		Clock: &tablepb.Clock{Strength: uint32(node.Bots), ReserveMs: ms(node.Reserve)},
	}
	policy.Resolve(t, describeGame(c.game(spec.GetGame())), spec, c.Level())
	return t
}

// describeGame returns the properties of g that a policy depends on. g may be nil.
func describeGame(g game.Game) policy.Game {
	if g == nil {
		return policy.Game{}
	}
	_, scripted := g.(*script.Game)
	d := policy.Game{Traits: game.TraitsOf(g), Seats: g.Seats(), Scripted: scripted, Guarded: guard.Wrapped(g)}
	if d.JSON {
		limits := g.Limits()
		d.ChessClock = len(limits) == 1 && limits[0].Limit == 0
	}
	return d
}

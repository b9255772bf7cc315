package coordinator

import (
	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// resultsPerGeneration limits each of the two maps in recentResults.
const resultsPerGeneration = 16_384

// recentResults holds the last result of the players whose rounds have ended most recently. A table learns of a lost connection
// only after a delay, so a player that it does not report as absent may have missed the end too. Few have, so these results stay out
// of the log and the snapshots, and a new leader starts without them.
type recentResults struct {
	newer, older map[game.PlayerID]recentResult
}

type recentResult struct {
	result *wirepb.RoundResult // shared by the table's players
	family uint64              // token family of the login that played; only that device can know whether the player saw the round end
}

func (r *recentResults) put(id game.PlayerID, one recentResult) {
	if r.newer == nil || len(r.newer) >= resultsPerGeneration {
		r.older, r.newer = r.newer, make(map[game.PlayerID]recentResult)
	}
	r.newer[id] = one
}

func (r *recentResults) get(id game.PlayerID) recentResult {
	if one, ok := r.newer[id]; ok {
		return one
	}
	return r.older[id]
}

// keepResult remembers a round's result for the players that are still bound to its table.
func (c *Coordinator) keepResult(players []uint64, result *wirepb.RoundResult) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, n := range players {
		id := game.PlayerID(n)
		if family, ok := c.state.FamilyAt(id, game.TableID(result.Table)); ok {
			c.results.put(id, recentResult{result, family})
		}
	}
}

// missed returns what a player that logs in with a token family may have missed. Either may be nil.
func (c *Coordinator) missed(id game.PlayerID, family uint64) (*wirepb.RoomLeft, *wirepb.RoundResult) {
	c.mu.Lock()
	defer c.mu.Unlock()
	left, result := c.state.Missed(id)
	recent := c.results.get(id)
	if result == nil && recent.family == family && c.state.IdleSince(id, game.TableID(recent.result.GetTable())) {
		result = state.ResultFor(id, recent.result)
	}
	return left, result
}

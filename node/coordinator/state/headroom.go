package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/capacity"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/node/match"
	"teahouse/pkg/game"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// Headroom returns the headroom in force, which may be nil.
func (s *State) Headroom() *coordpb.Headroom { return s.capacity.Budgets.Headroom() }

// LiveTables counts a shard's live tables of a game, confirmed or not, or with "" all of them.
func (s *State) LiveTables(shard game.GroupID, name string) int {
	if s.topology.Shard(shard) == nil {
		return 0
	}
	return s.capacity.LiveTables(shard, name)
}

// setHeadroom applies the command Headroom.
func (s *State) setHeadroom(h *coordpb.Headroom) game.Code {
	switch {
	case !s.env.Allows(versions.Balancing):
		return wirepb.Code_LEVEL_LOW
	case !s.validHeadroom(h):
		return wirepb.Code_BAD_REQUEST
	}
	s.capacity.Budgets.Set(h)
	return wirepb.Code_OK
}

// validHeadroom reports whether every share has a weight, and no budget names an unknown shard or one shard twice.
func (s *State) validHeadroom(h *coordpb.Headroom) bool {
	for _, b := range h.GetBudgets() {
		named := make(map[uint32]bool)
		for _, share := range b.Shares {
			if share.Weight == 0 {
				return false
			}
			for _, id := range share.Shards {
				if named[id] || s.topology.Shard(game.GroupID(id)) == nil {
					return false
				}
				named[id] = true
			}
		}
	}
	return true
}

// gameOf returns the game that the tickets with a key wait for.
func (s *State) gameOf(key queueconfig.Key) string {
	if key.Queue == queueconfig.Private {
		return key.Mode
	}
	return s.config.Mode(key.ModeKey).GetGame()
}

// wasMoved reports whether the cluster itself has taken a ticket's players from their table. They never wait for headroom.
func wasMoved(t *tickets.Ticket) bool { return t.MovedFrom != 0 }

// pairingDepth is how many more tickets than there is room for take part in a pairing. A long line would otherwise be paired as a
// whole whenever one table ends.
const pairingDepth = 1024

// planTables pairs the live tickets with a key, and leaves out tables for which there can be no room.
func (s *State) planTables(key queueconfig.Key, placer *capacity.Placer, now uint64) match.Plan {
	waiting, room := s.pairable(key), placer.Room(s.gameOf(key)).Tables
	if !slices.ContainsFunc(waiting, wasMoved) {
		if room == 0 {
			return match.Plan{}
		}
		waiting = waiting[:min(len(waiting), pairingDepth+room*game.MaxSeats)]
	}
	plan := s.planApart(key, waiting, func(list []*tickets.Ticket) match.Plan {
		return tickets.Plan(key, list, now, s.config.Matcher(key.ModeKey))
	})
	if room == 0 {
		plan.Tables = slices.DeleteFunc(plan.Tables, func(t match.Table) bool { return !slices.ContainsFunc(s.live.Planned(t), wasMoved) })
	}
	return plan
}

// placeOrder chooses the shard of a backend's live table; 0 = none takes it now.
func (s *State) placeOrder(name string) game.GroupID {
	placer := s.capacity.Placer(s.now)
	room := placer.Room(name)
	mayExceed := room.Tables == 0 && s.capacity.Budgets.TakeTurn(room.Budget)
	return placer.Place(s.env.NextID(s.lastID), name, mayExceed)
}

package state

import (
	"cmp"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/coordinator/match"
	"teahouse/node/coordinator/state/internal/capacity"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Headroom returns the headroom in force, which may be nil.
func (s *State) Headroom() *coordpb.Headroom { return s.capacity.Budgets.Headroom() }

// Census counts a shard's live tables, confirmed or not.
func (s *State) Census(shard game.GroupID) map[ledger.Kind]int {
	if s.topology.Shard(shard) == nil {
		return nil
	}
	return s.capacity.Census(shard)
}

// KindOf returns the kind of a confirmed live table, or false if there is no such table.
func (s *State) KindOf(id game.TableID) (ledger.Kind, bool) {
	t := s.tables.Get(id)
	if t == nil {
		return ledger.Kind{}, false
	}
	return t.Kind(), true
}

// OffersKind reports whether players can still ask for a kind's queue and mode.
func (s *State) OffersKind(k ledger.Kind) bool {
	return k.Queue == queueconfig.Private || s.config.Mode(queueconfig.ModeKey{Queue: k.Queue, Mode: k.Mode}) != nil
}

// MaxShardMatches returns the most correspondence matches of a shard; 0 = no limit.
func (s *State) MaxShardMatches() int { return int(s.env.Settings().GetMaxShardMatches()) }

// Line counts the connected players that wait for a live table, by the kind that they want. It leaves out those for whom the cluster's
// limit of tables has no seat, because more nodes would not help them.
func (s *State) Line() map[ledger.Kind]int {
	line := make(map[ledger.Kind]int)
	seats := min(s.capacity.FreeTables(), math.MaxInt/game.MaxSeats) * game.MaxSeats
	for _, key := range s.live.Keys() {
		players := 0
		for _, t := range s.live.Queue(key) {
			if !t.Away {
				players += len(t.Players)
			}
		}
		players = min(players, seats)
		seats -= players
		if players > 0 {
			line[s.next(key).Kind] += players
		}
	}
	return line
}

// setHeadroom applies the command Headroom.
func (s *State) setHeadroom(h *coordpb.Headroom) game.Code {
	switch {
	case !s.env.Allows(versions.Balancing), !s.env.Allows(versions.Ledger) && slices.ContainsFunc(h.GetBudgets(), priced):
		return wirepb.Code_LEVEL_LOW
	case !s.validHeadroom(h):
		return wirepb.Code_BAD_REQUEST
	}
	s.capacity.Budgets.Set(h)
	return wirepb.Code_OK
}

func priced(b *coordpb.Budget) bool {
	return b.Accounts != nil || b.UnknownMove != 0 || slices.ContainsFunc(b.Shares, func(s *coordpb.Share) bool { return s.Allowance != 0 })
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

// lastInLine is younger than any ticket.
const lastInLine = math.MaxUint64

// want describes the table that a ticket waits for. oldest is the oldest ticket at that table.
func (s *State) want(t *tickets.Ticket, oldest uint64) capacity.Want {
	kind := ledger.Kind{Game: s.gameOf(t.Key), Queue: t.Key.Queue, Mode: t.Key.Mode}
	kind.Version = s.topology.GameVersion(&coordpb.Mode{Game: kind.Game})
	switch {
	case t.Play.GetOpen():
		kind.Seats = t.Play.Seats
	case t.Order() != nil:
		kind.Seats = uint32(len(t.Order().Seats))
	case t.Play != nil:
		kind.Seats = uint32(len(t.Players) + t.Bots())
	}
	return capacity.Want{Kind: kind, Ticket: oldest}
}

// next describes the table of the oldest connected ticket with a key.
func (s *State) next(key queueconfig.Key) capacity.Want {
	for _, t := range s.live.Queue(key) {
		if t.Waits() && !t.Away {
			return s.want(t, t.ID)
		}
	}
	return s.want(&tickets.Ticket{Key: key}, lastInLine)
}

func (s *State) placer(now uint64) *capacity.Placer {
	return s.capacity.Placer(now, func() (line []capacity.Queued) {
		for _, key := range s.live.Keys() {
			line = append(line, capacity.Queued{Want: s.next(key), Pairs: func() bool { return s.pairs(key, now) }})
		}
		slices.SortStableFunc(line, func(a, b capacity.Queued) int { return cmp.Compare(a.Ticket, b.Ticket) })
		return line
	})
}

// pairs reports whether the oldest connected tickets with a key would get a table if there were room.
func (s *State) pairs(key queueconfig.Key, now uint64) bool {
	oldest := make([]*tickets.Ticket, 0, 4*game.MaxSeats)
	for _, t := range s.live.Queue(key) {
		if len(oldest) == cap(oldest) {
			break
		}
		if t.Waits() && !t.Away && !s.unsettled(t) {
			oldest = append(oldest, t)
		}
	}
	return len(s.plan(key, oldest, now).Tables) > 0
}

// plan pairs live tickets with a key.
func (s *State) plan(key queueconfig.Key, waiting []*tickets.Ticket, now uint64) match.Plan {
	return s.planApart(key, waiting, func(list []*tickets.Ticket) match.Plan {
		return tickets.Plan(key, list, now, s.config.Matcher(key.ModeKey))
	})
}

// wasMoved reports whether the cluster itself has taken a ticket's players from their table. They never wait for headroom.
func wasMoved(t *tickets.Ticket) bool { return t.MovedFrom != 0 }

// pairingDepth is how many more tickets than there is room for take part in a pairing. A long line would otherwise be paired as a
// whole whenever one table ends.
const pairingDepth = 1024

// planTables pairs the live tickets with a key, and leaves out tables for which there can be no room.
func (s *State) planTables(key queueconfig.Key, placer *capacity.Placer, now uint64) match.Plan {
	next, private := s.next(key), key.Queue == queueconfig.Private
	if private { // these tables differ in size, so any room may do for one of them
		next.Kind = ledger.Kind{Game: next.Kind.Game}
	}
	waiting, room := s.pairable(key), placer.Room(next).Tables
	if !slices.ContainsFunc(waiting, wasMoved) {
		if room == 0 {
			return match.Plan{}
		}
		waiting = waiting[:min(len(waiting), pairingDepth+room*game.MaxSeats)]
	}
	plan := s.plan(key, waiting, now)
	if room == 0 || private || placer.Keeps(next.Kind.Game) {
		plan.Tables = slices.DeleteFunc(plan.Tables, func(t match.Table) bool {
			paired := s.live.Planned(t)
			return !slices.ContainsFunc(paired, wasMoved) && placer.Room(s.want(paired[0], slices.Min(t.Tickets))).Tables == 0
		})
	}
	return plan
}

// placeOrder chooses the shard of a backend's live table; 0 = none takes it now.
func (s *State) placeOrder(play *coordpb.RoomPlay) game.GroupID {
	placer, want := s.placer(s.now), s.want(tickets.Private(play), lastInLine)
	room := placer.Room(want)
	mayExceed := room.Tables == 0 && s.capacity.Budgets.TakeTurn(room.Budget)
	return placer.Place(s.env.NextID(s.lastID), want, mayExceed)
}

package state

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/match"
	"teahouse/node/coordinator/state/internal/capacity"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// SeedLen is the length of the random seed that a leader puts into a command that creates tables.
const SeedLen = 32

// pair applies the command Match. It fills the free chairs of open tables, and pairs the live tickets of all queues, as long as
// shards accept their tables. The table with the oldest ticket comes first; below level 16 the queues go by name.
func (s *State) pair(seed []byte, e *Effects) game.Code {
	if len(seed) != SeedLen {
		return wirepb.Code_BAD_REQUEST
	}
	placer, keys := s.placer(s.now), s.live.Keys()
	var planned []match.Table
	for _, key := range keys {
		if arrivals, _ := s.planArrivals(key, s.now); len(arrivals) > 0 {
			for _, a := range arrivals {
				s.sendArrival(a.Ticket, s.tables.Get(a.Table), e)
			}
			s.live.Sweep(key)
		}
		tables := s.planTables(key, placer, s.now).Tables
		if s.env.Allows(versions.Balancing) {
			planned = append(planned, tables...)
		} else {
			s.sendTables(tables, placer, seed, e)
		}
	}
	slices.SortFunc(planned, func(a, b match.Table) int { return cmp.Compare(slices.Min(a.Tickets), slices.Min(b.Tickets)) })
	s.sendTables(planned, placer, seed, e)
	for _, key := range keys {
		s.live.Sweep(key)
	}
	return wirepb.Code_OK
}

// sendTables starts the planned tables that a shard takes, in order.
func (s *State) sendTables(planned []match.Table, placer *capacity.Placer, seed []byte, e *Effects) {
	for _, table := range planned {
		if s.capacity.FreeTables() == 0 {
			return
		}
		paired := s.live.Planned(table)
		want := s.want(paired[0], slices.Min(table.Tickets))
		shard := placer.Place(table.Tickets[0], want, slices.ContainsFunc(paired, wasMoved))
		if shard == 0 {
			continue
		}
		item := s.sendTable(shard, paired, table.Bots, seed, e)
		placer.Added(shard, item.TableKind())
		s.capacity.Budgets.Served(want.Kind.Game)
	}
}

// MatchDue reports whether the command Match would pair live tickets or fill a chair at log time now. If not, next is the log time at
// which it would although nothing else has changed; 0 = never.
func (s *State) MatchDue(now uint64) (due bool, next uint64) {
	if s.config.Settings() == nil || s.live.Waiting() == 0 {
		return false, 0
	}
	for key := range s.tables.VacantKeys() {
		arrivals, at := s.planArrivals(key, now)
		if len(arrivals) > 0 {
			return true, 0
		}
		next = env.Earlier(next, at)
	}
	if s.capacity.FreeTables() == 0 {
		return false, next // nothing can be paired until a table ends
	}
	if takes, at := s.capacity.TakesTable(now); !takes {
		return false, env.Earlier(next, at)
	}
	placer := s.placer(now)
	due, at := s.live.Due(func(key queueconfig.Key) match.Plan {
		plan := s.planTables(key, placer, now)
		if plan.NextMs <= now {
			plan.NextMs = 0
		}
		return plan
	})
	if due {
		return true, 0
	}
	return false, env.Earlier(next, at)
}

// sendTable pairs live tickets at a new table, and puts that into a shard's outbox.
func (s *State) sendTable(shard game.GroupID, paired []*tickets.Ticket, bots int, seed []byte, e *Effects) *outbox.Item {
	item := &outbox.Item{Create: s.describe(shard, paired, bots, seed), Tickets: paired}
	s.repeatAborted(item.Create, paired[0].Key.ModeKey, false)
	for _, t := range paired {
		s.live.Pair(t, item.ID())
	}
	s.send(item, e)
	return item
}

// describe allocates a table id on a shard for paired live or correspondence tickets, and returns the request that creates the table.
// A room's private table is unrated, because friends could arrange its results.
func (s *State) describe(shard game.GroupID, paired []*tickets.Ticket, bots int, seed []byte) *linkpb.CreateTable {
	id, after := s.outboxes.Of(shard).Number(1)
	key, play := paired[0].Key, paired[0].Play
	rated := play.GetOrder().GetRated()
	if play == nil {
		play, rated = s.config.Play(key.ModeKey), !s.config.Queue(key.Queue).GetUnrated()
	}
	seating := tickets.Seating{
		Tickets: paired, Bots: bots, Declared: s.config.Declaration(play.GetGame()), Random: derive(seed, "seats", id),
		DefaultRating: s.config.DefaultRating(), SeatOf: s.newSeat,
	}
	create := &linkpb.CreateTable{
		Table: uint64(id), Secret: derive(seed, "secret", id), Queue: key.Queue, Hands: key.Hands, Stake: key.Stake,
		Game: play.GetGame(), Rules: play.GetRules(), Seats: seating.Seats(), Unrated: !rated || play.GetOpen(),
		GameVersion: s.topology.GameVersion(cmp.Or(s.config.Mode(key.ModeKey), &coordpb.Mode{Game: play.GetGame()})),
		Timers:      play.GetTimers(), Untimed: play.GetUntimed(), Conceal: play.Conceal, DesertedMs: play.GetDesertedMs(),
		WatchS: play.GetWatchS(), Unwatched: play.GetUnwatched(), Data: play.GetData(), Key: play.GetOrder().GetKeyText(),
		RatingPool: s.RatingPool(key.Queue, key.Mode),
	}
	if s.env.Allows(versions.Presence) {
		create.After = &after
	}
	if play.GetOpen() {
		create.Open, create.Seats = openSeats(play, s.config.Queue(key.Queue)), s.beginStays(create.Seats)
	}
	create.Dealer = seating.Dealer(create.Seats)
	return create
}

// newSeat returns a seat with a player's name and live rating.
func (s *State) newSeat(id game.PlayerID) *linkpb.Seat {
	seat := &linkpb.Seat{Player: uint64(id)}
	if p := s.players.Get(id); p != nil {
		seat.Name, seat.Rating = p.Name, p.Rating
	}
	return seat
}

// derive returns 32 bytes for one purpose at one table.
func derive(seed []byte, use string, id game.TableID) []byte {
	mac := hmac.New(sha256.New, seed)
	mac.Write([]byte(use))
	mac.Write(binary.BigEndian.AppendUint64(nil, uint64(id)))
	return mac.Sum(nil)
}

package state

import (
	"fmt"
	"reflect"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/tables"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/game"
)

// Copies of limits that the internal packages do not export. Changing one changes what replicas compute.
const (
	maxChallengeEvents                              = 100_000
	maxInvitations, maxUnanswered, maxFromStrangers = 3, 10, 16
	originShare, clusterShare                       = 10, 5
	repeatAfterMs                                   = 10_000
	heldRevocations                                 = 50_000
	receiptsLast                                    = 24 * 3600 * 1000
	maxDisplaced, maxFormer, maxKicked              = 8, 8, 16
	maxRetired, maxQueues                           = 1024, 1000
	defaultAbandonAfter                             = 3
	rematchWithin                                   = 2 * 60_000
)

// decoded returns the state's snapshot.
func (s *State) decoded() *coordpb.Snapshot {
	m := &coordpb.Snapshot{}
	if err := proto.Unmarshal(s.bytes(), m); err != nil {
		panic(err)
	}
	return m
}

// stored returns a player as a snapshot has it, or nil.
func (s *State) stored(id game.PlayerID) *coordpb.Player {
	for _, p := range s.decoded().Players {
		if p.Id == uint64(id) {
			return p
		}
	}
	return nil
}

func (s *State) playerIDs() (ids []game.PlayerID) {
	for id := range s.Roll().All {
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return ids
}

func (s *State) allPlayers(yield func(game.PlayerID, *players.Player) bool) {
	for _, id := range s.playerIDs() {
		if !yield(id, s.players.Get(id)) {
			return
		}
	}
}

func (s *State) allTables(yield func(game.TableID, *tables.Table) bool) {
	for id := range s.tables.IDs() {
		if !yield(id, s.tables.Get(id)) {
			return
		}
	}
}

// liveTickets returns the waiting and the paired live tickets, by id.
func (s *State) liveTickets() map[uint64]*tickets.Ticket {
	all := make(map[uint64]*tickets.Ticket)
	for _, t := range s.live.ByQueue() {
		all[t.ID] = t
	}
	for item := range s.outboxes.All {
		for _, t := range item.Tickets {
			if item.Match == 0 {
				all[t.ID] = t
			}
		}
	}
	return all
}

func (s *State) pending(shard game.GroupID) []*outbox.Item { return s.outboxes.Of(shard).Items() }

// matchTables lists the tables of all matches, sorted.
func (s *State) matchTables() (ids []game.TableID) {
	for _, sh := range s.topology.Shards() {
		for _, id := range s.matches.List(sh.ID()) {
			ids = append(ids, s.matches.Get(id).Table())
		}
	}
	slices.Sort(ids)
	return ids
}

func (s *State) server(name string) string {
	for _, m := range s.topology.Members().Members {
		if m.Name == name {
			return m.Server
		}
	}
	return ""
}

// indexes prints the maps and counts of parts, which a restored state must derive again. Of a map of pointers it prints the size.
func indexes(parts ...any) (text string) {
	for _, part := range parts {
		for field, v := range reflect.ValueOf(part).Elem().Fields() {
			switch {
			case v.Kind() == reflect.Map && v.Type().Elem().Kind() == reflect.Pointer:
				text += fmt.Sprintln(field.Name, v.Len())
			case v.Kind() == reflect.Map, v.Kind() == reflect.Int:
				text += fmt.Sprintln(field.Name, v)
			}
		}
	}
	return text
}

package tables

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/game"
)

// vacancy is the free chairs of a queue's open table.
type vacancy struct {
	table        game.TableID
	free         int
	refusedUntil uint64
	version      uint32 // of the table's game
}

// Arrival is a waiting ticket with the open table that it gets.
type Arrival struct {
	Ticket *tickets.Ticket
	Table  game.TableID
}

// VacantKeys yields the keys for which a table has free chairs, in no particular order.
func (d *Directory) VacantKeys() iter.Seq[queueconfig.Key] { return maps.Keys(d.vacant) }

// HasVacancy reports whether VacantKeys has a key.
func (d *Directory) HasVacancy(key queueconfig.Key) bool { return d.vacant[key] != nil }

// PlanArrivals gives a queue's tickets, oldest first, the fullest table with chairs for all their players. Open tables are unrated,
// so ratings do not matter. version is the game's for new tables, and shardRoom returns how many arrivals a shard takes. next is
// the log time at which another table takes players again; 0 = never.
func (d *Directory) PlanArrivals(key queueconfig.Key, queue []*tickets.Ticket, now uint64, version uint32, shardRoom func(game.GroupID) int) (plan []Arrival, next uint64) {
	var tables []vacancy
	room := make(map[game.GroupID]int)
	for id, v := range d.vacant[key] {
		if _, known := room[id.Shard()]; !known {
			room[id.Shard()] = shardRoom(id.Shard())
		}
		switch {
		case room[id.Shard()] <= 0 || d.closing(d.Get(id)):
		case v.version < version: // a busy table would keep the old version for days
		case now < v.refusedUntil:
			next = env.Earlier(next, v.refusedUntil)
		default:
			tables = append(tables, v)
		}
	}
	slices.SortFunc(tables, func(a, b vacancy) int { return cmp.Or(a.free-b.free, cmp.Compare(a.table, b.table)) })
	for _, t := range queue {
		i := slices.IndexFunc(tables, func(v vacancy) bool { return v.free >= len(t.Players) })
		if i < 0 || t.Away {
			continue
		}
		plan = append(plan, Arrival{t, tables[i].table})
		shard := tables[i].table.Shard()
		room[shard]--
		tables[i].free -= len(t.Players)
		if tables[i].free == 0 {
			tables = slices.Delete(tables, i, i+1)
		}
		if room[shard] == 0 {
			tables = slices.DeleteFunc(tables, func(v vacancy) bool { return v.table.Shard() == shard })
		}
	}
	return plan, next
}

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

// returnAfterMs is how long a player that has moved cannot return to the old table. The client answers its release with table.leave,
// which must not end the player's next stay there.
const returnAfterMs = 2000

// vacancy is the free chairs of a queue's open table.
type vacancy struct {
	table        game.TableID
	free         int
	refusedUntil uint64
	version      uint32 // version of the table's game

	needs   int  // players needed for a deal
	playing int  // players that can play, or are on their way
	tied    int  // players counted in playing that would lose something by a move
	idle    bool // some player holds a chair but cannot play
	byChair bool // judge the table by its free chairs only, as below cluster level 13
}

func (t *Table) vacancy() vacancy {
	c, open := t.chairs, t.Spec().GetOpen()
	playing := c.playing()
	v := vacancy{
		table: t.ID, free: t.FreeChairs(), refusedUntil: c.refusedUntil, version: c.spec.GameVersion,
		needs: int(open.GetMinSeats()), playing: len(playing), idle: len(playing) < len(c.stays),
	}
	v.tied = len(slices.DeleteFunc(playing, c.movable))
	if botsFill := open.GetBots() >= open.GetMinSeats(); botsFill && v.playing+v.free >= v.needs {
		v.needs = 1
	}
	return v
}

func (v *vacancy) deals() bool             { return v.playing >= v.needs }
func (v *vacancy) dealsWith(more int) bool { return v.playing+more >= v.needs }

func (v *vacancy) take(players int) {
	v.free -= players
	v.playing += players
}

// The results of vacancy.preference: how well an open table suits arriving players, best first.
const (
	completes = iota // the players bring the table up to the number needed for a hand
	runs
	waits
	unfit
)

// preference says how well a table suits some players.
func (v *vacancy) preference(players int) int {
	onlyIdle := v.playing == 0 && v.idle
	switch {
	case v.free < players:
		return unfit
	case v.byChair, v.deals():
		return runs
	case v.dealsWith(players) && v.playing > 0:
		return completes
	case !v.dealsWith(v.free), onlyIdle:
		return unfit
	}
	return waits
}

// byGathering orders tables that lack players, the best one to gather at first: by the players that would lose something by moving
// away, and then by all who can play.
func byGathering(a, b vacancy) int {
	return cmp.Or(b.tied-a.tied, b.playing-a.playing, cmp.Compare(a.table, b.table))
}

// Vacancies are the tables that take the tickets of one queue, fullest first.
type Vacancies []vacancy

// best returns the best table, other than except, for the given number of players, or nil.
func (all Vacancies) best(players int, except game.TableID) (best *vacancy) {
	least := unfit
	for i := range all {
		v := &all[i]
		preference := v.preference(players)
		gathersBetter := preference == waits && least == waits && byGathering(*v, *best) < 0
		if v.table != except && (preference < least || gathersBetter) {
			best, least = v, preference
		}
		if least == completes {
			break
		}
	}
	return best
}

// Arrival is a waiting ticket with the open table that it gets.
type Arrival struct {
	Ticket *tickets.Ticket
	Table  game.TableID
}

// VacantKeys yields the ticket keys (queue, mode, stake, hands) for which an open table has free chairs, in no particular order.
func (d *Directory) VacantKeys() iter.Seq[queueconfig.Key] { return maps.Keys(d.vacant) }

// HasVacancy reports whether an open table has a free chair for tickets with this key.
func (d *Directory) HasVacancy(key queueconfig.Key) bool { return d.vacant[key] != nil }

// Search is the input of Vacancies and PlanArrivals, which look for open tables (tables that players can join between hands) with
// free chairs for the tickets that have Key.
type Search struct {
	Key       queueconfig.Key
	Now       uint64
	Version   uint32                 // the game version that new tables use
	ShardRoom func(game.GroupID) int // returns how many more arrivals a shard accepts
	ByChair   bool                   // judge tables by their free chairs only; set below cluster level 13
}

// Vacancies returns the open tables that accept tickets now. next is the log time at which a table that has refused an arrival is
// tried again; 0 = there is none.
func (d *Directory) Vacancies(q Search) (tables Vacancies, next uint64) {
	for id, v := range d.vacant[q.Key] {
		v.byChair = q.ByChair
		switch {
		case q.ShardRoom(id.Shard()) <= 0 || d.closing(d.Get(id)):
		case v.version < q.Version: // a busy table would keep the old version for days
		case q.Now < v.refusedUntil:
			next = env.Earlier(next, v.refusedUntil)
		case v.preference(1) != unfit:
			tables = append(tables, v)
		}
	}
	slices.SortFunc(tables, func(a, b vacancy) int { return cmp.Or(b.playing-a.playing, cmp.Compare(a.table, b.table)) })
	return tables, next
}

// PlanArrivals gives a queue's tickets, oldest first, the best table with chairs for all their players. Open tables are unrated, so
// ratings do not matter. next is the log time at which the plan may change by itself; 0 = never.
func (d *Directory) PlanArrivals(q Search, queue []*tickets.Ticket) (plan []Arrival, next uint64) {
	tables, next := d.Vacancies(q)
	sent := make(map[game.GroupID]int)
	for _, t := range queue {
		v := tables.best(len(t.Players), 0)
		if v == nil || t.Away {
			continue
		}
		if returnAt := t.JoinedMs + returnAfterMs; v.table == t.MovedFrom && q.Now < returnAt {
			next = env.Earlier(next, returnAt)
			continue
		}
		plan = append(plan, Arrival{t, v.table})
		v.take(len(t.Players))
		shard := v.table.Shard()
		sent[shard]++
		if shardFull := sent[shard] == q.ShardRoom(shard); shardFull || v.free == 0 {
			tables = slices.DeleteFunc(tables, func(v vacancy) bool { return v.free == 0 || shardFull && v.table.Shard() == shard })
		}
	}
	return plan, next
}

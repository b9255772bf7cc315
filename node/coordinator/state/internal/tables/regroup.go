package tables

import (
	"cmp"
	"maps"
	"slices"

	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// Regroup is a linkpb.Regroup that the leader is to send. It is comparable, and its zero value stands for none.
type Regroup struct {
	Revision uint64
	Moves    [game.MaxSeats]uint64 // the stays to move, padded with zeros
	Offers   bool
}

// Message returns r as a linkpb.Regroup, or nil for the zero value.
func (r Regroup) Message() *linkpb.Regroup {
	if r.Revision == 0 {
		return nil
	}
	moves := slices.DeleteFunc(r.Moves[:], func(stay uint64) bool { return stay == 0 })
	return &linkpb.Regroup{Revision: r.Revision, Moves: moves, Offers: r.Offers}
}

// Attend records a shard's report about the players of an open table, unless a newer report has arrived first.
func (d *Directory) Attend(t *Table, report *linkpb.Attendance) {
	if report.GetRevision() > t.chairs.attendance.GetRevision() {
		t.chairs.attendance = report
		d.index(t)
	}
}

// playing returns the stays whose players can play, or are still on their way to the table.
func (c *chairs) playing() []Stay {
	return slices.DeleteFunc(slices.Clone(c.stays), func(st Stay) bool { return slices.Contains(c.attendance.GetIdle(), st.ID) })
}

// movable reports whether a move would cost a player nothing.
func (c *chairs) movable(st Stay) bool { return slices.Contains(c.attendance.GetMovable(), st.ID) }

// AnyStranded reports whether any open table with too few players may need them moved, or an offer to move withdrawn.
func (d *Directory) AnyStranded() bool { return len(d.stranded) > 0 }

// Queue describes a queue to PlanRegroups.
type Queue struct {
	Vacancies Vacancies
	Waiting   int // connected players with a ticket
}

// Party is a player and the other members of the player's room.
type Party struct {
	Members []game.PlayerID
	Moved   int  // members that have left the table to move, and wait for the others
	Queues  bool // the party can return to the table's queue
}

// PlanRegroups returns the moves and move offers for the open tables with too few players, by table. queue describes the queue of a
// key, or returns false if that queue takes no tickets.
func (d *Directory) PlanRegroups(queue func(queueconfig.Key) (Queue, bool), party func(*Table, game.PlayerID) Party) (all []Departure) {
	byKey := make(map[queueconfig.Key][]*Table)
	for id := range d.stranded {
		t := d.Get(id)
		byKey[t.QueueKey()] = append(byKey[t.QueueKey()], t)
	}
	for _, key := range slices.SortedFunc(maps.Keys(byKey), queueconfig.Key.Compare) {
		tables := byKey[key]
		slices.SortFunc(tables, func(a, b *Table) int { return byGathering(b.vacancy(), a.vacancy()) }) // plan the best table for gathering players last
		q, offered := queue(key)
		p := regrouper{Queue: q, party: party, minSeats: int(cmp.Or(d.play(key.ModeKey).GetMinSeats(), d.play(key.ModeKey).GetSeats()))}
		p.countWaiting(tables)
		for _, t := range tables {
			want := Regroup{Revision: t.chairs.attendance.Revision}
			if offered && !d.closing(t) {
				p.plan(t, &want)
			}
			if want.Moves[0] != 0 || want.Offers != t.chairs.attendance.Offered {
				all = append(all, Departure{Table: t.ID, Regroup: want})
			}
		}
	}
	return all
}

// regrouper plans the moves in one queue. It changes the vacancies as if each move had happened.
type regrouper struct {
	Queue
	party    func(*Table, game.PlayerID) Party
	minSeats int
}

// countWaiting adds to p.Waiting the players at those tables that have too few players to deal a hand.
func (p *regrouper) countWaiting(stranded []*Table) {
	for _, t := range stranded {
		if v := t.vacancy(); !v.deals() {
			p.Waiting += v.playing
		}
	}
}

// plan decides for each player or party at a table with too few players whether it moves to another table, is offered a move, or stays.
func (p *regrouper) plan(t *Table, want *Regroup) {
	at := slices.IndexFunc(p.Vacancies, func(v vacancy) bool { return v.table == t.ID })
	own := new(t.vacancy())
	if at >= 0 {
		own = &p.Vacancies[at]
	}
	if own.deals() { // the table has enough players, counting those on their way
		return
	}
	moves := want.Moves[:0]
	for rest := t.chairs.playing(); len(rest) > 0; {
		party := p.party(t, rest[0].Player)
		apart := func(st Stay) bool { return !slices.Contains(party.Members, st.Player) }
		group := slices.DeleteFunc(slices.Clone(rest), apart)
		rest = slices.DeleteFunc(rest, func(st Stay) bool { return !apart(st) })

		size, enough := len(party.Members), p.Waiting+party.Moved >= p.minSeats
		to := p.Vacancies.best(size, t.ID)
		deals := to != nil && to.dealsWith(size)
		gathers := enough && to != nil && to.playing > 0
		startsTable := enough && at < 0 && !gathers
		mayMove, helps := party.Queues && len(group)+party.Moved == size, deals || gathers || startsTable
		if !mayMove || !helps {
			continue
		}
		// If two tables could each take the other's players, only the one that byGathering ranks worse sends its players. Otherwise
		// they would swap places.
		isMeetingPlace := !deals && at >= 0 && byGathering(*own, *to) < 0
		costs := slices.ContainsFunc(group, func(st Stay) bool { return !t.chairs.movable(st) })
		if costs {
			want.Offers = true
		}
		if costs || isMeetingPlace {
			continue
		}
		for _, st := range group {
			moves = append(moves, st.ID)
		}
		own.take(-len(group))
		if deals || gathers {
			to.take(size)
		}
	}
}

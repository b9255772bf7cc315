package state_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tables"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// openQueue describes the open tables of one queue, which are numbered from 1. Each table has a letter for each of its players: m can
// move at no cost, t would lose a running total by moving, and i is idle.
type openQueue struct {
	tables         string
	minSeats, bots uint32 // a table has one chair more than minSeats
	waiting        int    // players with a ticket
	closing        bool
}

func (l openQueue) directory() (*tables.Directory, tables.Search) {
	open := &linkpb.OpenSeats{Chairs: l.minSeats + 1, MinSeats: l.minSeats, Bots: l.bots}
	d := tables.NewDirectory(
		func(queueconfig.ModeKey) *coordpb.RoomPlay {
			return &coordpb.RoomPlay{Seats: open.Chairs, MinSeats: l.minSeats, Open: true}
		},
		func(*tables.Table) bool { return l.closing },
	)
	search := tables.Search{ShardRoom: func(game.GroupID) int { return 3 }}
	for i, players := range strings.Fields(l.tables) {
		spec, ticket, report := &linkpb.CreateTable{Open: open}, new(tickets.Ticket), &linkpb.Attendance{Revision: 1}
		for chair, kind := range players {
			stay := uint64(10*(i+1) + chair)
			spec.Seats = append(spec.Seats, &linkpb.Seat{Player: stay, Ticket: stay})
			ticket.Players = append(ticket.Players, game.PlayerID(stay))
			switch kind {
			case 'm':
				report.Movable = append(report.Movable, stay)
			case 'i':
				report.Idle = append(report.Idle, stay)
			}
		}
		report.Stranded = len(players)-len(report.Idle) < int(l.minSeats)
		t := &tables.Table{ID: game.MakeTableID(1, uint64(i+1))}
		t.Open(spec, []*tickets.Ticket{ticket})
		d.Add(t)
		d.Attend(t, report)
		search.Key = t.QueueKey()
	}
	return d, search
}

func TestWhichStrandedPlayersMove(t *testing.T) {
	alone := func(p game.PlayerID) tables.Party { return tables.Party{Members: []game.PlayerID{p}, Queues: true} }
	for name, c := range map[string]struct {
		openQueue
		party func(game.PlayerID) tables.Party
		want  string
	}{
		"too few in the whole queue":       {openQueue{tables: "m m", minSeats: 3}, alone, ""},
		"enough for one table":             {openQueue{tables: "m m m", minSeats: 3}, alone, "[20] move, [30] move"},
		"they gather where a move costs":   {openQueue{tables: "m m t", minSeats: 3}, alone, "[10] move, [20] move"},
		"a ticket makes them enough":       {openQueue{tables: "m m", minSeats: 3, waiting: 1}, alone, "[20] move"},
		"tickets come to the table":        {openQueue{tables: "m", minSeats: 3, waiting: 2}, alone, ""},
		"idle players block the chairs":    {openQueue{tables: "miii", minSeats: 3, waiting: 2}, alone, "[10] move"},
		"one free chair at a full game":    {openQueue{tables: "m m ttt", minSeats: 3}, alone, "[20] move"},
		"tied players only get an offer":   {openQueue{tables: "t tt", minSeats: 3}, alone, "1 offers, 2 offers"},
		"the meeting place sends no one":   {openQueue{tables: "t tm", minSeats: 4, waiting: 1}, alone, "1 offers, 2 offers"},
		"bots fill the hand":               {openQueue{tables: "m ttt", minSeats: 3, bots: 3}, alone, ""},
		"the tables are closing":           {openQueue{tables: "miii", minSeats: 3, waiting: 2, closing: true}, alone, ""},
		"a party moves together":           {openQueue{tables: "mm tt", minSeats: 3}, oneParty(true, 10, 11), "[10 11] move"},
		"a party does not leave a member":  {openQueue{tables: "mi ttt", minSeats: 4}, oneParty(true, 10, 11), "2 offers"},
		"a party cannot rejoin that queue": {openQueue{tables: "m ttt", minSeats: 3}, oneParty(false, 10), ""},
	} {
		d, search := c.directory()
		queue := func(queueconfig.Key) (tables.Queue, bool) {
			vacancies, _ := d.Vacancies(search)
			return tables.Queue{Vacancies: vacancies, Waiting: c.waiting}, true
		}
		var got []string
		for _, change := range d.PlanRegroups(queue, func(_ *tables.Table, p game.PlayerID) tables.Party { return c.party(p) }) {
			if m := change.Regroup.Message(); m.Offers {
				got = append(got, fmt.Sprint(change.Table.Seq(), " offers"))
			}
			if m := change.Regroup.Message(); len(m.Moves) > 0 {
				got = append(got, fmt.Sprint(m.Moves, " move"))
			}
		}
		if slices.Sort(got); strings.Join(got, ", ") != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
}

// oneParty returns a party lookup in which members form one party, and every other player is a party of one.
func oneParty(queues bool, members ...game.PlayerID) func(game.PlayerID) tables.Party {
	return func(p game.PlayerID) tables.Party {
		if slices.Contains(members, p) {
			return tables.Party{Members: members, Queues: queues}
		}
		return tables.Party{Members: []game.PlayerID{p}, Queues: true}
	}
}

func TestWhichTablesTicketsGet(t *testing.T) {
	for name, c := range map[string]struct {
		tables  string
		byChair bool
		want    []uint64 // the tables that five waiting tickets get, oldest ticket first; the remaining tickets get none
	}{
		"first the table that lacks one player": {"ttt mm", false, []uint64{2, 1, 2}},
		"then one that runs":                    {"m ttt", false, []uint64{2, 1, 1}},
		"then the best meeting place":           {"m t", false, []uint64{2, 2, 2}},
		"never one with only idle players":      {"i", false, nil},
		"nor one that cannot fill a hand":       {"mii", false, nil},
		"a shard takes three at a time":         {"ttt ttt ttt ttt", false, []uint64{1, 2, 3}},
		"below level 13, any free chair":        {"mii", true, []uint64{1}},
	} {
		d, search := openQueue{tables: c.tables, minSeats: 3}.directory()
		search.ByChair = c.byChair
		plan, _ := d.PlanArrivals(search, slices.Repeat([]*tickets.Ticket{{Players: []game.PlayerID{99}}}, 5))
		var got []uint64
		for _, a := range plan {
			got = append(got, a.Table.Seq())
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: tables %v, want %v", name, got, c.want)
		}
	}
}

package match

import (
	"slices"
	"testing"
)

func TestSeatRange(t *testing.T) {
	s := Settings{Seats: 5, MinSeats: 3, StartAfterMs: 2000, BotsAfterMs: 9000, Window: 100, WidenPerSecond: 100, MaxWindow: 1000}
	for name, c := range map[string]struct {
		tickets []Ticket
		now     uint64
		tables  [][2]int // tickets and bots
		next    uint64
	}{
		"full at once":           {make([]Ticket, 5), 0, [][2]int{{5, 0}}, 0},
		"waits for more":         {make([]Ticket, 4), 1999, nil, 2000},
		"takes all after a wait": {make([]Ticket, 4), 2000, [][2]int{{4, 0}}, 0},
		"full, then the rest":    {make([]Ticket, 8), 2000, [][2]int{{5, 0}, {3, 0}}, 0},
		"too few":                {make([]Ticket, 2), 2000, nil, 9000},
		"bots up to the minimum": {make([]Ticket, 2), 9000, [][2]int{{2, 1}}, 0},
		"waits for the window":   {[]Ticket{{}, {}, {Rating: 500}}, 2000, nil, 4000},
		"parties skip a size":    {[]Ticket{{People: 2}, {People: 2}}, 0, nil, 2000},
	} {
		for i := range c.tickets {
			c.tickets[i].ID = uint64(i + 1)
		}
		plan := Run(c.tickets, c.now, s)
		var got [][2]int
		for _, table := range plan.Tables {
			got = append(got, [2]int{len(table.Tickets), table.Bots})
		}
		if !slices.Equal(got, c.tables) || plan.NextMs != c.next {
			t.Errorf("%s: tables %v, next %d; want %v, %d", name, got, plan.NextMs, c.tables, c.next)
		}
		if c.next != 0 && len(Run(c.tickets, c.next, s).Tables) == 0 {
			t.Errorf("%s: no table at %d", name, c.next)
		}
	}
}

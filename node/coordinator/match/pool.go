package match

import (
	"cmp"
	"slices"
)

// pool holds the unseated tickets by their size and rating.
type pool struct {
	settings Settings
	tickets  []Ticket // oldest first
	taken    []bool   // seated or reserved, by index in tickets
	reserved []Ticket
	class    []int   // index in the shelf of its size, by index in tickets
	shelves  []shelf // shelves[n-1] has the tickets of n people
}

// shelf holds the tickets of one size, by rating, ascending.
type shelf []class

// class holds all tickets of one size and rating. They are seated oldest first.
type class struct {
	rating     int64
	waiting    []int // indices in tickets, oldest first
	prev, next int   // nearest classes with waiting tickets; -1 = none. Of an empty one: those when it became so
}

// pick is the place of a ticket that would sit down: whoever is the oldest there.
type pick struct{ size, class int }

// group is a possible table. The first pick is the choosing ticket.
type group struct {
	picks  []pick
	people int
	spread uint64
}

func newPool(waiting []Ticket, settings Settings) *pool {
	tickets := slices.Clone(waiting)
	slices.SortFunc(tickets, func(a, b Ticket) int {
		return cmp.Or(cmp.Compare(a.JoinedMs, b.JoinedMs), cmp.Compare(a.ID, b.ID))
	})
	byRating := make([]int, len(tickets))
	largest := 0
	for i := range byRating {
		byRating[i] = i
		largest = max(largest, tickets[i].people())
	}
	slices.SortStableFunc(byRating, func(a, b int) int {
		return cmp.Or(cmp.Compare(tickets[a].people(), tickets[b].people()), cmp.Compare(tickets[a].Rating, tickets[b].Rating))
	})
	p := &pool{settings: settings, tickets: tickets, taken: make([]bool, len(tickets)), class: make([]int, len(tickets)), shelves: make([]shelf, largest)}
	for from, i := 0, 0; i < len(byRating); i++ {
		t := byRating[i]
		one := &p.shelves[tickets[t].people()-1]
		before := &tickets[byRating[from]]
		if i == 0 || tickets[t].Rating != before.Rating || tickets[t].people() != before.people() {
			from = i
			n := len(*one)
			*one = append(*one, class{rating: tickets[t].Rating, prev: n - 1, next: n + 1})
		}
		last := len(*one) - 1
		p.class[t] = last
		(*one)[last].waiting = byRating[from : i+1]
	}
	for _, s := range p.shelves {
		if len(s) > 0 {
			s[len(s)-1].next = -1
		}
	}
	return p
}

// choose finds the table of so many people with the least spread for a ticket. The answer is the
// same for all tickets of a class, because only ratings and sizes matter: if the oldest of them cannot have a
// table, no other can.
func (p *pool) choose(ticket, people int) (group, bool) {
	if p.tickets[ticket].people() > 1 {
		return p.chooseParties(ticket, people)
	}
	g, found := p.chooseSingles(ticket, people)
	if len(p.shelves) > 1 && (!found || p.partyWithin(p.tickets[ticket].Rating, people, g.spread)) {
		return p.chooseParties(ticket, people)
	}
	return g, found
}

// chooseSingles is choose among tickets of one.
func (p *pool) chooseSingles(ticket, people int) (group, bool) {
	s, c := p.shelves[0], p.class[ticket]
	own := min(people, len(s[c].waiting))
	g := group{people: people, picks: make([]pick, 0, people)}
	for range own {
		g.picks = append(g.picks, pick{1, c})
	}
	rest := people - own
	if rest == 0 {
		return g, true
	}
	lower := s.neighbours(c, rest, func(c class) int { return c.prev })
	upper := s.neighbours(c, rest, func(c class) int { return c.next })
	found := false
	for l := max(0, rest-len(upper)); l <= min(rest, len(lower)); l++ {
		// The nearest l below and the nearest rest-l above: with l below, nothing is narrower.
		lo, hi := c, c
		if l > 0 {
			lo = lower[l-1].class
		}
		if l < rest {
			hi = upper[rest-l-1].class
		}
		spread := uint64(s[hi].rating) - uint64(s[lo].rating)
		if !found || spread < g.spread {
			found = true
			g.spread = spread
			g.picks = append(append(g.picks[:own], lower[:l]...), upper[:rest-l]...)
		}
	}
	return g, found
}

// company finds the largest table of at most so many people that fits the window; the ticket alone always
// fits.
func (p *pool) company(ticket, people int, window uint64) group {
	own := p.tickets[ticket].people()
	for ; people > own; people-- {
		if g, ok := p.choose(ticket, people); ok && g.spread <= window {
			return g
		}
	}
	g, _ := p.choose(ticket, own)
	return g
}

// fullTable finds a table without an empty seat within a ticket's window.
func (p *pool) fullTable(ticket int, nowMs uint64) (group, bool) {
	g, ok := p.choose(ticket, p.settings.Seats)
	return g, ok && g.spread <= p.settings.window(p.tickets[ticket], nowMs)
}

// smallTable finds the largest table without bots that a ticket may start in a queue with a seat range.
func (p *pool) smallTable(ticket int, nowMs uint64) (group, bool) {
	t, s := p.tickets[ticket], p.settings
	if !s.ranged() || nowMs < t.JoinedMs+uint64(s.StartAfterMs) || t.people() > s.Seats {
		return group{}, false
	}
	g := p.company(ticket, s.Seats, s.window(t, nowMs))
	return g, g.people >= s.MinSeats && s.fits(g.picks, g.people)
}

// neighbours lists the classes of the n tickets that follow class c in one direction, once per
// ticket; fewer if there are not enough.
func (s shelf) neighbours(c, n int, step func(class) int) []pick {
	var list []pick
	for c = step(s[c]); c >= 0 && len(list) < n; c = step(s[c]) {
		for range min(n-len(list), len(s[c].waiting)) {
			list = append(list, pick{1, c})
		}
	}
	return list
}

// seat removes the group from the pool and returns its tickets, first the one that chose.
func (p *pool) seat(g group) []uint64 {
	ids := make([]uint64, 0, len(g.picks))
	for _, one := range g.picks {
		ids = append(ids, p.take(one))
	}
	return ids
}

// take seats the oldest ticket of a class.
func (p *pool) take(one pick) uint64 {
	waiting := p.shelves[one.size-1][one.class].waiting
	p.remove(one, waiting[0], waiting[1:])
	return p.tickets[waiting[0]].ID
}

// remove takes a ticket out of its class, in which the others are left.
func (p *pool) remove(one pick, ticket int, others []int) {
	s := p.shelves[one.size-1]
	this := &s[one.class]
	this.waiting = others
	p.taken[ticket] = true
	if len(this.waiting) == 0 {
		if this.prev >= 0 {
			s[this.prev].next = this.next
		}
		if this.next >= 0 {
			s[this.next].prev = this.prev
		}
	}
}

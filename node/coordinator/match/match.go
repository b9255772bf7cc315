// Package match decides who plays with whom. It is a pure function of a queue's waiting tickets and
// of the time that the caller passes.
//
//	plan := match.Run(tickets, nowMs, match.Settings{Seats: 4, Window: 100, WidenPerSecond: 20, MaxWindow: 1000})
//	for _, table := range plan.Tables { … }
//
// The oldest ticket chooses first: of the tables whose ratings lie within its window it takes the
// one with the least spread. A window widens with its ticket's waiting time, so the oldest ticket
// has the widest. Of equally rated tickets the older one is always seated first. A ticket that has
// waited for BotsAfterMs takes whoever is available, and bots fill its table. In a queue for those
// who play alone each ticket has a table with bots at once.
//
// A ticket may be of several people who want to sit together. They do, or wait together.
//
// Younger tickets could keep starting tables among themselves before enough of them are there for an old ticket, such as
// a large party. So an old ticket reserves those that it needs, each for at most ReserveMs.
//
// The package keeps no queue, knows no players, and imports nothing local. The
// coordinator calls it; anybody may.
package match

import "cmp"

// Ticket is one waiting player, or several who sit together. Earlier joiners come first; the lower id breaks ties.
type Ticket struct {
	ID       uint64
	Rating   int64
	JoinedMs uint64 // in the caller's time
	People   int    // 0 = 1. Who are more than a table has seats get none
}

func (t *Ticket) people() int { return max(1, t.People) }

// Settings are the rules of one queue.
type Settings struct {
	Seats          int    // per table; less than 1 matches nobody
	Window         uint32 // rating points between the best and the worst of a table that a fresh ticket accepts
	WidenPerSecond uint32 // points added per second of waiting
	MaxWindow      uint32 // upper limit; Window if that is larger
	BotsAfterMs    uint32 // wait after which bots fill a table; 0 = never
	Alone          bool   // each ticket gets a table of its own at once, and bots fill it

	// MinSeats, if not 0, is the size of the smallest table, where Seats is that of the largest. A ticket that has waited
	// for StartAfterMs takes the largest table within its window that has at least as many people. Bots fill only up to it,
	// or until a party fits into one team.
	MinSeats     int
	StartAfterMs uint32

	// ReserveMs is for how long after joining a ticket may be kept for an older one that lacks company; 0 = not at all.
	ReserveMs uint32

	// Teams is the team of each seat, from 1; all 0 = the game has none. A table is made only of parties that Divide can keep together.
	Teams [16]uint8
}

// bots returns how many bots complete a table with this many people.
func (s Settings) bots(people int) int { return max(0, cmp.Or(s.MinSeats, s.Seats)-people) }

// ranged reports whether a table may start with empty seats.
func (s Settings) ranged() bool { return s.MinSeats > 0 && s.MinSeats < s.Seats }

// Table is a table to be made.
type Table struct {
	Tickets []uint64 // ids; first the ticket that chose
	Bots    int      // seats left to bots
}

// Plan is the matcher's result.
type Plan struct {
	Tables []Table
	// NextMs is the earliest moment at which the passing of time alone makes another table of the
	// remaining tickets, or may do so while some are reserved; 0 = never.
	NextMs uint64
}

// wakeAt lowers NextMs to a time, unless that is 0.
func (p *Plan) wakeAt(ms uint64) {
	if ms > 0 && (p.NextMs == 0 || ms < p.NextMs) {
		p.NextMs = ms
	}
}

// Run matches the waiting tickets of one queue as of nowMs. Their order in the slice does not
// matter and is not changed. It takes O(n log n) time.
func Run(waiting []Ticket, nowMs uint64, s Settings) Plan {
	if s.Seats < 1 || len(waiting) == 0 {
		return Plan{}
	}
	p := newPool(waiting, s)
	var plan Plan
	if s.Alone {
		for _, t := range p.tickets {
			if t.people() <= s.Seats {
				plan.Tables = append(plan.Tables, Table{Tickets: []uint64{t.ID}, Bots: s.smallestFor(t) - t.people()})
			}
		}
		return plan
	}
	for i, t := range p.tickets {
		if p.taken[i] {
			continue
		}
		g, ok := p.fullTable(i, nowMs)
		reserves := s.reserves(t, nowMs)
		if !ok && reserves {
			g, ok = p.smallTable(i, nowMs)
		}
		if ok {
			plan.Tables = append(plan.Tables, Table{Tickets: p.seat(g)})
		} else if reserves {
			plan.wakeAt(s.due(p, i, t)) // while its company is still in the pool
			p.reserve(i, nowMs)
		}
	}
	for i := range p.tickets {
		if p.taken[i] {
			continue
		}
		if g, ok := p.smallTable(i, nowMs); ok {
			plan.Tables = append(plan.Tables, Table{Tickets: p.seat(g)})
		}
	}
	// Bots come last, so that they never take a seat that a person would have had.
	for i, t := range p.tickets {
		if !p.taken[i] && s.botsDue(t, nowMs) && t.people() <= s.Seats {
			g := p.company(i, s.Seats, s.window(t, nowMs))
			plan.Tables = append(plan.Tables, Table{Tickets: p.seat(g), Bots: s.botsFor(g)})
		}
	}
	for i, t := range p.tickets {
		if !p.taken[i] && t.people() <= s.Seats {
			plan.wakeAt(s.due(p, i, t))
		}
	}
	for _, t := range p.reserved {
		plan.wakeAt(s.releasedAt(t))
	}
	return plan
}

// maxWidenMs is the longest waiting time that still widens a window: 24 days, so that no product
// overflows.
const maxWidenMs = 1 << 31

func (s Settings) window(t Ticket, nowMs uint64) uint64 {
	waited := min(nowMs-min(nowMs, t.JoinedMs), maxWidenMs)
	return min(s.top(), uint64(s.Window)+waited*uint64(s.WidenPerSecond)/1000)
}

func (s Settings) top() uint64 { return uint64(max(s.Window, s.MaxWindow)) }

func (s Settings) botsDue(t Ticket, nowMs uint64) bool {
	return s.BotsAfterMs > 0 && nowMs >= t.JoinedMs && nowMs-t.JoinedMs >= uint64(s.BotsAfterMs)
}

// due is when ticket i of the pool gets its table if nobody joins or leaves; 0 = never.
func (s Settings) due(p *pool, i int, t Ticket) uint64 {
	var due uint64
	if s.BotsAfterMs > 0 {
		due = t.JoinedMs + uint64(s.BotsAfterMs)
	}
	sooner := func(at uint64) {
		if due == 0 || at < due {
			due = at
		}
	}
	if g, ok := p.choose(i, s.Seats); ok && g.spread > uint64(s.Window) {
		if wait, ok := s.widened(g.spread); ok {
			sooner(t.JoinedMs + wait)
		}
	}
	for people := max(s.MinSeats, t.people()); s.ranged() && people < s.Seats; people++ {
		if g, ok := p.choose(i, people); ok {
			if wait, ok := s.widened(g.spread); ok {
				sooner(t.JoinedMs + max(wait, uint64(s.StartAfterMs)))
			}
		}
	}
	return due
}

// widened returns the wait after which a window admits a spread, if it ever does.
func (s Settings) widened(spread uint64) (waitMs uint64, ok bool) {
	switch {
	case spread <= uint64(s.Window):
		return 0, true
	case s.WidenPerSecond == 0 || spread > s.top():
		return 0, false
	}
	wide := (spread - uint64(s.Window)) * 1000
	waitMs = (wide + uint64(s.WidenPerSecond) - 1) / uint64(s.WidenPerSecond)
	return waitMs, waitMs <= maxWidenMs
}

package match

import (
	"cmp"
	"slices"
)

// oldAfterMs is the wait after which a ticket reserves company in a queue without a seat range.
const oldAfterMs = 30_000

// Reserved returns the tickets that older ones need as company, each with the time at which it is released.
func Reserved(waiting []Ticket, nowMs uint64, s Settings) map[uint64]uint64 {
	p := newPool(waiting, s)
	for i, t := range p.tickets {
		if !p.taken[i] && s.reserves(t, nowMs) {
			p.reserve(i, nowMs)
		}
	}
	until := make(map[uint64]uint64, len(p.reserved))
	for _, t := range p.reserved {
		until[t.ID] = s.releasedAt(t)
	}
	return until
}

// reserves reports whether a ticket has waited long enough to reserve company.
func (s Settings) reserves(t Ticket, nowMs uint64) bool {
	after := uint64(oldAfterMs)
	if s.ranged() {
		after = uint64(s.StartAfterMs) // before any younger ticket can start a small table
	}
	return s.ReserveMs > 0 && t.people() <= s.Seats && nowMs >= t.JoinedMs+after && !s.botsDue(t, nowMs)
}

// releasedAt returns the time from which a ticket can no longer be reserved.
func (s Settings) releasedAt(t Ticket) uint64 {
	return t.JoinedMs + uint64(min(s.ReserveMs, cmp.Or(s.BotsAfterMs, s.ReserveMs)))
}

// reserve takes the younger tickets that could share a table with this one out of the pool: of each size as many as a table holds,
// nearest by rating on each side. Any table that later arrivals make possible can be made with these.
func (p *pool) reserve(ticket int, nowMs uint64) {
	t, s := p.tickets[ticket], p.settings
	window, free := s.window(t, nowMs), s.Seats-t.people()
	for size := 1; size <= min(free, len(p.shelves)); size++ {
		if !s.fitsAt([]pick{{size: t.people()}, {size: size}}, s.Seats) {
			continue
		}
		classes := p.shelves[size-1]
		at, _ := slices.BinarySearchFunc(classes, t.Rating, func(c class, rating int64) int { return cmp.Compare(c.rating, rating) })
		side := func(c, step int) {
			for left := free / size; left > 0 && c >= 0 && c < len(classes) && distance(classes[c].rating, t.Rating) <= window; c += step {
				for left > 0 && p.reserveYoungest(pick{size, c}, ticket, nowMs) {
					left--
				}
			}
		}
		side(at-1, -1)
		side(at, 1)
	}
}

// reserveYoungest reserves the last ticket of a class for an older one, and reports whether it could. The youngest can be kept
// the longest, and its arrival releases the one before it.
func (p *pool) reserveYoungest(one pick, older int, nowMs uint64) bool {
	waiting := p.shelves[one.size-1][one.class].waiting
	if len(waiting) == 0 {
		return false
	}
	last := len(waiting) - 1
	t := p.tickets[waiting[last]]
	if waiting[last] <= older || nowMs >= p.settings.releasedAt(t) {
		return false
	}
	p.reserved = append(p.reserved, t)
	p.remove(one, waiting[last], waiting[:last])
	return true
}

func distance(a, b int64) uint64 { return uint64(max(a, b)) - uint64(min(a, b)) }

package match

// Company is a waiting ticket's progress toward a full table.
type Company struct {
	Ticket uint64
	People int // players that could share a table within the ticket's rating window, including its own: 1 to Settings.Seats
	// With a seat range, MinSeats is the smallest table at which the ticket can sit, and StartsMs the time from which its company
	// may start a table that is not full. Both are 0 if it can only sit at a full table.
	MinSeats int
	StartsMs uint64
}

// Companies returns a Company for each waiting ticket as of nowMs, oldest ticket first, or nil if s.Seats < 1. It takes O(n log n) time.
func Companies(waiting []Ticket, nowMs uint64, s Settings) []Company {
	if s.Seats < 1 || len(waiting) == 0 {
		return nil
	}
	p := newPool(waiting, s)
	all := make([]Company, len(p.tickets))
	if s.Alone {
		for i, t := range p.tickets {
			all[i] = Company{Ticket: t.ID, People: t.people()}
		}
		return all
	}
	// Tickets with the same rating and window have the same company, and most have the same window as the previous ticket of
	// their class, so reuse its result.
	type last struct {
		window   uint64
		people   int // 0 = none yet
		minSeats int
		released uint64 // when none of the company is reserved any more, if it is large enough to start
	}
	before := make([][]last, len(p.shelves))
	for i, s := range p.shelves {
		before[i] = make([]last, len(s))
	}
	released := p.releases(nowMs)
	for i, t := range p.tickets {
		b, window := &before[t.people()-1][p.class[i]], s.window(t, nowMs)
		if b.people == 0 || b.window != window {
			g := p.company(i, s.Seats, window)
			*b = last{window: window, people: g.people, minSeats: s.smallestFor(t)}
			for _, one := range g.picks {
				if g.people >= b.minSeats {
					b.released = max(b.released, released[one])
				}
			}
		}
		all[i] = Company{Ticket: t.ID, People: b.people}
		if b.minSeats < s.Seats {
			all[i].MinSeats, all[i].StartsMs = b.minSeats, max(b.released, t.JoinedMs+uint64(s.StartAfterMs))
		}
	}
	return all
}

// smallestFor returns the seats of the smallest table at which a ticket's people stay together.
func (s Settings) smallestFor(t Ticket) int {
	return t.people() + s.botsFor(group{picks: []pick{{size: t.people()}}, people: t.people()})
}

// releases returns when the reservations in each class end, in a queue with a seat range.
func (p *pool) releases(nowMs uint64) map[pick]uint64 {
	if !p.settings.ranged() {
		return nil
	}
	until, byClass := Reserved(p.tickets, nowMs, p.settings), make(map[pick]uint64)
	for i, t := range p.tickets {
		if at, reserved := until[t.ID]; reserved {
			byClass[pick{t.people(), p.class[i]}] = at
		}
	}
	return byClass
}

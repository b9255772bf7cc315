package match

// Company is a waiting ticket's progress toward a full table.
type Company struct {
	Ticket uint64
	People int // players that could share a table within the ticket's rating window, including its own: 1 to Settings.Seats
}

// Companies returns a Company for each waiting ticket as of nowMs, oldest ticket first, or nil if s.Seats < 1. It takes O(n log n) time.
func Companies(waiting []Ticket, nowMs uint64, s Settings) []Company {
	if s.Seats < 1 || len(waiting) == 0 {
		return nil
	}
	p := newPool(waiting)
	p.settings = s
	all := make([]Company, len(p.tickets))
	if s.Alone {
		for i, t := range p.tickets {
			all[i] = Company{t.ID, t.people()}
		}
		return all
	}
	// Tickets with the same rating and window have the same company, and most have the same window as the previous ticket of
	// their class, so reuse its result.
	type last struct {
		window uint64
		people int // 0 = none yet
	}
	before := make([][]last, len(p.shelves))
	for i, s := range p.shelves {
		before[i] = make([]last, len(s))
	}
	for i, t := range p.tickets {
		b, window := &before[t.people()-1][p.class[i]], s.window(t, nowMs)
		if b.people == 0 || b.window != window {
			*b = last{window, p.company(i, s.Seats, window).people}
		}
		all[i] = Company{t.ID, b.people}
	}
	return all
}

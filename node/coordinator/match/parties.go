package match

import (
	"cmp"
	"slices"
)

// candidate is a ticket that could join the one for which a table is sought.
type candidate struct {
	pick
	rating int64
}

// partyWithin reports whether a party smaller than the table is within spread of a rating. A party further away cannot give a
// narrower rating spread than a table of single tickets, so in a long queue with few parties most tickets can ignore them.
func (p *pool) partyWithin(rating int64, people int, spread uint64) bool {
	for size := 2; size < people && size <= len(p.shelves); size++ {
		for _, c := range p.shelves[size-1].around(nil, size, rating, 1, pick{}) {
			if uint64(max(c.rating, rating))-uint64(min(c.rating, rating)) <= spread {
				return true
			}
		}
	}
	return false
}

// chooseParties is choose for a queue with parties. A table needs only a few tickets of each size, and none beyond the nearest ones
// could narrow its rating spread, so there are few windows to try.
func (p *pool) chooseParties(ticket, people int) (group, bool) {
	t := p.tickets[ticket]
	own := pick{t.people(), p.class[ticket]}
	rest := people - own.size
	if rest <= 0 {
		return group{picks: []pick{own}, people: own.size}, rest == 0 && p.settings.fits([]pick{own}, people)
	}
	var near []candidate
	for size := 1; size <= min(rest, len(p.shelves)); size++ {
		near = p.shelves[size-1].around(near, size, t.Rating, rest/size, own)
	}
	slices.SortStableFunc(near, func(a, b candidate) int { return cmp.Compare(a.rating, b.rating) })
	best := group{people: people}
	fits := func(picks []pick) bool { return p.settings.fits(append([]pick{own}, picks...), people) }
	found := false
	for lo := range near {
		lowest := min(near[lo].rating, t.Rating)
		for hi := lo; hi < len(near); hi++ {
			spread := uint64(max(near[hi].rating, t.Rating)) - uint64(lowest)
			if found && spread >= best.spread {
				break
			}
			if picks := fill(near[lo:hi+1], rest, fits); picks != nil {
				best.picks, best.spread, found = append([]pick{own}, picks...), spread, true
				break
			}
		}
	}
	return best, found
}

// around appends to near the shelf's n tickets that are nearest to rating on each side. own is the class of the ticket for which a table
// is sought; that ticket is left out.
func (s shelf) around(near []candidate, size int, rating int64, n int, own pick) []candidate {
	at, _ := slices.BinarySearchFunc(s, rating, func(c class, r int64) int { return cmp.Compare(c.rating, r) })
	side := func(c int, step func(class) int) {
		for left := n; c >= 0 && c < len(s) && left > 0; c = step(s[c]) {
			there := len(s[c].waiting)
			if own == (pick{size, c}) {
				there--
			}
			for range min(left, there) {
				near = append(near, candidate{pick{size, c}, s[c].rating})
				left--
			}
		}
	}
	before := at - 1
	if own.size == size { // avoids a long walk over classes that have been emptied
		before = s[own.class].prev
	}
	side(before, func(c class) int { return c.prev })
	side(at, func(c class) int { return c.next })
	return near
}

// fill finds tickets for exactly this many players that fits accepts, or returns nil. It tries large parties first, because they
// are the hardest to place.
func fill(from []candidate, people int, fits func([]pick) bool) []pick {
	var try func(picks []pick, size, people int) []pick
	try = func(picks []pick, size, people int) []pick {
		if people == 0 && fits(picks) {
			return picks
		}
		if people == 0 || size == 0 {
			return nil
		}
		var those []pick
		for _, c := range from {
			if c.size == size {
				those = append(those, c.pick)
			}
		}
		for n := min(len(those), people/size); n >= 0; n-- {
			if all := try(append(slices.Clone(picks), those[:n]...), size-1, people-n*size); all != nil {
				return all
			}
		}
		return nil
	}
	return try(nil, people, people)
}

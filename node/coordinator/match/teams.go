package match

import (
	"cmp"
	"math"
	"slices"
)

// Party holds the ratings of players that queue together.
type Party []int64

// searchSteps limits the search for evenly rated teams. The search tries the greedy division first, so it can stop early.
const searchSteps = 20_000

// Divide assigns parties to teams with the given numbers of seats, so that the teams' mean ratings are close. The result is the
// team of each player, by party. A party stays together unless it is larger than every team; then it fills one team, and its other
// members count as single players. ok is false if the parties do not fit. Ties go to the earlier party and the earlier team.
func Divide(parties []Party, seats []int) (teams [][]int, ok bool) {
	d := newDivision(parties, seats, searchSteps)
	if d.place(0); d.best == nil {
		return nil, false
	}
	teams = make([][]int, len(parties))
	for i, party := range parties {
		teams[i] = make([]int, len(party))
	}
	for i, u := range d.units {
		for member := u.first; member < u.first+u.size; member++ {
			teams[u.party][member] = d.best[i]
		}
	}
	return teams, true
}

// fits reports whether the picked tickets can be divided into the teams of a table for this many people and their bots.
func (s Settings) fits(picks []pick, people int) bool { return s.fitsAt(picks, people+s.bots(people)) }

// fitsAt is fits for a table with the given number of seats. It is false if a party is too large for this table's teams, but would fit
// into a team of a full-size table.
func (s Settings) fitsAt(picks []pick, seats int) bool {
	if s.Teams[0] == 0 {
		return true
	}
	sizes, full := s.teamSizes(seats), s.teamSizes(s.Seats)
	var parties []Party
	for _, p := range picks {
		if p.size > slices.Max(sizes) && p.size <= slices.Max(full) {
			return false
		}
		parties = append(parties, make(Party, p.size))
	}
	d := newDivision(parties, sizes, 0)
	d.place(0)
	return d.best != nil
}

// teamSizes returns the number of seats in each team that a table of this size has.
func (s Settings) teamSizes(seats int) []int {
	sizes := make([]int, len(s.Teams))
	for _, team := range s.Teams[:min(seats, len(s.Teams))] {
		if team != 0 {
			sizes[team-1]++
		}
	}
	return slices.DeleteFunc(sizes, func(n int) bool { return n == 0 })
}

// botsFor returns how many bots complete the smallest table at which a group's parties stay together.
func (s Settings) botsFor(g group) int {
	bots := s.bots(g.people)
	for g.people+bots < s.Seats && !s.fitsAt(g.picks, g.people+bots) {
		bots++
	}
	return bots
}

// unit is the members of a party that must share a team.
type unit struct {
	party, first, size int
	sum                int64 // sum of the members' ratings
}

type team struct {
	seats, free int
	sum         int64
}

func (t team) mean() int64 { return t.sum / int64(t.seats) }

// division is a depth-first search for the team of each unit.
type division struct {
	units         []unit
	teams         []team
	current, best []int // each unit's team; best is nil until all units fit
	spread        int64 // difference between the highest and the lowest team mean in best
	steps         int   // search steps left for improving best
}

func newDivision(parties []Party, seats []int, steps int) *division {
	d := &division{steps: steps}
	largest := 1
	for _, n := range seats {
		d.teams, largest = append(d.teams, team{seats: n, free: n}), max(largest, n)
	}
	for i, party := range parties {
		for first, size := 0, min(len(party), largest); first < len(party); first, size = first+size, 1 {
			u := unit{party: i, first: first, size: size}
			for _, rating := range party[first : first+size] {
				u.sum += rating
			}
			d.units = append(d.units, u)
		}
	}
	slices.SortStableFunc(d.units, func(a, b unit) int { return cmp.Or(cmp.Compare(b.size, a.size), cmp.Compare(b.sum, a.sum)) })
	d.current = make([]int, len(d.units))
	return d
}

// place tries the units from i on in each team that has room, the weakest team first.
func (d *division) place(i int) {
	if i == len(d.units) {
		lowest, highest := int64(math.MaxInt64), int64(math.MinInt64)
		for _, t := range d.teams {
			lowest, highest = min(lowest, t.mean()), max(highest, t.mean())
		}
		if d.best == nil || highest-lowest < d.spread {
			d.best, d.spread = slices.Clone(d.current), highest-lowest
		}
		return
	}
	u := d.units[i]
	var open []int
	for n, t := range d.teams {
		if t.free >= u.size && !slices.Contains(d.teams[:n], t) { // an equal team would give the same result
			open = append(open, n)
		}
	}
	slices.SortStableFunc(open, func(a, b int) int { return cmp.Compare(d.teams[a].mean(), d.teams[b].mean()) })
	for _, n := range open {
		if d.steps--; d.best != nil && (d.steps < 0 || d.spread == 0) {
			return
		}
		before := d.teams[n]
		d.teams[n], d.current[i] = team{before.seats, before.free - u.size, before.sum + u.sum}, n
		d.place(i + 1)
		d.teams[n] = before
	}
}

package ending

import (
	"cmp"
	"math"
	"slices"

	"teahouse/pkg/game"
)

// never is later than any resignation or finish.
const never = math.MaxInt

// Places returns the places by seat, from 1. The seats of a team share the place of their mean total. A seat that has resigned falls
// behind all that were still playing then. Against those that had finished, the totals decide.
func (r Round) Places() []int {
	all := make([]placeKey, len(r.Seats))
	latestFirst := make([]*placeKey, len(r.Seats))
	for seat := range all {
		all[seat], latestFirst[seat] = r.placeKey(seat), &all[seat]
	}
	slices.SortFunc(latestFirst, func(a, b *placeKey) int { return cmp.Compare(b.resigned, a.resigned) })
	for i, s := range latestFirst {
		for _, later := range latestFirst[:i] {
			outlasted := later.resigned > s.resigned && later.finished > s.resigned
			if outlasted && compareLevels(s.level, later.level) <= 0 {
				s.level = level{later.level.mean, later.level.below + 1}
			}
		}
	}
	return placesBy(all, comparePlaceKeys)
}

// placesAfter is Places with the totals of an outcome. It ignores the default scores of a hand that a resignation has cut short,
// because they say nothing about the seats that had already finished.
func (r Round) placesAfter(o *Outcome) []int {
	if o.Cut && o.Reason == game.ByResignation && !r.Legacy {
		return r.Places()
	}
	r.Seats = slices.Clone(r.Seats)
	for seat, total := range o.Totals {
		r.Seats[seat].Total = total
	}
	return r.Places()
}

// placeKey is the sort key for a seat's place in a round: level decides, and the seat's own results break ties.
type placeKey struct {
	own                mean
	level              level
	resigned, finished int // when the seat gave up, and when its team's last seat that has not resigned finished
}

// level is a seat's sort key: a mean total, and how many steps below that total resignations have placed the seat.
type level struct {
	mean  mean
	below int
}

// mean is a team's total per seat.
type mean struct{ total, seats int64 }

// placeKey returns a seat's key before any resignation lowers it. A team that has resigned as a whole did so with its last seat.
func (r Round) placeKey(seat int) (s placeKey) {
	own := r.Seats[seat]
	for i, mate := range r.Seats {
		sameTeam := own.Team != 0 && mate.Team == own.Team
		if i != seat && !sameTeam {
			continue
		}
		s.own = mean{s.own.total + mate.Total, s.own.seats + 1}
		s.resigned = max(s.resigned, cmp.Or(mate.Resigned, never))
		s.finished = max(s.finished, cmp.Or(mate.Resigned, mate.Finished, never))
	}
	if s.resigned == never && own.Resigned != 0 {
		s.resigned, s.finished = own.Resigned, own.Resigned
	}
	s.level.mean = s.own
	return s
}

// The comparisons are negative if a is better.

func compareMeans(a, b mean) int { return cmp.Compare(b.total*a.seats, a.total*b.seats) }

func compareLevels(a, b level) int {
	return cmp.Or(compareMeans(a.mean, b.mean), cmp.Compare(a.below, b.below))
}

func comparePlaceKeys(a, b placeKey) int {
	return cmp.Or(compareLevels(a.level, b.level), compareMeans(a.own, b.own))
}

// placesBy gives each value the place after all that are better.
func placesBy[T any](all []T, compare func(a, b T) int) []int {
	places := make([]int, len(all))
	for i, own := range all {
		places[i] = 1
		for _, other := range all {
			if compare(other, own) < 0 {
				places[i]++
			}
		}
	}
	return places
}

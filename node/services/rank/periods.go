package rank

import (
	"fmt"
	"strings"
	"time"

	"teahouse/pkg/store"
)

// The leaderboards that players can request. Each exists once for all modes together, and once per mode.
const (
	byRating  = "rating"
	byPoints  = "points"
	byWeek    = "week"
	byMonth   = "month"
	lastWeek  = "last-week"
	lastMonth = "last-month"
)

// period is a time span with its own leaderboards, in days since 1970; end is exclusive. Times are those of store.DayClock.
type period struct {
	name      string // the prefix of its boards' names
	from, end int
}

const day = 24 * time.Hour

func dayOf(t time.Time) int { return int(t.Unix() / int64(day/time.Second)) }

func startOf(d int) time.Time { return time.Unix(int64(d)*int64(day/time.Second), 0).UTC() }

// week returns the week of t, which starts on Monday, or the given number of weeks before it.
func week(t time.Time, before int) period {
	from := dayOf(t)
	from -= (from+3)%7 + 7*before // 1970 began on a Thursday
	return period{"week-" + startOf(from).Format(time.DateOnly), from, from + 7}
}

// month returns the month of t, or the given number of months before it.
func month(t time.Time, before int) period {
	t = t.UTC()
	first := time.Date(t.Year(), t.Month()-time.Month(before), 1, 0, 0, 0, 0, time.UTC)
	return period{"month-" + first.Format("2006-01"), dayOf(first), dayOf(first.AddDate(0, 1, 0))}
}

// seasons says how many closed weeks and months have boards.
type seasons struct{ weeks, months int }

// maxSeasons limits the closed weeks and the closed months that are kept, because Redis holds each board in memory.
const maxSeasons = 12

// seasonsWithin returns the closed periods that fit completely into the database's retention, so that their leaderboards can be
// rebuilt. 0 days means unlimited retention.
func seasonsWithin(days int) seasons {
	if days == 0 {
		return seasons{maxSeasons, maxSeasons}
	}
	// Any n consecutive months have fewer than 30.5*n + 3 days, so (days-3)/30.5 months fit. One is subtracted for the current week or
	// month, which is not closed.
	return seasons{min(days/7-1, maxSeasons), min((days-3)*2/61-1, maxSeasons)}
}

// shown returns the period that a player asks for, and how many earlier ones are kept. An all-time leaderboard has a period
// without days.
func (s seasons) shown(board string, before int, now time.Time) (p period, earlier int, known bool) {
	if board == lastWeek || board == lastMonth {
		before++
	}
	switch board {
	case "", byRating:
		return period{name: byRating}, 0, before == 0
	case byPoints:
		return period{name: byPoints}, 0, before == 0
	case byWeek, lastWeek:
		return week(now, before), s.weeks - before, before <= s.weeks
	case byMonth, lastMonth:
		return month(now, before), s.months - before, before <= s.months
	}
	return p, 0, false
}

func boardName(what, mode string) string { return what + "/" + mode }

// modeOf is the mode in a board's name.
func modeOf(name string) string {
	_, mode, _ := strings.Cut(name, "/")
	return mode
}

// season is a period whose boards are written.
type season struct {
	period
	until time.Time // after this its leaderboards can no longer be requested, in any time zone
}

// periods returns the current week and month, and up to closed of the kept periods before each.
func (s seasons) periods(now time.Time, closed int) (all []season) {
	for before := range min(closed, s.weeks) + 1 {
		all = append(all, season{week(now, before), startOf(week(now, before-s.weeks).end + 1)})
	}
	for before := range min(closed, s.months) + 1 {
		all = append(all, season{month(now, before), startOf(month(now, before-s.months).end + 1)})
	}
	return all
}

// open returns the periods that a hand may still change.
func (s seasons) open(now time.Time) []season {
	if closing(now) {
		return s.periods(now, 1)
	}
	return s.periods(now, 0)
}

// closing reports whether results of the last week or month may still come in late.
func closing(now time.Time) bool {
	today := dayOf(now)
	return today == week(now, 0).from || today == month(now, 0).from
}

// updates returns a player's entries on the leaderboards.
func updates(s store.Standing, in []season) (all []store.BoardUpdate) {
	add := func(board string, value int64, reached, until time.Time) {
		all = append(all, store.BoardUpdate{Board: board, Player: s.Player, Value: value, Reached: reached, Until: until})
	}
	for _, k := range s.Skills {
		add(boardName(byRating, k.Mode), k.Rating, k.Reached, time.Time{})
	}
	for _, g := range s.Gains {
		if g.Day == 0 {
			add(boardName(byPoints, g.Mode), g.Score, g.Reached, time.Time{})
		}
	}
	for _, p := range in {
		sums := make(map[string]store.Gain)
		for _, g := range s.Gains {
			if g.Day == 0 || g.Day < p.from || g.Day >= p.end {
				continue
			}
			for _, mode := range []string{"", g.Mode} {
				sum := sums[mode]
				sum.Score += g.Score
				if g.Reached.After(sum.Reached) {
					sum.Reached = g.Reached
				}
				sums[mode] = sum
			}
		}
		for mode, sum := range sums {
			add(boardName(p.name, mode), sum.Score, sum.Reached, p.until)
		}
	}
	return all
}

// mark is stored with each write to the leaderboards: the writer's term, the write's number, and whether all players are present.
type mark struct {
	term, write uint64
	whole       bool
}

func (m mark) String() string { return fmt.Sprintf("%d.%d.%t", m.term, m.write, m.whole) }

// parseMark parses a mark. It returns the zero mark for invalid text.
func parseMark(text string) (m mark) {
	fmt.Sscanf(strings.ReplaceAll(text, ".", " "), "%d %d %t", &m.term, &m.write, &m.whole)
	if m.String() != text { // also catches a partial parse
		return mark{}
	}
	return m
}

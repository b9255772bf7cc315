package rank

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/store"
)

func TestPeriods(t *testing.T) {
	for _, c := range []struct {
		at                             string
		week, last, month, monthBefore string
		closing                        bool
	}{
		{"2026-12-22T18:00:00Z", "week-2026-12-21", "week-2026-12-14", "month-2026-12", "month-2026-11", false},
		{"2026-12-21T00:00:00Z", "week-2026-12-21", "week-2026-12-14", "month-2026-12", "month-2026-11", true},
		{"2026-12-20T23:59:59Z", "week-2026-12-14", "week-2026-12-07", "month-2026-12", "month-2026-11", false},
		{"2027-01-01T05:00:00+08:00", "week-2026-12-28", "week-2026-12-21", "month-2026-12", "month-2026-11", false},
		{"2027-01-01T08:00:00+08:00", "week-2026-12-28", "week-2026-12-21", "month-2027-01", "month-2026-12", true},
		{"2027-03-31T12:00:00Z", "week-2027-03-29", "week-2027-03-22", "month-2027-03", "month-2027-02", false},
	} {
		at, err := time.Parse(time.RFC3339, c.at)
		if err != nil {
			t.Fatal(err)
		}
		got := fmt.Sprint(week(at, 0).name, week(at, 1).name, month(at, 0).name, month(at, 1).name, closing(at))
		if want := fmt.Sprint(c.week, c.last, c.month, c.monthBefore, c.closing); got != want {
			t.Errorf("%s: %s, want %s", c.at, got, want)
		}
		for before := range 2 {
			for _, p := range [][2]period{{week(at, before), week(at, before+1)}, {month(at, before), month(at, before+1)}} {
				if p[1].end != p[0].from {
					t.Errorf("%s: %v does not end where %v begins", c.at, p[1], p[0])
				}
			}
		}
	}
}

func TestUpdates(t *testing.T) {
	now := time.Date(2026, 12, 22, 18, 0, 0, 0, time.UTC) // a Tuesday
	today := dayOf(now)
	at := func(hour int) time.Time { return now.Add(time.Duration(hour) * time.Hour) }
	s := store.Standing{
		Player: 7, Skills: []store.Skill{{Rating: 1100, Reached: at(-1)}, {Mode: "a", Rating: 1200, Reached: at(-2)}},
		Gains: []store.Gain{
			{Score: 99, Reached: at(0)}, {Mode: "a", Score: 60, Reached: at(-1)}, {Mode: "b", Score: 39, Reached: at(0)},
			{Mode: "a", Day: today, Score: 5, Reached: at(-1)}, {Mode: "b", Day: today, Score: -2, Reached: at(0)},
			{Mode: "a", Day: today - 1, Score: 10, Reached: at(-30)}, {Mode: "a", Day: today - 2, Score: 100, Reached: at(-50)},
			{Mode: "a", Day: today - 30, Score: 1000, Reached: at(-700)},
		},
	}
	var got []string
	for _, u := range updates(s, seasons{1, 1}.periods(now, maxSeasons)) {
		until := ""
		if !u.Until.IsZero() {
			until = u.Until.Format(time.DateOnly)
		}
		got = append(got, fmt.Sprint(u.Board, " ", u.Value, " ", u.Reached.Sub(now).Hours(), " ", until))
	}
	slices.Sort(got)
	want := []string{
		"month-2026-11/ 1000 -700 2027-01-02", "month-2026-11/a 1000 -700 2027-01-02",
		"month-2026-12/ 113 0 2027-02-02", "month-2026-12/a 115 -1 2027-02-02", "month-2026-12/b -2 0 2027-02-02",
		"points/ 99 0 ", "points/a 60 -1 ", "points/b 39 0 ", "rating/ 1100 -1 ", "rating/a 1200 -2 ",
		"week-2026-12-14/ 100 -50 2026-12-29", "week-2026-12-14/a 100 -50 2026-12-29",
		"week-2026-12-21/ 13 0 2027-01-05", "week-2026-12-21/a 15 -1 2027-01-05", "week-2026-12-21/b -2 0 2027-01-05",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%q, want\n%q", got, want)
	}
}

// On each day of a leap year, every board that can be requested can be rebuilt from the retained days, and has not expired in Redis.
func TestSeasons(t *testing.T) {
	for days, want := range map[int]seasons{70: {9, 1}, 186: {12, 5}, 400: {12, 12}} {
		kept := seasonsWithin(days)
		if kept != want {
			t.Fatalf("%d days: %v, want %v", days, kept, want)
		}
		for today := 21_184; today < 21_184+366; today++ {
			now := startOf(today + 1).Add(-time.Second)
			written, asked := kept.periods(now, maxSeasons), 0
			for _, board := range []string{byWeek, byMonth} {
				for before, more := 0, true; more; before++ {
					p, earlier, known := kept.shown(board, before, now)
					w := written[asked]
					if !known || p != w.period || p.from < today-days || w.until.Before(now.Add(day)) || !slices.Contains(kept.open(startOf(p.from)), w) {
						t.Fatalf("%d days, at %v: %v is shown (%t), %v written", days, now, p, known, w)
					}
					asked, more = asked+1, earlier > 0
				}
			}
			if asked != len(written) {
				t.Fatalf("%d are written, %d shown", len(written), asked)
			}
		}
	}
}

func TestMarks(t *testing.T) {
	for _, m := range []mark{{}, {3, 17, true}, {1<<64 - 1, 1<<64 - 1, false}} {
		if got := parseMark(m.String()); got != m {
			t.Errorf("%v comes back as %v", m, got)
		}
	}
	for _, text := range []string{"", "x", "1.2", "1.2.maybe", "-1.2.true"} {
		if got := parseMark(text); got != (mark{}) {
			t.Errorf("%q is %v", text, got)
		}
	}
}

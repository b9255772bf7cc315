package match

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// offence names an invariant that a plan violates, or returns "".
func offence(plan Plan, tickets []Ticket, now uint64, s Settings) string {
	seated := map[uint64]bool{}
	for _, table := range plan.Tables {
		people, widest := table.Bots, uint64(0)
		var lo, hi int64
		waited := false
		for i, id := range table.Tickets {
			at := slices.IndexFunc(tickets, func(t Ticket) bool { return t.ID == id })
			if at < 0 {
				return "a ticket that does not exist"
			}
			if seated[id] {
				return "a ticket at two tables"
			}
			t := tickets[at]
			seated[id] = true
			people += t.people()
			if i == 0 {
				lo, hi = t.Rating, t.Rating
			}
			lo, hi = min(lo, t.Rating), max(hi, t.Rating)
			widest = max(widest, s.window(t, now))
			waited = waited || s.botsDue(t, now)
		}
		switch {
		case len(table.Tickets) == 0 || table.Bots < 0 || people != s.Seats:
			return "more or fewer people than seats"
		case uint64(hi-lo) > widest:
			return "ratings too far apart"
		case table.Bots > 0 && !waited:
			return "bots before anybody has waited"
		}
	}
	for _, a := range tickets {
		for _, b := range tickets {
			older := a.JoinedMs < b.JoinedMs || a.JoinedMs == b.JoinedMs && a.ID < b.ID
			if older && a.Rating == b.Rating && a.people() == b.people() && seated[b.ID] && !seated[a.ID] {
				return "a younger ticket before its equal"
			}
		}
	}
	return ""
}

// offence detects a violation of each invariant.
func TestOffenders(t *testing.T) {
	s := Settings{Seats: 4, Window: 100, BotsAfterMs: 1000}
	tickets := []Ticket{
		{ID: 1, People: 2}, {ID: 2, People: 2}, {ID: 3}, {ID: 4}, {ID: 5, Rating: 500}, {ID: 6, People: 2},
	}
	for want, tables := range map[string][]Table{
		"":                                  {{Tickets: []uint64{1, 2}}},
		"a ticket that does not exist":      {{Tickets: []uint64{1, 9}}},
		"a ticket at two tables":            {{Tickets: []uint64{1, 2}}, {Tickets: []uint64{1, 6}}},
		"more or fewer people than seats":   {{Tickets: []uint64{1, 3}}}, // three players for four seats
		"ratings too far apart":             {{Tickets: []uint64{1, 3, 5}}},
		"bots before anybody has waited":    {{Tickets: []uint64{1}, Bots: 2}},
		"a younger ticket before its equal": {{Tickets: []uint64{1, 6}}},
	} {
		if got := offence(Plan{Tables: tables}, tickets, 0, s); got != want {
			t.Errorf("%v: %q, want %q", tables, got, want)
		}
	}
}

func partiesGen(most int) *rapid.Generator[[]Ticket] {
	return rapid.Custom(func(t *rapid.T) []Ticket {
		list := ticketsGen(most).Draw(t, "tickets")
		for i := range list {
			list[i].People = rapid.SampledFrom([]int{0, 0, 1, 2, 3, 4}).Draw(t, "people")
		}
		return list
	})
}

func TestPartiesStayTogether(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := settingsGen.Draw(t, "settings")
		tickets := partiesGen(30).Draw(t, "tickets")
		now := rapid.Uint64Range(0, 40_000).Draw(t, "now")
		plan := Run(rapid.Permutation(tickets).Draw(t, "order"), now, s)
		if what := offence(plan, tickets, now, s); what != "" {
			t.Fatalf("%s: %+v", what, plan)
		}
		if again := Run(tickets, now, s); fmt.Sprint(again) != fmt.Sprint(plan) {
			t.Fatalf("the order of the input matters: %+v, %+v", plan, again)
		}
		if plan.NextMs != 0 && plan.NextMs <= now {
			t.Fatalf("next at %d, now is %d", plan.NextMs, now)
		}
	})
}

// Tickets that could fill a table get one, or else the plan says when they will. The test tries all groups of the remaining tickets.
func TestNoPartyWaitsInVain(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := settingsGen.Draw(t, "settings")
		s.BotsAfterMs = 0
		tickets := partiesGen(9).Draw(t, "tickets")
		now := rapid.Uint64Range(0, 20_000).Draw(t, "now")
		plan := Run(tickets, now, s)
		left := without(tickets, plan)
		if seats(left, now, s) {
			t.Fatalf("a table is possible among %+v after %+v", left, plan)
		}
		if plan.NextMs == 0 {
			if seats(left, now+maxWidenMs, s) {
				t.Fatalf("a table will be possible among %+v", left)
			}
			return
		}
		if seats(left, plan.NextMs-1, s) || !seats(left, plan.NextMs, s) {
			t.Fatalf("next at %d is wrong for %+v", plan.NextMs, left)
		}
	})
}

// seats reports whether some group fills a table within the window of its oldest ticket.
func seats(left []Ticket, now uint64, s Settings) bool {
	for set := 1; set < 1<<len(left); set++ {
		people, first := 0, -1
		var lo, hi int64
		for i, t := range left {
			if set>>i&1 == 0 {
				continue
			}
			if first < 0 {
				first, lo, hi = i, t.Rating, t.Rating
			}
			people += t.people()
			lo, hi = min(lo, t.Rating), max(hi, t.Rating)
		}
		if people == s.Seats && uint64(hi-lo) <= s.window(left[first], now) {
			return true
		}
	}
	return false
}

func TestParties(t *testing.T) {
	s := Settings{Seats: 4, Window: 100, BotsAfterMs: 10_000}
	for name, c := range map[string]struct {
		tickets string // people@rating
		now     uint64
		want    string
	}{
		"two pairs":           {"2@0 1@0 2@50", 0, "[{[1 3] 0}]"},
		"a pair and two":      {"1@0 2@0 1@0", 0, "[{[1 2 3] 0}]"},
		"three and one":       {"3@0 3@0 1@90 1@100", 0, "[{[1 3] 0} {[2 4] 0}]"},
		"a whole table":       {"4@0 2@0", 0, "[{[1] 0}]"},
		"too many":            {"5@0 1@0", 20_000, "[{[2] 3}]"},
		"nobody fits":         {"3@0 2@0 3@0", 0, "[]"},
		"bots":                {"3@0 2@0", 10_000, "[{[1] 1} {[2] 2}]"},
		"the nearest company": {"2@100 2@0 1@90 1@110 2@190", 0, "[{[1 3 4] 0}]"},
	} {
		var tickets []Ticket
		for i, text := range strings.Fields(c.tickets) {
			tk := Ticket{ID: uint64(i + 1)}
			if _, err := fmt.Sscanf(text, "%d@%d", &tk.People, &tk.Rating); err != nil {
				t.Fatal(err)
			}
			tickets = append(tickets, tk)
		}
		if got := fmt.Sprint(Run(tickets, c.now, s).Tables); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

// Each ticket gets the table with the narrowest rating spread. A party does not affect a ticket that has a narrower table without it.
func TestNarrowest(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		tickets := partiesGen(9).Draw(t, "tickets")
		const people = 4
		p := newPool(tickets, Settings{})
		for i, tk := range p.tickets {
			if tk.people() > people {
				continue
			}
			want, possible := uint64(0), false
			for set := range 1 << len(p.tickets) {
				if set>>i&1 == 0 {
					continue
				}
				sum, lo, hi := 0, tk.Rating, tk.Rating
				for j, other := range p.tickets {
					if set>>j&1 == 1 {
						sum, lo, hi = sum+other.people(), min(lo, other.Rating), max(hi, other.Rating)
					}
				}
				if spread := uint64(hi - lo); sum == people && (!possible || spread < want) {
					want, possible = spread, true
				}
			}
			if g, ok := p.choose(i, people); ok != possible || ok && g.spread != want {
				t.Fatalf("ticket %d of %+v gets %+v, %v; the narrowest table has %d, %v", i, p.tickets, g, ok, want, possible)
			}
		}
	})
}

func BenchmarkParties(b *testing.B) {
	settings := Settings{Seats: 4, Window: 200, WidenPerSecond: 50, MaxWindow: 2000}
	for _, c := range []struct {
		name    string
		tickets int
		party   func(i int) bool
	}{
		{"some of 200", 200, func(i int) bool { return i%7 > 4 }},
		{"some of 10000", 10_000, func(i int) bool { return i%7 > 4 }},
		{"one of 20000", 20_000, func(i int) bool { return i == 10_000 }},
		{"none of 20000", 20_000, func(i int) bool { return false }},
	} {
		var tickets []Ticket
		for i := range c.tickets {
			tk := Ticket{ID: uint64(i + 1), Rating: int64(i*7919) % 4000, JoinedMs: uint64(i), People: 1}
			if c.party(i) {
				tk.People = 2
			}
			tickets = append(tickets, tk)
		}
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				Run(tickets, uint64(c.tickets), settings)
			}
		})
	}
}

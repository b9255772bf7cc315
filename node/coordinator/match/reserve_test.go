package match

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// sides has two teams, and 2 to 8 seats.
var sides = Settings{Seats: 8, MinSeats: 2, StartAfterMs: 5000, ReserveMs: 30_000, Teams: [16]uint8{1, 2, 1, 2, 1, 2, 1, 2}}

func TestOldPartyKeepsItsCompanyForALimitedTime(t *testing.T) {
	waiting := []Ticket{{ID: 1, People: 4}, {ID: 2, JoinedMs: 3000}, {ID: 3, JoinedMs: 6000}}
	if plan := Run(waiting, 8000, sides); len(plan.Tables) != 0 || plan.NextMs != 33_000 {
		t.Errorf("while both are reserved: %+v", plan)
	}
	if plan := Run(waiting, 35_999, sides); len(plan.Tables) != 0 || plan.NextMs != 36_000 {
		t.Errorf("while one is reserved: %+v", plan)
	}
	if plan := Run(waiting, 36_000, sides); !reflect.DeepEqual(plan.Tables, []Table{{Tickets: []uint64{2, 3}}}) {
		t.Errorf("once both are released: %+v", plan)
	}
	if plan := Run(append(waiting, Ticket{ID: 4, JoinedMs: 9000}), 9000, sides); !reflect.DeepEqual(plan.Tables, []Table{{Tickets: []uint64{1, 2, 3, 4}}}) {
		t.Errorf("with a third player: %+v", plan)
	}
	want := []Company{{Ticket: 1, People: 4, MinSeats: 7, StartsMs: 5000}, {2, 2, 2, 36_000}, {3, 2, 2, 36_000}}
	if got := Companies(waiting, 8000, sides); !slices.Equal(got, want) {
		t.Errorf("they are told %+v, want %+v", got, want)
	}
}

func TestOnlyPossibleCompanyIsReserved(t *testing.T) {
	fixed := Settings{Seats: 4, Window: 100, ReserveMs: 30_000}
	withBots, oneAgainstThree := fixed, fixed
	withBots.BotsAfterMs = 20_000
	oneAgainstThree.Teams = [16]uint8{1, 2, 2, 2}
	patient := sides
	patient.BotsAfterMs = 20_000
	pair := func(id, joinedMs uint64, rating int64) Ticket {
		return Ticket{ID: id, People: 2, JoinedMs: joinedMs, Rating: rating}
	}
	for name, c := range map[string]struct {
		settings Settings
		waiting  []Ticket
		nowMs    uint64
		want     map[uint64]uint64
	}{
		"the youngest that a table holds": {fixed, []Ticket{{ID: 1}, pair(2, 10_000, 0), pair(3, 20_000, 0)}, 30_000, map[uint64]uint64{3: 50_000}},
		"not old yet":                     {fixed, []Ticket{{ID: 1}, pair(2, 10_000, 0)}, 29_999, nil},
		"the nearest on each side": {
			fixed, []Ticket{{ID: 1}, pair(2, 1000, -100), pair(3, 2000, 50), pair(4, 3000, 60)}, 30_000, map[uint64]uint64{2: 31_000, 3: 32_000},
		},
		"outside the window":   {fixed, []Ticket{{ID: 1}, pair(2, 1000, -101), pair(3, 1000, 101)}, 30_000, nil},
		"no team for both":     {oneAgainstThree, []Ticket{pair(1, 0, 0), pair(2, 1000, 0)}, 30_000, nil},
		"too large for tables": {fixed, []Ticket{{ID: 1, People: 5}, {ID: 2, JoinedMs: 1000}}, 30_000, nil},
		"bots are due":         {withBots, []Ticket{{ID: 1}, pair(2, 29_000, 0)}, 30_000, nil},
		"until its own bots":   {patient, []Ticket{{ID: 1, People: 4}, {ID: 2, JoinedMs: 1000}}, 5000, map[uint64]uint64{2: 21_000}},
	} {
		if got := Reserved(c.waiting, c.nowMs, c.settings); !maps.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

// The same tickets arrive every ten seconds. The oldest ticket is seated if they could share a table with it, and no table
// is kept from starting once all its tickets have waited for ReserveMs.
func TestNoSeatableTicketStarves(t *testing.T) {
	ticket := rapid.Custom(func(t *rapid.T) Ticket {
		return Ticket{People: rapid.IntRange(1, 4).Draw(t, "people"), Rating: 10 * rapid.Int64Range(-2, 2).Draw(t, "rating")}
	})
	rapid.Check(t, func(t *rapid.T) {
		period := rapid.SliceOfN(ticket, 3, 7).Draw(t, "arrivals")
		teams := sides
		teams.Window, teams.StartAfterMs = 20, rapid.Uint32Range(1, 5000).Draw(t, "start after")
		threeAgainstThree := Settings{Seats: 6, Window: 20, ReserveMs: 30_000, Teams: sides.Teams}
		for _, s := range []Settings{teams, threeAgainstThree, {Seats: 4, Window: 20, ReserveMs: 30_000}} {
			for people := 1; people <= 4; people++ {
				oldest := Ticket{ID: 1, People: people}
				if slices.Contains(waitAMinute(t, oldest, period, s), oldest) && couldSit(oldest, period, s) {
					t.Fatalf("%+v still waits with %+v", oldest, s)
				}
			}
		}
	})
}

// waitAMinute returns the tickets that wait after six periods.
func waitAMinute(t *rapid.T, oldest Ticket, period []Ticket, s Settings) []Ticket {
	plain := s
	plain.ReserveMs = 0
	waiting := []Ticket{oldest}
	for n := range 6 * len(period) {
		next := period[n%len(period)]
		next.ID, next.JoinedMs = uint64(n+2), uint64((n+1)*10_000/len(period))
		waiting = append(waiting, next)
		waiting = without(waiting, Run(waiting, next.JoinedMs, s))
		released := slices.DeleteFunc(slices.Clone(waiting), func(tk Ticket) bool { return next.JoinedMs < s.releasedAt(tk) })
		if plan := Run(released, next.JoinedMs, plain); len(plan.Tables) > 0 {
			t.Fatalf("at %d, %v still wait with %+v", next.JoinedMs, plan.Tables, s)
		}
	}
	return waiting
}

// couldSit reports whether some of the others make a table with a ticket. It tries all groups of them.
func couldSit(t Ticket, others []Ticket, s Settings) bool {
	for chosen := range 1 << len(others) {
		picks, people, lowest, highest := []pick{{size: t.People}}, t.People, t.Rating, t.Rating
		for i, other := range others {
			if chosen>>i&1 == 1 {
				picks, people = append(picks, pick{size: other.People}), people+other.People
				lowest, highest = min(lowest, other.Rating), max(highest, other.Rating)
			}
		}
		if people <= s.Seats && s.bots(people) == 0 && highest-lowest <= int64(s.Window) && s.fits(picks, people) {
			return true
		}
	}
	return false
}

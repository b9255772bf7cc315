package match

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// A ticket's company is the largest group within its rating window. The test finds that group by brute force.
func TestCompanies(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := settingsGen.Draw(t, "settings")
		tickets := ticketsGen(10).Draw(t, "tickets")
		if rapid.Bool().Draw(t, "few ratings") {
			for i := range tickets {
				tickets[i].Rating %= 40
			}
		}
		now := rapid.Uint64Range(0, 40_000).Draw(t, "now")
		got := Companies(rapid.Permutation(tickets).Draw(t, "order"), now, s)
		if len(got) != len(tickets) {
			t.Fatalf("%d companies of %d tickets", len(got), len(tickets))
		}
		for i, c := range got {
			tk := tickets[c.Ticket-1]
			if i > 0 && tickets[got[i-1].Ticket-1].JoinedMs > tk.JoinedMs {
				t.Fatalf("ticket %d comes after a younger one", tk.ID)
			}
			if want := most(tickets, tk, s.Seats, s.window(tk, now)); c.People != want {
				t.Fatalf("ticket %d: %d people, want %d", tk.ID, c.People, want)
			}
		}
	})
}

// most returns the size, capped at seats, of the largest group that includes the ticket with and whose ratings span at most window.
func most(tickets []Ticket, with Ticket, seats int, window uint64) int {
	best := 1
	for _, lowest := range tickets {
		if lowest.Rating > with.Rating {
			continue
		}
		n := 0
		for _, other := range tickets {
			if other.Rating >= lowest.Rating && uint64(max(other.Rating, with.Rating)-lowest.Rating) <= window {
				n++
			}
		}
		if uint64(with.Rating-lowest.Rating) <= window {
			best = max(best, n)
		}
	}
	return min(best, seats)
}

func TestCompanyOfWhoPlaysAlone(t *testing.T) {
	got := Companies(at(0, 0, 0), 0, Settings{Seats: 4, Window: 100, Alone: true})
	if want := []Company{{Ticket: 1, People: 1}, {Ticket: 2, People: 1}, {Ticket: 3, People: 1}}; !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}

func TestNoCompanies(t *testing.T) {
	if got := Companies(at(1, 2), 0, Settings{}); got != nil {
		t.Error(got)
	}
	if got := Companies(nil, 0, Settings{Seats: 4}); got != nil {
		t.Error(got)
	}
}

func BenchmarkCompanies(b *testing.B) {
	for _, spread := range []int64{1, 4000} {
		var tickets []Ticket
		for i := range 20_000 {
			tickets = append(tickets, Ticket{ID: uint64(i + 1), Rating: int64(i*7919) % spread, JoinedMs: uint64(i)})
		}
		slices.Reverse(tickets)
		b.Run(map[int64]string{1: "equal", 4000: "spread"}[spread], func(b *testing.B) {
			for b.Loop() {
				Companies(tickets, 30_000, Settings{Seats: 4, Window: 200, WidenPerSecond: 50, MaxWindow: 2000})
			}
		})
	}
}

// A ticket that has waited longer has a wider rating window, even than one with the same rating.
func TestCompanyOfTheWindow(t *testing.T) {
	tickets := []Ticket{{ID: 1}, {ID: 2, JoinedMs: 5000}, {ID: 3, Rating: 100, JoinedMs: 5000}}
	got := Companies(tickets, 5000, Settings{Seats: 4, Window: 50, WidenPerSecond: 10, MaxWindow: 1000})
	if want := []Company{{Ticket: 1, People: 3}, {Ticket: 2, People: 2}, {Ticket: 3, People: 1}}; !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}

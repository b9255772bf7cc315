package match

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
)

func TestDivide(t *testing.T) {
	for name, c := range map[string]struct {
		parties []Party
		seats   []int
		want    [][]int // nil = they do not fit
	}{
		"best with worst":      {[]Party{{1400}, {1300}, {1100}, {1000}}, []int{2, 2}, [][]int{{0}, {1}, {1}, {0}}},
		"better than greedy":   {[]Party{{80}, {70}, {60}, {50}, {40}, {0}}, []int{3, 3}, [][]int{{0}, {0}, {1}, {1}, {1}, {0}}},
		"party before balance": {[]Party{{1000}, {1400, 1400}, {1000}}, []int{2, 2}, [][]int{{1}, {0, 0}, {1}}},
		"unequal teams":        {[]Party{{1000}, {1000, 1000, 1000}}, []int{1, 3}, [][]int{{0}, {1, 1, 1}}},
		"larger than a team":   {[]Party{{1000, 1000, 1000}, {1000}}, []int{2, 2}, [][]int{{0, 0, 1}, {1}}},
		"three pairs in 3v3":   {[]Party{{1, 1}, {1, 1}, {1, 1}}, []int{3, 3}, nil},
	} {
		if got, ok := Divide(c.parties, c.seats); ok != (c.want != nil) || !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %v, %t; want %v", name, got, ok, c.want)
		}
	}
}

func TestDivideFillsTheLargestTables(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, size := range []int{2, 4, 8} {
		var parties []Party
		for range 16 {
			parties = append(parties, Party{random.Int64N(2000)})
		}
		teams, _ := Divide(parties, slices.Repeat([]int{size}, 16/size))
		members := make([]int, 16/size)
		for _, team := range slices.Concat(teams...) {
			members[team]++
		}
		if slices.Min(members) != size || slices.Max(members) != size {
			t.Errorf("teams of %d have %v members", size, members)
		}
	}
}

func TestPartiesWaitUntilTheyFitTheTeams(t *testing.T) {
	s := Settings{Seats: 6, Teams: [16]uint8{1, 2, 1, 2, 1, 2}}
	waiting := []Ticket{{ID: 1, People: 2}, {ID: 2, People: 2}, {ID: 3, People: 2}}
	if plan := Run(waiting, 0, s); len(plan.Tables) != 0 {
		t.Errorf("three pairs play 3v3: %v", plan.Tables)
	}
	want := []Table{{Tickets: []uint64{1, 2, 4, 5}}}
	if plan := Run(append(waiting, Ticket{ID: 4}, Ticket{ID: 5}), 0, s); !reflect.DeepEqual(plan.Tables, want) {
		t.Errorf("with two single players: %v, want %v", plan.Tables, want)
	}
	s.BotsAfterMs = 1
	want = []Table{{Tickets: []uint64{1, 2}, Bots: 2}, {Tickets: []uint64{3}, Bots: 4}}
	if plan := Run(waiting, 1, s); !reflect.DeepEqual(plan.Tables, want) {
		t.Errorf("with bots: %v, want %v", plan.Tables, want)
	}
}

func TestPartyWaitsForATableWithATeamOfItsSize(t *testing.T) {
	s := Settings{Seats: 6, MinSeats: 2, StartAfterMs: 1, Teams: [16]uint8{1, 2, 1, 2, 1, 2}}
	withBots, alone := s, s
	withBots.BotsAfterMs, alone.Alone = 1, true
	trio := Ticket{ID: 1, People: 3}
	for name, c := range map[string]struct {
		settings Settings
		waiting  []Ticket
		want     []Table
	}{
		"not among itself":   {s, []Ticket{trio}, nil},
		"not two a side":     {s, []Ticket{trio, {ID: 2}}, nil},
		"three against two":  {s, []Ticket{trio, {ID: 2}, {ID: 3}}, []Table{{Tickets: []uint64{1, 2, 3}}}},
		"with bots":          {withBots, []Ticket{trio}, []Table{{Tickets: []uint64{1}, Bots: 2}}},
		"alone":              {alone, []Ticket{trio}, []Table{{Tickets: []uint64{1}, Bots: 2}}},
		"larger than a team": {s, []Ticket{{ID: 1, People: 4}}, []Table{{Tickets: []uint64{1}}}},
	} {
		if plan := Run(c.waiting, 1, c.settings); !reflect.DeepEqual(plan.Tables, c.want) || plan.NextMs != 0 {
			t.Errorf("%s: %+v, want %v", name, plan, c.want)
		}
	}
}

package match

import (
	"reflect"
	"testing"
	"time"

	"go.uber.org/goleak"

	"teahouse/pkg/link/linkpb"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// A higher arrival rate gives shorter waits and closer ratings.
func TestSpread(t *testing.T) {
	cfg := SpreadConfig{Arrivals: []float64{0.2, 5}, Lasts: 10 * time.Minute, Parties: 0.2, Seed: 3}
	rows := Spread(cfg)
	few, many := rows[0], rows[1]
	if few.WaitMedian <= many.WaitMedian || few.SpreadMedian <= many.SpreadMedian || few.Bots <= many.Bots || many.Tables < 300 {
		t.Errorf("few: %+v, many: %+v", few, many)
	}
	if few.Wait95 > 10_100 || many.Spread95 > 2000 {
		t.Errorf("beyond what the queue allows: %+v, %+v", few, many)
	}
	if again := Spread(cfg); !reflect.DeepEqual(again, rows) {
		t.Errorf("the same seed gives %+v and %+v", rows, again)
	}
}

// Every player gets exactly one table, although the leader is stopped halfway.
func TestRush(t *testing.T) {
	sum, err := Rush(t.Context(), RushConfig{Tickets: 2000, Kill: true, Open: 500})
	if err != nil || !sum.Held() || sum.Tables != 500 {
		t.Errorf("%+v, %v", sum, err)
	}
}

// The checks find a player at two tables, and a seat for an unknown player.
func TestOffences(t *testing.T) {
	a, b := &person{id: 1}, &person{id: 2}
	r := &rush{cfg: RushConfig{Tickets: 8}, byID: map[uint64]*person{1: a, 2: b}, made: map[uint64]bool{}, done: make(chan struct{})}
	table := func(id uint64, players ...uint64) *linkpb.CreateTable {
		m := &linkpb.CreateTable{Table: id}
		for _, p := range players {
			m.Seats = append(m.Seats, &linkpb.Seat{Player: p})
		}
		return m
	}
	r.create(table(7, 1, 2))
	r.create(table(7, 1, 2)) // sent again
	if !r.sum.Held() {
		t.Fatal(r.sum.Wrong)
	}
	r.create(table(8, 1))
	r.create(table(9, 3))
	if len(r.sum.Wrong) != 2 {
		t.Errorf("found %q", r.sum.Wrong)
	}
}

func TestSpreadCountsOpenWaits(t *testing.T) {
	row := Spread(SpreadConfig{Arrivals: []float64{0.001}, Lasts: 5 * time.Second})[0]
	if row.Tables != 0 || row.Waiting != 1 || row.WaitMedian != 5000 {
		t.Errorf("one player waits alone: %+v", row)
	}
}

package creation

import (
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
)

func TestKindOf(t *testing.T) {
	arrival, match := &linkpb.Arrival{Table: 1}, &linkpb.Timers{Correspondence: true}
	for _, c := range []struct {
		item                           *linkpb.CreateTable
		want                           Kind
		arrival, tombstone, namesTable bool
	}{
		{nil, Table, false, false, true},
		{&linkpb.CreateTable{Timers: match}, Table, false, false, true},
		{&linkpb.CreateTable{Timers: match, Restores: 7}, Restore, false, false, true},
		{&linkpb.CreateTable{Timers: match, Withdrawn: true}, Tombstone, false, true, true},
		{&linkpb.CreateTable{Reserves: &linkpb.Reservation{}}, Reservation, false, false, false},
		{&linkpb.CreateTable{Arrival: arrival}, Arrival, true, false, false},
		{&linkpb.CreateTable{Arrival: arrival, Withdrawn: true}, ArrivalTombstone, true, true, false},
	} {
		k := KindOf(c.item)
		if k != c.want || k.IsArrival() != c.arrival || k.IsTombstone() != c.tombstone || k.NamesTable() != c.namesTable {
			t.Errorf("%v is of kind %d: arrival %v, tombstone %v, names a table %v", c.item, k, k.IsArrival(), k.IsTombstone(), k.NamesTable())
		}
	}
}

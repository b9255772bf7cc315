package operator

import (
	"strings"
	"testing"

	"teahouse/pkg/wire/wirepb"
)

func TestWhatIsSaidOfAPlayer(t *testing.T) {
	at := func(edit func(*Table)) Whereabouts {
		table := &Table{ID: 3<<40 | 7, Shard: 3, Leader: "node-2", Confirmed: true, Phase: "playing", Attached: "gateway-1"}
		edit(table)
		return Whereabouts{Table: table}
	}
	waits := &Ticket{Queue: "standard", Mode: "xuezhan", Stake: 5, Hands: 8, WaitedMS: 12_345, People: 2, Seats: 4, BotsInMS: 17_655}
	for _, c := range []struct {
		w    Whereabouts
		lost *wirepb.Unqueued
		says string
	}{
		{says: "neither a ticket nor a table"},
		{lost: &wirepb.Unqueued{Code: wirepb.Code_WAS_AWAY}, says: "ended with WAS_AWAY"},
		{w: Whereabouts{Ticket: waits}, says: "standard/xuezhan (stake 5, 8 hands) for 12s; of 4 seats, 2 could be filled now, and bots fill the rest in 18s"},
		{w: Whereabouts{Ticket: &Ticket{Queue: "standard", Unsettled: true}}, says: "has left early"},
		{w: Whereabouts{Ticket: &Ticket{Queue: "standard", Full: true, Place: 3}}, says: "for 0s; the cluster has no capacity for another table, and the ticket is number 3 in line"},
		{w: Whereabouts{Ticket: &Ticket{WaitedMS: 2000, Full: true, Place: 1}}, says: "waits in a room for 2s; the cluster has no capacity"},
		{w: Whereabouts{Ticket: &Ticket{Queue: "standard", Away: true}}, says: "is offline"},
		{w: at(func(t *Table) { t.Leader, t.Phase = "", "" }), says: "waits for shard 3"},
		{w: at(func(t *Table) { t.Confirmed, t.Phase = false, "" }), says: "has not started yet"},
		{w: at(func(t *Table) { t.Phase, t.Attached = "", "" }), says: "no longer has"},
		{w: at(func(*Table) {}), says: "(playing) of shard 3 on node-2, by gateway-1"},
		{w: at(func(t *Table) { t.Attached = "" }), says: "on node-2, and is disconnected"},
		{w: at(func(t *Table) { t.Unsettled = 9 }), says: "9 hands wait for the database"},
	} {
		if got := c.w.say(c.lost); !strings.Contains(got, c.says) {
			t.Errorf("%q, want %q", got, c.says)
		}
	}
}

package state

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
)

// TestWhereabouts follows a player from login to the end of the table.
func TestWhereabouts(t *testing.T) {
	w := newWorld(t, nil)
	if w.Whereabouts(99) != nil {
		t.Error("somebody is known who never was here")
	}
	all := w.queued(4, "bench")
	p := all[0].Player
	is := func(what string, want *linkpb.WhyReply) {
		t.Helper()
		got := w.Whereabouts(p)
		want.Name, want.Gateway = "guest-1", "gw-1"
		if !proto.Equal(got, want) {
			t.Errorf("%s: %v, want %v", what, got, want)
		}
	}
	waits := &linkpb.WhyReply{Ticket: all[0].Ticket, Queue: "bench", Mode: w.live.Get(all[0].Ticket).Key.Mode, Stake: 1, Hands: w.live.Get(all[0].Ticket).Key.Hands}
	is("waiting", waits)
	w.one(matchWith(1))
	table := w.unconfirmed()[0].ID()
	waits.Table = uint64(table)
	is("matched", waits)
	w.one(created(table, false))
	is("confirmed", &linkpb.WhyReply{Table: uint64(table), Confirmed: true})
	w.end()
	is("over", &linkpb.WhyReply{})
}

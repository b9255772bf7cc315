package state

import (
	"bytes"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

// do applies one command, and returns its reply.
func (r *replica) do(c *tablepb.Command) (reply *table.Reply) {
	r.Apply(1, c, nil, false, func(_ *table.Table, out table.Output) { reply = out.Reply })
	return reply
}

// refuses applies a creation, and reports whether the shard has refused it.
func (r *replica) refuses(t *testing.T, spec *linkpb.CreateTable) bool {
	reply := new(linkpb.CreateTableReply)
	c := &tablepb.Command{Table: spec.Table, Body: &tablepb.Command_Create{Create: &tablepb.Create{Spec: spec}}}
	if err := proto.Unmarshal(r.do(c).Payload, reply); err != nil {
		t.Fatal(err)
	}
	return reply.Refused
}

// mixedReplica has a match at table 1 and a live table 2.
func mixedReplica() *replica {
	r, match := newReplica(), createCommand(1, "")
	r.do(&tablepb.Command{Body: &tablepb.Command_TookOver{TookOver: &tablepb.TookOver{UnsettledBound: 9}}})
	create := match.GetCreate()
	create.Spec.Timers, create.Timing.Clock = &linkpb.Timers{Correspondence: true}, new(tablepb.Clock)
	policy.Resolve(create.Timing, policy.Game{Seats: 4}, create.Spec, versions.Levels().Max)
	r.do(match)
	r.do(createCommand(2, ""))
	return r
}

func transferring(t *tablepb.Transfer) *tablepb.Command {
	return &tablepb.Command{Body: &tablepb.Command_Transfer{Transfer: t}}
}

func tables(seqs ...uint64) *tablepb.Transfer_Tables {
	list := new(tablepb.Transfer_Tables)
	for _, seq := range seqs {
		list.Tables = append(list.Tables, uint64(tableID(seq)))
	}
	return list
}

func freezing(number uint64, seqs ...uint64) *tablepb.Command {
	return transferring(&tablepb.Transfer{Number: number, Step: &tablepb.Transfer_Freeze{Freeze: tables(seqs...)}})
}

func finishing(number uint64, seqs ...uint64) *tablepb.Command {
	return transferring(&tablepb.Transfer{Number: number, Step: &tablepb.Transfer_Finish{Finish: tables(seqs...)}})
}

func TestSourceDropsAMatchOnlyForItsOwnTransfer(t *testing.T) {
	r := mixedReplica()
	if r.Export(tableID(1)) != nil {
		t.Error("a match is exported before it is frozen")
	}
	r.do(freezing(2, 1, 2))
	if got := r.Transfers().GetOpen().GetFrozen(); !slices.Equal(got, tables(1).Tables) {
		t.Fatalf("tables %v are frozen, want only the match", got)
	}
	if reply := r.do(freezing(3)); reply.Code != wirepb.Code_NOT_FOUND {
		t.Errorf("a second transfer gets %+v", reply)
	}
	if !r.refuses(t, &linkpb.CreateTable{Table: uint64(tableID(3)), Reserves: &linkpb.Reservation{Transfer: 3, Count: 1}}) {
		t.Error("a reservation is accepted during another transfer")
	}
	if r.do(finishing(1, 1)); !r.Transfers().Frozen(tableID(1)) {
		t.Fatal("an earlier transfer's decision has ended this one")
	}

	want, snapshot := r.bytes(), r.Snapshot(func(f func()) { f() })
	r.do(finishing(2, 1))
	var got bytes.Buffer
	if _, err := snapshot.WriteTo(&got); err != nil || !bytes.Equal(got.Bytes(), want) {
		t.Errorf("a snapshot from before the decision has changed: %v", err)
	}
	if c := r.Counts(); r.Has(tableID(1)) || c.Matches != 0 || c.Tables != 1 || r.MatchBytes() != 0 {
		t.Errorf("after the match has left, the shard has %+v and %d bytes of matches", c, r.MatchBytes())
	}
}

func TestTargetTakesOnlyTheMatchesThatItHasReserved(t *testing.T) {
	source := mixedReplica()
	source.do(freezing(1, 1))
	match, live := source.Export(tableID(1)), source.Table(tableID(2)).Message()
	for name, c := range map[string]struct {
		cargo   []*tablepb.Table
		arrives bool
	}{"a match": {[]*tablepb.Table{match}, true}, "one too many": {[]*tablepb.Table{match, match}, false}, "a live table": {[]*tablepb.Table{live}, false}} {
		r := newReplica()
		r.refuses(t, &linkpb.CreateTable{Table: uint64(tableID(1)), Reserves: &linkpb.Reservation{Transfer: 2, Count: 1}})
		data, err := proto.Marshal(&tablepb.Cargo{Tables: c.cargo})
		if err != nil {
			t.Fatal(err)
		}
		r.do(transferring(&tablepb.Transfer{Number: 2, Step: &tablepb.Transfer_Load{Load: &linkpb.Cargo{Data: data, Last: true}}}))
		if r.Has(tableID(1)) != c.arrives || r.Misses(finishing(2, 1).GetTransfer()) == c.arrives || r.Misses(finishing(1, 1).GetTransfer()) {
			t.Errorf("%s: the target has the tables %v", name, r.IDs())
		}
	}
}

// The coordinator has freed the players of a withdrawn arrival, so a late copy of the arrival must not report success.
func TestWithdrawnArrivalStaysRefused(t *testing.T) {
	for _, target := range []uint64{2, 77} {
		r := mixedReplica()
		arrival := &linkpb.Arrival{Table: uint64(tableID(target)), Seats: []*linkpb.Seat{{Player: 20}}}
		for _, withdrawn := range []bool{true, false} {
			if !r.refuses(t, &linkpb.CreateTable{Table: uint64(tableID(3)), Arrival: arrival, Withdrawn: withdrawn}) {
				t.Errorf("table %d, withdrawn %t: the arrival is accepted", target, withdrawn)
			}
		}
		if r.Table(tableID(2)).Over() || slices.Contains(r.Table(tableID(2)).Summary().Resigned, true) {
			t.Error("the withdrawal has resigned a player at a table that is not open")
		}
	}
}

func TestOnlyAMatchFollowsOrders(t *testing.T) {
	r := mixedReplica()
	r.do(&tablepb.Command{Body: &tablepb.Command_Clocks{Clocks: &tablepb.Clocks{Orders: &linkpb.MatchClocks{Revision: 1}}}})
	if !r.Lags(tableID(1)) || r.Lags(tableID(2)) {
		t.Errorf("tables %v lag", r.Lagging())
	}
}

func TestCreationOfAnotherTableUsesNoNumber(t *testing.T) {
	r, confused := mixedReplica(), createCommand(3, "")
	confused.GetCreate().Spec.Table++
	if reply := r.do(confused); reply.Code != wirepb.Code_BAD_REQUEST || r.Created() != 2 {
		t.Errorf("%+v, and the last number is %d", reply, r.Created())
	}
}

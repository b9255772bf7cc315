package state

import (
	"testing"

	"pgregory.net/rapid"

	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
)

// No player can move in a frozen match, so a transfer that leaves the match where it was postpones its deadline by as long as it took.
func TestAFrozenMatchLosesNoTime(t *testing.T) {
	const turnMs = 3_600_000
	rapid.Check(t, func(t *rapid.T) {
		r, id := newReplica(), tableID(1)
		create := createCommand(1, "")
		spec := create.GetCreate().Spec
		spec.Timers = &linkpb.Timers{Correspondence: true, TurnMs: turnMs}
		spec.Seats = []*linkpb.Seat{{Player: 1}, {Player: 2}, {Player: 3}, {Player: 4}}
		timing := create.GetCreate().Timing
		timing.Clock = new(tablepb.Clock)
		policy.Resolve(timing, policy.Game{Seats: 4}, spec, versions.Levels().Max)
		r.apply(t, 0, create)
		before, ok := r.Table(id).NextDeadline()
		if !ok {
			t.Fatal("the new match has no deadline")
		}

		freeze := &tablepb.Transfer{Number: 1, Step: &tablepb.Transfer_Freeze{Freeze: &tablepb.Transfer_Tables{Tables: []uint64{uint64(id)}}}}
		r.apply(t, 0, &tablepb.Command{Body: &tablepb.Command_Transfer{Transfer: freeze}})
		frozenMs := rapid.Uint64Range(1, 60_000).Draw(t, "frozen") // up to the most log time that one entry can add
		r.apply(t, frozenMs)
		r = r.restored()
		cancel := &tablepb.Transfer{Number: 1, Step: &tablepb.Transfer_Finish{Finish: &tablepb.Transfer_Tables{}}}
		r.apply(t, 0, &tablepb.Command{Body: &tablepb.Command_Transfer{Transfer: cancel}})

		if after, _ := r.NextDeadline(); after != before+frozenMs {
			t.Fatalf("the deadline was at %d ms, and is at %d ms after %d ms in a transfer", before, after, frozenMs)
		}
	})
}

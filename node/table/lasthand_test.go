package table_test

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

// snapshotFor returns the view that a player gets by attaching with an invalid last event number.
func (r fixtureRound) snapshotFor(player uint64) *wirepb.TableView {
	r.Helper()
	out := r.restored().Apply(table.Entry{NowMS: r.now, Command: attachCommand(player, 1, 1000)})
	view := new(wirepb.TableView)
	if err := proto.Unmarshal(out.Pushes[0].Payload, view); err != nil {
		r.Fatal(err)
	}
	return view
}

func TestSnapshotHasTheEndOfTheHand(t *testing.T) {
	scores := []int64{3, -1, -2}
	level := versions.FairResults.Level()
	r := fixture{scores: scores}.open(t, level, &linkpb.CreateTable{Hands: 3, Stake: 1})
	if got := r.snapshotFor(1).Finished; got != nil {
		t.Errorf("during the hand: %v", got)
	}
	r.act(0, "end")
	if got := r.snapshotFor(2).Finished; got.GetSettled() || !slices.Equal(got.GetEnded().GetScores(), scores) {
		t.Errorf("after the hand: %v", got)
	}
	r.apply(settledCommand(1))
	if got := r.snapshotFor(2).Finished; !got.GetSettled() || got.GetEnded().GetHand() != 1 {
		t.Errorf("after the settlement: %v", got)
	}

	older := fixture{scores: scores}.open(t, level-1, &linkpb.CreateTable{Hands: 3, Stake: 1})
	older.act(0, "end")
	if got := older.snapshotFor(1).Finished; got != nil {
		t.Errorf("below the level: %v", got)
	}
}

func TestReleasedSeatSeesTheTotals(t *testing.T) {
	scores := []int64{3, -1, -2}
	r := fixture{scores: scores}.open(t, versions.FairResults.Level(), &linkpb.CreateTable{Hands: 3, Stake: 1})
	r.act(0, "end")
	r.act(2, "resign")
	r.apply(&tablepb.Command{Body: &tablepb.Command_Freed{Freed: &tablepb.Freed{Player: 3}}})
	if view := r.snapshotFor(3); !view.Released || view.Hand != 1 || !slices.Equal(view.Totals, scores) {
		t.Errorf("the snapshot is %v", view)
	}
}

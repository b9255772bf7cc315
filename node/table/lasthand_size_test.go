package table

import (
	"slices"
	"testing"

	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

func TestLargeSnapshotOmitsTheSummary(t *testing.T) {
	const summary = 8 << 10
	table, s := &Table{}, &seat{}
	table.hand, table.phase, table.policy = 1, tablepb.Phase_ENDED, &policy.Behaviour{FairResults: true}
	ended := &wirepb.HandEnded{Hand: 1, Scores: []int64{1, -1}, Game: make([]byte, summary)}
	s.stream.handEnd = s.stream.append(encode(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: ended}}), 0)
	for _, c := range []struct{ finalView, want int }{{budget.RawPrompt, 0}, {budget.RawPrompt - 2*summary, summary}} {
		v := &wirepb.TableView{Game: make([]byte, budget.View), FinalView: make([]byte, c.finalView)}
		table.showFinished(s, v)
		if got := v.Finished.GetEnded(); len(got.GetGame()) != c.want || !slices.Equal(got.GetScores(), ended.Scores) {
			t.Errorf("with a final view of %d bytes, the summary has %d and the scores are %v", c.finalView, len(got.GetGame()), got.GetScores())
		}
	}
}

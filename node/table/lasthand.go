package table

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// showFinished adds the end of the current hand to a member's otherwise complete view. The result comes from the member's stream,
// so the table stores nothing for it.
func (t *Table) showFinished(s *seat, v *wirepb.TableView) {
	if !t.policy.FairResults || t.hand == 0 {
		return
	}
	ended := s.stream.handEnded(t.hand)
	settled := !slices.Contains(t.PendingHands(), t.hand)
	mayBeUnfinished := t.voided && ended == nil && settled
	if t.phase == tablepb.Phase_PLAYING || mayBeUnfinished {
		return
	}
	v.Finished = &wirepb.FinishedHand{Ended: ended, Settled: settled}
	if ended != nil && proto.Size(v) > budget.View+budget.RawPrompt { // the view might not fit into a frame
		ended.Game = nil
	}
}

// handEnded returns the event that has ended a hand, or nil if the stream does not have it.
func (s *stream) handEnded(hand uint32) *wirepb.HandEnded {
	if s.handEnd <= s.dropped {
		return nil
	}
	var e wirepb.TableEvent
	if err := proto.Unmarshal(s.at(s.handEnd), &e); err != nil || e.GetHandEnded().GetHand() != hand {
		return nil
	}
	return e.GetHandEnded()
}

package audit

import (
	"maps"
	"slices"

	"teahouse/pkg/wire/wirepb"
)

// round is the progress of a round as its seats learned it. A snapshot replaces the events that a seat missed, so the end of a
// hand may be known only from what followed it.
type round struct {
	promised uint32             // announced number of hands
	dealt    uint32             // the newest hand
	ended    map[uint32][]int64 // scores by hand, as a seat received them, or else as the replay gives them
	over     bool
	voided   bool
	totals   []int64 // each seat's total at the end of the round
	ends     []end

	openEnded bool // the round may end before the announced number of hands
}

// end is the end of the round as one seat learned it.
type end struct {
	ending   wirepb.Ending
	view     []byte
	voided   bool
	snapshot bool // learned from a snapshot, which may lack the final view
}

func (r *round) opened(o *wirepb.Opened) {
	r.promised, r.openEnded = max(r.promised, o.GetHands()), r.openEnded || o.GetOpenEnded()
}

func (r *round) event(m *wirepb.TableEvent) {
	r.opened(m.GetOpened())
	r.dealt = max(r.dealt, m.GetHandStarted().GetHand())
	if e := m.GetHandEnded(); e != nil && r.ended[e.Hand] == nil {
		r.ended[e.Hand] = e.Scores
	}
	if e := m.GetRoundEnded(); e != nil {
		r.over, r.voided, r.totals = true, e.Voided, e.Totals
		r.ends = append(r.ends, end{ending: e.Ending, view: e.View, voided: e.Voided})
	}
}

func (r *round) snapshot(m *wirepb.TableView) {
	r.opened(m.GetOpened())
	r.dealt = max(r.dealt, m.Hand)
	if m.RoundEnded {
		r.over, r.voided, r.totals = true, m.Voided, m.Totals
		r.ends = append(r.ends, end{ending: m.Ending, voided: m.Voided, snapshot: true})
	}
}

// finished lists the hands that must be settled and archived. In a voided round, the newest hand counts only if a seat
// saw it end or it is among the stored hands.
func (r *round) finished(stored map[uint32]Hand) []uint32 {
	hands := slices.Collect(maps.Keys(r.ended))
	for hand := uint32(1); hand <= min(r.dealt, r.promised); hand++ {
		if _, settled := stored[hand]; hand < r.dealt || r.over && (!r.voided || settled) {
			hands = append(hands, hand)
		}
	}
	slices.Sort(hands)
	return slices.Compact(hands)
}

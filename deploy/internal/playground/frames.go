package playground

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A run's table plays one hand and knows nothing of the earlier ones. This file adds the round's context to its messages.

// hands returns the length of the round, which is 1 unless the game declares another.
func (r *run) hands() int {
	policy := game.TraitsOf(r.table.Game()).Policy
	declared := policy != nil && (policy.EndsRound || policy.Hands > 0)
	if !declared && !r.setup.OpenSeats {
		return max(r.setup.Hand, 1)
	}
	return max(r.setup.Hand, r.hand.round.Hands())
}

// roundOver reports whether the hand has ended, and is the last.
func (r *run) roundOver() bool {
	o := r.hand.outcome
	last := o == nil || o.Over || r.setup.Hand >= r.hands()
	return r.table.Over() && last
}

// totals returns the round's totals, including the current hand if that has ended.
func (r *run) totals() []int64 {
	if r.hand.outcome != nil {
		return r.hand.outcome.Totals
	}
	totals := make([]int64, r.setup.Seats)
	copy(totals, r.setup.Totals)
	return totals
}

// inRound rewrites the hand number, round length and totals in a table's message, and in nested ones, to those of the whole round.
// The table itself plays only one hand.
func (r *run) inRound(message proto.Message) {
	if !message.ProtoReflect().IsValid() {
		return
	}
	switch m := message.(type) {
	case *wirepb.TableView:
		m.Opened = proto.CloneOf(m.Opened) // the table may still use the original
		r.inRound(m.Opened)
		r.inRound(m.Seating)
		if m.Hand != 0 {
			m.Hand, m.Totals = uint32(r.setup.Hand), r.totals()
		}
	case *wirepb.TableEvent:
		for _, body := range []proto.Message{m.GetOpened(), m.GetSeating(), m.GetHandStarted(), m.GetHandEnded(), m.GetRoundEnded()} {
			r.inRound(body)
		}
	case *wirepb.Opened:
		policy := game.TraitsOf(r.table.Game()).Policy
		m.Hands, m.OpenEnded = uint32(r.hands()), r.setup.OpenSeats
		if policy != nil && policy.EndsRound {
			m.OpenEnded = true
		}
	case *wirepb.Seating:
		if len(m.Totals) == r.setup.Seats {
			m.Totals = r.totals()
		}
	case *wirepb.HandStarted:
		m.Hand = uint32(r.setup.Hand)
	case *wirepb.HandEnded:
		m.Hand, m.Totals = uint32(r.setup.Hand), r.totals()
	case *wirepb.RoundEnded:
		m.Totals = r.totals()
	}
}

// pushInRound rewrites an encoded event or snapshot with the whole round's hand number, length and totals.
func (r *run) pushInRound(p *table.Push) {
	var m proto.Message
	switch p.Kind {
	case wirepb.Push_EVENT:
		m = new(wirepb.TableEvent)
	case wirepb.Push_SNAPSHOT:
		m = new(wirepb.TableView)
	default:
		return
	}
	_ = proto.Unmarshal(p.Payload, m) // the table has just encoded it
	r.inRound(m)
	p.Payload, _ = proto.Marshal(m)
}

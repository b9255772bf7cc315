package table

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// view returns everything that a seat or a bystander may know now.
func (t *Table) view(i int, s *seat) *wirepb.TableView {
	v := t.Summary()
	v.Seat, v.NextNumber, v.Committed = uint32(max(i, 0)), s.number+1, t.seeds.commitment()
	v.RestoredUnixMs, v.EndDelayed = t.match.restoredAt(i), t.endDelayed
	if i != noSeat {
		v.Seating, v.AutoPlay[i] = t.roster.seating(i), s.Auto
	}
	if v.Released {
		v.Release = s.whyReleased(t.policy)
	}
	if v.RoundEnded {
		v.Revealed = t.seeds.revealed()
		t.results.conclude(v)
	} else if t.delayed {
		v.Delayed = t.inventories.delayedBody()
	}
	if t.play != nil {
		t.showHand(i, s, v)
	}
	t.showFinished(s, v)
	return v
}

// showHand adds the game's view, the open prompt and the turn.
func (t *Table) showHand(i int, s *seat, v *wirepb.TableView) {
	v.Game = t.play.View(i)
	if t.Over() && t.Budgeted() && len(v.Game) > budget.View {
		v.Game = nil // drop the oversized view instead of voiding a finished round
	}
	t.meter.limit("a view", len(v.Game), budget.View)
	if len(v.Game)+len(v.FinalView) > budget.View+budget.RawPrompt { // together they would not fit into a frame
		v.FinalView = nil
	}
	if p := s.Prompt; p.Number != 0 {
		limit, reserve := p.Left(t.cmd.now)
		v.Prompt = &wirepb.OpenPrompt{
			Number: p.Number,
			Prompt: &wirepb.Prompt{LimitMs: limit, ReserveMs: reserve, Optional: p.Optional, Game: t.play.Prompt(i).Payload},
		}
	}
	v.Turn = t.clock.Message(t.cmd.now)
	t.match.showPrevious(i, v)
}

// PublicView returns the table as spectators may see it now. It has the game's view only after a hand has ended.
func (t *Table) PublicView() *wirepb.TableView {
	v := t.Summary()
	if t.play != nil && t.phase != tablepb.Phase_PLAYING {
		v.Game = t.play.View(game.Public)
	}
	if v.RoundEnded {
		if t.results.conclude(v); v.Game != nil {
			v.FinalView = nil // it would repeat the bytes of v.Game
		}
	}
	return v
}

// Summary is PublicView without the game's view, so it calls no code of the game.
func (t *Table) Summary() *wirepb.TableView {
	v := &wirepb.TableView{
		Opened: t.opened, Hand: t.hand, Dealer: uint32(t.dealer),
		RoundEnded: t.phase >= tablepb.Phase_ENDED, Released: t.phase >= tablepb.Phase_RELEASED, Voided: t.voided,
		Resigned: t.seats.resigned(), Reason: t.reason, Paused: t.match.showsPause(), Seating: t.roster.seating(noSeat), Statuses: t.seats.statuses(),
		Totals: t.seats.totals(), Drawn: t.offers.drawn, Aborted: t.offers.aborted,
	}
	if len(t.offers.draw) > 0 {
		v.DrawOffer = &wirepb.DrawOffer{Seats: t.offers.draw}
	}
	for _, s := range t.seats {
		v.AutoPlay = append(v.AutoPlay, s.AutoShown)
		if t.policy.Announces {
			v.Here = append(v.Here, s.here || s.Bot)
			v.Ready = append(v.Ready, s.ready)
		}
	}
	return v
}

// showFinished adds the end of the current hand to a member's otherwise complete view. The result comes from the member's stream,
// so the table stores nothing for it.
func (t *Table) showFinished(s *seat, v *wirepb.TableView) {
	if !t.policy.FairResults || t.hand == 0 {
		return
	}
	ended := s.stream.handEnded(t.hand)
	settled := t.pending.find(t.hand) == nil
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

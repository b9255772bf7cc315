package table

import (
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/planted"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// attach directs a seat's pushes to a session and pushes what that session has not seen: the missing
// events if they are kept, otherwise one snapshot.
func (t *Table) attach(a *tablepb.Attach) {
	i, s, err := t.member(a.GetPlayer())
	if err == nil && a.GetEpoch() < s.epoch && !planted.Is(planted.LowerEpoch) {
		err = game.Errorf(wirepb.Code_SUPERSEDED, "epoch %d, the seat is at %d", a.GetEpoch(), s.epoch)
	}
	if err == nil {
		err = t.admitReturn(i, s)
	}
	if err != nil {
		t.reply(nil, err)
		return
	}
	times := t.endCredit(i, s)
	if s.released != 0 {
		t.attachReleased(i, s, a)
		return
	}
	// The record of the hand needs only what affects the game. A client that attaches repeatedly,
	// with a new epoch or not, must not make it grow.
	if !s.Attached && !t.policy.Sleeps && i != noSeat {
		t.cmd.out.changed = true
	}
	sameEpoch := a.GetEpoch() <= s.epoch || a.GetReattaches()
	reattaches := s.Attached && sameEpoch // a gateway attaches the same session again, as after a failover
	t.cmd.out.reattached = reattaches
	s.Attached, s.left = true, false
	s.attachment++
	if r := t.roster; r != nil {
		r.state.Attachments++
		s.attachment = r.state.Attachments
	}
	s.epoch, s.gateway, s.session = a.GetEpoch(), a.GetGateway(), a.GetSession()
	if i != noSeat {
		t.clock.Hear(i, a.GetLagMs())
		t.visitByAttach()
	}

	after := a.GetLastEvent()
	var view []byte
	if after > s.stream.last() || after < s.stream.dropped {
		view = encode(t.view(i, s)) // also on followers: if the game panics here, all replicas must void the table
	}
	if !t.cmd.noOutput {
		t.catchUp(i, s, after, view)
	}
	if i == noSeat {
		return
	}
	t.tellExtension(times)
	t.tellHere(i)
	if !reattaches && !planted.Is(planted.AutoPlayStays) {
		t.returnSeat(i, s)
	}
}

// visitByAttach restarts the countdown to desertion. An attach that interrupts a desertion is recorded even if the seat was attached
// already, as that of a player who has resigned may be.
func (t *Table) visitByAttach() {
	deserted := t.clock.Deserted
	t.clock.Visit(t.cmd.now)
	if t.policy.RecordsReattach && deserted != t.clock.Deserted {
		t.cmd.out.changed = true
	}
}

// returnSeat turns off auto-play that was started by the player's absence.
func (t *Table) returnSeat(i int, s *seat) {
	if !t.policy.TracksPresence || !s.Auto || s.AutoChosen || s.Gone() || t.Over() {
		return
	}
	t.cmd.out.changed = true
	s.attend()
	t.switchTo(i, false, wirepb.AutoPlayChanged_AWAY)
}

// catchUp answers an attach and pushes the events after the given number. view is the snapshot to send if they are not available.
func (t *Table) catchUp(i int, s *seat, after uint64, view []byte) {
	last := s.stream.last()
	t.reply(encode(&wirepb.AttachReply{Seat: uint32(max(i, 0)), Watching: i == noSeat, NextNumber: s.number + 1, LastEvent: last, Match: t.opened.GetMatch()}), nil)
	switch {
	case after > last:
		t.cmd.out.Reply.Code = wirepb.Code_RESUME_INVALID
		t.push(i, s, wirepb.Push_SNAPSHOT, last, view)
	case after < s.stream.dropped && planted.Is(planted.NoSnapshot):
		for n := s.stream.dropped + 1; n <= last; n++ {
			t.push(i, s, wirepb.Push_EVENT, n, s.stream.at(n))
		}
	case after < s.stream.dropped:
		t.push(i, s, wirepb.Push_SNAPSHOT, last, view)
	default:
		for n := after + 1; n <= last; n++ {
			t.push(i, s, wirepb.Push_EVENT, n, s.stream.at(n))
			if t.policy.Announces {
				t.cmd.out.Pushes[len(t.cmd.out.Pushes)-1].AgeMS = t.cmd.now - min(s.stream.happenedAt(n), t.cmd.now)
			}
		}
	}
}

// detach removes the attachment of a session that did not reconnect in time.
func (t *Table) detach(d *tablepb.Detach) {
	i, s := t.attached(d.GetSeat(), d.GetAttachment())
	if s == nil || !s.Attached {
		return
	}
	s.Attached, s.gateway, s.session = false, "", 0
	times := t.endCredit(i, s)
	if i == noSeat {
		return
	}
	t.tellExtension(times)
	t.cmd.out.changed = !t.policy.Sleeps
	if !t.clock.Present() {
		t.clock.Visit(t.cmd.now)
	}
	if t.phase < tablepb.Phase_SETTLING {
		t.tellHere(i)
		if t.policy.AutoPlay == policy.WhenAbsent {
			t.switchTo(i, true, wirepb.AutoPlayChanged_AWAY)
		}
	}
}

// DetachedNotice returns the notice that tells a gateway to attach its session to a table again.
func DetachedNotice(id game.TableID) []byte {
	return encode(&wirepb.Notice{Body: &wirepb.Notice_Detached{Detached: &wirepb.Detached{Table: uint64(id)}}})
}

// attached returns the seat that a Detach or Displace command applies to. It is nil if there is none, as when the player has attached again.
func (t *Table) attached(index uint32, attachment uint64) (int, *seat) {
	for i, s := range t.members {
		atSeat, newest := i == int(index), s.attachment == attachment
		found := atSeat && newest
		if attachment == 0 {
			found = atSeat
		} else if t.roster != nil { // the seats may have changed since the proposal
			found = newest
		}
		if found {
			return i, s
		}
	}
	return noSeat, nil
}

// leave records that the player needs nothing more from the table. At a finished seat or an open table, the player departs.
func (t *Table) leave(l *tablepb.Leave) error {
	i, s, err := t.member(l.GetPlayer())
	switch {
	case err != nil:
		return err
	case l.GetEpoch() < s.epoch:
		return game.Errorf(wirepb.Code_SUPERSEDED, "epoch %d, the seat is at %d", l.GetEpoch(), s.epoch)
	case t.phase >= tablepb.Phase_ENDED || s.released != 0 || s.Departed:
	case !s.mayDepart():
		return game.Errorf(wirepb.Code_NOT_OVER, "the round still runs")
	default:
		t.depart(i, s, game.LeftByChoice)
	}
	s.left = true
	t.forgetIfLeft()
	return nil
}

// forgetIfLeft marks a released table as gone before its retention period ends, if all players have left.
func (t *Table) forgetIfLeft() {
	if t.phase != tablepb.Phase_RELEASED {
		return
	}
	for _, s := range t.members {
		if !s.Bot && !s.left {
			return
		}
	}
	t.phase = tablepb.Phase_GONE
	t.timerDue = 0
}

// view returns everything that a seat or a bystander may know now.
func (t *Table) view(i int, s *seat) *wirepb.TableView {
	v := &wirepb.TableView{
		Opened: t.opened, Hand: t.hand, Dealer: uint32(t.dealer),
		RoundEnded: t.phase >= tablepb.Phase_ENDED, Released: t.phase >= tablepb.Phase_RELEASED,
		Voided: t.voided, Reason: t.reason, Seat: uint32(max(i, 0)), NextNumber: s.number + 1, Committed: t.commitment(), Resigned: t.resignedSeats(),
	}
	v.RestoredUnixMs, v.EndDelayed = t.saving.restoredAt(i), t.endDelayed
	v.Paused, v.Seating, v.Statuses = t.showsPause(), t.seating(i), t.statuses()
	t.offers.show(v)
	if v.Released {
		v.Release = t.whyReleased(s)
	}
	if v.RoundEnded {
		v.Revealed = t.revealed()
		t.conclude(v)
	} else if t.delayed {
		v.Delayed = t.delayedBody()
	}
	for j, s := range t.seats {
		v.Totals = append(v.Totals, s.total)
		v.AutoPlay = append(v.AutoPlay, j == i && s.Auto || j != i && s.AutoShown)
		if t.policy.Announces {
			v.Here = append(v.Here, s.here || s.Bot)
			v.Ready = append(v.Ready, s.ready)
		}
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
	t.limit("a view", len(v.Game), budget.View)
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
	t.showPrevious(i, v)
}

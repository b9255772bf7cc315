package table

import (
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// attach directs a seat's pushes to a session and pushes what that session has not seen: the missing
// events if they are kept, otherwise one snapshot.
func (t *Table) attach(a *tablepb.Attach) {
	i, s, err := t.member(a.GetPlayer())
	if err == nil && a.GetEpoch() < s.epoch {
		err = game.Errorf(wirepb.Code_SUPERSEDED, "epoch %d, the seat is at %d", a.GetEpoch(), s.epoch)
	}
	if err == nil {
		err = t.meter.admitReturn(i, s)
	}
	if err != nil {
		t.cmd.reply(nil, err)
		return
	}
	times := t.clock.endCredit(i, s)
	if s.released != 0 {
		t.events.attachReleased(i, s, a)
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
	s.Attached, s.left, s.part.stranded = true, false, false
	s.attachment++
	if r := t.roster; r != nil {
		r.state.Attachments++
		s.attachment = r.state.Attachments
	}
	s.epoch, s.gateway, s.session = a.GetEpoch(), a.GetGateway(), a.GetSession()
	if i != noSeat {
		t.clock.Hear(i, a.GetLagMs())
		t.clock.visitByAttach()
	}

	after := a.GetLastEvent()
	var view []byte
	if after > s.stream.last() || after < s.stream.dropped {
		view = encode(t.view(i, s)) // also on followers: if the game panics here, all replicas must void the table
	}
	if !t.cmd.noOutput {
		t.events.catchUp(i, s, after, view)
	}
	if i == noSeat {
		return
	}
	t.clock.tellExtension(times)
	t.events.tellHere(i)
	if !reattaches {
		t.clock.returnSeat(i, s)
	}
}

// catchUp answers an attach and pushes the events after the given number. view is the snapshot to send if they are not available.
func (ev *events) catchUp(i int, s *seat, after uint64, view []byte) {
	last := s.stream.last()
	ev.cmd.reply(encode(&wirepb.AttachReply{Seat: uint32(max(i, 0)), Watching: i == noSeat, NextNumber: s.number + 1, LastEvent: last, Match: ev.opened.GetMatch()}), nil)
	switch {
	case after > last:
		ev.cmd.out.Reply.Code = wirepb.Code_RESUME_INVALID
		ev.push(i, s, wirepb.Push_SNAPSHOT, last, view)
	case after < s.stream.dropped:
		ev.push(i, s, wirepb.Push_SNAPSHOT, last, view)
	default:
		for n := after + 1; n <= last; n++ {
			ev.push(i, s, wirepb.Push_EVENT, n, s.stream.at(n))
			if ev.policy.Announces {
				ev.cmd.out.Pushes[len(ev.cmd.out.Pushes)-1].AgeMS = ev.cmd.now - min(s.stream.happenedAt(n), ev.cmd.now)
			}
		}
	}
}

// detach removes the attachment of a session that did not reconnect in time.
func (t *Table) detach(d *tablepb.Detach) {
	i, s := t.events.attached(d.GetSeat(), d.GetAttachment())
	if s == nil || !s.Attached {
		return
	}
	s.Attached, s.gateway, s.session = false, "", 0
	s.part.stranded = t.policy.TrueResults && (d.GetServerFailure() || s.Displaced())
	times := t.clock.endCredit(i, s)
	if i == noSeat {
		return
	}
	t.clock.tellExtension(times)
	t.cmd.out.changed = !t.policy.Sleeps
	if !t.clock.Present() {
		t.clock.Visit(t.cmd.now)
	}
	if t.phase < tablepb.Phase_SETTLING {
		t.events.tellHere(i)
		if t.policy.AutoPlay == policy.WhenAbsent {
			t.clock.switchTo(i, true, wirepb.AutoPlayChanged_AWAY)
		}
	}
}

// DetachedNotice returns the notice that tells a gateway to attach its session to a table again.
func DetachedNotice(id game.TableID) []byte {
	return encode(&wirepb.Notice{Body: &wirepb.Notice_Detached{Detached: &wirepb.Detached{Table: uint64(id)}}})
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
	t.clock.timerDue = 0
}

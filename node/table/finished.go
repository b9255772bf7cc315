package table

import (
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A player may depart from a seat that the rules have finished, and from any seat of an open table. This is not resigning: the seat
// keeps its scores and its place, and the player is released early (see Resigners).

// noteFinished marks the seats that the game's last step has finished. A seat stays finished for the rest of the round.
func (t *Table) noteFinished() {
	h, finishes := t.play.(game.Finisher)
	if !finishes || !t.policy.Remembers {
		return
	}
	for i, s := range t.seats {
		if s.Finished == 0 && s.Resigned == 0 && h.Finished(i) {
			s.Finished = t.hand
			if t.policy.Endings {
				s.finishedOrder = uint32(t.seats.resignations()) + 1
			}
			t.events.tellStatus(i)
			t.offers.cancel()
		}
	}
}

// mayDepart reports whether a player can depart, that is, leave before the round is over without resigning.
func (s *seat) mayDepart() bool { return s.Finished != 0 || s.stay != nil }

// depart records a player's departure. reason is a store.StayEvent reason.
func (t *Table) depart(i int, s *seat, reason string) {
	s.Departed = true
	if s.stay != nil {
		s.stay.Reason = reason
	}
	if i == noSeat {
		return
	}
	t.cmd.out.changed = true
	t.events.tellStatus(i)
	playing := t.phase == tablepb.Phase_PLAYING
	if dealtAgain := s.stay == nil && !t.Over(); playing || dealtAgain {
		t.clock.switchTo(i, true, wirepb.AutoPlayChanged_AWAY)
	}
	if playing && s.Finished == 0 {
		t.offers.cancel()
		t.reportExitToHand(i)
	}
	t.clock.Visit(t.cmd.now)
}

// Leaving reports whether a player has departed from a finished seat or an open table, and cannot queue again yet.
func (t *Table) Leaving(player game.PlayerID) bool {
	_, s, err := t.member(uint64(player))
	if err != nil || !s.mayDepart() {
		return false
	}
	asked := s.left || s.Departed
	return asked && s.released == 0 && t.phase < tablepb.Phase_RELEASED
}

// status returns a seat's public status in the round, or nil if all its fields have their defaults.
func (l seatList) status(i int) *wirepb.SeatStatus {
	s := l[i]
	if s.Finished == 0 && !s.Departed && !s.stay.GetSitsOut() && !s.offers.moved {
		return nil
	}
	return &wirepb.SeatStatus{Seat: uint32(i), Finished: s.Finished != 0, Left: s.Departed, SitsOut: s.stay.GetSitsOut(), Moved: s.offers.moved}
}

func (l seatList) statuses() (all []*wirepb.SeatStatus) {
	for i := range l {
		if status := l.status(i); status != nil {
			all = append(all, status)
		}
	}
	return all
}

func (ev *events) tellStatus(i int) {
	status := ev.seats.status(i)
	if status == nil {
		status = &wirepb.SeatStatus{Seat: uint32(i)}
	}
	ev.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_SeatStatus{SeatStatus: status}})
}

// RoundResults returns the notices for the players that have departed from a finished seat. Call it once the round is over.
// It calls no code of the game.
func (t *Table) RoundResults() map[game.PlayerID]*wirepb.RoundResult {
	var all map[game.PlayerID]*wirepb.RoundResult
	for i, s := range t.seats {
		if !s.Departed || s.stay != nil {
			continue
		}
		r := t.results.roundResult()
		r.Seat = uint32(i)
		if all == nil {
			all = make(map[game.PlayerID]*wirepb.RoundResult)
		}
		all[s.player] = r
	}
	return all
}

// roundResult returns the result of the round for no particular seat.
func (rs *results) roundResult() *wirepb.RoundResult {
	r := &wirepb.RoundResult{
		Table: uint64(rs.MatchID()), Game: rs.opened.GetGame(), Title: rs.opened.GetTitle(), Seats: rs.opened.GetSeats(),
		Totals: rs.seats.totals(), Voided: rs.voided, SeatResults: rs.seatResults(),
	}
	if !rs.voided {
		r.Places = rs.allPlaces()
	}
	return r
}

// addAbsent adds to e the players that are known to be absent at the end of a live round, including those on auto-play. It adds the
// result for any player that has not resigned too, because a seat stays attached for a while after its connection is lost.
func (rs *results) addAbsent(e *linkpb.TableEnded) {
	if rs.roster != nil || rs.Correspondence() {
		return
	}
	awaited := false
	for _, s := range rs.seats {
		if s.Bot || s.left || s.Departed {
			continue
		}
		if !s.Attached || s.Auto {
			e.Absent = append(e.Absent, uint64(s.player))
		}
		awaited = awaited || s.Resigned == 0
	}
	if awaited || e.Absent != nil {
		e.Result = rs.roundResult()
	}
}

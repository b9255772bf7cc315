package table

import (
	"slices"

	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// resign applies a player's resignation. At a finished seat or an open table, it is a departure.
func (t *Table) resign(i int, s *seat, m *tablepb.Move) error {
	switch {
	case !alone(m):
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "resign must be sent alone")
	case t.phase >= tablepb.Phase_SETTLING:
		return game.Errorf(wirepb.Code_PROMPT_GONE, "the round is over")
	case s.mayDepart():
		t.depart(i, s, game.LeftByChoice)
	default:
		t.resignSeats(wirepb.AutoPlayChanged_ASKED, i)
	}
	return nil
}

// expel applies a Forfeit command. It makes a player depart or resign, unless the player is out already or the round is over.
// The command may instead regroup or close an open table.
func (t *Table) expel(f *linkpb.Forfeit) {
	switch i, s, err := t.member(f.GetPlayer()); {
	case f.GetRegroup() != nil:
		t.regroup(f.GetRegroup())
	case f.GetCloses():
		t.closeAfterHand()
	case err != nil || s.Gone() || t.Over() || !s.hasTicket(f.GetTicket()):
	case s.mayDepart():
		t.depart(i, s, game.LeftRemoved)
	case t.abortUnplayed(i):
		t.cmd.out.changed = true
	default:
		t.cmd.out.changed = true
		t.resignSeats(wirepb.AutoPlayChanged_AWAY, i)
		t.clock.Visit(t.cmd.now)
	}
}

// resignLate resigns, all at once, the late seats for which applies is true, and reports whether there were any. At an open table
// their players depart instead.
func (t *Table) resignLate(late []int, applies func(seat int) bool) bool {
	if !slices.ContainsFunc(late, applies) {
		return false
	}
	late = slices.DeleteFunc(slices.Clone(late), func(i int) bool { return !applies(i) })
	if t.roster != nil {
		for _, i := range late {
			t.depart(i, t.seats[i], game.LeftTimeout)
		}
		return true
	}
	t.resignSeats(wirepb.AutoPlayChanged_TIMEOUTS, late...)
	t.clock.Visit(t.cmd.now)
	return true
}

// resignSeats resigns the given seats, which then share their place. One of three things follows:
//
//   - At an unrated table whose players have all resigned, the round is voided, unless that would undo a hand's changes to inventories.
//   - If at most one seat or team is left, that hand is the last. So is a hand that the game ends, unless ending.Round.Resumes is set.
//   - Otherwise the others play on, and the player is released early. Auto-play answers for the seat or, if it may not, passAbsent acts.
func (t *Table) resignSeats(why wirepb.AutoPlayChanged_Reason, seats ...int) {
	order := uint32(t.seats.resignations()) + 1
	for _, i := range seats {
		t.seats[i].Resigned = order
		t.seats[i].lostOnTime = t.policy.FairResults && why == wirepb.AutoPlayChanged_TIMEOUTS
		t.match.noteResignation(i, why)
		t.events.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_Resigned{Resigned: &wirepb.Resigned{Seat: uint32(i)}}})
	}
	bound := t.policy.BindingChanges && t.hand > 0
	if t.seats.resignations() == t.clock.People() && t.policy.Unrated && !bound {
		t.void("") // no fault, so there is nothing to report
		return
	}
	t.offers.cancel()
	if t.policy.OpenEnded {
		t.carryover.resignedIn = t.hand
	}
	final := t.policy.AutoPlay == policy.Never && t.results.decided() // if so, auto-play makes no further move for any seat
	for _, i := range seats {
		if !final {
			t.clock.switchTo(i, true, why)
		}
		if t.phase == tablepb.Phase_PLAYING && (!final || len(seats) == 1) { // of several simultaneous resigners, the game would let only the first lose
			t.reportExitToHand(i)
		}
	}
	if t.phase != tablepb.Phase_PLAYING {
		t.cmd.out.hurried = t.results.decided() // the result needs a hand, which is dealt and forfeited at once
		return
	}
	if t.forfeitIfDecided(); final {
		t.clock.Stop() // no deadline passes while a script reacts
	}
}

// resignAgain applies earlier resignations to a hand that has just been dealt, and reports whether there are any.
func (t *Table) resignAgain() bool {
	if t.seats.resignations() == 0 {
		return false
	}
	if !t.policy.OpenEnded && !t.policy.Endings { // in such a round, a hand that is already over at its deal counts as ended by resignation
		t.noteCause(game.ByResignation)
	}
	for _, i := range t.results.standing().Withdrawals() {
		t.reportExitToHand(i)
	}
	t.forfeitIfDecided()
	return true
}

// reportExitToHand reports a resignation or a departure to the open hand, if that implements game.Resigner.
func (t *Table) reportExitToHand(i int) {
	h, ok := t.play.(game.Resigner)
	if t.handOver() || !ok {
		return
	}
	t.noteOverdue(i)
	step, err := t.attempt(func() (game.Step, error) { return h.Resign(i) })
	if t.forfeitsAfter(err) || err != nil && t.forgives() {
		return
	}
	t.meter.must(err, "resignation of seat %d", i)
	t.emitStep(step)
	t.updatePrompts()
	t.noteExitCause(i)
}

// noteExitCause records the cause if the rules have ended the hand after a resignation or a departure.
func (t *Table) noteExitCause(i int) {
	if t.roster != nil {
		t.noteCause(game.ByDeparture, i)
	} else {
		t.noteCause(game.ByResignation, i)
	}
}

// forfeitIfDecided ends the open hand as a loss for the resigned seats if at most one seat or team is left. It does nothing while
// a script has yet to react.
func (t *Table) forfeitIfDecided() {
	if t.seats.resignations() == 0 || !t.results.decided() || t.Waiting() || t.handOver() {
		return
	}
	var lost []int
	for i, s := range t.seats {
		if s.Resigned != 0 {
			lost = append(lost, i)
		}
	}
	t.cutHandShort(game.ByResignation, lost...)
}

// Resigners returns a message to the coordinator for each player that has resigned or departed from a round that continues, and
// is not freed yet. A correspondence match keeps its last players until the bots have finished it, because the
// coordinator forgets a match without players, and could not restore it. An open table adds the messages of settledStays.
func (t *Table) Resigners() (all []*linkpb.TableEnded) {
	if keepsPlayers := t.Correspondence() && t.clock.Forsaken(); keepsPlayers || t.Over() {
		return nil
	}
	for _, s := range t.members {
		if !s.Gone() || s.released != 0 || t.pending.awaitsChange(s.player) {
			continue
		}
		e := &linkpb.TableEnded{Table: uint64(t.id), Continues: t.roster != nil, Unsettled: t.pending.leavesUnsettled(s)}
		s.addTo(e, t.policy)
		if s.Resigned != 0 && t.policy.BarsLeavers && t.clock.People() > 1 {
			e.Abandoned = e.Players
		}
		all = append(all, e)
	}
	return append(all, t.pending.settledStays()...)
}

// addTo adds the seat's player to a message for the coordinator.
func (s *seat) addTo(e *linkpb.TableEnded, p *policy.Behaviour) {
	e.Players = append(e.Players, uint64(s.player))
	if s.stay != nil {
		e.Tickets = append(e.Tickets, s.stay.Ticket)
	}
	if why := s.whyReleased(p); why != nil {
		e.Reasons = append(e.Reasons, why.Reason)
	}
}

// releasePlayer records that the coordinator has freed a player that has resigned or departed. Nothing more is pushed to the seat.
func (t *Table) releasePlayer(f *tablepb.Freed) {
	t.roster.noteFreed(f)
	i, s, err := t.member(f.GetPlayer())
	if err != nil || !s.Gone() || s.released != 0 || !s.hasTicket(f.GetTicket()) || t.Over() {
		return // at the end of the round, all seats are released together
	}
	s.released = t.events.emitReleased(i, s)
	s.Attached, s.gateway, s.session = false, "", 0
	if i != noSeat {
		t.cmd.out.changed = true
		t.events.tellHere(i)
	}
}

// attachReleased sends a released player the stream up to Released, and changes nothing.
func (ev *events) attachReleased(i int, s *seat, a *tablepb.Attach) {
	ev.cmd.reply(encode(&wirepb.AttachReply{Seat: uint32(max(i, 0)), Watching: i == noSeat, NextNumber: s.number + 1, LastEvent: s.released}), nil)
	if ev.cmd.noOutput {
		return
	}
	push := func(kind wirepb.Push_Kind, number uint64, payload []byte) {
		ev.cmd.out.Pushes = append(ev.cmd.out.Pushes, Push{
			Seat: i, Gateway: a.GetGateway(), Session: a.GetSession(), Epoch: a.GetEpoch(), Kind: kind, Number: number, Payload: payload,
		})
	}
	after := a.GetLastEvent()
	if after > s.released {
		ev.cmd.out.Reply.Code = wirepb.Code_RESUME_INVALID
	}
	if after > s.released || after < min(s.stream.dropped, s.released) {
		v := &wirepb.TableView{
			Opened: ev.opened, Seat: uint32(max(i, 0)), NextNumber: s.number + 1, Released: true, Release: s.whyReleased(ev.policy), Resigned: ev.seats.resigned(),
			Totals: make([]int64, len(ev.seats)), AutoPlay: make([]bool, len(ev.seats)), Seating: ev.roster.seating(i), Statuses: ev.seats.statuses(),
		}
		if ev.policy.FairResults {
			v.Hand, v.Dealer, v.Totals = ev.hand, uint32(ev.dealer), ev.seats.totals()
		}
		push(wirepb.Push_SNAPSHOT, s.released, encode(v))
		return
	}
	for n := after + 1; n <= s.released; n++ {
		push(wirepb.Push_EVENT, n, s.stream.at(n))
	}
}

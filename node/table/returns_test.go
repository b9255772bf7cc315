package table_test

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestReturnEndsOnlyTheAutoPlayOfAnAbsence(t *testing.T) {
	detach := func(p *party) { p.apply(detachCommand(0, 0)) }
	choose := func(p *party) { p.send(0, &tablepb.Move{AutoPlay: wirepb.AutoPlay_AUTO_ON}) }
	regret := func(p *party) { p.send(0, &tablepb.Move{AutoPlay: wirepb.AutoPlay_AUTO_OFF}) }
	idle := func(p *party) {
		for !p.table.Message().Seats[0].Auto {
			p.step()
		}
	}
	resign := func(p *party) { p.resign(0) }
	for name, c := range map[string]struct {
		before   []func(*party)
		epoch    uint64
		level12  bool
		wantAuto bool
	}{
		"a disconnect":             {before: []func(*party){detach}, epoch: 1},
		"timeouts, then a reload":  {before: []func(*party){idle}, epoch: 2},
		"timeouts, then failover":  {before: []func(*party){idle}, epoch: 1, wantAuto: true},
		"a choice":                 {before: []func(*party){choose, detach}, epoch: 2, wantAuto: true},
		"a choice that was undone": {before: []func(*party){choose, regret, detach}, epoch: 2},
		"a choice, then a move":    {before: []func(*party){choose, func(p *party) { p.say(0, "move") }, detach}, epoch: 2},
		"a resignation":            {before: []func(*party){resign, detach}, epoch: 2, wantAuto: true},
		"a table of level 12":      {before: []func(*party){detach}, epoch: 2, level12: true, wantAuto: true},
	} {
		t.Run(name, func(t *testing.T) {
			p := modern(t, takebackGame(), 3, 0, 1, &tablepb.Rounds{TracksPresence: !c.level12}, &tablepb.Clock{})
			for _, step := range c.before {
				step(p)
			}
			p.apply(attachCommand(1, c.epoch, uint64(len(p.events[0]))))
			for seat := range 2 {
				if got := newest(p, seat, (*wirepb.TableEvent).GetAutoPlay); got.GetOn() != c.wantAuto {
					t.Errorf("seat %d was last told %v", seat, got)
				}
			}
			p.replays()
		})
	}
}

func TestPlayerThatTimesOutAwayHasAbandoned(t *testing.T) {
	p := modern(t, takebackGame(), 2, 0, 1, &tablepb.Rounds{TracksPresence: true}, &tablepb.Clock{NoAuto: true})
	p.apply(detachCommand(0, 0))
	p.finish()
	if got := p.table.Ended().GetAbandoned(); !slices.Equal(got, []uint64{1}) {
		t.Errorf("players %v have abandoned the round", got)
	}
}

func TestDrawOfferEndsWithItsPosition(t *testing.T) {
	for _, tracks := range []bool{true, false} {
		for offerer := range 2 {
			p := modern(t, takebackGame(), 2, 0, 1, &tablepb.Rounds{DrawOffers: true, TracksPresence: tracks}, &tablepb.Clock{})
			p.act(offerer, offerDraw, accepted)
			p.step()
			if open := p.offer(0) != nil; open == tracks {
				t.Errorf("level 13 %t: after a timeout, the offer of seat %d is %v", tracks, offerer, p.offer(0))
			}
			p.replays()
		}
	}
}

func TestAbortNamesThePosition(t *testing.T) {
	p := modern(t, takebackGame(), 3, 0, 1, &tablepb.Rounds{Aborts: true}, &tablepb.Clock{})
	p.act(2, abort, accepted)
	want := &linkpb.Position{Player: 3, Seat: 2, AfterDealer: 2}
	if got := p.table.Ended().GetAborters(); len(got) != 1 || !proto.Equal(got[0], want) {
		t.Errorf("the coordinator gets %v", got)
	}
}

// newQueueLounge returns a queue's table of level 13 with four chairs.
func newQueueLounge(t *testing.T, queue string, players ...uint64) *lounge {
	l := newLoungeWith(t, chairs(4, 0), func(c *tablepb.Create) { c.Spec.Queue, c.Timing.Rounds.TracksPresence = queue, true }, players...)
	l.twin = l.restored()
	return l
}

// attendance returns the table's pending attendance report and acknowledges it. The test fails if there is none.
func (l *lounge) attendance() *linkpb.Attendance {
	l.Helper()
	a := l.table.Attendance().GetAttendance()
	l.apply(&tablepb.Command{Body: &tablepb.Command_Reported{Reported: &tablepb.Reported{Attendance: a.GetRevision()}}})
	if a == nil || l.table.Attendance() != nil {
		l.Fatalf("the report is %v, and then %v", a, l.table.Attendance())
	}
	return a
}

func (l *lounge) regroup(r *linkpb.Regroup) {
	l.apply(&tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: &linkpb.Forfeit{Regroup: r}}})
}

func (l *lounge) wantRelease(player uint64, reason string, ticket uint64) {
	l.Helper()
	g := l.guests[player]
	want := &wirepb.Released{Reason: reason, Ticket: ticket}
	if got := event(l, g.events[g.last]).GetReleased(); !proto.Equal(got, want) {
		l.Fatalf("player %d is released with %v, want %v", player, got, want)
	}
}

func TestLonePlayerMoves(t *testing.T) {
	l := newLoungeWith(t, &linkpb.OpenSeats{Chairs: 4, MinSeats: 3}, func(c *tablepb.Create) { c.Timing.Rounds.TracksPresence = true }, 1, 2)
	l.apply(l.detaching(2))
	if a := l.attendance(); !slices.Equal(a.Idle, []uint64{2}) || a.Stranded {
		t.Fatalf("the report is %v", a)
	}
	began := l.now
	l.pass()
	a := l.attendance()
	if !a.Stranded || !slices.Equal(a.Movable, []uint64{1}) || l.now-began != 5000 {
		t.Fatalf("after %d ms the report is %v", l.now-began, a)
	}
	l.regroup(&linkpb.Regroup{Revision: a.Revision - 1, Moves: []uint64{1}})
	l.regroup(&linkpb.Regroup{Revision: a.Revision, Moves: []uint64{2}})
	if gone := l.table.Resigners(); gone != nil {
		t.Fatalf("a late or wrong answer has moved %v", gone)
	}
	l.regroup(&linkpb.Regroup{Revision: a.Revision, Moves: []uint64{1}})
	if gone := l.table.Resigners(); len(gone) != 1 || !slices.Equal(gone[0].Reasons, []string{game.LeftMoved}) {
		t.Fatalf("the coordinator gets %v", gone)
	}
	l.work()
	l.wantRelease(1, game.LeftMoved, 1)
}

func TestPlayerWithSomethingToLoseGetsAnOffer(t *testing.T) {
	move := func(l *lounge) game.Code { return l.send(1, &tablepb.Move{Action: wirepb.TableAction_MOVE_TABLE}) }
	l := newQueueLounge(t, "cash", 1, 2)
	for l.nextHand(); ; l.nextHand() { // until player 1's total is 0, so that only the value carried between hands is at stake
		if l.finishHand(); l.won(1) == 0 {
			break
		}
	}
	offer := func() {
		l.send(2, &tablepb.Move{Action: wirepb.TableAction_SIT_OUT})
		for !l.table.Attendance().GetAttendance().GetStranded() {
			l.pass()
		}
		a := l.attendance()
		if code := move(l); a.Movable != nil || code != notOffered {
			t.Fatalf("the report is %v, and a move without an offer gets %v", a, code)
		}
		l.regroup(&linkpb.Regroup{Revision: a.Revision, Offers: true})
		if !l.attendance().Offered || !l.guests[1].seating.MoveOffered {
			t.Fatalf("no offer in %v", l.guests[1].seating)
		}
	}
	offer()
	l.send(2, &tablepb.Move{Action: wirepb.TableAction_SIT_IN})
	if l.guests[1].seating.MoveOffered || move(l) != notOffered {
		t.Fatal("the offer has outlived the wait")
	}
	l.wantNextHand(1, 2)
	l.finishHand()
	offer()
	if code := move(l); code != accepted {
		t.Fatal(code)
	}
	l.work()
	l.wantRelease(1, game.LeftMoved, 1)
	if !proto.Equal(l.table.Message(), l.twin.Message()) || !proto.Equal(l.table.Message(), l.restored().Message()) {
		t.Error("the replicas differ")
	}
}

func TestNewcomerThatNeverAttachesIsIdle(t *testing.T) {
	l := newQueueLounge(t, "cash", 1)
	l.arrive(false, 2)
	began := l.now
	for l.table.Attendance().GetAttendance().GetIdle() == nil {
		l.pass()
	}
	if a := l.attendance(); l.now-began != 10_000 || !slices.Equal(a.Idle, []uint64{2}) {
		t.Errorf("after %d ms the report is %v", l.now-began, a)
	}
}

func TestSittingInAndOutKeepsNoChair(t *testing.T) {
	l := newQueueLounge(t, "private", 1, 2, 3)
	l.nextHand()
	l.finishHand()
	lastHand := l.now
	for l.table.Holds(3) {
		if l.now > lastHand+6*60_000 {
			t.Fatal("the player still has the chair")
		}
		l.send(3, &tablepb.Move{Action: wirepb.TableAction_SIT_IN})
		l.send(3, &tablepb.Move{Action: wirepb.TableAction_SIT_OUT})
		l.now += 100_000
		l.pass()
		l.finishHand()
	}
	if l.now < lastHand+5*60_000 || l.table.Attendance() != nil {
		t.Errorf("removed after %d ms; a private table reports %v", l.now-lastHand, l.table.Attendance())
	}
	l.wantRelease(3, game.LeftAbsent, 0)
	l.guests[3].last = 0
	if l.attach(3); l.guests[3].snapshot.GetRelease().GetReason() != game.LeftAbsent {
		t.Errorf("on return the player gets %v", l.guests[3].snapshot)
	}
}

func TestWaitingAloneIsNotIdling(t *testing.T) {
	l := newQueueLounge(t, "cash", 1)
	l.now += 10 * 60_000
	l.apply(l.detaching(1))
	if l.attach(1); !l.table.Holds(1) {
		t.Fatal("a short disconnect has cost the chair")
	}
	l.apply(&tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: &linkpb.Forfeit{Closes: true}}})
	l.apply(&tablepb.Command{Body: &tablepb.Command_Freed{Freed: &tablepb.Freed{}}})
	l.wantRelease(1, game.LeftClosed, 0)
}

package table_test

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestActionMustBeSentAlone(t *testing.T) {
	p := modern(t, takebackGame(), 2, 0, 1, &tablepb.Rounds{DrawOffers: true}, &tablepb.Clock{})
	for _, m := range []*tablepb.Move{{Resign: true}, {Prompt: 1}, {Ready: 1}, {Move: []byte("1")}, {Nonce: []byte("1")}, {AutoPlay: wirepb.AutoPlay_AUTO_ON}} {
		m.Action = offerDraw
		if code := p.send(0, m); code != wirepb.Code_MOVE_MALFORMED {
			t.Errorf("%v: %v", m, code)
		}
	}
	p.act(1, declineDraw, notOffered)
}

func TestOfferEndsWithItsSeatsSecondMove(t *testing.T) {
	for _, level13 := range []bool{false, true} {
		p := modern(t, staged{stages: []stage{asks(day, 0), asks(day, 0), asks(day, 1)}}, 2, 0, 1, &tablepb.Rounds{DrawOffers: true, TracksPresence: level13}, &tablepb.Clock{})
		p.act(0, offerDraw, accepted)
		p.move(0, 1, 0)
		if p.move(0, 1, 0); (p.offer(1) == nil) != level13 {
			t.Errorf("level 13 %t: the offer is %v", level13, p.offer(1))
		}
	}
}

func TestNoOfferOrAbortOnceSomethingIsDecided(t *testing.T) {
	rounds := &tablepb.Rounds{DrawOffers: true, Aborts: true}
	p := modern(t, knockout(), 4, 0, 1, rounds, &tablepb.Clock{})
	p.say(0, "lose")
	p.act(3, abort, notOffered)

	p = modern(t, takebackGame(), 3, 0, 1, rounds, &tablepb.Clock{})
	p.resign(2)
	p.act(1, abort, notOffered)

	p = modern(t, raceTo(5), 2, 0, 2, rounds, &tablepb.Clock{})
	p.say(0, "win")
	p.act(0, offerDraw, notOffered)
}

func TestAbortBeforeTheDeal(t *testing.T) {
	p := newParty(t, takebackGame(), 2, 1, 1, &tablepb.Clock{Declared: true}, func(c *tablepb.Create) {
		c.Timing.Rounds, c.Spec.Dealer, c.Spec.Seats[2].Player = &tablepb.Rounds{Aborts: true}, 1, 3 // this player never attaches
	})
	p.act(0, abort, accepted)
	if got := p.table.Ended().GetAborters(); len(got) != 1 || !proto.Equal(got[0], &linkpb.Position{Player: 1, AfterDealer: 2}) {
		t.Errorf("the coordinator gets %v", got)
	}
}

func TestLiveTableIsNoMatchAndNoOpenTable(t *testing.T) {
	p := modern(t, takebackGame(), 2, 0, 1, &tablepb.Rounds{}, &tablepb.Clock{})
	before := string(state(t, p.table))
	p.apply(&tablepb.Command{Body: &tablepb.Command_Restored{Restored: &tablepb.Restored{}}})
	p.apply(ordering(&tablepb.Clocks{Orders: &linkpb.MatchClocks{Revision: 1, AddedMs: 9}}))
	p.apply(&tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: &linkpb.Forfeit{Regroup: &linkpb.Regroup{}}}})
	if string(state(t, p.table)) != before {
		t.Error("a command for another kind of table has changed it")
	}
	stays, _ := p.table.Stays()
	if p.resign(0); stays != nil || p.listing(0) != nil || p.table.Exit(1) != nil || p.table.Attendance() != nil || p.table.Closing() != nil {
		t.Error("it answers as another kind of table")
	}
}

func TestArrivalsThatAreRefusedOrReported(t *testing.T) {
	l := newLounge(t, chairs(4, 0), 1, 2)
	for _, players := range [][]uint64{{0}, {1}, {3, 3}} {
		if code := l.arrive(false, players...); code != wirepb.Code_BAD_REQUEST {
			t.Errorf("players %v get %v", players, code)
		}
	}
	if !l.table.UnreportedBefore(1) || l.table.Closing() != nil {
		t.Error("the first hand may be settled before its arrivals are reported, or the table is closed")
	}
	if l.work(); l.table.Unreported() {
		t.Error("the arrivals are reported again")
	}
	if l.join(3); l.table.UnreportedBefore(1) || !l.table.UnreportedBefore(2) || len(l.table.Guests()) != 3 {
		t.Errorf("a newcomer holds up the wrong hand, or is not among %v", l.table.Guests())
	}
}

// A client may still hold the numbers of a stay that the table has forgotten.
func TestNumbersRiseAfterAForgottenStay(t *testing.T) {
	l := newLounge(t, chairs(3, 0))
	visit := func(player uint64) *wirepb.AttachReply {
		reply := l.join(player)
		l.send(player, &tablepb.Move{Resign: true})
		l.work()
		return reply
	}
	visit(1)
	old := *l.guests[1]
	for player := range uint64(70) {
		visit(2 + player)
	}
	if departed := l.table.Message().Roster.Departed; len(departed) != 64 {
		t.Errorf("the table remembers %d players", len(departed))
	}
	if again := visit(1); again.NextNumber <= old.next || again.LastEvent <= old.last {
		t.Errorf("after move %d and event %d, the player returns to %v", old.next, old.last, again)
	}
}

func TestStoredOpenTableMustFitItsChairs(t *testing.T) {
	l := newLounge(t, chairs(3, 0), 1, 2)
	for name, damage := range map[string]func(*tablepb.Table){
		"too many chairs":  func(m *tablepb.Table) { m.Timing.Rounds.Open.Chairs = 6 },
		"a chair too high": func(m *tablepb.Table) { m.Seats[0].Stay.Chair = 4 },
		"no roster":        func(m *tablepb.Table) { m.Roster = nil },
		"no seats":         func(m *tablepb.Table) { m.Seats, m.Dealer, m.NextDealer = nil, 0, 0 },
	} {
		m := proto.CloneOf(l.table.Message())
		damage(m)
		if _, err := table.FromMessage(m, func(string) (game.Game, bool) { return l.g, true }); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
}

// risky is a game in which a bad hand costs 8.
type risky struct{ game.Game }

func (risky) Risk([]byte) uint32 { return 8 }

func TestResigningCostsWhatTheGameRisks(t *testing.T) {
	p := newParty(t, risky{relay(nil, 2)}, 2, 0, 1, &tablepb.Clock{})
	p.resign(1)
	if got := p.finish().Totals; !slices.Equal(got, []int64{8, -8}) {
		t.Errorf("the totals are %v", got)
	}
}

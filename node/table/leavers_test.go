package table_test

import (
	"fmt"
	"testing"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

var leaversLevel = versions.Leavers.Level()

func (r fixtureRound) arrives(player, stay uint64) {
	arrival := &linkpb.Arrival{Seats: []*linkpb.Seat{{Player: player, Ticket: stay}}}
	r.apply(&tablepb.Command{Body: &tablepb.Command_Arrive{Arrive: &tablepb.Arrive{Arrival: arrival}}})
	r.apply(attachCommand(player, 1, 0))
}

func (r fixtureRound) leaves(player uint64) {
	r.apply(&tablepb.Command{Body: &tablepb.Command_Leave{Leave: &tablepb.Leave{Player: player, Epoch: 1}}})
}

// wantFreed delivers the table's messages about single players as a leader does, and compares them.
func (r fixtureRound) wantFreed(want string) {
	r.Helper()
	got := ""
	for _, e := range r.table.Resigners() {
		got += fmt.Sprint(e.Players, e.Tickets, e.Unsettled)
		f := &tablepb.Freed{Player: e.Players[0], Unsettled: e.Unsettled}
		if e.Continues {
			f.Ticket = e.Tickets[0]
		}
		r.apply(&tablepb.Command{Body: &tablepb.Command_Freed{Freed: f}})
	}
	if left := r.table.Resigners(); got != want || left != nil {
		r.Errorf("the coordinator gets %q and then %v, want %q", got, left, want)
	}
}

func (f fixture) dealFirst(t *testing.T, level uint32, spec *linkpb.CreateTable) fixtureRound {
	r := f.open(t, level, spec)
	r.readInventories(10)
	for r.table.Phase() != tablepb.Phase_PLAYING {
		r.wait()
	}
	return r
}

// openWallets deals the first hand at an open table of three chairs. Player n has the stay 100 + n.
func openWallets(t *testing.T, players uint64, bots uint32) fixtureRound {
	r := wallets.open(t, leaversLevel, &linkpb.CreateTable{
		Hands: 9, Open: &linkpb.OpenSeats{Chairs: 3, Bots: bots}, Seats: []*linkpb.Seat{{Player: 1, Ticket: 101}, {Player: 2, Ticket: 102}, {Player: 3, Ticket: 103}},
	})
	for player := players + 1; player <= 3; player++ {
		r.leaves(player)
		r.wantFreed(fmt.Sprintf("[%d] [%d] false", player, 100+player))
	}
	r.readInventories(10)
	for r.table.Phase() != tablepb.Phase_PLAYING {
		r.wait()
	}
	return r
}

func TestWhichLeaversAreUnsettled(t *testing.T) {
	for name, c := range map[string]struct {
		level uint32
		spec  *linkpb.CreateTable
		want  bool
	}{
		"a queue's table":        {leaversLevel, &linkpb.CreateTable{}, true},
		"an older table":         {leaversLevel - 1, &linkpb.CreateTable{}, false},
		"a room without changes": {leaversLevel, &linkpb.CreateTable{Queue: "private"}, false},
		"a match":                {leaversLevel, &linkpb.CreateTable{Timers: matchTimers}, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := wallets
			f.active = []int{1}
			r := f.dealFirst(t, c.level, c.spec)
			r.play("0:resign")
			r.wantFreed(fmt.Sprint("[1] [] ", c.want))
		})
	}
}

func TestResigningVoidsNoHandThatChangesInventories(t *testing.T) {
	alone := func() *linkpb.CreateTable {
		return &linkpb.CreateTable{Unrated: true, Seats: []*linkpb.Seat{{Player: 1}, {}}}
	}
	duel := wallets
	duel.scores = []int64{1, 0}
	duel.inBothForms(t, "", func(t *testing.T, f fixture) {
		for level, want := range map[uint32]int{leaversLevel: 1, leaversLevel - 1: 0} {
			r := f.dealFirst(t, level, alone())
			r.play("0:resign")
			hands, ended := r.finish()
			if len(hands) != want || ended.Voided != (want == 0) || want == 1 && string(hands[0].InventoryChanges[0]) != coin {
				t.Errorf("level %d: %d hands, %v", level, len(hands), ended)
			}
		}
		r := f.open(t, leaversLevel, alone())
		r.play("0:resign")
		if !r.table.Voided() {
			t.Error("a resignation before the first deal leaves the round running")
		}
	})
}

func TestAnyMoveEndsAbortsWhereHandsChangeInventories(t *testing.T) {
	f := wallets
	f.perfect = true
	for _, c := range []struct {
		level  uint32
		steps  string
		aborts bool
	}{{leaversLevel, "", true}, {leaversLevel, "0:pass", false}, {leaversLevel - 1, "0:pass", true}} {
		r := f.dealFirst(t, c.level, &linkpb.CreateTable{})
		r.play(c.steps)
		if got := r.apply(from(r.table.Message().Seats[1], &tablepb.Move{Action: abort})); got != c.aborts {
			t.Errorf("%+v: the abort is accepted: %t", c, got)
		}
	}
}

func TestOpenTableSettlesALeaver(t *testing.T) {
	r := openWallets(t, 3, 0)
	r.leaves(3)
	r.wantFreed("[3] [103] true")
	r.play("0:end")
	r.wantFreed("")
	r.apply(settledCommand(1))
	r.wantFreed("[3] [103] false")
	r.leaves(2)
	r.wantFreed("[2] [102] false")
}

func TestReturningLeaverIsReadAfterTheHand(t *testing.T) {
	for _, freed := range []bool{true, false} { // a new leader may never log the command
		r := openWallets(t, 3, 0)
		r.leaves(3)
		if freed {
			r.wantFreed("[3] [103] true")
		}
		r.arrives(3, 203)
		duringHand := r.table.LacksInventories()
		r.play("0:end")
		if duringHand || r.table.LacksInventories() {
			t.Error("the table reads the inventory before the hand has changed it")
		}
		r.apply(settledCommand(1))
		r.wantFreed("[3] [103] false")
		r.readInventories(20)
		r.wantDealt("queue [{{11}} {{12}} {{23}}]")
	}
}

func TestRunningTableDealsWithoutAnUnreadNewcomer(t *testing.T) {
	r := openWallets(t, 2, 3)
	r.arrives(4, 104) // at the bot's chair
	r.play("0:end")
	ended := r.now
	r.wantDealt("queue [{{11}} {{12}} {{0}}]")
	if r.now-ended != 1000 || r.delays() != nil {
		t.Errorf("the hand is dealt after %d ms, with the delays %v", r.now-ended, r.delays())
	}
	r.readInventories(20)
	r.play("0:end")
	r.wantDealt("queue [{{11}} {{12}} {{24}}]")
}

func TestUnreadNewcomerLosesTheChairAndVoidsNothing(t *testing.T) {
	r := openWallets(t, 3, 0)
	r.play("0:end")
	r.apply(settledCommand(1))
	r.leaves(3)
	r.wantFreed("[3] [103] false")
	r.arrives(4, 104)
	arrived := r.now
	if idle := r.table.Attendance().GetAttendance().GetIdle(); fmt.Sprint(idle) != "[104]" {
		t.Errorf("the coordinator is told that the stays %v cannot play", idle)
	}
	for r.table.Holds(game.PlayerID(4)) && !r.table.Over() {
		r.wait()
	}
	if got := fmt.Sprint(r.now-arrived, r.delays(), r.table.Over()); got != "300000 [UNAVAILABLE] false" {
		t.Errorf("got %s", got)
	}
}

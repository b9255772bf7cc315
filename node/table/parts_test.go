package table

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// twoSeats returns the facts of a round between hands, with an attached player and a bot. A part needs no Table.
func twoSeats(p *policy.Behaviour) facts {
	seats := seatList{{player: 7, Seat: clock.Seat{Attached: true}}, {Seat: clock.Seat{Bot: true}}}
	return facts{&terms{policy: p, timing: &tablepb.Timing{}}, &round{seats: seats, phase: tablepb.Phase_BETWEEN}}
}

func TestEventsRollBackToTheirMark(t *testing.T) {
	ev := events{facts: twoSeats(&policy.Behaviour{}), cmd: &command{}}
	ev.broadcast(pausedEvent(false))
	ev.mark()
	ev.broadcast(pausedEvent(true))
	if got := len(ev.cmd.out.Pushes); got != 2 {
		t.Fatalf("%d pushes, want the attached seat's 2", got)
	}
	ev.rollBack()
	if pushes, last := len(ev.cmd.out.Pushes), ev.seats[1].stream.last(); pushes != 1 || last != 1 {
		t.Errorf("%d pushes and %d events are left, want 1 of each", pushes, last)
	}
}

func newClocks(p *policy.Behaviour) *clocks {
	f, cmd := twoSeats(p), &command{now: 1000}
	seats := []*clock.Seat{&f.seats[0].Seat, &f.seats[1].Seat}
	return &clocks{Clock: clock.Clock{Policy: p, Seats: seats}, facts: f, cmd: cmd, events: &events{facts: f, cmd: cmd}}
}

func TestClocksNumberEachTimer(t *testing.T) {
	c := newClocks(&policy.Behaviour{})
	for _, step := range []struct {
		ms         uint32
		timer, due uint64
	}{{5, 1, 1005}, {0, 1, 0}, {9, 2, 1009}} {
		c.arm(step.ms)
		if c.timer != step.timer || c.timerDue != step.due {
			t.Errorf("after arm(%d), timer %d is due at %d; want %d at %d", step.ms, c.timer, c.timerDue, step.timer, step.due)
		}
	}
}

func TestClocksTellOnlyTheSeatOfSecretAutoPlay(t *testing.T) {
	c := newClocks(&policy.Behaviour{})
	lasts := func() [2]uint64 { return [2]uint64{c.seats[0].stream.last(), c.seats[1].stream.last()} }
	c.setAuto(0, true, wirepb.AutoPlayChanged_TIMEOUTS)
	if got := lasts(); got != [2]uint64{1, 0} {
		t.Errorf("after a secret switch, the streams end at %v", got)
	}
	c.switchTo(0, true, wirepb.AutoPlayChanged_AWAY)
	if got := lasts(); got != [2]uint64{1, 1} {
		t.Errorf("after a public switch, the streams end at %v", got)
	}
}

func newInventories() *inventories {
	inv := &inventories{facts: twoSeats(&policy.Behaviour{})}
	inv.timing.Rounds = &tablepb.Rounds{Inventories: &tablepb.InventoryTerms{Initial: []byte(`{"gold":1}`), Changes: true}}
	return inv
}

func TestInventoriesTimeTheWait(t *testing.T) {
	inv := newInventories()
	for _, step := range []struct {
		waited        uint64
		long, tooLong bool
	}{{0, false, false}, {announceWaitAfter - 1, false, false}, {announceWaitAfter, true, false}, {voidWaitAfter, true, true}} {
		if long, tooLong := inv.await(100 + step.waited); long != step.long || tooLong != step.tooLong {
			t.Errorf("after %d ms: long %t, too long %t", step.waited, long, tooLong)
		}
	}
	inv.isMatch = true
	if _, tooLong := inv.await(100 + voidWaitAfter); tooLong {
		t.Error("the wait voids a correspondence match")
	}
	inv.adopt(&tablepb.Inventories{Entries: []*tablepb.Inventories_Entry{{Player: 7, Json: []byte(`{}`)}}})
	if long, _ := inv.await(200 + voidWaitAfter); long || inv.due() != 0 {
		t.Error("the wait continues after the inventory has arrived")
	}
}

func TestInventoriesSettleNoChangeOfABot(t *testing.T) {
	inv := newInventories()
	if got := string(inv.of(inv.seats[1])); got != `{"gold":1}` {
		t.Errorf("a bot has the inventory %s, want the initial one", got)
	}
	change := []byte(`{"gold":2}`)
	got := inv.changes(game.Result{InventoryChanges: [][]byte{change, change}})
	if !slices.EqualFunc(got, [][]byte{change, nil}, slices.Equal) {
		t.Errorf("the changes are %q", got)
	}
}

func TestSpectatorsKeepAnEndedHandOnlyWhileWatching(t *testing.T) {
	var s spectators
	r := &record{deal: []byte("deal"), entries: make([]*wirepb.ArchiveEntry, 1, 4)}
	r.entries[0] = &wirepb.ArchiveEntry{LogMs: 5}
	s.handEnded(r, 1)
	if s.ended.hand != 0 {
		t.Errorf("hand %d is kept without spectators", s.ended.hand)
	}
	s.watching = true
	s.handEnded(r, 2)
	if got := s.ended; got.hand != 2 || !got.over || cap(got.entries) != 1 || !proto.Equal(got.entries[0], r.entries[0]) {
		t.Errorf("the kept recording is %+v", got)
	}
}

func TestTurnGoesWithEachSeatsLastEvent(t *testing.T) {
	ev := events{facts: twoSeats(&policy.Behaviour{}), cmd: &command{}}
	shared := []byte("to both")
	step := game.Step{Events: []game.Event{{Seats: [][]byte{shared, shared}}, {Seats: [][]byte{[]byte("to seat 0"), nil}}}}
	ev.sendStep(step, encode(&wirepb.TableEvent{Turn: &wirepb.Turn{}}))
	for seat, want := range [][]bool{{false, true}, {true}} {
		var hasTurn []bool
		for _, payload := range ev.seats[seat].stream.events {
			var e wirepb.TableEvent
			if err := proto.Unmarshal(payload, &e); err != nil {
				t.Fatal(err)
			}
			hasTurn = append(hasTurn, e.Turn != nil)
		}
		if !slices.Equal(hasTurn, want) {
			t.Errorf("the events of seat %d have the turn: %v, want %v", seat, hasTurn, want)
		}
	}
}

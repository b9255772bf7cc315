package state

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func asUnsettled(c *coordpb.Command) *coordpb.Command {
	c.GetEnded().Unsettled = true
	return c
}

// leavesEarly lets guest i leave a new table of mahjong, which continues. The state is then restored from a snapshot.
func (c casino) leavesEarly(i int) game.TableID {
	c.t.Helper()
	c.expect(order("left", c.all[i].Player, 0, 0, 0), wirepb.Code_OK)
	item := c.item()
	c.confirm(item)
	table := game.TableID(item.Table)
	for range 2 { // a shard repeats a message whose answer was lost
		c.one(asUnsettled(ended(table, c.all[i].Player)))
	}
	restored, err := Restore(c.bytes())
	if err != nil || !bytes.Equal(restored.bytes(), c.bytes()) {
		c.t.Fatalf("the snapshot differs: %v", err)
	}
	c.State = restored
	c.at(i, 0)
	return table
}

// leavesOpenTable lets guest i start an open table in a new room, and leave it unsettled. It returns the table and that stay's seat.
func (c casino) leavesOpenTable(i int) (game.TableID, *linkpb.Seat) {
	c.t.Helper()
	c.ask(i, create(openPlay(3)), wirepb.Code_OK)
	c.ask(i, start, wirepb.Code_OK)
	c.do(0, matchWith(1))
	item := c.item()
	table := game.TableID(item.Table)
	c.confirm(item)
	c.one(asUnsettled(staysEnd(table, true, item.Seats[0])))
	return table, item.Seats[0]
}

// waitsUnsettled checks that a guest has a ticket that gets no table, and that its progress says why.
func (c casino) waitsUnsettled(i int) uint64 {
	c.t.Helper()
	c.pairAndConfirm()
	ticket := c.one(binding(c.all[i])).Ticket
	if p := c.progressOf(ticket); !p.GetUnsettled() || p.Full || p.BotsInMs != 0 {
		c.t.Fatalf("ticket %d of player %d has the progress %v", ticket, i, p)
	}
	return ticket
}

func TestLeaverWaitsWhileOthersPlay(t *testing.T) {
	c := newCasino(t, 4)
	left := c.leavesEarly(0)
	c.joins(0, "cash", wirepb.Code_OK)
	table, seats := c.starts(1, 2)
	ticket := c.waitsUnsettled(0)
	c.confirm(c.arrives(3, table))
	c.one(staysEnd(table, true, seats[0]))

	var teller Teller
	told := func() int { return len(teller.Tell(c.Overview(nil, time.Time{}, 0), time.Time{})) }
	if first, again := told(), told(); first != 1 || again != 0 {
		t.Errorf("%d and %d pushes during the wait", first, again)
	}
	c.one(ended(left, c.all[0].Player))
	c.one(asUnsettled(ended(left, c.all[0].Player))) // overtaken by the table's last message
	if p := c.progressOf(ticket); p.Unsettled || told() != 1 || c.tables.Get(left) != nil || c.tables.AnyUnsettled() {
		t.Errorf("after the round, the progress is %v", p)
	}
	c.pairAndConfirm()
	c.at(0, table)
}

func TestLeaverWaitsOnlyForThatGame(t *testing.T) {
	c := newCasino(t, 2)
	left := c.leavesEarly(0)
	gomoku := playing(2, true)
	gomoku.Game = "gomoku"
	c.ask(0, create(gomoku), wirepb.Code_OK)
	c.ask(0, start, wirepb.Code_OK)
	if ticket := c.live.Get(c.room(0).Ticket()); c.unsettled(ticket) {
		t.Error("a ticket for another game waits")
	}
	c.ask(0, leave, wirepb.Code_OK)

	live := order("next", c.all[1].Player, c.all[0].Player, 0, 0)
	c.expect(live, wirepb.Code_AT_TABLE)
	if err := c.RefusePlay(live.GetOpen().Play); !strings.Contains(err.Error(), "inventory") {
		t.Errorf("the backend is told: %v", err)
	}
	match := order("match", c.all[0].Player, 0, 0, 0).GetOpen().Play
	match.Timers = &linkpb.Timers{Correspondence: true}
	if err := c.RefusePlay(match); err != nil {
		t.Errorf("a correspondence match waits: %v", err)
	}
	c.endTable(left) // as when its shard is lost
	c.expect(live, wirepb.Code_OK)
}

func TestRoomWaitsForItsLeaver(t *testing.T) {
	c := newCasino(t, 2)
	left := c.leavesEarly(0)
	for i := range c.all {
		c.ask(i, create(playing(4, true)), wirepb.Code_OK)
		c.ask(i, start, wirepb.Code_OK)
	}
	if p := c.progressOf(c.room(1).Ticket()); p != nil {
		t.Errorf("another room has the progress %v", p)
	}
	c.one(headroom(&coordpb.Budget{Shares: []*coordpb.Share{{Shards: []uint32{uint32(left.Shard())}, Weight: 1, Limit: 1}}}))
	if p := c.progressOf(c.room(1).Ticket()); p.GetPlace() != 1 {
		t.Errorf("the leaver takes a place in line: %v", p)
	}
	c.one(headroom())
	c.waitsUnsettled(0)
	c.one(ended(left))
	if tables := c.pairAndConfirm(); len(tables) != 1 {
		t.Errorf("the room gets the tables %v", tables)
	}
}

func TestOpenTableSettlesEachStay(t *testing.T) {
	c := newCasino(t, 2)
	table, first := c.leavesOpenTable(0)

	c.ask(0, sit, wirepb.Code_OK) // the same table does not make its player wait
	second := c.item()
	c.confirm(second)
	c.one(staysEnd(table, true, second.Arrival.Seats[0]))
	c.expect(seatOrder("again", table, c.all[0].Player), wirepb.Code_OK)
	third := c.item()
	c.confirm(third)
	c.one(staysEnd(table, true, third.Arrival.Seats[0]))

	c.ask(0, leave, wirepb.Code_OK)
	c.joins(0, "cash", wirepb.Code_OK)
	ticket := c.waitsUnsettled(0)
	c.one(staysEnd(table, true, first))
	c.one(asUnsettled(staysEnd(table, true, first))) // a late duplicate
	if c.progressOf(ticket).Unsettled {
		t.Error("the player waits after the stay is settled")
	}
}

func TestLeaverWaitsForAChairInARoom(t *testing.T) {
	for name, then := range map[string]struct {
		act    func(c casino, table game.TableID)
		lost   game.Code
		seated bool
	}{
		"nothing":         {func(casino, game.TableID) {}, wirepb.Code_OK, true},
		"leaves the room": {func(c casino, _ game.TableID) { c.ask(1, leave, wirepb.Code_OK) }, wirepb.Code_OK, false},
		"is kicked":       {func(c casino, _ game.TableID) { c.ask(0, kick(c.all[1].Player), wirepb.Code_OK) }, wirepb.Code_KICKED, false},
		"the table fills": {func(c casino, table game.TableID) {
			c.expect(seatOrder("last", table, c.all[2].Player), wirepb.Code_OK)
			c.confirm(c.item())
		}, wirepb.Code_TABLE_FULL, false},
		"the table closes": {func(c casino, table game.TableID) {
			c.one(staysEnd(table, false))
			c.ask(1, ready(c.room(0).PlayRevision()), wirepb.Code_OK)
			c.ask(0, start, wirepb.Code_OK)
			c.ask(1, leave, wirepb.Code_OK)
		}, wirepb.Code_TABLE_GONE, false},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCasino(t, 3)
			left := c.leavesEarly(1)
			c.ask(0, create(openPlay(2)), wirepb.Code_OK)
			c.ask(0, start, wirepb.Code_OK)
			table := c.pairAndConfirm()[0]
			c.ask(1, enter(c.room(0).Code()), wirepb.Code_OK)
			player := c.all[1].Player
			ticket, shown := c.waitsUnsettled(1), c.Room(player)
			if shown.Ticket != ticket || c.Room(c.all[0].Player).Ticket != 0 {
				t.Errorf("ticket %d is not the leaver's own", ticket)
			}
			then.act(c, table)
			c.one(ended(left))
			if then.seated {
				c.confirm(c.item())
				c.at(1, table)
			}
			got, room := c.one(binding(c.all[1])), c.Room(player)
			if got.Ticket != 0 || c.live.Waiting() != 0 || room.Ticket != 0 || (got.Table != 0) != then.seated {
				t.Errorf("the player has %+v in the room %v", got, room)
			}
			if lost := got.Lost.Message().GetCode(); lost != then.lost && c.room(1) != nil {
				t.Errorf("the ticket has ended with %v, want %v", lost, then.lost)
			}
		})
	}
}

func TestCancelledWaitForAChairChangesTheRoom(t *testing.T) {
	c := newCasino(t, 2)
	c.leavesEarly(1)
	c.ask(0, create(openPlay(2)), wirepb.Code_OK)
	c.ask(0, start, wirepb.Code_OK)
	c.pairAndConfirm()
	c.ask(1, enter(c.room(0).Code()), wirepb.Code_OK)
	before := c.Room(c.all[1].Player)
	c.expect(cancel(c.all[1], c.numbers[1]+1, before.Ticket), wirepb.Code_OK)
	if after := c.Room(c.all[1].Player); after.Ticket != 0 || after.Revision <= before.Revision {
		t.Errorf("the room was %v and is %v", before, after)
	}
}

func TestLeaverOfTwoStaysWaitsForBoth(t *testing.T) {
	c := newCasino(t, 2)
	left, first := c.leavesOpenTable(1)
	c.ask(1, sit, wirepb.Code_OK)
	second := c.item()
	c.confirm(second)
	c.one(asUnsettled(staysEnd(left, true, second.Arrival.Seats[0])))
	c.ask(1, leave, wirepb.Code_OK)

	c.ask(0, create(openPlay(2)), wirepb.Code_OK)
	c.ask(0, start, wirepb.Code_OK)
	table := c.pairAndConfirm()[0]
	c.ask(1, enter(c.room(0).Code()), wirepb.Code_OK)
	c.one(staysEnd(left, true, first))
	c.waitsUnsettled(1)
	c.one(staysEnd(left, true, second.Arrival.Seats[0]))
	c.confirm(c.item())
	c.at(1, table)
}

func TestForgottenLeaverIsSettled(t *testing.T) {
	c := newCasino(t, 1)
	left := c.leavesEarly(0)
	c.one(tookOver(func(s *coordpb.Settings) { s.MaxIdle = 0 }))
	c.one(guest(""))
	if c.players.Get(c.all[0].Player) != nil {
		t.Fatal("the coordinator still remembers the player")
	}
	c.expect(ended(left), wirepb.Code_OK)
	if c.tables.AnyUnsettled() {
		t.Error("the player is still unsettled")
	}
}

func TestPlaysFromThePairingToTheSettlement(t *testing.T) {
	c := newCasino(t, 3)
	plays := func(when string, i int, want bool) {
		t.Helper()
		if got := c.InventoryHeld(c.all[i].Player, "mahjong"); got != want || c.InventoryHeld(c.all[i].Player, "gomoku") {
			t.Errorf("%s: got %t, want %t, and only for that game", when, got, want)
		}
	}
	left := c.leavesEarly(0)
	plays("after leaving", 0, true)
	c.endTable(left) // as when its shard is lost
	plays("after the table's end", 0, false)

	c.joins(0, "cash", wirepb.Code_OK)
	c.joins(1, "cash", wirepb.Code_OK)
	plays("in the queue", 0, false)
	c.do(queueconfig.DefaultStartAfterMs, matchWith(1))
	plays("before the shard has answered", 0, true)
	item := c.item()
	c.confirm(item)
	plays("at the table", 0, true)
	arrival := c.arrives(2, game.TableID(item.Table))
	plays("on the way to an open table", 2, true)
	c.confirm(arrival)
	c.one(asUnsettled(staysEnd(game.TableID(item.Table), true, arrival.Arrival.Seats[0])))
	plays("after leaving an open table", 2, true)
	c.one(staysEnd(game.TableID(item.Table), true, arrival.Arrival.Seats[0]))
	plays("after its last hand's settlement", 2, false)
	c.expect(order("next", c.all[2].Player, 0, 0, 0), wirepb.Code_OK)
	plays("on the way to a backend's table", 2, true)
}

package state

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// cashQueue has open tables of two to three players.
func cashQueue(rules string) []*coordpb.Queue {
	q := Queue{Name: "cash", Modes: []Mode{{Name: "m", Game: "mahjong", Rules: rules, Seats: 3, MinSeats: 2}}, Timers: Timers{OpenSeats: new(true)}}
	return QueueMessages(Settings{Queues: []Queue{q}}.WithDefaults().Queues, newest)
}

func setQueues(queues []*coordpb.Queue) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Queues{Queues: &coordpb.Queues{Queues: queues}}}
}

// capable marks a login as coming from a client that supports open tables.
func capable(c *coordpb.Command) *coordpb.Command {
	for _, place := range []*coordpb.Place{c.GetGuest().GetPlace(), c.GetResume().GetPlace()} {
		if place != nil {
			place.OpenTables = true
		}
	}
	return c
}

func sit(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Sit{Sit: true} }

func openPlay(chairs uint32) *coordpb.RoomPlay {
	return &coordpb.RoomPlay{Game: "mahjong", Seats: chairs, MinSeats: 2, Hands: game.MaxRoundHands, Open: true}
}

// seatOrder is a backend's order to seat a player.
func seatOrder(key string, table game.TableID, id game.PlayerID) *coordpb.Command {
	c := order(key, id)
	c.GetOpen().Play.Open, c.GetOpen().Play.Order.Table = true, uint64(table)
	return c
}

// staysEnd is the message of an open table that releases these seats.
func staysEnd(table game.TableID, continues bool, seats ...*linkpb.Seat) *coordpb.Command {
	m := &coordpb.Ended{Table: uint64(table), Continues: continues}
	for _, seat := range seats {
		m.Players, m.Tickets = append(m.Players, seat.Player), append(m.Tickets, seat.Ticket)
	}
	return &coordpb.Command{Body: &coordpb.Command_Ended{Ended: m}}
}

// casino is a fixture with the queues "cash" and "bench", and guests whose clients support open tables.
type casino struct{ *people }

func newCasino(t *testing.T, n int) casino {
	c := casino{&people{world: newWorld(t, nil), numbers: make([]uint64, n)}}
	c.one(setQueues(append(cashQueue("{}"), c.config.Queue("bench"))))
	for range n {
		c.all = append(c.all, c.one(capable(guest(""))))
	}
	return c
}

func (c casino) joins(i int, queue string, want game.Code) {
	c.t.Helper()
	c.numbers[i]++
	if got := c.one(join(c.all[i], c.numbers[i], queue)).Code; got != want {
		c.t.Fatalf("player %d joins %s: %v, want %v", i, queue, got, want)
	}
}

// item continues from a snapshot, as a new leader may, and returns the only outbox item.
func (c casino) item() *linkpb.CreateTable {
	c.t.Helper()
	restored, err := Restore(c.bytes())
	if err != nil || !bytes.Equal(restored.bytes(), c.bytes()) {
		c.t.Fatalf("the snapshot differs: %v", err)
	}
	c.State = restored
	if len(c.unconfirmed()) != 1 {
		c.t.Fatalf("%d outbox items", len(c.unconfirmed()))
	}
	return c.unconfirmed()[0].Create
}

func (c casino) confirm(item *linkpb.CreateTable) *Effects {
	return c.do(0, created(game.TableID(item.Table), false))
}

// starts gives guests a new table of the queue "cash".
func (c casino) starts(players ...int) (game.TableID, []*linkpb.Seat) {
	c.t.Helper()
	for _, i := range players {
		c.joins(i, "cash", wirepb.Code_OK)
	}
	c.do(queueconfig.DefaultStartAfterMs, matchWith(1))
	item := c.item()
	if item.Open == nil || !item.Unrated {
		c.t.Fatalf("no open table but %v", item)
	}
	c.confirm(item)
	return game.TableID(item.Table), item.Seats
}

// arrives queues a guest, who must get a chair at once.
func (c casino) arrives(i int, table game.TableID) *linkpb.CreateTable {
	c.t.Helper()
	c.joins(i, "cash", wirepb.Code_OK)
	c.do(0, matchWith(1))
	item := c.item()
	if item.GetArrival().GetTable() != uint64(table) {
		c.t.Fatalf("player %d gets %v, want a chair at %v", i, item, table)
	}
	return item
}

func (c casino) at(i int, want game.TableID) {
	c.t.Helper()
	if got := c.one(binding(c.all[i])).Table; got != want {
		c.t.Fatalf("player %d is at %v, want %v", i, got, want)
	}
}

func (c casino) departs(want ...Forfeit) {
	c.t.Helper()
	if got := c.Forfeits(); !slices.Equal(got, want) {
		c.t.Fatalf("the leader is to send %+v, want %+v", got, want)
	}
}

func TestQueueFillsTheTableThatWaitsFirst(t *testing.T) {
	c := newCasino(t, 7)
	emptier, left := c.starts(0, 1, 2)
	fuller, _ := c.starts(3, 4)
	c.one(staysEnd(emptier, true, left[:2]...))
	if e := c.confirm(c.arrives(5, emptier)); len(e.notices) != 1 || e.notices[0].table != emptier || !e.notices[0].open {
		t.Errorf("notices %+v", e.notices)
	}
	c.arrives(6, min(emptier, fuller)) // both have two players
	list := c.Overview(nil, time.Time{}, 0).Reply().Queues
	if m := list[0].Modes[0]; m.Playing != 5 || !m.OpenSeats || !m.OpenEnded || list[0].Rated || list[1].Rated { // the second is bench
		t.Errorf("the queues are listed as %v", list)
	}
}

func TestPlayersRaceForTheLastChair(t *testing.T) {
	c := newCasino(t, 4)
	table, _ := c.starts(0, 1)
	c.joins(2, "cash", wirepb.Code_OK)
	c.joins(3, "cash", wirepb.Code_OK)
	c.do(0, matchWith(1), matchWith(2))
	item := c.item()
	if got := c.one(cancel(c.all[2], 2, c.players.Get(c.all[2].Player).Ticket)).Code; got != wirepb.Code_BUSY {
		t.Errorf("a cancel during the reservation gets %v", got)
	}
	c.confirm(item)
	c.confirm(item)
	c.at(2, table)
	c.at(3, 0)
	if got := c.one(cancel(c.all[2], 2, 1)); got.Code != wirepb.Code_AT_TABLE || got.Table != table || c.live.Waiting() != 1 {
		t.Errorf("its retry gets %+v, and %d tickets wait", got, c.live.Waiting())
	}
}

func TestPartyArrivesTogether(t *testing.T) {
	c := newCasino(t, 4)
	table, seats := c.starts(0, 1)
	c.ask(2, create(party("cash", "")), wirepb.Code_OK)
	c.ask(3, enter(c.room(2).Code()), wirepb.Code_OK)
	c.ask(3, ready(c.room(2).PlayRevision()), wirepb.Code_OK)
	c.ask(2, start, wirepb.Code_OK)
	if due, _ := c.MatchDue(c.now); due {
		t.Fatal("a party of two gets one chair")
	}
	c.do(0, staysEnd(table, true, seats[0]), matchWith(1))
	c.confirm(c.item())
	c.at(2, table)
	c.at(3, table)
}

func TestOldPartyKeepsItsCompanyFromFreeChairs(t *testing.T) {
	c := newCasino(t, 7)
	queues := cashQueue("{}")
	queues[0].Modes[0].Seats, queues[0].Modes[0].MinSeats = 5, 4
	c.one(setQueues(queues))
	table, _ := c.starts(0, 1, 2, 3)
	c.ask(4, create(party("cash", "")), wirepb.Code_OK)
	c.ask(5, enter(c.room(4).Code()), wirepb.Code_OK)
	c.ask(5, ready(c.room(4).PlayRevision()), wirepb.Code_OK)
	c.ask(4, start, wirepb.Code_OK)
	c.do(queueconfig.DefaultStartAfterMs, matchWith(1))
	c.joins(6, "cash", wirepb.Code_OK)
	if due, next := c.MatchDue(c.now); due || next != c.now+30_000 {
		t.Fatalf("a single player gets the free chair: now %t, or in %d ms", due, next-c.now)
	}
	o := c.Overview(nil, time.Time{}, 0)
	o.Count()
	if told := o.Progress(c.players.Get(c.all[4].Player).Ticket, time.Time{}); told.GetPeople() != 3 || told.GetMinSeats() != 4 || told.GetStartsInMs() != 0 {
		t.Errorf("the party is told %v", told)
	}
	if told := o.Progress(c.players.Get(c.all[6].Player).Ticket, time.Time{}); told.GetStartsInMs() != queueconfig.DefaultStartAfterMs {
		t.Errorf("its company is told %v", told)
	}
	c.do(30_000, matchWith(1))
	c.confirm(c.item())
	c.at(6, table)
}

func TestSmallTableIsAnnouncedUntilItStarts(t *testing.T) {
	c := newCasino(t, 2)
	c.joins(0, "cash", wirepb.Code_OK)
	c.joins(1, "cash", wirepb.Code_OK)
	o := c.Overview(nil, time.Time{}, 0)
	o.Count()
	for later, want := range map[time.Duration]uint32{time.Second: queueconfig.DefaultStartAfterMs - 1000, time.Minute: 1} {
		if told := o.Progress(o.waiters[0].ticket, time.Time{}.Add(later)); told.GetStartsInMs() != want {
			t.Errorf("after %v: %v, want a start in %d ms", later, told, want)
		}
	}
}

func TestLateMessagesOfAnOpenTable(t *testing.T) {
	t.Run("a departure overtakes its confirmation, and is repeated after a return", func(t *testing.T) {
		c := newCasino(t, 3)
		table, _ := c.starts(0, 1)
		first := c.arrives(2, table)
		gone := staysEnd(table, true, first.Arrival.Seats...)
		c.one(gone)
		c.confirm(first)
		c.at(2, 0)
		second := c.arrives(2, table)
		c.one(gone)
		c.confirm(second)
		c.one(gone)
		c.at(2, table)
	})
	for _, refused := range []bool{false, true} {
		c := newCasino(t, 3)
		table, _ := c.starts(0, 1)
		item := c.arrives(2, table)
		c.do(0, staysEnd(table, false), created(game.TableID(item.Table), refused))
		c.at(0, 0)
		c.at(2, 0)
		if got := c.Counts(); got.Waiting != 1 || got.Tables+got.Pending != 0 {
			t.Errorf("refused %v after the round's end: %+v, want the ticket back in its queue", refused, got)
		}
	}
}

func TestRefusedArrivalWaitsOrGoesElsewhere(t *testing.T) {
	c := newCasino(t, 3)
	table, _ := c.starts(0, 1)
	first := c.arrives(2, table)
	c.one(created(game.TableID(first.Table), true))
	due, next := c.MatchDue(c.now)
	if due || next != c.now+uint64(c.config.Settings().PassOverMs) {
		t.Fatalf("due %v, next %d at %d", due, next, c.now)
	}
	c.do(uint32(next-c.now), matchWith(1))
	second := c.item()
	if second.Arrival.Seats[0].Ticket == first.Arrival.Seats[0].Ticket {
		t.Error("two stays share an id")
	}
	forGood := created(game.TableID(second.Table), true)
	forGood.GetCreated().Permanent = true
	c.one(forGood)
	if due, _ := c.MatchDue(c.now + 60_000); due || c.live.Waiting() != 1 {
		t.Errorf("due %v, and %d tickets wait", due, c.live.Waiting())
	}
}

func TestArrivalAtAStalledShard(t *testing.T) {
	c := newCasino(t, 3)
	table, _ := c.starts(0, 1)
	item, shard := c.arrives(2, table), uint32(table.Shard())
	c.one(stall(shard))
	tombstone := c.item()
	if !tombstone.Withdrawn || tombstone.Arrival.Seats[0].Ticket != item.Arrival.Seats[0].Ticket || c.live.Waiting() != 1 {
		t.Fatalf("the outbox has %v, and %d tickets wait", tombstone, c.live.Waiting())
	}
	c.confirm(item)
	c.one(staysEnd(table, true, item.Arrival.Seats...))
	c.item()
	c.at(2, 0)

	// The shard is abandoned as lost.
	if tables := c.Tables(table.Shard()); !slices.Equal(tables, []game.TableID{table}) {
		t.Fatalf("the tables to void are %v", tables)
	}
	c.do(0, tend(&coordpb.Tend{Retire: shard}), c.Ending(table))
	c.at(0, 0)
	closed := c.one(&coordpb.Command{Body: &coordpb.Command_Arrange{Arrange: &coordpb.Arrange{Members: c.topology.Members().Number, Close: shard}}})
	if closed.Code != wirepb.Code_OK || len(c.unconfirmed()) != 0 {
		t.Errorf("closing gets %v, and leaves %d items", closed.Code, len(c.unconfirmed()))
	}
}

func TestOpenTablesGiveWay(t *testing.T) {
	for name, command := range map[string]func(game.TableID) *coordpb.Command{
		"to maintenance": func(game.TableID) *coordpb.Command {
			return &coordpb.Command{Body: &coordpb.Command_Maintenance{Maintenance: &coordpb.Maintenance{FromUnixMs: 1, Begun: true}}}
		},
		"on a retiring shard": func(id game.TableID) *coordpb.Command { return tend(&coordpb.Tend{Retire: uint32(id.Shard())}) },
	} {
		t.Run(name, func(t *testing.T) {
			c := newCasino(t, 3)
			table, _ := c.starts(0, 1)
			c.joins(2, "cash", wirepb.Code_OK)
			before := c.Agenda().Forfeits
			c.do(0, command(table), matchWith(1))
			c.departs(Forfeit{Table: table, Closes: true})
			if c.Agenda().Forfeits == before || len(c.unconfirmed()) != 0 {
				t.Errorf("the leader is not woken, or %d items are sent", len(c.unconfirmed()))
			}
		})
	}
	t.Run("to new rules", func(t *testing.T) {
		c := newCasino(t, 4)
		old, _ := c.starts(0, 1)
		c.one(setQueues(cashQueue(`{"blind":2}`)))
		if table, _ := c.starts(2, 3); table == old {
			t.Error("players arrive under the old rules")
		}
	})
	t.Run("to a new version of the game", func(t *testing.T) {
		c := newCasino(t, 4)
		old, _ := c.starts(0, 1)
		upgraded := able()
		upgraded.Games[1].Newest = 2
		for _, m := range c.topology.Members().GetMembers() {
			c.one(reports(m.Name, m.Server, upgraded))
		}
		if table, _ := c.starts(2, 3); table == old {
			t.Error("players arrive at the old version")
		}
	})
}

func TestBannedAndDeletedPlayersAreRemoved(t *testing.T) {
	for _, command := range []func(uint64) *coordpb.Command{
		func(id uint64) *coordpb.Command {
			return &coordpb.Command{Body: &coordpb.Command_Revoke{Revoke: &coordpb.Revoke{Player: id, LastsMs: 1e9, BanEndsUnixMs: token.Indefinite}}}
		},
		func(id uint64) *coordpb.Command {
			return &coordpb.Command{Body: &coordpb.Command_Rename{Rename: &coordpb.Rename{Player: id, Name: "gone", Resign: true}}}
		},
	} {
		c := newCasino(t, 3)
		table, _ := c.starts(0, 1)
		seat := c.arrives(2, table).Arrival.Seats[0]
		c.one(command(seat.Player))
		c.departs() // no removal is due until the shard has confirmed the arrival
		c.confirm(c.item())
		c.departs(Forfeit{Table: table, Player: c.all[2].Player, Stay: seat.Ticket})
		c.one(staysEnd(table, true, seat))
		c.departs()
	}
}

func TestRoomWithAnOpenTable(t *testing.T) {
	c := newCasino(t, 4)
	c.ask(0, create(openPlay(3)), wirepb.Code_OK)
	code := c.room(0).Code()
	c.ask(0, sit, wirepb.Code_TABLE_GONE)
	c.ask(0, start, wirepb.Code_OK)
	c.ask(1, enter(code), wirepb.Code_BUSY)
	c.do(0, matchWith(1))
	first := c.item()
	table := game.TableID(first.Table)
	if want := (&linkpb.OpenSeats{Chairs: 3, MinSeats: 2}); len(first.Seats) != 1 || !proto.Equal(first.Open, want) {
		t.Fatalf("the host alone gets %v", first)
	}
	c.confirm(first)

	c.numbers[1]-- // the retry
	ticket := c.ask(1, enter(code), wirepb.Code_OK).Results[0].Ticket
	if ticket == 0 || c.Room(c.all[1].Player).Ticket != ticket || c.Room(c.all[0].Player).Ticket != 0 {
		t.Errorf("ticket %d is not the guest's own", ticket)
	}
	guest := c.item()
	c.confirm(guest)
	c.at(1, table)
	if len(c.Reminder(c.all[1].Player, ticket)) != 1 {
		t.Error("a retry of room.enter would not repeat Matched")
	}

	// The table outlasts its players, who can return.
	c.one(staysEnd(table, true, first.Seats[0], guest.Arrival.Seats[0]))
	c.ask(1, sit, wirepb.Code_OK)
	c.ask(1, sit, wirepb.Code_ALREADY_QUEUED)
	if e := c.do(0, created(game.TableID(c.item().Table), true)); len(e.lost) != 1 || e.lost[0].code != wirepb.Code_TABLE_FULL {
		t.Errorf("a refusal is reported as %+v", e.lost)
	}
	c.ask(1, sit, wirepb.Code_OK)
	guest = c.item()
	c.confirm(guest)

	// A player who has left the room keeps the chair, until the host kicks that player.
	c.ask(1, leave, wirepb.Code_OK)
	for _, i := range []int{2, 3} {
		c.ask(i, enter(code), wirepb.Code_OK)
		c.confirm(c.item())
	}
	c.ask(0, sit, wirepb.Code_TABLE_FULL)
	c.ask(0, kick(c.all[1].Player), wirepb.Code_OK)
	c.departs(Forfeit{Table: table, Player: c.all[1].Player, Stay: guest.Arrival.Seats[0].Ticket})

	c.one(staysEnd(table, false))
	c.at(2, 0)
	if got := c.Room(c.all[0].Player).Table; got != 0 {
		t.Errorf("the room still shows table %v", got)
	}
}

func TestBackendSeatsOnce(t *testing.T) {
	c := newCasino(t, 3)
	empty := order("table")
	play := openPlay(2)
	play.Order, empty.GetOpen().Play = empty.GetOpen().Play.Order, play
	c.one(empty)
	table := game.TableID(c.item().Table)
	c.one(created(table, false))
	seats := func(key string, i int, want game.Code) {
		t.Helper()
		if got := c.one(seatOrder(key, table, c.all[i].Player)).Code; got != want {
			t.Fatalf("%s: %v, want %v", key, got, want)
		}
	}
	seats("a", 0, wirepb.Code_OK)
	seats("a", 0, wirepb.Code_ALREADY_DECIDED)
	c.confirm(c.item())
	seats("a again", 0, wirepb.Code_AT_TABLE)
	seats("b", 1, wirepb.Code_OK)
	seats("c", 2, wirepb.Code_TABLE_FULL)

	// The shard has accepted b, and the table ends before that is confirmed.
	item := c.item()
	c.one(staysEnd(table, false, item.Arrival.Seats...))
	c.at(1, 0)
	seats("b", 1, wirepb.Code_ALREADY_DECIDED)
	seats("c", 2, wirepb.Code_TABLE_GONE)
	if r, confirmed := c.Receipt([]byte("b"), ""); !confirmed || r.Table != uint64(table) || !item.Arrival.Fresh {
		t.Errorf("the receipt is %v, confirmed %v", r, confirmed)
	}
}

func TestReleasedClientsLearnOfNoOpenTable(t *testing.T) {
	c := newCasino(t, 3)
	downgrade := func(i int) Result {
		c.all[i], c.numbers[i] = c.one(resume(c.all[i].Player)), 0
		return c.all[i]
	}
	c.joins(2, "cash", wirepb.Code_OK)
	if login := downgrade(2); login.Ticket != 0 || login.Lost.code != wirepb.Code_VERSION_UNSUPPORTED {
		t.Errorf("a waiting ticket becomes %+v", login)
	}
	c.joins(2, "cash", wirepb.Code_VERSION_UNSUPPORTED)
	c.ask(2, create(openPlay(3)), wirepb.Code_VERSION_UNSUPPORTED)
	c.ask(2, create(party("cash", "")), wirepb.Code_VERSION_UNSUPPORTED)

	c.ask(0, create(playing(3, false)), wirepb.Code_OK)
	code := c.room(0).Code()
	c.ask(2, enter(code), wirepb.Code_OK)
	c.ask(0, change(openPlay(3)), wirepb.Code_OK)
	c.ask(2, ready(c.room(0).PlayRevision()), wirepb.Code_VERSION_UNSUPPORTED)
	c.ask(0, start, wirepb.Code_VERSION_UNSUPPORTED)
	c.ask(2, leave, wirepb.Code_OK)
	c.ask(2, enter(code), wirepb.Code_VERSION_UNSUPPORTED)
	c.ask(0, start, wirepb.Code_OK)
	table := c.seated().ID()
	if login := downgrade(0); login.Table != 0 || c.Room(login.Player).Table != 0 {
		t.Errorf("the login or the room names the table: %+v", login)
	}

	c.one(seatOrder("a", table, c.all[2].Player))
	item := c.item()
	if e := c.confirm(item); len(e.notices) != 0 {
		t.Errorf("notices %+v", e.notices)
	}
	c.at(2, 0)
	c.joins(2, "bench", wirepb.Code_BUSY)
	c.departs(Forfeit{Table: table, Player: c.all[2].Player, Stay: item.Arrival.Seats[0].Ticket})
	c.one(staysEnd(table, true, item.Arrival.Seats...))
	c.numbers[2]-- // the retry
	c.joins(2, "bench", wirepb.Code_OK)
}

func TestSessionFromBeforeTheUpgradeAnnouncesOpenTablesLater(t *testing.T) {
	c := newCasino(t, 0)
	j := join(c.one(guest("")), 1, "cash")
	j.GetJoin().OpenTables = true
	if got := c.one(j).Code; got != wirepb.Code_OK {
		t.Error(got)
	}
}

func TestAnAbsentPlayerGetsNoChair(t *testing.T) {
	c := newCasino(t, 3)
	table, _ := c.starts(0, 1)
	c.joins(2, "cash", wirepb.Code_OK)
	holder := []*coordpb.Holder{{Ticket: c.players.Get(c.all[2].Player).Ticket, Epoch: c.all[2].Epoch}}
	c.one(&coordpb.Command{Body: &coordpb.Command_Presence{Presence: &coordpb.Presence{Away: holder}}})
	c.do(0, matchWith(1))
	if items := c.unconfirmed(); len(items) != 0 {
		t.Fatalf("the absent player is sent to a table: %v", items[0].Create)
	}
	c.one(&coordpb.Command{Body: &coordpb.Command_Presence{Presence: &coordpb.Presence{Back: holder}}})
	c.do(0, matchWith(2))
	c.confirm(c.item())
	c.at(2, table)
}

package state

import (
	"slices"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// reports applies a table's attendance, with a letter for each seat: i = idle, m = movable, t = it has something to lose.
func (c casino) reports(table game.TableID, seats []*linkpb.Seat, revision uint64, states string) {
	a := &linkpb.Attendance{Revision: revision, Stranded: true}
	for i, state := range states {
		switch state {
		case 'i':
			a.Idle = append(a.Idle, seats[i].Ticket)
		case 'm':
			a.Movable = append(a.Movable, seats[i].Ticket)
		}
	}
	end := staysEnd(table, true)
	end.GetEnded().Attendance = a
	c.one(end)
}

func (c casino) releases(table game.TableID, reason string, seat *linkpb.Seat) {
	end := staysEnd(table, true, seat)
	end.GetEnded().Reasons = []string{reason}
	c.one(end)
}

// plan names the regrouping step that is due for a table: "move", "offer", "withdraw", or "wait" if there is none.
func (c casino) plan(table game.TableID) string {
	for _, f := range c.Forfeits() {
		switch m := f.Regroup.Message(); {
		case f.Table != table:
		case len(m.Moves) > 0:
			return "move"
		case m.Offers:
			return "offer"
		default:
			return "withdraw"
		}
	}
	return "wait"
}

func (c casino) guestAt(seat *linkpb.Seat) int {
	return slices.IndexFunc(c.all, func(p Result) bool { return uint64(p.Player) == seat.Player })
}

// twoTables fills two tables, and then frees chairs until table i has one player for each letter of states[i] (see casino.reports).
func twoTables(t *testing.T, states [2]string) (c casino, ids [2]game.TableID, seats [2][]*linkpb.Seat) {
	c = newCasino(t, 8)
	ids[0], seats[0] = c.starts(0, 1, 2)
	ids[1], seats[1] = c.starts(3, 4, 5)
	for i, letters := range states {
		c.one(staysEnd(ids[i], true, seats[i][len(letters):]...))
		c.reports(ids[i], seats[i], 1, letters)
	}
	return c, ids, seats
}

func TestLonePlayersMeet(t *testing.T) {
	for states, want := range map[[2]string][2]string{
		{"t", "t"}:     {"offer", "offer"},
		{"m", "t"}:     {"move", "wait"},
		{"t", "m"}:     {"wait", "move"},
		{"m", "tii"}:   {"wait", "offer"}, // the only free chairs are at the first table
		{"t", "mii"}:   {"wait", "move"},
		{"mii", "tii"}: {"move", "offer"}, // they meet at a new table
		{"m", "tt"}:    {"move", "wait"},
		{"t", "tt"}:    {"offer", "wait"},
		{"m", "ttt"}:   {"wait", "wait"},
		{"m", "i"}:     {"wait", "wait"},
		{"mii", ""}:    {"wait", "wait"},
	} {
		c, ids, _ := twoTables(t, states)
		if got := [2]string{c.plan(ids[0]), c.plan(ids[1])}; got != want || !c.Agenda().Stranded {
			t.Errorf("tables %q: %v, want %v", states, got, want)
		}
	}
	c, ids, _ := twoTables(t, [2]string{"m", "m"})
	if got := c.plan(ids[0]) + c.plan(ids[1]); got != "movewait" && got != "waitmove" {
		t.Errorf("two players with nothing to lose: %s", got)
	}
}

func TestOfferIsWithdrawn(t *testing.T) {
	c, ids, seats := twoTables(t, [2]string{"t", "t"})
	offered := staysEnd(ids[0], true)
	offered.GetEnded().Attendance = &linkpb.Attendance{Revision: 3, Stranded: true, Offered: true}
	c.one(offered)
	c.reports(ids[0], seats[0], 2, "t") // an outdated report, which is ignored
	if got := c.plan(ids[0]); got != "wait" {
		t.Fatalf("a table that shows the offer is to %s", got)
	}
	c.reports(ids[1], seats[1], 2, "i")
	if got := c.plan(ids[0]); got != "withdraw" {
		t.Errorf("after the other player has gone: %s", got)
	}
}

func TestNewcomersAvoidClosedTabs(t *testing.T) {
	c, ids, seats := twoTables(t, [2]string{"ii", "i"})
	c.joins(6, "cash", wirepb.Code_OK)
	if c.do(0, matchWith(1)); len(c.unconfirmed()) != 0 {
		t.Fatalf("the newcomer gets %v", c.item())
	}
	c.reports(ids[0], seats[0], 2, "it")
	c.do(0, matchWith(1))
	if got := c.item().GetArrival().GetTable(); got != uint64(ids[0]) {
		t.Errorf("after a player's return the newcomer goes to %d", got)
	}
}

func TestNewcomerGoesWhereItStartsAHand(t *testing.T) {
	c, ids, _ := twoTables(t, [2]string{"tt", "t"})
	c.confirm(c.arrives(6, ids[1]))

	c, ids, _ = twoTables(t, [2]string{"ttt", "tii"})
	c.joins(6, "cash", wirepb.Code_OK)
	if got := c.plan(ids[1]); got != "offer" {
		t.Errorf("a ticket waits, and the lone player is to %s", got)
	}
}

func TestMovedPlayerGetsATicket(t *testing.T) {
	for _, joinsLate := range []bool{false, true} {
		c, ids, seats := twoTables(t, [2]string{"m", "t"})
		mover := c.guestAt(seats[0][0])
		joins := func() {
			c.numbers[mover]++
			if got := c.one(join(c.all[mover], c.numbers[mover], "cash")); got.Code != ok || got.Ticket != seats[0][0].Ticket {
				t.Fatalf("a client that knows no moves joins, and gets %+v", got)
			}
		}
		c.releases(ids[0], game.LeftMoved, seats[0][0])
		if !joinsLate {
			joins()
		}
		c.do(0, matchWith(1))
		c.confirm(c.item())
		c.at(mover, ids[1])
		if joinsLate {
			joins()
		}
		c.departs()
		c.joins(mover, "cash", wirepb.Code_AT_TABLE)
	}
}

func TestMovedPlayerWaitsBeforeReturning(t *testing.T) {
	c, ids, seats := twoTables(t, [2]string{"m", "ttt"})
	c.releases(ids[0], game.LeftMoved, seats[0][0])
	due, next := c.MatchDue(c.now)
	if due || next != c.now+2000 {
		t.Fatalf("due %t, or in %d ms", due, next-c.now)
	}
	c.do(2000, matchWith(1))
	back := c.item()
	c.confirm(back)
	c.at(c.guestAt(seats[0][0]), ids[0])
	c.reports(ids[0], back.Arrival.Seats, 2, "m")
	c.one(staysEnd(ids[1], true, seats[1][0]))
	if got := c.plan(ids[0]); got != "move" {
		t.Errorf("a chair is free, and the player that has returned is to %s", got)
	}
}

func TestPartyMovesTogether(t *testing.T) {
	c := newCasino(t, 4)
	queues := cashQueue("{}")
	queues[0].Modes[0].Seats, queues[0].Modes[0].MinSeats = 4, 3
	c.one(setQueues(queues))
	first, others := c.starts(0, 1, 2)
	c.reports(first, others, 1, "iii")
	c.one(staysEnd(first, true, others...))
	c.ask(2, create(party("cash", "")), ok)
	c.ask(3, enter(c.room(2).Code()), ok)
	c.ask(3, ready(c.room(2).PlayRevision()), ok)
	c.ask(2, start, ok)
	c.do(0, matchWith(1))
	pair := c.item()
	c.confirm(pair)
	idle := c.arrives(0, first)
	c.confirm(idle)
	idle2 := c.arrives(1, first)
	c.confirm(idle2)
	seats := slices.Concat(pair.Arrival.Seats, idle.Arrival.Seats, idle2.Arrival.Seats)
	c.all = append(c.all, c.one(capable(guest(""))))
	c.numbers = append(c.numbers, 0)
	c.joins(4, "cash", ok)

	c.reports(first, seats, 2, "mmii")
	if f := c.Forfeits(); len(f) != 1 || len(f[0].Regroup.Message().Moves) != 2 {
		t.Fatalf("the leader is to send %+v", f)
	}
	c.reports(first, seats, 3, "mtii")
	for _, seat := range seats[:2] {
		if got := c.plan(first); got == "wait" || c.room(2).Ticket() != 0 || seat == seats[0] && got != "offer" {
			t.Fatalf("the party is to %s, with ticket %d", got, c.room(2).Ticket())
		}
		c.releases(first, game.LeftMoved, seat)
	}
	c.do(60_000, matchWith(1))
	if got := c.item(); len(got.Seats) != 3 {
		t.Errorf("the party and the newcomer get %v", got)
	}
}

func TestRemovedPlayerLearnsWhyAtLogin(t *testing.T) {
	c, ids, seats := twoTables(t, [2]string{"ii", "ttt"})
	c.releases(ids[0], game.LeftAbsent, seats[0][0])
	c.releases(ids[0], game.LeftByChoice, seats[0][1])
	var err error
	if c.State, err = Restore(c.bytes()); err != nil {
		t.Fatal(err)
	}
	login := func(seat *linkpb.Seat) Result { return c.one(capable(resume(game.PlayerID(seat.Player)))) }
	removed := login(seats[0][0])
	if got := removed.Lost.Unseated(); got.GetTable() != uint64(ids[0]) || got.GetReason() != game.LeftAbsent || removed.Ticket != 0 {
		t.Errorf("the login is %+v", removed)
	}
	c.one(cancel(removed, 2, c.one(join(removed, 1, "cash")).Ticket))
	for _, seat := range seats[0][:2] {
		if got := login(seat).Lost.Unseated(); got != nil {
			t.Errorf("player %d is told %v", seat.Player, got)
		}
	}
}

// abortedBy makes a player abort a table.
func abortedBy(player game.PlayerID, t *linkpb.CreateTable) []*linkpb.Position {
	seat := uint32(slices.IndexFunc(t.Seats, func(s *linkpb.Seat) bool { return s.Player == uint64(player) }))
	return []*linkpb.Position{{Player: uint64(player), Seat: seat, AfterDealer: (seat + 2 - t.Dealer) % 2}}
}

func (d duel) aborted(seed byte) *linkpb.CreateTable {
	table, _ := d.matched(seed)
	end := ended(game.TableID(table.Table), d.all[0].Player, d.all[1].Player)
	end.GetEnded().Aborters = abortedBy(d.all[0].Player, table)
	d.do(0, created(game.TableID(table.Table), false), end)
	return table
}

func sameOrder(a, b *linkpb.CreateTable) bool {
	return a.Dealer == b.Dealer && a.Seats[0].Player == b.Seats[0].Player
}

func TestAbortInAQueueGainsNothing(t *testing.T) {
	changed := false
	for seed := range byte(12) {
		d := duel{newPeople(t, 2)}
		queue := func() { d.joins(0); d.joins(1) }
		queue()
		aborted := d.aborted(seed)
		d.State, _ = Restore(d.bytes())
		queue()
		if next := d.round(seed+100, nil); !sameOrder(aborted, next) {
			t.Fatalf("%v follows the aborted %v", next, aborted)
		}
		queue()
		changed = changed || !sameOrder(aborted, d.round(seed+200, nil))
	}
	if !changed {
		t.Error("the position is kept for more than one round")
	}
}

func TestRematchOfAnAbortedRoundKeepsTheFirstMove(t *testing.T) {
	d := duel{newPeople(t, 2)}
	d.joins(0)
	d.joins(1)
	first := d.aborted(1)
	d.ask(0, rematch(game.TableID(first.Table)), ok)
	d.ask(1, rematch(game.TableID(first.Table)), ok)
	d.ask(1, ready(d.room(0).PlayRevision()), ok)
	d.ask(0, start, ok)
	if second, third, fourth := d.aborted(2), d.again(3), d.again(4); !sameOrder(first, second) || !sameOrder(first, third) || dealerOf(fourth) == dealerOf(first) {
		t.Errorf("the rounds are %v", []*linkpb.CreateTable{first, second, third, fourth})
	}
}

func TestAbortedRatedChallengeDoesNotCount(t *testing.T) {
	for seed := range 4 {
		w := newMatchWorld(t, allowRated(1))
		p := w.guests(2)
		play := func(aborts bool) *linkpb.CreateTable {
			pairing := matchTicketsAt(today)
			pairing.GetMatchTickets().Seed[0] += byte(seed)
			w.do(0, w.answering(p[1], w.call(w.sending(p[0], p[1]).with(w.rating), ok), accept).command(), pairing)
			table, _ := w.confirm()
			w.State, _ = Restore(w.bytes())
			end := &coordpb.Ended{Table: table.Table, Players: []uint64{uint64(p[0].Player), uint64(p[1].Player)}}
			if aborts {
				end.Aborters = abortedBy(p[0].Player, table)
			}
			w.one(&coordpb.Command{Body: &coordpb.Command_Ended{Ended: end}})
			return table
		}
		if first, second := play(true), play(false); !sameOrder(first, second) {
			t.Errorf("%v follows the aborted %v", second, first)
		}
		w.call(w.sending(p[0], p[1]).with(w.rating), full)
	}
}

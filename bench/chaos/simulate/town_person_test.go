package simulate

import (
	"fmt"
	"net"
	"net/netip"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// person is a simulated player with a browser tab. About once a second it looks at the tab and takes one action.
type person struct {
	*player
	tab
	t      *town
	aborts bool   // the player aborts games in which it moves second
	errand func() // scripted action that replaces the usual behaviour; nil = none
	visits int    // tabs opened or closed so far

	wish        source       // the queue or room of the player's last request for a table
	chair       game.TableID // the open table that it has not left; 0 = none
	choseAuto   game.TableID
	askedToMove game.TableID
	aborted     abort
	rematch     uint64 // the table whose rematch it will ask for
}

// tab is what a person forgets when the tab closes.
type tab struct {
	device    *device // nil = closed
	calls     int     // calls in flight
	stay      *stay
	idleUntil time.Duration
	inbox
}

// source is how a table was started.
type source struct {
	queue string // "" = a private table
	room  uint32
}

func (t *town) newPerson(addr string) *person {
	t.players = append(t.players, &player{w: t.world, index: len(t.players) + 1})
	p := &person{player: t.players[len(t.players)-1], t: t}
	p.addr, p.noticed = net.TCPAddrFromAddrPort(netip.AddrPortFrom(netip.MustParseAddr(addr), 4000)), p.notice
	return p
}

func (t *town) person(id uint64) *person {
	for _, p := range t.people {
		if uint64(p.id) == id {
			return p
		}
	}
	return nil
}

func (p *person) online() bool { return p.device != nil && p.device.state == online }

func (p *person) playsWith(other *person) bool {
	plays := func(s *stay) bool { return s != nil && s.playing && s.seated() }
	return plays(p.stay) && plays(other.stay) && p.stay.table.ID() == other.stay.table.ID()
}

func (p *person) returnAfter(d time.Duration) {
	visits := p.visits
	p.t.after(d, func() {
		if p.visits == visits {
			p.openTab()
		}
	})
}

func (p *person) openTab() {
	p.visits++
	p.take()
	p.tab = tab{device: p.now}
	p.lookSoon(0)
}

// closeTab disconnects without leaving anything.
func (p *person) closeTab() {
	p.visits++
	d := p.device
	if d == nil {
		return
	}
	p.t.tracef("player %d closes the tab", p.id)
	if p.stay != nil {
		p.t.note(tabClosed)
	}
	if d.conn != nil {
		d.abandon(0)
	}
	d.conn, d.dead = nil, true
	d.kill()
	p.tab, p.aborted = tab{}, abort{} // forget the abort too: the person may miss the next round, which it is compared with
}

func (p *person) lookSoon(after time.Duration) {
	t, d := p.t, p.device
	d.after(after, func() {
		if d.dead { // a late copy of an earlier login has ended the session
			p.closeTab()
			p.openTab()
			return
		}
		if p.online() && p.calls == 0 && t.now >= p.idleUntil {
			p.act()
		}
		if p.device != d {
			return
		}
		d.flush()
		if t.pastime == letters {
			p.lookSoon(t.between(10*time.Millisecond, 60*time.Millisecond))
		} else {
			p.lookSoon(t.between(200*time.Millisecond, 1200*time.Millisecond))
		}
	})
}

// waitFor counts a call as in flight, and returns the callback for its reply.
func (p *person) waitFor(what any, then func(error)) func(error) {
	d := p.device
	p.calls++
	p.t.tracef("player %d: %v", p.id, what)
	return func(err error) {
		if p.device != d {
			return
		}
		p.calls--
		p.t.tracef("player %d: %v: %v", p.id, what, err)
		if then != nil {
			then(err)
		}
	}
}

func (t *town) think(d *device) {
	p := t.people[d.player.index-1]
	if p.device != d {
		return
	}
	if p.stay != nil {
		p.read()
	}
	bound := d.engine.Bound()
	if p.chair != 0 && bound != p.chair && p.stay == nil {
		p.checkRemoval()
	}
	if bound != 0 && p.stay == nil {
		p.sit(bound, p.wish)
	}
}

func (p *person) notice(n *wirepb.Notice) {
	p.t.checkNotice(p, n)
	if offer := n.GetRematchOffered(); offer != nil && !p.t.chance(4) {
		p.rematch = offer.Table
	}
}

// waitsIn names where the person is online and waiting for a hand, or returns "" if it is not waiting.
func (p *person) waitsIn() string {
	if !p.online() || p.t.now < p.idleUntil {
		return ""
	}
	switch s, e := p.stay, p.device.engine; {
	case s != nil && s.waits() && s.from.queue != "":
		return "queue " + s.from.queue
	case s != nil && s.waits():
		return fmt.Sprint("table ", s.table.ID())
	case s != nil, e.Ticket() == 0:
		return ""
	case e.Room() != nil:
		return fmt.Sprint("room ", e.Room().Code)
	}
	return "queue " + p.wish.queue
}

func (p *person) act() {
	t, e := p.t, p.device.engine
	restless := t.pastime != letters && !t.steady
	switch {
	case p.errand != nil:
		p.errand()
	case restless && t.chance(25):
		p.closeTab()
		p.returnAfter(t.between(time.Second, []time.Duration{4 * time.Second, 8 * time.Second, eveningLasts}[t.rand.IntN(3)]))
	case restless && t.chance(80):
		p.idleUntil = t.now + t.between(turnLimit, 5*turnLimit)
	case p.stay != nil:
		p.play()
	case t.pastime == letters:
		p.correspond()
	case e.Ticket() != 0:
		if !t.steady && t.chance(12) {
			p.cancel(e.Ticket())
		}
	case e.Room() != nil:
		p.meet(e.Room())
	default:
		p.seek()
	}
}

// seek looks for the next table.
func (p *person) seek() {
	t := p.t
	switch {
	case p.rematch != 0 && t.pastime != openTables:
		p.askForRematch()
	case t.fidgeting:
		p.join("slow")
	case t.pastime == openTables:
		p.join("open")
	case t.pastime == ratedRounds:
		p.join("rated")
	case t.pastime == rooms:
		p.findRoom()
	case t.pastime == backendTables:
		p.askBackend()
	}
}

func (p *person) join(queue string) {
	t, d := p.t, p.device
	p.wish = source{queue: queue}
	answered := false
	d.engine.Join(&wirepb.JoinRequest{Queue: queue}, dropTicket(p.waitFor("join "+queue, func(error) { answered = true })))
	if t.steady || !t.chance(5) {
		return
	}
	d.after(t.between(0, 500*time.Millisecond), func() {
		if !answered {
			t.note(cancelledAtGate)
			p.cancel(d.engine.Ticket())
			d.flush()
		}
	})
}

func dropTicket(done func(error)) func(uint64, error) { return func(_ uint64, err error) { done(err) } }

// cancel cancels the ticket, which is 0 while the join has no answer. After a success or NO_TICKET, it checks that a player outside
// a room has neither a ticket nor a table.
func (p *person) cancel(ticket uint64) {
	t, d := p.t, p.device
	epoch, inRoom := d.epoch, d.engine.Room() != nil
	d.engine.CancelTicket(ticket, p.waitFor("cancel", func(err error) {
		gone := err == nil || game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_NO_TICKET
		if !gone || inRoom {
			return
		}
		binding := &wirepb.BindingReply{}
		d.engine.Repeat(wirepb.MethodQueueBinding, 0, nil, binding, p.waitFor("binding", func(failed error) {
			held := binding.Ticket != 0 || binding.Table != 0
			if failed == nil && held && d.epoch == epoch && t.pastime != backendTables {
				t.violate(cancels, "the cancel of player %d was answered with %v, and the player has %v", p.id, err, binding)
			}
		}))
	}))
}

func (p *person) askRoom(request proto.Message, then func(error)) {
	p.device.engine.RoomAsk(request, p.waitFor(shown{request}, then))
}

func (p *person) askForRematch() {
	table := p.rematch
	p.rematch = 0
	p.askRoom(&wirepb.RoomRematchRequest{Table: table}, func(err error) {
		if err == nil && p.aborted.table == table {
			p.aborted.room = p.device.engine.Room().GetCode()
		}
	})
}

// findRoom returns to the person's last room, reads the list, joins a person who is alone in a room, or opens a party or a private room.
func (p *person) findRoom() {
	if left, _ := p.device.engine.Missed(); left.GetCode() != 0 && p.t.chance(3) {
		p.askRoom(&wirepb.RoomEnterRequest{Code: left.Code}, nil)
		return
	}
	if p.t.chance(2) {
		p.browse()
		return
	}
	for _, host := range p.t.people {
		if host.online() && len(host.device.engine.Room().GetMembers()) == 1 && host != p {
			p.askRoom(&wirepb.RoomEnterRequest{Code: host.device.engine.Room().Code}, nil)
			return
		}
	}
	play := &wirepb.RoomPlay{Game: "duel", Hands: 1, Seats: 2}
	switch p.t.rand.IntN(4) {
	case 0:
		play = &wirepb.RoomPlay{Queue: "rated"}
	case 1:
		play.OpenSeats, play.Hands = new(true), 0
	}
	p.askRoom(&wirepb.RoomCreateRequest{Play: play}, nil)
}

// meet does the next step toward a round of the person's room.
func (p *person) meet(room *wirepb.Room) {
	t, host := p.t, room.Members[0].Player == uint64(p.id)
	p.wish, p.rematch = source{queue: room.Play.Queue, room: room.Code}, 0
	switch fits := t.pastime == rooms || t.pastime == ratedRounds; {
	case !fits || t.chance(10):
		p.askRoom(&wirepb.RoomLeaveRequest{}, nil)
	case room.Play.GetOpenSeats() && room.Table != 0:
		p.askRoom(&wirepb.RoomSitRequest{}, nil)
	case len(room.Members) < 2:
		if toggles := !room.Listed || t.chance(5); toggles && room.Play.Queue == "" {
			p.askRoom(&wirepb.RoomPublishRequest{Listed: !room.Listed}, nil)
		}
	case host && room.Members[1].Ready:
		p.askRoom(&wirepb.RoomStartRequest{}, nil)
	case !host && !room.Members[1].Ready:
		p.askRoom(&wirepb.RoomReadyRequest{PlayRevision: room.PlayRevision}, nil)
	}
}

// askBackend has the backend seat the person with another one who is free.
func (p *person) askBackend() {
	free := func(o *person) bool {
		return o.online() && o.stay == nil && o.calls == 0 && o.device.engine.Ticket() == 0 && o.device.engine.Room() == nil
	}
	if other := p.t.people[p.t.rand.IntN(population)]; other != p && free(other) {
		p.wish, other.wish = source{}, source{}
		p.t.orderTable(p.t.chance(2), uint64(p.id), uint64(other.id))
	}
}

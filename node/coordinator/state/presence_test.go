package state

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The leader logs each change of a session's presence once, for a ticket and for the member of a room.
func TestPresenceOverTime(t *testing.T) {
	const absence = 10 * time.Second
	type step struct {
		after    time.Duration
		reported bool
		want     string
	}
	comesAndGoes := []step{
		{lookEvery, false, ""}, // a new leader assumes that the session is there
		{presentFor + 1, false, "away"},
		{lookEvery, false, ""},
		{lookSoon, true, "back"},
		{lookEvery, true, ""},
		{presentFor + 1, false, "away"},
	}
	for name, c := range map[string]struct {
		begin func(*people)
		then  []step
	}{
		"a ticket": {func(p *people) { p.one(join(p.all[0], 1, "standard")) }, []step{{absence, false, "ended"}, {stayAway, false, ""}}},
		"a room":   {func(p *people) { p.ask(0, create(plainPlay()), ok) }, []step{{absence, false, ""}, {stayAway, false, "left"}}},
		"a party": {
			func(p *people) { p.ask(0, create(party("standard", "")), ok); p.ask(0, start, ok) },
			[]step{{absence, false, "ended"}, {lookEvery, false, ""}, {stayAway, false, "left"}},
		},
	} {
		p := newPeople(t, 1)
		c.begin(p)
		var a Attendance
		a.Begin()
		for i, s := range slices.Concat(comesAndGoes, c.then) {
			a.Tick(s.after)
			if s.reported {
				a.Heard(&linkpb.Present{Here: []*linkpb.Holder{{Epoch: p.all[0].Epoch}}})
			}
			m, _ := a.Look(p.State, absence)
			got := ""
			for what, list := range map[string][]*coordpb.Holder{"away": m.GetAway(), "back": m.GetBack(), "ended": m.GetEnded(), "left": m.GetLeft()} {
				for range list {
					got += what
				}
			}
			if got != s.want || (m == nil) != (got == "") {
				t.Fatalf("%s, step %d: the leader logs %v, want %q", name, i, m, s.want)
			}
			if m != nil {
				p.one(&coordpb.Command{Body: &coordpb.Command_Presence{Presence: m}})
			}
		}
	}
}

func TestNewsNamesOutdatedSessions(t *testing.T) {
	p := newPeople(t, 2)
	ticket := p.one(join(p.all[0], 1, "standard")).Ticket
	p.ask(1, create(plainPlay()), ok)
	queued, host, room := p.all[0].Epoch, p.all[1].Epoch, p.Room(p.all[1].Player)
	for name, c := range map[string]struct {
		known *linkpb.Holder
		want  *linkpb.PresentReply
	}{
		"a current ticket": {&linkpb.Holder{Epoch: queued, Ticket: ticket}, &linkpb.PresentReply{}},
		"an ended ticket":  {&linkpb.Holder{Epoch: queued, Ticket: ticket + 1}, &linkpb.PresentReply{Changed: []uint64{ticket + 1}}},
		"a current room":   {&linkpb.Holder{Epoch: host, Room: room.Code, Revision: room.Revision}, &linkpb.PresentReply{}},
		"an old revision":  {&linkpb.Holder{Epoch: host, Room: room.Code, Revision: room.Revision - 1}, &linkpb.PresentReply{Rooms: []uint64{host}}},
		"no member":        {&linkpb.Holder{Epoch: queued, Room: room.Code, Revision: room.Revision}, &linkpb.PresentReply{Rooms: []uint64{queued}}},
	} {
		if got := p.News(&linkpb.Present{Here: []*linkpb.Holder{c.known}}); !proto.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

// notices returns what a batch pushes to a player's session.
func (p *people) notices(e *Effects, i int) (all []*wirepb.Notice) {
	for _, push := range p.Pushes(e) {
		n := new(wirepb.Notice)
		if push.Push.Epoch == p.all[i].Epoch && proto.Unmarshal(push.Push.Payload, n) == nil {
			all = append(all, n)
		}
	}
	return all
}

// pushedRooms returns the rooms among notices.
func (p *people) pushedRooms(e *Effects, i int) (all []*wirepb.Room) {
	for _, n := range p.notices(e, i) {
		if n.GetRoom() != nil {
			all = append(all, n.GetRoom())
		}
	}
	return all
}

// A client that has only the pushes must see the same room as one that asks for it, and no push repeats a revision.
func TestPushesKeepRoomsCurrent(t *testing.T) {
	c := newCasino(t, 4)
	shown := make([]*wirepb.Room, len(c.all))
	check := func(what string, e *Effects) {
		t.Helper()
		for i, p := range c.all {
			for _, r := range c.pushedRooms(e, i) {
				if r.Revision <= shown[i].GetRevision() {
					t.Fatalf("%s: player %d gets %v after %v", what, i, r, shown[i])
				}
				shown[i] = r
			}
			want := c.Room(p.Player)
			if want.GetCode() != shown[i].GetCode() || want.GetCode() != 0 && !proto.Equal(shown[i], want) {
				t.Fatalf("%s: player %d sees %v, want %v", what, i, shown[i], want)
			}
		}
	}
	presence := func(m *coordpb.Presence) *Effects {
		return c.do(0, &coordpb.Command{Body: &coordpb.Command_Presence{Presence: m}})
	}
	second := []*coordpb.Holder{{Player: uint64(c.all[1].Player), Epoch: c.all[1].Epoch}}

	check("a new room", c.ask(0, create(openPlay(4)), ok))
	code := c.room(0).Code()
	check("a guest", c.ask(1, enter(code), ok))
	check("a disconnect", presence(&coordpb.Presence{Away: second}))
	check("a return", presence(&coordpb.Presence{Back: second}))
	check("a chosen seat", c.ask(1, choose(2), ok))
	if m := shown[0].Members[1]; m.GetSeat() != 2 || shown[0].Members[0].Seat != nil || !shown[0].Play.GetOpenSeats() {
		t.Errorf("the host sees %v", shown[0])
	}
	check("a ready player", c.ask(1, ready(c.room(0).PlayRevision()), ok))
	check("the start", c.ask(0, start, ok))
	c.do(0, matchWith(1))
	opening := c.item()
	table := game.TableID(opening.Table)
	check("the table", c.confirm(opening))

	check("a late guest", c.ask(2, enter(code), ok))
	if shown[2].Ticket == 0 || shown[0].Ticket != 0 || shown[2].Table != opening.Table {
		t.Errorf("the late guest sees %v, and the host %v", shown[2], shown[0])
	}
	check("a refusal", c.do(0, created(game.TableID(c.item().Table), true)))
	c.do(5000)
	check("a second try", c.ask(2, sit, ok))
	arrival := c.item()
	check("a chair", c.confirm(arrival))
	check("a departure", c.do(0, staysEnd(table, true, arrival.Arrival.Seats...)))
	check("a kick", c.ask(0, kick(c.all[2].Player), ok))
	if shown[2].Left != wirepb.Code_KICKED {
		t.Errorf("the kicked player sees %v", shown[2])
	}
	check("the end", c.do(0, staysEnd(table, false, opening.Seats...)))
	check("a farewell", c.ask(1, leave, ok))

	check("a party", c.ask(0, change(party("bench", "")), ok))
	check("its ticket", c.ask(0, start, ok))
	if play := shown[0].Play; play.Game != "mahjong" || play.Seats != 4 {
		t.Errorf("a party sees %v", play)
	}
	check("a closed queue", c.do(0, setQueues(cashQueue("{}"))))
	c.numbers[0] += 3
	check("three rooms in a batch", c.do(0,
		roomAct(c.all[0], c.numbers[0]-2, change(plainPlay())), roomAct(c.all[0], c.numbers[0]-1, leave), roomAct(c.all[0], c.numbers[0], create(plainPlay()))))
}

func TestCircleHasTheRoomsMembers(t *testing.T) {
	p := newPeople(t, 3)
	p.ask(0, create(plainPlay()), ok)
	p.ask(1, enter(p.room(0).Code()), ok)
	circle, err := p.Circle(p.all[0].Player, p.all[0].Epoch)
	if err != nil || len(circle.others) != 1 || circle.others[0].epoch != p.all[1].Epoch {
		t.Errorf("a message of the host reaches %+v, %v", circle.others, err)
	}
}

func TestRemindersReachOnlyTheSeatedSession(t *testing.T) {
	c := newCasino(t, 3)
	table, _ := c.starts(0, 1)
	player := c.all[2].Player
	c.expect(seatOrder("key", table, player), ok)
	c.confirm(c.item())
	receipt, _ := c.Receipt([]byte("key"), "")
	if got := c.Reminders(receipt); len(got) != 1 || got[0].Push.Epoch != c.all[2].Epoch {
		t.Errorf("the backend's order reminds %v", got)
	}
	idle := c.one(guest("")).Player
	c.one(capable(resume(player)))
	for _, id := range []game.PlayerID{player, idle, c.all[0].Player, 999} {
		if got := c.Reminder(id, receipt.Ticket); got != nil {
			t.Errorf("player %d is reminded with %v", id, got)
		}
	}
}

// A forgotten player may still have a session, which the leader has to find by other means.
func TestNoticesForRecalledPlayers(t *testing.T) {
	w := newWorld(t, func(s *coordpb.Settings) { s.MaxIdle = 1 })
	all := w.guests(2)
	recalls := order("key", all[0].Player, all[1].Player)
	w.expect(recalls, wirepb.Code_NOT_FOUND)
	recalls.GetOpen().Play.Order.Names = []string{"first", "second"}
	w.expect(recalls, ok)
	table, e := w.confirm()
	var got []string
	for id, n := range e.Unreached {
		got = append(got, fmt.Sprint(id, n.GetMatched().GetTable()))
	}
	if want := []string{fmt.Sprint(all[0].Player, table.Table)}; !slices.Equal(got, want) || table.Seats[0].Name != "first" {
		t.Errorf("the notices without a session are %v, want %v; the seats are %v", got, want, table.Seats)
	}
}
